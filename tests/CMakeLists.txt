# Test programs: one per area, benchmarks, fuzz targets. `ctest` runs the first kind; tests/run.sh runs everything.
find_path(DOCTEST_DIR doctest/doctest.h)
find_path(RAPIDCHECK_DIR rapidcheck.h)
find_library(RAPIDCHECK_LIBRARY rapidcheck)

# Only main.cpp knows the folders, so that all other objects can come from a compiler cache that other folders filled.
set(test_places PAXOSCOPE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
if(TARGET paxoscope)
  list(APPEND test_places PAXOSCOPE_COMMAND="$<TARGET_FILE:paxoscope>")
else()
  list(APPEND test_places PAXOSCOPE_COMMAND="")
endif()
add_library(test-main OBJECT EXCLUDE_FROM_ALL main.cpp)
target_compile_definitions(test-main PRIVATE ${test_places})
target_include_directories(test-main PRIVATE ${PROJECT_SOURCE_DIR})

# Each of these groups of tests is compiled as one file. Whatever matches none stands alone.
set(test_groups "core/raft/" "core/register/" "core/(omnipaxos/)?test_(checks|clients|disk|migration|world)\\."
  "core/omnipaxos/test_(counterexamples|hard_cases|records|relays|shadow_log|snapshots|walks)\\."
  "core/omnipaxos/test_(async|graphs)\\."
  "core/test_[a-h]" "core/test_[i-oq-s]" "native/test_serve_" "native/test_[a-r]"
  "scenarios/test_[a-k]" "scenarios/test_[l-z]" "ui/[b-f][a-z_]*_test" "ui/[g-q][a-z_]*_test" "ui/[r-z][a-z_]*_test" "ui/lesson/")

function(paxoscope_tests area)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${area}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/ui/fixture/")
  foreach(group ${test_groups})
    list(FIND test_groups "${group}" number)
    paxoscope_join(sources tests_${number} "/tests/${group}")
  endforeach()
  if(NOT sources OR PAXOSCOPE_FUZZ)
    return()
  elseif(NOT DOCTEST_DIR)
    message(STATUS "test-${area} is left out: doctest was not found (apt-get install doctest-dev)")
    return()
  endif()
  paxoscope_executable(test-${area} ${sources})
  target_link_libraries(test-${area} PRIVATE test-main ${ARGN})
  if(RAPIDCHECK_LIBRARY)
    target_link_libraries(test-${area} PRIVATE ${RAPIDCHECK_LIBRARY})
  endif()
  target_include_directories(test-${area} PRIVATE ${PROJECT_SOURCE_DIR})
  add_test(NAME ${area} COMMAND test-${area})
endfunction()

paxoscope_tests(core paxoscope_core)
paxoscope_tests(scenarios paxoscope_link)
if(TARGET test-scenarios)  # it also tries the command as a person would
  add_dependencies(test-scenarios paxoscope)
  target_link_libraries(test-scenarios PRIVATE ZLIB::ZLIB)  # it makes what unpacks to too much
endif()
file(GLOB fixture_sources CONFIGURE_DEPENDS ui/fixture/*.cpp)
paxoscope_library(paxoscope_fixture ${fixture_sources})
target_link_libraries(paxoscope_fixture PUBLIC paxoscope_ui)
paxoscope_tests(ui paxoscope_fixture)
if(TARGET paxoscope_native)
  paxoscope_tests(native paxoscope_native)
endif()
if(TARGET paxoscope_window)  # the desktop program with the fixed moments of the tests, for pictures.sh
  file(GLOB picture_sources CONFIGURE_DEPENDS pictures/*.cpp)
  paxoscope_executable(paxoscope-pictures ${picture_sources})
  target_link_libraries(paxoscope-pictures PRIVATE paxoscope_fixture paxoscope_window)
endif()
# A protocol that is only a folder and a row of the table.
paxoscope_tests(toy paxoscope_ui paxoscope_link)
if(TARGET test-toy)
  paxoscope_executable(paxoscope-toy toy/protocols.cpp)
  target_link_libraries(paxoscope-toy PRIVATE paxoscope_command)
  add_dependencies(test-toy paxoscope-toy)
endif()
if(TARGET test-native AND TARGET paxoscope_node)  # it starts servers
  add_dependencies(test-native paxoscope)
  target_link_libraries(test-native PRIVATE paxoscope_node)
  target_compile_definitions(test-native PRIVATE PAXOSCOPE_SERVERS)
endif()
# These are compiled for longer than they run.
foreach(target test-ui test-toy paxoscope-toy paxoscope_fixture paxoscope-pictures)
  if(TARGET ${target})
    target_compile_options(${target} PRIVATE -Og)
  endif()
endforeach()

file(GLOB bench_sources CONFIGURE_DEPENDS bench/*.cpp)
list(FILTER bench_sources EXCLUDE REGEX "/frames\\.cpp$")
if(NOT PAXOSCOPE_FUZZ)
  paxoscope_executable(frames-bench bench/frames.cpp)  # the cost of the screen's frames
  target_link_libraries(frames-bench PRIVATE paxoscope_ui)
endif()
find_package(benchmark QUIET)
if(bench_sources AND benchmark_FOUND AND NOT PAXOSCOPE_FUZZ)
  paxoscope_executable(paxoscope-bench ${bench_sources})
  target_link_libraries(paxoscope-bench PRIVATE paxoscope_scenarios benchmark::benchmark)
endif()

# fuzz-<target> for libFuzzer; with other compilers' sanitizers sample-<target>, which plays a corpus and damaged copies of it.
file(GLOB fuzz_sources CONFIGURE_DEPENDS fuzz/*.cpp)
add_custom_target(fuzzers)
add_custom_target(samples)
foreach(source ${fuzz_sources})
  get_filename_component(name ${source} NAME_WE)
  if(PAXOSCOPE_FUZZ)
    set(target fuzz-${name})
    paxoscope_executable(${target} ${source})
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzzers ${target})
  elseif(PAXOSCOPE_SANITIZE)
    set(target sample-${name})
    paxoscope_executable(${target} ${source} fuzz/sample/main.cpp)
    add_dependencies(samples ${target})
  else()
    break()
  endif()
  target_link_libraries(${target} PRIVATE paxoscope_link)
  if(name STREQUAL "history")  # its reader is part of the command
    target_sources(${target} PRIVATE ${PROJECT_SOURCE_DIR}/scenarios/command/history_reader.cpp)
  elseif(name STREQUAL "servers")
    target_sources(${target} PRIVATE ${PROJECT_SOURCE_DIR}/core/node/files/records.cpp)
  elseif(name STREQUAL "resp")  # what real servers do with a client's bytes, without their sockets
    target_sources(${target} PRIVATE ${PROJECT_SOURCE_DIR}/core/node/clients/resp.cpp ${PROJECT_SOURCE_DIR}/core/node/clients/commands.cpp
                                     ${PROJECT_SOURCE_DIR}/core/node/clients/key_values.cpp)
  endif()
endforeach()

# Plays a journal for comparisons between platforms.
paxoscope_executable(replay replay/main.cpp)
target_link_libraries(replay PRIVATE paxoscope_scenarios)
