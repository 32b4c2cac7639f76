#include "engine/run/mark_labels.h"

#include "base/assert.h"
#include "world/describe_names.h"

namespace paxoscope {

std::string mark_label(const Simulation& simulation, const MarkRecord& mark,
                       const std::vector<std::string>& names) {
  PAXO_ASSERT(mark.kind == MarkKind::action || mark.kind == MarkKind::violation);
  if (mark.kind == MarkKind::action) {
    for (const PerformedAction& performed : simulation.performed_actions())
      if (performed.event == mark.event && performed.action) return describe_action(*performed.action, names);
    return mark.label;
  }
  const RunState& state = simulation.last_state();
  const std::vector<Violation> own = state.checker.named_violations(state.world.config().names);
  for (size_t i = 0; i < own.size(); ++i)
    if (own[i].text == mark.label) return state.checker.named_violations(names)[i].text;
  return mark.label;
}

}  // namespace paxoscope
