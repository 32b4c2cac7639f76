// Engine::progress: the verdict on progress as a plain JavaScript value.
#include "scenarios/availability/progress_text.h"
#include "view/describe_text.h"
#include "web/engine.h"
#include "web/values.h"

namespace paxoscope::web {

emscripten::val Engine::progress() {
  using emscripten::val;
  if (run() == nullptr) return val::undefined();
  const ProgressReport report = check_progress(run()->world());
  const ProgressText text = explain_progress(run()->simulation(), report);
  const TrialOutcome& outcome = report.outcome;
  const std::optional<Repair> repair = report.needs_repair() ? find_repair(run()->world()) : std::nullopt;
  val object = val::object();
  object.set("verdict", std::string(verdict_id(outcome.verdict)));
  object.set("certain", report.is_certain);
  object.set("trial_us", static_cast<double>(outcome.length_us));
  object.set("first_answer_us",
             outcome.first_answer_us < 0 ? val::null() : val(static_cast<double>(outcome.first_answer_us)));
  object.set("answering",
             list(servers_of(outcome.answering), [](ServerId id) { return val(server_label(id)); }));
  object.set("text", text.verdict.text());
  object.set("network", text.network.text());
  object.set("beliefs", text.beliefs.text());
  object.set("causes", list(text.causes, [](const ProgressPart& cause) {
               val one = val::object();
               one.set("rule", cause.rule);
               one.set("text", cause.text());
               return one;
             }));
  object.set("repair", list(repair.value_or(Repair()).actions,
                            [](const Action& action) { return val(format_action(action)); }));
  return object;
}

}  // namespace paxoscope::web
