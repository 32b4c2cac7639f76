// Restarting Raft from a custom backend: it gets everything that a restart needs, and gaps are refused.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "raft_cluster.h"

namespace paxoscope::raft::restart_test {

/// A custom state that also saves the terms of the entries and the snapshot.
struct StagingState : MemoryRaftState {
  StagingState() : MemoryRaftState(true) {}
  void stage(const MarkLog& new_marks, const SnapshotRef<Word>& new_snapshot) {
    marks = new_marks;
    snapshot = new_snapshot;
  }
  MarkLog marks;
  SnapshotRef<Word> snapshot;
};
using Server = Raft<Word, MemorySequence<Word>, StagingState>;

void commit_word(Server& server, uint32_t word) {
  std::vector<TestMessage> out;
  if (!server.is_leader()) server.fire_election();
  REQUIRE(server.propose(Word{word}));
  server.take_outgoing(out);
  REQUIRE(server.commit_index() == server.log_length());
}

TEST_SUITE("raft restart") {
  TEST_CASE("a custom log and state receive everything that a restart needs") {
    const Config config = config_of(1, 1);
    Server first = Server::with(config, {}).value();
    commit_word(first, 7);
    REQUIRE(first.perform_snapshot(0));
    commit_word(first, 8);
    const auto& log = first.storage().log;
    const StagingState& state = first.storage().state;

    Server second = Server::with(config, {log, state.marks, state, state.snapshot}).value();
    commit_word(second, 9);
    CHECK(second.commit_index() == 5);
    CHECK(second.mark_at(3).term == 1);
    CHECK(second.mark_at(5).term == 2);
    CHECK(second.snapshot()->state.at(7) == 2);
  }

  TEST_CASE("a storage that lacks a part is refused, and the error names the part") {
    const Config config = config_of(1, 1);
    Server first = Server::with(config, {}).value();
    commit_word(first, 7);
    const MarkLog older_marks = first.storage().marks;
    REQUIRE(first.perform_snapshot(0));
    commit_word(first, 8);
    const auto& [log, marks, state, snapshot] = first.storage();
    const auto refused_for = [&](const Server::StorageType& storage, const char* part) {
      const Result<Server> server = Server::with(config, storage);
      return !server && server.error().text.find(part) != std::string::npos;
    };
    CHECK(refused_for({log, {}, state, snapshot}, "Storage::marks"));
    CHECK(refused_for({log, older_marks, state, snapshot}, "Storage::marks"));
    CHECK(refused_for({{}, marks, state, snapshot}, "Storage::marks"));
    CHECK(refused_for({log, marks, state, nullptr}, "Storage::snapshot"));
    CHECK(refused_for({{}, {}, state, snapshot}, "Storage::snapshot"));
    CHECK(refused_for({log, marks, {}, snapshot}, "Storage::state"));

    Server::StorageType voted;
    voted.state.edit().vote = 1;
    CHECK(refused_for(voted, "but no term"));
    Server::StorageType falling = first.storage();
    falling.log.append(log.at(log.length()));
    falling.marks.append({}, 1);
    CHECK(refused_for(falling, "has no term"));
    auto other = std::make_shared<Snapshot<Word>>(*snapshot);
    ++other->term;
    CHECK(refused_for({log, marks, state, other}, "the snapshot ends with an entry of term 2"));
  }
}

}  // namespace paxoscope::raft::restart_test
