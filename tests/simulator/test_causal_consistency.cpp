// The classic examples of causal memory, and the checker's limits. Solve's tests compare it with a brute
// force.
#include <doctest/doctest.h>

#include <string>
#include <string_view>
#include <vector>

#include "base/words.h"
#include "history/causal_consistency.h"

namespace paxoscope::causal_consistency_test {

/// Reads "wx1 | rx1 ry0": processes are separated by bars, and every key starts at 0.
ProcessHistory history_of(std::string_view text) {
  ProcessHistory history{{}, {}, HistoryValue::of("0").digest};
  uint32_t process = 0;
  for (const std::string_view word : split_words(text)) {
    if (word == "|") {
      ++process;
      continue;
    }
    HistoryOperation operation;
    operation.value_seen = word[0] == 'r';
    operation.kind = operation.value_seen ? HistoryKind::read : HistoryKind::write;
    operation.key = static_cast<unsigned char>(word[1]);
    operation.value = HistoryValue::of(word.substr(2));
    operation.invoked = 2 * history.operations.size();
    operation.returned = operation.invoked + 1;
    history.operations.push_back(operation);
    history.processes.push_back(process);
  }
  return history;
}

ConsistencyVerdict verdict_on(std::string_view text, uint64_t max_steps = 1000) {
  return check_causal(history_of(text), max_steps).verdict;
}

TEST_CASE("causal consistency: processes may disagree only about concurrent writes") {
  for (const std::string text :
       {"", "wx1 ry0 | wy1 rx0", "wx1 rx2 | wx2 rx1", "wx1 | wy1 | rx1 ry0 | ry1 rx0"})
    CHECK_MESSAGE(verdict_on(text, 0) == ConsistencyVerdict::yes, text);
  for (const std::string text : {
           "rx1",                           // Nobody wrote the value.
           "wx1 rx0",                       // A process misses its own write.
           "rx1 wy1 | ry1 wx1",             // The causal order has a cycle.
           "wx1 | rx1 wx2 | rx2 rx1",       // Dependent writes are seen in reverse.
           "wx1 | rx1 wy1 | ry1 rx0",       // An effect is seen without its cause.
           "wx1 | wx2 rx1 rx2",             // A process changes its mind about concurrent writes.
           "wz1 wx1 wy1 | wx2 rz0 ry1 rx2"  // The last read puts wz1 before wx2, and so before rz0.
       })
    CHECK_MESSAGE(verdict_on(text, 0) == ConsistencyVerdict::no, text);
}

TEST_CASE("causal consistency: each process that reads gets its own order") {
  const CausalResult result = check_causal(history_of("wx1 | wx2 | rx1 rx2 | rx2 rx1"));
  REQUIRE(result.views.size() == 2);
  CHECK(result.views[0].process == 2);
  CHECK(result.views[0].order == std::vector<uint32_t>{0, 2, 1, 3});
  CHECK(result.views[1].process == 3);
  CHECK(result.views[1].order == std::vector<uint32_t>{1, 4, 0, 5});
}

TEST_CASE("causal consistency: any write of a repeated value may be a read's source, within the budget") {
  const std::string_view second_source_fits = "wy1 wx1 | wx1 | rx1 ry0";
  CHECK(verdict_on(second_source_fits, 2) == ConsistencyVerdict::yes);
  CHECK(verdict_on(second_source_fits, 1) == ConsistencyVerdict::undecided);
  CHECK(verdict_on("wy1 wx1 | wy2 wx1 | rx1 ry0") == ConsistencyVerdict::no);
  CHECK(verdict_on("wx1 | wx0 | rx0 rx1 rx0") == ConsistencyVerdict::yes);
  CHECK(verdict_on("wx1 | wx0 | rx1 rx0 rx1") == ConsistencyVerdict::no);
}

TEST_CASE("causal consistency: a history that the checker does not cover is undecided") {
  std::string longest;
  for (int i = 0; i < 32; ++i) longest += "wx1 rx1 ";
  CHECK(verdict_on(longest) == ConsistencyVerdict::yes);
  CHECK(verdict_on(longest + "rx0") == ConsistencyVerdict::undecided);

  ProcessHistory pending = history_of("wx1 | rx2");
  pending.operations[0].returned = kNever;
  ProcessHistory overlapping = history_of("wx1 rx2");
  overlapping.operations[0].returned = overlapping.operations[1].returned;
  ProcessHistory appending = history_of("wx1 rx2");
  appending.operations[0].kind = HistoryKind::append;
  for (const ProcessHistory& history : {pending, overlapping, appending})
    CHECK(check_causal(history).verdict == ConsistencyVerdict::undecided);
}

}  // namespace paxoscope::causal_consistency_test
