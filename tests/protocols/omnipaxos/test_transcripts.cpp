#include "tests/protocols/transcript.h"

TEST_CASE("OmniPaxos does what its transcripts show") {
  const std::vector<std::string> fields = {
      "Role",       "Phase",  "Promised ballot",  "Accepted ballot", "Decided index",
      "Own ballot", "Leader", "Quorum-connected", "Configuration"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/omnipaxos/transcripts", "omnipaxos", fields) >=
        12);
}
