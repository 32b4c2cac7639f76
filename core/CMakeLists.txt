# The library, a folder per room. node/ needs files and sockets, and the page has no use for the swarm.
file(GLOB sources CONFIGURE_DEPENDS *.cpp */*.cpp omnipaxos/*/*.cpp raft/*/*.cpp)
list(FILTER sources EXCLUDE REGEX "/core/(node|examples|tester)/")
if(EMSCRIPTEN)
  list(FILTER sources EXCLUDE REGEX "/core/(swarm|library)/")
endif()
# A protocol's view imports the protocol's namespace, so a unit has at most one such file, after all other protocols.
# The tables of protocols are in no unit, because a program may bring its own.
if(PAXOSCOPE_PUBLISHING)
  # These label and describe things, carry out the user's actions or check on request. That is little of a run's time, so the page
  # compiles them for size.
  paxoscope_join(sources core_text
    base/toml_document.cpp base/toml_words.cpp base/words.cpp
    check/acceptor_feasibility.cpp check/ballot_feasibility.cpp check/invariant_text.cpp check/log_feasibility.cpp check/slot_feasibility.cpp
    history/causal_consistency.cpp history/run_consistency.cpp history/sequential_consistency.cpp history/sequential_search.cpp
    kinds/atomic_commit.cpp kinds/single_value.cpp replica/configurations.cpp replica/protocol_words.cpp notation trace view
    world/action.cpp world/action_text.cpp world/connectivity.cpp world/describe.cpp world/describe_byzantine.cpp world/describe_clients.cpp
    world/describe_lives.cpp world/describe_names.cpp world/initial_logs.cpp world/lie_text.cpp world/mix.cpp world/narration.cpp world/optimizations.cpp
    world/state_changes.cpp world/step_facts.cpp world/toml_reader.cpp world/traitor_control.cpp world/world_actions.cpp world/world_config.cpp
    OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(sources core_protocol_text
    pbft/certificate_view.cpp pbft/lies.cpp pbft/message_view.cpp pbft/server_view.cpp
    two_phase_commit/three_phase_views.cpp two_phase_commit/views.cpp paxos/paxos_view.cpp
    OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(sources core_pbft pbft OPTIMIZE -O2)  # With -Os, it would lose more than a tenth of its speed.
  paxoscope_join(sources core_simulator base replica kinds check explore history world)
  paxoscope_join(sources core_single_value two_phase_commit paxos)
elseif(EMSCRIPTEN)
  paxoscope_join(sources core_simulator base replica view kinds trace check explore history notation world pbft two_phase_commit paxos)
else()
  # A server writes and decodes a trace's lines, but must not link the file reader, which needs the simulator's protocols.
  paxoscope_join(sources core_simulator check explore history notation swarm world
                 trace/etcd_events.cpp trace/event_list.cpp trace/trace_merge.cpp trace/trace_reader.cpp)
  paxoscope_join(sources core_library_trace library/replica_trace.cpp)  # Only a program that traces links it.
  paxoscope_join(sources core_base base replica view kinds library trace)
  paxoscope_join(sources core_other_protocols pbft two_phase_commit paxos)
endif()
# These instantiate members of class templates that the protocols' other views instantiate whole.
paxoscope_join(sources core_omnipaxos_text omnipaxos/omnipaxos_message_view.cpp OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
paxoscope_join(sources core_omnipaxos_explainer omnipaxos/explain OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
paxoscope_join(sources core_raft_text raft/raft_message_view.cpp OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
paxoscope_join(sources core_raft_explainer raft/explain OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
foreach(protocol quorum_register multipaxos vr omnipaxos raft)
  paxoscope_join(sources core_${protocol} ${protocol})
endforeach()
paxoscope_library(paxoscope_core ${sources})
if(PAXOSCOPE_PUBLISHING)
  # -Os still inlines the handlers' small helpers. -Oz would slow the simulator by a quarter.
  paxoscope_optimize(paxoscope_core -Os -finline-functions)
elseif(EMSCRIPTEN)
  paxoscope_small(paxoscope_core)
endif()
paxoscope_without_exceptions(paxoscope_core)
paxoscope_precompile(paxoscope_core replica/protocol_kind.h replica/replica.h view/observation.h)
target_link_libraries(paxoscope_core PUBLIC header_expected)
target_include_directories(paxoscope_core PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>)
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
  add_subdirectory(node)
endif()
if(TARGET paxoscope_node AND NOT PAXOSCOPE_PARTS STREQUAL "library")
  add_subdirectory(server_sim)
endif()
include(Library)
