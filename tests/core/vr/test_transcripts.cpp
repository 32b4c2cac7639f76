#include "tests/core/transcript.h"

TEST_CASE("Viewstamped Replication does what its transcripts show") {
  using paxoscope::test::check_transcripts;
  const std::vector<std::string> fields = {"view-number", "Last normal view", "commit-number"};
  CHECK(check_transcripts("tests/core/vr/transcripts", "vr", fields) >= 4);
  CHECK(check_transcripts("tests/core/vr/diskless-transcripts", "vr-diskless", fields) >= 1);
}
