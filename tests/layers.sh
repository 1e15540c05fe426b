#!/bin/bash
# The build refuses an include that the table of layers does not allow, and says which.
set -u
cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." || exit 3
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
mkdir -p "$copy/tree"
cp -r CMakeLists.txt cmake sim vocabulary models scenarios campaign oracle outcome import language reports study cli tools "$copy/tree/"
bad=0

build() { # TARGET
    cmake --build "$copy/build" --target "$1" 2>&1
}

# write FILE LAYER-LIBRARY INCLUDE-LINE. The file may be no newer than the layer's last check.
write() {
    echo "$3" >"$copy/tree/$1"
    rm -f "$copy/build/$2.layer"
}

# refuses FILE LAYER-LIBRARY INCLUDE-LINE SENTENCE
refuses() {
    write "$@"
    # The library itself must not be built, not only the check fail.
    if words=$(build "$2"); then
        echo "$1: $3 is accepted"
        bad=1
    elif [[ $(tr -s ' \n' ' ' <<<"$words") != *"$4"* ]]; then
        echo "$1: the words '$4' are missing in: $words"
        bad=1
    fi
    : >"$copy/tree/$1"
}

accepts() {
    write "$@"
    words=$(build "$2_layer") || { echo "$1: $3 is refused: $words"; bad=1; }
    : >"$copy/tree/$1"
}

# Each new file makes CMake run again, so most exist from the start. No object needs real contents.
touch "$copy/tree"/{sim/base,oracle,outcome,language,models,study/architectures,reports/{story,pictures,weak_points}}/bad.h \
    "$copy/tree"/{reports/{story,formats,campaigns},scenarios}/good.h
# shellcheck disable=SC2016
echo 'while [ "$1" != -o ]; do shift; done; : >"$2"' >"$copy/compile"
cmake -S "$copy/tree" -B "$copy/build" -G Ninja -DCS_TESTS=OFF "-DCMAKE_C_COMPILER_LAUNCHER=sh;$copy/compile" \
    >"$copy/log" 2>&1 ||
    { cat "$copy/log"; exit 1; }
for layer in sim_base vocabulary sim_trace sim_kernel models scenarios campaign oracle outcome import language reports_{story,document,pictures,formats} \
    reports_{campaigns,review,suite,weak_points,incident} study cli; do
    words=$(build "cs_${layer}_layer") || { echo "as it is, $layer is refused: $words"; bad=1; }
done

refuses sim/base/bad.h cs_sim_base '#include "models/design/design.h"' \
    "sim/base/bad.h: layer 'sim/base' may not include \"models/design/design.h\""
refuses sim/base/bad.h cs_sim_base '#include "sim/kernel/kernel.h"' \
    "layer 'sim/base' may not include \"sim/kernel/kernel.h\""
refuses oracle/bad.h cs_oracle '#include "models/design/design.h"' \
    "oracle/bad.h: layer 'oracle' may not include \"models/design/design.h\"; it sees: sim/base, sim/trace"
refuses oracle/bad.h cs_oracle '#include "vocabulary/faults.h"' \
    "layer 'oracle' may not include \"vocabulary/faults.h\""
refuses oracle/bad.h cs_oracle '#include "reports/story/story.h"' \
    "layer 'oracle' may not include \"reports/story/story.h\""
refuses models/bad.h cs_models '  #  include "scenarios/src/reader/load.h"' \
    "layer 'models' may not include \"scenarios/src/reader/load.h\""
refuses models/bad.h cs_models '#include "../scenarios/load.h"' \
    "layer 'models' may not include \"../scenarios/load.h\""
refuses models/bad.h cs_models '#include "design.h"' "layer 'models' may not include \"design.h\""
mkdir -p "$copy/tree/models/deeper"
refuses models/deeper/bad.h cs_models '#include "oracle/oracle.h"' \
    "models/deeper/bad.h: layer 'models' may not include \"oracle/oracle.h\""
refuses models/bad.h cs_models '#include <cjson/cJSON.h>' "layer 'models' may not use the package cjson"
refuses oracle/bad.h cs_oracle '#include <uv.h>' "layer 'oracle' may not use the package uv"
refuses outcome/bad.h cs_outcome '#include "language/language.h"' \
    "layer 'outcome' may not include \"language/language.h\""
refuses language/bad.h cs_language '#include "study/advice/result.h"' \
    "layer 'language' may not include \"study/advice/result.h\""
refuses study/architectures/bad.h cs_study '#include "reports/story/explain.h"' \
    "layer 'study/architectures' may not include \"reports/story/explain.h\""
refuses reports/story/bad.h cs_reports_story '#include "oracle/observed/cluster.h"' \
    "layer 'reports/story' may not include \"oracle/observed/cluster.h\""
refuses reports/pictures/bad.h cs_reports_pictures '#include "reports/formats/format.h"' \
    "layer 'reports/pictures' may not include \"reports/formats/format.h\""
refuses reports/weak_points/bad.h cs_reports_weak_points '#include "study/batch.h"' \
    "layer 'reports/weak_points' may not include \"study/batch.h\""
refuses study/architectures/bad.h cs_study '#include "study/assess/assess.h"' \
    "layer 'study/architectures' may not include \"study/assess/assess.h\""
accepts reports/story/good.h cs_reports_story '#include "oracle/verdict.h"'
accepts reports/formats/good.h cs_reports_formats '#include "reports/pictures/picture.h"'
accepts reports/campaigns/good.h cs_reports_campaigns '#include "campaign/result.h"'
accepts models/deeper/good.h cs_models '#include "sim/kernel/kernel.h"'
accepts scenarios/good.h cs_scenarios '#include <cjson/cJSON.h>'

# A test that no target claims is lost; so it is an error.
mkdir -p "$copy/tree/tests/elsewhere"
cp -r tests/CMakeLists.txt tests/fuzz "$copy/tree/tests/"
echo 'int main(void) { return 0; }' >"$copy/tree/tests/elsewhere/lost_test.c"
if words=$(cmake -S "$copy/tree" -B "$copy/build" -DCS_TESTS=ON 2>&1); then
    echo "a lost test is accepted"
    bad=1
elif [[ $words != *"no target claims these tests: tests/elsewhere/lost_test.c"* ]]; then
    echo "a lost test is refused with other words: $words"
    bad=1
fi
exit $bad
