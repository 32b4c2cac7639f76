#include "web/app/work.h"

#include <emscripten/bind.h>

#include "engine/debug/counterexample.h"
#include "exam/question_text.h"
#include "exam/sheets.h"
#include "engine/file/writer.h"
#include "engine/run/journal_text.h"
#include "engine/run/run_inputs.h"
#include "engine/run/search.h"
#include "ui/chrome/lms_package.h"
#include "web/values.h"

namespace paxoscope::web {
namespace {

using emscripten::val;

// --- in the Worker, which has one piece of work in its life

std::optional<exam::Drawer> drawer;
std::unique_ptr<Explorer> explorer;
std::unique_ptr<CounterexampleSearch> counterexample_search;

/// One more draw for the exam of this name: its next question as text, or nothing yet.
std::string draw_question(const std::string& id) {
  if (!drawer) drawer.emplace(exam::read_plan(id).value());
  return drawer->draw() ? exam::write_question(drawer->asked().back()) : "";
}

/// An HTML document to print. Students can ask for it during the exam `id`, so it contains none of that exam's questions.
std::string exam_sheets(const std::string& id, unsigned copies) { return exam::write_other_sheets(exam::read_plan(id).value(), copies); }

/// `order` is from search_in_worker() or find_counterexample_in_worker(). False: it does not lead to the page's moment.
bool begin_search(const val& order) {
  const auto text = [&](const char* key) { return order[key].as<std::string>(); };
  if (const val rules = order["rules"]; !rules.isUndefined()) {
    CounterexampleQuery query{text("protocol"), {}};
    for (unsigned i = 0; i < rules["length"].as<unsigned>(); ++i) query.switches_off.push_back(rules[i].as<std::string>());
    query.mode.textbook = order["textbook"].isTrue();
    const val choices = order["optimizations"];
    for (unsigned i = 0; !choices.isUndefined() && i < choices["length"].as<unsigned>(); ++i)
      query.mode.optimizations.push_back({choices[i]["id"].as<std::string>(), choices[i]["enabled"].isTrue()});
    counterexample_search = std::make_unique<CounterexampleSearch>(std::move(query));
    return true;
  }
  RunInputs inputs;
  inputs.protocol = text("protocol");
  inputs.seed = text("seed");
  inputs.off = text("off");
  inputs.journal = text("journal");
  const auto run = start_run(text("toml"), inputs);
  if (!run) return false;
  (*run)->seek(order["event"].as<unsigned>());
  if (hex16((*run)->state_hash()) == text("stateHash")) explorer = search_from(**run, text("claim")).value_or(nullptr);
  return explorer != nullptr;
}

/// Goes on for a few situations. False: the search is over.
bool search_on() { return counterexample_search ? counterexample_search->advance() : explorer->go_on(16); }

val counterexample_report(const CounterexampleProgress& progress) {
  val report = val::object();
  report.set("status", static_cast<unsigned>(progress.status));
  report.set("states", static_cast<unsigned>(progress.states));
  report.set("scenario", progress.scenario);
  report.set("seed", static_cast<unsigned>(progress.seed));
  report.set("bounds", progress.bounds);
  return report;
}

val search_report() {
  if (counterexample_search) return counterexample_report(counterexample_search->progress());
  const Exploration& result = explorer->result();
  std::vector<JournalEntry> path;
  for (const Action& action : result.path) path.push_back({path.size(), action});
  val report = val::object();
  report.set("end", static_cast<unsigned>(result.end));
  report.set("situations", static_cast<unsigned>(result.situations));
  report.set("path", format_journal(path));
  return report;
}

// --- on the page

/// Undefined: there is none yet. Null: the Worker has failed.
bool read_report(const val& report, Exploration& result) {
  if (report.isUndefined() || report.isNull()) return report.isUndefined();
  const auto path = parse_journal(report["path"].as<std::string>());
  if (!path) return false;
  result = {static_cast<ExploreEnd>(report["end"].as<unsigned>()), {}, report["situations"].as<unsigned>()};
  for (const JournalEntry& entry : *path) result.path.push_back(entry.action);
  return true;
}

/// Starts a Worker on `order`. It is stopped when the last copy of the result is destroyed.
std::shared_ptr<val> start_search_worker(const val& order) {
  return {new val(val::module_property("onSearch")(order)), [](val* ended) {
            (*ended)["stop"]();
            delete ended;
          }};
}

}  // namespace

ui::CounterexamplePoll find_counterexample_in_worker(const CounterexampleQuery& query) {
  const auto choice_value = [](const OptimizationChoice& choice) {
    val object = val::object();
    object.set("id", choice.id);
    object.set("enabled", choice.enabled);
    return object;
  };
  val order = val::object();
  order.set("protocol", query.protocol);
  order.set("rules", list(query.switches_off));
  order.set("textbook", query.mode.textbook);
  order.set("optimizations", list(query.mode.optimizations, choice_value));
  return [search = start_search_worker(order)](CounterexampleProgress& progress) {
    const val report = (*search)["report"];
    if (report.isUndefined() || report.isNull()) return report.isUndefined();
    progress = {static_cast<SearchStatus>(report["status"].as<unsigned>()), report["states"].as<unsigned>(),
                report["scenario"].as<std::string>(), report["seed"].as<unsigned>(), report["bounds"].as<std::string>()};
    return true;
  };
}

ui::SearchApart search_in_worker(const Run& run, const std::string& claim) {
  val order = val::object();
  order.set("toml", write_scenario(run.scenario()).value_or(""));
  order.set("protocol", run.options().protocol);
  order.set("seed", std::to_string(run.options().seed));
  order.set("off", switches_text(run.options().switches_off));
  order.set("journal", format_journal(run.journal()));
  order.set("event", static_cast<unsigned>(run.event()));
  order.set("stateHash", hex16(run.state_hash()));
  order.set("claim", claim);
  const std::shared_ptr<val> search = start_search_worker(order);
  return [search](Exploration& so_far) { return read_report((*search)["report"], so_far); };
}

EMSCRIPTEN_BINDINGS(paxoscope_work) {
  emscripten::function("drawQuestion", &draw_question);
  emscripten::function("examSheets", &exam_sheets);
  emscripten::function("useLmsPackage", &ui::use_lms_package);
  emscripten::function("beginSearch", &begin_search);
  emscripten::function("searchOn", &search_on);
  emscripten::function("searchReport", &search_report);
}

}  // namespace paxoscope::web
