// What becomes of an established leader that reaches a write quorum, but no read quorum.
#include "tests/simulator/world_bench.h"

namespace test_flexible_leader {

using namespace paxoscope;

TEST_CASE("flexible quorums: a leader with only its write quorum stays until another server can be elected") {
  WorldConfig config = bench::small_world(5, 1);
  config.read_quorum = 4;
  config.write_quorum = 2;
  bench::Watched run(config);
  run.run_to(3);
  run.act("partition A,B|C,D,E");
  run.mark();
  run.run_to(20);
  CHECK(run.changes_since() == 0);
  CHECK(run.downtime() < 1);

  run.act("heal B-C,B-D,B-E");
  run.run_to(40);
  CHECK_FALSE(run.world.host(1)->facts.leads);
  CHECK(run.downtime() < 4);
  CHECK(run.what() == "nothing");
}

}  // namespace test_flexible_leader
