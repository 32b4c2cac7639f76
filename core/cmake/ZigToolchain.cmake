# Cross-compiles with zig. web/package.sh provides the tools, and sets the two environment variables.
#   ZIG_TARGET       zig's name for the system, such as aarch64-macos.12.0
#   $PAXOSCOPE_ZIG   the program zig
#   $PAXOSCOPE_ZLIB  a prefix with zlib's headers and static library for that system
set(PAXOSCOPE_ZIG "$ENV{PAXOSCOPE_ZIG}" CACHE FILEPATH "The program zig")
set(PAXOSCOPE_ZLIB "$ENV{PAXOSCOPE_ZLIB}" CACHE PATH "A prefix with zlib for the target")
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES ZIG_TARGET PAXOSCOPE_ZIG PAXOSCOPE_ZLIB)
if(NOT EXISTS "${PAXOSCOPE_ZIG}")
  message(FATAL_ERROR "This preset needs zig. Build it with web/package.sh, which installs zig.")
endif()

string(REGEX MATCH "^[^-]+" CMAKE_SYSTEM_PROCESSOR ${ZIG_TARGET})
if(ZIG_TARGET MATCHES "-macos")
  set(CMAKE_SYSTEM_NAME Darwin)
  set(CMAKE_INSTALL_NAME_TOOL /bin/true)  # CMake insists on one, although no library is installed.
else()
  set(CMAKE_SYSTEM_NAME Linux)
endif()
set(CMAKE_C_COMPILER ${PAXOSCOPE_ZIG} cc -target ${ZIG_TARGET})
set(CMAKE_CXX_COMPILER ${PAXOSCOPE_ZIG} c++ -target ${ZIG_TARGET})
set(CMAKE_CXX_ARCHIVE_CREATE "\"${PAXOSCOPE_ZIG}\" ar qcs <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_APPEND "\"${PAXOSCOPE_ZIG}\" ar qs <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_FINISH "")

# zig would add debug information. A char is unsigned by default on ARM Linux alone. Boost 1.74 would use std::result_of, which
# libc++ has removed.
set(CMAKE_CXX_FLAGS_INIT "-g0 -fsigned-char -DBOOST_ASIO_HAS_STD_INVOKE_RESULT")
# The linker must strip the program, because a later edit would break a Mach-O's signature.
set(CMAKE_EXE_LINKER_FLAGS_INIT -s)
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  string(APPEND CMAKE_EXE_LINKER_FLAGS_INIT " -Wl,-z,stack-size=8388608")  # musl's threads would have only 128 KiB.
endif()

set(CMAKE_FIND_ROOT_PATH ${PAXOSCOPE_ZLIB})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
