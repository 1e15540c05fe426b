#!/bin/bash
# tests/affected_test.sh BUILD: ./run-tests --changed selects the right checks, and they exist.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
bad=0

selects() { # "NAME…" PATH…
    local found
    found=$(printf '%s\n' "${@:2}" | tests/affected.sh 2>/dev/null | xargs)
    [ "$found" = "$1" ] || { echo "${*:2}: selects \"$found\", expected \"$1\""; bad=1; }
}

selects "browsers cli conclusions formats reports" language/english/lead.def
selects "browsers cli formats reports" reports/assessment/json.c
selects "conclusions determinism mutations slow" models/run.c oracle/oracle.c
selects "" .editorconfig
selects all language/english/lead.def "a new/file.c"

# A copy, because CTest replaces the log of the folder that it lists.
copy=$(mktemp -d) || exit 3
trap 'rm -rf "$copy"' EXIT
cp -- "$1/tests/CTestTestfile.cmake" "$copy" || exit 3
known=$(ctest --test-dir "$copy" --show-only=json-v1 |
    jq -r '.tests[] | .name, (.properties[] | select(.name == "LABELS").value[])')
while read -r name; do
    grep -qE "^$name(/|\$)" <<<"$known" || { echo "tests/affected.txt: no test is called $name"; bad=1; }
done < <(awk '/^[^#]/ { for (i = 2; i <= NF; i++) if ($i != "-") print $i }' tests/affected.txt | sort -u)
exit $bad
