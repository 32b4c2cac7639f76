// Plays one case against the program under test.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checks/checks.h"
#include "model/cluster.h"
#include "model/failure.h"
#include "model/recognizer.h"
#include "play/test_case.h"

namespace paxoscope::testing {

/// A run that sends more messages than this is stopped, because the transcript keeps them all.
inline constexpr size_t kMaxMessages = 200'000;

/// Stands for the check of progress in Subject::skipped_checks.
inline constexpr std::string_view kStallCheck = "stall";

/// The program under test, and how it is judged.
struct Subject {
  ClusterFactory make_cluster;
  Recognizer recognizer = {};
  std::vector<std::string> skipped_checks = {};
  FrontEnd front_end = {};
  /// Is asked again and again during a run, which ends with an error once it holds. It may be null.
  std::function<bool()> cancelled = {};
};

struct Outcome {
  std::optional<Failure> failure =
      {};  ///< The first one. The transcript ends with the instant at which it showed.
  Transcript transcript = {};
  Coverage coverage = {};
  TimeUs simulated_us = 0;
  TimeUs lag_us = 0;  ///< The part of `simulated_us` in which the servers waited for a processor.
  /// The faults that took effect: each cut, crash, lost or late message, and standing rule of a schedule.
  uint32_t faults = 0;
  std::vector<MessageFault> message_faults = {};  ///< Those among them that affected a single message.
  uint32_t strikes = 0;                           ///< How many the schedule began.
  bool schedule_completed = false;                ///< One of them reached its last step.
  /// The servers made no progress, but the machine was too busy to tell a stall from slowness.
  bool inconclusive = false;
  bool slowed_service = false;  ///< A service was slow to receive its entries.
};

/// Injects the case's faults, then repairs everything and waits for the progress that workload.h describes.
/// An error means that the test itself could not run.
Result<Outcome> play_case(const TestCase& test_case, const Subject& subject);

/// Returns a hash of a run's events and messages, to tell whether it repeats exactly. It leaves out the text
/// of prints, which may contain memory addresses.
uint64_t fingerprint(const Transcript& transcript);

}  // namespace paxoscope::testing
