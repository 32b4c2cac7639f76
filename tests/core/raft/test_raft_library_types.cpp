// What programs may pass to Raft as its entry type and observer, and what they may keep.
#include <doctest/doctest.h>

#include <vector>

#include "raft/raft.h"

namespace paxoscope::raft::library_types_test {

struct ExplicitEntry {
  explicit ExplicitEntry(int number = 0) : value(number) {}
  int value;
};

struct Watcher;
using WatchedRaft = Raft<ExplicitEntry, MemorySequence<ExplicitEntry>, MemoryRaftState, Watcher>;

struct Watcher : NoNotes {
  std::vector<Move> moves;
  void moved(Move move, WatchedRaft&, const Mark*) { moves.push_back(move); }
};

TEST_CASE(
    "raft library: an explicit entry type, an observer that may change the server, and kept references") {
  Config config;
  config.id = 1;
  config.initial.voters = {1};
  config.initial.learners = {2};
  WatchedRaft raft = *WatchedRaft::with(config, {{}, {}, MemoryRaftState(), {}});
  const auto& followers = raft.progress();
  const MembershipRef& counted = raft.commit_membership();
  std::vector<Message<ExplicitEntry>> out;

  raft.fire_election();
  raft.take_outgoing(out);
  CHECK(raft.observer().moves ==
        std::vector<Move>{Move::follower, Move::candidate, Move::leader, Move::entry, Move::commit});
  CHECK(followers.size() == 1);
  CHECK(counted != nullptr);

  raft.handle({2, 1, raft.term() + 1, Refused{}});
  CHECK(followers.empty());
  CHECK(counted == nullptr);
}

}  // namespace paxoscope::raft::library_types_test
