# Joins source files into translation units.
#
# Most of a compiler's time goes into instantiating the standard library, which it does again in every unit. So a build from
# nothing uses few, large units, and a build for editing divides them. Names that are private to a file must differ within a unit.
# CMake's own unity builds would write absolute paths, with which two checkouts cannot share a compiler cache.
option(PAXOSCOPE_JOIN "Compile many files as one unit; OFF suits tools that want a command per file" ON)
set(PAXOSCOPE_FILES_PER_UNIT 0 CACHE STRING "Divide units that have more files than this; 0 divides none")
if(NOT PAXOSCOPE_FILES_PER_UNIT MATCHES "^(0|[1-9][0-9]*)$")
  message(FATAL_ERROR "PAXOSCOPE_FILES_PER_UNIT is '${PAXOSCOPE_FILES_PER_UNIT}', but must be a number of files, or 0 for no limit.")
endif()

# Lists this configuration's units for the linter, because joined/ may also hold those of an earlier one.
file(WRITE ${PROJECT_BINARY_DIR}/joined/units.txt "")

# paxoscope_select(RESULT SOURCES PATH…)
# Sets RESULT to those of the files in the list SOURCES that are one of the paths, or lie below one. Paths are relative to the current
# directory. A path that selects nothing is an error, so that a renamed file cannot silently lose its unit or its optimization.
function(paxoscope_select result sources)
  set(selected "")
  foreach(path ${ARGN})
    get_filename_component(path ${path} ABSOLUTE)
    set(found OFF)
    foreach(source ${sources})
      cmake_path(IS_PREFIX path ${source} matches)
      if(matches)
        list(APPEND selected ${source})
        set(found ON)
      endif()
    endforeach()
    if(NOT found)
      message(FATAL_ERROR "${path} does not exist, or has no source file that is not already in a unit. Correct this list.")
    endif()
  endforeach()
  list(REMOVE_DUPLICATES selected)
  set(${result} ${selected} PARENT_SCOPE)
endfunction()

# paxoscope_write_units(RESULT NAME FILE…): writes the units that include these files, and sets RESULT to their paths.
function(paxoscope_write_units result name)
  list(LENGTH ARGN file_count)
  set(unit_count 1)
  if(PAXOSCOPE_FILES_PER_UNIT)
    math(EXPR unit_count "(${file_count} + ${PAXOSCOPE_FILES_PER_UNIT} - 1) / ${PAXOSCOPE_FILES_PER_UNIT}")
  endif()
  set(units "")
  foreach(number RANGE 1 ${unit_count})
    math(EXPR first "(${number} - 1) * ${file_count} / ${unit_count}")
    math(EXPR length "${number} * ${file_count} / ${unit_count} - ${first}")
    list(SUBLIST ARGN ${first} ${length} members)
    set(content "")
    foreach(member ${members})
      file(RELATIVE_PATH member ${PROJECT_SOURCE_DIR} ${member})
      string(APPEND content "#include \"${member}\"\n")
    endforeach()
    set(unit ${name}.cpp)
    if(unit_count GREATER 1)
      set(unit ${name}_${number}.cpp)
    endif()
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/joined/${unit} CONTENT "${content}" @ONLY)
    file(APPEND ${PROJECT_BINARY_DIR}/joined/units.txt "${unit}\n")
    set_property(SOURCE ${PROJECT_BINARY_DIR}/joined/${unit} PROPERTY PAXOSCOPE_MEMBERS ${members})
    list(APPEND units ${PROJECT_BINARY_DIR}/joined/${unit})
  endforeach()
  set(${result} ${units} PARENT_SCOPE)
endfunction()

