#include "engine/debug/diagnosis.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "check/checker.h"
#include "check/invariant_text.h"
#include "engine/debug/listings.h"
#include "engine/file/server_marks.h"
#include "engine/file/step_reader.h"
#include "engine/run/early_warnings.h"
#include "engine/run/played.h"
#include "protocols.h"
#include "view/describe_text.h"

namespace paxoscope {
namespace {

/// A link can claim to hold a counterexample of any length, and tracing is slow, so only the end is traced.
constexpr uint64_t kMaxTracedEvents = 5'000;
/// A diagnosis looks for the damage within this many events of the first violation.
constexpr uint64_t kMaxEventsToDamage = 60;
/// In a run of at most this many events, every event gets a step.
constexpr uint64_t kMaxFullyNarratedEvents = 60;
/// A counterexample continues for this long, so that its last step is not at the timeline's edge.
constexpr TimeUs kEpilogueUs = 15'000;

/// Sets the guilty line and event of `diagnosis` from the events up to the present one.
void find_guilty_line(const Run& run, Diagnosis& diagnosis) {
  const uint64_t last = run.event();
  for (uint64_t event = last - std::min(last, kMaxTracedEvents) + 1; event <= last; ++event) {
    const std::vector<ExecutedLine>& lines = run.code().executed_lines(event);
    const auto guilty =
        std::find_if(lines.begin(), lines.end(), [](const ExecutedLine& line) { return line.would_change; });
    if (guilty == lines.end()) continue;
    diagnosis.guilty_line = guilty->id;
    diagnosis.guilty_event = event;
  }
}

/// Returns `title`, cut at a space if it is longer than a scenario allows.
std::string within_title_limit(std::string title) {
  if (unmarked_size(title) <= kMaxTitleBytes) return title;
  while (unmarked_size(title) > kMaxTitleBytes - 3)
    title.resize(std::min(title.rfind(' '), title.size() - 1));
  return title + "…";
}

std::string as_sentence(const std::string& text) {
  return text.ends_with('.') ? text : text + ".";
}

/// A violation, and the event at which the checker reported it.
struct DatedViolation {
  Violation violation;
  uint64_t event = 0;
};

/// Returns whether a user of the cluster could notice this violation. The other invariants are internal: they
/// fail earlier, while the damage is only possible.
bool is_damage(const Violation& violation) {
  constexpr std::array kDamages = {CheckId::decided_agree,   CheckId::decided_once, CheckId::resolved_decided,
                                   CheckId::cancelled_never, CheckId::applied_once, CheckId::failed_never,
                                   CheckId::reads_fresh,     CheckId::linearizable, CheckId::decided_proposed,
                                   CheckId::reply_correct};
  return std::any_of(kDamages.begin(), kDamages.end(),
                     [&](CheckId id) { return violation.check == check_info(id).id; });
}

/// Plays `run` on from its first violation, at most to `last_event`, and returns the first damage.
std::optional<DatedViolation> play_to_damage(Run& run, uint64_t last_event,
                                             const std::vector<std::string>& names) {
  for (;;) {
    const std::vector<Violation> violations = run.violations(names);
    const auto damage = std::find_if(violations.begin(), violations.end(), is_damage);
    if (damage != violations.end()) return DatedViolation{*damage, run.event()};
    if (run.event() >= last_event || !run.seek(run.event() + 1)) return std::nullopt;
  }
}

std::string violation_sentence(const Violation& violation) {
  return as_sentence(capital(violation.text));
}

/// What the narration of a counterexample points out.
struct Findings {
  DatedViolation first;
  std::optional<DatedViolation> damage;
  Diagnosis cause;  ///< Only the guilty line and event are set.
};

/// Returns the events up to the present one that get a step. In a short run, all do. In a long one, they are
/// actions, elections, the evidence for the violation, and its cause.
std::set<uint64_t> events_to_narrate(const Run& run, const Findings& findings) {
  const std::vector<uint64_t>& evidence = findings.first.violation.events;
  std::set<uint64_t> events(evidence.begin(), evidence.end());
  events.insert({findings.cause.guilty_event, findings.first.event, run.event()});
  if (run.event() <= kMaxFullyNarratedEvents)
    for (uint64_t event = 1; event < run.event(); ++event) events.insert(event);
  for (const PerformedAction& performed : run.simulation().performed_actions())
    events.insert(performed.event);
  for (const MarkRecord& mark : run.timeline().marks)
    if (mark.kind == MarkKind::leader_change) events.insert(mark.event);
  events.erase(0);
  events.erase(events.upper_bound(run.event()), events.end());
  return events;
}

void append_sentence(std::string& text, const std::string& sentence) {
  if (!text.empty() && !sentence.empty()) text += ' ';
  text += sentence;
}

/// Returns the narration of the present event of `run`.
ScenarioStep narrate_event(const Run& run, const Findings& findings) {
  const uint64_t event = run.event();
  const EventView view = run.observe({1, 1}, marking_names()).event;
  const bool is_first = event == findings.first.event;
  const bool shows_damage = findings.damage && event == findings.damage->event;
  ScenarioStep step;
  step.title = view.title;
  if (is_first || shows_damage) {
    const Violation& violation = is_first ? findings.first.violation : findings.damage->violation;
    step.title =
        concat(is_first ? "" : "The damage: ", invariant_title(violation.check, run.options().protocol),
               " is violated");
    step.text = view.title;
  }
  append_sentence(step.text, view.reasons);
  if (event == findings.cause.guilty_event) {
    const std::string location = line_location(run, default_listing(run), findings.cause.guilty_line);
    append_sentence(step.text, concat("**", capital(location), " is disabled.**"));
  }
  if (is_first) append_sentence(step.text, concat("**", violation_sentence(findings.first.violation), "**"));
  if (shows_damage && !is_damage(findings.first.violation))
    append_sentence(step.text, concat("**", violation_sentence(findings.damage->violation), "**"));
  if (is_first && findings.damage && !shows_damage)
    append_sentence(step.text, "No client can notice this yet, so the run continues until the damage shows.");
  step.title = within_title_limit(std::move(step.title));
  return step;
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
    diagnosis.invariant =
        invariant_title(main_violation(run.scenario(), run.violations()).check, run.options().protocol);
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
  if (!run.violated()) return diagnosis;
  if (const auto damage = play_to_damage(run, diagnosis.last_event + kMaxEventsToDamage, run.names())) {
    diagnosis.damage = violation_sentence(damage->violation);
    diagnosis.damage_event = damage->event;
  }
  run.seek(diagnosis.last_event);
  return diagnosis;
}

Scenario narrate_violation(Run& run, const std::string& origin) {
  const uint64_t last_event = run.event();
  const TimeUs end_us = run.now_us() + kEpilogueUs;
  run.seek(0);
  run.run_to_end();  // It pauses at the first violation.
  Findings findings;
  findings.first = {main_violation(run.scenario(), run.violations(marking_names())), run.event()};
  find_guilty_line(run, findings.cause);
  findings.damage = play_to_damage(run, last_event, marking_names());

  run.seek(last_event);
  std::vector<ToldMoment> moments;
  for (const uint64_t event : events_to_narrate(run, findings)) {
    run.seek(event);
    moments.push_back({event, narrate_event(run, findings)});
  }

  Scenario scenario = scenario_as_played(run, run.beside(), moments);
  scenario.title = "Counterexample found";
  scenario.summary = origin;
  scenario.marks_servers = true;
  scenario.topic = kCounterexampleTopic;
  scenario.duration_us = std::min(end_us, kMaxScenarioDurationUs);
  scenario.switches_off = run.scenario().switches_off;
  scenario.expectations = {*parse_expectation("violation " + findings.first.violation.check, 1)};
  if (findings.damage && !is_damage(findings.first.violation))
    scenario.expectations.push_back(*parse_expectation("violation " + findings.damage->violation.check, 1));
  return scenario;
}

}  // namespace paxoscope
