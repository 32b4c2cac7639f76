#include "tests/protocols/transcript.h"

TEST_CASE("the quorum register does what its transcripts show") {
  const std::vector<std::string> fields = {"Register x", "Requests", "Incarnation"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/quorum_register/transcripts", "register",
                                           fields) >= 5);
}
