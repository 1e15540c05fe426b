#!/bin/bash
# tests/pipelines.sh [PROGRAM]: runs the commands of the pipelines in docs/testing.md as a build server
# does, in the current folder. It has what the page asks for: tests/ and clustersim.deb. With
# PROGRAM, apt-get installs nothing but a link to this program.
set -euo pipefail
page=$(dirname -- "${BASH_SOURCE[0]}")/../docs/testing.md
program=${1:-}

# The commands of a build server's pipeline, a line each.
commands_of() {
    awk -v title="### $1" '/^#/ { here = $0 == title }
        here && /^```/ { block = !block; next }
        here && block' "$page" |
        case $1 in
        Jenkins) sed -n "s/^ *sh '\(.*\)'$/\1/p" ;;
        GitLab) awk '/^  [a-z_]+:/ { on = /script:/ } on && sub(/^    - /, "")' ;;
        GitHub) sed -n 's/^ *- run: //p' ;;
        esac
}

if [ -n "$program" ]; then
    tools=$(mktemp -d)
    trap 'rm -rf "$tools"' EXIT
    cat >"$tools/apt-get" <<EOF
#!/bin/sh
case "\$*" in
update) ;;
install*" ./clustersim.deb") ln -s "$program" "$tools/clustersim" ;;
*) exit 100 ;;
esac
EOF
    chmod +x "$tools/apt-get"
    export PATH="$tools:$PATH"
fi

export CI_NODE_INDEX=1 CI_NODE_TOTAL=4 GITHUB_STEP_SUMMARY=$PWD/summary.md
status=0
for server in Jenkins GitLab GitHub; do
    [ -z "$program" ] || rm -f "$tools/clustersim"
    rm -f junit.xml
    commands=$(commands_of "$server")
    echo "== $server"
    result=0
    sh -ec "$(grep -v '^rm ' <<<"$commands")" </dev/null || result=$?
    sh -ec "$(grep '^rm ' <<<"$commands")" # what Jenkins does in any case
    [ "$server" != Jenkins ] || [ ! -e .clustersim ] || { echo "$server: leaves .clustersim"; status=2; }
    [[ $commands == *--strict* ]] || { echo "$server: without --strict"; status=2; }
    [ -s junit.xml ] || { echo "$server: without junit.xml"; status=2; }
    [ "$result" -eq 0 ] || status=$result
done
exit "$status"
