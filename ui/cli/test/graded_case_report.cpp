#include "ui/cli/test/graded_case_report.h"

#include <deque>
#include <utility>

#include "ui/cli/reports/terminal.h"
#include "view/observation.h"

namespace paxoscope::command {
namespace {

constexpr size_t kGradedPrints = 100;
constexpr size_t kGradedPrintBytes = 200;

std::string last_prints_of_all_servers(const testing::Transcript& transcript) {
  std::deque<const testing::Event*> prints;
  for (const testing::Event& event : transcript.events) {
    if (event.type == testing::EventType::print) prints.push_back(&event);
    if (prints.size() > kGradedPrints) prints.pop_front();
  }
  std::string text;
  for (const testing::Event* print : prints)
    text += concat(time_label(print->time_us), " ", print->server == 0 ? "" : transcript.name(print->server),
                   ": ", escape_controls(print->text.substr(0, kGradedPrintBytes)), "\n");
  return text;
}

/// Distinguishes a program that gives a wrong result from one that does not run to the end.
GradedCase::Verdict verdict_for(testing::FailureKind kind) {
  using enum testing::FailureKind;
  return kind == violation || kind == stall || kind == deadlock ? GradedCase::Verdict::failed
                                                                : GradedCase::Verdict::error;
}

}  // namespace

GradedCaseReport::GradedCaseReport(GradedCase& graded, std::unique_ptr<TestReport> terminal,
                                   std::string arguments)
    : graded_(graded),
      terminal_(std::move(terminal)),
      arguments_(std::move(arguments)),
      recorder_(make_recorded_text_report(
          [this](const std::string& line) { text_ += escape_controls(line) + "\n"; })) {}

void GradedCaseReport::begin(const testing::TestSetting& setting) {
  terminal_->begin(setting);
  recorder_->begin(setting);
}

void GradedCaseReport::finding(const testing::Finding& finding) {
  terminal_->finding(finding);
  // The saved files stay on the grading machine, so the student gets a command that plays the seed instead.
  testing::Finding without_files = finding;
  without_files.case_path.clear();
  without_files.trace_path.clear();
  recorder_->finding(without_files);
  text_ +=
      escape_controls(concat("Run it yourself:  paxoscope test --seed ", finding.seed, " ", arguments_)) +
      "\n";
  if (graded_.verdict != GradedCase::Verdict::unfinished) return;
  const testing::Failure& failure = *finding.outcome.failure;
  graded_.verdict = verdict_for(failure.kind);
  graded_.check = failure.check;
  graded_.message = escape_controls(failure.verdict);
  graded_.prints = last_prints_of_all_servers(finding.outcome.transcript);
}

void GradedCaseReport::repeated_failure(uint64_t seed, const testing::Failure& failure) {
  terminal_->repeated_failure(seed, failure);
}

void GradedCaseReport::end(const testing::TestSetting& setting, const testing::TestTotals& totals,
                           const std::string& passed_trace) {
  terminal_->end(setting, totals, passed_trace);
  recorder_->end(setting, totals, "");
  graded_.report = text_;
  graded_.seconds = totals.real_s;
  if (totals.failures == 0 && !totals.interrupted) graded_.verdict = GradedCase::Verdict::passed;
}

}  // namespace paxoscope::command
