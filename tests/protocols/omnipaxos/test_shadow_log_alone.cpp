// The shadow log's rules, without a cluster.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "base/text.h"
#include "omnipaxos/shadow_log/shadow_log.h"

namespace paxoscope::omnipaxos::test_shadow_log_alone {
namespace {

constexpr ServerId kSelf = 1, kOther = 2;
constexpr uint32_t kIncarnation = 3;
constexpr Ballot kOld{1, 0, 2}, kCurrent{2, 0, 3}, kNew{3, 0, 2};

struct OwnLog : ShadowLog<char> {
  explicit OwnLog(bool resubmit = false) : ShadowLog<char>(kSelf, kIncarnation, resubmit, true) {}

  /// Adds each entry, and sends it in `ballot`.
  void send(const std::string& entries, const Ballot& ballot) {
    for (const char entry : entries) add(entry);
    pending_in(ballot);
  }

  /// Returns each pending entry with its counter and the previous one, such as "a1<0 b2<1".
  std::string pending_in(const Ballot& ballot) {
    std::string text;
    submit_pending(ballot, 1, [&](uint64_t counter, uint64_t previous, const OwnShadowEntry<char>& own) {
      append_item(text, " ", concat(std::string(1, own.entry), counter, "<", previous));
    });
    return text;
  }

