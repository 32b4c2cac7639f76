// Engine::progress: the verdict on progress as a plain JavaScript value.
#include "analysis/availability/progress_text.h"
#include "view/describe_text.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {

emscripten::val Engine::progress() {
  using emscripten::val;
  if (run() == nullptr) return val::undefined();
  const ProgressReport report = check_progress(run()->world());
  const ProgressText text = explain_progress(run()->simulation(), report);
  const RequestOutlook& requests = report.now;
  const Repair repair = report.needs_repair() ? find_repair(run()->world()) : Repair();
  const auto labels = [](ServerSet servers) {
    return list(servers_of(servers), [](ServerId id) { return val(server_label(id)); });
  };
  val object = val::object();
  object.set("verdict", std::string(verdict_id(report.verdict)));
  object.set("certain", report.is_certain);
  object.set("inconclusive", report.is_inconclusive);
  object.set("trial_us", static_cast<double>(report.idle.length_us));
  object.set("first_answer_us",
             requests.first_answer_us < 0 ? val::null() : val(static_cast<double>(requests.first_answer_us)));
  object.set("answering", labels(requests.answered));
  object.set("answering_later", labels(report.lasting().answered));
  object.set("text", text.verdict.text());
  object.set("history", text.verdict.history);
  object.set("forecast", text.verdict.forecast);
  object.set("requests", text.verdict.requests);
  object.set("network", text.network.text());
  object.set("beliefs", text.beliefs.text());
  object.set("causes", list(text.causes, [](const ProgressPart& cause) {
               val one = val::object();
               one.set("rule", cause.rule);
               one.set("text", cause.text());
               return one;
             }));
  const auto action_value = [](const Action& action) { return val(format_action(action)); };
  object.set("repair", list(repair.actions, action_value));
  object.set("repair_later", list(repair.later_actions, action_value));
  object.set("repair_gave_up", repair.gave_up);
  return object;
}

}  // namespace paxoscope::web
