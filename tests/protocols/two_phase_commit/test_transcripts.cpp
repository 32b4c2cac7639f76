#include "tests/protocols/transcript.h"

TEST_CASE("Two-phase commit does what its transcripts show") {
  const std::vector<std::string> fields = {"Prepared", "Voted Yes", "Commit record", "Replied Done"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/two_phase_commit/transcripts/2pc", "2pc",
                                           fields) >= 4);
}

TEST_CASE("Three-phase commit does what its transcripts show") {
  const std::vector<std::string> fields = {"Prepared", "Phase", "Pre-committed", "Operational"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/two_phase_commit/transcripts/3pc", "3pc",
                                           fields) >= 4);
}
