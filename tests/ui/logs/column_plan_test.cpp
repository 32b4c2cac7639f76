// Which indexes of the logs get a column: folding, shrinking and scrolling, in that order.
#include "ui/views/log_column/column_plan.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <random>
#include <string>
#include <vector>

namespace paxoscope::ui::column_plan_test {
namespace {

using Terms = std::vector<uint64_t>;

constexpr ColumnWidths kWidths{
    .room = 400, .fold = 70, .min_full = 70, .max_full = 110, .min_compact = 32, .max_compact = 66};

/// A term of 0 is a hole.
Observation observe_logs(const std::vector<Terms>& logs, LogIndex committed) {
  Observation seen;
  for (const Terms& terms : logs) {
    ServerView& server = seen.servers.emplace_back();
    server.id = static_cast<ServerId>(seen.servers.size());
    server.log_length = terms.size();
    server.decided_index = std::min<LogIndex>(committed, terms.size());
    for (LogIndex index = 1; index <= terms.size(); ++index) {
      if (terms[index - 1] == 0) continue;
      LogCell& cell = server.cells.emplace_back();
      cell.index = index;
      cell.epoch = {.number = terms[index - 1], .is_term = true};
      cell.attempt_id = index * 100 + terms[index - 1];
    }
  }
  return seen;
}

ColumnPlan plan_for(const std::vector<Terms>& logs, LogIndex committed, LogIndex focus = 0) {
  const LogExtent extent = measure_logs(observe_logs(logs, committed), nullptr);
  return plan_columns(extent, kWidths, {.last = extent.longest + 1, .focus = focus});
}

bool differ_at(const std::vector<Terms>& logs, LogIndex index) {
  const auto term = [&](const Terms& log) { return index <= log.size() ? log[index - 1] : UINT64_MAX; };
  return std::any_of(logs.begin(), logs.end(),
                     [&](const Terms& log) { return term(log) != term(logs[0]) || term(log) == 0; });
}

}  // namespace

TEST_CASE("log columns: short logs are shown whole, with one spare column") {
  const ColumnPlan plan = plan_for({{1, 1}, {1}, {}}, 1);
  CHECK(plan.first == 1);
  CHECK(plan.last() == 3);
  CHECK(plan.pitch == 110);
  CHECK_FALSE(plan.compact);
}

TEST_CASE("log columns: the committed prefix folds first, only as far as needed, and never one entry") {
  const ColumnPlan plan = plan_for({Terms(20, 1), Terms(20, 1)}, 20);
  CHECK(plan.folded);
  CHECK(plan.first == 18);
  CHECK(plan.last() == 21);
  CHECK_FALSE(plan.compact);
  const ColumnPlan one = plan_for({Terms(5, 1), Terms(5, 1)}, 1);
  CHECK_FALSE(one.folded);
  CHECK(one.first == 1);
  CHECK(one.compact);
}

TEST_CASE("log columns: logs of equal length with different entries are not folded") {
  const ColumnPlan plan = plan_for({{1, 1, 3}, {1, 1, 3, 3}, {1, 1, 2, 2, 2, 4}, {1, 1, 2}, {1}}, 0);
  CHECK(plan.first == 1);
  CHECK(plan.last() == 7);
  CHECK(plan.compact);
}

TEST_CASE("log columns: what can be neither folded nor shrunk scrolls to the focus") {
  for (const LogIndex focus : {2, 3, 20, 40}) {
    const ColumnPlan plan = plan_for({Terms(40, 1), {1, 1}}, 2, focus);
    CHECK(plan.compact);
    CHECK(plan.first <= focus);
    CHECK(plan.last() >= focus);
  }
}

TEST_CASE("log columns: a spare or removed server does not stop the fold, but a joining one does") {
  Observation seen = observe_logs({Terms(20, 1), Terms(20, 1), {}}, 20);
  ServerView& third = seen.servers.back();
  CHECK(measure_logs(seen, nullptr).foldable == 0);
  third.configuration = 0;
  CHECK(measure_logs(seen, nullptr).foldable == 20);
  third.joining = 2;
  CHECK(measure_logs(seen, nullptr).foldable == 0);
  third.joining = 0;
  third.role = Role::retired;
  third.log_length = 5;
  third.trimmed_to = 5;
  CHECK(measure_logs(seen, nullptr).foldable == 20);
}

TEST_CASE("log columns: a conflict outside the observed window stops the fold") {
  Observation seen = observe_logs({Terms(50, 1), Terms(50, 1)}, 50);
  seen.window_first = 30;
  const std::vector<LogIndex> conflicts = {7};
  CHECK(measure_logs(seen, &conflicts).foldable == 6);
  CHECK(measure_logs(seen, &conflicts).differences(1, 29) == 1);
}

TEST_CASE("log columns: with random logs, no index that differs is folded or hidden without being counted") {
  std::mt19937 random(1);
  const auto below = [&](uint64_t bound) { return random() % bound; };
  std::map<std::string, int> met;
  for (int trial = 0; trial < 3000; ++trial) {
    CAPTURE(trial);
    std::vector<Terms> logs(1 + below(7), Terms(below(2) == 0 ? below(8) : below(40), 1));
    const uint64_t tail = below(3) == 0 ? 30 : 4;
    for (Terms& log : logs) {
      for (uint64_t more = below(tail); more > 0; --more) log.push_back(1 + below(2));
      if (!log.empty() && below(12) == 0) log[below(log.size())] = below(2) * 9;
    }
    const LogIndex committed = below(45);
    const LogExtent extent = measure_logs(observe_logs(logs, committed), nullptr);
    ColumnWidths widths = kWidths;
    widths.room = static_cast<float>(80 + below(700));
    if (below(4) == 0) widths.min_compact = 0;
    const LogIndex last = std::max<LogIndex>(extent.longest + below(2), 1);
    const ColumnRequest request{last, 1 + below(last), below(last + 1),
                                below(4) == 0 ? 1 + below(last + 3) : 0};
    const ColumnPlan plan = plan_columns(extent, widths, request);

    REQUIRE(plan.last() <= last);
    REQUIRE(plan.columns <= kMaxLogColumns);
    REQUIRE(plan.pitch >= (plan.compact ? widths.min_compact : widths.min_full));
    REQUIRE(plan.pitch * static_cast<float>(plan.columns) + (plan.folded ? widths.fold : 0) <= widths.room);
    uint64_t before = 0, after = 0;
    for (LogIndex index = 1; index <= extent.longest; ++index) {
      if (!differ_at(logs, index)) continue;
      before += index < plan.first ? 1 : 0;
      after += index > plan.last() ? 1 : 0;
    }
    REQUIRE(extent.differences(1, plan.first - 1) == before);
    REQUIRE(extent.differences(plan.last() + 1, extent.longest) == after);
    if (plan.folded) {
      REQUIRE(before == 0);
      REQUIRE(plan.first - 1 >= 2);
      REQUIRE(plan.first - 1 <= committed);
    }
    if (request.asked_first == 0 && request.focus > extent.foldable) {
      REQUIRE(plan.first <= request.focus);
      REQUIRE(plan.last() >= request.focus);
    }
    if (request.asked_first >= last) REQUIRE(plan.last() == last);
    ++met[plan.folded ? "folded" : "unfolded"];
    ++met[plan.compact ? "compact" : "full"];
    met["hidden before"] += before > 0 ? 1 : 0;
    met["hidden after"] += after > 0 ? 1 : 0;
  }
  CHECK(met.size() == 6);
  for (const auto& kind : met) CHECK_MESSAGE(kind.second > 100, kind.first);
}

}  // namespace paxoscope::ui::column_plan_test
