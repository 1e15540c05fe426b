#!/bin/bash
# tests/install.sh BUILD [OTHER]: the program works wherever it is installed, for a user who may not write
# there. BUILD is a build of this project, OTHER one of tests/fetch-content.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
build=$1
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
chmod 755 "$place"

fail() {
    echo "$1"
    exit 1
}

# use FOLDER COMMAND…: with the program in FOLDER, in an empty folder, as a user who can't write to FOLDER.
use() {
    local program=$1 user=()
    shift
    rm -rf "$place/empty"
    mkdir "$place/empty"
    if [ "$(id -u)" -eq 0 ] && [[ $program = "$place"/* ]]; then
        chown nobody "$place/empty"
        user=(setpriv --reuid=nobody --regid=nogroup --clear-groups)
    fi
    (cd "$place/empty" && HOME=/nonexistent PATH=$program:$PATH "${user[@]}" "$@")
}

# works FOLDER: the program in FOLDER does its main work.
works() {
    use "$1" bash -ec '
        clustersim run nodes/node-restart.json --runs 1 --date "" --report=r.{html,pdf,md,svg,png,csv}
        clustersim test scenarios/nodes
        clustersim explain nodes/node-restart.json SAFE-OWNER
        clustersim rules
        ' >"$place/out" 2>&1 || fail "in $1: $(cat "$place/out")"
    [ "$(find "$place/empty" -name 'r.*' -size +1k | wc -l)" -eq 6 ] || fail "missing reports: $(ls "$place/empty")"
}

# --- cmake --install ---
cmake --install "$build" --prefix "$place/usr" >"$place/log" 2>&1 || fail "$(cat "$place/log")"
{
    echo bin/clustersim
    echo lib/clustersim/clustersim-pdf.so
    [ ! -e "$build/clustersim-mpi.so" ] || echo lib/clustersim/clustersim-mpi.so # if Open MPI is there
    echo share/bash-completion/completions/clustersim
    [ ! -e "$build/clustersim.html" ] || echo share/clustersim/clustersim.html # if it was built
    find docs CHANGELOG.md -type f | sed 's|^|share/clustersim/|'
    find scenarios -name '*.json' -o -name '*.story' -o -name README.md | sed 's|^|share/clustersim/|'
    echo share/doc/clustersim/copyright
    echo share/man/man1/clustersim.1
} | LC_ALL=C sort >"$place/wanted"
files_of() {
    (cd "$1" && find . -type f -o -type d -empty) | sed 's|^\./||; s|^lib/.*/clustersim/|lib/clustersim/|' | LC_ALL=C sort
}
files_of "$place/usr" | diff "$place/wanted" - || fail "other files are installed"
library=$place/usr/share/clustersim/scenarios
while read -r link; do
    [ -e "$library/$link" ] || fail "the README of the library links to $link, which is not installed"
done < <(grep -o '](\.\./[^)#]*' "$library/README.md" | cut -c3-)
mv "$place/usr" "$place/Moved here"
works "$place/Moved here/bin"

# --- The Debian package, also with a strict umask ---
(umask 077 && cmake --build "$build" --target package) >"$place/log" 2>&1 || fail "$(cat "$place/log")"
package=$(sed -n 's/.*package: \(.*\.deb\) generated.*/\1/p' "$place/log")
dpkg-deb -x "$package" "$place/package"
files_of "$place/package/usr" | diff "$place/wanted" - || fail "the package has other files"
for dependency in libc6 libuv1 libcjson1 libpango-1.0-0 librsvg2-2 fonts-open-sans; do
    dpkg-deb -f "$package" Depends | grep -qE "(^| )$dependency(t64)?( |,|$)" || fail "the package lacks $dependency"
done
works "$place/package/usr/bin"
if [ "$(id -u)" -eq 0 ]; then
    mkdir -p "$place"/system/var/lib/dpkg/{info,updates,triggers}
    : >"$place/system/var/lib/dpkg/status"
    for step in -i --purge; do
        [ $step = -i ] || package=clustersim
        dpkg --root="$place/system" --force-depends --log=/dev/null $step "$package" >"$place/log" 2>&1 ||
            fail "$(cat "$place/log")"
    done
    found=$(find "$place/system" -path '*/dpkg' -prune -o -name '*clustersim*' -print)
    [ -z "$found" ] || fail "after removal, there is $found"
fi

# --- FetchContent ---
cmake -S tests/fetch-content -B "$place/other" "-DCLUSTERSIM=file://$PWD" >"$place/log" 2>&1 ||
    fail "FetchContent: $(cat "$place/log")"
if [ $# -gt 1 ]; then
    works "$(realpath -- "$2")/_deps/clustersim-build"
    cmake --install "$2" --prefix "$place/other" >"$place/log" 2>&1 || fail "$(cat "$place/log")"
    [ -e "$place/other/share/man/man1/clustersim.1" ] || fail "another project doesn't install the program"
fi

# --- The page for browsers: from where it was installed ---
here="$place/Moved here"
rm -f "$here/share/clustersim/clustersim.html"
use "$here/bin" clustersim page 2>"$place/out"
[ $? -eq 3 ] || fail "without a page it says: $(cat "$place/out")"
grep -q '/clustersim page"' "$place/out" || fail "without a page it says: $(cat "$place/out")"
echo '<title>clustersim</title>' >"$here/share/clustersim/clustersim.html"
use "$here/bin" bash -ec 'clustersim page; clustersim page other.html; cmp clustersim.html other.html' \
    >"$place/out" 2>&1 || fail "it does not write the page: $(cat "$place/out")"

# --- The scenario library is used only for what is meant ---
use "$here/bin" clustersim test scenarios --junit junit.xml 2>"$place/out"
[ $? -eq 3 ] || fail "a build without its scenarios passes"
use "$here/bin" bash -c 'mkdir nodes; clustersim run nodes/node-restart.json' 2>"$place/out"
[ $? -eq 3 ] || fail "a file that is missing in the current folder is taken from the library"

# --- Completion offers subcommands, options of a subcommand, and files ---
complete_with() { # WORD…: the completions of the last word
    bash -c 'source "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _clustersim
        printf "%s\n" "${COMPREPLY[@]}"' \
        "$here/share/bash-completion/completions/clustersim" "$@"
}
[ "$(complete_with clustersim expl)" = explain ] || fail "a subcommand is not completed"
[ "$(complete_with clustersim run --se)" = "--set
--seed
--sections" ] || fail "options are not completed: $(complete_with clustersim run --se)"
[ "$(complete_with clustersim run scenarios/nodes/node-res)" = scenarios/nodes/node-restart.json ] ||
    fail "files are not completed"

# --- The manual names every subcommand ---
for subcommand in $("$here/bin/clustersim" docs completion | sed -n 's/.*"--help --version \(.*\)"/\1/p'); do
    grep -q "^\.SS \"clustersim ${subcommand//-/\\\\-}[ \"]" "$here/share/man/man1/clustersim.1" ||
        fail "the manual does not name $subcommand"
done

# --- Uninstalling ---
mv "$here" "$place/usr"
rm -f "$place/usr/share/clustersim/clustersim.html"
cmake --build "$build" --target uninstall >"$place/log" 2>&1 || fail "$(cat "$place/log")"
found=$(find "$place/usr" -type f -o -name '*clustersim*')
[ -z "$found" ] || fail "uninstalling leaves $found"
