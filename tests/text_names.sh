#!/bin/bash
# tests/text_names.sh BUILD: a new sentence recompiles only the files that use its table.
set -u
export LC_ALL=C
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
copy=$(mktemp -d) || exit 3
trap 'rm -rf "$copy"' EXIT
cp language/english/*.def "$copy"
bad=0

fail() {
    echo "$1"
    bad=1
}

# expect_replaced HEADERS WHAT: generating the headers again replaces only these.
expect_replaced() {
    local found
    touch -d 2000-01-01 "$copy"/out/* "$copy/then"
    generate || fail "$2: no headers"
    found=$(find "$copy/out" -type f -newer "$copy/then" -printf '%f\n' | sort | xargs)
    [ "$found" = "$1" ] || fail "$2 replaces \"$found\", expected \"$1\""
}

generate() {
    local tables=("$copy"/*.def) IFS=';'
    cmake "-DTABLES=${tables[*]}" "-DOUT=$copy/out" -P cmake/text_names.cmake
}

generate || exit 1
sed -i 's/^\(TEXT([A-Z_]*, "\)/\1Other words. /' "$copy/common.def"
expect_replaced "" "another wording"
sed -i '0,/^TEXT/s//TEXT(A_NEW_ONE, "A new sentence.")\n&/' "$copy/common.def"
expect_replaced common.h "a new sentence"
echo 'TEXT(OPEN_ONE, "It has {count:# step|# steps.")' >>"$copy/lead.def"
[[ $(generate 2>&1 | xargs) == *"OPEN_ONE in lead.def has a brace"* ]] || fail "a missing brace is accepted"
sed -i '$d' "$copy/lead.def"
echo 'TEXT(A_NEW_ONE, "Again.")' >>"$copy/lead.def"
[[ $(generate 2>&1 | xargs) == *"in common.def and in lead.def"* ]] || fail "a name that is used twice is accepted"
printf 'TEXT(MORE_%d, "More.")\n' {1..256} >>"$copy/common.def"
[[ $(generate 2>&1 | xargs) == *"Split it"* ]] || fail "a table that is too large is accepted"

# No header of the project hands the names of a table on to files that don't use them.
found=$(grep -rlE --include='*.h' '#include "language/english/[a-z_]+\.(h|def)"' language reports study cli)
[ "$found" = language/language.h ] || fail "headers include a table: $found"

# A file includes only the tables whose names it uses, unless it puts names together.
while IFS=: read -r file table; do
    grep -qE 'CS_T_\w*##|\.def"' "$file" ||
        grep -qwFf <(grep -o 'CS_T_\w*' "$1/generated/language/english/$table") "$file" ||
        fail "$file uses no text of $table"
done < <(grep -roP --include='*.c' '#include "language/english/\K\w+\.h' language reports study cli)
exit $bad
