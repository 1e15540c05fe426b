# The benchmarks: docs/benchmarks.md.
file(GLOB sources CONFIGURE_DEPENDS "${ROOT_GLOB}/bench/*.c")
add_executable(clustersim-bench ${sources})
add_dependencies(clustersim-bench clustersim)
target_link_libraries(clustersim-bench PRIVATE cs_scenarios cs_oracle cs_cli PkgConfig::uv)
target_compile_options(clustersim-bench PRIVATE ${WARNINGS})
target_compile_definitions(clustersim-bench PRIVATE _POSIX_C_SOURCE=200809L
                           CS_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                           CS_BINARY="$<TARGET_FILE:clustersim>")
target_link_options(clustersim-bench PRIVATE -Wl,--wrap=malloc -Wl,--wrap=calloc -Wl,--wrap=realloc)
if(CS_WITH_LTO)
  target_link_options(clustersim-bench PRIVATE -flto=auto)
endif()
