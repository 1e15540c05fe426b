#!/bin/bash
# Random scenarios with fixed seeds must show exactly the violations in known-violations.txt.
#   tests/oracle/random.sh PROGRAM COUNT [FIRST-SEED]   checks these seeds
#   tests/oracle/random.sh --renew PROGRAM              lists anew what all the seeds of the list show
set -euo pipefail
export LC_ALL=C
here=$(dirname -- "${BASH_SOURCE[0]}")
list=${CS_KNOWN_VIOLATIONS:-$here/known-violations.txt}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() {
    echo "$1" >&2
    exit 1
}

# run PROGRAM COUNT FIRST [OPTION]: adds a line "seed rule" to $work/found for each violation.
run() {
    local status=0
    "$1" test --random "$2" --seed "$3" --strict --json "${@:4}" >"$work/json" 2>"$work/errors" || status=$?
    # --strict ends with 1 for a known violation, and so does a sanitizer: it is noticed by its message.
    if [ "$status" -gt 1 ] || [ -s "$work/errors" ]; then
        cat "$work/errors" >&2
        fail "$1 ended with exit status $status"
    fi
    jq -es --argjson count "$2" '.[-1].scenarios == $count' "$work/json" >/dev/null ||
        fail "$1 did not run $2 scenarios"
    jq -es '.[-1] | .scenarios < 1000 or .eager_in_part <= .scenarios / 100' "$work/json" >/dev/null ||
        fail "more than 1 % of the eager runs were only partly compared"
    jq -r 'select(.kind) | "\(.seed) \(.kind)"' "$work/json" >>"$work/found"
}

# A rule with a row in the manual's table has its reason there. Any other needs one in its line.
check_reasons() {
    awk 'NR == FNR { if ($1 == "|") explained[$2]; next }
         !/^[0-9]/ { next }
         $2 !~ /^(WSFC|SQL|GUIDE)-/ { print $1, $2 ": this is never allowed"; bad = 1; next }
         !($2 in explained) && NF == 2 { print $1, $2 ": correct the rule or model, or add a reason"; bad = 1 }
         END { exit bad }' "$here/../../docs/reference/exceptions.md" "$list" >&2
}

renew() {
    local first last
    while read -r _ first last; do
        run "$1" $((last - first + 1)) "$first" --lazy
    done < <(grep '^seeds ' "$list")
    {
        grep -v '^[0-9]' "$list"
        sort -u "$work/found" | sort -sn |
            awk 'NR == FNR { line[$1 " " $2] = $0; next } { print ($0 in line) ? line[$0] : $0 }' "$list" -
    } >"$work/list"
    cat "$work/list" >"$list"
    check_reasons
}

check() {
    local first=${3:-1}
    local last=$((first + $2 - 1))
    awk -v first="$first" -v last="$last" '$1 == "seeds" && $2 <= first && last <= $3 { covered = 1 }
        END { exit !covered }' "$list" || fail "$list has no line \"seeds\" that covers $first to $last"
    check_reasons
    run "$1" "$2" "$first"
    awk -v first="$first" -v last="$last" '/^[0-9]/ && first <= $1 && $1 <= last { print $1, $2 }' "$list" |
        sort -u >"$work/known"
    sort -u -o "$work/found" "$work/found"
    if ! cmp -s "$work/known" "$work/found"; then
        comm -13 "$work/known" "$work/found" |
            awk '{ print "new:", $0, "(clustersim test --random 1 --seed", $1, "--strict)" }' >&2
        comm -23 "$work/known" "$work/found" | sed 's/^/listed, but gone: /' >&2
        fail "If the generator has changed, or a violation was corrected: $0 --renew $1"
    fi
    echo "seeds $first to $last: $(wc -l <"$work/found") known violations, and no others"
}

if [ $# -eq 2 ] && [ "$1" = --renew ]; then
    renew "$2"
elif [ $# -eq 2 ] || [ $# -eq 3 ]; then
    check "$@"
else
    sed -n '3,4s/^# *//p' "$0" >&2
    exit 2
fi
