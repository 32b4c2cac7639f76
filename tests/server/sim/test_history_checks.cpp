// Each check of a client history must fail on the anomaly that it names, and allow what the manual allows.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "node_simulation/workload/history_checks.h"

namespace history_checks_test {

using namespace paxoscope::native::sim::workload;
using Outcome = Operation::Outcome;

constexpr Key kList = 0, kOtherList = 1, kRegister = kFirstRegisterKey;

Access get(Key key, const char* value) {
  return {Access::Kind::read, key, value};
}
Access stale_get(Key key, const char* value) {
  return {Access::Kind::stale_read, key, value};
}
Access set(const char* value) {
  return {Access::Kind::write, kRegister, value};
}
Access compare_and_set(const char* expected, const char* value, bool applied) {
  return {Access::Kind::compare_and_set, kRegister, value, expected, applied};
}
Access append(const char* element, uint64_t length, Key key = kList) {
  return {.kind = Access::Kind::append, .key = key, .value = element, .length = length};
}

class Script {
 public:
  /// Adds an operation on a connection of its own, after all earlier ones have returned.
  Operation& then(std::vector<Access> accesses, Outcome outcome = Outcome::ok) {
    clock_ += kPipelineSpan;
    return add(std::move(accesses), outcome, ++connections_, clock_);
  }
  /// Adds an operation that was sent on the previous one's connection, before that one returned.
  Operation& pipelined(std::vector<Access> accesses, Outcome outcome = Outcome::ok) {
    return add(std::move(accesses), outcome, connections_, ++clock_);
  }
  /// Adds an operation that overlaps the previous one, on another connection.
  Operation& concurrently(std::vector<Access> accesses, Outcome outcome = Outcome::ok) {
    return add(std::move(accesses), outcome, ++connections_, ++clock_);
  }

  [[nodiscard]] std::string verdict() const {
    const HistoryVerdict verdict = check_client_history(history);
    return verdict.failure ? info_of(verdict.failure->check).id : verdict.undecided ? "undecided" : "holds";
  }

  ClientHistory history;

 private:
  static constexpr uint64_t kPipelineSpan = 100;

  Operation& add(std::vector<Access> accesses, Outcome outcome, uint64_t connection, uint64_t invoked) {
    Operation& operation = history.operations.emplace_back();
    operation.number = static_cast<uint32_t>(history.operations.size());
    operation.connection = connection;
    operation.accesses = std::move(accesses);
    operation.outcome = outcome;
    operation.invoked = invoked;
    if (outcome != Outcome::unknown) operation.returned = invoked + kPipelineSpan / 2;
    return operation;
  }

