# A library for each layer of the table in CMakeLists.txt, and the check of its include lines.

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
  string(REPLACE "/" "_" name "cs_${folder}")
  file(GLOB_RECURSE files CONFIGURE_DEPENDS
       "${ROOT_GLOB}/${folder}/*.c" "${ROOT_GLOB}/${folder}/*.h" "${ROOT_GLOB}/${folder}/*.def")
  cs_without_layers_inside(${folder} files)
  set(stamp ${CMAKE_CURRENT_BINARY_DIR}/${name}.layer)
  add_custom_command(OUTPUT ${stamp}
    COMMAND ${CMAKE_COMMAND} "-DFOLDER=${folder}" "-DSEES=${SEES_${folder}}" "-DLAYERS=${LAYERS}"
            "-DUSES=${USES_${folder}}" "-DPACKAGES=${PACKAGES}" "-DROOT=${PROJECT_SOURCE_DIR}"
            "-DFILES=${files}" "-DSTAMP=${stamp}"
            -P ${PROJECT_SOURCE_DIR}/cmake/check_layer.cmake
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/cmake/check_layer.cmake VERBATIM)
  add_custom_target(${name}_layer DEPENDS ${stamp})
  add_dependencies(${target} ${name}_layer)
endfunction()

function(cs_use_packages target scope folder)
  if("cjson" IN_LIST USES_${folder})
    target_include_directories(${target} SYSTEM ${scope} ${CJSON_INCLUDE})
    target_link_libraries(${target} ${scope} ${CJSON_LIBRARY})
  endif()
  if("expat" IN_LIST USES_${folder})
    target_include_directories(${target} SYSTEM ${scope} ${EXPAT_INCLUDE})
    target_link_libraries(${target} ${scope} ${EXPAT_LIBRARY})
  endif()
  if("minizip" IN_LIST USES_${folder})
    target_include_directories(${target} SYSTEM ${scope} ${MINIZIP_INCLUDE})
    target_link_libraries(${target} ${scope} ${MINIZIP_LIBRARY} ${Z_LIBRARY})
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
    target_link_libraries(${lib} PUBLIC cs_sim_base cs_vocabulary cs_sim_trace cs_sim_kernel)
    continue()
  endif()
  if(layer IN_LIST MODULES)  # with a copy of what it rests on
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
  if(layer MATCHES "^(sim/(base|kernel|trace)|vocabulary|models)$")
    target_compile_options(${lib} PRIVATE -include ${PROJECT_SOURCE_DIR}/sim/base/banned.h)
  endif()
  foreach(seen IN LISTS SEES_${layer})
    while(seen AND NOT seen IN_LIST LAYERS)  # a header: the layer that has it
      get_filename_component(seen "${seen}" DIRECTORY)
    endwhile()
    cs_lib_of(${seen} seen_lib)
    if(NOT seen IN_LIST MODULES)
      target_link_libraries(${lib} PUBLIC ${seen_lib})
    endif()
  endforeach()
  cs_use_packages(${lib} PUBLIC ${layer})
  if(NOT layer STREQUAL "study")
    cs_check_layer(${layer} ${lib})
  endif()
endforeach()
block()
  list(APPEND LAYERS ${STUDY})
  set(before ${SEES_study})
  foreach(layer IN LISTS STUDY)
    set(SEES_${layer} ${before} ${AHEAD_${layer}})
    cs_check_layer(${layer} cs_study)
    list(APPEND before ${layer})
  endforeach()
endblock()
# Gives `target` the text of `file` as the array cs_`name`. The digest makes ccache see a change,
# because it doesn't follow #embed.
function(cs_embed target name file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${file})
  file(SHA256 ${PROJECT_SOURCE_DIR}/${file} digest)
  file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${name}.c CONTENT "/* ${digest} */
extern const char cs_${name}[];
const char cs_${name}[] = {
#embed \"${PROJECT_SOURCE_DIR}/${file}\"
, 0};
")
  target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${name}.c)
endfunction()
cs_embed(cs_scenarios schema_parts scenarios/src/reader/schema.json.in)
cs_embed(cs_import collector_script import/collector/collect.ps1)
cs_embed(cs_study drill_template study/drill/drill.ps1)
# The names of the texts.
file(GLOB tables CONFIGURE_DEPENDS "${ROOT_GLOB}/language/english/*.def")
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
list(TRANSFORM tables REPLACE "^.*/([^/]*)\\.def$" "\\1.h" OUTPUT_VARIABLE headers)
list(APPEND headers all.h all.def numbers.h)
list(TRANSFORM headers PREPEND ${generated}/language/english/)
add_custom_command(OUTPUT ${generated}/text_names BYPRODUCTS ${headers}
  COMMAND ${CMAKE_COMMAND} "-DTABLES=${tables}" "-DOUT=${generated}/language/english"
          -P ${PROJECT_SOURCE_DIR}/cmake/text_names.cmake
  COMMAND ${CMAKE_COMMAND} -E touch ${generated}/text_names
  DEPENDS ${tables} ${PROJECT_SOURCE_DIR}/cmake/text_names.cmake VERBATIM)
add_custom_target(cs_text_names DEPENDS ${generated}/text_names)
add_dependencies(cs_language cs_text_names)
target_include_directories(cs_language PUBLIC ${generated})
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
target_link_libraries(cs_language PUBLIC m)
target_link_libraries(cs_cli PUBLIC m)
target_compile_definitions(cs_cli PRIVATE CS_VERSION="${PROJECT_VERSION}")
file(RELATIVE_PATH modules ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR}/clustersim)
file(RELATIVE_PATH data ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/clustersim)
target_compile_definitions(cs_cli PRIVATE  # as seen from the program
  CS_MODULES="${modules}" CS_DATA="${data}")
