#!/bin/bash
# tests/cli/docs/released-links.sh FOLDER: checks that each link of released-links.txt leads to its text,
# directly or by one more link. FOLDER has docs/: it is the source folder, or an installed share/clustersim.
set -u
status=0

fail() {
    echo "$1"
    status=1
}

# The anchors of a page: its headings as GitHub names them, and <a id="…">.
anchors() {
    sed -n 's/^##* //p' "$1" | tr 'A-Z ' 'a-z-' | tr -cd 'a-z0-9_\n-'
    sed -n 's/.*<a id="\([^"]*\)">.*/\1/p' "$1"
}

# A page, and the pages that it links to.
texts() {
    cat "$1"
    grep -oE '\]\([a-z/-]+\.md' "$1" | cut -c3- | sort -u | (cd "$(dirname "$1")" && xargs -r cat)
}

while read -r link text; do
    page=$1/${link%#*}
    if [ ! -f "$page" ]; then
        fail "$link: there is no such file"
    elif [[ $link == *'#'* ]] && ! grep -qxF "${link#*#}" <<<"$(anchors "$page")"; then
        fail "$link: there is no such anchor"
    elif ! grep -qF "$text" <<<"$(texts "$page")"; then
        fail "$link: does not lead to \"$text\""
    fi
done < <(grep -v '^#' "$(dirname -- "${BASH_SOURCE[0]}")/released-links.txt")
exit "$status"
