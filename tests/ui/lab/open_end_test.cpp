// A lab without a script has no natural end.
#include "tests/ui/shown.h"

namespace paxoscope::ui::open_end_test {

TEST_CASE("Run until goes past the set length of a lab without a script") {
  Shown lab(R"(
title = "Short"
protocols = ["raft"]
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
)");
  for (const char* name :
       {"Jump to end", "Crash", "Server A", "Jump to end", "Run until", "A leader is elected"})
    lab.press(name);
  const std::vector<ServerView> servers = lab.app.run()->observe({1, 1}).servers;
  CHECK(lab.app.run()->now_us() > 1'000'000);
  CHECK((servers[1].role == Role::leader || servers[2].role == Role::leader));
  CHECK_FALSE(lab.app.playing());

  lab.press("Jump to end");
  const TimeUs end_us = lab.app.run()->end_us();
  lab.press("Step forward");
  CHECK(lab.app.run()->end_us() == end_us);
}

}  // namespace paxoscope::ui::open_end_test
