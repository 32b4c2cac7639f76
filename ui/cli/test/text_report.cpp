#include <algorithm>
#include <deque>
#include <sstream>

#include "base/quantity.h"
#include "session/case_store.h"
#include "ui/cli/reports/terminal.h"
#include "ui/cli/test/test_report.h"
#include "view/describe_text.h"
#include "view/observation.h"

namespace paxoscope::command {
namespace {

constexpr size_t kReportColumns = 110;
constexpr size_t kShownPrints = 20;
constexpr size_t kShownFaults = 8;
constexpr size_t kShownPrintBytes = 200;
constexpr size_t kShownStackLines = 12;
/// The course's network never delays a request for longer.
constexpr TimeUs kCourseLatencyUs = 27'000;

constexpr const char* kPartContents[] = {
    "elections", "elections and the log", "elections, the log and persistence",
    "elections, the log, persistence and snapshots", "elections, the log and the store"};

constexpr const char* kStorePartContents[] = {"", "the key/value service, without restarts",
                                              "the key/value service, with restarts",
                                              "the key/value service, with restarts and snapshots"};

std::string time_column(TimeUs time_us) {
  const std::string label = time_label(time_us);
  return std::string(11 - std::min<size_t>(label.size(), 11), ' ') + label + "  ";
}

/// Returns "41 s", "7 min" or "2 h 25 min".
std::string rounded_duration(double seconds) {
  const auto whole = static_cast<uint64_t>(std::max(seconds, 1.0));
  if (whole < 120) return concat(whole, " s");
  return whole < 3600 ? concat(whole / 60, " min") : concat(whole / 3600, " h ", whole / 60 % 60, " min");
}

/// Returns "acknowledged entries stay (ack-kept)" or "stall".
std::string failure_title(const testing::Failure& failure) {
  if (failure.kind != testing::FailureKind::violation) return failure.check;
  return concat(failure.check_name, " (", failure.check, ")");
}

/// Returns whether the event delivers a request later than the course's network would, or answers such a
/// request.
bool involves_late_request(const testing::Event& event, const testing::Transcript& transcript) {
  if (event.type == testing::EventType::call_delivered)
    return event.time_us - transcript.events[transcript.clerk_calls[event.index].sent].time_us >
           kCourseLatencyUs + 1;
  if (event.message == 0) return false;
  const testing::Message& message = transcript.message(event.message);
  const testing::Message& request = message.reply_to != 0 ? transcript.message(message.reply_to) : message;
  return event.time_us - transcript.events[request.sent].time_us > kCourseLatencyUs &&
         (message.reply_to == 0) == (event.type == testing::EventType::delivered);
}

/// Returns whether a late request is in the story, or has reached the server at fault while the story ran.
bool has_late_request(const testing::Failure& failure, const testing::Transcript& transcript) {
  if (failure.story.empty()) return false;
  for (testing::EventIndex i = failure.story.front().event; i <= failure.story.back().event; ++i) {
    const testing::Event& event = transcript.events[i];
    const bool arrives = event.server == failure.server && (event.type == testing::EventType::delivered ||
                                                            event.type == testing::EventType::call_delivered);
    if ((arrives || std::ranges::count(failure.story, i, &testing::StoryStep::event) != 0) &&
        involves_late_request(event, transcript))
      return true;
  }
  return false;
}

class TextTestReport final : public TestReport {
 public:
  TextTestReport(LineWriter write_line, bool explains_inexact_runs)
      : write_line_(std::move(write_line)), explains_inexact_runs_(explains_inexact_runs) {}

  void begin(const testing::TestSetting& setting) override {
    const testing::TestPlan& plan = setting.plan;
    const auto part = static_cast<size_t>(plan.part);
    if (!setting.graded_case.empty()) say("Case: ", setting.graded_case);
    say("Testing ", setting.program.description, ": ",
        plan.front_end.has_clerks()                             ? kStorePartContents[part]
        : plan.speaks_raft || plan.part != testing::Part::store ? kPartContents[part]
                                                                : "the store",
        ".");
    if (setting.part_was_detected && plan.part != testing::parts_of(plan.front_end).back())
      say("Part '", testing::kPartNames[part + 1], "' does not seem to be implemented. If it is, add --part ",
          testing::kPartNames[part + 1], ".");
    if (!plan.speaks_raft && plan.part != testing::Part::store)
      say_wrapped(
          "",
          "No RequestVote was recognized. If your servers already send it, name its fields with --field.");
    else if (!plan.speaks_raft)
      say_wrapped("",
                  "No RequestVote or AppendEntries was recognized, so the faults are random and Raft's rules "
                  "are not checked. "
                  "If this is a Raft that sends them, name their fields with --field.");
    if (!setting.replay_warning.empty()) say_wrapped("Warning: ", setting.replay_warning);
    if (!setting.program.exact && explains_inexact_runs_) {
      say_wrapped("", "Runs may not repeat. " + setting.program.inexact_reason);
      say_wrapped("",
                  "A saved case has the faults but not the timing, so its replay can pass although the bug "
                  "remains. The saved trace always shows the failure.");
    }
  }

