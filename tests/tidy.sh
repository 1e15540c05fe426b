#!/bin/bash
# The house rules that a machine can check. Exit status 77: all checks passed but one, which can't run.
# What passed clang-tidy is noted in build/tidy/, and is checked again only when one of its inputs changes.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
export LC_ALL=C.UTF-8
folders="sim models scenarios campaign oracle import reports study cli bench tests"
bad=0
skipped=

sources() { # PATTERN…
    local names=()
    for pattern in "$@"; do
        names+=(-o -name "$pattern")
    done
    # shellcheck disable=SC2086
    find $folders -name node_modules -prune -o -type f \( "${names[@]:1}" \) -print | sort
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
mapfile -t headers < <(sources '*.h' | xargs grep -LE '^#include [A-Z_]+$')
units=$(mktemp -d) || exit 3
trap 'rm -rf "$units"' EXIT
for header in "${headers[@]}"; do
    printf '#include "%s"\n#include "%s"\n' "$header" "$header" >"$units/${header//\//-}.c"
done
if ! found=$(gcc -std=c11 -D_POSIX_C_SOURCE=200809L -Wall -Wextra -Werror -fsyntax-only -I. \
    "${packages[@]}" "$units"/*.c 2>&1); then
    echo "a header does not compile alone:"
    head -40 <<<"${found//"$units/"/}"
    bad=1
fi

# Each file has the format of .clang-format, but for those of tests/unformatted.txt, a list that only gets
# shorter.
mapfile -t formatted < <(printf '%s\n' "${code[@]}" | grep -vxFf tests/unformatted.txt)
if [[ $(clang-format --version) = *" version 14."* ]]; then # that of Debian 12; others differ
    clang-format --dry-run --Werror "${formatted[@]}" 2>&1 | grep -m 5 'error:' &&
        { echo "run clang-format -i on what you have changed"; bad=1; }
else
    skipped="the format is not checked: that needs version 14 of clang-format"
fi
while IFS= read -r file; do
    [ -e "$file" ] || { echo "tests/unformatted.txt names $file, which is not there"; bad=1; }
done <tests/unformatted.txt

# lint FILE COMMANDS: runs clang-tidy, unless the file has passed with the same inputs. They are the
# linter, its configuration, the commands that compile the file (one in a line, without the output), and
# the text of all that these read. Preprocessed text would lack NOLINT comments and repeated includes.
# shellcheck disable=SC2317 # xargs calls it
lint() {
    local file=$1 compiles=$2 note=build/tidy/${1//\//-} key
    set -o pipefail
    key=$({
        echo "$linter $compiles"
        while IFS= read -r command; do
            eval "$command -M -MT rule ${file@Q}" || exit
        done <<<"$compiles" | sed 's/^rule://; s/\\$//' | xargs cat --
    } 2>/dev/null | b2sum) || key=
    if [ -n "$key" ] && [ -e "$note" ] && [ "$(<"$note")" = "$key" ]; then
        echo unchanged
        return
    fi
    clang-tidy -p build --quiet "$file" 2>&1 && echo "$key" >"$note"
}

# The same files have no findings of clang-tidy, as far as the build compiles them.
[ -e build/compile_commands.json ] || cmake -S . -B build >/dev/null || exit 3
mkdir -p build/tidy || exit 3
linter=$({ clang-tidy --version; declare -f lint; sources .clang-tidy | xargs cat .clang-tidy; } | b2sum)
export linter
export -f lint
jq -j --arg root "$PWD/" '
    map(.file |= ltrimstr($root) | select(.file | IN($ARGS.positional[]))) | group_by(.file)[] |
    .[0].file, "\u0000", (map(.command | split(" -o ")[:-1] | join(" -o ")) | join("\n")), "\u0000"
    ' build/compile_commands.json --args "${formatted[@]}" >"$units/commands" || exit 3
[ -s "$units/commands" ] || { echo "build/compile_commands.json has no file of this folder"; exit 3; }
found=$(xargs -0 -P "$(nproc)" -n 2 bash -c 'lint "$@"' lint <"$units/commands") ||
    { grep -vE '^(unchanged$|[0-9]+ warnings? .*generated)' <<<"$found" | head -60; bad=1; }
echo "clang-tidy: $(grep -cx unchanged <<<"$found") files are unchanged since they passed"

# Scripts are without warnings.
mapfile -t scripts < <(grep -dskip -lE '^#!/bin/bash' clustersim run-tests .ci/run tools/* tests/*.sh \
    tests/{browser,page,collector}/run tests/browser/install tests/conclusions/lint)
shellcheck -x -S style "${scripts[@]}" || bad=1

# JSON files are JSON. Each is a text of its own: jq would read its input files as one stream.
texts=()
while IFS= read -r file; do
    texts+=(--rawfile "$file" "$file")
done < <(find scenarios -name '*.json')
found=$(jq -nr "${texts[@]}" '$ARGS.named | to_entries[] | .key as $file |
    try (.value | fromjson | empty) catch "\($file) is no JSON: \(split(" (while parsing")[0])"') || bad=1
if [ -n "$found" ]; then
    echo "$found"
    bad=1
fi

if [ -n "$skipped" ]; then
    echo "skipped: $skipped"
    [ "$bad" -ne 0 ] || exit 77
fi
exit $bad
