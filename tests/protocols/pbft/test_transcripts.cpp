#include "tests/protocols/transcript.h"

TEST_CASE("PBFT does what its transcripts show") {
  const std::vector<std::string> fields = {"View", "Last view entered", "Last executed", "Low watermark"};
  CHECK(paxoscope::test::check_transcripts("tests/protocols/pbft/transcripts", "pbft", fields) >= 5);
}
