// Initial logs keep their meaning in an assignment's link.
#include <doctest/doctest.h>

#include "assignment/log_lines.h"
#include "base/text.h"
#include "tests/teaching/assignment/solutions.h"

namespace paxoscope::assignment::log_lines_test {

using Lines = std::vector<std::string>;

std::string long_table() {
  std::string text = "Index,A\n";
  for (int index = 1; index <= 20; ++index) text += concat(index, ",", index == 1 ? "1" : "", "\n");
  return text;
}

TEST_CASE("assignment logs: a link stores the typed lines, unless that would change their meaning") {
  CHECK(log_lines_for_link("a  1 1\n\nb [1]\n") == Lines{"a 1 1", "b [1]"});
  CHECK(log_lines_for_link("A\t1\t\t2\nB\t1\t2") == Lines{"A: 1 - 2", "B: 1 2"});
  CHECK(log_lines_for_link("slot  1  2\nA        2") == Lines{"A: - 2"});
  CHECK(log_lines_for_link(long_table()) == Lines{"A: 1"});
}

TEST_CASE("assignment logs: an error names the line as it was typed") {
  Assignment task = ready_made("raft-elect");
  task.logs = log_lines_for_link(long_table() + "\n21,x\n");
  const auto variant = make_variant(task, 0);
  REQUIRE_FALSE(variant);
  CHECK(variant.error().text.starts_with("Initial logs, line 23: 'x' is neither"));
}

TEST_CASE("assignment logs: a line with two readings is refused, and its plain form is accepted") {
  const Result<void> checked = check_logs_are_unambiguous({"A: [1, 1] 3", "B: 1"});
  REQUIRE_FALSE(checked);
  CHECK_MESSAGE(checked.error().text.ends_with(": 'A: 1 1 3', 'B: 1'."), checked.error().text);
  for (const Lines& doubtful :
       {Lines{"A: [1, 1] 3"}, Lines{"t1 [1 t2]"}, Lines{"S1 (down): 1"}, Lines{"A: promised 3.1"}}) {
    const ParsedLogs parsed = parse_log_lines(doubtful);
    Lines plain;
    plain.reserve(parsed.logs.size());
    for (const InitialLog& log : parsed.logs) plain.push_back(format_initial_log(log, parsed.logs));
    CHECK_MESSAGE(check_logs_are_unambiguous(plain).has_value(), doubtful[0]);
  }
}

}  // namespace paxoscope::assignment::log_lines_test
