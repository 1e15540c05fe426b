#!/bin/bash
# tests/explore.sh [SEED]: tries the properties on random seeds that no test lists. The first seed is
# taken from the commit by default. Exit status 1 if a property is violated.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
PATH=$PWD/build/toolchain/bin:$PATH
commit=$(git rev-parse HEAD 2>/dev/null) || commit=0000000
seed=${1:-$((1000000 + 16#${commit:0:7}))}
[[ $# -le 1 && $seed =~ ^[1-9][0-9]{0,8}$ ]] || { echo "usage: tests/explore.sh [SEED]" >&2; exit 2; }
tools/install-packages ci || exit 3
bad=0

# try COMMAND…: shows its output only if it fails.
try() {
    local output
    if output=$("$@" --seed "$seed" 2>&1); then
        echo "holds: $* --seed $seed"
    else
        printf 'VIOLATED: %s\n%s\n' "$* --seed $seed" "$(head -n 30 <<<"$output")"
        return 1
    fi
}

try ./clustersim test --random 500 --lazy || bad=1
try node tests/conclusions/main.mjs --designs 1 &
design=$!
try node tests/conclusions/runs/main.mjs --scenarios 14 || bad=1
try node tests/conclusions/suites/main.mjs --designs 1 || bad=1
wait $design || bad=1
exit $bad
