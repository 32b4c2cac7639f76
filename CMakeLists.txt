# One build for both worlds: native (headless command, desktop window, tests) and the web page. Each room builds itself; its
# sources are found per folder, so a new .cpp needs no edit here. The presets are in CMakePresets.json.
cmake_minimum_required(VERSION 3.25)

# package.json is the one place that holds the version number.
file(READ ${CMAKE_CURRENT_LIST_DIR}/package.json manifest)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS package.json)
string(JSON PAXOSCOPE_VERSION GET "${manifest}" version)
string(JSON description GET "${manifest}" description)
string(REGEX MATCH "^[0-9.]+" numeric_version ${PAXOSCOPE_VERSION})  # without a suffix such as -rc.1
project(paxoscope VERSION ${numeric_version} DESCRIPTION "${description}" LANGUAGES CXX)

set(default_parts library)
if(PROJECT_IS_TOP_LEVEL)
  set(default_parts all)
  enable_language(C)
  enable_testing()
endif()
set(PAXOSCOPE_PARTS ${default_parts} CACHE STRING "all, programs (everything but the tests), command (no desktop app either) or library")
if(NOT PAXOSCOPE_PARTS MATCHES "^(all|programs|command|library)$")
  message(FATAL_ERROR "PAXOSCOPE_PARTS is '${PAXOSCOPE_PARTS}', but must be all, programs, command or library.")
endif()
option(PAXOSCOPE_INSTALL "Generate install rules" ${PROJECT_IS_TOP_LEVEL})

list(PREPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/core/cmake ${PROJECT_SOURCE_DIR}/ui/cmake)
include(Paths)
include(Settings)  # language level, warnings, ccache
include(Optimization)
include(Units)
include(DownloadSize)
include(IncludeTree)  # the include roots, and the headers that other projects get
include(Groups)  # which roots each group sees
include(Packages)  # header-only libraries as targets

if(NOT PROJECT_IS_TOP_LEVEL)
  # Our sources must find our headers before those in the directories that they inherit from the parent's include_directories().
  get_directory_property(inherited INCLUDE_DIRECTORIES)
  set_property(DIRECTORY PROPERTY INCLUDE_DIRECTORIES ${PAXOSCOPE_INCLUDE_ROOTS} ${PROJECT_SOURCE_DIR} ${inherited})
endif()

# In the order of their dependencies.
add_subdirectory(core)
if(PAXOSCOPE_PARTS STREQUAL "library")
  return()
endif()
include(Python)
include(Download)
include(Notices)
if(NOT EMSCRIPTEN)
  add_subdirectory(core/tester)  # It needs Python, which the library does not.
endif()
add_subdirectory(scenarios)
add_subdirectory(core/lab)
add_subdirectory(ui)
if(EMSCRIPTEN)
  add_subdirectory(web)
  return()
endif()
include(Programs)
if(PAXOSCOPE_PARTS STREQUAL "all")
  add_subdirectory(tests)
endif()
