#include "scenarios/debug/diagnosis.h"

#include <algorithm>
#include <set>
#include <vector>

#include "base/text.h"
#include "check/invariant_text.h"
#include "protocols.h"
#include "scenarios/file/step_reader.h"
#include "scenarios/run/played.h"
#include "view/describe_text.h"

namespace paxoscope {
namespace {

/// A link can claim to hold a counterexample of any length, and tracing is slow, so only the end is traced.
constexpr uint64_t kMaxTracedEvents = 5'000;
/// A counterexample continues for this long, so that its last step is not at the timeline's edge.
constexpr TimeUs kEpilogueUs = 15'000;

/// Sets the guilty line and event of `diagnosis` from the events up to the present one.
void find_guilty_line(const Run& run, Diagnosis& diagnosis) {
  const uint64_t last = run.event();
  for (uint64_t event = last - std::min(last, kMaxTracedEvents) + 1; event <= last; ++event) {
    const std::vector<ExecutedLine>& lines = run.executed_lines(event);
    const auto guilty =
        std::find_if(lines.begin(), lines.end(), [](const ExecutedLine& line) { return line.would_change; });
    if (guilty == lines.end()) continue;
    diagnosis.guilty_line = guilty->id;
    diagnosis.guilty_event = event;
  }
}

/// Returns `title`, cut at a space if it is longer than a scenario allows.
std::string within_title_limit(std::string title) {
  if (title.size() <= kMaxTitleBytes) return title;
  title.resize(std::min(title.rfind(' ', kMaxTitleBytes - 3), kMaxTitleBytes - 3));
  return title + "…";
}

std::string as_sentence(const std::string& text) {
  return text.ends_with('.') ? text : text + ".";
}

/// Returns the events that get a step: actions, elections, the evidence for the violation, and its cause.
std::set<uint64_t> events_to_narrate(const Run& run, const Violation& violation, uint64_t guilty_event) {
  std::set<uint64_t> events(violation.events.begin(), violation.events.end());
  events.insert({guilty_event, run.event()});
  for (const PerformedAction& performed : run.deeds()) events.insert(performed.event);
  for (const MarkRecord& mark : run.timeline().marks)
    if (mark.kind == MarkKind::leader_change) events.insert(mark.event);
  events.erase(0);
  events.erase(events.upper_bound(run.event()), events.end());
  return events;
}

}  // namespace

std::vector<std::string> disabled_switches(const Run& run) {
  std::vector<std::string> disabled;
  const auto lists = [](const std::vector<std::string>& ids, const char* id) {
    return std::find(ids.begin(), ids.end(), id) != ids.end();
  };
  for (const SwitchInfo& one : find_protocol(run.options().protocol)->info().switches)
    if (lists(run.scenario().switches_off, one.id) || lists(run.options().switches_off, one.id))
      disabled.emplace_back(one.id);
  return disabled;
}

std::string invariant_title(std::string_view check_id, const std::string& protocol) {
  const auto* found = find_protocol(protocol);
  const auto invariant = found != nullptr ? find_invariant(check_id, found->info()) : std::nullopt;
  return invariant ? invariant->title : std::string(check_id);
}

std::string line_location(const PseudoCode& code, std::string_view line_id) {
  CodePosition position;
  const CodeLine* line = code.find(line_id, &position);
  if (line == nullptr) return concat("line ", line_id);
  return concat("line ", line->number, " of “", code.handlers[position.handler].title, "”");
}

Diagnosis diagnose(Run& run) {
  run.seek(0);
  run.run_to_end();
  Diagnosis diagnosis;
  diagnosis.last_event = run.event();
  if (run.violated()) {
    diagnosis.invariant = invariant_title(run.violations().front().check, run.options().protocol);
  } else {
    // A run that lacks the violation which its scenario expects has not gone wrong.
    const std::vector<Expectation>& expected = run.scenario().expectations;
    const std::vector<ExpectationResult> results = run.expectations();
    for (size_t i = 0; i < expected.size() && diagnosis.missed_expectation.empty(); ++i)
      if (results[i].known && !results[i].held && expected[i].kind != Expectation::Kind::violated)
        diagnosis.missed_expectation = results[i].text;
    if (diagnosis.missed_expectation.empty()) return diagnosis;
  }
  find_guilty_line(run, diagnosis);
  return diagnosis;
}

Scenario narrate_violation(Run& run, const std::string& origin) {
  const Violation violation = run.violations().front();
  const std::string invariant = invariant_title(violation.check, run.options().protocol);
  const uint64_t last_event = run.event();
  const TimeUs end_us = run.now_us() + kEpilogueUs;
  Diagnosis cause;
  find_guilty_line(run, cause);

  std::vector<ToldMoment> moments;
  for (const uint64_t event : events_to_narrate(run, violation, cause.guilty_event)) {
    run.seek(event);
    const EventView view = run.observe({1, 1}).event;
    ScenarioStep step;
    step.title = view.title;
    if (!view.notes.empty() && !view.title.starts_with(view.notes.front().sentence))
      step.text = as_sentence(view.notes.front().sentence);
    if (event == last_event) {
      step.title = concat(invariant, " is violated");
      step.text = concat(view.title, ". **", as_sentence(capital(violation.text)), "**");
    }
    if (event == cause.guilty_event) {
      const CodeLine& line = *run.pseudo_code().find(cause.guilty_line);
      step.text +=
          concat(step.text.empty() ? "" : " ", "**", capital(line_location(run.pseudo_code(), line.id)),
                 " is disabled.** It ", line.effect.empty() ? "would have mattered" : line.effect, " here.");
    }
    step.title = within_title_limit(std::move(step.title));
    moments.push_back({event, std::move(step)});
  }

  Scenario scenario = scenario_as_played(run, moments);
  std::string rules;
  for (const std::string& rule : run.options().switches_off) rules += concat(rules.empty() ? "" : ", ", rule);
  scenario.title = within_title_limit(concat("Counterexample without ", rules));
  scenario.summary = origin;
  scenario.topic = kCounterexampleTopic;
  scenario.duration_us = std::min(end_us, kMaxScenarioDurationUs);
  scenario.switches_off = run.scenario().switches_off;
  scenario.expectations = {*parse_expectation("violation " + violation.check, 1)};
  return scenario;
}

}  // namespace paxoscope
