// Sentences written for every protocol, in the words of one.
#include <doctest/doctest.h>

#include "replica/protocol_words.h"

namespace paxoscope::test_protocol_words {

TEST_CASE("a protocol's words stand in the place of the written ones, whole and once") {
  ProtocolWords raft;
  raft.epoch = "term", raft.decide = "commit", raft.final = "committed", raft.stored = "appended", raft.promise = "vote";
  CHECK(raft.say("Decided logs agree; undecided entries may go") == "Committed logs agree; undecided entries may go");
  CHECK(raft.say("accepted in this ballot, to be decided") == "appended in this term, to be committed");
  CHECK(raft.say("ballot=decided and `get ballot` are decided") == "ballot=decided and `get ballot` are committed");
  CHECK(raft.say("Servers decide, with promises") == "Servers commit, with votes");
  CHECK(raft.say("Decided index 3 is the decided index") == "Commit index 3 is the commit index");
  const std::string_view own = "Decided entries, decided index, decide, promised, accepted in a ballot";
  CHECK(ProtocolWords().say(own) == own);
}

}  // namespace paxoscope::test_protocol_words
