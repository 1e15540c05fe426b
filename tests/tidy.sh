#!/bin/bash
# The house rules that a machine can check.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
export LC_ALL=C.UTF-8
folders="sim models scenarios campaign oracle reports cli bench tests"
bad=0

sources() { # PATTERN…
    local names=()
    for pattern in "$@"; do
        names+=(-o -name "$pattern")
    done
    # shellcheck disable=SC2086
    find $folders -type f \( "${names[@]:1}" \) | sort
}

# forbid WHAT REGULAR-EXPRESSION FILE…
forbid() {
    local what=$1 expression=$2 found
    shift 2
    found=$(grep -nE "$expression" "$@" /dev/null) || return 0
    echo "$what:"
    cut -c1-140 <<<"$found" | sed 's/^/    /'
    bad=1
}

mapfile -t code < <(sources '*.c' '*.h')
mapfile -t all < <(sources '*.c' '*.h' '*.def' '*.json' '*.sh' '*.cmake' '*.md'
    find . -maxdepth 1 -type f -not -name '.*'
    find tools .ci -type f
    find docs -type f -name '*.md')

forbid "a line of more than 100 columns" '^.{101,}' "${code[@]}"
forbid "a tab" $'\t' "${code[@]}"
forbid "blanks at the end of a line" '[ ]+$' "${code[@]}"
# The brackets keep these lines from finding themselves.
forbid "something left to do" '\b(TO[D]O|FIX[M]E|XX[X]|HA[C]K)\b' "${all[@]}"
mapfile -t corpus < <(find tests/fuzz/corpus -type f)
forbid "a path of one machine" '/(ho[m]e|ro[o]t|wo[r]k|Us[e]rs)/' "${all[@]}" "${corpus[@]}"
forbid "a function that is banned everywhere" \
    '\b(strc[p]y|strc[a]t|spr[i]ntf|ge[t]s|strt[o]k|at[o]i|vspr[i]ntf)[(]' "${code[@]}"
mapfile -t commands < <(printf '%s\n' "${code[@]}" | grep '^cli/' | grep -vE '^cli/(system/|outputs\.c)')
forbid "a file is written or removed without cli/outputs.h" '\bcs_os_(replace|save|remove)[(]' "${commands[@]}"

# Functions of at most 60 lines: from a brace in the first column to the one that closes it.
long=$(awk 'FNR == 1 { open = 0 }
    /^\{/ { open = FNR }
    /^\}/ { if (open && FNR - open > 61) print FILENAME ":" open ": " FNR - open - 1 " lines"; open = 0 }' \
    "${code[@]}" | grep -v '^tests/')
if [ -n "$long" ]; then
    echo "a function of more than 60 lines:"
    printf '    %s\n' "${long//$'\n'/$'\n'    }"
    bad=1
fi

twice=$(grep -hoE '^(struct|union|enum) cs_\w+ \{' "${code[@]}" | sort | uniq -d)
if [ -n "$twice" ]; then
    echo "defined twice:"
    printf '    %s\n' "${twice//$'\n'/$'\n'    }"
    bad=1
fi

read -ra packages < <(pkg-config --cflags-only-I pangocairo librsvg-2.0 | sed "s/-I/-isystem /g")
# Each header compiles alone, and twice; but not the templates, which include a file named by a macro.
while IFS= read -r header; do
    grep -qE '^#include [A-Z_]+$' "$header" && continue
    printf '#include "%s"\n#include "%s"\n' "$header" "$header" |
        gcc -std=c11 -D_POSIX_C_SOURCE=200809L -Wall -Wextra -fsyntax-only -I. "${packages[@]}" -xc - 2>&1 |
        head -5 | grep . &&
        { echo "$header does not compile alone"; bad=1; }
done < <(sources '*.h')

# Each file has the format of .clang-format, but for those of tests/unformatted.txt, a list that only gets
# shorter.
mapfile -t formatted < <(printf '%s\n' "${code[@]}" | grep -vxFf tests/unformatted.txt)
if [[ $(clang-format --version) = *" version 14."* ]]; then # that of Debian 12; others differ
    clang-format --dry-run --Werror "${formatted[@]}" 2>&1 | grep -m 5 'error:' &&
        { echo "run clang-format -i on what you have changed"; bad=1; }
fi
while IFS= read -r file; do
    [ -e "$file" ] || { echo "tests/unformatted.txt names $file, which is not there"; bad=1; }
done <tests/unformatted.txt

# The same files have no findings of clang-tidy, as far as the build compiles them.
[ -e build/compile_commands.json ] || cmake -S . -B build >/dev/null || exit 3
found=$(jq -r '.[].file' build/compile_commands.json | sed "s|^$PWD/||" | sort -u |
    grep -xFf <(printf '%s\n' "${formatted[@]}") |
    xargs -P "$(nproc)" -n 8 clang-tidy -p build --quiet 2>&1) ||
    { grep -vE '^[0-9]+ warnings? .*generated' <<<"$found" | head -60; bad=1; }

# Scripts are without warnings.
mapfile -t scripts < <(grep -dskip -lE '^#!/bin/bash' clustersim run-tests .ci/run tools/* tests/*.sh \
    tests/{browser,page}/run tests/browser/install)
shellcheck -x -S style "${scripts[@]}" || bad=1

# JSON files are JSON.
while IFS= read -r file; do
    jq empty "$file" 2>&1 || { echo "$file is no JSON"; bad=1; }
done < <(find scenarios -name '*.json')

exit $bad
