# Installs the programs, the site with its manual, and the licences, and packages them with CPack.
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

if(NOT PAXOSCOPE_INSTALL)
  return()
endif()

# They are optional so that a build of only some targets can be installed. The `package` target builds them all first.
foreach(program paxoscope paxoscope-desktop)
  if(TARGET ${program})
    set_target_properties(${program} PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)  # for libraries from conda-forge
    install(TARGETS ${program} COMPONENT programs OPTIONAL)
  endif()
endforeach()
configure_file(${CMAKE_CURRENT_LIST_DIR}/install-site.cmake.in install-site.cmake @ONLY)
install(SCRIPT ${PROJECT_BINARY_DIR}/install-site.cmake COMPONENT programs)

paxoscope_add_notice(CLI11 "BSD 3-Clause License" "${header_cli11_dir}" libcli11-dev)
if(TARGET paxoscope_node)
  paxoscope_add_notice("Boost (Asio and Beast)" "Boost Software License 1.0" "${header_boost_dir}" libboost-dev)
  paxoscope_add_notice(xxHash "BSD 2-Clause License" "${header_xxhash_dir}" libxxhash-dev)
endif()
paxoscope_write_notices(${PROJECT_BINARY_DIR}/notices.txt)
install(FILES LICENSE ${PROJECT_BINARY_DIR}/notices.txt TYPE DOC COMPONENT programs)
install(FILES LICENSE TYPE DOC RENAME copyright COMPONENT programs)  # the name that Debian's tools look for

# `cmake --build --preset release --target package` packages the component `programs`, without the library.
set(CPACK_INSTALL_CMAKE_PROJECTS ${PROJECT_BINARY_DIR} ${PROJECT_NAME} programs /)
set(CPACK_GENERATOR TGZ)
find_program(PAXOSCOPE_SHLIBDEPS dpkg-shlibdeps)
if(PAXOSCOPE_SHLIBDEPS)
  list(APPEND CPACK_GENERATOR DEB)
endif()
string(TOLOWER ${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR} platform)
set(CPACK_PACKAGE_FILE_NAME paxoscope-${PAXOSCOPE_VERSION}-${platform})
set(CPACK_PACKAGE_CONTACT "The Paxoscope maintainers" CACHE STRING "The Maintainer field of the Debian package")
set(CPACK_PACKAGE_DESCRIPTION
    "Runs OmniPaxos, Raft, Paxos and other protocols on a simulated network, in a browser or a desktop window.
Includes a course, testing tools and a replicated key-value server.")
set(CPACK_STRIP_FILES ON)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
string(REPLACE "-" "~" CPACK_DEBIAN_PACKAGE_VERSION ${PAXOSCOPE_VERSION})  # so that 1.0.0-rc.1 sorts before 1.0.0
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS xdg-utils)
include(CPack)
