// paxoscope check-trace
#include "scenarios/command/command.h"
#include "scenarios/export/plain_line.h"
#include "scenarios/recording/opened_files.h"

namespace paxoscope::command {
namespace {

const char* outcome_name(TraceVerdict::Outcome outcome) {
  static constexpr const char* kNames[] = {"holds", "violated", "skipped"};
  return kNames[static_cast<size_t>(outcome)];
}

/// Returns the events that prove a verdict; none unless it is a violation.
std::vector<uint64_t> proving_events(const Recording& recording, const TraceVerdict& verdict) {
  for (const Violation& violation : recording.all_violations())
    if (violation.check == verdict.id) return violation.events;
  return {};
}

void print_trace_report(const Recording& recording) {
  say(recording.scenario().title, ": ", count_of(recording.last_event(), "event"), " of ",
      count_of(paxoscope::count_of(recording.servers()), "server"), " in ", time_label(recording.end_us()));
  for (const std::string& warning : recording.warnings()) say("  warning: ", warning);
  for (const TraceVerdict& verdict : recording.verdicts()) {
    const std::vector<uint64_t> events = proving_events(recording, verdict);
    if (events.empty()) {
      say("  ", verdict.outcome == TraceVerdict::Outcome::holds ? "holds    " : "skipped  ", verdict.name,
          ": ", verdict.detail);
      continue;
    }
    say("  VIOLATED ", verdict.name, " (", verdict.id, ") at event ", events.back(), ": ", verdict.detail);
    for (const uint64_t event : events)
      say("    event ", event, event != 0 ? ", " : "", recording.location(event), ": ",
          recording.title(event));
  }
}

std::string trace_report_json(const Recording& recording) {
  std::string warnings, checks;
  for (const std::string& warning : recording.warnings())
    warnings += concat(warnings.empty() ? "" : ",", json_string_literal(warning));
  for (const TraceVerdict& verdict : recording.verdicts()) {
    std::string events;
    for (const uint64_t event : proving_events(recording, verdict))
      events += concat(events.empty() ? "" : ",", "{\"event\":", event,
                       ",\"location\":", json_string_literal(recording.location(event)), "}");
    checks += concat(checks.empty() ? "" : ",", "{\"check\":", json_string_literal(verdict.id),
                     ",\"result\":", json_string_literal(outcome_name(verdict.outcome)),
                     ",\"text\":", json_string_literal(verdict.detail), ",\"events\":[", events, "]}");
  }
  return concat("{\"events\":", recording.last_event(), ",\"time_us\":", recording.end_us(),
                ",\"warnings\":[", warnings, "],\"checks\":[", checks, "]}");
}

}  // namespace

int check_trace(const CheckTraceArguments& arguments) {
  const auto files = read_named_files(arguments.files);
  if (!files) return bad_input(files.error().text);
  const auto recording = Recording::open(*files);
  if (!recording) return bad_input(recording.error().text);
  if (arguments.json)
    say(trace_report_json(**recording));
  else
    print_trace_report(**recording);
  return (*recording)->all_violations().empty() ? kHeld : kNotHeld;
}

}  // namespace paxoscope::command
