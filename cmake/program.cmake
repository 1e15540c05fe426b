# The program clustersim.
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
  # Otherwise clang renames main, and Emscripten's linker leaves the program out.
  target_compile_options(clustersim PRIVATE -ffreestanding)
  target_link_options(clustersim PRIVATE -O2 -sMODULARIZE=1 -sEXPORT_NAME=clustersim -sINVOKE_RUN=0
    -sFORCE_FILESYSTEM=1 -sEXPORTED_RUNTIME_METHODS=callMain,FS -sALLOW_MEMORY_GROWTH=1
    -sINITIAL_MEMORY=67108864 -sMAXIMUM_MEMORY=4294967296 -sTOTAL_STACK=8388608
    -sENVIRONMENT=web,worker,node -sEXPORTED_FUNCTIONS=_main -lworkerfs.js)
endif()
# The program writes its manual page and its completion itself.
if(NOT CMAKE_CROSSCOMPILING)
  add_custom_command(TARGET clustersim POST_BUILD
    COMMAND clustersim docs man > clustersim.1
    COMMAND clustersim docs completion > clustersim.bash VERBATIM)
endif()
# A program that isn't installed finds the scenario library, too.
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/scenarios ${CMAKE_CURRENT_BINARY_DIR}/scenarios SYMBOLIC)

# Link-time optimisation of the layers in which campaigns spend their time: a tenth faster. Tests
# link the same objects without it.
if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT CS_SANITIZE
   AND NOT CS_MUTANTS AND CS_LTO)
  set(CS_WITH_LTO ON)
  foreach(lib cs_sim_base cs_sim_kernel cs_models cs_campaign)
    target_compile_options(${lib} PRIVATE -flto -ffat-lto-objects)
  endforeach()
  target_link_options(clustersim PRIVATE -flto=auto)
endif()