  uint64_t clock_ = 0, connections_ = 0;
};

TEST_CASE("history checks: a correct history passes") {
  Script script;
  script.then({append("1,", 2), append("2,", 2, kOtherList), set("3")});
  script.pipelined({get(kList, "1,"), get(kOtherList, "2,")});
  script.then({append("4,", 0)}, Outcome::unknown);
  script.then({append("5,", 0)}, Outcome::failed);
  script.then({append("6,", 0)}, Outcome::unknown);
  script.then({compare_and_set("3", "7", true)});
  script.then({compare_and_set("3", "8", false)});
  script.then({stale_get(kList, ""), stale_get(kRegister, "3")});
  script.then({get(kList, "1,6,"), get(kRegister, "7")}).is_final = true;
  CHECK(script.verdict() == "holds");
}

TEST_CASE("history checks: linearizability") {
  Script script;
  SUBCASE("a stale read of a register") {
    script.then({set("1")});
    script.then({set("2")});
    script.then({get(kRegister, "1")});
  }
  SUBCASE("a register that is missing again") {
    script.then({set("1")});
    script.then({get(kRegister, "")});
  }
  SUBCASE("two compare-and-sets from the same value") {
    script.then({set("1")});
    script.then({compare_and_set("1", "2", true)});
    script.concurrently({compare_and_set("1", "3", true)});
  }
  SUBCASE("a stale read of a list") {
    script.then({append("1,", 2)});
    script.then({get(kList, "")});
  }
  SUBCASE("a list that shrinks") {
    script.then({append("1,", 0)}, Outcome::unknown);
    script.then({get(kList, "1,")});
    script.then({get(kList, "")});
  }
  SUBCASE("reads that disagree on the order") {
    script.then({append("1,", 0)}, Outcome::unknown);
    script.then({append("2,", 0)}, Outcome::unknown);
    script.then({get(kList, "1,2,")});
    script.then({stale_get(kList, "2,")});
  }
  SUBCASE("appends against real time") {
    script.then({append("1,", 4)});
    script.then({append("2,", 2)});
    script.then({get(kList, "2,1,")});
  }
  SUBCASE("an element that nobody appended") {
    script.then({get(kList, "1,")});
  }
  CHECK(script.verdict() == "linearizability");
}

TEST_CASE("history checks: connection order") {
  Script script;
  SUBCASE("appends are swapped") {
    script.then({append("1,", 4)});
    script.pipelined({append("2,", 2)});
    script.then({get(kList, "2,1,")});
  }
  SUBCASE("an append that timed out lands after a later one") {
    script.then({append("1,", 0)}, Outcome::unknown);
    script.pipelined({append("2,", 2)});
    script.then({get(kList, "2,1,")});
  }
  SUBCASE("a read overtakes an append") {
    script.then({append("1,", 2)});
    script.pipelined({get(kList, "")});
    script.then({get(kList, "1,")});
  }
  SUBCASE("writes to a register are swapped") {
    script.then({set("1")});
    script.pipelined({set("2")});
    script.then({get(kRegister, "1")});
  }
  SUBCASE("a read overtakes a write to a register") {
    script.then({set("1")});
    script.then({set("2")});
    script.pipelined({get(kRegister, "1")});
  }
  SUBCASE("a write to a register overtakes a read") {
    script.then({get(kRegister, "1")});
    script.pipelined({set("1")});
  }
  CHECK(script.verdict() == "connection-order");
}

TEST_CASE("history checks: other connections promise no order") {
  Script other;
  other.then({append("1,", 4)});
  other.concurrently({append("2,", 2)});
  other.then({get(kList, "2,1,")});
  CHECK(other.verdict() == "holds");
}

TEST_CASE("history checks: a write takes effect once") {
  Script script;
  SUBCASE("in one cluster") {
    script.then({append("1,", 2)});
  }
  SUBCASE("across a restore") {
    script.history.initial[kList] = "1,";
  }
  script.then({get(kList, "1,1,")});
  CHECK(script.verdict() == "exactly-once");
}

TEST_CASE("history checks: a refused write has no effect") {
  Script script;
  SUBCASE("an append") {
    script.then({append("1,", 0)}, Outcome::failed);
    script.then({get(kList, "1,")});
  }
  SUBCASE("a write that only a stale read sees") {
    script.then({set("1")}, Outcome::failed);
    script.then({stale_get(kRegister, "1")});
  }
  SUBCASE("a compare-and-set that returned nil") {
    script.then({compare_and_set("9", "1", false)});
    script.then({get(kRegister, "1")});
  }
  CHECK(script.verdict() == "no-effect");
}

TEST_CASE("history checks: nothing acknowledged is lost") {
  Script script;
  SUBCASE("an append") {
    script.then({append("1,", 2)});
    script.then({append("2,", 2)});
    script.then({get(kList, "2,")}).is_final = true;
  }
  SUBCASE("a write to a register") {
    script.then({set("1")});
    script.then({get(kRegister, "")}).is_final = true;
  }
  SUBCASE("a restored element") {
    script.history.initial[kList] = "1,";
    script.then({get(kList, "")});
  }
  CHECK(script.verdict() == "lost-write");
}

TEST_CASE("history checks: a transaction is atomic") {
  Script script;
  script.then({append("1,", 0), append("2,", 0, kOtherList)}, Outcome::unknown);
  script.then({get(kList, "1,"), get(kOtherList, "")});
  CHECK(script.verdict() == "atomicity");
}

TEST_CASE("history checks: an append returns its own length") {
  Script script;
  script.then({append("1,", 4)});
  script.then({get(kList, "1,")});
  CHECK(script.verdict() == "reply");
}

}  // namespace history_checks_test
