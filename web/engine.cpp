#include "web/engine.h"
#include "engine/debug/breakpoints.h"
#include "engine/run/pending.h"

#include <algorithm>
#include <cmath>

#include "base/hash.h"
#include "base/text.h"
#include "engine/file/server_marks.h"
#include "engine/file/typed_command.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "engine/run/journal_text.h"
#include "engine/run/run_inputs.h"
#include "web/values.h"

namespace paxoscope::web {
namespace {

using emscripten::val;

constexpr char kNoRun[] = "No scenario is loaded.";
constexpr double kLargestWhole = 9007199254740991.0;  // 2^53 - 1

class OwnRun : public RunPlace {
 public:
  Run* run() override { return run_.get(); }
  void put(std::unique_ptr<Run> run) override { run_ = std::move(run); }

 private:
  std::unique_ptr<Run> run_;
};

std::string text_of(const val& options, const char* name) {
  const val value = options[name];
  return value.isString() ? value.as<std::string>() : std::string();
}

/// Of what no option of a run changes.
uint64_t script_of(const Scenario& scenario) {
  Hasher hasher;
  hasher.add(scenario.id, scenario.title);
  if (scenario.world.textbook) hasher.add(std::string("textbook"));  // Tells the two editions of a lesson apart.
  if (!scenario.edited_source.empty()) hasher.add(scenario.edited_source);
  for (const ScenarioStep& step : scenario.steps) hasher.add(named_label(step.title, scenario.world.names));
  return hasher.value();
}

bool is_whole(double number) { return number >= 0 && number <= kLargestWhole && std::floor(number) == number; }

Result<std::unique_ptr<Run>> start(const std::string& toml, const val& options) {
  RunInputs inputs;
  inputs.name = text_of(options, "name");
  inputs.protocol = text_of(options, "protocol");
  inputs.seed = text_of(options, "seed");
  inputs.off = text_of(options, "off");
  inputs.journal = text_of(options, "journal");
  inputs.right = text_of(options, "right");
  inputs.right_seed = text_of(options, "rightSeed");
  inputs.right_off = text_of(options, "rightOff");
  const val servers = options["servers"];
  if (servers.isNumber()) {
    const double count = servers.as<double>();
    if (!is_whole(count) || count > kMaxServers) return fail(concat("A cluster can have at most ", kMaxServers, " servers."));
    inputs.servers = static_cast<uint32_t>(count);
  }
  const val version = options["version"];
  if (version.isNumber()) {
    const double number = version.as<double>();
    if (!is_whole(number) || number > kLinkVersion) return fail(concat("The link version must be at most ", kLinkVersion, "."));
    inputs.version = static_cast<uint32_t>(number);
  }
  // A link's version or a journal shows that the run is a stored one, which must replay as it did.
  return version.isNumber() || !inputs.journal.empty() ? start_run(toml, inputs) : start_file_run(toml, inputs);
}

}  // namespace

Engine::Engine() : place_(std::make_unique<OwnRun>()) {}

val Engine::load(const std::string& toml, const val& options) {
  auto run = start(toml, options);
  if (!run) return error_value(run.error().text);
  const uint64_t script = script_of((*run)->scenario());
  place_->put(std::move(*run));
  val result = moved(true);
  result.set("script", std::to_string(script));
  return result;
}

val Engine::moved(bool moved) {
  place_->changed();
  val result = val::object();
  result.set("moved", moved);
  return result;
}

/// A misspelled variable or server would never stop the run, so it is refused.
static Result<Stop> parse_step_unit(const std::string& unit, const Run& run) {
  Result<Stop> stop = parse_stop(unit);
  return stop && stop->server == 0 && stop->unit != StepUnit::condition ? stop : parse_breakpoint(unit, run);
}

val Engine::step(const std::string& unit) {
  if (!run()) return error_value(kNoRun);
  const auto parsed = parse_step_unit(unit, *run());
  if (!parsed) return error_value(parsed.error().text);
  return moved(run()->step(*parsed));
}

val Engine::step_back(const std::string& unit) {
  if (!run()) return error_value(kNoRun);
  const auto parsed = parse_step_unit(unit, *run());
  if (!parsed) return error_value(parsed.error().text);
  return moved(run()->step_back(*parsed));
}

val Engine::run_until(double time_us) {
  if (!run()) return error_value(kNoRun);
  if (!is_whole(time_us)) return error_value("The time must be a whole number of microseconds, 0 or more.");
  return moved(run()->run_until(static_cast<TimeUs>(time_us)));
}

val Engine::seek(double event) {
  if (!run()) return error_value(kNoRun);
  if (!is_whole(event)) return error_value("The event must be a whole number, 0 or more.");
  return moved(run()->seek(static_cast<uint64_t>(event)));
}

val Engine::run_to_end() {
  if (!run()) return error_value(kNoRun);
  return moved(run()->run_to_end());
}

val Engine::perform(const std::string& text) {
  if (!run()) return error_value(kNoRun);
  const auto action = parse_action(text);
  if (!action) return error_value(action.error().text);
  if (action->kind == ActionKind::propose)
    if (const auto clear = check_typed_command(action->text, run()->world().traits()); !clear) return error_value(clear.error().text);
  const auto done = run()->perform(*action);
  if (!done) return error_value(done.error().text);
  return moved(true);
}

val Engine::undo() {
  if (!run()) return error_value(kNoRun);
  return moved(run()->undo());
}

val Engine::observe(double first_index, double count) {
  if (!run()) return val::undefined();
  LogWindow window;
  if (is_whole(first_index)) window.first = std::max<LogIndex>(1, static_cast<LogIndex>(first_index));
  if (is_whole(count)) window.count = static_cast<uint32_t>(std::min(count, 10'000.0));
  return to_value(run()->observe(window));
}

val Engine::pending() { return run() ? to_value(pending_items(run()->world())) : val::undefined(); }
val Engine::pseudo_code() { return run() ? to_value(run()->code().pseudo_code()) : val::undefined(); }
val Engine::executed_lines() { return run() ? to_value(run()->code().executed_lines(), run()->code().pseudo_code()) : val::undefined(); }
val Engine::violations() { return run() ? to_value(run()->violations()) : val::undefined(); }
val Engine::warnings() {
  return run() ? list(scenario_warnings(run()->scenario(), run()->options().protocol)) : val::array();
}
val Engine::lesson() { return run() ? to_value(run()->lesson()) : val::undefined(); }
val Engine::summary() { return run() ? to_value(summarize(*run())) : val::undefined(); }

std::string Engine::script() {
  if (const Scenario* lesson = place_->taught_scenario()) return std::to_string(script_of(*lesson));
  return run() ? std::to_string(script_of(run()->scenario())) : "";
}

std::string Engine::made_source() {
  if (!run() || place_->teaches()) return "";
  if (!run()->scenario().edited_source.empty()) return run()->scenario().edited_source;
  Scenario made = run()->scenario();
  made.lesson.reset();
  return write_scenario(made).value_or("");
}

val Engine::position() {
  if (!run()) return val::undefined();
  val result = val::object();
  result.set("scenario", run()->scenario().id);
  result.set("protocol", run()->options().protocol);
  result.set("seed", std::to_string(run()->options().seed));
  result.set("off", switches_text(run()->options().switches_off));
  result.set("servers", run()->options().servers);
  result.set("event", static_cast<double>(run()->event()));
  result.set("timeUs", static_cast<double>(run()->now_us()));
  result.set("journal", format_journal(run()->journal()));
  const RightInputs right = right_inputs(*run());
  result.set("right", right.protocol);
  result.set("rightSeed", right.seed);
  result.set("rightOff", right.off);
  result.set("stateHash", hex16(run()->state_hash()));
  return result;
}

}  // namespace paxoscope::web
