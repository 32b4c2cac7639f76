// Two runs of one scenario side by side: one clock, and every action on both.
#include "tests/lab/fixture.h"

#include <string>
#include <vector>

#include "lesson/play.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

constexpr char kPlain[] = R"(
title = "Two"
protocols = ["raft", "omnipaxos"]
duration = "2s"
[cluster]
servers = 3
first_leader = "A"
[network]
latency = ["8ms", "12ms"]
[[client]]
server = "A"
think = "30ms"
)";

std::unique_ptr<Run> pair(const std::string& text, const RightSide& right, uint64_t seed = 1) {
  RunOptions options;
  options.seed = seed;
  options.right = right;
  auto run = Run::create(load(text), options);
  REQUIRE_MESSAGE(run, run.error().text);
  REQUIRE((*run)->beside() != nullptr);
  return std::move(*run);
}

/// No event of either side that lies before the pair's time is still to come.
bool together(const Run& run) {
  const auto stands = [&](const Run& side) {
    const auto& times = side.timeline().event_times_us;
    return side.now_us() <= run.now_us() && (side.event() + 1 >= times.size() || times[side.event() + 1] >= run.now_us());
  };
  return stands(run) && stands(*run.beside());
}

/// When a crash of B was done.
TimeUs crash_us(const Run& run) {
  for (const MarkRecord& mark : run.timeline().marks)
    if (mark.kind == MarkKind::action && mark.label == "B crashes") return mark.time_us;
  return -1;
}

const ServerView& server(const Observation& seen, ServerId id) { return seen.servers[id - 1]; }

}  // namespace

