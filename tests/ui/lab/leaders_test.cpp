// The lab shows a server as leader only once it has won, and colours entries by the leader that created them.
#include "tests/required.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::leaders_test {

constexpr const char* kDoubleVotes = R"(title = "Double votes"
protocols = ["raft"]
duration = "1s"
without = ["R1.once"]
[cluster]
servers = 3
election_timeout = "2s"
[network]
latency = "10ms"
)";

void act(Run& run, const char* text) {
  const Action action = required(parse_action(text));
  REQUIRE(run.perform(action).has_value());
}

void run_past_violations(Run& run, TimeUs until_us) {
  for (uint64_t before = UINT64_MAX; run.event() != before;) {
    before = run.event();
    run.run_until(until_us);
  }
}

TEST_CASE("the timeline shows a Raft candidate as leader only from the moment it wins") {
  Shown shown(kDoubleVotes);
  shown.press("Simulated time");
  Run& run = *shown.app.run();
  act(run, "fire A election");
  shown.to(100'000);
  const std::vector<LeaderSpan>& spans = run.timeline().leaders;
  REQUIRE(spans.size() == 2);
  CHECK_FALSE(spans[0].has_followers);
  CHECK(spans[0].to_us == 20'000);  // one round trip
  CHECK(spans[1].has_followers);
  CHECK(spans[1].from_us == 20'000);
  CHECK(shown.value("Candidate A, term 1") == "from 0.000 s");
  CHECK(shown.value("Leader A, term 1") == "from 0.020 s");

  run.seek_time(5'000);
  act(run, "isolate A");
  REQUIRE(spans.size() == 1);
  CHECK(spans[0].to_us < 0);
}

TEST_CASE("with two leaders in one term, each entry is attributed to its own leader") {
  Shown shown(kDoubleVotes);
  Run& run = *shown.app.run();
  for (const char* action : {"cut A-B", "fire A election", "fire B election"}) act(run, action);
  run_past_violations(run, 100'000);
  act(run, "propose B x=2");
  run_past_violations(run, 150'000);
  act(run, "propose A x=1");
  run_past_violations(run, 200'000);
  const Observation seen = run.observe({});
  const auto slot_of_last_entry = [&](size_t server) {
    REQUIRE(seen.servers[server].cells.size() == 2);
    return run.timeline().slot_of(seen.servers[server].cells.back().epoch);
  };
  const int slot_a = run.timeline().slot_of(seen.servers[0].leads);
  const int slot_b = run.timeline().slot_of(seen.servers[1].leads);
  REQUIRE(slot_a != slot_b);
  CHECK(slot_of_last_entry(0) == slot_a);
  CHECK(slot_of_last_entry(1) == slot_b);
  CHECK(seen.servers[2].cells.back().label == "x=2");
  CHECK(slot_of_last_entry(2) == slot_b);
}

}  // namespace paxoscope::ui::leaders_test
