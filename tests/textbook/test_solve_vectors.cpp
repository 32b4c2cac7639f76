// Given vector timestamps, concurrent pairs, and possible orders of events.
#include <doctest/doctest.h>

#include <algorithm>
#include <numeric>
#include <set>

#include "base/rng.h"
#include "tests/effort.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::solve_vectors_test {

using typed_question::solved;
using typed_question::understood;
using typed_question::verdicts;
constexpr solve::QuestionKind kClocks = solve::QuestionKind::clocks;

TEST_CASE("solve clocks: given vectors are compared, or refused with the reason") {
  const solve::Solution solution =
      solved({kClocks, "f: (2,7,1)\ng: (3,8,4)\nh: (2,8,6)\ncompare h g\norder g f"}).value();
  CHECK(verdicts(solution) == "No: they are concurrent; (g, h); No");
  CHECK(solution.answers[0].reason.ends_with(
      "h [2,8,6] is ahead in component 3, and g [3,8,4] in component 1."));
  CHECK(verdicts(solved({kClocks, "Is [1,2] < [1,2]?"}).value()) == "No: they are the same event; None");
  CHECK(understood(kClocks, "f: (1,0)\ng: (1,0,0)").starts_with("line 2: [1,0,0] has 3 components"));
  CHECK(understood(kClocks, "f: (1,0)\ng: (1,1)\nf -> g").starts_with("line 3: cannot read"));
  CHECK(understood(kClocks, "P1: (1,0) (2,0)").starts_with("line 1: cannot read"));
  CHECK(understood(kClocks, "f: (1,0)").starts_with("line 1: there is only one timestamp"));
}

TEST_CASE("solve clocks: an order is told from messages and cuts, and keeps its direction") {
  const std::string rows = "P1: a b | P2: c d | ";
  for (const auto& each : std::initializer_list<std::pair<const char*, const char*>>{
           {"Order of messages: a -> d", "a -> d"},
           {"Is the order c d a possible?", "order c d a"},
           {"Is c, d a possible order?", "order c d"},
           {"Is the cut {b, d} consistent with the order?", "cut b d"},
           {"compare d > a, c > b", "compare a d | compare b c"},
           {"Order: a -> d", "a -> d [3: order]"},
           {"Is d > a?", "compare a d"}})
    CHECK(understood(kClocks, concat("P1: a b\nP2: c d\n", each.first)) == rows + each.second);
  CHECK(understood(kClocks, "P1: a b\norder b > a").starts_with("line 2: cannot read"));
  CHECK(
      understood(kClocks, "P1: a b\nP2: c\norder a -> c -> b").starts_with("line 3: this could be an order"));
  for (const char* question :
       {"Is [1,1] > [1,0]?",
        "Is [1,1] the event that follows [1,0]?",
        "Is [1,0] before the later timestamp [1,1]?",
        "Does [1,0] happen before the event that follows, [1,1]?",
        "Compare [1,1] and [1,0]: does the second happen before the first?",
        "Does [1,1] causally follow [1,0]?",
        "Given [1,1] and [1,0], does the latter precede the former?",
        "True or false: given [1,1] and [1,0], does the first happen after the second in this run?",
        "Is [1,1] before, after or concurrent with [1,0]?",
        "Is [1,1] before, or after [1,0]?",
        "Does [1,0] precede (<) [1,1]?",
        "Does [1,1] happen before or after [1,0]?",
        "Is [1,1] before OR after [1,0]?",
        "Is [1,1] later than [1,0]?",
        "Is it true that [1,1] follows [1,0]?",
        "Compare [1,0] and [1,1]: before, after or concurrent?",
        "Does [1,0] precede [1,1] after the run?",
        "After the run, is [1,0] before [1,1]?",
        "Is VC1 = [1,0] < VC2 = [1,1]?",
        "Given [1,1] and [1,0], does the first happen after the second?",
        "Is [1,0] before [1,1] after the run?",
        "Is [1,0] < [1,1] after the merge?",
        "Given [1,0] and [1,1], does the second happen after the first?",
        "Given [1,1] and [1,0], does the second happen before the first?"})
    CHECK(verdicts(solved({kClocks, question}).value()) == "Yes; None");
  for (const char* unclear :
       {"Given [1,0] and [1,1], after the merge is the first before the second?",
        "Is [1,0] preceded by [1,1]?", "Does [1,0] happen before the event that follows ([1,1])?",
        "Compare [1,0] and [1,1]: is the first concurrent with the second or before it?",
        "Is [1,0] before or equal to the event that follows ([1,1])?", "Is [1,0] less than [1,1] after that?",
        "Is [1,0] before, or equal to, the event that follows ([1,1])?",
        "Given [1,0] and [1,1] at the second process, does the first happen before the other?"})
    CHECK(understood(kClocks, unclear).starts_with("line 1: it is unclear"));
  CHECK(
      solved({kClocks, "Given [1,0] and [1,1], does the second happen before the first?"})->skipped.empty());
  for (const char* relation : {">=", "<=", "=<", "≥", "≤"})
    CHECK(understood(kClocks, concat("Is [1,1] ", relation, " [1,1]?"))
              .starts_with("line 1: compare with < or >"));
}

