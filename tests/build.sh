#!/bin/bash
# tests/build.sh SOURCE FOLDER CMAKE-OPTION… [--target NAME…]: configures and builds one of the builds
# that tests need.
set -eu
folder=$2
options=(-S "$1" -B "$folder" -G Ninja)
shift 2
while [ $# -gt 0 ] && [ "$1" != --target ]; do
    options+=("$1")
    shift
done
grep -qs ^CS_COMPILER_ACCEPTED: "$folder/CMakeCache.txt" || options+=(--fresh)
cmake "${options[@]}"
cmake --build "$folder" --parallel "$(nproc)" "$@"