# paxoscope_join(VARIABLE NAME [PATH…] [OPTIMIZE FLAG…])
# In the list VARIABLE, replaces the files that the paths select by the unit NAME. Without a path, the unit takes all files that are not
# yet in one. OPTIMIZE overrides the target's optimization for these files, whether or not they are joined.
function(paxoscope_join variable name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" OPTIMIZE)
  set(sources ${${variable}})
  set(members ${sources})
  list(FILTER members EXCLUDE REGEX "/joined/[^/]+$")
  get_directory_property(taken PAXOSCOPE_TAKEN_FILES)  # Without joining, these are still in the list.
  list(REMOVE_ITEM members ${taken})
  if(arg_UNPARSED_ARGUMENTS)
    paxoscope_select(members "${members}" ${arg_UNPARSED_ARGUMENTS})
    set_property(DIRECTORY APPEND PROPERTY PAXOSCOPE_TAKEN_FILES ${members})
  endif()
  if(PAXOSCOPE_JOIN AND members)
    list(REMOVE_ITEM sources ${members})
    paxoscope_write_units(members ${name} ${members})
    set(${variable} ${members} ${sources} PARENT_SCOPE)
  endif()
  if(arg_OPTIMIZE AND PAXOSCOPE_TUNED)
    set_source_files_properties(${members} PROPERTIES COMPILE_OPTIONS "${arg_OPTIMIZE}" SKIP_PRECOMPILE_HEADERS ON)
  endif()
endfunction()

# paxoscope_precompile(TARGET [HEADER…])
# If the units are divided, precompiles the common standard headers and these others. A project header belongs here only if most
# units of the target read it, because an edit to it recompiles them all. The unjoined build does without, and so finds missing includes.
function(paxoscope_precompile target)
  if(PAXOSCOPE_JOIN AND PAXOSCOPE_FILES_PER_UNIT)
    set(headers utility algorithm array chrono cmath cstdint deque functional map memory optional set span string string_view variant
                vector tl/expected.hpp ${ARGN})
    list(TRANSFORM headers REPLACE ".+" "<\\0>")
    target_precompile_headers(${target} PRIVATE ${headers})
    # Clang would otherwise record modification times, and refuse a precompiled header that comes from the compiler cache.
    target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:Clang,AppleClang>:SHELL:-Xclang -fno-pch-timestamp>")
  endif()
endfunction()

# If the units are divided, makes this directory's libraries refer to their objects, because copying them would be a third of an
# edit's time. Such a library cannot be installed, and Apple's archiver cannot write one.
function(paxoscope_thin_archives)
  if(PAXOSCOPE_FILES_PER_UNIT AND CMAKE_SYSTEM_NAME MATCHES "^(Linux|Emscripten)$")
    set(CMAKE_CXX_CREATE_STATIC_LIBRARY "<CMAKE_COMMAND> -E rm -f <TARGET>" "<CMAKE_AR> qcsT <TARGET> <OBJECTS>" PARENT_SCOPE)
  endif()
endfunction()

# Runs last, because a parent project may set its own pools after it has added this one.
function(paxoscope_declare_job_pool)
  get_property(pools GLOBAL PROPERTY JOB_POOLS)
  if(NOT pools)
    set(pools ${CMAKE_JOB_POOLS})  # CMake ignores this variable once the property is set.
  endif()
  get_property(own_pool GLOBAL PROPERTY PAXOSCOPE_JOB_POOL)
  set_property(GLOBAL PROPERTY JOB_POOLS ${pools} ${own_pool})
endfunction()

# Makes Ninja run only as many compilers as fit in the machine's memory, or in its container's.
function(paxoscope_limit_compilers mib_per_compiler)
  cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
  if(EXISTS /sys/fs/cgroup/memory.max)
    file(STRINGS /sys/fs/cgroup/memory.max limit REGEX "^[0-9]+$")
    if(limit)
      math(EXPR limit_mib "${limit} >> 20")
      if(limit_mib LESS memory_mib)
        set(memory_mib ${limit_mib})
      endif()
    endif()
  endif()
  math(EXPR compilers "${memory_mib} / ${mib_per_compiler}")
  if(compilers EQUAL 0)
    set(compilers 1)
  endif()
  message(STATUS "Compilers that fit in ${memory_mib} MiB of memory: ${compilers}")
  set_property(GLOBAL PROPERTY PAXOSCOPE_JOB_POOL paxoscope_compilers=${compilers})
  cmake_language(DEFER DIRECTORY ${CMAKE_SOURCE_DIR} CALL paxoscope_declare_job_pool)
  set(CMAKE_JOB_POOL_COMPILE paxoscope_compilers PARENT_SCOPE)
endfunction()

if(NOT CMAKE_JOB_POOL_COMPILE AND NOT CMAKE_JOB_POOLS)
  if(PAXOSCOPE_FILES_PER_UNIT OR NOT PAXOSCOPE_JOIN)
    paxoscope_limit_compilers(1200)
  elseif(EMSCRIPTEN)
    paxoscope_limit_compilers(1500)
  else()
    paxoscope_limit_compilers(3000)
  endif()
endif()
