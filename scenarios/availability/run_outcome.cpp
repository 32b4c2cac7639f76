#include "scenarios/availability/run_outcome.h"

#include "scenarios/availability/progress_trial.h"

namespace paxoscope {

RunOutcome outcome_of(ProgressVerdict final_verdict) {
  if (final_verdict == ProgressVerdict::stuck) return RunOutcome::stuck;
  return final_verdict == ProgressVerdict::unstable ? RunOutcome::unstable : RunOutcome::recovers;
}

const char* run_outcome_id(RunOutcome outcome) {
  constexpr const char* kIds[] = {"recovers", "unstable", "stuck", "unsafe"};
  return kIds[static_cast<size_t>(outcome)];
}

const char* run_outcome_name(RunOutcome outcome) {
  constexpr const char* kNames[] = {"Recovers", "Leaders keep changing", "Stuck", "Violates safety"};
  return kNames[static_cast<size_t>(outcome)];
}

}  // namespace paxoscope
