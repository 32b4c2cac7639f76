#include "ui/cli/test_command.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <sstream>

#include "scenarios/testing/play/election_timeout.h"
#include "scenarios/testing/play/schedules.h"
#include "ui/cli/command.h"
#include "ui/cli/open.h"
#include "ui/cli/test/case_store.h"
#include "ui/cli/test/process/subprocess.h"
#include "ui/cli/test/test_session.h"
#include "world/action.h"

namespace paxoscope::command {
namespace {

std::atomic<bool> test_interrupted = false;

void interrupt_test(int /*signal*/) {
  test_interrupted = true;
  stop_child_processes();
}

/// Accepts a part's name, or the course's letter for it, with or without the lab's number: "log", "B", "3B".
Result<testing::Part> parse_part(const std::string& text) {
  const std::string_view letter =
      std::string_view(text).substr(text.size() == 2 && (text[0] == '2' || text[0] == '3') ? 1 : 0);
  for (size_t i = 0; i < std::size(testing::kPartNames); ++i)
    if (text == testing::kPartNames[i] ||
        (letter.size() == 1 && (letter[0] == "ABCD"[i] || letter[0] == "abcd"[i])))
      return static_cast<testing::Part>(i);
  return fail(concat("--part must be election, log, persist or snapshot, not ", quote(text)));
}

testing::Part last_implemented_part(const GoProgram& program) {
  if (!program.replicates) return testing::Part::election;
  if (!program.persists) return testing::Part::log;
  return program.has_snapshots ? testing::Part::snapshot : testing::Part::persist;
}

Result<void> check_skipped_ids(const std::vector<std::string>& ids) {
  std::string known;
  for (const testing::CheckInfo& check : testing::all_checks()) known += concat(check.id, ", ");
  for (const std::string& id : ids) {
    const auto checks = testing::all_checks();
    const auto has_id = [&id](const testing::CheckInfo& check) { return id == check.id; };
    if (id != testing::kStallCheck && std::none_of(checks.begin(), checks.end(), has_id))
      return fail(
          concat("--skip: unknown check ", quote(id), "; the checks are ", known, testing::kStallCheck));
  }
  return {};
}

/// The arguments that can be checked before the program is built.
struct TestOptions {
  std::optional<testing::Part> part = {};
  TimeUs budget_us = 0;
  testing::Subject subject = {};
};

Result<TestOptions> read_test_options(const TestArguments& arguments) {
  TestOptions options;
  if (arguments.directory.empty())
    return fail(
        "name the directory of your Raft, such as 'paxoscope test src/raft1', or a saved case with --replay");
  if (!arguments.part.empty()) {
    const Result<testing::Part> part = parse_part(arguments.part);
    if (!part) return tl::unexpected<Error>(part.error());
    options.part = *part;
  }
  if (!arguments.schedule.empty() && testing::find_schedule(arguments.schedule) == nullptr)
    return fail(
        concat("--schedule: unknown schedule ", quote(arguments.schedule), " (see paxoscope test --help)"));
  if (!arguments.time_budget.empty()) {
    const Result<TimeUs> budget_us = parse_duration(arguments.time_budget);
    if (!budget_us) return fail("--time-budget: " + budget_us.error().text);
    if (*budget_us <= 0) return fail("--time-budget must be longer than zero, such as 60s");
    options.budget_us = *budget_us;
  }
  if (const Result<void> known = check_skipped_ids(arguments.skip); !known)
    return tl::unexpected<Error>(known.error());
  options.subject.skipped_checks = arguments.skip;
  for (const std::string& field : arguments.fields)
    if (const Result<void> added = options.subject.recognizer.add_name(field); !added)
      return fail("--field: " + added.error().text);
  return options;
}

Result<testing::TestPlan> plan_test(const TestArguments& arguments, const TestOptions& options,
                                    const GoProgram& program) {
  testing::TestPlan plan{.part = options.part.value_or(last_implemented_part(program)),
                         .servers = arguments.servers,
                         .schedule = arguments.schedule};
  if (const testing::ScheduleInfo* schedule = testing::find_schedule(plan.schedule);
      schedule != nullptr && schedule->part > plan.part)
    return fail(concat("the schedule ", plan.schedule, " needs --part ",
                       testing::kPartNames[static_cast<size_t>(schedule->part)],
                       " or later, but this test has part ",
                       testing::kPartNames[static_cast<size_t>(plan.part)]));
  const Result<TimeUs> timeout_us = testing::measure_election_timeout(options.subject.make_cluster);
  if (!timeout_us) return tl::unexpected<Error>(timeout_us.error());
  plan.election_timeout_us = *timeout_us;
  return plan;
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

/// `trace` becomes the trace that --open shows, if there is one.
Result<int> run_test(TestArguments arguments, std::string& trace) {
  std::optional<testing::SavedCase> saved;
  if (!arguments.replay.empty()) {
    Result<testing::SavedCase> loaded = load_case(arguments.replay);
    if (!loaded) return tl::unexpected<Error>(loaded.error());
    saved = std::move(*loaded);
    if (arguments.directory.empty()) arguments.directory = saved->program;
    arguments.skip.insert(arguments.skip.end(), saved->skipped_checks.begin(), saved->skipped_checks.end());
    arguments.fields.insert(arguments.fields.end(), saved->field_names.begin(), saved->field_names.end());
  }
  Result<TestOptions> options = read_test_options(arguments);
  if (!options) return tl::unexpected<Error>(options.error());

  StatusLine status;
  status.show("Building. The first build takes about half a minute…");
  Result<GoProgram> program = build_go_program(arguments.directory);
  status.clear();
  if (!program) return tl::unexpected<Error>(program.error());
  options->subject.make_cluster = go_cluster_factory(*program);

  TestSetting setting{.program = std::move(*program),
                      .part_was_detected = !options->part && !saved,
                      .is_replay = saved.has_value()};
  if (saved) {
    setting.plan = {.part = saved->test_case.part,
                    .election_timeout_us = saved->test_case.election_timeout_us};
    setting.replayed_check = saved->check;
  } else {
    Result<testing::TestPlan> plan = plan_test(arguments, *options, setting.program);
    if (!plan) return tl::unexpected<Error>(plan.error());
    setting.plan = std::move(*plan);
  }

  const std::unique_ptr<TestReport> report = arguments.json ? make_json_report() : make_text_report();
  report->begin(setting);
  TestSession session(arguments, setting, options->subject, *report, test_interrupted);
  if (const Result<void> played = saved ? session.replay(*saved) : session.play_seeds(options->budget_us);
      !played)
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
