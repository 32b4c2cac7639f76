// The simulator's actions for priorities and for flexible quorums in a later configuration.
#include <doctest/doctest.h>

#include "tests/simulator/world_bench.h"

namespace test_runtime_settings {

using namespace paxoscope;
using namespace paxoscope::bench;

TEST_CASE("a priority that is set during a run also holds after a restart") {
  Watched run(small_world(3, 1));
  run.run_to(3);
  run.act("priority B 9");
  run.act("crash B");
  run.act("restart B");
  run.run_to(8);
  run.act("cut A-B");
  run.run_to(15);
  CHECK(run.world.host(2)->facts.leads == Epoch{1, 2, 9, 2});
}

TEST_CASE("a later configuration decides with its own write quorum, and elects with its own read quorum") {
  Watched run(small_world(5, 1));
  run.run_to(3);
  CHECK_FALSE(run.world.perform(parse_action("reconfigure A,B,C,D,E read 3 write 2").value()));
  run.act("reconfigure A,B,C,D,E lead A read 4 write 2");
  run.run_to(10);
  run.act("partition A,B|C,D,E");
  run.mark();
  run.run_to(20);
  CHECK(run.decided_since() > 10);
  CHECK(run.changes_since() == 0);
  CHECK(run.what() == "nothing");
}

TEST_CASE("a protocol without priorities or flexible quorums refuses both actions") {
  World world(*find_protocol("raft"), small_world(3, 1), {}, 1);
  while (world.now_us() < 5 * kEt) world.step();
  CHECK(world.perform(parse_action("priority A 1").value()).error().text.ends_with("no ballot priorities"));
  CHECK(world.perform(parse_action("reconfigure A,B read 2 write 1").value())
            .error()
            .text.ends_with("leave out the quorum sizes"));
}

}  // namespace test_runtime_settings
