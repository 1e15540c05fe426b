# The program for Windows: its start, its manifest, and the calls of libuv that go through files.c.
enable_language(RC)
add_executable(clustersim ${CMAKE_CURRENT_LIST_DIR}/main.c ${CMAKE_CURRENT_LIST_DIR}/files.c
                          ${CMAKE_CURRENT_LIST_DIR}/typed.c)
add_library(manifest OBJECT ${CMAKE_CURRENT_LIST_DIR}/clustersim.rc)
set_source_files_properties(${CMAKE_CURRENT_LIST_DIR}/clustersim.rc PROPERTIES
                            OBJECT_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/clustersim.manifest)
target_sources(clustersim PRIVATE $<TARGET_OBJECTS:manifest>)
target_link_options(clustersim PRIVATE -municode)
foreach(call stat lstat unlink readlink realpath mkdir scandir open)
  target_link_options(clustersim PRIVATE -Wl,--wrap=uv_fs_${call})
endforeach()
