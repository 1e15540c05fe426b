cmake_minimum_required(VERSION 3.18)
set(CMAKE_C_FLAGS_RELEASE "-O2" CACHE STRING "Flags of a release; CS_ASSERT stays on in every build")
project(clustersim VERSION 1.0.0 LANGUAGES C)
# A project that adds this one with FetchContent gets the program, and keeps its own settings.
string(COMPARE EQUAL "${CMAKE_SOURCE_DIR}" "${PROJECT_SOURCE_DIR}" CS_ALONE)
if(NOT CMAKE_BUILD_TYPE AND CS_ALONE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug or Release" FORCE)
elseif(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
option(CS_SANITIZE "Find memory errors and undefined behaviour at run time" OFF)
option(CS_TESTS "Build the tests" ${CS_ALONE})
option(CS_BENCH "Build the benchmarks" OFF)
option(CS_LTO "Optimise the simulation as one; without it, a build takes half the time" ON)
option(CS_MPI "Build what runs campaigns under mpirun, where Open MPI is there" ON)
option(CS_FUZZ "Build the fuzz targets (clang)" OFF)
set(CS_MUTANTS "" CACHE PATH "Models that tests/mutation/mutants.pl made, in place of the models")

# --- The architecture: which layer may see which. Checked on every build. -------------------------
# A layer is a folder with all below it. A single header may be named where a whole layer is too much.
set(REPORTS reports/language reports/story reports/document reports/pictures reports/formats/pdf
            reports/formats reports/campaigns reports/review reports/suite)
set(LAYERS sim/base sim/trace sim/kernel models scenarios campaign oracle ${REPORTS} cli/mpi cli)
set(SEES_sim/base    "")
set(SEES_sim/trace   sim/base)
set(SEES_sim/kernel  sim/base sim/trace)
set(SEES_models      sim/base sim/trace sim/kernel)
set(SEES_scenarios   sim/base sim/trace sim/kernel models)
set(SEES_campaign    sim/base sim/trace sim/kernel models)
set(SEES_oracle      sim/base sim/trace)
# A report: first what is said, then what it looks like. Each of these sees those before it.
set(SEES_reports/language sim/base sim/trace)
set(SEES_reports/story    ${SEES_reports/language} reports/language oracle/verdict.h)
set(SEES_reports/document ${SEES_reports/story} reports/story)
set(SEES_reports/pictures ${SEES_reports/document} reports/document)
set(SEES_reports/formats/pdf sim/base)
set(SEES_reports/formats  ${SEES_reports/pictures} reports/pictures reports/formats/pdf/pdf.h)
# What has reports: years, design reviews and test suites. None sees another.
set(SEES_reports/campaigns ${SEES_reports/formats} reports/formats campaign/sizing.h)
set(SEES_reports/review   ${SEES_reports/formats} reports/formats)
set(SEES_reports/suite    ${SEES_reports/formats} reports/formats)
set(SEES_cli/mpi     sim/base)
set(SEES_cli         sim/base sim/trace sim/kernel models scenarios campaign oracle ${REPORTS}
                     cli/mpi/module.h)
# --- And which layer may use which package. -------------------------------------------------------
set(USES_scenarios   cjson uv)
set(USES_reports/formats/pdf cairo librsvg pango)
set(USES_cli/mpi     mpi uv)
set(USES_cli         cjson uv)
# Loaded when it is needed, so that no other command waits for its packages: others see its headers
# and are not linked with it.
set(MODULES reports/formats/pdf cli/mpi)
set(PACKAGES cairo cjson criterion librsvg mpi pango uv)  # the first word of what stands between < and >

set(CMAKE_C_STANDARD 11)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# The program looks beside itself for its modules.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
include(GNUInstallDirs)
enable_testing()
if(EMSCRIPTEN)  # the page: tools/build-page
  set(CS_SYSTEM web)
  set(OTHER_SYSTEM uv)
else()
  set(CS_SYSTEM uv)
  set(OTHER_SYSTEM web)
  find_package(PkgConfig REQUIRED)
  if(WIN32)  # one file that needs nothing but Windows: tools/build-windows
    pkg_check_modules(uv REQUIRED IMPORTED_TARGET libuv-static>=1.44)
    link_directories(${uv_LIBRARY_DIRS})  # newer versions name only the file
  else()
    pkg_check_modules(uv REQUIRED IMPORTED_TARGET libuv>=1.44)
    pkg_check_modules(paper REQUIRED IMPORTED_TARGET pangocairo cairo-pdf librsvg-2.0)
  endif()
  if(CS_MPI)
    pkg_check_modules(mpi IMPORTED_TARGET ompi-c)
  endif()
endif()
find_path(CJSON_INCLUDE cjson/cJSON.h REQUIRED)
find_library(CJSON_LIBRARY cjson REQUIRED)

add_compile_options(-ffp-contract=off)  # a fused multiplication rounds once: other bits
set(WARNINGS -Wall -Wextra -Wpedantic -Wshadow -Wswitch-enum -Wstrict-prototypes
             -Wmissing-prototypes -Wvla -Wimplicit-fallthrough)
if(CS_ALONE)  # another project may have a compiler with more warnings
  list(APPEND WARNINGS -Werror)
endif()
if(MINGW)  # its isnan and isfinite warn
  list(APPEND WARNINGS -Wno-float-conversion)
  add_compile_definitions(__USE_MINGW_ANSI_STDIO=1)
  set_source_files_properties(cli/system/uv/os.c PROPERTIES
                              COMPILE_OPTIONS -Wno-missing-braces)  # for libuv's UV_ONCE_INIT
  add_link_options(-static)
endif()
set(STRICT_WARNINGS ${WARNINGS} -Wconversion)
if(CMAKE_C_COMPILER_ID MATCHES "Clang")  # constants are enumerators here
  list(APPEND STRICT_WARNINGS -Wno-enum-float-conversion)
endif()
if(CS_SANITIZE)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
endif()
if(CS_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

# The folder of the sources may have any name, such as "c++" or "[old]": here it is as a regular
# expression and as a pattern that match only itself.
string(REGEX REPLACE "[][+.*?()^$|]" "\\\\\\0" ROOT_REGEX "${PROJECT_SOURCE_DIR}")
string(REGEX REPLACE "[[*?]" "[\\0]" ROOT_GLOB "${PROJECT_SOURCE_DIR}")

function(cs_lib_of layer variable)
  string(REPLACE "/" "_" name "cs_${layer}")
  set(${variable} ${name} PARENT_SCOPE)
endfunction()

# Takes from a list of files what belongs to a layer inside of `folder`.
function(cs_without_layers_inside folder variable)
  foreach(layer IN LISTS LAYERS)
    if(layer MATCHES "^${folder}/")
      list(FILTER ${variable} EXCLUDE REGEX "^${ROOT_REGEX}/${layer}/")
    endif()
  endforeach()
  set(${variable} "${${variable}}" PARENT_SCOPE)
endfunction()

# Adds the check of `folder`'s include lines; `target` is built only when it passes.
function(cs_check_layer folder target)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS
       "${ROOT_GLOB}/${folder}/*.c" "${ROOT_GLOB}/${folder}/*.h" "${ROOT_GLOB}/${folder}/*.def")
  cs_without_layers_inside(${folder} files)
  set(stamp ${CMAKE_CURRENT_BINARY_DIR}/${target}.layer)
  add_custom_command(OUTPUT ${stamp}
    COMMAND ${CMAKE_COMMAND} "-DFOLDER=${folder}" "-DSEES=${SEES_${folder}}" "-DLAYERS=${LAYERS}"
            "-DUSES=${USES_${folder}}" "-DPACKAGES=${PACKAGES}" "-DROOT=${PROJECT_SOURCE_DIR}"
            "-DFILES=${files}" "-DSTAMP=${stamp}"
            -P ${PROJECT_SOURCE_DIR}/tests/check_layer.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/tests/check_layer.cmake VERBATIM)
  add_custom_target(${target}_layer DEPENDS ${stamp})
  add_dependencies(${target} ${target}_layer)
endfunction()

function(cs_use_packages target scope folder)
  if("cjson" IN_LIST USES_${folder})
    target_include_directories(${target} SYSTEM ${scope} ${CJSON_INCLUDE})
    target_link_libraries(${target} ${scope} ${CJSON_LIBRARY})
  endif()
  if("uv" IN_LIST USES_${folder})
    target_compile_definitions(${target} PRIVATE _POSIX_C_SOURCE=200809L)  # uv.h needs it
    if(CS_SYSTEM STREQUAL "uv")
      target_link_libraries(${target} ${scope} PkgConfig::uv)
    endif()
  endif()
  if("pango" IN_LIST USES_${folder})
    target_link_libraries(${target} PRIVATE PkgConfig::paper)
  endif()
  if("mpi" IN_LIST USES_${folder})
    target_link_libraries(${target} PRIVATE PkgConfig::mpi)
  endif()
endfunction()

foreach(layer IN LISTS LAYERS)
  cs_lib_of(${layer} lib)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${ROOT_GLOB}/${layer}/*.c")
  cs_without_layers_inside(${layer} sources)
  list(FILTER sources EXCLUDE REGEX "[/_]${OTHER_SYSTEM}(/[^/]*)?\\.c$")  # web/os.c, file_web.c
  if((layer STREQUAL "cli/mpi" AND NOT mpi_FOUND) OR (layer STREQUAL "reports/formats/pdf" AND NOT paper_FOUND))
    continue()
  endif()
  if(layer STREQUAL "cli")
    list(FILTER sources EXCLUDE REGEX "/cli/(main|system/windows/[^/]*)\\.c$")
  endif()
  if(CS_MUTANTS AND layer STREQUAL "models")  # copies of functions: no matter for warnings
    file(GLOB sources CONFIGURE_DEPENDS ${CS_MUTANTS}/models/*.c)
    add_library(${lib} STATIC ${sources} tests/mutation/switch.c)
    target_compile_options(${lib} PRIVATE -w)
    target_compile_definitions(${lib} PRIVATE _POSIX_C_SOURCE=200809L)
    target_include_directories(${lib} PUBLIC ${PROJECT_SOURCE_DIR})
    target_link_libraries(${lib} PUBLIC cs_sim_base cs_sim_trace cs_sim_kernel)
    continue()
  endif()
  if(NOT sources)  # a layer without code yet
    add_library(${lib} STATIC ${CMAKE_CURRENT_BINARY_DIR}/empty.c)
    file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/empty.c "extern int cs_empty;\n")
  elseif(layer IN_LIST MODULES)  # with a copy of what it rests on
    file(GLOB base CONFIGURE_DEPENDS "${ROOT_GLOB}/sim/base/*.c")
    add_library(${lib} MODULE ${sources} ${base})
    get_filename_component(name ${layer} NAME)
    set_target_properties(${lib} PROPERTIES PREFIX "" OUTPUT_NAME clustersim-${name}
                          C_VISIBILITY_PRESET hidden)
    install(TARGETS ${lib} LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}/clustersim)
  else()
    add_library(${lib} STATIC ${sources})
  endif()
  target_include_directories(${lib} PUBLIC ${PROJECT_SOURCE_DIR})
  target_compile_options(${lib} PRIVATE ${STRICT_WARNINGS})
  if(layer MATCHES "^(sim/|models$)")
    target_compile_options(${lib} PRIVATE -include ${PROJECT_SOURCE_DIR}/sim/base/banned.h)
  endif()
  foreach(seen IN LISTS SEES_${layer})
    if(seen MATCHES "\\.h$")
      get_filename_component(seen ${seen} DIRECTORY)
    endif()
    cs_lib_of(${seen} seen_lib)
    if(NOT seen IN_LIST MODULES)
      target_link_libraries(${lib} PUBLIC ${seen_lib})
    endif()
  endforeach()
  cs_use_packages(${lib} PUBLIC ${layer})
  cs_check_layer(${layer} ${lib})
endforeach()
# The JSON schemas, as text in C.
set(schema ${PROJECT_SOURCE_DIR}/scenarios/reader/schema.json.in)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schema})
file(READ ${schema} schema_bytes HEX)
string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," schema_bytes "${schema_bytes}")
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/schema_parts.c CONTENT
  "extern const char cs_schema_parts[];\nconst char cs_schema_parts[] = {${schema_bytes}0};\n")
target_sources(cs_scenarios PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/schema_parts.c)
# The style sheets and scripts of HTML reports, as arrays in C.
file(GLOB html_parts CONFIGURE_DEPENDS
     "${ROOT_GLOB}/reports/formats/html/*.css" "${ROOT_GLOB}/reports/formats/html/*.js")
set(html_embed ${PROJECT_SOURCE_DIR}/reports/formats/html/embed.cmake)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/html_parts.c
  COMMAND ${CMAKE_COMMAND} "-DFILES=${html_parts}"
          "-DOUT=${CMAKE_CURRENT_BINARY_DIR}/html_parts.c" -P ${html_embed}
  DEPENDS ${html_parts} ${html_embed} VERBATIM)
target_sources(cs_reports_formats PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/html_parts.c)
target_link_libraries(cs_sim_base PUBLIC m)  # for sqrt alone: of others the last bits differ
target_link_libraries(cs_reports_language PUBLIC m)
target_link_libraries(cs_cli PUBLIC m)
target_compile_definitions(cs_cli PRIVATE CS_VERSION="${PROJECT_VERSION}")
file(RELATIVE_PATH modules ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR}/clustersim)
file(RELATIVE_PATH data ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/clustersim)
target_compile_definitions(cs_cli PRIVATE  # as seen from the program
  CS_MODULES="${modules}" CS_DATA="${data}")

# --- The program ----------------------------------------------------------------------------------
if(EXISTS ${PROJECT_SOURCE_DIR}/cli/main.c)
  if(WIN32)
    include(cli/system/windows/windows.cmake)
  else()
    add_executable(clustersim cli/main.c)
  endif()
  target_link_libraries(clustersim PRIVATE cs_cli)
  foreach(module cs_reports_formats_pdf cs_cli_mpi)
    if(TARGET ${module})
      add_dependencies(clustersim ${module})
    endif()
  endforeach()
  target_compile_options(clustersim PRIVATE ${STRICT_WARNINGS})
  target_compile_definitions(clustersim PRIVATE CS_VERSION="${PROJECT_VERSION}"
                                                _POSIX_C_SOURCE=200809L)
  if(EMSCRIPTEN)  # a function for the page, which starts each command in a program of its own
    target_link_options(clustersim PRIVATE -O2 -sMODULARIZE=1 -sEXPORT_NAME=clustersim -sINVOKE_RUN=0
      -sFORCE_FILESYSTEM=1 -sEXPORTED_RUNTIME_METHODS=callMain,FS -sALLOW_MEMORY_GROWTH=1
      -sINITIAL_MEMORY=67108864 -sMAXIMUM_MEMORY=4294967296 -sTOTAL_STACK=8388608
      -sENVIRONMENT=web,worker,node)
  endif()
  install(TARGETS clustersim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.html OPTIONAL  # ./clustersim page builds it
          DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim)
  # The program writes its manual page and its completion itself.
  if(NOT CMAKE_CROSSCOMPILING)
    add_custom_command(TARGET clustersim POST_BUILD
      COMMAND clustersim docs man > clustersim.1
      COMMAND clustersim docs completion > clustersim.bash VERBATIM)
  endif()
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.bash RENAME clustersim
          DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  # The scenario library, without the code beside it. A program that isn't installed finds it, too.
  install(DIRECTORY scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim
          FILES_MATCHING PATTERN "*.json" PATTERN "*.story" PATTERN "README.md"
          PATTERN "check" EXCLUDE PATTERN "random" EXCLUDE PATTERN "reader" EXCLUDE)
  file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios ${CMAKE_CURRENT_BINARY_DIR}/scenarios SYMBOLIC)
  install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim)  # its README links there
  install(FILES tools/debian/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})
  if(CS_ALONE)
    set(installed ${CMAKE_CURRENT_BINARY_DIR}/installed.txt)  # a package overwrites CMake's own list
    install(CODE "if(\"\$ENV{DESTDIR}\" STREQUAL \"\")
      string(REPLACE \";\" \"\\n\" files \"\${CMAKE_INSTALL_MANIFEST_FILES}\")
      file(WRITE ${installed} \"\${files}\")
    endif()")
    add_custom_target(uninstall COMMAND ${CMAKE_COMMAND} -DINSTALLED=${installed}
                                        -P ${PROJECT_SOURCE_DIR}/tools/uninstall.cmake)
    include(tools/debian/package.cmake)
  endif()
endif()

# --- Tests: one program for each folder, linked with its layer and what that may see ---------------
set(LINKS_tests/sim       cs_sim_kernel)
set(LINKS_tests/models    cs_scenarios cs_oracle)
set(LINKS_tests/scenarios cs_scenarios cs_oracle)
set(LINKS_tests/oracle    cs_oracle)
set(LINKS_tests/reports   cs_reports_campaigns cs_reports_review cs_reports_suite)
set(LINKS_tests/campaign  cs_campaign cs_scenarios)
set(LINKS_tests/cli       cs_cli)
if(CS_SANITIZE)  # without what starts the program a thousand times to compare what it says with a page
  set(ONLY_tests/cli --filter "!(readme|coverage|outcomes|red|pages|proof|choices|suite|random|first_*|advice|years_targets|compare|pictures)/*")
  set(ONLY_tests/campaign --filter "!(closed_forms)/*")  # thousands of seeds for each
endif()
if(CS_TESTS)
  pkg_check_modules(criterion REQUIRED IMPORTED_TARGET criterion)
  file(GLOB_RECURSE unclaimed RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
       "${ROOT_GLOB}/tests/*.c")
  list(FILTER unclaimed EXCLUDE REGEX "^tests/(fuzz|mutation|cli/inject|windows)/")  # elsewhere
  foreach(folder sim models scenarios campaign oracle reports cli)
    file(GLOB_RECURSE sources RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
         "${ROOT_GLOB}/tests/${folder}/*.c")
    list(FILTER sources EXCLUDE REGEX "^tests/cli/inject/")  # below
    if(NOT sources)
      continue()
    endif()
    list(REMOVE_ITEM unclaimed ${sources})
    add_executable(test_${folder} ${sources})
    target_link_libraries(test_${folder} PRIVATE ${LINKS_tests/${folder}} PkgConfig::criterion m)
    target_compile_options(test_${folder} PRIVATE -Wall -Wextra -Wshadow -Werror
                           $<$<C_COMPILER_ID:GNU>:-Wno-format-truncation>)
    target_compile_definitions(test_${folder} PRIVATE CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                                                      _POSIX_C_SOURCE=200809L _DEFAULT_SOURCE)
    if(folder STREQUAL "cli" AND TARGET clustersim)
      add_dependencies(test_cli clustersim)
      # What makes calls of the system fail: into the program, not into the test.
      add_library(inject MODULE tests/cli/inject/inject.c)
      target_link_libraries(inject PRIVATE ${CMAKE_DL_LIBS})
      target_compile_options(inject PRIVATE -Wall -Wextra -Werror -fno-sanitize=all)
      set_target_properties(inject PROPERTIES C_EXTENSIONS ON LINK_OPTIONS -fno-sanitize=all)
      add_dependencies(test_cli inject)
      target_sources(test_cli PRIVATE tests/reports/made_sizing.c)
      target_compile_definitions(test_cli PRIVATE CS_BINARY="$<TARGET_FILE:clustersim>"
                                                  CS_INJECT_LIBRARY="$<TARGET_FILE:inject>")
    endif()
    add_test(NAME ${folder} COMMAND test_${folder} ${ONLY_tests/${folder}}
             WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  endforeach()
  # What proves that the oracle sees: tales and runs, doctored.
  file(GLOB sources RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/proof/*.c")
  list(REMOVE_ITEM unclaimed ${sources})
  list(FILTER sources EXCLUDE REGEX "_test\\.c$")
  file(GLOB tales RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/oracle/*.c")
  list(FILTER tales EXCLUDE REGEX "_test\\.c$")
  add_executable(proof ${sources} ${tales})
  target_link_libraries(proof PRIVATE cs_scenarios cs_oracle)
  target_compile_options(proof PRIVATE ${WARNINGS})
  target_compile_definitions(proof PRIVATE CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                                           _POSIX_C_SOURCE=200809L)
  add_dependencies(test_cli proof)  # which asks whether its pages are current
  if(unclaimed)
    message(FATAL_ERROR "no target claims these tests: ${unclaimed}")
  endif()
endif()

# --- Fuzz targets: tests/fuzz/**/<name>_fuzz.c; see docs/development.md ---------------------------
# One program replays every target's corpus with any compiler; with CS_FUZZ, libFuzzer drives each
# target as a program of its own, or all of tests/fuzz/quick/ as one.
set(FUZZ_WRAPPED cs_os_init cs_os_read cs_os_write cs_os_print cs_os_replace cs_os_save cs_os_is_terminal
                 cs_os_width cs_os_is_set cs_os_variable cs_os_pace cs_os_type cs_os_is_same cs_os_list
                 cs_os_remove cs_os_make_folder cs_os_real_time cs_os_stamp cs_os_start cs_pool_run cs_file_read
                 cs_file_read_regular cs_file_nearest cs_run)  # by command_fuzz.c
list(TRANSFORM FUZZ_WRAPPED PREPEND "-Wl,--wrap=" OUTPUT_VARIABLE FUZZ_WRAPS)
set(FUZZ_JSON reader scenario trace)  # what tests/fuzz/mutate.c can change
file(GLOB FUZZ_WHOLE CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/fuzz/*_fuzz.c")
file(GLOB FUZZ_QUICK CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/fuzz/quick/*_fuzz.c")

function(cs_fuzz_flags target)
  target_compile_options(${target} PRIVATE ${WARNINGS})
  target_compile_definitions(${target} PRIVATE _POSIX_C_SOURCE=200809L _DEFAULT_SOURCE
                                               CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
endfunction()

# Puts targets into one program, each under the name cs_fuzz_<name>, and lists them in <list>.def.
function(cs_fuzz_together program list)
  set(lines "")
  foreach(source IN LISTS ARGN)
    string(REGEX REPLACE "^.*/([a-z]+)_fuzz\\.c$" "\\1" name ${source})
    string(APPEND lines "FUZZ_TARGET(${name})\n")
    add_library(${program}_${name} OBJECT ${source})
    target_link_libraries(${program}_${name} PRIVATE cs_cli)
    target_compile_definitions(${program}_${name} PRIVATE LLVMFuzzerTestOneInput=cs_fuzz_${name})
    cs_fuzz_flags(${program}_${name})
    target_sources(${program} PRIVATE $<TARGET_OBJECTS:${program}_${name}>)
  endforeach()
  file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/fuzz/${list}.def CONTENT "${lines}")
  target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/fuzz)
  target_link_libraries(${program} PRIVATE cs_cli)
  cs_fuzz_flags(${program})
endfunction()

if(CS_TESTS)
  add_executable(test_fuzz tests/fuzz/replay_test.c tests/fuzz/tell.c tests/fuzz/files.c
                 tests/fuzz/mutate.c)
  cs_fuzz_together(test_fuzz fuzz_targets ${FUZZ_WHOLE} ${FUZZ_QUICK})
  target_link_libraries(test_fuzz PRIVATE PkgConfig::criterion)
  target_link_options(test_fuzz PRIVATE ${FUZZ_WRAPS})
  add_test(NAME fuzz COMMAND test_fuzz WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
endif()
if(CS_FUZZ)
  foreach(source IN LISTS FUZZ_WHOLE)
    string(REGEX REPLACE "^.*/([a-z]+)_fuzz\\.c$" "\\1" name ${source})
    add_executable(${name}_fuzz ${source} tests/fuzz/tell.c tests/fuzz/files.c)
    if(name IN_LIST FUZZ_JSON)
      target_sources(${name}_fuzz PRIVATE tests/fuzz/mutate.c)
    elseif(name STREQUAL "command")
      target_link_options(${name}_fuzz PRIVATE ${FUZZ_WRAPS})
    endif()
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    target_link_libraries(${name}_fuzz PRIVATE cs_cli)
    cs_fuzz_flags(${name}_fuzz)
  endforeach()
  add_executable(quick_fuzz tests/fuzz/quick.c)
  cs_fuzz_together(quick_fuzz quick_targets ${FUZZ_QUICK})
  target_link_options(quick_fuzz PRIVATE -fsanitize=fuzzer)
endif()

# --- Mutants of the models, and who notices them: tools/mutate -----------------------------------
if(CS_MUTANTS)
  file(GLOB sources CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/models/*.c")
  set_source_files_properties(${sources} PROPERTIES COMPILE_OPTIONS -w)  # test_models has warnings
  add_executable(mutant-killer tests/mutation/killer.c ${sources})
  target_include_directories(mutant-killer BEFORE PRIVATE tests/mutation)  # its own Criterion
  target_link_libraries(mutant-killer PRIVATE cs_scenarios cs_oracle m)
  target_compile_options(mutant-killer PRIVATE ${WARNINGS})
  target_compile_definitions(mutant-killer PRIVATE CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                                                   _POSIX_C_SOURCE=200809L _DEFAULT_SOURCE)
endif()

if(CS_BENCH)
  add_executable(clustersim-bench bench/bench.c bench/models.c bench/reports.c bench/parallel.c
                 bench/campaigns.c)
  add_dependencies(clustersim-bench clustersim)
  target_link_libraries(clustersim-bench PRIVATE cs_scenarios cs_oracle cs_cli PkgConfig::uv)
  target_compile_options(clustersim-bench PRIVATE ${WARNINGS})
  target_compile_definitions(clustersim-bench PRIVATE _POSIX_C_SOURCE=200809L
                             CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                             CS_BINARY="$<TARGET_FILE:clustersim>")
  target_link_options(clustersim-bench PRIVATE -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc)
endif()

# --- What campaigns spend their time in is optimised as one: a tenth faster -----------------------
# In the program and its benchmarks; tests link the same objects as they are.
if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT CS_SANITIZE
   AND NOT CS_MUTANTS AND CS_LTO)
  foreach(lib cs_sim_base cs_sim_kernel cs_models cs_campaign)
    target_compile_options(${lib} PRIVATE -flto -ffat-lto-objects)
  endforeach()
  get_property(targets DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(target MATCHES "^clustersim")
      target_link_options(${target} PRIVATE -flto=auto)
    elseif(type STREQUAL "EXECUTABLE")
      target_link_options(${target} PRIVATE -fno-lto)
    endif()
  endforeach()
endif()
