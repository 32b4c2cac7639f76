#include "ui/cli/reports/run_progress.h"

#include "base/text.h"
#include "scenarios/availability/progress_text.h"

namespace paxoscope::command {

std::vector<std::string> progress_lines(const Simulation& simulation) {
  const World& world = simulation.state().world;
  const ProgressReport report = check_progress(world);
  const ProgressText text = explain_progress(simulation, report);
  std::vector<std::string> lines = {
      concat("  progress: ", verdict_id(report.outcome.verdict), ". ", text.verdict.text())};
  if (!report.needs_repair()) return lines;
  lines.push_back("    network: " + text.network.text());
  if (!text.beliefs.headline.empty()) lines.push_back("    beliefs: " + text.beliefs.text());
  for (const ProgressPart& cause : text.causes)
    lines.push_back(concat("    ", cause.rule.empty() ? "cause" : "rule " + cause.rule, ": ", cause.text()));
  if (const std::optional<Repair> repair = find_repair(world)) {
    const ProgressPart part = describe_repair(*repair, world.config().names);
    lines.push_back(concat("    repair: ", part.headline, ". ", part.detail));
  }
  return lines;
}

Json progress_json(const Simulation& simulation) {
  const World& world = simulation.state().world;
  const ProgressReport report = check_progress(world);
  const ProgressText text = explain_progress(simulation, report);
  const TrialOutcome& outcome = report.outcome;
  Json json;
  json["verdict"] = verdict_id(outcome.verdict);
  json["certain"] = report.is_certain;
  json["trial_us"] = outcome.length_us;
  json["first_answer_us"] = outcome.first_answer_us < 0 ? Json() : Json(outcome.first_answer_us);
  json["answering"] = Json::array();
  for (const ServerId id : servers_in(outcome.answering)) json["answering"].push_back(server_label(id));
  json["text"] = text.verdict.text();
  json["network"] = text.network.text();
  json["beliefs"] = text.beliefs.text();
  json["causes"] = Json::array();
  for (const ProgressPart& cause : text.causes)
    json["causes"].push_back(Json{{"rule", cause.rule}, {"text", cause.text()}});
  json["repair"] = Json::array();
  if (const std::optional<Repair> repair = report.needs_repair() ? find_repair(world) : std::nullopt)
    for (const Action& action : repair->actions) json["repair"].push_back(format_action(action));
  return json;
}

}  // namespace paxoscope::command
