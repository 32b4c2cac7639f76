// A disk that becomes slow during a run, and fast again.
#include <doctest/doctest.h>

#include "engine/run/search.h"
#include "tests/lab/availability/faulty_runs.h"

namespace paxoscope::test_slow_disks {

using faulty_runs::after;
using faulty_runs::play;

uint64_t completed(const Run& run) {
  return run.simulation().state().downtime.completed_operations();
}

TEST_CASE(
    "slow disk: a write waits for it in every protocol, also if disks were instant, until it is fast again") {
  for (const Protocol<Command>* protocol : protocols()) {
    CAPTURE(std::string(protocol->info().id));
    const auto run = test::start(test::load(faulty_runs::kFiveServers), 1, {}, protocol->info().id);
    play(*run, {"+500ms"});
    if (!protocol->info().traits.keeps_disks) {
      CHECK_FALSE(run->perform(test::action("disk A slow 1s")));
      continue;
    }
    play(*run, {"disk A slow 20s", "disk B slow 20s", "disk C slow 20s", "propose A x=1", "+90ms"});
    CHECK(completed(*run) == 0);
    play(*run, {"disk A ok", "disk B ok", "disk C ok", "+1s"});
    CHECK(completed(*run) == 1);
  }
}

TEST_CASE("slow disk: a crash loses the write that is under way") {
  const auto run = after("raft", {"disk B slow 1s", "propose A y=2", "+100ms"});
  const LogIndex length = run->world().host(2)->facts.length;
  play(*run, {"crash B"});
  CHECK(run->world().host(2)->storage().facts().length == length - 1);
}

TEST_CASE("slow disk: switching to it at any moment keeps every invariant") {
  for (const Protocol<Command>* protocol : protocols())
    for (uint64_t seed = 1; seed <= effort(200, 10, 4) && protocol->info().traits.keeps_disks; ++seed) {
      CAPTURE(concat(protocol->info().id, ", seed ", seed));
      Rng rng(seed);
      const auto run = test::start(test::load(faulty_runs::kFiveServers), seed, {}, protocol->info().id);
      play(*run, {"client add A closed 5ms put 1, get 1", "client add C closed 5ms put 1"});
      for (int step = 0; step < 20; ++step) {
        run->seek_time(run->now_us() + rng.between(0, 200'000));
        const std::string server = server_label(static_cast<ServerId>(rng.between(1, 5)));
        const std::string actions[] = {concat("disk ", server, " slow ", rng.between(1, 400), "ms"),
                                       concat("disk ", server, " ok"), "crash " + server, "restart " + server,
                                       "restart " + server};
        (void)run->perform(test::action(actions[rng.below(std::size(actions))]));  // Some do not apply.
      }
      CHECK((protocol->info().known_limit != nullptr ||
             run->simulation().state().checker.violations().empty()));
    }
}

TEST_CASE("slow disk: the action needs a time, and the model checker refuses to start after it") {
  for (const char* text : {"disk A slow", "disk A slow 0ms", "disk A slow soon", "disk A full 5ms"})
    CHECK_FALSE(parse_action(text));
  CHECK_FALSE(load_scenario("title = 'T'\nprotocols = ['raft']\nduration = '1s'\nexpect = 'can lead "
                            "A'\n[[step]]\nat = '0s'\ndo = 'disk A slow 5ms'\n",
                            "x")
                  .error()
                  .text.find("cannot follow a slow disk") == std::string::npos);
  CHECK_FALSE(search_from(*after("raft", {"disk B slow 1s"}), "role B leader"));
}

}  // namespace paxoscope::test_slow_disks
