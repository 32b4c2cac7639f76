# Turns the data into the C++ tables that core/lab compiles, and into the files that the page fetches.

# First the lessons, in the order in which they are taught; then what a newcomer to the lab should meet; then whatever else is there.
set(first_scenarios what-is-consensus replicated-state-machines majorities-and-quorums safety-liveness-flp cap-theorem
    raft-one-entry raft-leader-gone raft-two-candidates raft-five-logs raft-log-repair raft-figure-7 raft-figure-8
    raft-figure-8e raft-request-vote raft-state raft-slow-disk raft-full-disk raft-timing raft-figure-16 raft-read
    raft-return raft-one-way cloudflare-outage raft-lease raft-log-full
    paxos-one-value paxos-three-roles paxos-second-proposer paxos-highest-ballot paxos-lost-prepare paxos-three-hold paxos-duel
    paxos-one-prepare paxos-figure-8 paxos-quorum-sizes vr-view-change
    omni-sequence-paxos omni-ballots omni-election omni-silence omni-fate omni-links-fail omni-behind omni-chain
    omni-shadow-log omni-futures client-no omni-cleanup members-replace omni-migration
    register-first register-two-readers history-order sequential-consistency causal-consistency client-no-answer client-again
    logical-clocks vector-clocks total-order-broadcast two-generals failure-detectors
    members-three-to-five members-one-by-one
    break-votes break-disk break-longest break-quorums break-no
    two-phase-commit three-phase-commit
    fault-model byzantine-raft byzantine-quorums byzantine-equivocation byzantine-commit byzantine-replies byzantine-view-change
    byzantine-checkpoints byzantine-traitor
    compare-quorum-loss compare-constrained-election compare-chained compare-calm-takeover compare-three-to-five
    steady-replication leader-crash quorum-loss constrained-election chained snapshot three-regions
    replace-one named-leader remove-leader replace-majority replace-all grow-shrink donor-crash joiner-crash old-majority-down
    append-resolve lost-accept lost-decide cancelled resubmit acceptsync-five acceptsync-three own-future travelling-index
    duplicate-forward safe-retry chained-relay
    split-vote disruptive-server disruptive-server-prevote half-deaf-leader half-deaf-leader-checkquorum
    raft-quorum-loss-plain raft-quorum-loss-prevote raft-quorum-loss raft-constrained-election transfer figure-7 figure-8 vote-lost ack-lost
    raft-snapshot raft-replace-one
    bootstrap leader-leaves learner joint-crash one-step-change early-change
    follower-read stale-read lease-drift lease-late duplicate-command no-sessions
    register register-writers register-half-write register-inversion register-retry register-buffer register-quorums register-local-reads
    play-the-traitor)
paxoscope_glob(all_scenarios GLOB *.toml)
set(scenario_files "")
foreach(name ${first_scenarios})
  if(${CMAKE_CURRENT_SOURCE_DIR}/${name}.toml IN_LIST all_scenarios)
    list(APPEND scenario_files ${CMAKE_CURRENT_SOURCE_DIR}/${name}.toml)
  endif()
endforeach()
list(APPEND scenario_files ${all_scenarios})
list(REMOVE_DUPLICATES scenario_files)
set(PAXOSCOPE_SCENARIO_FILES ${scenario_files} PARENT_SCOPE)
set(generated ${PAXOSCOPE_GENERATED_DIR}/scenarios)
# The page's copy of the table, without most texts, and the files from which it fetches them.
set(PAXOSCOPE_PAGE_BUILTIN_SOURCE ${generated}/builtin_page.cpp PARENT_SCOPE)
set(PAXOSCOPE_PAGE_SCENARIOS ${generated}/scenarios.json ${generated}/released.json ${generated}/counterexamples.json PARENT_SCOPE)
# The list changes when a file is removed, which no timestamp would show.
paxoscope_glob(released_files GLOB released/*.toml)
file(CONFIGURE OUTPUT released-files.txt CONTENT "@released_files@" @ONLY)
add_custom_command(
  OUTPUT ${generated}/builtin.cpp ${generated}/builtin.h ${generated}/builtin_page.cpp ${generated}/scenarios.json ${generated}/released.json
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_scenarios.py ${generated} ${scenario_files}
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_scenarios.py ${scenario_files} ${released_files} ${CMAKE_CURRENT_BINARY_DIR}/released-files.txt
  COMMENT "Embedding scenarios" VERBATIM)

paxoscope_glob(counterexample_files GLOB broken/*.toml counterexamples/*.txt)
add_custom_command(
  OUTPUT ${generated}/known_counterexamples.cpp ${generated}/counterexamples.json
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_counterexamples.py ${generated}/known_counterexamples.cpp ${counterexample_files}
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_counterexamples.py ${counterexample_files}
  COMMENT "Embedding counterexamples" VERBATIM)

set(reference_files glossary.txt sheets.txt search-topics.txt)
list(TRANSFORM reference_files PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/teaching/reference/data/)
set(PAXOSCOPE_REFERENCE_FILES ${reference_files} PARENT_SCOPE)
add_custom_command(
  OUTPUT ${generated}/reference_files.cpp
  COMMAND ${PAXOSCOPE_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_reference.py ${generated}/reference_files.cpp ${reference_files}
  DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/cmake/embed_reference.py ${reference_files}
  COMMENT "Embedding the reference" VERBATIM)

add_custom_target(scenario-sources DEPENDS ${generated}/builtin.h ${generated}/counterexamples.json ${generated}/reference_files.cpp)
set(PAXOSCOPE_SCENARIO_SOURCES ${generated}/known_counterexamples.cpp ${generated}/reference_files.cpp ${generated}/builtin.cpp PARENT_SCOPE)
