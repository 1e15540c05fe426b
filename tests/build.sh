#!/bin/bash
# tests/build.sh SOURCE FOLDER CMAKE-OPTION…: configures and builds one of the builds that tests need.
set -eu
cmake -S "$1" -B "$2" -G Ninja "${@:3}"
cmake --build "$2" --parallel "$(nproc)"
