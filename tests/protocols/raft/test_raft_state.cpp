// The values in which Raft keeps its elections, reads and leases.
#include <doctest/doctest.h>

#include <set>

#include "raft/state/election_state.h"
#include "raft/state/read_state.h"

namespace paxoscope::raft::state_test {

TEST_CASE("raft state: an election timeout is random within one minimum, and a restart keeps it") {
  ElectionTimer timer(4, 1);
  std::set<uint32_t> timeouts;
  for (int i = 0; i < 100; ++i) {
    timer.reset();
    timeouts.insert(timer.timeout());
  }
  CHECK(timeouts == std::set<uint32_t>{4, 5, 6, 7});
  const uint32_t timeout = timer.timeout();
  timer.advance(3);
  timer.restart();
  CHECK(timer.elapsed() == 0);
  CHECK(timer.timeout() == timeout);
}

TEST_CASE("raft state: a tally has the candidate's own vote, and forgets the last election") {
  VoteTally tally;
  tally.begin(1);
  tally.record(2, false);
  tally.record(3, false);
  tally.record(3, true);
  CHECK(tally.vote_of(1) == Vote::yes);
  CHECK(tally.vote_of(2) == Vote::no);
  CHECK(tally.vote_of(3) == Vote::yes);
  tally.begin(1);
  CHECK(tally.vote_of(2) == Vote::missing);
  CHECK(tally.vote_of(3) == Vote::missing);
}

TEST_CASE("raft state: one answer serves all earlier reads, but no later one") {
  OwnReads reads;
  const uint64_t first = reads.add(1), second = reads.add(1);
  CHECK(reads.request_due(0, 10) == second);
  CHECK(reads.request_due(9, 10) == 0);
  reads.request_again();
  CHECK(reads.request_due(9, 10) == second);
  const uint64_t third = reads.add(1);
  reads.answer(second, 5);
  CHECK_FALSE(reads.take_ready(4));
  CHECK(reads.take_ready(5).value_or(OwnRead()).ticket == first);
  CHECK(reads.take_ready(5).value_or(OwnRead()).ticket == second);
  CHECK_FALSE(reads.take_ready(99));
  CHECK(reads.request_due(9, 10) == third);
}

TEST_CASE(
    "raft state: only a round that was sent in this term can be confirmed, and old ones lose their time") {
  HeartbeatRounds rounds;
  for (uint64_t now = 101; now <= 170; ++now) rounds.start(now);
  CHECK_FALSE(rounds.is_unconfirmed(71));
  rounds.confirm(7);
  CHECK_FALSE(rounds.is_unconfirmed(7));
  CHECK(rounds.sent_at(7) == 107U);
  CHECK_FALSE(rounds.sent_at(6));
  rounds.begin_term();
  CHECK_FALSE(rounds.is_unconfirmed(70));
}

TEST_CASE(
    "raft state: a lease ends with the followers' promises, and sooner if it began before the clock ran") {
  LeaderLease lease;
  lease.delay_clock(3);
  lease.extend(10);
  CHECK(lease.end(UINT64_MAX, 10) == 7);
  lease.extend(25);
  lease.extend(20);
  CHECK(lease.end(UINT64_MAX, 10) == 25);
  CHECK(lease.end(22, 10) == 22);
  lease.begin_term();
  CHECK(lease.end(UINT64_MAX, 10) == 0);
}

TEST_CASE("raft state: a transfer releases this start's promise, but not an inherited one") {
  LeasePromises promises(10);
  promises.inherit(10);
  promises.promise(15);
  CHECK(promises.binds(14));
  promises.release();
  CHECK(promises.binds(9));
  CHECK_FALSE(promises.binds(10));
}

}  // namespace paxoscope::raft::state_test
