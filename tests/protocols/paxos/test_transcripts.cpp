#include "tests/protocols/transcript.h"

TEST_CASE("Paxos does what its transcripts show") {
  const std::vector<std::string> fields = {"Own ballot", "Promised ballot", "Accepted ballot",
                                           "Accepted value", "Learned value"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/paxos/transcripts", "paxos", fields) >= 8);
}
