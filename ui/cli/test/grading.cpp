#include "ui/cli/test/grading.h"

#include <algorithm>
#include <optional>

#include "base/words.h"
#include "node/platform/output_file.h"
#include "play/election_timeout.h"
#include "session/case_store.h"
#include "session/test_session.h"
#include "ui/cli/command.h"
#include "ui/cli/test/graded_case_report.h"
#include "ui/cli/test/rubric.h"

namespace paxoscope::command {
namespace {

/// Returns the flags with which a student can play one seed of `item` on their own machine.
std::string flags_for(const RubricItem& item, const TestArguments& arguments) {
  std::string flags = concat("--part ", testing::kPartNames[static_cast<size_t>(item.part)]);
  if (!item.schedule.empty()) flags += " --schedule " + item.schedule;
  if (arguments.servers != 0) flags += concat(" --servers ", arguments.servers);
  for (const std::string& check : arguments.skip) flags += " --skip " + check;
  for (const std::string& field : arguments.fields) flags += " --field " + testing::shell_argument(field);
  if (arguments.restarts) flags += " --restarts";
  if (arguments.real_time) flags += " --real-time";
  return flags;
}

class Grader {
 public:
  Grader(const TestRequest& request, std::vector<RubricItem> rubric, const testing::TimeBudget& budget,
         const std::atomic<bool>& interrupted)
      : request_(request),
        arguments_(request.arguments),
        rubric_(std::move(rubric)),
        budget_(budget),
        interrupted_(interrupted) {
    sheet_.program =
        arguments_.command.empty() ? arguments_.directory : testing::shell_command(arguments_.command);
    sheet_.visibility = arguments_.visibility;
    for (const RubricItem& item : rubric_) sheet_.cases.push_back({.name = item.name, .points = item.points});
  }

  Result<int> grade() {
    if (const Result<void> claimed = claim_reports(); !claimed) return tl::unexpected<Error>(claimed.error());
    if (const Result<void> saved = save_reports(); !saved) return tl::unexpected<Error>(saved.error());
    const Result<void> played = play_cases();
    const bool out_of_time = !played && budget_.is_spent();
    if (out_of_time)
      explain_unfinished_cases();
    else if (!played && !interrupted_)
      fail_remaining_cases(played.error());
    if (const Result<void> saved = save_reports(); !saved) return tl::unexpected<Error>(saved.error());
    using enum GradedCase::Verdict;
    const bool has_failed = sheet_.count(failed) + sheet_.count(error) != 0;
    if (!played && !(out_of_time && has_failed))
      return tl::unexpected<Error>(budget_.explain(played.error()));
    if (!arguments_.json) say(sheet_.summary());
    return has_failed ? kNotHeld : interrupted_ ? kInterrupted : kHeld;
  }

 private:
  Result<void> play_cases() {
    const Result<testing::TestedProgram> program = request_.prepare();
    if (!program) return tl::unexpected<Error>(program.error());
    const testing::Subject subject = request_.subject_for(*program);
    const Result<testing::TestPlan> plan =
        testing::calibrate(request_.plan_for(program->front_end, rubric_.front().part), subject);
    if (!plan) return tl::unexpected<Error>(plan.error());
    for (size_t i = 0; i < rubric_.size() && !interrupted_; ++i) {
      testing::TestSetting setting{.program = *program, .plan = *plan, .graded_case = rubric_[i].name};
      setting.plan.part = rubric_[i].part;
      setting.plan.schedule = rubric_[i].schedule;
      if (Result<void> played = play_case(i, setting, subject); !played) return played;
      if (Result<void> saved = save_reports(); !saved) return saved;
    }
    return {};
  }

  Result<void> play_case(size_t position, const testing::TestSetting& setting,
                         const testing::Subject& subject) {
    TestArguments arguments = arguments_;
    // A case has fixed seeds even with a time budget, and a directory of its own because they are the same.
    if (!arguments.seed) arguments.seeds = arguments.seeds.value_or(setting.program.graded_seeds);
    arguments.out =
        (arguments.out.empty() ? setting.program.output_directory : std::filesystem::path(arguments.out)) /
        rubric_[position].name;
    const std::string program =
        arguments.command.empty() ? testing::shell_argument(arguments.directory) : setting.program.arguments;
    GradedCaseReport report(sheet_.cases[position],
                            arguments.json ? make_json_report() : make_text_report(position == 0),
                            concat(flags_for(rubric_[position], arguments), " ", program));
    report.begin(setting);
    Result<void> played = testing::TestSession(arguments, setting, subject, report, interrupted_)
                              .play_seeds(budget_.first_share(rubric_.size() - position));
    if (!arguments.json) say("");
    return played;
  }

  void explain_unfinished_cases() {
    for (GradedCase& graded : sheet_.cases)
      if (graded.verdict == GradedCase::Verdict::unfinished)
        graded.message = "The time budget ran out before the first seed of this case had ended.";
  }

  void fail_remaining_cases(const Error& error) {
    std::string report;
    for (std::string& line : split_at(error.text, '\n')) {
      std::replace(line.begin(), line.end(), '\t', ' ');
      report += escape_controls(line) + "\n";
    }
    for (GradedCase& graded : sheet_.cases) {
      if (graded.verdict != GradedCase::Verdict::unfinished) continue;
      graded.verdict = GradedCase::Verdict::error;
      graded.check = "build";
      graded.message = report.substr(0, report.find('\n'));
      graded.report = report;
    }
  }

  Result<void> claim_reports() {
    const auto claim = [](std::optional<native::OutputFile>& file, const char* flag, const std::string& path,
                          native::OutputKind kind, const std::string& other_report) -> Result<void> {
      if (path.empty()) return {};
      return native::OutputFile::claim(flag, path, kind, {other_report},
                                       native::OutputFile::Directory::create)
          .map([&](const native::OutputFile& claimed) { file = claimed; });
    };
    return claim(junit_, "--junit", arguments_.junit, native::OutputKind::junit_report, arguments_.gradescope)
        .and_then([&] {
          return claim(gradescope_, "--gradescope", arguments_.gradescope,
                       native::OutputKind::gradescope_report, arguments_.junit);
        });
  }

  [[nodiscard]] Result<void> save_reports() const {
    if (junit_)
      if (Result<void> saved = junit_->write(junit_xml(sheet_)); !saved) return saved;
    return gradescope_ ? gradescope_->write(gradescope_json(sheet_)) : Result<void>();
  }

  const TestRequest& request_;
  const TestArguments& arguments_;
  const std::vector<RubricItem> rubric_;
  const testing::TimeBudget& budget_;
  const std::atomic<bool>& interrupted_;
  GradeSheet sheet_;
  std::optional<native::OutputFile> junit_, gradescope_;
};

}  // namespace

Result<int> grade_program(const TestRequest& request, const testing::TimeBudget& budget,
                          const std::atomic<bool>& interrupted) {
  Result<std::vector<RubricItem>> rubric = read_rubric(request);
  if (!rubric) return tl::unexpected<Error>(rubric.error());
  return Grader(request, std::move(*rubric), budget, interrupted).grade();
}

}  // namespace paxoscope::command
