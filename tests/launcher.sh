#!/bin/bash
# tests/launcher.sh PROGRAM: the launcher builds when something has changed, and only then. It runs in
# a copy, whose build only links to PROGRAM: other tests use the real build meanwhile.
set -u
program=$(realpath -- "$1")
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd) || exit 3
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
cd -- "$copy" || exit 3
mkdir cmake sim vocabulary models campaign oracle outcome import language reports study cli
cp -r "$root/clustersim" "$root/tools" "$root/scenarios" .
: >cli/main.c
cat >CMakeLists.txt <<END
cmake_minimum_required(VERSION 4.4)
project(stand-in LANGUAGES NONE)
set(CS_COMPILER_ACCEPTED ON CACHE INTERNAL "")
add_custom_target(clustersim COMMAND ln -sf [==[$program]==] clustersim VERBATIM)
END

fail() {
    echo "$1"
    exit 1
}

./clustersim version >/dev/null || fail "the first start fails"
[ -x build/clustersim ] || fail "there is no build/clustersim"

before=$(stat -c %Y.%s build/build.log)
words=$(./clustersim version 2>&1 >/dev/null) || fail "the second start fails"
[ -z "$words" ] || fail "the second start says: $words"
[ "$before" = "$(stat -c %Y.%s build/build.log)" ] || fail "the second start builds again"

# From another folder, and through a link.
link=$(mktemp -u)
ln -s "$PWD/clustersim" "$link"
(cd / && "$link" version >/dev/null) || fail "it does not start through a link"
rm -f "$link"

# An older stamp is what a newer source looks like.
touch -d '2000-01-01' build/built
words=$(./clustersim version 2>&1 >/dev/null) || fail "the start after a change fails"
[ "$words" = "clustersim: rebuilding after a change" ] || fail "after a change it says: $words"

# A build folder that was configured with an older compiler is configured anew, and no other.
for accepted in yes no; do
    echo EARLIER:STRING=kept >>build/CMakeCache.txt
    [ $accepted = yes ] || sed -i /^CS_COMPILER_ACCEPTED/d build/CMakeCache.txt
    touch -d '2000-01-01' build/built
    ./clustersim version >/dev/null 2>&1 || fail "the start with an earlier configuration fails"
    grep -q ^EARLIER build/CMakeCache.txt && kept=yes || kept=no
    [ "$kept" = $accepted ] || fail "compiler accepted: $accepted, but configuration kept: $kept"
done

# Only on a terminal, it counts the steps in one line, which is empty in the end.
touch cli/main.c
words=$(script -qec './clustersim version' /dev/null | tr -d '\n') || fail "the build on a terminal fails"
case $words in
*$'\r[1/'*$'\r\033[K'clustersim*) ;;
*) fail "on a terminal it does not count the steps: $words" ;;
esac

# It looks for newer sources wherever there are some.
for folder in $(sed -n 's/^set(LAYERS \(.*\))/\1/p' "$root/CMakeLists.txt" | tr -dc 'A-Za-z/ _' | tr 'A-Z ' 'a-z\n' |
    cut -d/ -f1 | sort -u); do
    grep -qF "\$here/$folder\"" clustersim || fail "it does not look for what is new in $folder"
done

# The commands that it prints can be repeated as they are.
for start in ./clustersim "$PWD/clustersim"; do
    "$start" check scenarios/designs/xprotect.json | grep -qF "  $start check scenarios/designs/xprotect.json" ||
        fail "started as $start, it prints another command"
done
PATH=$PWD:$PATH clustersim check scenarios/designs/xprotect.json | grep -q '^  clustersim check' ||
    fail "started as clustersim, it prints another command"

# The program's exit status comes through.
./clustersim no-such-subcommand >/dev/null 2>&1
[ $? -eq 2 ] || fail "the exit status of the program is lost"
