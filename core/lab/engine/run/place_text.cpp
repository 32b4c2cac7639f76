#include "engine/run/place_text.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "replica/subjects.h"
#include "view/describe_text.h"
#include "world/action_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Returns what has happened when the condition holds.
std::string landmark_text(const Condition& when, const ProtocolInfo* protocol) {
  const SubjectCatalogue* catalogue = protocol != nullptr ? protocol->subjects : nullptr;
  const std::string count = when.value > 1 ? concat(" (number ", when.value, ")") : "";
  if (when.kind == ConditionKind::campaign)
    return catalogue != nullptr && *catalogue->request_type != 0
               ? concat("a candidate has sent ", catalogue->request_type, count)
               : "a campaign has begun" + count;
  if (when.kind == ConditionKind::new_leader) return "a new leader has taken over" + count;
  if (when.kind == ConditionKind::configuration) return concat("configuration ", when.value, " has begun");
  if (when.state.kind == StateKind::chosen) return concat("a quorum has accepted ", when.state.text);
  if (when.state.kind == StateKind::committed)
    return concat(when.state.text, " is ", protocol != nullptr ? protocol->words.final : "decided");
  return concat(quote(format_condition(when)), " holds");
}

}  // namespace

std::string delay_text(TimeUs delay_us) {
  if (delay_us < 100'000) return action_text::decimal(delay_us, 1000, 3) + " ms";
  const TimeUs ms = (delay_us + 500) / 1000;
  return ms < 1000 ? concat(ms, " ms") : action_text::decimal(ms, 1000, 3) + " s";
}

std::string place_text(const ScenarioStep& step, const ProtocolInfo* protocol) {
  if (step.when.kind == ConditionKind::rest && step.at_us >= 0)
    return concat("at rest, ", delay_text(step.at_us), " into the run");
  if (step.when.kind == ConditionKind::rest)
    return step.after_us > 0 ? concat("at rest, at least ", delay_text(step.after_us), " later") : "at rest";
  if (step.when.kind != ConditionKind::none)
    return concat(step.then_us > 0 ? delay_text(step.then_us) + " after " : "when ",
                  landmark_text(step.when, protocol));
  if (step.at_us >= 0) return step.at_us == 0 ? "at the start" : "at " + delay_text(step.at_us);
  return step.after_us > 0 ? delay_text(step.after_us) + " later" : "at once";
}

std::string action_label(const Action& action, const std::vector<std::string>& names) {
  if (action.kind == ActionKind::propose)
    return concat("Propose ", action.text, " at ", server_name(names, action.a));
  std::string sentence = action_sentence(action, names);
  sentence.pop_back();
  return sentence;
}

std::string failure_sentence(const Action& action, const std::string& reason,
                             const std::vector<std::string>& names) {
  return concat("“", action_label(action, names), "” was not performed: ", reason, ".");
}

std::string failure_text(const PlacedActions& actions, const std::vector<std::string>& names) {
  const auto has_failed = [](const PlacedAction& one) { return !one.failure.empty() && !one.step.is_off; };
  const auto first = std::find_if(actions.begin(), actions.end(), has_failed);
  if (first == actions.end()) return {};
  const auto others = static_cast<uint64_t>(std::count_if(first + 1, actions.end(), has_failed));
  return concat(failure_sentence(first->action(), first->failure, names),
                others == 0
                    ? ""
                    : concat(" Nor ", others == 1 ? "was " : "were ", quantity(others, "later action"), "."));
}

}  // namespace paxoscope