  void finding(const testing::Finding& finding) override {
    const testing::Failure& failure = *finding.outcome.failure;
    const testing::Transcript& transcript = finding.outcome.transcript;
    const bool is_violation = failure.kind == testing::FailureKind::violation;
    say("");
    say("FAILED: seed ", finding.seed, ", ", failure_title(failure));
    say_wrapped("", failure.verdict);
    if (failure.layer != testing::Layer::none) say_wrapped("", failure.diagnosis());
    if (!failure.rule.empty()) say_wrapped("The rule: ", failure.rule);
    if (!failure.story.empty()) {
      say("");
      say("How it happened, with ", transcript.servers, " servers:");
    }
    for (const testing::StoryStep& step : failure.story)
      say_wrapped(time_column(transcript.events[step.event].time_us), concat(step.title, ". ", step.detail));
    say_stack(failure.stack, !transcript.events.empty() && transcript.events.back().abort == nullptr);
    if (!is_violation) say_last_faults(transcript);
    if (!is_violation && failure.server != 0) say_last_prints(transcript, failure.server);
    say("");
    if (!failure.advice.empty()) say_wrapped("Where to look: ", failure.advice);
    if (!transcript.front_end.one_way && has_late_request(failure, transcript))
      say_wrapped("",
                  "The course's tester delays a request by at most 27 ms, so it may never show this. Its "
                  "network contract, like Raft's, allows any delay.");
    if (finding.outcome.slowed_service)
      say_wrapped("",
                  "In this run, a service was slow to read applyCh. The course's tester reads it at once, "
                  "so it may never show this.");
    say(capital(finding.provenance()), ".");
    if (finding.shrinking == testing::Shrinking::time_budget)
      say("To shrink it further, replace --time-budget with --seed ", finding.seed, ".");
    say("");
    if (!finding.trace_path.empty())
      say("See it:        paxoscope open ", testing::shell_argument(finding.trace_path));
    if (!finding.case_path.empty()) say("Run it again:  ", finding.replay_command());
    if (!failure.lesson.empty()) say("The lesson:    paxoscope open ", failure.lesson);
  }

  // The summary counts these.
  void repeated_failure(uint64_t /*seed*/, const testing::Failure& /*failure*/) override {}

  void end(const testing::TestSetting& setting, const testing::TestTotals& totals,
           const std::string& passed_trace) override {
    const testing::FailureSurvey& survey = totals.survey;
    const std::string times = concat("(", rounded_duration(static_cast<double>(survey.simulated_us) / 1e6),
                                     setting.plan.front_end.exact ? " of virtual time in " : " of runs in ",
                                     rounded_duration(totals.real_s), ")");
    if (totals.interrupted) {
      say("Interrupted after ", quantity(survey.seeds, "seed"), ", of which ", survey.failures, " failed.");
      if (survey.failures > 1) say_kinds(totals);
    } else if (setting.is_replay && totals.failures == 0) {
      say(!setting.replay_warning.empty()
              ? "PASSED here, which proves nothing (see the warning above). Test again with:"
          : setting.plan.front_end.exact
              ? "PASSED: this case no longer fails. A change to the code can also change the run, so confirm "
                "the fix with:"
              : "PASSED: this case did not fail this time. Runs in real time differ, so confirm a fix with:");
      say("  paxoscope test ",
          setting.plan.front_end.clients && setting.plan.front_end.restarts ? "--restarts " : "",
          setting.program.arguments);
    } else if (setting.is_replay) {
      if (!setting.replayed_check.empty() && !totals.failures_by_check.contains(setting.replayed_check))
        say("This is a different failure: the case was saved for ", setting.replayed_check, ".");
    } else if (totals.failures == 0) {
      say("PASSED: ", quantity(totals.seeds, "seed"), " ", times, ".");
      say_coverage(totals);
    } else if (survey.seeds > 1) {
      say("");
      say(survey.failures, " of ", survey.seeds, " seeds failed ", times, ":");
      say_kinds(totals);
    }
    if (totals.unplayed != 0)
      say("The time budget ran out after ", totals.seeds, " of ", totals.seeds + totals.unplayed, " seeds.");
    if (totals.inconclusive != 0)
      say_wrapped(
          "Inconclusive: ",
          concat("In ", quantity(totals.inconclusive, "seed"),
                 ", the nodes made no progress, but the machine was too busy to tell a stall from slowness. "
                 "Run the test again on an idle machine, or with fewer --jobs."));
    for (const std::string& remark : totals.coverage.remarks()) say_wrapped("Remark: ", remark);
    if (!passed_trace.empty()) say("See it:  paxoscope open ", testing::shell_argument(passed_trace));
  }

 private:
  template <class... Pieces>
  void say(const Pieces&... pieces) {
    write_line_(concat(pieces...));
  }

  /// Prints `text` after `lead`, wrapped at spaces, and indents the later lines to match.
  void say_wrapped(std::string lead, const std::string& text) {
    std::istringstream words(text);
    std::string line;
    for (std::string word; words >> word;) {
      if (!line.empty() && lead.size() + line.size() + 1 + word.size() > kReportColumns) {
        say(lead, line);
        lead.assign(lead.size(), ' ');
        line.clear();
      }
      line += (line.empty() ? "" : " ") + word;
    }
    say(lead, line);
  }

