# Offers the library to other projects, with the same targets (paxoscope::core, paxoscope::node, …) and the same
# <paxoscope/…> headers by find_package as by FetchContent or add_subdirectory. Included from core/CMakeLists.txt.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
include(IncludeTree)

target_compile_features(paxoscope_core INTERFACE cxx_std_20)

# Lets other projects include the tree below DIRECTORY. SCOPE is BUILD_INTERFACE or INSTALL_INTERFACE. The directories for bare paths,
# such as "base/types.h", are system directories, which a compiler searches after the project's own, wherever they are listed.
function(paxoscope_offer_includes scope directory)
  target_include_directories(paxoscope_core SYSTEM INTERFACE $<${scope}:${directory}/paxoscope> $<${scope}:${directory}/paxoscope/compat>)
  # This directory comes last, because a shared prefix may also hold Node.js's node/node.h.
  target_include_directories(paxoscope_core INTERFACE $<${scope}:${directory}>)
endfunction()

paxoscope_read_list(forwards forwarding-headers.txt)
if(NOT PROJECT_IS_TOP_LEVEL)
  # A parent project can include every header. Some releases also offered it these forwarding headers below compat/.
  set(aliases ${forwards})
  list(FILTER aliases INCLUDE REGEX "^(node/|omnipaxos/|raft/raft_)")
  list(TRANSFORM aliases REPLACE "^([^ ]+) .*" "compat/\\1 \\1")
  # These have moved too, but were never installed.
  foreach(old omnipaxos/calm_variant.h omnipaxos/stall_rules.h omnipaxos/subjects.h raft/stall_rules.h raft/subjects.h)
    string(REPLACE / /adapter/ new ${old})
    list(APPEND aliases "${old} ${new}")
  endforeach()
  file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.h)
  paxoscope_include_tree(paxoscope_include_tree HEADERS ${headers} FORWARDS ${forwards} ${aliases})
  add_dependencies(paxoscope_core paxoscope_include_tree)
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
# A header that a release installs is frozen, so only the listed ones are installed.
paxoscope_read_list(headers installed-headers.txt)
if(PROJECT_IS_TOP_LEVEL)
  paxoscope_include_tree(paxoscope_include_tree HEADERS ${headers} FORWARDS ${forwards})
  add_dependencies(paxoscope_core paxoscope_include_tree)
endif()
list(TRANSFORM forwards REPLACE " .*" "" OUTPUT_VARIABLE old_paths)
foreach(path ${headers} ${old_paths})
  get_filename_component(directory ${path} DIRECTORY)
  install(FILES ${PAXOSCOPE_INCLUDE_TREE}/${path} DESTINATION include/paxoscope/${directory} COMPONENT library)
endforeach()

configure_file(${CMAKE_CURRENT_LIST_DIR}/paxoscope-config.cmake.in paxoscope-config.cmake @ONLY)
# A release keeps everything that earlier ones offered, so any newer version will do.
write_basic_package_version_file(paxoscope-config-version.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/paxoscope-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/paxoscope-config-version.cmake
        DESTINATION ${package} COMPONENT library)
