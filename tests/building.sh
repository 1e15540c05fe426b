#!/bin/bash
# The build scripts work on other systems than Debian, and in a folder of any name.
set -uo pipefail
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
bad=0

fail() {
    echo "$1"
    bad=1
}

# fake FOLDER NAME SCRIPT: a program that stands in for the real one.
fake() {
    mkdir -p "$1"
    rm -f "$1/$2"
    printf '#!/bin/bash\n%s\n' "$3" >"$1/$2"
    chmod +x "$1/$2"
}

# --- Characters of regular expressions and patterns in the name: the same sources are compiled ---
sources_in() {
    local tree=$place/$1
    mkdir -p "$tree"
    cp -r CMakeLists.txt cmake clustersim sim vocabulary models scenarios campaign oracle outcome import language reports study cli tools "$tree/"
    cmake -S "$tree" -B "$tree/build" -G Ninja -DCS_TESTS=OFF >"$place/log" 2>&1 &&
        cmake --build "$tree/build" --target cs_cli_layer cs_reports_formats_layer >"$place/log" 2>&1 &&
        ninja -C "$tree/build" -t targets all | grep '\.c\.o:' | cut -d: -f1 | sort
}
sources_in plain >"$place/wanted" || fail "$(cat "$place/log")"
sources_in 'c++ (1) [x]' | diff "$place/wanted" - >"$place/out" ||
    fail "in a folder with special characters: $(head -5 "$place/out") $(cat "$place/log")"

# --- A compiler that is too old is named, before any source is compiled ---
CC=gcc CFLAGS='-U__GNUC__ -D__GNUC__=15' cmake -S "$place/plain" -B "$place/old" -G Ninja >"$place/log" 2>&1
grep -q 'needs GCC 16 or Clang 22' "$place/log" || fail "with GCC 15: $(cat "$place/log")"

# --- What is too old comes from conda-forge, and nothing else does ---
# installing GCC CMAKE NODE: with these versions on the machine, installs the packages for the page.
installing() {
    fake "$place/versions" cc "echo $1"
    fake "$place/versions" cmake "echo cmake version $2"
    fake "$place/versions" node "echo v$3"
    : >"$place/fetched"
    rm -rf "$place/plain/build/toolchain"
    PATH=$place/versions "$place/plain/tools/install-packages" page 2>"$place/log"
}
fake "$place/versions" dpkg-query 'printf installed'
for program in chmod dirname head ln mkdir realpath rm sort; do
    ln -s "$(command -v $program)" "$place/versions/"
done
installing 16.1.0 4.10.0 26.0.0 || fail "with new versions: $(cat "$place/log")"
installing 12 4.4.0 26.0.0
[[ $? -eq 3 && $(<"$place/log") = *"gcc 16 is missing"* ]] || fail "without conda: $(cat "$place/log")"
fake "$place/versions" micromamba "printf '%s ' \"\${*: -1}\" >>'$place/fetched'"
installing 16 4.3.9 9.0.0
[ "$(<"$place/fetched")" = "cmake=4.4 nodejs=26 " ] || fail "it fetches: $(cat "$place"/{fetched,log})"

# --- The launcher without dpkg and nproc ---
tree=$place/plain
rm -rf "$tree/build"
# shellcheck disable=SC2016
fake "$place/bin" cmake '[ "$1" != --build ] || { [ "$4" -gt 0 ] && ln -s /bin/echo "$2/clustersim"; }'
for program in cat find getconf grep ln mkdir mv; do
    ln -s "$(command -v $program)" "$place/bin/"
done
[ "$(PATH=$place/bin "$tree/clustersim" started 2>"$place/log")" = started ] ||
    fail "without dpkg and nproc: $(cat "$place/log")"

# --- Sources on Ubuntu, where sources.list is empty ---
mkdir -p "$place"/apt/{sources.list.d,apt.conf.d}
: >"$place/apt/sources.list"
printf 'Types: deb\nSuites: noble\n' >"$place/apt/sources.list.d/ubuntu.sources"
echo "Dir::Etc \"$place/apt\";" >"$place/apt.conf"
fake "$place/ubuntu" apt-get 'grep -q "Types: deb-src" ../parts/ubuntu.sources && mkdir -p cjson-1'
APT_CONFIG=$place/apt.conf PATH=$place/ubuntu:$PATH tools/fetch-source cjson "$place/source" ||
    fail "no sources on Ubuntu"

# --- The build for Windows ends at the first step that fails, and shows why ---
fake "$place/broken" apt-get 'echo no mirror >&2; exit 100'
fake "$place/broken" cmake "touch '$place/went on'"
PATH=$place/broken:$PATH tools/build-windows "$place/windows" 2>"$place/log" && fail "a failure is lost"
[ ! -e "$place/went on" ] || fail "the build for Windows goes on without a library"
grep -q 'no mirror' "$place/log" || fail "the build for Windows fails without a reason"
exit $bad
