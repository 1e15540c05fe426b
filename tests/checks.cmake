# Everything that CTest runs; ./run-tests selects by label. CTest reads this file when it starts, with
# SOURCE and BUILD (folders) and FOLDERS (of the test programs).
set(TESTS ${SOURCE}/tests)
set(PROGRAM ${BUILD}/clustersim)
set(OTHER ${BUILD}/check)  # further builds, and what checks keep

# check(NAME LABELS [NEEDS builds…] [COST seconds] RUN command…). The longest start first.
# LABELS are joined by "+". "ci" selects a check for ./run-tests --ci, and "slow" does so too. "ci-only"
# is for a cheaper form of other checks, which --all leaves out.
# A command reports with exit status 77 that it was skipped. One that uses all cores doesn't reserve
# them: they would be idle whenever it waits.
function(check name label)
  cmake_parse_arguments(PARSE_ARGV 2 check "" COST "NEEDS;RUN")
  add_test(${name} ${check_RUN})
  string(REPLACE "+" ";" labels ${label})
  if("slow" IN_LIST labels)
    list(APPEND labels ci)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" WORKING_DIRECTORY "${SOURCE}" TIMEOUT 1800
    SKIP_RETURN_CODE 77 FIXTURES_REQUIRED "${check_NEEDS}")
  if(check_COST)
    set_tests_properties(${name} PROPERTIES COST ${check_COST})
  endif()
endfunction()

# fixture(NAME LABEL command…): makes something that checks can need.
function(fixture name label)
  check(build/${name} ${label} COST 1000 RUN ${ARGN})
  set_tests_properties(build/${name} PROPERTIES FIXTURES_SETUP ${name})
endfunction()

# build(NAME LABEL SOURCE-FOLDER CMAKE-OPTION… [--target NAME…]): a fixture that is a build in OTHER/NAME.
function(build name label source)
  fixture(${name} ${label} ${TESTS}/build.sh "${source}" "${OTHER}/${name}" ${ARGN})
endfunction()

# --- The Criterion tests: FOLDER/SUITE, and sanitized/FOLDER/SUITE -----------------------------------
file(STRINGS "${SOURCE}/tests/slow.txt" SLOW REGEX "^[^#]")
# These suites start early, so that none of them runs alone at the end.
set(LONG cli/assess cli/examples cli/failure cli/recording study/weak_search)
# The tests of the code that reads users' files. The fuzzing corpora reach every reader.
set(READERS scenarios import fuzz)

function(suite folder suite)
  set(name ${folder}/${suite})
  set(run ${TESTS}/suite.sh "${BUILD}/test_${folder}")
  set(quick "")
  set(sanitized "")
  set(cost 0)
  if(name IN_LIST LONG)
    set(cost 60)
  endif()
  foreach(test IN LISTS ARGN)
    set(marked "${name}/${test} sanitized")
    if(NOT ${name}/${test} IN_LIST SLOW)
      list(APPEND sanitized ${test})
    endif()
    if(${name}/${test} IN_LIST SLOW OR marked IN_LIST SLOW)
      check(${name}/${test} slow COST 5 RUN ${run} ${suite}/${test})
      list(REMOVE_ITEM SLOW ${name}/${test} "${marked}")
    else()
      list(APPEND quick ${test})
    endif()
  endforeach()
  if(quick)
    string(REPLACE ";" "|" quick "${quick}")
    check(${name} quick COST ${cost} RUN ${run} "${suite}/@(${quick})")
  endif()
  if(sanitized)
    string(REPLACE ";" "|" sanitized "${sanitized}")
    check(sanitized/${name} sanitizers NEEDS asan COST ${cost}
          RUN ${TESTS}/suite.sh "${OTHER}/asan/test_${folder}" "${suite}/@(${sanitized})")
  endif()
  if(quick AND folder IN_LIST READERS)
    check(sanitized-O0/${name} ci-only NEEDS asan-O0
          RUN ${TESTS}/suite.sh "${OTHER}/asan-O0/test_${folder}" "${suite}/@(${quick})")
  endif()
  set(SLOW "${SLOW}" PARENT_SCOPE)
endfunction()

foreach(folder IN LISTS FOLDERS)
  execute_process(COMMAND "${BUILD}/test_${folder}" --list OUTPUT_VARIABLE listing
                  RESULT_VARIABLE status)
  if(NOT status EQUAL 0)
    message(FATAL_ERROR "${BUILD}/test_${folder} cannot list its tests. Build all targets first.")
  endif()
  string(REGEX MATCHALL "[A-Za-z0-9_]+: [0-9]+ tests?(\n[^\nA-Za-z0-9_][^\n]+)+" suites "${listing}")
  foreach(text IN LISTS suites)
    string(REGEX REPLACE ": [0-9]+ tests?" "" text "${text}")
    string(REGEX MATCHALL "[A-Za-z0-9_]+" names "${text}")
    suite(${folder} ${names})
  endforeach()
