// Typed histories with appends, and with reads of a missing key.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <numeric>

#include "base/rng.h"
#include "tests/effort.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::solve_appends_test {

using typed_question::solved;
using typed_question::verdicts;
constexpr solve::QuestionKind kHistory = solve::QuestionKind::history;

TEST_CASE("solve history: a write that timed out may take effect at any later time, or never") {
  const auto linearizable = [](const char* reads) -> std::string {
    const auto solution = solve::solve_question(
        {solve::QuestionKind::history, concat("P1: write(x,1) 2-?\nP2: ", reads)}, solve::Depth::answers);
    return solution ? solution->answers.at(0).verdict : solution.error().text;
  };
  CHECK(linearizable("read(x)=0 30-40") == "Yes");
  CHECK(linearizable("read(x)=0 30-40 read(x)=1 50-60") == "Yes");
  CHECK(linearizable("read(x)=1 30-40 read(x)=0 50-60") == "No");
  CHECK(linearizable("read(x)=1 0-1") == "No");
  CHECK(linearizable("read(x)=1 3-?").find("a read that timed out") != std::string::npos);
  CHECK(linearizable("write(x,2) 3-? read(x)=1 5-6").find("to a new process") != std::string::npos);
}

TEST_CASE(
    "solve history: a key is missing only before its first write, and only if it has no initial value") {
  for (const char* result : {"KeyNotFound", "not found", "no such key", "ErrNoKey", "missing"}) {
    const auto verdict = [&](const char* before, const char* times) {
      return solved({kHistory, concat(before, "U: Put(k,a) 0-4\nV: Get(k) -> ", result, times)})
          .value()
          .answers[0]
          .verdict;
    };
    CHECK(verdict("", " 1-6") == "Yes");
    CHECK(verdict("", " 5-6") == "No");
    CHECK(verdict("k starts at 5\n", " 1-6") == "No");
  }
  CHECK(verdicts(solved({kHistory, "U: put(k, missing) get(k) -> missing"}).value()) ==
        "Not judged; Yes; Yes");
}

TEST_CASE("solve history: a lost append is explained by the reads that no order fits") {
  const solve::Solution solution =
      solved({kHistory, "U: Put(j,a) 0-1\nU: Append(j,b) 2-3\nV: Get(j) -> a 4-5, Get(j) -> ab 6-7"}).value();
  CHECK(verdicts(solution) == "No; Yes; Yes");
  CHECK(solution.answers[0].reason.starts_with("No order that respects real time explains V's read(j)=a."));
  CHECK(solution.answers[0].evidence.marks.size() == 3);
  CHECK(typed_question::understood(kHistory, "x starts at 5\nU: append(x,1)")
            .starts_with("line 2: an append needs x"));
}

struct Call {
  uint64_t process, start, end;
  std::string verb, key, value;
};

/// Tries every order of the calls.
bool has_order(const std::vector<Call>& calls, bool respects_time) {
  std::vector<size_t> order(calls.size());
  std::iota(order.begin(), order.end(), 0);
  do {
    std::map<std::string, std::string> store;
    bool fits = true;
    for (size_t at = 0; fits && at < order.size(); ++at) {
      const Call& call = calls[order[at]];
      for (size_t later = at + 1; later < order.size(); ++later)
        fits &= calls[order[later]].end >= call.start ||
                (!respects_time && calls[order[later]].process != call.process);
      std::string& stored = store[call.key];
      if (call.verb == "get")
        fits &= stored == call.value;
      else
        stored = (call.verb == "append" ? stored : "") + call.value;
    }
    if (fits) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

TEST_CASE("solve history: appends and missing keys agree with a search of all orders") {
  Rng rng(93);
  size_t counts[3] = {};
  for (uint64_t round = effort(30'000, 1'500, 300); round > 0; --round) {
    std::vector<Call> calls;
    std::string text;
    uint64_t free_from[3] = {};
    for (uint64_t count = 2 + rng.below(4); count > 0; --count) {
      constexpr const char* kVerbs[] = {"put", "append", "append", "get", "get"};
      constexpr const char* kValues[] = {"a", "b", "", "ab", "ba", ""};
      Call call{rng.below(3), 0, 0, kVerbs[rng.below(5)], rng.below(4) == 0 ? "j" : "k", ""};
      call.value = kValues[rng.below(call.verb == "get" ? 6 : 2)];
      // Even starts and odd ends are never equal.
      call.start = free_from[call.process] + 2 * rng.below(3);
      call.end = call.start + 1 + 2 * rng.below(2);
      free_from[call.process] = call.end + 1;
      text += concat("P", call.process + 1, ": ", call.verb, "(", call.key,
                     call.verb != "get" ? concat(", ", call.value, ")")
                                        : concat(") -> ", call.value.empty() ? "KeyNotFound" : call.value),
                     " ", call.start, "-", call.end, "\n");
      calls.push_back(call);
    }
    INFO(text);
    const solve::Solution solution = solved({kHistory, text}).value();
    const bool is_linearizable = has_order(calls, true), is_sequential = has_order(calls, false);
    CHECK(solution.answers[0].verdict == (is_linearizable ? "Yes" : "No"));
    CHECK(solution.answers[1].verdict == (is_sequential ? "Yes" : "No"));
    CHECK(solution.answers[0].evidence.marks.empty() == is_linearizable);
    ++counts[(is_linearizable ? 1 : 0) + (is_sequential ? 1 : 0)];
  }
  CHECK(*std::min_element(std::begin(counts), std::end(counts)) > 5);
}

}  // namespace paxoscope::test::solve_appends_test
