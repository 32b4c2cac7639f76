# Language level, warnings, sanitizers and the compiler cache.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(PAXOSCOPE_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize=, e.g. address,undefined")
option(PAXOSCOPE_POINTER_CHECKS "UBSan also checks each use of a pointer; OFF compiles in two thirds of the time" ON)
option(PAXOSCOPE_OPTIMISE_TESTS "Tests are optimised like what they test, which pays only in the deep run" OFF)
option(PAXOSCOPE_WERROR "Treat compiler warnings as errors" OFF)
set(PAXOSCOPE_WERROR_WITH "" CACHE STRING "Treat warnings as errors only with these compilers, such as GNU-12 Emscripten-3.1.6")
option(PAXOSCOPE_STATIC "Link glibc, OpenSSL and zlib into the command, which then runs on any Linux" OFF)
option(PAXOSCOPE_FUZZ "Build the libFuzzer targets (clang only)" OFF)

# GCC spends a tenth of its time on freeing its own memory. With this it begins at 768 MiB; the objects are the same.
set(rare_collections --param=ggc-min-heapsize=786432)
add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:${rare_collections}>)

# Each new compiler has new warnings, which must not stop a user's build. So .ci/run names the compilers whose warnings are errors.
set(compiler ${CMAKE_CXX_COMPILER_ID}-${CMAKE_CXX_COMPILER_VERSION})
if(EMSCRIPTEN)
  set(compiler Emscripten-${EMSCRIPTEN_VERSION})
endif()
set(warnings_are_errors ${PAXOSCOPE_WERROR})
separate_arguments(named_compilers UNIX_COMMAND "${PAXOSCOPE_WERROR_WITH}")
foreach(named ${named_compilers})
  string(FIND "${compiler}." "${named}." position)
  if(position EQUAL 0)
    set(warnings_are_errors ON)
  endif()
endforeach()
if(named_compilers AND NOT warnings_are_errors)
  message(STATUS "Warnings are not errors, because ${compiler} is not one of ${PAXOSCOPE_WERROR_WITH}")
endif()

# The compiler cache and the linker are a parent project's to choose.
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  find_program(CCACHE ccache)
  if(CCACHE)
    # Checkouts share the sanitizers' objects, which are slow to build, although gdb may then show another checkout's sources.
    # They share no other objects with debug information.
    if(PAXOSCOPE_SANITIZE)
      set(any_directory CCACHE_NOHASHDIR=1)
    endif()
    # Paths below the sources count as relative, so that one checkout profits from what another has compiled. What is new is
    # known by the headers that the compiler names: preprocessing it first would cost Emscripten half as much as compiling.
    set(cached ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} ${any_directory} CCACHE_DEPEND=1
               "CCACHE_IGNOREOPTIONS=${rare_collections} -Werror" CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
    if(warnings_are_errors)
      list(PREPEND cached ${CMAKE_CURRENT_LIST_DIR}/fail-on-warning.sh)
    endif()
    set(CMAKE_C_COMPILER_LAUNCHER ${cached})
    set(CMAKE_CXX_COMPILER_LAUNCHER ${cached})
  endif()
endif()

# LLVM's linker takes a fraction of the time of GNU's.
find_program(PAXOSCOPE_LLD ld.lld)
if(PROJECT_IS_TOP_LEVEL AND PAXOSCOPE_LLD AND CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT CMAKE_CROSSCOMPILING)
  add_link_options(-fuse-ld=lld)
endif()

if(PAXOSCOPE_STATIC)
  set(PAXOSCOPE_HOCON OFF)
  set(OPENSSL_USE_STATIC_LIBS ON)
  set(ZLIB_USE_STATIC_LIBS ON)
endif()

# The same numbers with every compiler: no fused multiply-add behind our back.
add_compile_options(-ffp-contract=off)
if(PAXOSCOPE_SANITIZE)
  add_compile_options(-fsanitize=${PAXOSCOPE_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${PAXOSCOPE_SANITIZE})
  # With GCC's shared runtimes, UBSan ignores log_path, by which the tests collect the reports of child processes.
  add_link_options("$<$<LINK_LANG_AND_ID:CXX,GNU>:-static-libasan;-static-libubsan>")
  if(NOT PAXOSCOPE_POINTER_CHECKS)
    add_compile_options(-fno-sanitize=null,alignment,vptr,object-size,pointer-overflow)
  endif()
endif()
if(PAXOSCOPE_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()
if(EMSCRIPTEN)
  include(EmscriptenVersions)
  # What every browser with WebGL 2 has by now: conversions to whole numbers, sign extension and copies in one instruction.
  add_compile_options(-fno-exceptions -fno-rtti -mnontrapping-fptoint -msign-ext -mbulk-memory)
  add_compile_definitions(PAXOSCOPE_ASSERT=0 EMSCRIPTEN_HAS_UNBOUND_TYPE_NAMES=0)
  add_compile_options(-fno-c++-static-destructors)  # A module never exits.
endif()

set(PAXOSCOPE_WARNINGS -Wall -Wextra)
if(warnings_are_errors)
  list(APPEND PAXOSCOPE_WARNINGS -Werror)
endif()

# A static library with our warnings.
function(paxoscope_library name)
  add_library(${name} STATIC ${ARGN})
  target_compile_options(${name} PRIVATE ${PAXOSCOPE_WARNINGS})
endfunction()

# What runs on the page neither throws nor catches; without the code that cleans up after an exception it compiles sooner.
function(paxoscope_without_exceptions)
  foreach(name ${ARGN})
    target_compile_options(${name} PRIVATE -fno-exceptions)
  endforeach()
endfunction()

function(paxoscope_executable name)
  add_executable(${name} ${ARGN})
  target_compile_options(${name} PRIVATE ${PAXOSCOPE_WARNINGS})
endfunction()

# Programs stand at the top of the build folder, whichever room they come from.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ${PROJECT_IS_TOP_LEVEL})
set(PAXOSCOPE_GENERATED_DIR ${PROJECT_BINARY_DIR}/generated)
# The compiler cache names a folder that does not exist yet differently, and would miss all that a fresh build compiles.
file(MAKE_DIRECTORY ${PAXOSCOPE_GENERATED_DIR})
