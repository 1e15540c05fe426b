# The fuzz targets, NAME_fuzz.c: see docs/development.md.
# One program replays every target's corpus with any compiler; with CS_FUZZ, libFuzzer drives each
# target as a program of its own, or all of tests/fuzz/quick/ as one.
set(FUZZ_WRAPPED cs_os_init cs_os_read cs_os_write cs_os_print cs_os_replace cs_os_save cs_os_is_terminal
                 cs_os_width cs_os_is_set cs_os_variable cs_os_pace cs_os_type cs_os_is_same cs_os_list
                 cs_os_remove cs_os_make_folder cs_os_real_time cs_os_stamp cs_os_start cs_pool_run cs_file_read
                 cs_file_read_regular cs_file_nearest cs_os_read_pieces cs_run)  # by command_fuzz.c
list(TRANSFORM FUZZ_WRAPPED PREPEND "-Wl,--wrap=" OUTPUT_VARIABLE FUZZ_WRAPS)
set(FUZZ_JSON reader scenario trace configuration)  # what mutate.c can change
set(FUZZ_SHARED tell.c files.c import.c ../import/files.c)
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
  file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${list}.def CONTENT "${lines}")
  target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(${program} PRIVATE cs_cli)
  cs_fuzz_flags(${program})
endfunction()

if(CS_TESTS)
  add_executable(test_fuzz replay_test.c mutate.c ${FUZZ_SHARED})
  cs_fuzz_together(test_fuzz fuzz_targets ${FUZZ_WHOLE} ${FUZZ_QUICK})
  target_link_libraries(test_fuzz PRIVATE PkgConfig::criterion)
  target_link_options(test_fuzz PRIVATE ${FUZZ_WRAPS})
endif()
if(CS_FUZZ)
  foreach(source IN LISTS FUZZ_WHOLE)
    string(REGEX REPLACE "^.*/([a-z]+)_fuzz\\.c$" "\\1" name ${source})
    add_executable(${name}_fuzz ${source} ${FUZZ_SHARED})
    if(name IN_LIST FUZZ_JSON)
      target_sources(${name}_fuzz PRIVATE mutate.c)
    elseif(name STREQUAL "command")
      target_link_options(${name}_fuzz PRIVATE ${FUZZ_WRAPS})
    endif()
    target_link_options(${name}_fuzz PRIVATE -fsanitize=fuzzer)
    target_link_libraries(${name}_fuzz PRIVATE cs_cli)
    cs_fuzz_flags(${name}_fuzz)
  endforeach()
  add_executable(quick_fuzz quick.c tell.c)
  cs_fuzz_together(quick_fuzz quick_targets ${FUZZ_QUICK})
  target_link_options(quick_fuzz PRIVATE -fsanitize=fuzzer)
endif()
