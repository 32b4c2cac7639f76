#include "ui/cli/test_command.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <sstream>

#include "play/election_timeout.h"
#include "process/subprocess.h"
#include "session/case_store.h"
#include "ui/cli/command.h"
#include "ui/cli/open.h"
#include "ui/cli/test/grading.h"
#include "ui/cli/test/starter.h"
#include "ui/cli/test/test_report.h"

namespace paxoscope::command {
namespace {

std::atomic<bool> test_interrupted = false;

void interrupt_test(int /*signal*/) {
  test_interrupted = true;
  testing::stop_child_processes();
}

/// Prints an error that may have several lines, such as the compiler's messages.
int report_test_error(const Error& error) {
  if (test_interrupted) {
    print_safe_line(stderr, "Interrupted.");
    return kInterrupted;
  }
  std::istringstream lines(error.text);
  std::string line;
  std::getline(lines, line);
  bad_input(line);
  while (std::getline(lines, line)) {
    std::replace(line.begin(), line.end(), '\t', ' ');
    print_safe_line(stderr, line);
  }
  return kBadInput;
}

/// Completes the arguments from a saved case. A program on the command line takes the place of the saved one.
Result<void> adopt_saved_case(const testing::SavedCase& saved, TestArguments& arguments) {
  const bool is_node = !saved.command.empty();
  if (is_node ? !arguments.directory.empty() : !arguments.command.empty())
    return fail(concat(arguments.replay, " is a case for ",
                       is_node ? "a Maelstrom node, so give a command after -- instead of a directory"
                               : "a lab solution, so give a directory instead of a command"));
  if (arguments.directory.empty() && arguments.command.empty()) {
    arguments.directory = saved.program;
    arguments.command = saved.command;
  }
  arguments.restarts = arguments.restarts || saved.restarts;
  arguments.real_time = arguments.real_time || saved.real_time;
  arguments.skip.insert(arguments.skip.end(), saved.skipped_checks.begin(), saved.skipped_checks.end());
  arguments.fields.insert(arguments.fields.end(), saved.field_names.begin(), saved.field_names.end());
  return {};
}

Result<testing::TestSetting> prepare_test(const TestRequest& request,
                                          const std::optional<testing::SavedCase>& saved) {
  Result<testing::TestedProgram> program = request.prepare();
  if (!program) return tl::unexpected<Error>(program.error());
  testing::TestSetting setting{.program = std::move(*program)};
  if (saved) {
    setting.plan = {.part = saved->test_case.part,
                    .election_timeout_us = saved->test_case.election_timeout_us,
                    .schedule = saved->test_case.schedule,
                    .front_end = setting.program.front_end};
    if (const Result<void> playable = testing::check_plan(setting.plan); !playable)
      return fail("this case does not fit the program: " + playable.error().text);
    setting.replayed_check = saved->check;
    setting.is_replay = true;
    setting.replay_warning = testing::replay_warning(*saved, setting.program);
    return setting;
  }
  setting.part_was_detected = !request.part;
  Result<testing::TestPlan> plan = request.plan_for(setting.program.front_end, setting.program.default_part);
  if (const Result<void> playable = testing::check_plan(*plan); !playable)
    return tl::unexpected<Error>(playable.error());
  plan = testing::calibrate(*plan, request.subject_for(setting.program));
  if (!plan) return tl::unexpected<Error>(plan.error());
  setting.plan = std::move(*plan);
  return setting;
}

/// `trace` becomes the trace that --open shows, if there is one.
Result<int> run_test(TestArguments arguments, std::string& trace) {
  if (!arguments.init.empty())
    return write_starter(arguments.init, arguments.directory).map([] { return kHeld; });
  if (!arguments.directory.empty() && !arguments.command.empty())
    return fail(concat("give either a lab directory or a node's command, but not both; to run the node in ",
                       arguments.directory, ", change to that directory first"));
  std::optional<testing::SavedCase> saved;
  if (!arguments.replay.empty()) {
    Result<testing::SavedCase> loaded = testing::load_case(arguments.replay);
    if (!loaded) return tl::unexpected<Error>(loaded.error());
    saved = std::move(*loaded);
    if (const Result<void> adopted = adopt_saved_case(*saved, arguments); !adopted)
      return tl::unexpected<Error>(adopted.error());
  }
  const Result<TestRequest> request = read_test_request(arguments);
  if (!request) return tl::unexpected<Error>(request.error());
  if (!arguments.junit.empty() || !arguments.gradescope.empty())
    return grade_program(*request, testing::TimeBudget(request->budget_us), test_interrupted);
  if (!arguments.points.empty()) return fail("--points requires --gradescope or --junit");

  const Result<testing::TestSetting> setting = prepare_test(*request, saved);
  if (!setting) return tl::unexpected<Error>(setting.error());
  const testing::Subject subject = request->subject_for(setting->program);
  const std::unique_ptr<TestReport> report = arguments.json ? make_json_report() : make_text_report();
  report->begin(*setting);
  testing::TestSession session(arguments, *setting, subject, *report, test_interrupted);
  const testing::Deadline deadline = testing::deadline_for_budget(request->budget_us);
  if (const Result<void> played = saved ? session.replay(*saved) : session.play_seeds(deadline); !played)
    return tl::unexpected<Error>(played.error());
  trace = session.first_trace();
  return session.totals().failures != 0 ? kNotHeld : test_interrupted ? kInterrupted : kHeld;
}

}  // namespace

int test_program(const TestArguments& arguments) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, interrupt_test);
  std::string trace;
  const Result<int> code = run_test(arguments, trace);
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
  if (!code) return report_test_error(code.error());
  if (arguments.open && !trace.empty() && !test_interrupted)
    open_visualizer({.targets = {trace}, .port = std::nullopt, .no_browser = false});
  return *code;
}

}  // namespace paxoscope::command
