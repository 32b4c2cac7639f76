#include "ui/cli/reports/run_progress.h"

#include "analysis/availability/progress_text.h"
#include "base/text.h"

namespace paxoscope::command {
namespace {

Json labels_json(ServerSet servers) {
  Json labels = Json::array();
  for (const ServerId id : servers_in(servers)) labels.push_back(server_label(id));
  return labels;
}

}  // namespace

std::vector<std::string> progress_lines(const Simulation& simulation) {
  const World& world = simulation.state().world;
  const ProgressReport report = check_progress(world);
  const ProgressText text = explain_progress(simulation, report);
  std::vector<std::string> lines = {
      concat("  progress: ", verdict_id(report.verdict), ". ", text.verdict.text())};
  if (!report.needs_repair()) return lines;
  lines.push_back("    network: " + text.network.text());
  if (!text.beliefs.headline.empty()) lines.push_back("    beliefs: " + text.beliefs.text());
  for (const ProgressPart& cause : text.causes)
    lines.push_back(concat("    ", cause.rule.empty() ? "cause" : "rule " + cause.rule, ": ", cause.text()));
  lines.push_back("    repair: " + repair_sentences(find_repair(world), world.config().names));
  return lines;
}

Json progress_json(const Simulation& simulation) {
  const World& world = simulation.state().world;
  const ProgressReport report = check_progress(world);
  const ProgressText text = explain_progress(simulation, report);
  const RequestOutlook& requests = report.now;
  Json json;
  json["verdict"] = verdict_id(report.verdict);
  json["certain"] = report.is_certain;
  json["inconclusive"] = report.is_inconclusive;
  json["trial_us"] = report.idle.length_us;
  json["first_answer_us"] = requests.first_answer_us < 0 ? Json() : Json(requests.first_answer_us);
  json["answering"] = labels_json(requests.answered);
  json["answering_later"] = labels_json(report.lasting().answered);
  json["text"] = text.verdict.text();
  json["history"] = text.verdict.history;
  json["forecast"] = text.verdict.forecast;
  json["requests"] = text.verdict.requests;
  json["network"] = text.network.text();
  json["beliefs"] = text.beliefs.text();
  json["causes"] = Json::array();
  for (const ProgressPart& cause : text.causes)
    json["causes"].push_back(Json{{"rule", cause.rule}, {"text", cause.text()}});
  json["repair"] = Json::array();
  const Repair repair = report.needs_repair() ? find_repair(world) : Repair();
  for (const Action& action : repair.actions) json["repair"].push_back(format_action(action));
  json["repair_later"] = Json::array();
  for (const Action& action : repair.later_actions) json["repair_later"].push_back(format_action(action));
  json["repair_gave_up"] = repair.gave_up;
  return json;
}

}  // namespace paxoscope::command
