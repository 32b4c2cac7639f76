# The library; README.md describes its directories. The page has no use for files, sockets or the fuzzer.
file(GLOB sources CONFIGURE_DEPENDS *.cpp */*.cpp */explain/*.cpp notation/*/*.cpp omnipaxos/*/*.cpp raft/*/*.cpp)
list(FILTER sources EXCLUDE REGEX "/core/(node|examples|tester)/")
if(EMSCRIPTEN)
  list(FILTER sources EXCLUDE REGEX "/core/(fuzzing|swarm|library)/")
endif()

# Only what reads JSON needs nlohmann-json. A library that is built without it has everything else, and still writes traces.
paxoscope_select(json_parser "${sources}" base/json_parser.cpp)
set(trace_decoder trace/line_decoder.cpp trace/unknown_names.cpp)
set(trace_reader trace/etcd_events.cpp trace/event_list.cpp trace/misspelled_names.cpp trace/trace_merge.cpp trace/trace_reader.cpp)
list(REMOVE_ITEM sources ${json_parser})
if(NOT TARGET header_json)
  paxoscope_select(json_readers "${sources}" ${trace_decoder} ${trace_reader})
  list(REMOVE_ITEM sources ${json_readers})
elseif(NOT EMSCRIPTEN)
  # A server decodes a trace's lines, but must not link the file reader, which needs the simulator's protocols.
  paxoscope_join(sources core_trace_decoder ${trace_decoder})
  paxoscope_join(sources core_trace_reader ${trace_reader})
endif()

# The translation units. A protocol's view imports the protocol's namespace, so a unit has at most one such file, after all other
# protocols. The tables of protocols are in no unit, because a program may bring its own.
if(PAXOSCOPE_PUBLISHING)
  paxoscope_join_core_for_download(sources)
elseif(EMSCRIPTEN)
  paxoscope_join(sources core_simulator base replica view kinds trace check explore history notation world pbft two_phase_commit paxos)
else()
  paxoscope_join(sources core_simulator check explore history notation swarm world)
  paxoscope_join(sources core_library_trace library/replica_trace.cpp)  # Only a program that traces links it.
  paxoscope_join(sources core_base base replica view kinds library trace)
  paxoscope_join(sources core_other_protocols pbft two_phase_commit paxos)
endif()
foreach(protocol omnipaxos raft)
  # This file instantiates members of class templates that the protocol's other view instantiates whole.
  paxoscope_join(sources core_${protocol}_text ${protocol}/adapter/${protocol}_message_view.cpp)
  paxoscope_join(sources core_${protocol}_explainer ${protocol}/explain)
endforeach()
foreach(protocol quorum_register multipaxos vr omnipaxos raft)
  paxoscope_join(sources core_${protocol} ${protocol})
endforeach()

paxoscope_library(paxoscope_core ${sources})
paxoscope_shrink_core(paxoscope_core)
paxoscope_without_exceptions(paxoscope_core)
paxoscope_precompile(paxoscope_core replica/protocol_kind.h replica/replica.h view/observation.h)
target_link_libraries(paxoscope_core PUBLIC header_expected)
if(TARGET header_json)
  target_sources(paxoscope_core PRIVATE ${json_parser})
  target_link_libraries(paxoscope_core PRIVATE $<BUILD_INTERFACE:header_json>)
  if(NOT EMSCRIPTEN)
    # The linker may give this file's copy of the library's inline functions to a program that catches their exceptions.
    # -O3 inlines the lexer's work for each byte.
    set_source_files_properties(${json_parser} PROPERTIES SKIP_PRECOMPILE_HEADERS ON
                                COMPILE_OPTIONS "-fexceptions;$<$<BOOL:${PAXOSCOPE_TUNED}>:-O3>")
  endif()
endif()
if(PROJECT_IS_TOP_LEVEL)  # A parent project gets the include tree instead; see cmake/Library.cmake.
  target_include_directories(paxoscope_core PUBLIC "$<BUILD_INTERFACE:${PAXOSCOPE_INCLUDE_ROOTS}>")
endif()
if(PAXOSCOPE_PARTS STREQUAL "library")
  include_directories(${PROJECT_SOURCE_DIR})  # for joined sources; a parent project must not see tests/ or ui/
else()
  target_include_directories(paxoscope_core PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<BUILD_INTERFACE:${PAXOSCOPE_GENERATED_DIR}>)
endif()

# Readers for recorded client histories. They need nlohmann-json, so they are not part of the installed library.
if(NOT PAXOSCOPE_PARTS STREQUAL "library")
  paxoscope_require_headers(header_json nlohmann-json nlohmann-json3-dev nlohmann_json)
  file(GLOB reader_sources CONFIGURE_DEPENDS history/readers/*.cpp)
  paxoscope_join(reader_sources core_history_readers)
  paxoscope_library(paxoscope_history_readers ${reader_sources})
  set_target_properties(paxoscope_history_readers PROPERTIES EXCLUDE_FROM_ALL ON)
  target_link_libraries(paxoscope_history_readers PUBLIC paxoscope_core PRIVATE header_json)
  if(EMSCRIPTEN)
    paxoscope_small(paxoscope_history_readers)
  endif()
endif()

if(NOT EMSCRIPTEN AND NOT PAXOSCOPE_FUZZ)
  # test_storage() catches what the user's storage throws. Only a program that calls it links it.
  file(GLOB storage_test_sources CONFIGURE_DEPENDS testing/storage/*.cpp)
  paxoscope_join(storage_test_sources core_storage_test)
  target_sources(paxoscope_core PRIVATE ${storage_test_sources})
  set_source_files_properties(${storage_test_sources} PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)
  add_subdirectory(node)
endif()
if(TARGET paxoscope_node)
  add_subdirectory(server_sim)
  add_subdirectory(testing/simulation)
endif()
include(Library)
