// The test cases that record_formats.cpp saves with a release's code, and that a later version must read
// back. Every key has a value of its own, so that a lost or misread one shows.
#pragma once

#include "play/case_file.h"

namespace paxoscope::testing {

/// Returns a case of a lab solution, with the keys of format 1.
inline SavedCase sample_lab_case() {
  return {.program = "/home/zoë/\"lab\"/src/raft1",
          .found_by_seed = UINT64_MAX,
          .check = "ack-kept",
          .skipped_checks = {"stall", "one-vote"},
          .field_names = {"prevlogindex=Before"},
          .test_case = {.seed = 17,
                        .part = Part::persist,
                        .servers = 5,
                        .election_timeout_us = 450'000,
                        .faults_until_us = 6'000'000,
                        .max_latency_us = 27'000,
                        .loss_permille = 100,
                        .late_permille = 30,
                        .command_interval_us = 80'000,
                        .max_commands = 40,
                        .snapshot_every = 10,
                        .service_delay_us = 2'000,
                        .schedule = "late-append",
                        .strikes = 2,
                        .faults = {{FaultKind::isolate, 0, 100'000, 11'000},
                                   {FaultKind::partition, 1, 200'000, 12'000},
                                   {FaultKind::cut_incoming, 2, 300'000, 13'000},
                                   {FaultKind::cut_outgoing, 3, 400'000, 14'000},
                                   {FaultKind::cut_link, 4, 500'000, 15'000},
                                   {FaultKind::crash, 1, 600'000, 16'000},
                                   {FaultKind::crash_all, 0, 700'000, 17'000}},
                        .message_faults = {{1, 3, 17, 0}, {3, 2, 1, 640'000}}}};
}

/// Returns a case of a Maelstrom node, with the keys that format 2 added.
inline SavedCase sample_node_case() {
  SavedCase saved = sample_lab_case();
  saved.command = {"python3", "my raft.py"};
  saved.restarts = true;
  saved.real_time = true;
  saved.test_case.part = Part::store;
  saved.test_case.duplicate_permille = 50;
  saved.test_case.init_delay_us = 70'000;
  saved.test_case.message_faults.push_back({2, 5, 4, 90'000, true});
  return saved;
}

/// Returns a case of a key/value lab, with the keys that format 3 added.
inline SavedCase sample_key_value_case() {
  SavedCase saved = sample_lab_case();
  saved.program = "src/kvraft1";
  saved.architecture = "arm64";
  saved.go_version = "go1.26.3";
  saved.test_case.schedule = "submit-during-replay";
  saved.test_case.speeds_up = true;
  return saved;
}

}  // namespace paxoscope::testing
