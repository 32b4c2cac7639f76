# Makes the published site small. A setting belongs here only if it saves about 1% of the download, or keeps the simulator fast.
# web/docs/performance.md has the sizes.
if(PAXOSCOPE_PUBLISHING AND EMSCRIPTEN_VERSION VERSION_LESS 4)
  # WebAssembly's calling convention copies each string_view and point to the stack twice. The linker sees every caller, and
  # passes their fields as numbers instead. It must not inline: the units have done that, and more of it compresses worse.
  # Without -flto among its options, it uses the ordinary system libraries.
  add_compile_options(-flto)
  add_link_options(-Wl,-mllvm,-inline-threshold=-20000)
endif()

# Optimizes the library for the page. -Os still inlines the handlers' small helpers, and -Oz would slow the simulator by a quarter.
function(paxoscope_shrink_core target)
  if(PAXOSCOPE_PUBLISHING)
    paxoscope_optimize(${target} -Os -finline-functions)
  elseif(EMSCRIPTEN)
    paxoscope_small(${target})
  endif()
endfunction()

# Joins the library's sources in the list `variable` into the published site's units, except those of the larger protocols.
macro(paxoscope_join_core_for_download variable)
  # These label and describe things, carry out the user's actions or check on request. That is little of a run's time, so they get -Oz.
  paxoscope_join(${variable} core_text
    notation trace view
    base/toml_document.cpp base/toml_words.cpp base/words.cpp
    check/acceptor_feasibility.cpp check/ballot_feasibility.cpp check/invariant_text.cpp check/log_feasibility.cpp check/slot_feasibility.cpp
    history/causal_consistency.cpp history/run_consistency.cpp history/sequential_consistency.cpp history/sequential_search.cpp
    kinds/atomic_commit.cpp kinds/single_value.cpp replica/configurations.cpp replica/protocol_words.cpp
    world/action.cpp world/action_text.cpp world/connectivity.cpp world/describe.cpp world/describe_byzantine.cpp world/describe_clients.cpp
    world/describe_lives.cpp world/describe_names.cpp world/initial_logs.cpp world/lie_text.cpp world/mix.cpp world/narration.cpp world/optimizations.cpp
    world/state_changes.cpp world/step_facts.cpp world/toml_reader.cpp world/traitor_control.cpp world/world_actions.cpp world/world_config.cpp
    OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(${variable} core_explainers multipaxos/explain pbft/explain quorum_register/explain two_phase_commit/explain vr/explain
                 OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(${variable} core_pbft pbft OPTIMIZE -O2)  # With -Os, it would lose more than a tenth of its speed.
  paxoscope_join(${variable} core_simulator base replica kinds check explore history world)
  paxoscope_join(${variable} core_single_value two_phase_commit paxos)
endmacro()
