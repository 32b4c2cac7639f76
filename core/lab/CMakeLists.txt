# The lab and ../teaching. They are one library, because the page compiles them as one unit.
paxoscope_thin_archives()
include_directories(${PAXOSCOPE_ROOTS_OF_lab})

set(unicode_tables ${PAXOSCOPE_GENERATED_DIR}/grading/unicode_tables.h)
set(unicode_script ${PROJECT_SOURCE_DIR}/core/teaching/grading/write_unicode_tables.py)
add_custom_command(OUTPUT ${unicode_tables} COMMAND ${PAXOSCOPE_PYTHON} ${unicode_script} ${unicode_tables} DEPENDS ${unicode_script}
                   COMMENT "Writing the Unicode tables" VERBATIM)
add_custom_target(unicode-tables DEPENDS ${unicode_tables})

# These come first in their unit, because the engine's declarations would make some of their calls ambiguous.
paxoscope_glob(sources GLOB_RECURSE feasibility/*.cpp notation/*.cpp)
paxoscope_glob(all_sources GLOB_RECURSE *.cpp ../teaching/*.cpp)
list(APPEND sources ${all_sources})
list(REMOVE_DUPLICATES sources)
list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/core/lab/engine/(history_picture|link)/")  # These two are libraries of their own.
if(EMSCRIPTEN)  # Only the native programs use these.
  list(FILTER sources EXCLUDE REGEX "/(atlas/atlas|debug/condition_finder|debug/reload|debug/source_lines|debug/source_outline|export/etcd_[a-z]+|work/work_directory)\\.cpp$")
endif()
list(APPEND sources ${CMAKE_CURRENT_SOURCE_DIR}/engine/link/url_text.cpp)  # The page needs base64url for assignments, but not the rest of link/.
if(PAXOSCOPE_PUBLISHING)
  # These record or measure every event of a run, or search, so the page does not compile them for size alone.
  paxoscope_join(sources lab_each_event analysis/benchmarks engine/run/run_state.cpp engine/run/timeline_builder.cpp OPTIMIZE -O2)
  paxoscope_join(sources lab_leader_search feasibility/leader_search.cpp OPTIMIZE -Os -finline-functions)
endif()
if(NOT EMSCRIPTEN)  # These are outside the simulator's inner loop, so their time to compile matters more than their speed.
  paxoscope_join(sources teaching ../teaching engine/export OPTIMIZE -O1)
endif()
paxoscope_join(sources lab)
paxoscope_roots_by_source(${sources})
paxoscope_library(paxoscope_lab ${sources} ${PAXOSCOPE_SCENARIO_SOURCES})
# The table of the reference's files is generated, but belongs to teaching.
set_property(SOURCE ${PAXOSCOPE_SCENARIO_SOURCES} PROPERTY INCLUDE_DIRECTORIES ${PAXOSCOPE_ROOTS_OF_teaching})
add_dependencies(paxoscope_lab scenario-sources unicode-tables)
paxoscope_without_exceptions(paxoscope_lab)
paxoscope_precompile(paxoscope_lab engine/run/simulation.h)
target_link_libraries(paxoscope_lab PUBLIC paxoscope_core header_json)

# The picture of a recorded client history. Built only for the programs that link it.
paxoscope_glob(history_sources GLOB engine/history_picture/*.cpp)
paxoscope_join(history_sources lab_history_picture)
paxoscope_library(paxoscope_histories ${history_sources})
set_target_properties(paxoscope_histories PROPERTIES EXCLUDE_FROM_ALL ON)
target_link_libraries(paxoscope_histories PUBLIC paxoscope_lab paxoscope_history_readers)

if(EMSCRIPTEN)
  paxoscope_small(paxoscope_lab paxoscope_histories)  # not natively, where `paxoscope bench` would lose a tenth
  return()
endif()
find_package(Threads REQUIRED)
target_link_libraries(paxoscope_lab PUBLIC Threads::Threads)

# Permalinks, which the page reads and writes in JavaScript.
find_package(ZLIB QUIET)
if(NOT ZLIB_FOUND)
  message(FATAL_ERROR "zlib was not found. Install zlib1g-dev (apt) or zlib (conda-forge).")
endif()
paxoscope_glob(link_sources GLOB engine/link/*.cpp)
list(FILTER link_sources EXCLUDE REGEX "/url_text\\.cpp$")
paxoscope_join(link_sources lab_link)
paxoscope_library(paxoscope_link ${link_sources})
target_link_libraries(paxoscope_link PUBLIC paxoscope_lab PRIVATE ZLIB::ZLIB)
