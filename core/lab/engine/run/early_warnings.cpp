#include "engine/run/early_warnings.h"

#include <algorithm>

#include "check/checker.h"

namespace paxoscope {

bool passes_early_warnings(const Scenario& scenario) {
  bool expects_more = false;
  for (const Expectation& expectation : scenario.expectations) {
    if (expectation.kind != Expectation::Kind::violated) continue;
    if (is_early_warning(expectation.name)) return false;
    expects_more = expects_more || !expectation.name.empty() || scenario.expectations.size() > 1;
  }
  return expects_more;
}

const Violation& main_violation(const Scenario& scenario, const std::vector<Violation>& violations) {
  const auto later = std::find_if(violations.begin(), violations.end(),
                                  [](const Violation& one) { return !is_early_warning(one.check); });
  return later != violations.end() && passes_early_warnings(scenario) ? *later : violations.front();
}

}  // namespace paxoscope
