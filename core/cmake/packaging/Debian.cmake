# Makes a Debian package of each program, so that a server does not need the desktop app's graphics libraries.
# Each package is an install component that `cmake --install` leaves out. Included from Programs.cmake.
set(address maintainers@paxoscope.invalid)
if(NOT "$ENV{DEBEMAIL}" STREQUAL "")
  set(address $ENV{DEBEMAIL})
endif()
set(CPACK_PACKAGE_CONTACT "The Paxoscope maintainers <${address}>" CACHE STRING "The Maintainer field of the Debian packages")
string(REPLACE "-" "~" CPACK_DEBIAN_PACKAGE_VERSION ${PAXOSCOPE_VERSION})  # so that 1.0.0-rc.1 sorts before 1.0.0
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)  # follows SOURCE_DATE_EPOCH
configure_file(${packaging}/changelog.in debian/changelog @ONLY)

set(CPACK_COMPONENTS_ALL "")
foreach(program ${programs})
  string(REPLACE "-" "_" name ${program})
  list(APPEND CPACK_COMPONENTS_ALL ${name})
  set(component COMPONENT ${name} EXCLUDE_FROM_ALL)
  set(documents ${CMAKE_INSTALL_DATADIR}/doc/${program})
  paxoscope_install_program(${program} ${component})
  install(FILES LICENSE ${packaging}/copyright ${PROJECT_BINARY_DIR}/notices.txt ${PROJECT_BINARY_DIR}/debian/changelog
          DESTINATION ${documents} ${component})
  install(FILES web/docs/changelog.md DESTINATION ${documents} RENAME NEWS ${component})
endforeach()

set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_PROJECT_CONFIG_FILE ${packaging}/choose-components.cmake)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SOURCE paxoscope)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)

set(CPACK_DEBIAN_PAXOSCOPE_PACKAGE_NAME paxoscope)
set(CPACK_DEBIAN_PAXOSCOPE_DESCRIPTION
    "Paxoscope runs OmniPaxos, Raft, Paxos and other protocols on a simulated
network. This package has the command line, the visualizer for a web browser
with its course, and a replicated key-value server.")
# xdg-utils starts the browser for `paxoscope open`. As a recommendation it would install X11 and Mesa on a server.
set(CPACK_DEBIAN_PAXOSCOPE_PACKAGE_SUGGESTS "paxoscope-desktop, xdg-utils")

set(CPACK_DEBIAN_PAXOSCOPE_DESKTOP_PACKAGE_NAME paxoscope-desktop)
set(CPACK_DEBIAN_PAXOSCOPE_DESKTOP_DESCRIPTION
    "Paxoscope runs OmniPaxos, Raft, Paxos and other protocols on a simulated
network. This package shows the course and the lab in a desktop window.")
set(CPACK_DEBIAN_PAXOSCOPE_DESKTOP_PACKAGE_RECOMMENDS paxoscope)
# The program only recognizes the name sensible-editor in $EDITOR, but lintian then requires a relation to its package.
set(CPACK_DEBIAN_PAXOSCOPE_DESKTOP_PACKAGE_SUGGESTS sensible-utils)