/// Events 0 to 5, each with the events that directly precede it.
struct Graph {
  std::vector<std::set<size_t>> causes;

  /// Returns every order in which the events can be carried out.
  [[nodiscard]] std::set<std::vector<size_t>> schedules() const {
    std::set<std::vector<size_t>> all;
    std::vector<size_t> order(causes.size());
    std::iota(order.begin(), order.end(), 0);
    do {
      std::set<size_t> done;
      for (const size_t event : order)
        if (std::includes(done.begin(), done.end(), causes[event].begin(), causes[event].end()))
          done.insert(event);
      if (done.size() == order.size()) all.insert(order);
    } while (std::next_permutation(order.begin(), order.end()));
    return all;
  }
};

TEST_CASE("solve clocks: concurrent pairs and orders agree with a search of all schedules") {
  constexpr size_t kEvents = 6;
  Rng rng(94);
  size_t counts[2] = {};
  for (uint64_t round = effort(5'000, 200, 40); round > 0; --round) {
    Graph graph;
    std::string rows[3] = {"P1:", "P2:", "P3:"}, messages, question = "concurrent pairs\norder";
    std::vector<uint64_t> process_of;
    for (size_t event = 0; event < kEvents; ++event) {
      std::set<size_t>& causes = graph.causes.emplace_back();
      const uint64_t process = process_of.emplace_back(rng.below(3)), sender = rng.below(event + 1);
      rows[process] += concat(" e", event);
      for (size_t earlier = 0; earlier < event; ++earlier)
        if (process_of[earlier] == process) causes.insert(earlier);
      if (process_of[sender] == process) continue;
      causes.insert(sender);
      messages += concat("e", sender, " -> e", event, "\n");
    }
    std::vector<size_t> asked = {0, 1, 2, 3, 4, 5};
    for (uint64_t swaps = rng.below(3); swaps > 0; --swaps)
      std::swap(asked[rng.below(kEvents)], asked[rng.below(kEvents)]);
    asked.resize(2 + rng.below(kEvents - 1));
    for (const size_t event : asked) question += concat(" e", event);

    std::set<std::pair<size_t, size_t>> precedes;  // In some schedule.
    bool is_possible = false;
    for (std::vector<size_t> schedule : graph.schedules()) {
      for (size_t later = 0; later < kEvents; ++later)
        for (size_t earlier = 0; earlier < later; ++earlier)
          precedes.emplace(schedule[earlier], schedule[later]);
      std::erase_if(schedule,
                    [&](size_t event) { return std::count(asked.begin(), asked.end(), event) == 0; });
      is_possible |= schedule == asked;
    }
    ++counts[is_possible ? 1 : 0];

    const std::string text = concat(rows[0], "\n", rows[1], "\n", rows[2], "\n", messages, question);
    const solve::Solution execution = solved({kClocks, text}).value();
    std::string vectors;
    for (size_t item = 0; item < kEvents; ++item)
      vectors += concat(execution.diagram.items[item].label, ": ",
                        execution.answers[0].evidence.timestamps[item].vector, "\n");
    INFO(text);
    for (const solve::Solution& solution : {execution, solved({kClocks, vectors + question}).value()}) {
      CHECK(solution.answers.back().verdict == (is_possible ? "Yes" : "No"));
      const solve::Answer& pairs = solution.answers[solution.answers.size() - 2];
      std::string listed = pairs.verdict;
      for (const std::string& line : pairs.details) listed += line;
      for (const auto& pair : precedes) {
        const auto is_listed = [&](size_t a, size_t b) {
          return listed.find(concat("(e", a, ", e", b, ")")) != std::string::npos;
        };
        CHECK((is_listed(pair.first, pair.second) != is_listed(pair.second, pair.first)) ==
              precedes.contains({pair.second, pair.first}));
      }
    }
  }
  CHECK(std::min(counts[0], counts[1]) > 5);
}

}  // namespace paxoscope::test::solve_vectors_test
