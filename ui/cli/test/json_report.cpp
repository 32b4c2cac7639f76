#include "base/json_writer.h"
#include "checks/store_failure.h"
#include "ui/cli/reports/terminal.h"
#include "ui/cli/test/test_report.h"

namespace paxoscope::command {
namespace {

class JsonTestReport final : public TestReport {
 public:
  void begin(const testing::TestSetting& /*setting*/) override {}

  void finding(const testing::Finding& finding) override {
    const testing::Failure& failure = *finding.outcome.failure;
    const testing::Transcript& transcript = finding.outcome.transcript;
    Json json = describe(finding.seed, failure);
    json["rule"] = failure.rule;
    json["advice"] = failure.advice;
    json["server"] = failure.server == 0 ? Json() : Json(transcript.name(failure.server));
    json["story"] = Json::array();
    for (const testing::StoryStep& step : failure.story)
      json["story"].push_back({{"time_us", transcript.events[step.event].time_us},
                               {"title", step.title},
                               {"detail", step.detail}});
    json["stack"] = failure.stack;
    json["lesson"] = failure.lesson;
    json["switch"] = failure.switch_id;
    json["servers"] = transcript.servers;
    json["schedule"] = finding.test_case.schedule;
    json["original_faults"] = finding.original_faults;
    json["faults"] = finding.outcome.faults;
    json["shrinking"] = testing::kShrinkingNames[static_cast<size_t>(finding.shrinking)];
    json["repeats"] = finding.repeats ? Json(*finding.repeats) : Json();
    json["case"] = finding.case_path;
    json["trace"] = finding.trace_path;
    print(json);
  }

  void repeated_failure(uint64_t seed, const testing::Failure& failure) override {
    print(describe(seed, failure));
  }

  void end(const testing::TestSetting& setting, const testing::TestTotals& totals,
           const std::string& passed_trace) override {
    Json json{{"seeds", totals.seeds},
              {"failures", totals.failures},
              {"checks", totals.failures_by_check},
              {"simulated_s", static_cast<double>(totals.simulated_us) / 1e6},
              {"real_s", totals.real_s},
              {"part", testing::kPartNames[static_cast<size_t>(setting.plan.part)]},
              {"election_timeout_us", setting.plan.election_timeout_us},
              {"go_version", setting.program.go_version},
              {"architecture", setting.program.architecture},
              {"exact", setting.program.exact},
              {"inexact_reason", setting.program.inexact_reason},
              {"fingerprint", hex16(totals.fingerprint.value())},
              {"schedules", Json::object()},
              {"skipped", Json::array()},
              {"remarks", totals.coverage.remarks()},
              {"interrupted", totals.interrupted},
              {"inconclusive", totals.inconclusive},
              {"unplayed", totals.unplayed},
              {"survey", describe(totals.survey)}};
    for (const auto& [name, count] : totals.schedules)
      json["schedules"][name] = {{"played", count.played}, {"completed", count.completed}};
    for (const testing::SkippedCheck& check : totals.coverage.skipped())
      json["skipped"].push_back({{"check", check.id}, {"reason", check.reason}});
    if (!setting.graded_case.empty()) json["graded_case"] = setting.graded_case;
    if (!setting.replay_warning.empty()) json["replay_warning"] = setting.replay_warning;
    if (!passed_trace.empty()) json["trace"] = passed_trace;
    print(json);
  }

 private:
  static Json describe(uint64_t seed, const testing::Failure& failure) {
    Json json{{"seed", std::to_string(seed)},
              {"kind", testing::kFailureKindNames[static_cast<size_t>(failure.kind)]},
              {"check", failure.check},
              {"text", failure.verdict},
              {"location", failure.location}};
    if (failure.layer != testing::Layer::none)
      json["layer"] = testing::checks::kLayerNames[static_cast<size_t>(failure.layer)];
    if (!failure.bug.empty()) json["bug"] = failure.bug;
    return json;
  }

  static Json describe(const testing::FailureSurvey& survey) {
    Json kinds = Json::array();
    for (const testing::FailureSurvey::Kind& kind : survey.kinds) {
      kinds.push_back(describe(kind.first_seed, kind.first));
      kinds.back()["seeds"] = kind.seeds;
    }
    return {{"seeds", survey.seeds}, {"failures", survey.failures}, {"kinds", std::move(kinds)}};
  }

  static void print(const Json& json) { say(json_line(json)); }
};

}  // namespace

std::unique_ptr<TestReport> make_json_report() {
  return std::make_unique<JsonTestReport>();
}

}  // namespace paxoscope::command