endforeach()
if(SLOW)
  message(FATAL_ERROR "tests/slow.txt names tests that don't exist: ${SLOW}")
endif()

# --- The other checks of ./run-tests ------------------------------------------------------------------
set(LIBRARY test scenarios --require-golden --strict)
check(library     quick RUN "${PROGRAM}" ${LIBRARY})
check(defects     slow COST 15 RUN ${TESTS}/models/defects.sh "${PROGRAM}")
check(random      quick COST 6 RUN ${TESTS}/oracle/random.sh "${PROGRAM}" 500)
check(launcher    quick RUN ${TESTS}/launcher.sh "${PROGRAM}")
check(affected    quick RUN ${TESTS}/affected_test.sh "${BUILD}")
check(text-names  quick RUN ${TESTS}/text_names.sh "${BUILD}")
check(conventions quick COST 10 RUN ${TESTS}/conventions.sh)
set(RELEASES 1.0.0-5742bb2 1.0.0-3c341a8 1.1.0 1.2.0 1.3.0 1.4.0 2.0.0)
foreach(release IN LISTS RELEASES)
  check(formats/${release} formats+quick RUN ${TESTS}/formats/open "${PROGRAM}" tests/formats/releases/${release})
endforeach()
check(formats/old-paths formats+quick RUN ${TESTS}/formats/old-paths "${PROGRAM}")

# --- The other checks of ./run-tests --all ------------------------------------------------------------
check(random/more slow COST 20 RUN ${TESTS}/oracle/random.sh "${PROGRAM}" 1500 501)
check(benchmarks  slow RUN "${BUILD}/clustersim-bench" --tiny)

fixture(page-modules lint+ci ${SOURCE}/tools/install-modules page)
fixture(linters      lint+ci ${SOURCE}/tools/install-modules tests/conclusions)
check(lint             lint+ci COST 200 RUN ${TESTS}/tidy.sh)
check(layers           lint+ci COST 20 RUN ${TESTS}/layers.sh)
check(lint/page        lint+ci NEEDS page-modules COST 40 RUN npm --prefix page run --silent check)
check(lint/conclusions lint+ci NEEDS linters COST 15 RUN ${TESTS}/conclusions/lint)
check(lint/formats     lint+ci NEEDS linters RUN ${TESTS}/formats/lint)
check(workflows        workflows RUN ${TESTS}/workflows.sh "${OTHER}/actionlint")

check(formats/page formats+ci NEEDS page-modules RUN node tests/formats/page.test.mjs "${PROGRAM}")

check(arena/gcc   quick RUN ${TESTS}/arena/run gcc)
check(arena/clang sanitizers+ci RUN ${TESTS}/arena/run clang-22)

# At a fixed address, the program starts a quarter faster: the sanitizers' tables need no relocation.
set(SANITIZED -DCMAKE_C_COMPILER=clang-22 -DCS_SANITIZE=ON -DCMAKE_EXE_LINKER_FLAGS=-no-pie)
build(asan sanitizers "${SOURCE}" ${SANITIZED} -DCMAKE_C_FLAGS_RELEASE=-O1)
# For few tests, optimising costs more time than it saves.
list(TRANSFORM READERS PREPEND test_ OUTPUT_VARIABLE programs)
build(asan-O0 ci-only "${SOURCE}" ${SANITIZED} -DCMAKE_C_FLAGS_RELEASE=-O0 --target clustersim ${programs})
check(sanitized/library    sanitizers NEEDS asan COST 20 RUN "${OTHER}/asan/clustersim" ${LIBRARY})
check(sanitized-O0/library ci-only NEEDS asan-O0 COST 40 RUN "${OTHER}/asan-O0/clustersim" ${LIBRARY})
build(tsan sanitizers "${SOURCE}" -DCMAKE_C_COMPILER=clang-22 -DCS_TESTS=OFF
      "-DCMAKE_C_FLAGS_RELEASE=-O0 -gline-tables-only" -DCMAKE_C_FLAGS=-fsanitize=thread)
check(sanitized/random sanitizers NEEDS asan COST 20
      RUN ${TESTS}/oracle/random.sh "${OTHER}/asan/clustersim" 200 5001)
check(races sanitizers NEEDS tsan COST 60 RUN ${TESTS}/races.sh "${OTHER}/tsan/clustersim")

