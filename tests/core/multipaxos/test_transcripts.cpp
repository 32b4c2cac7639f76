#include "tests/core/transcript.h"

TEST_CASE("Multi-Paxos does what its transcripts show") {
  const std::vector<std::string> fields = {"Role", "Promised ballot", "Decided index"};
  CHECK(paxoscope::test::check_transcripts("tests/core/multipaxos/transcripts", "multipaxos", fields) >= 5);
}
