// A flapping link: what it loses, what stops it, and the verdict while it lasts.
#include <doctest/doctest.h>

#include "analysis/availability/progress_check.h"
#include "base/text.h"
#include "engine/run/run_inputs.h"
#include "tests/required.h"

namespace paxoscope::test_flapping {

std::unique_ptr<Run> flapping(const char* action) {
  return required(start_run(concat("title = 'Flap'\nprotocols = ['raft']\nduration = "
                                   "'2s'\n[cluster]\nservers = 3\nfirst_leader = 'A'\n"
                                   "[[step]]\nat = '510ms'\ndo = '",
                                   action, "'\n"),
                            {}));
}

TEST_CASE("flapping: exactly the messages that are sent during an outage are lost") {
  const auto run = flapping("flap A>B 40ms");
  run->run_to_end();
  size_t lost = 0;
  for (const ArrowRecord& message : run->timeline().arrows) {
    const bool is_down = message.from == 1 && message.to == 2 && message.sent_us >= 510'000 &&
                         (message.sent_us - 510'000) % 80'000 < 40'000;
    CHECK((message.fate == MessageFate::lost) == is_down);
    lost += is_down ? 1 : 0;
  }
  CHECK(lost > 5);
}

TEST_CASE("flapping: healing stops it, but a lesson's pause does not") {
  const auto run = flapping("flap all 40ms");
  run->run_until(600'000);
  const auto flaps_after = [&](const Action& action) {
    World world = run->world();
    REQUIRE(world.perform(action));
    return world.link(1, 3).flap_us != 0;
  };
  for (const char* stop : {"heal A-C", "heal all", "flap A-C 0ms"})
    CHECK_FALSE(flaps_after(required(parse_action(stop))));
  CHECK(flaps_after(required(parse_action("heal A-B"))));
  CHECK(flaps_after(idle_action(run->world())));
}

TEST_CASE("flapping: one long outage is not a stall") {
  const auto run = flapping("flap all 4s");
  run->run_until(600'000);
  CHECK(check_progress(run->world()).verdict == ProgressVerdict::unstable);
}

}  // namespace paxoscope::test_flapping
