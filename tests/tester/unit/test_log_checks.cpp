// The checks on logs and commits: for each, a transcript that proves it and the near misses that do not.
#include <doctest/doctest.h>

#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing::log_check_tests {
namespace {

using namespace values;
using Log = std::vector<LogEntry>;

constexpr int64_t kFirst = nth_command(1), kSecond = nth_command(2), kThird = nth_command(3);
const LogEntry kOne{1, kFirst}, kTwo{1, kSecond}, kThree{1, kThird};

TEST_CASE("log-matching") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true);
  SUBCASE("two commands for one index and term") {
    run.append(1, 3, 1, 0, 0, {kTwo});
    REQUIRE(run.alarm() == "log-matching");
    CHECK(run.failure().verdict ==
          "Two different commands, 1000001 and 1000002, were sent as entry 1 of term 1.");
  }
  SUBCASE("a follower accepts entries after one that it never received") {
    run.state(1, 1, true, Log{kOne, kTwo});
    run.answer(run.append(1, 3, 1, 1, 1, {kTwo}), true);
    CHECK(run.alarm() == "none");
    run.state(3, 1, false, Log{kTwo});
    REQUIRE(run.alarm() == "log-matching");
    CHECK(run.failure().switch_id == "R3.previous");
  }
  SUBCASE("without true logs, the reply is the proof") {
    run.answer(run.append(1, 3, 1, 1, 1, {kTwo}), true);
    CHECK(run.alarm() == "log-matching");
  }
  SUBCASE("a heartbeat succeeds without a log check") {
    run.answer(run.append(1, 3, 1, 1, 1, {}), true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a snapshot covers the previous entry") {
    run.deliver(run.send_snapshot(1, 3, 1, 1, 1));
    run.answer(run.append(1, 3, 1, 1, 1, {kTwo}), true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("the handler waits for the missing entry") {
    const MessageId early = run.append(1, 3, 1, 1, 1, {kTwo});
    run.deliver(early);
    run.answer(run.append(1, 3, 1, 0, 0, {kOne}), true);
    run.answer(early, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("entries also travel in a message that is not recognized") {
    run.deliver(run.send(1, 3, "Raft.Bulk", body({number("Item", kFirst)})));
    run.answer(run.append(1, 3, 1, 1, 1, {kTwo}), true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("the entries are in reverse order") {
    run.append(1, 3, 1, 0, 0, {kTwo, kOne});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("indexes are relative to a snapshot") {
    run.propose(1, kSecond, 11, 1);
    run.append(1, 3, 1, 0, 0, {kTwo});
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("log-matching: the dummy may be at any index, with any term") {
  for (const int64_t dummy : {-1, 0, 1}) {
    ScriptedRun run;
    run.elect(1, 1, {2});
    for (const ServerId follower : {2, 3})
      run.answer(run.append(1, follower, 1, dummy, dummy, {kOne}, dummy), true);
    run.apply(1, 1, kFirst);
    run.append(1, 2, 1, dummy + 1, 1, {}, dummy + 1);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("ack-kept") {
  ScriptedRun run(3, true);
  run.elect(1, 1, {2});
  const MessageId late = run.append(1, 2, 1, 0, 0, {kOne});
  run.answer(run.append(1, 2, 1, 0, 0, {kOne, kTwo, kThree}), true);
  run.state(2, 1, false, Log{{0, 0}, kOne, kTwo, kThree});
  run.wait(640'000);
  const auto apply_first = [&] {
    run.apply(2, 1, kFirst);
    run.state(2, 1, false, Log{{0, 0}, kOne, kTwo, kThree});
  };
  SUBCASE("a late request truncates the log") {
    run.answer(late, true);
    run.state(2, 1, false, Log{{0, 0}, kOne});
    REQUIRE(run.alarm() == "ack-kept");
    const Failure& failure = run.failure();
    CHECK(failure.verdict == "A late AppendEntries made S1 delete entries 2–3, which it had acknowledged.");
    CHECK(failure.story.at(0).detail == "The network delays this request by 643 ms.");
    CHECK(failure.message == late);
    CHECK(failure.remarks.back().field == "Entries");
    CHECK(failure.remarks.back().text == "end at index 1");
    CHECK(failure.switch_id == "R3.conflict");
  }
  SUBCASE("a restart loses entries") {
    run.restart(2);
    run.state(2, 1, false, Log{{0, 0}});
    REQUIRE(run.alarm() == "ack-kept");
    CHECK(run.failure().verdict == "S1 restarted without entries 1–3, which it had acknowledged.");
    CHECK(run.failure().switch_id == "R4.durable");
  }
  SUBCASE("a snapshot replaces the whole log") {
    apply_first();
    run.answer(run.send_snapshot(1, 2, 1, 1, 1), true);
    run.state(2, 1, false, Log{{1, 0}});
    REQUIRE(run.alarm() == "ack-kept");
    CHECK(run.failure().verdict == "A snapshot made S1 delete entries 2–3, which it had acknowledged.");
  }
  SUBCASE("its own snapshot trims one entry too many") {
    apply_first();
    run.take_snapshot(2, 1);
    run.state(2, 1, false, Log{kThree});
    CHECK(run.failure().verdict == "S1 deleted entry 2 as it took a snapshot that ends at index 1.");
  }
  SUBCASE("compaction, with a dummy that keeps its command and then without") {
    apply_first();
    run.take_snapshot(2, 1);
    run.state(2, 1, false, Log{kOne, kTwo, kThree});
    run.state(2, 1, false, Log{kTwo, kThree});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a map or a ring buffer holds the entries in another order") {
    run.state(2, 1, false, Log{kThree, {0, 0}, kOne, kTwo});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a later leader replaces the entries") {
    run.elect(3, 2, {1});
    run.answer(run.append(3, 2, 2, 0, 0, {{2, nth_command(4)}}), true);
    run.state(2, 2, false, Log{{0, 0}, {2, nth_command(4)}});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("the field holds only the uncommitted entries") {
    run.answer(run.append(1, 2, 1, 3, 1, {}, 2), true);
    run.state(2, 1, false, Log{kThree});
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("ack-kept: entries that nobody was promised may be lost") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.propose(1, kFirst, 1, 1);
  run.state(1, 1, true, Log{kOne, kTwo});
  const MessageId request = run.append(1, 2, 1, 0, 0, {kOne, kTwo});
  SUBCASE("matchIndex") {
    run.reply(request, body({number("Term", 1), flag("Success", true), number("MatchIndex", 1)}));
  }
  SUBCASE("nextIndex") {
    run.reply(request, body({number("Term", 1), flag("Success", true), number("NextIndex", 2)}));
  }
  run.state(2, 1, false, Log{kOne, kTwo});
  for (const ServerId server : {1, 2}) {
    run.restart(server);
    run.state(server, 1, false, Log{kOne});
  }
  CHECK(run.alarm() == "none");
}

TEST_CASE("ack-kept: without true logs, a vote request shows the loss") {
  ScriptedRun run;
  run.elect(1, 2, {3});
  run.answer(run.append(1, 2, 2, 0, 0, {{2, kFirst}, {2, kSecond}}), true);
  run.ask_vote(2, 3, 1, 0, 0);  // It built this request before the entries came.
  run.ask_vote(2, 3, 3, 2, 2);
  CHECK(run.alarm() == "none");
  run.ask_vote(2, 3, 4, 1, 2);
  CHECK(run.alarm() == "ack-kept");
}

TEST_CASE("commit-majority") {
  ScriptedRun run(5);
  run.elect(1, 1, {2, 3});
  run.propose(1, kFirst, 1, 1);
  run.state(1, 1, true, Log{kOne});
  run.deliver(run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true));
  SUBCASE("applied on a minority") {
    run.deliver(run.answer(run.append(1, 3, 1, 0, 0, {}), true));
    run.apply(1, 1, kFirst);
    REQUIRE(run.alarm() == "commit-majority");
    CHECK(run.failure().verdict == "S0 applied entry 1 when it had reached only 2 of the 5 servers.");
    CHECK(run.failure().story.size() == 4);
  }
  SUBCASE("announced on a minority") {
    run.append(1, 2, 1, 1, 1, {}, 1);
    REQUIRE(run.alarm() == "commit-majority");
    CHECK(run.failure().remarks.at(0).field == "LeaderCommit");
  }
  SUBCASE("a refusal does not count") {
    run.answer(run.append(1, 3, 1, 0, 0, {kOne}), false);
    run.apply(1, 1, kFirst);
    CHECK(run.alarm() == "commit-majority");
  }
  SUBCASE("a server that refuses but stores the entry counts") {
    run.answer(run.append(1, 3, 1, 0, 0, {kOne}), false);
    run.state(3, 1, false, Log{kOne});
    run.apply(1, 1, kFirst);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("an entry counts once it is delivered") {
    run.deliver(run.append(1, 3, 1, 0, 0, {kOne}));
    run.apply(1, 1, kFirst);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a follower commits its stale entry") {
    run.elect(3, 2, {4, 5});
    for (const ServerId follower : {4, 5}) run.answer(run.append(3, follower, 2, 0, 0, {{2, kSecond}}), true);
    run.answer(run.append(3, 2, 2, 0, 0, {}, 1), true);
    run.apply(2, 1, kFirst);
    REQUIRE(run.alarm() == "commit-majority");
    CHECK(run.failure().switch_id == "R6.last_new");
  }
}

/// Returns the titles of the story's steps, each followed by a full stop.
std::string story_titles(const ScriptedRun& run) {
  std::string titles;
  for (const StoryStep& step : run.failure().story) titles += (titles.empty() ? "" : " ") + step.title + ".";
  return titles;
}

TEST_CASE("commit-majority: the story cites only the reply that was miscounted") {
  ScriptedRun run(3, true);
  run.elect(1, 1, {2});
  run.propose(1, kFirst, 1, 1);
  run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true);
  run.apply(1, 1, kFirst);
  run.propose(1, kSecond, 2, 1);
  run.state(1, 1, true, Log{kOne, kTwo});
  run.deliver(run.answer(run.append(1, 3, 1, 1, 1, {kTwo}, 1), false));
  const auto install = [&] {
    run.deliver(run.reply(run.send_snapshot(1, 3, 1, 1, 1), body({number("Term", 1)})));
  };
  SUBCASE("the reply to a snapshot follows a refusal") {
    install();
    run.apply(1, 2, kSecond);
    CHECK(story_titles(run) ==
          "S0 appends entry 2 in term 1. S0 sends a snapshot to S2. S0 receives S2's reply. S0 applies entry "
          "2.");
    CHECK(run.failure().advice.starts_with("After InstallSnapshot"));
  }
  SUBCASE("another refusal arrives before the commit shows") {
    const MessageId refusal = run.answer(run.append(1, 3, 1, 1, 1, {kTwo}, 1), false);
    install();
    run.deliver(refusal);
    run.append(1, 2, 1, 2, 1, {}, 2);
    CHECK(run.failure().story.at(1).title == "S0 sends a snapshot to S2");
  }
  SUBCASE("the refusal itself was counted") {
    run.apply(1, 2, kSecond);
    CHECK(run.failure().story.at(1).detail == "The request carries entry 2.");
    CHECK(run.failure().story.at(2).title == "S0 receives S2's refusal");
  }
  SUBCASE("either of two replies may have been counted") {
    const MessageId heartbeat = run.answer(run.append(1, 2, 1, 1, 1, {}, 1), true);
    install();
    run.deliver(heartbeat);
    run.wait(10'000);
    run.apply(1, 2, kSecond);
    CHECK(story_titles(run) == "S0 appends entry 2 in term 1. S0 applies entry 2.");
  }
}

TEST_CASE("a story has one number for an entry, although the service does not see no-ops") {
  ScriptedRun run(3, true);
  run.elect(1, 1, {2});
  run.propose(1, kFirst, 1, 1);
  run.answer(run.append(1, 2, 1, 0, 0, {{1, 0}, kOne}), true);
  run.apply(1, 1, kFirst);
  run.propose(1, kSecond, 2, 1);
  SUBCASE("commit-majority") {
    run.append(1, 2, 1, 2, 1, {kTwo});
    run.deliver(run.answer(run.append(1, 3, 1, 0, 0, {{1, 0}, kOne}), true));
    run.apply(1, 2, kSecond);
    CHECK(story_titles(run) ==
          "S0 appends entry 3 in term 1. S0 sends entries 1–2 to S2. S0 receives S2's reply. S0 applies "
          "entry 3.");
  }
  SUBCASE("an entry that was never sent has no number in the messages") {
    run.apply(1, 2, kSecond);
    CHECK(run.failure().verdict.starts_with("S0 applied command 1000002 when"));
  }
  SUBCASE("commit-term") {
    run.elect(1, 3, {2}, 3, 1);
    run.answer(run.append(1, 2, 3, 2, 1, {kTwo}), true);
    run.apply(1, 2, kSecond);
    CHECK(story_titles(run) ==
          "S0 appends entry 3 in term 1. S0 acts as leader of term 3. S0 applies entry 3.");
  }
  SUBCASE("ack-kept") {
    run.answer(run.append(1, 2, 1, 2, 1, {kTwo}), true);
    run.apply(1, 2, kSecond);
    run.apply(2, 1, kFirst);
    run.state(2, 1, false, Log{kOne, kTwo});
    run.take_snapshot(2, 1);
    run.state(2, 1, false, Log{});
    CHECK(story_titles(run) ==
          "S1 acknowledges entry 3. S0 applies entry 3. S1 takes a snapshot up to index 2. S1 deletes entry "
          "3.");
  }
}

TEST_CASE("commit-majority: encodings that hide the evidence") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  SUBCASE("the commands are bytes") {
    run.answer(run.append(1, 2, 1, 0, 0, {{1, 0}}), true);
    run.apply(1, 1, kFirst);
  }
  SUBCASE("leaderCommit is a count, and indexes start at 0") {
    run.answer(run.append(1, 2, 1, -1, 0, {kOne}, 0), true);
    run.append(1, 2, 1, 0, 1, {kTwo}, 1);
  }
  SUBCASE("Start() reports after the entry has been applied") {
    run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true);
    run.apply(1, 1, kFirst);
    run.propose(1, kFirst, 1, 1);
  }
  CHECK(run.alarm() == "none");
}

TEST_CASE("commit-term") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.propose(1, kFirst, 1, 1);
  run.elect(1, 3, {2}, 1, 1);
  run.deliver(run.answer(run.append(1, 2, 3, 0, 0, {kOne}), true));
  SUBCASE("an old entry is applied by counting") {
    run.apply(1, 1, kFirst);
    REQUIRE(run.alarm() == "commit-term");
    CHECK(run.failure().verdict ==
          "S0, the leader of term 3, committed entry 1 of term 1 before any entry of its own term had "
          "reached a majority.");
    CHECK(run.failure().switch_id == "R5.term");
  }
  SUBCASE("an old entry is announced") {
    run.append(1, 2, 3, 1, 1, {{3, kSecond}}, 1);
    CHECK(run.alarm() == "commit-term");
  }
  SUBCASE("a hidden no-op commits it") {
    run.answer(run.append(1, 2, 3, 1, 1, {{3, 0}, {3, kSecond}}), true);
    run.apply(1, 1, kFirst);
    run.apply(1, 2, kSecond);
    run.append(1, 2, 3, 3, 3, {}, 3);
    CHECK(run.alarm() == "none");
    CHECK(run.coverage().remarks().size() == 1);
  }
  SUBCASE("every server has it") {
    run.answer(run.append(1, 3, 3, 0, 0, {kOne}), true);
    run.apply(1, 1, kFirst);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("commit-term: a new leader may announce what its predecessor committed") {
  ScriptedRun run;
  run.elect(1, 1, {2});
  run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true);
  run.elect(2, 2, {3}, 1, 1);
  run.append(2, 3, 2, 0, 0, {kOne}, 1);
  CHECK(run.alarm() == "none");
}

TEST_CASE("leader-complete") {
  ScriptedRun run(3, true, {"ack-kept", "vote-restriction"});
  run.elect(1, 1, {2});
  run.answer(run.append(1, 2, 1, 0, 0, {kOne}), true);
  run.apply(1, 1, kFirst);
  run.state(1, 1, true, Log{kOne});
  SUBCASE("the new leader never received the entry") {
    run.elect(3, 2, {2});
    run.append(3, 1, 2, 0, 0, {});
    REQUIRE(run.alarm() == "leader-complete");
    CHECK(run.failure().verdict ==
          "S2 leads term 2 without entry 1 (command 1000001), which S0 had already applied.");
  }
  SUBCASE("its true log lacks the entry") {
    run.elect(2, 2, {3});
    run.state(2, 2, true, Log{});
    CHECK(run.alarm() == "leader-complete");
  }
  SUBCASE("it sends another entry for the index") {
    run.elect(2, 2, {3});
    run.append(2, 3, 2, 0, 0, {{2, kSecond}});
    CHECK(run.alarm() == "leader-complete");
  }
  SUBCASE("its snapshot has the entry") {
    run.deliver(run.send_snapshot(1, 3, 1, 1, 1));
    run.elect(3, 2, {2}, 1, 1);
    run.state(3, 2, true, Log{});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a deposed leader lacks an entry of a later term") {
    run.elect(2, 2, {3}, 1, 1);
    run.answer(run.append(2, 3, 2, 0, 0, {kOne, {2, kSecond}}), true);
    run.apply(2, 1, kFirst);
    run.apply(2, 2, kSecond);
    run.state(1, 1, true, Log{kOne, kThree});
    run.append(1, 3, 1, 1, 1, {kThree}, 1);
    CHECK(run.alarm() == "none");
  }
}

}  // namespace
}  // namespace paxoscope::testing::log_check_tests
