# Offers the library to other projects, with the same targets (paxoscope::core, paxoscope::node, …) and the same
# <paxoscope/…> headers by find_package as by FetchContent or add_subdirectory. Included from core/CMakeLists.txt.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

target_compile_features(paxoscope_core INTERFACE cxx_std_20)

# Lets other projects include the tree below DIRECTORY. SCOPE is BUILD_INTERFACE or INSTALL_INTERFACE. The directory for bare paths,
# such as "base/types.h", is a system directory, which a compiler searches after the project's own, wherever it is listed.
function(paxoscope_offer_includes scope directory)
  target_include_directories(paxoscope_core SYSTEM INTERFACE $<${scope}:${directory}/paxoscope>)
  # This directory comes last, because a shared prefix may also hold Node.js's node/node.h.
  target_include_directories(paxoscope_core INTERFACE $<${scope}:${directory}>)
endfunction()

if(NOT PROJECT_IS_TOP_LEVEL)
  paxoscope_include_tree(paxoscope_core)
  cmake_path(GET PAXOSCOPE_INCLUDE_TREE PARENT_PATH directory)
  paxoscope_offer_includes(BUILD_INTERFACE ${directory})
endif()

set(components "")
foreach(component core node native server_sim simulation)
  if(TARGET paxoscope_${component})
    list(APPEND components ${component})
    add_library(paxoscope::${component} ALIAS paxoscope_${component})
    set_target_properties(paxoscope_${component} PROPERTIES EXPORT_NAME ${component})
  endif()
endforeach()

if(NOT PAXOSCOPE_INSTALL OR EMSCRIPTEN OR PAXOSCOPE_FUZZ)
  return()
endif()

set(package ${CMAKE_INSTALL_LIBDIR}/cmake/paxoscope)
paxoscope_offer_includes(INSTALL_INTERFACE $<INSTALL_PREFIX>/include)
install(TARGETS header_expected EXPORT core COMPONENT library)
foreach(component ${components})
  install(TARGETS paxoscope_${component} EXPORT ${component} COMPONENT library)
  install(EXPORT ${component} NAMESPACE paxoscope:: DESTINATION ${package} FILE paxoscope-${component}.cmake COMPONENT library)
endforeach()
if(PROJECT_IS_TOP_LEVEL)
  paxoscope_include_tree(paxoscope_core)
endif()
install(DIRECTORY ${PAXOSCOPE_INCLUDE_TREE} DESTINATION include COMPONENT library)

configure_file(${CMAKE_CURRENT_LIST_DIR}/paxoscope-config.cmake.in paxoscope-config.cmake @ONLY)
# A program that follows the manual keeps working with the next 0.x, so the version that it asks for is a minimum.
write_basic_package_version_file(paxoscope-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/paxoscope-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/paxoscope-config-version.cmake
        DESTINATION ${package} COMPONENT library)
