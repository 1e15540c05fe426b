#!/bin/bash
# The house rules that need a compiler or linter; tests/conventions.sh has the others.
# What passed clang-tidy is noted in build/tidy/, and is checked again only when one of its inputs changes.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
source tests/sources.sh
bad=0

if [ ! -e build/generated/text_names ]; then
    { cmake -S . -B build && cmake --build build --target cs_text_names; } >/dev/null || exit 3
fi

read -ra packages < <(pkg-config --cflags-only-I pangocairo librsvg-2.0 | sed "s/-I/-isystem /g")
# Each header compiles alone, and twice; but not the templates, which include a file named by a macro.
mapfile -t headers < <(sources '*.h' | xargs grep -LE '^#include [A-Z_]+$')
units=$(mktemp -d) || exit 3
trap 'rm -rf "$units"' EXIT
for header in "${headers[@]}"; do
    printf '#include "%s"\n#include "%s"\n' "$header" "$header" >"$units/${header//\//-}.c"
done
if ! found=$(gcc -std=c23 -D_POSIX_C_SOURCE=200809L -Wall -Wextra -Werror -fsyntax-only -I. -Ibuild/generated \
    "${packages[@]}" "$units"/*.c 2>&1); then
    echo "a header does not compile alone:"
    head -40 <<<"${found//"$units/"/}"
    bad=1
fi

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
    clang-tidy-22 -p build --quiet "$file" 2>&1 && echo "$key" >"$note"
}

# Formatted files have no findings of clang-tidy, as far as the build compiles them.
mapfile -t formatted < <(formatted_sources)
mkdir -p build/tidy || exit 3
linter=$({ clang-tidy-22 --version; declare -f lint; sources .clang-tidy | xargs cat .clang-tidy; } | b2sum)
export linter
export -f lint
jq -j --arg root "$PWD/" '
    map(.file |= ltrimstr($root) | select(.file | IN($ARGS.positional[]))) | group_by(.file)[] |
    .[0].file, "\u0000", (map(.command | split(" -o ")[:-1] | join(" -o ")) | join("\n")), "\u0000"
    ' build/compile_commands.json --args "${formatted[@]}" >"$units/commands" || exit 3
[ -s "$units/commands" ] || { echo "build/compile_commands.json has no file of this folder"; exit 3; }
found=$(xargs -0 -P "$(nproc)" -n 2 bash -c 'lint "$@"' lint <"$units/commands") ||
    { grep -vE '^(unchanged$|[0-9]+ warnings? .*generated|.* Processing file )' <<<"$found" | head -60; bad=1; }
echo "clang-tidy: $(grep -cx unchanged <<<"$found") files are unchanged since they passed"

# Scripts are without warnings.
mapfile -t scripts < <(grep -dskip -lE '^#!/bin/bash' clustersim run-tests .ci/run tools/* tests/*.sh \
    tests/{arena,browser,page,collector,drill}/run tests/collector/powershell.sh tests/formats/{write,open,old-paths,lint} tests/conclusions/lint \
    tests/oracle/random.sh)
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
exit $bad
