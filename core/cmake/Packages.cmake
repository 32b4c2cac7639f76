# Header-only libraries as targets, and the parts that are left out because a library is missing.
set(PAXOSCOPE_HEADERS "" CACHE PATH "A directory to search first for header-only libraries")

# paxoscope_find_headers(TARGET ENTRY [PACKAGE IMPORTED_TARGET])
# Defines TARGET if the library is found. ENTRY is the file or directory that the library puts on the include path, such as "tl".
# The search order is: a parent project's IMPORTED_TARGET, PAXOSCOPE_HEADERS, find_package(PACKAGE), the usual directories.
function(paxoscope_find_headers target entry)
  if(TARGET ${target})
    return()
  endif()
  set(hints ${PAXOSCOPE_HEADERS})
  if(ARGC EQUAL 4)
    if(TARGET ${ARGV3} AND NOT PROJECT_IS_TOP_LEVEL)
      add_library(${target} INTERFACE)
      target_link_libraries(${target} INTERFACE $<BUILD_INTERFACE:${ARGV3}>)
      return()
    endif()
    # Headers are the same for every target platform, so a cross compiler may use the host's.
    find_package(${ARGV2} CONFIG QUIET NO_CMAKE_FIND_ROOT_PATH)
    if(TARGET ${ARGV3})
      get_target_property(directories ${ARGV3} INTERFACE_INCLUDE_DIRECTORIES)
      list(APPEND hints ${directories})
    endif()
  endif()
  find_path(${target}_dir ${entry} HINTS ${hints} PATHS /usr/include NO_CMAKE_FIND_ROOT_PATH)
  set(directory ${${target}_dir})
  if(NOT directory)
    return()
  endif()

  add_library(${target} INTERFACE)
  if(CMAKE_CROSSCOMPILING)
    # A cross compiler must not see the host's other headers, so it gets a directory of links.
    set(directory ${PROJECT_BINARY_DIR}/headers)
    file(MAKE_DIRECTORY ${directory})
    file(CREATE_LINK ${${target}_dir}/${entry} ${directory}/${entry} SYMBOLIC)
  endif()
  target_include_directories(${target} SYSTEM INTERFACE $<BUILD_INTERFACE:${directory}>)
endfunction()

# Stops the configuration unless paxoscope_find_headers has defined TARGET.
function(paxoscope_require_headers target name debian_package conda_package)
  if(NOT TARGET ${target})
    message(FATAL_ERROR "${name} was not found. Install ${debian_package} (apt) or ${conda_package} (conda-forge), or add "
                        "the directory that contains its include/ to the environment variable CMAKE_PREFIX_PATH.")
  endif()
endfunction()

# paxoscope_leave_out(REASON TARGET [DEPENDENT_TARGET…])
# REASON completes "TARGET is left out, because", and says what to install. The test runner reads the list, and skips these targets' suites.
file(WRITE ${PROJECT_BINARY_DIR}/left-out.txt "")
function(paxoscope_leave_out reason)
  message(STATUS "${ARGV1} is left out, because ${reason}")
  foreach(target ${ARGN})
    file(APPEND ${PROJECT_BINARY_DIR}/left-out.txt "${target} ${reason}\n")
  endforeach()
endfunction()

paxoscope_find_headers(header_expected tl tl-expected tl::expected)
paxoscope_require_headers(header_expected tl::expected libexpected-dev cpp-expected)
paxoscope_find_headers(header_json nlohmann nlohmann_json nlohmann_json::nlohmann_json)
