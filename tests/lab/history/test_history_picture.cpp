// The picture of a recorded history: its conflict, its nemesis intervals, its layout and its HTML file.
#include <doctest/doctest.h>

#include <algorithm>

#include "base/rng.h"
#include "engine/history_picture/history_html.h"
#include "engine/history_picture/history_layout.h"
#include "history/readers/history_reader.h"
#include "tests/lab/calling.h"
#include "tests/lab/history/example_histories.h"

namespace paxoscope::histories::picture_test {

CheckedHistory checked_from(const std::string& text) {
  auto history = read_history_text(text, "test.log", {});
  REQUIRE_MESSAGE(history.has_value(), (history ? "" : history.error().text));
  const LinearizabilityBudget budget = default_budget(*history);
  LinearizabilityResult result = history->check(history->initial, budget);
  return {"test.log", std::move(*history), std::move(result), budget};
}

/// Returns up to seven overlapping operations with arbitrary results.
std::string random_history(uint64_t seed) {
  Rng rng(seed);
  std::string text, open[3];
  for (int invoked = 0; invoked < 7;) {
    const uint64_t process = rng.below(3);
    if (open[process].empty()) {
      open[process] = concat(rng.below(2) == 0 ? ":read " : ":write ", rng.below(2), "\n");
      text += concat(process, " :invoke ", open[process]);
      ++invoked;
    } else {
      text += concat(process, rng.below(8) == 0 ? " :info " : " :ok ", std::exchange(open[process], {}));
    }
  }
  return text;
}

/// Returns whether the history up to the failing response is linearizable if only the outcomes of `kept`, and
/// of the operations too early for the conflict, are known.
bool can_be_ordered(const CheckedHistory& checked, const std::vector<uint32_t>& kept) {
  std::vector<HistoryOperation> operations;
  for (uint32_t index = 0; index < checked.history.operations.size(); ++index) {
    HistoryOperation operation = checked.history.operations[index];
    const auto completed_before =
        std::count_if(checked.history.operations.begin(), checked.history.operations.end(),
                      [&](const HistoryOperation& other) { return other.returned < operation.returned; });
    const bool known = std::count(kept.begin(), kept.end(), index) > 0 ||
                       static_cast<size_t>(completed_before) < checked.conflict.earlier_operations;
    if (operation.invoked > checked.result.failing_event || (!known && operation.kind == HistoryKind::read))
      continue;
    if (!known) operation.returned = kNever;
    operations.push_back(operation);
  }
  return check_linearizable(operations, checked.history.initial).verdict == Linearizable::yes;
}

TEST_CASE("history picture: the conflict of an inversion is the old write and the two reads") {
  const CheckedHistory checked = checked_from(test::kInversionHistory);
  std::vector<std::string> descriptions;
  descriptions.reserve(checked.conflict.operations.size());
  for (const uint32_t operation : checked.conflict.operations)
    descriptions.push_back(checked.description(operation));
  CHECK(descriptions == std::vector<std::string>{"process 0: write 1, lines 1 to 2",
                                                 "process 1: read 2, lines 8 to 9",
                                                 "process 2: read 1, lines 10 to 12"});
  CHECK(checked.conflict.minimal);

  const CheckedHistory repeated =
      checked_from(concat("0 :invoke :write 1\n0 :ok :write 1\n", test::kInversionHistory));
  CHECK(repeated.conflict.operations.size() == 3);
  CHECK(repeated.conflict.earlier_operations == 1);
}

TEST_CASE("history picture: conflicts are minimal, and the order that is drawn is valid") {
  int violations = 0, orders = 0;
  for (uint64_t seed = 0; seed < 300; ++seed) {
    const std::string text = random_history(seed);
    CAPTURE(text);
    const CheckedHistory checked = checked_from(text);
    if (checked.result.verdict == Linearizable::no) {
      ++violations;
      const std::vector<uint32_t>& conflict = checked.conflict.operations;
      CHECK(!can_be_ordered(checked, conflict));
      for (const uint32_t spared : conflict) {
        std::vector<uint32_t> rest = conflict;
        std::erase(rest, spared);
        CHECK(can_be_ordered(checked, rest));
      }
      continue;
    }
    ++orders;
    const HistoryLayout layout(checked, std::nullopt);
    const HistoryViewport viewport{0, layout.extent(), 1000};
    const std::vector<uint32_t>& order = checked.result.keys.at(0).order;
    CHECK(order_explains(checked.history.operations, order, checked.history.initial));
    const std::vector<PlacedPoint> points = layout.place_order(viewport).value_or(std::vector<PlacedPoint>());
    REQUIRE(points.size() == order.size());
    for (size_t i = 0; i < points.size(); ++i) {
      const std::vector<PlacedBar> bars = layout.place_lane(viewport, points[i].lane);
      const auto bar = std::find_if(bars.begin(), bars.end(),
                                    [&](const PlacedBar& each) { return each.operation == order[i]; });
      REQUIRE(bar != bars.end());
      CHECK(points[i].x > bar->left);
      CHECK((points[i].x < bar->right || checked.history.operations[order[i]].pending()));
      if (i > 0) CHECK(points[i].x > points[i - 1].x);
    }
  }
  CHECK(violations > 30);
  CHECK(orders > 30);
}

TEST_CASE("history picture: nemesis operations are paired by Jepsen's usual names") {
  const auto intervals = [](std::initializer_list<const char*> names) {
    std::string text, found;
    for (const char* name : names)
      text += concat(":nemesis :info :", name, " nil\n:nemesis :info :", name, " nil\n");
    for (const NemesisInterval& fault : checked_from(text + "0 :invoke :write 1\n").history.nemesis)
      found +=
          concat(fault.name, " ", fault.began, "-", fault.ended == kNever ? "" : concat(fault.ended), ";");
    return found;
  };
  CHECK(intervals({"stop", "start", "stop", "start"}) == "start 3-6;start 7-;");
  CHECK(intervals({"start-partition", "kill", "start", "stop-partition"}) == "start-partition 1-8;kill 3-6;");
  CHECK(intervals({"pause", "bump-clock", "resume", "reset-clock"}) == "pause 1-6;bump-clock 3-8;");
  CHECK(intervals({"isolate", "kill", "recover"}) == "isolate 1-6;kill 3-6;");
  // Checks are no faults, and a remedy whose fault is not in effect does nothing.
  CHECK(intervals({"check-offsets", "kill", "start", "resume", "start"}) == "kill 3-6;");
  CHECK(intervals({"start-partition", "resume", "start", "reset-clock", "stop-partition"}) ==
        "start-partition 1-10;");
  CHECK(intervals({"kill", "pause", "stop-packet", "resume", "start"}) == "kill 1-10;pause 3-8;");
  CHECK(intervals({"start-pd", "kill-pd", "pause-pd", "resume-pd", "start-pd"}) ==
        "kill-pd 3-10;pause-pd 5-8;");
  CHECK(intervals({"bump", "start", "stop", "reset", "grow"}) == "bump 1-8;start 3-6;grow 9-10;");
}

TEST_CASE("history picture: a long history costs no more shapes than the picture is wide") {
  std::string text = test::overlapping_rounds(500, 2);
  for (int process = 10; process < 110; ++process)
    text += concat(process, " :invoke :read [0 nil]\n", process, " :info :read [0 nil]\n");
  const CheckedHistory checked = checked_from(text);
  const HistoryLayout layout(checked, std::nullopt);
  CHECK(layout.lanes() == 4);  // The short-lived processes take over the lanes of those that have ended.
  const HistoryViewport whole{0, layout.extent(), 200};
  for (size_t lane = 0; lane < layout.lanes(); ++lane) CHECK(layout.place_lane(whole, lane).size() <= 50);
  CHECK(layout.lane_name({0, 3, 200}, 0) == "0");
  CHECK(!layout.place_order(whole).has_value());
  CHECK(layout.place_order(layout.opening_viewport(1000)).has_value());
  CHECK(HistoryLayout(checked, 1).extent() == 4 * 250 + 1);

  const std::string html = history_html(checked_from(test::overlapping_rounds(510, 1)));
  CHECK(html.find("Only 2000 of this key's 2040 events are drawn") != std::string::npos);
}

TEST_CASE("history picture: long text is cut between characters") {
  CHECK(abbreviated("abcde", 5) == "abcde");
  CHECK(abbreviated("abcdef", 5) == "ab…ef");
  CHECK(abbreviated("äöüßéè", 4) == "äö…è");
  CHECK(abbreviated("a\nb", 5) == "a b");
  CHECK(abbreviated(std::string(1000, '\x80'), 5).size() < 30);
}

TEST_CASE("history picture: check-history --html keeps the verdict, and the file's text stays text") {
  const test::Folder folder;
  const std::string out = folder.file("out.html"), to_html = "' --html '" + out + "'";
  const std::string inversion = folder.write("inversion.log", test::kInversionHistory);
  CHECK(test::call(folder, "check-history '" + inversion + to_html).exit == 1);
  const std::string html = read_file(out);
  for (const char* part : {"Not linearizable", "<li>process 1: read 2, lines 8 to 9</li>",
                           "<g class=\"conflict\">", "nemesis: start", "<polyline"})
    CHECK_MESSAGE(html.find(part) != std::string::npos, std::string(part));

  const std::string markup = R"("<img src=x>")";
  const std::string hostile =
      folder.write("<img src=x>.jsonl",
                   concat(R"({"process":"nemesis","type":"info","f":)", markup, "}\n",
                          R"({"type":"invoke","f":"get","process":)", markup, R"(,"key":)", markup, "}\n",
                          R"({"type":"ok","f":"get","process":)", markup, R"(,"value":)", markup, "}\n"));
  CHECK(test::call(folder, "check-history '" + hostile + to_html).exit == 1);
  CHECK(read_file(out).find("<img") == std::string::npos);
  CHECK(read_file(out).find("&lt;img src=x&gt;") != std::string::npos);

  const std::string repeated =
      folder.write("repeated.log", concat("0 :invoke :write 1\n0 :ok :write 1\n", test::kInversionHistory));
  CHECK(test::call(folder, "check-history --steps 1 '" + repeated + to_html).exit == 2);
  CHECK(read_file(out).find("The search reached its limit of 1 step ") != std::string::npos);

  for (const std::string& bad :
       {concat(inversion, "' '", repeated, to_html), concat(inversion, "' --html '", inversion, "'"),
        concat(inversion, "' --html '", folder.file("missing/out.html"), "'")})
    CHECK(test::call(folder, "check-history '" + bad).exit == 2);
  CHECK(read_file(inversion) == test::kInversionHistory);
}

}  // namespace paxoscope::histories::picture_test
