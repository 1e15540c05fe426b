#!/bin/bash
# Read by tests/conventions.sh and tests/tidy.sh, in the top folder: the files that they check.
export LC_ALL=C.UTF-8

sources() { # PATTERN…
    local names=() pattern
    for pattern in "$@"; do
        names+=(-o -name "$pattern")
    done
    find sim vocabulary models scenarios campaign oracle outcome import language reports study cli bench tests \
        -name node_modules -prune -o -type f \( "${names[@]:1}" \) -print | sort
}

# All C files but those of tests/unformatted.txt, a list that only gets shorter.
formatted_sources() {
    sources '*.c' '*.h' | grep -vxFf tests/unformatted.txt
}
