#!/bin/bash
# tests/affected.sh <PATHS: prints the labels and names of the tests that changes of these files can affect,
# one on a line, by tests/affected.txt. Prints only "all" if a path has no row there.
set -u
shopt -s extglob
mapfile -t rows < <(grep -E '^[^#]' "$(dirname -- "${BASH_SOURCE[0]}")/affected.txt")
names=()
while IFS= read -r path; do
    is_known=false
    for row in "${rows[@]}"; do
        read -ra words <<<"$row"
        # shellcheck disable=SC2053 # it is a pattern
        if [[ $path == ${words[0]} ]]; then
            is_known=true
            names+=("${words[@]:1}")
        fi
    done
    if ! $is_known; then
        echo "tests/affected.txt has no row for $path, so every check runs." >&2
        echo all
        exit 0
    fi
done
printf '%s\n' "${names[@]}" | sed '/^-\?$/d' | LC_ALL=C sort -u
