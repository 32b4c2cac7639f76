# Installs the programs, their man pages, the site with its manual, and the licences, and packages them with CPack.
include(GNUInstallDirs)
set(site_destination ${CMAKE_INSTALL_DATADIR}/paxoscope/site)
set(PAXOSCOPE_WEB_BUILD ${PROJECT_SOURCE_DIR}/build/web CACHE PATH "The Emscripten build whose site is installed")

# The program finds the site by a relative path, so an installation can be moved.
file(RELATIVE_PATH site_from_program ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/paxoscope/site)
file(CONFIGURE OUTPUT ${PAXOSCOPE_GENERATED_DIR}/scenarios/build_info.h @ONLY CONTENT [[
// Written by the build.
#pragma once

namespace paxoscope::build_info {
inline constexpr char kVersion[] = "@PAXOSCOPE_VERSION@";
inline constexpr char kSiteFromProgram[] = "@site_from_program@";
}  // namespace paxoscope::build_info
]])

include(ProgramNotices)
if(NOT PAXOSCOPE_INSTALL)
  return()
endif()

configure_file(${CMAKE_CURRENT_LIST_DIR}/install-site.cmake.in install-site.cmake @ONLY)
set(packaging ${CMAKE_CURRENT_LIST_DIR}/packaging)

set(programs paxoscope)
if(TARGET paxoscope-desktop)
  list(APPEND programs paxoscope-desktop)
endif()
foreach(program ${programs})
  set_target_properties(${program} PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)  # for libraries from conda-forge
  if(NOT CMAKE_CROSSCOMPILING)  # The man page is made from the program's --help.
    add_custom_command(
      OUTPUT ${program}.1
      COMMAND ${PAXOSCOPE_PYTHON} ${packaging}/write_man_page.py $<TARGET_FILE:${program}> ${PAXOSCOPE_VERSION} ${program}.1
      DEPENDS ${program} ${packaging}/write_man_page.py
      COMMENT "Writing ${program}.1" VERBATIM)
    add_custom_target(${program}-man-page ALL DEPENDS ${program}.1)
  endif()
endforeach()

# paxoscope_install_program(PROGRAM COMPONENT NAME [EXCLUDE_FROM_ALL]): installs a program and the files that belong to it.
# Built files are optional, so that a build of only some targets can be installed. The `package` target builds them all first.
function(paxoscope_install_program program)
  install(TARGETS ${program} ${ARGN} OPTIONAL)
  install(FILES ${PROJECT_BINARY_DIR}/${program}.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 ${ARGN} OPTIONAL)
  if(program STREQUAL "paxoscope")
    install(SCRIPT ${PROJECT_BINARY_DIR}/install-site.cmake ${ARGN})
  else()
    install(FILES ${packaging}/paxoscope-desktop.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications ${ARGN})
    install(FILES public/icon.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps RENAME paxoscope.svg ${ARGN})
  endif()
endfunction()

foreach(program ${programs})
  paxoscope_install_program(${program} COMPONENT programs)
endforeach()
install(FILES LICENSE ${packaging}/copyright ${PROJECT_BINARY_DIR}/notices.txt web/docs/changelog.md TYPE DOC COMPONENT programs)

# `cmake --build --preset release --target package` packages the programs, without the library.
set(CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_BINARY_DIR} ${PROJECT_NAME} programs /)
set(CPACK_GENERATOR TGZ)
string(TOLOWER ${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} platform)
set(CPACK_PACKAGE_FILE_NAME paxoscope-${PAXOSCOPE_VERSION}-${platform})
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
find_program(PAXOSCOPE_SHLIBDEPS dpkg-shlibdeps)
if(PAXOSCOPE_SHLIBDEPS)
  list(APPEND CPACK_GENERATOR DEB)
  include(${packaging}/Debian.cmake)
endif()
include(CPack)
