#include "tests/protocols/transcript.h"

TEST_CASE("Multi-Paxos does what its transcripts show") {
  const std::vector<std::string> fields = {"Role", "Promised ballot", "Decided index"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/multipaxos/transcripts", "multipaxos", fields) >=
        5);
}
