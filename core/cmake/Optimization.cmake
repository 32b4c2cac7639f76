# Chooses the levels of optimization and of debug information, unless the user has chosen them.
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release or Debug" FORCE)
endif()

# Whether targets and files get their own levels of optimization.
string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
string(COMPARE EQUAL "${build_type}" RELEASE PAXOSCOPE_TUNED)
if(CMAKE_CXX_FLAGS MATCHES "(^| )-O")
  message(STATUS "Paxoscope takes its level of optimization from CMAKE_CXX_FLAGS or CXXFLAGS")
  set(PAXOSCOPE_TUNED OFF)
endif()

# paxoscope_default_flags(BUILD_TYPE FLAG…): replaces CMake's default flags for a build type, but no others.
function(paxoscope_default_flags type)
  if(NOT "${type} ${CMAKE_CXX_FLAGS_${type}}" MATCHES "^(RELEASE -O3 -DNDEBUG|DEBUG -g)$")
    if(type STREQUAL build_type)
      set(PAXOSCOPE_TUNED OFF PARENT_SCOPE)
    endif()
    return()
  endif()
  # These flags follow CMAKE_CXX_FLAGS on the command line, so they would override a level that the user has set there.
  foreach(level "-O" "-g(gdb)?[0-3]?( |$)")
    if(CMAKE_CXX_FLAGS MATCHES "(^| )${level}")
      list(FILTER ARGN EXCLUDE REGEX "^${level}")
    endif()
  endforeach()
  list(JOIN ARGN " " flags)
  set(CMAKE_CXX_FLAGS_${type} "${flags}" PARENT_SCOPE)
endfunction()

paxoscope_default_flags(RELEASE -O2 -DNDEBUG)
if(PAXOSCOPE_SANITIZE)
  # -Og compiles in two thirds of the time of -O1, and its code is as fast. A sanitizer's report needs only line numbers.
  paxoscope_default_flags(DEBUG -Og -g1)
elseif(EMSCRIPTEN)
  paxoscope_default_flags(DEBUG -g2)  # Stack traces name the functions. A browser cannot read DWARF without an extension.
else()
  paxoscope_default_flags(DEBUG -g)
endif()

# A site is built either for publishing, as small as possible, or quickly.
set(PAXOSCOPE_PUBLISHED_BUILD "" CACHE PATH "If set, this site is built quickly, and installing it builds the small one in that directory")
option(PAXOSCOPE_EDITING "Build the site quickly, without the book and the offline cache, and do not install it" OFF)
set(PAXOSCOPE_PUBLISHING OFF)
if(EMSCRIPTEN AND NOT PAXOSCOPE_PUBLISHED_BUILD AND NOT PAXOSCOPE_EDITING)
  set(PAXOSCOPE_PUBLISHING ON)
  if(NOT PAXOSCOPE_TUNED)
    message(WARNING "The site is tuned for size only in a Release build without your own -O flag. Check CMAKE_CXX_FLAGS and CXXFLAGS.")
  endif()
endif()
if(EMSCRIPTEN AND PROJECT_IS_TOP_LEVEL)
  # libc++ has a second std::function, which compiles much faster. Its ABI differs, so a parent project's code must not meet it.
  add_compile_definitions(_LIBCPP_ABI_OPTIMIZED_FUNCTION=)
endif()

# The flags for code that the page wants small; natively there are none.
if(EMSCRIPTEN)
  set(PAXOSCOPE_FOR_SIZE -Oz -finline-functions)  # em++ takes -Oz to mean -fno-inline-functions too, under which even a getter is a call.
endif()

# paxoscope_optimize(TARGET FLAG…): overrides the release build's optimization for one target.
function(paxoscope_optimize target)
  if(PAXOSCOPE_TUNED)
    target_compile_options(${target} PRIVATE ${ARGN})
  endif()
endfunction()

# Marks targets whose speed matters less than their size on the page, and natively less than the time to compile them.
function(paxoscope_small)
  foreach(target ${ARGN})
    if(EMSCRIPTEN)
      paxoscope_optimize(${target} ${PAXOSCOPE_FOR_SIZE})
    else()
      paxoscope_optimize(${target} -O1)
    endif()
  endforeach()
endfunction()
