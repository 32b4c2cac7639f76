// PBFT's view change: its cost, what a new view proposes, and the timers.
#include "base/text.h"
#include "tests/protocols/pbft/pbft_bench.h"

namespace paxoscope::pbft_test {

TEST_CASE("pbft: replacing a silent primary takes 12, 42 and 90 messages and two message delays") {
  for (const auto& [servers, expected] : {std::pair(4U, 12U), std::pair(7U, 42U), std::pair(10U, 90U)}) {
    Bench bench(cluster_of(servers));
    bench.run_for(60 * kMs);
    bench.act({"crash A", "propose A x=1", "fire k1 timeout"});
    bench.run_for((10 + 100 + 20 + 1) * kMs);
    CHECK(bench.server(servers).activity == "Backup of B");
    bench.run_for(800 * kMs);
    CHECK(bench.messages["ViewChange"] + bench.messages["NewView"] == expected);
    CHECK(bench.results == 1);
    CHECK(bench.violation() == "");
  }
}

TEST_CASE("pbft: a new view keeps prepared requests and fills the gaps with null requests") {
  WorldConfig config = cluster_of(4);
  config.byzantine.checkpoint_interval = 8;
  Bench bench(config);
  bench.act({"propose A x=1"});
  bench.run_for(15 * kMs);
  bench.act({"byzantine A", "withhold every PrePrepare A>all", "propose A y=2"});
  bench.run_for(15 * kMs);
  bench.act({"honest A", "propose A z=3"});
  bench.run_for(15 * kMs);
  bench.act({"crash A"});
  bench.run_for(250 * kMs);
  CHECK(bench.view(3) == 2);
  CHECK(bench.log(3) == "x=1 no-op z=3 y=2");
  CHECK(bench.executed(3) == 4);
  CHECK(bench.violation() == "");
}

TEST_CASE("pbft: backups reject a NewView that does not follow from its ViewChanges") {
  for (const char* lie : {"omit-certificate", "request y=2", "invent-certificate y=2", "next-view"}) {
    CAPTURE(lie);
    Bench bench(cluster_of(4));
    bench.act({"byzantine B", concat("lie every NewView B>all ", lie)});
    bench.submit(1);
    bench.act({"fire C election", "fire D election"});
    bench.run_for(60 * kMs);
    CHECK(bench.messages["NewView"] == 3);
    CHECK(bench.server(3).activity.starts_with("Changing to view 2"));
    bench.run_for(300 * kMs);
    CHECK(bench.server(4).activity == "Backup of C");
    CHECK(bench.log(4) == "x=1");
    CHECK(bench.violation() == "");
  }
}

TEST_CASE("pbft: a server that asks alone neither moves the others nor runs ahead, and keeps executing") {
  Bench bench(cluster_of(4));
  bench.act({"fire D election", "fire D election"});
  bench.submit(6);
  bench.run_for(2'000 * kMs);
  CHECK(bench.view(1) == 1);
  CHECK(bench.view(4) == 2);
  CHECK(bench.executed(4) == 6);
  CHECK(bench.messages["ViewChange"] == 3);
}

TEST_CASE("pbft: the timeout doubles until a view is long enough for a slow network") {
  WorldConfig config = cluster_of(4);
  config.latency = {300 * kMs, 300 * kMs};
  Bench bench(config);
  bench.act({"propose A x=1"});
  bench.run_for(10'000 * kMs);
  CHECK(bench.results == 1);
  CHECK(bench.view(2) > 1);
  CHECK(bench.violation() == "");
}

TEST_CASE("pbft: a server that has missed a view change gets the NewView from any peer") {
  Bench bench(cluster_of(4));
  bench.act({"crash A", "fire B election", "fire C election", "fire D election"});
  bench.run_for(50 * kMs);
  bench.act({"crash B", "restart A"});
  bench.run_for(30 * kMs);
  CHECK(bench.server(1).activity == "Backup of B");
}

}  // namespace paxoscope::pbft_test
