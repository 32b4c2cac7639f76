// How a run ends, as comparisons, experiments, the table and the atlas report it.
#pragma once

#include <cstddef>
#include <cstdint>

namespace paxoscope {

enum class ProgressVerdict : uint8_t;  // progress_check.h

/// Ordered from best to worst. The first three are the verdict on progress at the run's last event.
enum class RunOutcome : uint8_t {
  recovers,
  unstable,
  stuck,
  unsafe,  ///< An invariant was violated.
};
inline constexpr size_t kRunOutcomeCount = 4;

/// Returns the enumerator's name, as JSON, CSV and JavaScript spell it.
const char* run_outcome_id(RunOutcome outcome);
/// Returns "Leaders keep changing", for example.
const char* run_outcome_name(RunOutcome outcome);

/// Replaces the downtime of a stuck run, which has no end.
inline constexpr char kStillDown[] = "still down";

}  // namespace paxoscope
