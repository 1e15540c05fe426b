# The program that tries the mutants of the models: tools/mutate.
file(GLOB sources CONFIGURE_DEPENDS "${ROOT_GLOB}/tests/models/*.c")
set_source_files_properties(${sources} PROPERTIES COMPILE_OPTIONS "-w;-O0")  # test_models has warnings
add_executable(mutant-killer killer.c ${sources})
target_include_directories(mutant-killer BEFORE PRIVATE .)  # its own Criterion
target_link_libraries(mutant-killer PRIVATE cs_scenarios cs_oracle m)
target_compile_options(mutant-killer PRIVATE ${WARNINGS})
target_compile_definitions(mutant-killer PRIVATE CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                                                 _POSIX_C_SOURCE=200809L _DEFAULT_SOURCE)
