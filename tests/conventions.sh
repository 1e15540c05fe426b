#!/bin/bash
# The house rules that need no compiler.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
source tests/sources.sh
bad=0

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
forbid "a disabled test" '^Test[(].*[.]disabled' "${code[@]}"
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
mapfile -t cli_tests < <(printf '%s\n' "${code[@]}" | grep '^tests/cli/' | grep -v '^tests/cli/support\.')
forbid "a local helper in place of expect_is, expect_has or expect_lacks of tests/cli/support.h" \
    '^[a-z].* expect(_(is|has|says|lacks|status|that|of|output))?[(]|^[a-z].* expect\w*[(]const char \*command,|define expect' \
    "${cli_tests[@]}"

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

# Of two functions with one name in different layers, the linker silently takes the first.
twice=$(grep -hoE '^(struct|union|enum) cs_\w+ \{' "${code[@]}" | sort | uniq -d
    printf '%s\n' "${code[@]}" | grep '\.h$' | grep -v tests/ | xargs grep -hoE '^[A-Za-z][^(]*[ *]cs_\w+\(' |
        grep -vE '^(static|typedef)' | grep -oE 'cs_\w+\($' | sort | uniq -d)
if [ -n "$twice" ]; then
    echo "defined twice:"
    printf '    %s\n' "${twice//$'\n'/$'\n'    }"
    bad=1
fi

while IFS= read -r file; do
    [ -e "$file" ] || { echo "tests/unformatted.txt names $file, which is not there"; bad=1; }
done <tests/unformatted.txt

if ! command -v clang-format-22 >/dev/null; then
    echo "clang-format-22 is missing; tools/install-packages test installs it"
    bad=1
elif ! found=$(formatted_sources | xargs -P "$(nproc)" -n 500 clang-format-22 --dry-run --Werror 2>&1); then
    head -15 <<<"$found"
    echo "run clang-format-22 -i on what you have changed"
    bad=1
fi
exit $bad
