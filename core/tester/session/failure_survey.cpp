#include "session/failure_survey.h"

#include "play/shrinker.h"

namespace paxoscope::testing {

bool FailureSurvey::add(uint64_t seed, const Outcome& outcome) {
  ++seeds;
  simulated_us += outcome.simulated_us;
  if (!outcome.failure) return false;
  ++failures;
  slow_failures += ends_at_limit(*outcome.failure) ? 1 : 0;
  for (Kind& kind : kinds) {
    if (!is_same_failure(kind.first, *outcome.failure)) continue;
    ++kind.seeds;
    return false;
  }
  kinds.push_back({.first = *outcome.failure, .first_seed = seed, .seeds = 1});
  return true;
}

bool ends_at_limit(const Failure& failure) {
  return failure.kind == FailureKind::hang || failure.kind == FailureKind::limit;
}

uint64_t survey_length(uint64_t played, uint64_t block) {
  const uint64_t at_least = played + block / 2;
  return (at_least + block - 1) / block * block;
}

}  // namespace paxoscope::testing
