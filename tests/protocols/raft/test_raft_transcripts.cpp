#include "tests/protocols/transcript.h"

TEST_CASE("Raft does what its transcripts show") {
  const std::vector<std::string> fields = {"Role", "currentTerm", "votedFor", "commitIndex", "Learners"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/raft/transcripts", "raft", fields) >= 9);
}