TEST_SUITE("two sides") {
  TEST_CASE("each side has its own protocol, seed and rules, and is the run that it would be alone") {
    const auto run = pair(kPlain, {"omnipaxos", {"P5.session"}, 7});
    run->run_to_end();
    const Run& right = *run->beside();
    CHECK(run->options().protocol == "raft");
    CHECK(right.options().protocol == "omnipaxos");
    RunOptions options{"omnipaxos", 7, {"P5.session"}};
    const auto alone = Run::create(load(kPlain), options);
    REQUIRE(alone);
    (*alone)->run_to_end();
    CHECK(right.state_hash() == (*alone)->state_hash());
    const auto left = start(load(kPlain));
    left->run_to_end();
    CHECK(run->state_hash() == left->state_hash());
    CHECK(run->state_hash() != right.state_hash());
  }

  TEST_CASE("whichever way it is moved, both sides stand at one time") {
    const auto run = pair(kPlain, {"omnipaxos"});
    for (int i = 0; i < 40; ++i) {
      REQUIRE(run->step(StepUnit::event));
      CHECK(together(*run));
    }
    const TimeUs there = run->now_us();
    for (const StepUnit unit : {StepUnit::delivery, StepUnit::change, StepUnit::decided}) {
      REQUIRE(run->step(unit));
      CHECK(together(*run));
      REQUIRE(run->step_back(unit));
      CHECK(together(*run));
    }
    for (const TimeUs time_us : {900'000, 50'000, 1'900'000, 1'000'000}) {
      run->seek_time(time_us);
      CHECK(together(*run));
      CHECK(run->now_us() <= time_us);
      CHECK(run->now_us() > time_us - 20'000);
    }
    run->seek(0);
    CHECK(run->beside()->now_us() == 0);
    CHECK(there > 0);
  }

  TEST_CASE("a step passes over nothing that happens on either side") {
    const auto run = pair(kPlain, {"omnipaxos"});
    const auto right = start(load(kPlain), 1, {}, "omnipaxos");
    std::vector<TimeUs> decided;
    while (right->now_us() < 500'000 && right->step(StepUnit::decided)) decided.push_back(right->now_us());
    REQUIRE(decided.size() > 3);
    size_t met = 0;
    while (met < decided.size() && run->now_us() <= decided[met]) {
      REQUIRE(run->step(StepUnit::decided));
      if (run->now_us() == decided[met]) ++met;
    }
    CHECK(met == decided.size());
  }

  TEST_CASE("what a person does is done on both sides at the same time, and taken back on both") {
    const auto run = pair(kPlain, {"omnipaxos"});
    run->run_until(333'333);
    REQUIRE(run->perform(action("crash B")));
    CHECK(crash_us(*run) == crash_us(*run->beside()));
    CHECK(crash_us(*run) >= 300'000);
    run->run_until(500'000);
    CHECK(server(run->observe({1, 4}), 2).status == ServerStatus::down);
    CHECK(server(run->beside()->observe({1, 4}), 2).status == ServerStatus::down);
    // In the past it starts a branch, and the right side goes along.
    run->seek_time(200'000);
    REQUIRE(run->perform(action("crash B")));
    CHECK(run->branches().size() == 2);
    CHECK(crash_us(*run) == crash_us(*run->beside()));
    CHECK(crash_us(*run) < 210'000);
    run->run_until(400'000);
    REQUIRE(run->branches().switch_to(0));
    CHECK(crash_us(*run->beside()) >= 300'000);
    REQUIRE(run->undo());
    CHECK(crash_us(*run->beside()) == -1);
    run->run_until(600'000);
    CHECK(server(run->beside()->observe({1, 4}), 2).status == ServerStatus::up);
  }

  TEST_CASE("a journal brings back both sides") {
    const auto run = pair(kPlain, {"omnipaxos"});
    run->run_until(333'333);
    REQUIRE(run->perform(action("isolate A")));
    run->run_until(700'000);
    REQUIRE(run->perform(action("heal all")));
    run->run_to_end();
    const auto again = pair(kPlain, {"omnipaxos"});
    REQUIRE(again->load_journal(run->journal()));
    CHECK(again->event() == 0);
    again->run_to_end();
    CHECK(again->state_hash() == run->state_hash());
    CHECK(again->beside()->state_hash() == run->beside()->state_hash());
  }

  TEST_CASE("a message that is lost on the left is lost on the right as well, whatever its number") {
    const auto run = pair(kPlain, {"raft", {}, 5});
    const auto append = [](const Run& side) {
      for (const MessageView& message : side.observe({1, 4}).messages)
        if (message.name == "AppendEntries" && message.to == 2) return message.id;
      return uint64_t{0};
    };
    while (append(*run) == 0 || append(*run->beside()) == 0) REQUIRE(run->step(StepUnit::event));
    const uint64_t mine = append(*run), theirs = append(*run->beside());
    REQUIRE(run->perform(action("drop " + std::to_string(mine))));
    CHECK(run->timeline().arrow(mine)->fate == MessageFate::dropped);
    CHECK(run->beside()->timeline().arrow(theirs)->fate == MessageFate::dropped);
  }

  TEST_CASE("a claim may speak of one side, of both, or of one alone") {
    const auto run = pair(kPlain, {"omnipaxos"});
    run->run_until(150'000);  // only Raft's leader has added an entry of its own
    const auto holds = [&](const std::string& claim) { return claim_holds(*run, *parse_expectation(claim, 100'000)); };
    CHECK(holds("role A leader"));
    CHECK(holds("left committed empty"));
    CHECK(holds("only left committed empty"));
    CHECK_FALSE(holds("right committed empty"));
    CHECK_FALSE(holds("only right committed empty"));
    CHECK_FALSE(holds("committed empty"));
    CHECK_FALSE(holds("only left role A leader"));
  }

  TEST_CASE("a file says what stands on the right, and what is done on one side alone") {
    const std::string text = std::string(kPlain) + "[right]\nprotocol = \"omnipaxos\"\n[[step]]\nat = \"1s\"\ndo = \"crash C\"\nside = "
                                                   "\"right\"\nsay = \"C is down on the right\"\n";
    const auto run = start(load(text));
    REQUIRE(run->beside() != nullptr);
    run->run_to_end();
    CHECK(server(run->observe({1, 1}), 3).status == ServerStatus::up);
    CHECK(server(run->beside()->observe({1, 1}), 3).status == ServerStatus::down);
    CHECK(run->beside()->lesson()[0].reached);
    CHECK_FALSE(load_scenario(std::string(kPlain) + "[[step]]\nat = \"1s\"\ndo = \"crash C\"\nside = \"right\"\n", "x"));
    CHECK_FALSE(load_scenario(std::string(kPlain) + "[right]\nprotocol = \"paxos\"\n", "x"));
    RunOptions alone;
    alone.right = RightSide{kNobody};
    CHECK((*Run::create(load(text), alone))->beside() == nullptr);
  }
}
