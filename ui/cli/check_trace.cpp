// paxoscope check-trace
#include "base/json_writer.h"
#include "base/plain_line.h"
#include "base/quantity.h"
#include "engine/recording/opened_files.h"
#include "engine/recording/streamed_check.h"
#include "ui/cli/command.h"

namespace paxoscope::command {
namespace {

const char* outcome_name(TraceVerdict::Outcome outcome) {
  static constexpr const char* kNames[] = {"holds", "violated", "skipped"};
  return kNames[static_cast<size_t>(outcome)];
}

/// The result of the checks, whether the traces were merged into a recording or streamed.
struct TraceReport {
  struct Event {
    uint64_t number = 0;
    std::string location, title;
  };
  std::string title;
  uint64_t events = 0;
  ServerSet servers = 0;
  TimeUs duration_us = 0;
  bool read_whole = true;
  std::vector<std::string> warnings;
  std::vector<TraceVerdict> verdicts;
  std::map<std::string, std::vector<Event>> proofs;  ///< By the id of each violated check.
  bool has_unknown_names = false;

  [[nodiscard]] std::span<const Event> proof(const TraceVerdict& verdict) const {
    const auto found = proofs.find(verdict.id);
    return found == proofs.end() ? std::span<const Event>() : found->second;
  }
};

TraceReport report_of_recording(const Recording& recording) {
  TraceReport report{
      recording.scenario().title, recording.last_event(), recording.servers(),  recording.end_us(),
      !recording.over_limit(),    recording.warnings(),   recording.verdicts(), {}};
  report.has_unknown_names = recording.has_unknown_names();
  for (const Violation& violation : recording.all_violations())
    for (const uint64_t event : violation.events)
      report.proofs[violation.check].push_back({event, recording.location(event), recording.title(event)});
  return report;
}

Result<TraceReport> report_of_stream(std::vector<NamedText> files) {
  traces::StreamedCheck check;
  const std::string title = files.size() == 1 ? files.front().name : concat(files.size(), " traces");
  for (NamedText& file : files) {
    check.begin_file(file.name);
    Result<void> read =
        read_whole_file(std::move(file), [&check](std::string_view block) { return check.add(block); });
    if (read) read = check.end_file();
    if (!read) return fail(read.error().text);
  }
  check.finish();
  TraceReport report{title, check.events(),   check.servers(),  check.duration_us(),
                     true,  check.warnings(), check.verdicts(), {}};
  report.has_unknown_names = check.has_unknown_names();
  for (const Violation& violation : check.violations())
    for (const uint64_t event : violation.events)
      report.proofs[violation.check].push_back({event, check.location(event), {}});
  return report;
}

Result<TraceReport> check_trace_files(std::vector<NamedText> files) {
  const bool can_stream = std::all_of(files.begin(), files.end(), [](const NamedText& file) {
    return traces::detect_trace_format(file.text) == traces::TraceFormat::paxoscope;
  });
  if (!can_stream || traces::fit_into_recording(files)) {
    const auto recording = Recording::open(files);
    if (!recording) return fail(recording.error().text);
    if (!can_stream || !(*recording)->over_limit()) return report_of_recording(**recording);
  }
  return report_of_stream(std::move(files));
}

/// Returns why a report without a violation does not show that the traces pass, or "".
std::string inconclusive_reason(const TraceReport& report) {
  if (!report.read_whole)
    return "only the beginning of the traces was checked; split them, and check each piece";
  if (std::find(report.warnings.begin(), report.warnings.end(), kUnfinishedTestWarning) !=
      report.warnings.end())
    return "the trace ends before the test's verdict; run the test again, and check its whole trace";
  bool has_checked = false;
  for (const TraceVerdict& verdict : report.verdicts) {
    if (verdict.detail == kSearchLimitDetail)
      return "the search for a linearization reached its limit; record fewer concurrent operations per key";
    has_checked = has_checked || verdict.outcome != TraceVerdict::Outcome::skipped;
  }
  if (has_checked || !report.has_unknown_names) return {};
  return R"(every check was skipped, and the trace has unknown names; report the servers' state, as in {"s":1,"k":"state","role":"leader","promised":7})";
}

void print_trace_report(const TraceReport& report) {
  say(report.title, ": ", quantity(report.events, "event"), " of ",
      quantity(paxoscope::count_of(report.servers), "server"), " in ", time_label(report.duration_us));
  for (const std::string& warning : report.warnings) say("  warning: ", warning);
  for (const TraceVerdict& verdict : report.verdicts) {
    const auto events = report.proof(verdict);
    if (events.empty()) {
      say("  ", verdict.outcome == TraceVerdict::Outcome::holds ? "holds    " : "skipped  ", verdict.name,
          ": ", verdict.detail);
      continue;
    }
    say("  VIOLATED ", verdict.name, " (", verdict.id, ") at event ", events.back().number, ": ",
        verdict.detail);
    for (const TraceReport::Event& event : events)
      say("    event ", event.number, event.location.empty() ? "" : ", ", event.location,
          event.title.empty() ? "" : ": ", event.title);
  }
}

Json trace_report_json(const TraceReport& report) {
  Json checks = Json::array();
  for (const TraceVerdict& verdict : report.verdicts) {
    Json events = Json::array();
    for (const TraceReport::Event& event : report.proof(verdict))
      events.push_back({{"event", event.number}, {"location", event.location}});
    checks.push_back({{"check", verdict.id},
                      {"result", outcome_name(verdict.outcome)},
                      {"text", verdict.detail},
                      {"events", events}});
  }
  return {{"events", report.events},
          {"time_us", report.duration_us},
          {"warnings", report.warnings},
          {"checks", checks}};
}

}  // namespace

int check_trace(const CheckTraceArguments& arguments) {
  auto files = read_named_files(arguments.files);
  if (!files) return bad_input(files.error().text);
  const auto report = check_trace_files(std::move(*files));
  if (!report) return bad_input(report.error().text);
  if (arguments.json)
    say(json_line(trace_report_json(*report)));
  else
    print_trace_report(*report);
  if (!report->proofs.empty()) return kNotHeld;
  const std::string reason = inconclusive_reason(*report);
  return reason.empty() ? kHeld : bad_input("inconclusive: " + reason);
}

}  // namespace paxoscope::command
