#!/bin/bash
# BreakService and BlockService are applied to every target of a design of each architecture. Each
# must change the end of the run, or be refused on reading. After RepairService the end must be
# that of a run without the fault.
#   tests/models/defects.sh PROGRAM
set -euo pipefail
program=$(realpath -- "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
failures=0
effects=0
refusals=0

fail() {
    echo "$1" >&2
    failures=$((failures + 1))
}

# The last state of everything in the run of these actions, on whichever node. Fails with the
# program's exit status.
end_of() {
    printf '{"title": "t", "design": "design.json", "until": "5h", "actions": [%s]}' "$1" >scenario.json
    "$program" run scenario.json --runs 1 --trace trace.jsonl >output 2>&1 || return
    jq -rn 'reduce (inputs | select(.kind == "state" or .kind == "work" or .what == "Access")) as $it
            ({}; .["\($it.kind) \($it.subject)"] = $it.to) | to_entries[] | "\(.key) \(.value)"' trace.jsonl |
        grep -E '^(\w+ (resource|component|database|client)/|state service/)' |
        sed -E '/ accepted$/d; s/ on N[12] / /' | sort
}

# The members that name each resource, component and other target of the design in trace.jsonl.
targets() {
    jq -r 'select(.kind == "declare" and .what != "copy") | .subject | capture("^(?<type>resource|component)/(?<name>.*)")
           | "\"\(.type)\": \"\(.name)\""' trace.jsonl
    jq -r 'select(.kind == "link" and (.subject | startswith("instance/"))) | .object
           | capture("^computer/(?<name>.*)") | "\"computer\": \"\(.name)\""' trace.jsonl
    echo '"resource": "ClusSvc"'
}

# Actions that switch every machine off at $1 minutes, and on again a minute later.
power_cycle() {
    jq -r --argjson at "$1" '
        [(.Nodes // [])[] | {node: (.Name? // .)}] + [(.Computers // [])[] | {computer: (.Name? // .)}]
        | map(. + {at: "\($at)m", do: "PowerLoss"}, . + {at: "\($at + 1)m", do: "PowerOn"}) | tojson | .[1:-1]' design.json
}

# check ARCHITECTURE VERB TARGET CONTROL [ACTIONS]
check() {
    local fault="{\"at\": \"1s\", \"do\": \"$2\", $3}${5:+, $5}" end status=0
    end=$(end_of "$fault") || status=$?
    if [ "$status" -eq 2 ] && grep -qE 'always notices|has no cluster' output; then
        refusals=$((refusals + 1))
    elif [ "$status" -ne 0 ]; then
        fail "$1: $2 with $3 ends with exit status $status: $(cat output)"
    elif [ "$end" = "$4" ]; then
        fail "$1: $2 with $3 is accepted, but has no effect"
    else
        effects=$((effects + 1))
        end=$(end_of "$fault, {\"at\": \"1h\", \"do\": \"RepairService\", $3}${5:+, $later}") ||
            fail "$1: RepairService with $3 fails: $(cat output)"
        [ "$end" = "$4" ] || fail "$1: $2 with $3 lasts after its repair: $(diff <(echo "$4") <(echo "$end"))"
    fi
}

while read -r name options; do
    # shellcheck disable=SC2086 # several options
    "$program" init design design.json --force $options >/dev/null
    cycle=$(power_cycle 1)
    later=$(power_cycle 70)
    undisturbed=$(end_of '')
    restarted=$(end_of "$cycle")
    while read -r target; do
        check "$name" BlockService "$target" "$undisturbed"
        check "$name" BreakService "$target" "$restarted" "$cycle"
    done < <(targets | sort -u)
done <<'DESIGNS'
cluster --template guide --mobile-server --recording-servers 1
replicas --template xprotect --sql availability-group --witness file-share
outside --template xprotect --sql outside
pair --template failover-pair
single --template xprotect --nodes SERVER
DESIGNS

echo "$effects faults have their effect, and $refusals are refused with a reason"
[ "$failures" -eq 0 ] && [ "$effects" -gt 100 ]
