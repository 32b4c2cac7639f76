#include "analysis/experiment/odds_text.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

bool has_fixed_latency(const ScriptedExperiment& experiment) {
  const WorldConfig& world = experiment.scenario.world;
  for (const ServerId from : world.servers)
    for (const ServerId to : world.servers)
      if (const LatencyConfig latency = link_latency(world, from, to); latency.min_us == latency.max_us)
        return true;
  return std::any_of(experiment.actions.begin(), experiment.actions.end(), [](const PlacedAction& one) {
    return !one.step.actions.empty() && one.action().kind == ActionKind::set_latency;
  });
}

}  // namespace

std::string odds_headline(const Odds& odds, size_t question) {
  const StoryOutcome& asked = odds.questions()[question];
  const std::string answer = answer_sentence(asked, is_affirmed(asked), odds.experiment().phrases);
  const size_t step = odds.settling_step(question);
  if (step == 0) return answer + ", and that was not luck.";
  if (step == odds.steps().size()) return answer + ", but that is open until the end.";
  return concat(answer, ". That was luck until “", odds.steps()[step].label, "”.");
}

std::string odds_reason(const Odds& odds, size_t question) {
  const std::span<const StepOdds> counts = odds.counts(question);
  const size_t step = odds.settling_step(question);
  const auto share = [&](size_t position) {
    return concat(counts[position].same, " of ", counts[position].runs);
  };
  if (step == 0)
    return concat("From “", odds.steps()[0].label, "” on, ", share(0), " other futures end the same way.");
  const std::string first = concat("From the first step, ", share(0), " other futures end the same way");
  if (step == counts.size()) return concat(first, ", and from the last one ", share(step - 1), ".");
  return concat(first, ". From “", odds.steps()[step].label, "” on, ", share(step), " do.");
}

std::string odds_method(const Odds& odds, size_t question) {
  std::string text = "Each future has other message delays and timeouts, and the same later actions.";
  if (has_fixed_latency(odds.experiment()))
    text += concat(" Fixed latencies were varied by up to ", kAddedJitterPermille / 10, "%.");
  uint32_t incomplete = 0;
  for (const StepOdds& count : odds.counts(question)) incomplete = std::max(incomplete, count.incomplete);
  if (incomplete > 0)
    text += concat(" Up to ", quantity(incomplete, "future"),
                   " of a step could not perform one of these actions.");
  return text;
}

std::string change_text(const ChangeSearch& search, const FoundChange& change) {
  const ScriptedExperiment& experiment = search.experiment();
  return concat(answer_sentence(search.question(), !is_affirmed(search.question()), experiment.phrases),
                " if ", edit_text(change.edit, experiment), ".");
}

std::string change_evidence(const ChangeSearch& search, const FoundChange& change) {
  const std::string text = concat("It holds for this seed and ", change.changed, " of ", kChangeSeeds,
                                  " others, against ", search.changed_unedited(), " without the edit");
  if (change.failed_actions == 0) return text + ".";
  return concat(text, ". ", quantity(change.failed_actions, "later action"), " then cannot be performed.");
}

std::string search_summary(const ChangeSearch& search) {
  if (search.tried_edits() == 0 && !search.is_running()) return "This run has no action to edit.";
  std::string text;
  for (const size_t position : search.needless_actions())
    append_item(text, ", ", quoted_action(search.experiment(), position));
  if (!text.empty()) text = concat("Left out one at a time, these did not matter: ", text, ". ");
  const std::string tried = quantity(search.tried_edits(), "edit");
  text += search.changes().empty() ? concat("None of ", tried, " changed the answer reliably")
                                   : concat("The search played ", tried);
  std::string kinds;
  using Kind = ExperimentEdit::Kind;
  for (const auto& [kind, words] : {std::pair(Kind::leave_out, "an action left out"),
                                    {Kind::earlier, "one earlier"},
                                    {Kind::later, "one later"},
                                    {Kind::spare_link, "one link spared"},
                                    {Kind::cut_link, "one more link cut"},
                                    {Kind::crash, "one more crash"}})
    if (search.has_tried(kind)) append_item(kinds, ", ", words);
  text += kinds.empty() ? "." : concat(": ", kinds, ".");
  if (search.changes_by_chance())
    return text + " It tried no other kind, because most other seeds give the other answer anyway.";
  return text + (search.is_partial() ? " The run is too long to try every small edit." : "");
}

}  // namespace paxoscope