  /// With `waits`, the lines are the places at which threads wait.
  void say_stack(const std::string& stack, bool waits) {
    if (stack.empty()) return;
    say("");
    say(waits ? "Where each server's goroutines wait:" : "The calls that led there:");
    std::istringstream lines(stack);
    std::string line;
    for (size_t shown = 0; (waits || shown < kShownStackLines) && std::getline(lines, line); ++shown) {
      std::replace(line.begin(), line.end(), '\t', ' ');
      say("    ", line.substr(0, kShownPrintBytes));
    }
  }

  void say_last_prints(const testing::Transcript& transcript, ServerId server) {
    std::deque<const testing::Event*> prints;
    for (const testing::Event& event : transcript.events) {
      if (event.type != testing::EventType::print || event.server != server) continue;
      prints.push_back(&event);
      if (prints.size() > kShownPrints) prints.pop_front();
    }
    if (prints.empty()) return;
    say("");
    say(transcript.name(server), "'s last prints:");
    for (const testing::Event* print : prints)
      say(time_column(print->time_us), print->text.substr(0, kShownPrintBytes),
          print->text.size() > kShownPrintBytes ? "…" : "");
  }

  /// Lists the last cuts, crashes and held messages, which the story of a crash or a stall does not contain.
  void say_last_faults(const testing::Transcript& transcript) {
    using testing::EventType;
    std::vector<std::pair<TimeUs, std::string>> lines;
    const testing::Event* previous = nullptr;
    for (const testing::Event& event : transcript.events) {
      if (event.type == EventType::link_cut || event.type == EventType::link_healed) {
        const std::string link = concat(transcript.name(event.server), "→", transcript.name(event.peer));
        if (previous != nullptr && previous->type == event.type && previous->time_us == event.time_us)
          lines.back().second += " " + link;
        else
          lines.emplace_back(
              event.time_us,
              concat(event.type == EventType::link_cut ? "Links are cut: " : "Links heal: ", link));
      } else if (event.type == EventType::crashed ||
                 (event.type == EventType::started && event.time_us > 0)) {
        lines.emplace_back(event.time_us,
                           concat("The test ", event.type == EventType::crashed ? "crashes " : "restarts ",
                                  transcript.name(event.server)));
      } else if (event.type == EventType::held) {
        const testing::Message& message = transcript.message(event.message);
        lines.emplace_back(event.time_us, concat("The network holds back ", transcript.name(message.from),
                                                 "'s ", message.name, message.reply_to != 0 ? " reply" : "",
                                                 " to ", transcript.name(message.to)));
      }
      previous = &event;
    }
    if (lines.empty()) return;
    say("");
    say("The last faults before it:");
    for (size_t i = lines.size() - std::min(lines.size(), kShownFaults); i < lines.size(); ++i)
      say_wrapped(time_column(lines[i].first), lines[i].second);
  }

  /// Lists how many seeds have failed in each way.
  void say_kinds(const testing::TestTotals& totals) {
    const std::vector<testing::FailureSurvey::Kind>& kinds = totals.survey.kinds;
    for (const testing::FailureSurvey::Kind& kind : kinds)
      say("  - ", failure_title(kind.first), kind.first.bug.empty() ? "" : ", " + kind.first.bug,
          kind.first.kind == testing::FailureKind::violation || kind.first.location.empty()
              ? ""
              : " at " + kind.first.location,
          ": ", quantity(kind.seeds, "seed"), kind.seeds == 1 ? " (seed " : " (first: seed ", kind.first_seed,
          ")");
    // Only the survey's own seeds can have failed in a way that has no report.
    if (kinds.size() > 1 && totals.survey.seeds > totals.seeds)
      say("To get another kind's report, play its seed, as in --seed ", kinds[1].first_seed,
          ". --keep-going reports them all.");
  }

  void say_coverage(const testing::TestTotals& totals) {
    const std::vector<testing::SkippedCheck> skipped = totals.coverage.skipped();
    say(quantity(testing::all_checks().size() - skipped.size(), "check holds", "checks hold"),
        skipped.empty() ? "." : ". Skipped:");
    for (const testing::SkippedCheck& check : skipped)
      say_wrapped("  - ", concat(check.name, " (", check.id, "): ", check.reason, "."));
    uint64_t played = 0, completed = 0;
    for (const auto& [name, count] : totals.schedules) {
      played += count.played;
      completed += count.completed;
    }
    if (played > 1) say(completed, " of ", played, " aimed schedules reached their last step.");
  }

  const LineWriter write_line_;
  const bool explains_inexact_runs_;
};

}  // namespace

std::unique_ptr<TestReport> make_text_report(bool is_first) {
  return std::make_unique<TextTestReport>([](const std::string& line) { say(line); }, is_first);
}

std::unique_ptr<TestReport> make_recorded_text_report(LineWriter write_line) {
  return std::make_unique<TextTestReport>(std::move(write_line), true);
}

}  // namespace paxoscope::command
