# Everything that CTest runs; ./run-tests selects by label. CTest reads this file when it starts, with
# SOURCE and BUILD (folders) and FOLDERS (of the test programs).
set(TESTS ${SOURCE}/tests)
set(PROGRAM ${BUILD}/clustersim)
set(OTHER ${BUILD}/check)  # further builds, and what checks keep

# check(NAME LABEL [NEEDS builds…] [COST seconds] RUN command…). The longest start first.
# A command reports with exit status 77 that it was skipped. One that uses all cores doesn't reserve
# them: they would be idle whenever it waits.
function(check name label)
  cmake_parse_arguments(PARSE_ARGV 2 check "" COST "NEEDS;RUN")
  add_test(${name} ${check_RUN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} WORKING_DIRECTORY "${SOURCE}" TIMEOUT 1800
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

# build(NAME LABEL SOURCE-FOLDER CMAKE-OPTION…): a fixture that is a build in OTHER/NAME.
function(build name label source)
  fixture(${name} ${label} ${TESTS}/build.sh "${source}" "${OTHER}/${name}" ${ARGN})
endfunction()

# --- The Criterion tests: FOLDER/SUITE, and sanitized/FOLDER/SUITE -----------------------------------
file(STRINGS "${SOURCE}/tests/slow.txt" SLOW REGEX "^[^#]")
# These suites start early, so that none of them runs alone at the end.
set(LONG cli/assess cli/examples cli/failure cli/recording study/weak_search)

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
  set(SLOW "${SLOW}" PARENT_SCOPE)
endfunction()

foreach(folder IN LISTS FOLDERS)
  execute_process(COMMAND "${BUILD}/test_${folder}" --list OUTPUT_VARIABLE listing
                  RESULT_VARIABLE status)
  if(NOT status EQUAL 0)
    message(FATAL_ERROR "${BUILD}/test_${folder} cannot list its tests: build it first")
  endif()
  string(REGEX MATCHALL "[A-Za-z0-9_]+: [0-9]+ tests?(\n[^\nA-Za-z0-9_][^\n]+)+" suites "${listing}")
  foreach(text IN LISTS suites)
    string(REGEX REPLACE ": [0-9]+ tests?| \\(disabled\\)" "" text "${text}")
    string(REGEX MATCHALL "[A-Za-z0-9_]+" names "${text}")
    suite(${folder} ${names})
  endforeach()
endforeach()
if(SLOW)
  message(FATAL_ERROR "tests/slow.txt names tests that don't exist: ${SLOW}")
endif()

# --- The other checks of ./run-tests ------------------------------------------------------------------
check(library     quick RUN "${PROGRAM}" test scenarios --require-golden --strict)
check(random      quick COST 6 RUN ${TESTS}/oracle/random.sh "${PROGRAM}" 500)
check(launcher    quick RUN ${TESTS}/launcher.sh "${PROGRAM}")
check(conventions quick COST 10 RUN ${TESTS}/conventions.sh)

# --- The other checks of ./run-tests --all ------------------------------------------------------------
check(random/more slow COST 20 RUN ${TESTS}/oracle/random.sh "${PROGRAM}" 1500 501)
check(benchmarks  slow RUN "${BUILD}/clustersim-bench" --tiny)

check(lint   lint COST 200 RUN ${TESTS}/tidy.sh)
check(layers lint COST 20 RUN ${TESTS}/layers.sh)

# At a fixed address, the program starts a quarter faster: the sanitizers' tables need no relocation.
build(asan sanitizers "${SOURCE}" -DCMAKE_C_COMPILER=clang -DCS_SANITIZE=ON
      -DCMAKE_C_FLAGS_RELEASE=-O1 -DCMAKE_EXE_LINKER_FLAGS=-no-pie)
build(tsan sanitizers "${SOURCE}" -DCMAKE_C_COMPILER=clang -DCS_TESTS=OFF
      "-DCMAKE_C_FLAGS_RELEASE=-O0 -gline-tables-only" -DCMAKE_C_FLAGS=-fsanitize=thread)
check(sanitized/random sanitizers NEEDS asan COST 20
      RUN ${TESTS}/oracle/random.sh "${OTHER}/asan/clustersim" 200 5001)
check(races sanitizers NEEDS tsan COST 60 RUN ${TESTS}/races.sh "${OTHER}/tsan/clustersim")

# Another project builds this one with FetchContent, so that this is tested, too.
build(gcc-O0 determinism "${SOURCE}/tests/fetch-content" "-DFETCHCONTENT_SOURCE_DIR_CLUSTERSIM=${SOURCE}"
      -DCMAKE_C_COMPILER=gcc -DCMAKE_C_FLAGS_RELEASE=-O0)
build(clang-O3 determinism "${SOURCE}" -DCMAKE_C_COMPILER=clang -DCS_TESTS=OFF -DCMAKE_C_FLAGS_RELEASE=-O3)
check(determinism determinism NEEDS gcc-O0 clang-O3 COST 60 RUN ${TESTS}/determinism.sh "${PROGRAM}"
      "${OTHER}/gcc-O0/_deps/clustersim-build/clustersim" "${OTHER}/clang-O3/clustersim")

check(installation  installation NEEDS gcc-O0 COST 30 RUN ${TESTS}/install.sh "${BUILD}" "${OTHER}/gcc-O0")
check(other-systems installation COST 10 RUN ${TESTS}/building.sh)

fixture(playwright browsers ${TESTS}/browser/install)
fixture(page       browsers ${SOURCE}/tools/build-page "${OTHER}/page")
check(browser/reports browsers NEEDS playwright COST 60 RUN ${TESTS}/browser/run "${BUILD}" "${OTHER}/browser")
check(browser/page    browsers NEEDS playwright page COST 400 RUN ${TESTS}/page/run "${PROGRAM}" "${OTHER}/page")

# A few designs, chosen so that every check applies to one.
check(conclusions conclusions COST 90
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 3 --designs 7 --require-all)
check(conclusions/replicas conclusions COST 20
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 14 --designs 1)
check(conclusions/pair conclusions COST 20
      RUN node tests/conclusions/main.mjs --program "${PROGRAM}" --seed 17 --designs 1)
check(lint/conclusions lint COST 15 RUN ${TESTS}/conclusions/lint)

# Debian's own Python has its package python3-docx.
check(word slow COST 20 RUN /usr/bin/python3 ${TESTS}/word/read_test.py "${PROGRAM}")

check(collector collector COST 60 RUN ${TESTS}/collector/run "${PROGRAM}" "${OTHER}/collector")

fixture(windows windows ${SOURCE}/tools/build-windows "${OTHER}/windows")
check(windows windows NEEDS windows COST 100 RUN ${TESTS}/windows.sh "${PROGRAM}" "${OTHER}/windows")

check(mutations mutations COST 200 RUN env "CS_MUTATION_BUILD=${OTHER}/mutation" tests/mutation.sh)
