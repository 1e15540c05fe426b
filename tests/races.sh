#!/bin/bash
# tests/races.sh PROGRAM: runs every user of the thread pool in a build with the thread sanitizer.
set -u
program=$(realpath -- "$1")
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export TSAN_OPTIONS=halt_on_error=1:exitcode=66
guide=scenarios/availability/guide.json
bad=0

# A file that starts the pool needs a command below.
users=$(grep -rl 'cs_pool_run(' --include='*.c' sim vocabulary models scenarios campaign oracle outcome import language reports study cli |
    grep -v /system/ | LC_ALL=C sort | xargs)
known="cli/test.c cli/test/random/random.c cli/workers.c"
[ "$users" = "$known" ] || { echo "the users of the pool have changed: $users"; bad=1; }

in_parallel() {
    "$program" "$@" --jobs 4 >"$folder/out" 2>&1 && [ -s "$folder/out" ] && return
    echo "clustersim $*: exit status $?"
    head -n 60 "$folder/out"
    bad=1
}

in_parallel test scenarios --repeat 2
in_parallel test --random 40
in_parallel run scenarios/xprotect/xp-node-restart.json --runs 20 # with recommendations
in_parallel campaign $guide --years 100 --details --checkpoint "$folder/checkpoint"
in_parallel campaign scenarios/availability/both-nodes.json --service cluster --years 2000 # splitting
in_parallel compare $guide scenarios/availability/no-witness.json --years 50
in_parallel sweep $guide --vary Cluster.SameSubnetThreshold=10,20 --years 50
in_parallel weak-points scenarios/designs/quorum-2.json --details # with recommendations
"$program" init design "$folder/small.json" --witness file-share >/dev/null
in_parallel assess "$folder/small.json" --years 20 --json # with the test plan
exit $bad
