#include "analysis/availability/run_outcome.h"

namespace paxoscope {

const char* run_outcome_id(RunOutcome outcome) {
  constexpr const char* kIds[] = {"recovers", "unstable", "stuck", "unsafe"};
  return kIds[static_cast<size_t>(outcome)];
}

const char* run_outcome_name(RunOutcome outcome) {
  constexpr const char* kNames[] = {"Recovers", "Leaders keep changing", "Stuck", "Violates safety"};
  return kNames[static_cast<size_t>(outcome)];
}

}  // namespace paxoscope
