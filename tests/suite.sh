#!/bin/bash
# tests/suite.sh PROGRAM FILTER: runs tests of a Criterion program for CTest. Fails if the filter
# matches none. Prints a line "SKIPPED: …" for each test that skipped itself; exit status 77 if all did.
set -u
# A pipe in a test drops the program's exit status, so the sanitizers report into files. GLib's own
# allocator would hide leaked objects.
reports=$(mktemp -d)
trap 'rm -rf "$reports"' EXIT
leaks=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)/leaks.txt
export G_SLICE=always-malloc ASAN_OPTIONS=log_path=$reports/report UBSAN_OPTIONS=print_stacktrace=1 \
    LSAN_OPTIONS="suppressions='$leaks':print_suppressions=0"
# The sanitizers miss reads of uninitialised memory. This fills it with the same wrong value.
export MALLOC_PERTURB_=165
output=$("$1" --jobs 1 --verbose --color=never --filter "$2" 2>&1 </dev/null)
status=$?
sed -E '/^\[SKIP\] .*: Test is disabled$/d; /^\[(RUN |PASS)\]/d; /^\[====\] Running/d
    s/^\[SKIP\] /SKIPPED: /' <<<"$output"
if grep -rqE 'ERROR: (Address|Leak)Sanitizer|runtime error' "$reports"; then
    cat "$reports"/* | head -n 100
    exit 1
fi
[ "$status" -eq 0 ] || exit 1
if ! grep -qa '^\[PASS\]' <<<"$output"; then
    grep -a '^\[SKIP\]' <<<"$output" | grep -qav 'Test is disabled$' && exit 77
    echo "no test matches $2"
    exit 1
fi
