# The library, paxoscope_core: the foundations, the protocols, the simulator, and the parts of embedding/ that need no server.
# README.md describes the groups. The page has no use for files, sockets or the fuzzer.
paxoscope_glob(sources GLOB_RECURSE foundations/*.cpp protocols/*.cpp simulator/*.cpp embedding/library/*.cpp)
list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/core/simulator/history/readers/")
# The OmniPaxos library writes files and keeps sessions with these parts of the server, so they are built here instead.
set(shared_server_sources configuration/file_logger.cpp host/state/session_table.cpp live/private_trace.cpp live/trace_file.cpp
                          platform/output_file.cpp)
list(TRANSFORM shared_server_sources PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/server/node/)
list(APPEND sources ${shared_server_sources})
if(EMSCRIPTEN)
  list(FILTER sources EXCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/core/(simulator/fuzzing|simulator/swarm|server|embedding)/")
endif()

# Only what reads JSON needs nlohmann-json. A library that is built without it has everything else, and still writes traces.
paxoscope_select(json_parser "${sources}" foundations/base/json_parser.cpp)
set(trace_decoder line_decoder.cpp unknown_names.cpp)
set(trace_reader etcd_events.cpp event_list.cpp misspelled_names.cpp trace_merge.cpp trace_reader.cpp)
list(TRANSFORM trace_decoder PREPEND simulator/trace/)
list(TRANSFORM trace_reader PREPEND simulator/trace/)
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
# protocols. The tables of protocols are in no unit, because a program may bring its own. A file that is not selected here, such as
# one of a new protocol, is compiled alone. Natively the foundations, the protocols and the simulator share no unit, so that each sees only its own roots.
set(small_protocols protocols/pbft protocols/two_phase_commit protocols/paxos)
set(subjects ${sources})  # They are joined apart, so that rewording a story recompiles no protocol.
list(FILTER subjects INCLUDE REGEX "${PAXOSCOPE_ROOT_REGEX}/core/protocols/.*/subjects\\.cpp$")
list(TRANSFORM subjects REPLACE "${PAXOSCOPE_ROOT_REGEX}/core/protocols/" protocols/)
paxoscope_join(sources core_subjects ${subjects})
if(PAXOSCOPE_PUBLISHING)
  paxoscope_join_core_for_download(sources)
elseif(EMSCRIPTEN)
  paxoscope_join(sources core_simulator foundations simulator ${small_protocols})
else()
  paxoscope_join(sources core_simulator simulator/check simulator/explore simulator/history simulator/swarm simulator/world)
  paxoscope_join(sources core_library_trace embedding/library/replica_trace.cpp)  # Only a program that traces links it.
  paxoscope_join(sources core_library embedding/library ${shared_server_sources})
  paxoscope_join(sources core_trace_writer simulator/trace)
  paxoscope_join(sources core_foundations foundations)
  paxoscope_join(sources core_other_protocols ${small_protocols})
endif()
foreach(protocol omnipaxos raft)
  # This file instantiates members of class templates that the protocol's other view instantiates whole.
  paxoscope_join(sources core_${protocol}_text protocols/${protocol}/adapter/${protocol}_message_view.cpp)
  paxoscope_join(sources core_${protocol}_explainer protocols/${protocol}/explain)
endforeach()
foreach(protocol quorum_register multipaxos vr omnipaxos raft)
  paxoscope_join(sources core_${protocol} protocols/${protocol})
endforeach()

paxoscope_roots_by_source(${sources})
paxoscope_library(paxoscope_core ${sources})
target_include_directories(paxoscope_core PRIVATE ${PAXOSCOPE_ROOTS_OF_foundations})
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
if(PAXOSCOPE_PARTS STREQUAL "library")
  include_directories(${PROJECT_SOURCE_DIR})  # for joined sources; a parent project must not see tests/ or ui/
else()
  target_include_directories(paxoscope_core PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<BUILD_INTERFACE:${PAXOSCOPE_GENERATED_DIR}>)
endif()

# Readers for recorded client histories. They need nlohmann-json, so they are not part of the installed library.
if(NOT PAXOSCOPE_PARTS STREQUAL "library")
  paxoscope_require_headers(header_json nlohmann-json nlohmann-json3-dev nlohmann_json)
  paxoscope_glob(reader_sources GLOB simulator/history/readers/*.cpp)
  paxoscope_join(reader_sources core_history_readers)
  paxoscope_library(paxoscope_history_readers ${reader_sources})
  set_target_properties(paxoscope_history_readers PROPERTIES EXCLUDE_FROM_ALL ON)
  target_include_directories(paxoscope_history_readers PRIVATE ${PAXOSCOPE_ROOTS_OF_simulator})
  target_link_libraries(paxoscope_history_readers PUBLIC paxoscope_core PRIVATE header_json)
  if(EMSCRIPTEN)
    paxoscope_small(paxoscope_history_readers)
  endif()
endif()

if(NOT EMSCRIPTEN AND NOT PAXOSCOPE_FUZZ)
  # test_storage() catches what the user's storage throws. Only a program that calls it links it.
  paxoscope_glob(storage_test_sources GLOB embedding/testing/storage/*.cpp)
  paxoscope_join(storage_test_sources core_storage_test)
  paxoscope_roots_by_source(${storage_test_sources})
  target_sources(paxoscope_core PRIVATE ${storage_test_sources})
  set_source_files_properties(${storage_test_sources} PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)
  add_subdirectory(server/node)
endif()
if(TARGET paxoscope_node)
  add_subdirectory(server/node_simulation)
  add_subdirectory(embedding/testing/simulation)
endif()
include(Library)
