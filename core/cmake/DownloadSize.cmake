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
    simulator/trace foundations/view
    foundations/base/toml_document.cpp foundations/base/toml_words.cpp foundations/base/words.cpp simulator/check/invariant_text.cpp
    simulator/history/causal_consistency.cpp simulator/history/run_consistency.cpp
    simulator/history/sequential_consistency.cpp simulator/history/sequential_search.cpp
    foundations/kinds/atomic_commit.cpp foundations/kinds/single_value.cpp
    foundations/replica/configurations.cpp foundations/replica/protocol_words.cpp
    simulator/world/action.cpp simulator/world/action_text.cpp simulator/world/connectivity.cpp simulator/world/describe.cpp
    simulator/world/describe_byzantine.cpp simulator/world/describe_clients.cpp simulator/world/describe_lives.cpp
    simulator/world/describe_names.cpp simulator/world/initial_logs.cpp simulator/world/lie_text.cpp simulator/world/mix.cpp
    simulator/world/narration.cpp simulator/world/optimizations.cpp simulator/world/state_changes.cpp simulator/world/step_facts.cpp
    simulator/world/toml_reader.cpp simulator/world/traitor_control.cpp simulator/world/world_actions.cpp simulator/world/world_config.cpp
    simulator/world/log_names.cpp
    OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(${variable} core_explainers protocols/multipaxos/explain protocols/pbft/explain protocols/quorum_register/explain
                 protocols/two_phase_commit/explain protocols/vr/explain OPTIMIZE ${PAXOSCOPE_FOR_SIZE})
  paxoscope_join(${variable} core_pbft protocols/pbft OPTIMIZE -O2)  # With -Os, it would lose more than a tenth of its speed.
  paxoscope_join(${variable} core_simulator foundations simulator)
  paxoscope_join(${variable} core_single_value protocols/two_phase_commit protocols/paxos)
endmacro()