# Another project builds this one with FetchContent, so that this is tested, too. With -Werror, it also
# shows that the preset "dev" builds.
build(gcc-O0 determinism+ci "${SOURCE}/tests/fetch-content" "-DFETCHCONTENT_SOURCE_DIR_CLUSTERSIM=${SOURCE}"
      -DCMAKE_C_COMPILER=gcc "-DCMAKE_C_FLAGS_RELEASE=-O0 -Werror")
build(clang-O3 determinism+ci "${SOURCE}" -DCMAKE_C_COMPILER=clang-22 -DCS_TESTS=OFF -DCMAKE_C_FLAGS_RELEASE=-O3)
check(determinism determinism+ci NEEDS gcc-O0 clang-O3 COST 60 RUN ${TESTS}/determinism.sh "${PROGRAM}"
      "${OTHER}/gcc-O0/_deps/clustersim-build/clustersim" "${OTHER}/clang-O3/clustersim")

check(installation  installation NEEDS gcc-O0 COST 30 RUN ${TESTS}/install.sh "${BUILD}" "${OTHER}/gcc-O0")
check(other-systems installation COST 10 RUN ${TESTS}/building.sh)

fixture(playwright browsers+ci ${SOURCE}/tools/install-modules tests/browser)
fixture(page       browsers+ci ${SOURCE}/tools/build-page "${OTHER}/page" NEEDS page-modules)
check(browser/reports browsers+ci NEEDS playwright COST 60 RUN ${TESTS}/browser/run "${BUILD}" "${OTHER}/browser")
check(browser/page    browsers+ci NEEDS playwright page COST 400 RUN ${TESTS}/page/run "${PROGRAM}" "${OTHER}/page")

# A few designs, chosen so that every check applies to one.
check(conclusions conclusions+ci COST 90
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 3 --designs 7 --require-all)
check(conclusions/replicas conclusions+ci COST 20
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 14 --designs 1)
check(conclusions/pair conclusions+ci COST 20
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 17 --designs 1)
check(conclusions/least-edition conclusions+ci COST 40
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 16221 --only architectures)
check(conclusions/lucky-draft conclusions+ci COST 40
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 8063 --only any-start)
check(conclusions/lucky-plan conclusions+ci COST 40
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 11008 --only any-start)
check(conclusions/undecided-plan conclusions+ci COST 40
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 13066 --only architectures)
check(conclusions/swapped-pair conclusions+ci COST 20
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 8044 --only architectures)
check(conclusions/inputs conclusions+ci COST 10
      RUN node tests/conclusions/inputs/main.mjs --program "${PROGRAM}" --every 37)
check(conclusions/needs conclusions+ci COST 10
      RUN node tests/conclusions/needs/main.mjs --program "${PROGRAM}" --every 3)
check(conclusions/sentences conclusions+ci COST 15
      RUN node tests/conclusions/sentences/main.mjs --program "${PROGRAM}" --every 12 --designs 4)
check(conclusions/suites conclusions+ci COST 20
      RUN node tests/conclusions/suites/main.mjs --program "${PROGRAM}" --seed 1 --changes 40 --designs 5)
check(conclusions/plans conclusions+ci COST 40
      RUN node tests/conclusions/plans/main.mjs --program "${PROGRAM}" --seed 17 --designs 3)
check(conclusions/editor conclusions+ci COST 30
      RUN node tests/conclusions/editor/main.mjs --program "${PROGRAM}" --seed 1 --walks 40)
check(conclusions/runs conclusions+ci COST 20
      RUN node tests/conclusions/runs/main.mjs --program "${PROGRAM}" --seed 1 --scenarios 14)

check(oracle/video slow COST 5 RUN /usr/bin/python3 ${TESTS}/oracle/video.py "${PROGRAM}" 1 400)
check(fault-tree slow COST 5 RUN /usr/bin/python3 ${TESTS}/fault-tree.py "${PROGRAM}")
# Debian's own Python has its package python3-docx.
check(word slow COST 20 RUN /usr/bin/python3 ${TESTS}/word/read_test.py "${PROGRAM}")

check(collector collector COST 60 RUN ${TESTS}/collector/run "${PROGRAM}" "${OTHER}/collector")
check(drill drill COST 200 RUN ${TESTS}/drill/run "${PROGRAM}" "${OTHER}/collector")

fixture(windows windows ${SOURCE}/tools/build-windows "${OTHER}/windows")
check(windows windows NEEDS windows COST 100 RUN ${TESTS}/windows.sh "${PROGRAM}" "${OTHER}/windows")
check(release release NEEDS playwright COST 900 RUN ${TESTS}/release.sh "${OTHER}/release")

check(mutations mutations COST 200 RUN env "CS_MUTATION_BUILD=${OTHER}/mutation" tests/mutation.sh)
