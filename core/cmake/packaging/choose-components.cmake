# CPack reads this once per generator. The archive holds the component `programs`, and each Debian package its own component.
if(CPACK_GENERATOR STREQUAL "DEB")
  list(TRANSFORM CPACK_INSTALL_CMAKE_PROJECTS REPLACE "^programs$" ALL)
  set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/compress-documents.cmake)
endif()
