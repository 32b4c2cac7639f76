#include "ui/cli/test/test_request.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "play/schedules.h"
#include "ui/cli/reports/status_line.h"
#include "view/spoken.h"
#include "world/action.h"

namespace paxoscope::command {
namespace {

Result<void> check_skipped_ids(const std::vector<std::string>& ids) {
  std::string known;
  for (const testing::RaftCheckInfo& check : testing::all_checks()) known += concat(check.id, ", ");
  for (const std::string& id : ids) {
    const auto checks = testing::all_checks();
    const auto has_id = [&id](const testing::RaftCheckInfo& check) { return id == check.id; };
    if (id != testing::kStallCheck && std::none_of(checks.begin(), checks.end(), has_id))
      return fail(
          concat("--skip: unknown check ", quote(id), "; the checks are ", known, testing::kStallCheck));
  }
  return {};
}

Result<void> check_program_arguments(const TestArguments& arguments) {
  if (!arguments.command.empty()) return {};
  if (arguments.directory.empty())
    return fail(
        "name the directory of your Raft, such as 'paxoscope test src/raft1', the command of a Maelstrom "
        "node, "
        "such as 'paxoscope test -- python3 raft.py', or a saved case with --replay");
  if (arguments.real_time)
    return fail("--real-time is only for Maelstrom nodes; a lab solution always runs in virtual time");
  if (arguments.restarts)
    return fail("--restarts is only for Maelstrom nodes; a lab solution is restarted from --part persist on");
  return {};
}

/// Returns "election, log or store".
std::string list_parts(const testing::FrontEnd& front_end) {
  std::vector<std::string> names;
  for (const testing::Part part : testing::parts_of(front_end))
    names.emplace_back(testing::kPartNames[static_cast<size_t>(part)]);
  return list_in_words(names, " or ");
}

}  // namespace

std::optional<testing::Part> find_part(const std::string& text) {
  constexpr std::string_view kLetters = "ABCDabcd";
  const std::string_view letter =
      std::string_view(text).substr(text.size() == 2 && (text[0] == '2' || text[0] == '3') ? 1 : 0);
  if (const size_t position = kLetters.find(letter); letter.size() == 1 && position != kLetters.npos)
    return static_cast<testing::Part>(position % (kLetters.size() / 2));
  for (size_t i = 0; i < std::size(testing::kPartNames); ++i)
    if (text == testing::kPartNames[i]) return static_cast<testing::Part>(i);
  return std::nullopt;
}

Result<testing::TestedProgram> TestRequest::prepare() const {
  if (!arguments.command.empty()) return testing::prepare_program(arguments);
  StatusLine status;
  status.show("Building. The first build takes about half a minute…");
  Result<testing::TestedProgram> program = testing::prepare_program(arguments);
  status.clear();
  return program;
}

testing::Subject TestRequest::subject_for(const testing::TestedProgram& program) const {
  return {.make_cluster = program.make_cluster,
          .recognizer = recognizer,
          .skipped_checks = arguments.skip,
          .front_end = program.front_end};
}

testing::TestPlan TestRequest::plan_for(const testing::FrontEnd& front_end,
                                        testing::Part default_part) const {
  return {.part = part.value_or(default_part),
          .servers = arguments.servers,
          .schedule = arguments.schedule,
          .front_end = front_end};
}

Result<TestRequest> read_test_request(TestArguments arguments) {
  if (const Result<void> named = check_program_arguments(arguments); !named)
    return tl::unexpected<Error>(named.error());
  const testing::FrontEnd front_end = testing::front_end_of(arguments);
  TestRequest request;
  if (!arguments.part.empty()) {
    request.part = find_part(arguments.part);
    // The lab's letters differ from year to year, and none means what it means for Raft.
    if (!request.part || (front_end.has_clerks() && arguments.part.size() <= 2))
      return fail(concat("--part must be ", list_parts(front_end), ", not ", quote(arguments.part)));
  }
  if (!arguments.schedule.empty() && testing::find_schedule(arguments.schedule) == nullptr)
    return fail(
        concat("--schedule: unknown schedule ", quote(arguments.schedule), " (see paxoscope test --help)"));
  if (!arguments.time_budget.empty()) {
    const Result<TimeUs> budget_us = parse_duration(arguments.time_budget);
    if (!budget_us) return fail("--time-budget: " + budget_us.error().text);
    if (*budget_us <= 0) return fail("--time-budget must be longer than zero, such as 60s");
    request.budget_us = *budget_us;
  }
  if (const Result<void> known = check_skipped_ids(arguments.skip); !known)
    return tl::unexpected<Error>(known.error());
  for (const std::string& field : arguments.fields)
    if (const Result<void> added = request.recognizer.add_name(field); !added)
      return fail("--field: " + added.error().text);
  request.arguments = std::move(arguments);
  if (const Result<void> playable =
          testing::check_plan(request.plan_for(front_end, testing::parts_of(front_end).back()));
      !playable)
    return tl::unexpected<Error>(playable.error());
  return request;
}

}  // namespace paxoscope::command
