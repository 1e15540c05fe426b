#!/bin/bash
# tests/suite.sh PROGRAM FILTER: runs tests of a Criterion program for CTest. Fails if the filter
# matches none. Prints a line "SKIPPED: …" for each test that skipped itself; exit status 77 if all did.
set -u
output=$("$1" --jobs 1 --verbose --color=never --filter "$2" 2>&1 </dev/null)
status=$?
sed -E '/^\[SKIP\] .*: Test is disabled$/d; /^\[(RUN |PASS)\]/d; /^\[====\] Running/d
    s/^\[SKIP\] /SKIPPED: /' <<<"$output"
[ "$status" -eq 0 ] || exit 1
if ! grep -qa '^\[PASS\]' <<<"$output"; then
    grep -a '^\[SKIP\]' <<<"$output" | grep -qav 'Test is disabled$' && exit 77
    echo "no test matches $2"
    exit 1
fi