  /// Returns the outcomes since the last call, such as "1 at 5, 2 cancelled, 3 resubmitted".
  std::string outcomes() {
    std::vector<Settled> settled;
    take_settled(settled);
    std::string text;
    for (const Settled& one : settled)
      append_item(text, ", ",
                  one.outcome == Outcome::resolved
                      ? concat(one.future, " at ", one.index)
                      : concat(one.future, one.ends ? " cancelled" : " resubmitted"));
    assert_invariants();
    return text;
  }
};

ShadowRun own_run(LogIndex index, uint64_t counter, const Ballot& ballot, uint64_t count = 1,
                  uint64_t mark = 0) {
  return {index, count, {kSelf, kIncarnation, counter, ballot, mark}};
}

StopSignRef stop_sign() {
  return std::make_shared<const StopSign>();
}

}  // namespace

TEST_SUITE("ShadowLog") {
  TEST_CASE("a future resolves once, when its own shadow entry is decided") {
    OwnLog log;
    log.send("ab", kCurrent);
    log.on_appended(own_run(5, 1, kCurrent, 2));
    log.on_decided({3, 1, {kOther, kIncarnation, 1, kCurrent}});
    log.on_decided({4, 1, {kSelf, kIncarnation - 1, 1, kCurrent}});
    CHECK(log.outcomes() == "");
    log.on_decided(own_run(5, 1, kCurrent, 2));
    CHECK(log.outcomes() == "1 at 5, 2 at 6");
    log.on_decided(own_run(5, 1, kCurrent, 2));
    CHECK(log.outcomes() == "");
  }

  TEST_CASE("an entry is pending while the own log lacks it, and only for the leader of its first ballot") {
    OwnLog log;
    log.send("ab", kCurrent);
    log.on_appended(own_run(5, 1, kCurrent, 2));
    CHECK(log.pending_in(kCurrent) == "");
    log.on_truncated(5);
    CHECK(log.pending_in(kCurrent) == "b2<1");
    log.add('c');
    CHECK(log.pending_in(kNew) == "c3<0");
    CHECK(log.outcomes() == "");
  }

  TEST_CASE("a later decided entry cancels the earlier ones of its own ballot and of lower ones") {
    OwnLog log;
    log.send("a", kOld);
    log.send("b", kNew);
    log.send("cde", kCurrent);
    log.on_decided(own_run(7, 4, kCurrent));
    CHECK(log.outcomes() == "4 at 7, 1 cancelled, 3 cancelled");
    CHECK(log.unsettled() == 2);
  }

  TEST_CASE("a chosen log cancels only the entries of older ballots that it lacks") {
    OwnLog log;
    log.send("ab", kOld);
    log.send("c", kCurrent);
    log.add('d');
    log.on_appended(own_run(5, 1, kOld));
    CHECK(log.on_sync_decided(kCurrent) == 1);
    CHECK(log.outcomes() == "2 cancelled");
  }

  TEST_CASE("a resubmitted entry keeps its future, and gets a new counter and ballot") {
    OwnLog log(true);
    log.send("a", kOld);
    log.on_sync_decided(kCurrent);
    CHECK(log.outcomes() == "1 resubmitted");
    CHECK(log.pending_in(kCurrent) == "a2<0");
    log.on_decided(own_run(9, 2, kCurrent));
    CHECK(log.outcomes() == "1 at 9");
  }

  TEST_CASE("a rejection stops the sending, and cancels nothing") {
    OwnLog log;
    log.send("a", kOld);
    log.on_rejected(kOld, 1);
    CHECK(log.pending_in(kOld) == "");
    log.on_decided(own_run(2, 1, kOld));
    CHECK(log.outcomes() == "1 at 2");
  }

  TEST_CASE("a snapshot's records resolve and cancel as the entries would have") {
    OwnLog log;
    log.send("abc", kCurrent);
    log.on_appended(own_run(8, 3, kCurrent));
    ProposerTable records;
    records.apply(own_run(4, 2, kCurrent));
    log.on_snapshot(records);
    CHECK(log.outcomes() == "2 at 4, 1 cancelled");
    CHECK(log.pending_in(kCurrent) == "c3<2");
  }

  TEST_CASE("a relay's report resolves what is decided, and keeps what is only accepted") {
    OwnLog log;
    log.send("abc", kOld);
    log.on_relay_report({own_run(4, 1, kOld, 2), {}}, 4, Ballot{});
    CHECK(log.outcomes() == "1 at 4");
    log.on_relay_report({own_run(5, 2, kOld), {}}, 4, kCurrent);
    CHECK(log.outcomes() == "3 cancelled");
  }

  TEST_CASE("sealing resubmits what was sent, except a stop-sign, and retiring ends everything") {
    OwnLog log(true);
    log.add_stop('s', stop_sign());
    log.send("a", kCurrent);
    log.add('b');
    log.on_sealed();
    CHECK(log.outcomes() == "1 cancelled, 2 resubmitted");
    CHECK_FALSE(log.stop_waiting());
    log.on_retired();
    CHECK(log.outcomes() == "3 cancelled, 2 cancelled");
  }

  TEST_CASE("only the leader that a stop-sign was sent to can refuse it") {
    OwnLog log(true);
    log.add_stop('s', stop_sign());
    log.pending_in(kCurrent);
    log.on_stop_sign_refused(kNew);
    CHECK(log.outcomes() == "");
    log.on_stop_sign_refused(kCurrent);
    CHECK(log.outcomes() == "1 cancelled");
  }

  TEST_CASE("the low-water mark never passes an unsettled entry") {
    OwnLog log;
    log.send("abcdefg", kCurrent);
    log.on_decided(own_run(1, 1, kCurrent, 5));
    CHECK(log.low_water_mark(1) == 6);
    CHECK(log.low_water_mark(4) == 4);
  }

  TEST_CASE("clean-up releases the shadow entries that a decided mark has passed") {
    StoredShadowEntries stored;
    stored.append(own_run(1, 1, kCurrent, 3));
    stored.append(own_run(4, 4, kCurrent, 1, 3));
    stored.append(own_run(5, 5, kCurrent, 1, 5));
    OwnLog log;
    log.restart_cleanup(stored);
    log.clean_up(stored, 0, 4, 1);
    CHECK(stored.at(1).proposer == kSelf);  // The host has one more step in which to see it.
    log.clean_up(stored, 0, 4, 1);
    CHECK(stored.at(2).proposer == 0);
    CHECK(stored.at(3).proposer == kSelf);
  }
}

}  // namespace paxoscope::omnipaxos::test_shadow_log_alone
