#include "tests/protocols/transcript.h"

TEST_CASE("Viewstamped Replication does what its transcripts show") {
  using paxoscope::test::check_transcripts;
  const std::vector<std::string> fields = {"view-number", "Last normal view", "commit-number"};
  CHECK(check_transcripts("tests/protocols/vr/transcripts", "vr", fields) >= 4);
  CHECK(check_transcripts("tests/protocols/vr/diskless-transcripts", "vr-diskless", fields) >= 1);
}
