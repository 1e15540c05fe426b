#!/bin/bash
# Every change of the models is noticed or has a reason (tools/mutate), and that can fail: one that
# nobody can notice survives when it has none, and a reason that is not true is refused.
# A pass is remembered in the build folder, and holds as long as the hash of all inputs is the same.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
work=${CS_MUTATION_BUILD:-build/mutation}
unset CS_MUTATION_REASONS CS_MUTATION_NOTICED
bad=0

# expect STATUS WHAT WORDS COMMAND…: the command ends so, and its output has the words.
expect() {
    local status=$1 what=$2 words=$3 is
    shift 3
    "$@" >"$folder/out" 2>&1 </dev/null
    is=$?
    if [ "$is" -ne "$status" ] || ! grep -qF -- "$words" "$folder/out"; then
        echo "$what: exit status $is, not $status, or no \"$words\" in:"
        tail -20 "$folder/out"
        bad=1
    fi
}

with() { # REASONS OPTION…: with other reasons
    # shellcheck disable=SC2317 # `expect` calls it
    CS_MUTATION_REASONS=$1 tools/mutate "${@:2}"
}

inputs() {
    set -o pipefail
    { tools/mutate --inputs && find tests/mutation.sh tests/mutation -type f | sort | xargs sha256sum; } |
        sha256sum | cut -c1-32
}

key=$(inputs) || exit 1
if [ -e "$work/passed.key" ] && [ "$(<"$work/passed.key")" = "$key" ]; then
    echo "not run again: passed before with the same inputs ($key); remove $work/passed.key to repeat it"
    exit 0
fi

tools/mutate --list >"$folder/first" &&
    tests/mutation/mutants.pl . "$folder/again" "$work/no-c.txt" || exit 1
if ! cmp -s "$work/source/mutants.txt" "$folder/again/mutants.txt"; then
    echo "two lists of the same mutants differ"
    bad=1
fi

equivalent=$(grep -m 1 -E '^[0-9a-f]{8} ' tests/mutation/equivalent.txt)
hash=${equivalent%% *}
killed=$(grep -m 1 'GO_ONLINE: row dropped' "$folder/first")
: >"$folder/none"
printf '00000000 %s\n    No mutant has this hash.\n' "${equivalent#* }" >"$folder/stale"
printf '%s and more\n    Its line is another.\n' "$equivalent" >"$folder/other"
printf '%s\n' "$equivalent" >"$folder/mute"
printf '%s\n    This is not true.\n' "$killed" >"$folder/lie"

tools/mutate --quick || bad=1
expect 1 "a survivor without a reason" "survived (" with "$folder/none" --only "^$hash"
expect 2 "a reason for a mutant that is no more" "stale" with "$folder/stale" --only "^$hash"
expect 2 "a reason for another line" "is not what" with "$folder/other" --only "^$hash"
expect 2 "an entry without a reason" "has no reason" with "$folder/mute" --only "^$hash"
expect 2 "a reason for a mutant that is noticed" "not equivalent" \
    with "$folder/lie" --only "^${killed%% *}"
# Who is said to have noticed a mutant, and does not, is no reason to believe that nobody does.
for who in "oracle no-such-scenario.json" "unit pure/the_next_tick_is_still_to_come"; do
    printf '%s\n    %s\n' "$who" "${killed%% *}" >"$folder/noticed"
    CS_MUTATION_NOTICED=$folder/noticed expect 0 "noticed by another than $who" ", 0 survived" \
        tools/mutate --only "^${killed%% *}"
done
expect 2 "an option that is none" "Unknown option" tools/mutate --tyni
expect 2 "a pattern for nothing" "no mutant" tools/mutate --only 'no such thing'
if [ "$bad" -eq 0 ] && [ "$(inputs)" = "$key" ]; then # nothing was edited meanwhile
    echo "$key" >"$work/passed.key"
fi
exit $bad
