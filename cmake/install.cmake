# What `cmake --install` and the Debian package contain.
install(TARGETS clustersim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.html OPTIONAL  # ./clustersim page builds it
        DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clustersim.bash RENAME clustersim
        DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
# The scenario library, without the code beside it.
install(DIRECTORY scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim
        FILES_MATCHING PATTERN "*.json" PATTERN "*.story" PATTERN "README.md"
        REGEX "scenarios/src$" EXCLUDE)
install(FILES CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DATADIR}/clustersim)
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
