// The checks on terms, votes and leaders: for each, a transcript that proves it and the near misses that do
// not.
#include <doctest/doctest.h>

#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/values.h"

namespace paxoscope::testing::election_check_tests {
namespace {

using namespace values;

constexpr int64_t kFirst = nth_command(1), kSecond = nth_command(2);

TEST_CASE("one-leader") {
  ScriptedRun run(3, false, {"leader-majority"});
  run.elect(1, 1, {2});
  run.append(1, 2, 1, 0, 0, {});
  SUBCASE("a second server sends AppendEntries in the term") {
    run.append(3, 2, 1, 0, 0, {});
    REQUIRE(run.alarm() == "one-leader");
    CHECK(run.failure().verdict == "S0 and S2 both acted as leader of term 1.");
    CHECK(run.failure().remarks.at(0).field == "Term");
    CHECK(run.failure().switch_id.empty());
  }
  SUBCASE("a second server reports that it leads") {
    run.state(3, 1, true);
    CHECK(run.alarm() == "one-leader");
  }
  SUBCASE("a deposed leader sends a request that it built long ago") {
    run.elect(2, 2, {1});
    run.append(2, 1, 2, 0, 0, {});
    run.append(1, 3, 1, 0, 0, {});
    CHECK(run.alarm() == "none");
  }
  SUBCASE("heartbeats whose term is never filled in") {
    run.append(1, 2, 0, 0, 0, {});
    run.append(3, 2, 0, 0, 0, {});
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("one-leader: a vote request that was not recognized is not said to be missing") {
  ScriptedRun run;
  for (const ServerId candidate : {1, 2}) {
    run.reply(run.send(candidate, 3, "Raft.RequestVote", body({number("CTerm", 1)})),
              body({number("Term", 1), flag("VoteGranted", true)}));
    run.deliver(run.send(3, 2, "Raft.Ping", body({number("Term", 1)})));
    run.append(candidate, 3, 1, 0, 0, {});
  }
  REQUIRE(run.alarm() == "one-leader");
  CHECK(run.failure().advice.find("held no election") == std::string::npos);
  CHECK(run.failure().advice.find("If RequestVote asks for votes, name its fields with --field") !=
        std::string::npos);
  CHECK(run.failure().story.size() == 2);
}

TEST_CASE("one-vote") {
  ScriptedRun run(5);
  run.answer(run.ask_vote(1, 3, 1), true);
  SUBCASE("two candidates") {
    run.answer(run.ask_vote(2, 3, 1), true);
    REQUIRE(run.alarm() == "one-vote");
    CHECK(run.failure().verdict == "S2 voted twice in term 1: for S0 and then for S1.");
    CHECK(run.failure().switch_id == "R1.once");
  }
  SUBCASE("across a restart") {
    run.restart(3);
    run.answer(run.ask_vote(2, 3, 1), true);
    REQUIRE(run.alarm() == "one-vote");
    CHECK(run.failure().switch_id == "R1.durable");
  }
  SUBCASE("a candidate votes for its rival") {
    run.answer(run.ask_vote(2, 1, 1), true);
    REQUIRE(run.alarm() == "one-vote");
    CHECK(run.failure().verdict == "S0 asked for votes in term 1 and then voted for S1 in the same term.");
  }
  SUBCASE("a voter asks for votes") {
    run.ask_vote(3, 2, 1);
    CHECK(run.failure().verdict == "S2 voted for S0 in term 1 and then asked for votes in the same term.");
    CHECK(run.failure().switch_id.empty());
  }
  SUBCASE("a repeated request, a refusal and a new term") {
    run.answer(run.ask_vote(1, 3, 1), true);
    run.answer(run.ask_vote(2, 3, 1), false);
    run.answer(run.ask_vote(2, 3, 2), true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a vote for the established leader") {
    const MessageId late = run.ask_vote(2, 3, 1);
    run.elect(2, 1, {4, 5});
    run.answer(run.append(2, 3, 1, 0, 0, {}), true);
    run.answer(late, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a crash ends a candidacy") {
    run.restart(1);
    run.answer(run.ask_vote(2, 1, 1), true);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("one-vote: PreVotes that nothing marks as such") {
  ScriptedRun run;
  const auto ask = [&](ServerId from, int64_t term, bool soft) {
    return run.send(from, 3, "Raft.RequestVote",
                    body({number("Term", term), number("LastLogIndex", 0), number("LastLogTerm", 0),
                          flag("Soft", soft)}));
  };
  SUBCASE("the candidates have not entered the term") {
    for (const ServerId server : {1, 2, 3}) run.state(server, 0, false);
    run.answer(run.ask_vote(1, 3, 1), true);
    run.answer(run.ask_vote(2, 3, 1), true);
    CHECK(run.alarm() == "none");
    CHECK(run.coverage().remarks().at(0).find("PreVotes") != std::string::npos);
  }
  SUBCASE("real votes with another flag are still checked") {
    for (const ServerId server : {1, 2, 3}) run.state(server, 0, false);
    run.answer(ask(1, 1, true), true);
    run.answer(ask(2, 1, true), true);
    for (const ServerId server : {1, 2}) run.state(server, 1, false);
    run.answer(ask(1, 1, false), true);
    run.answer(ask(2, 1, true), true);
    CHECK(run.alarm() == "none");
    run.answer(ask(2, 1, false), true);
    CHECK(run.alarm() == "one-vote");
  }
  SUBCASE("without true terms, an unknown flag is enough for doubt") {
    run.answer(ask(1, 1, true), true);
    run.answer(ask(2, 1, true), true);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("one-vote: real votes whose candidates' terms we see too early or too late") {
  ScriptedRun run;
  run.state(3, 0, false);
  SUBCASE("they start an election before their first state") {
    const MessageId first = run.ask_vote(1, 3, 1), second = run.ask_vote(2, 3, 1);
    for (const ServerId server : {1, 2}) run.state(server, 1, false);
    run.answer(first, true);
    run.answer(second, true);
  }
  SUBCASE("they hold their locks while they wait for votes") {
    for (const ServerId server : {1, 2}) run.state(server, 0, false);
    run.answer(run.ask_vote(1, 3, 1), true);
    run.state(3, 1, false);
    run.answer(run.ask_vote(2, 3, 1), true);
  }
  CHECK(run.alarm() == "one-vote");
  CHECK(run.coverage().remarks().empty());
}

TEST_CASE("stale-term") {
  ScriptedRun run;
  run.elect(1, 1, {3});
  const MessageId old = run.append(1, 3, 1, 0, 0, {});
  SUBCASE("it accepts a request of an earlier term") {
    run.elect(2, 2, {3});
    run.answer(old, true, 2);
    REQUIRE(run.alarm() == "stale-term");
    CHECK(run.failure().verdict ==
          "S2 accepted S0's AppendEntries of term 1, although it had reached term 2.");
    CHECK(run.failure().message == old);
    CHECK(run.failure().switch_id.empty());
  }
  SUBCASE("it forgets its term in a restart") {
    run.elect(2, 2, {3});
    run.restart(3);
    run.answer(old, true);
    REQUIRE(run.alarm() == "stale-term");
    CHECK(run.failure().switch_id == "R1.durable");
  }
  SUBCASE("its true term is higher") {
    run.state(3, 2, false);
    run.answer(old, true);
    CHECK(run.alarm() == "stale-term");
  }
  SUBCASE("a handler replies late") {
    run.deliver(old);
    run.elect(2, 2, {3});
    run.answer(old, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a refusal echoes the request's term") {
    run.answer(run.ask_vote(2, 3, 2), false);
    run.answer(old, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a term in which it promised nothing is lost in a restart") {
    run.state(3, 2, false);
    run.answer(run.append(1, 3, 1, 0, 0, {}), false, 2);
    run.restart(3);
    run.answer(old, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a refusal with term 0 is only remarked on") {
    run.elect(2, 2, {3});
    run.answer(old, false, 0);
    CHECK(run.alarm() == "none");
    CHECK(run.coverage().remarks().at(0).starts_with("Some replies have term 0."));
  }
}

TEST_CASE("leader-majority") {
  ScriptedRun run(5);
  const MessageId stale = run.answer(run.ask_vote(1, 2, 1), true);
  run.elect(1, 2, {3});
  SUBCASE("it counts a vote of an earlier term") {
    run.deliver(stale);
    run.state(1, 2, true);
    REQUIRE(run.alarm() == "leader-majority");
    CHECK(run.failure().verdict == "S0 became leader of term 2 with 2 votes of the 3 that it needs.");
    CHECK(run.failure().message == stale);
  }
  SUBCASE("it counts one server twice") {
    run.elect(1, 2, {3});
    run.append(1, 2, 2, 0, 0, {});
    CHECK(run.alarm() == "leader-majority");
  }
  SUBCASE("a vote is still on its way") {
    run.answer(run.ask_vote(1, 4, 2), true);
    run.state(1, 2, true);
    CHECK(run.alarm() == "leader-majority");
  }
  SUBCASE("it never stood for the term") {
    run.append(1, 2, 3, 0, 0, {});
    CHECK(run.failure().verdict == "S0 acted as leader of term 3 without holding an election for that term.");
  }
  SUBCASE("a reply that cannot be read may be a vote") {
    run.deliver(run.reply(run.ask_vote(1, 4, 2), body({number("Verdict", 1)})));
    run.state(1, 2, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a vote arrives as a call of its own") {
    run.deliver(run.send(4, 1, "Raft.VoteResponse", body({number("Term", 2), flag("VoteGranted", true)})));
    run.state(1, 2, true);
    CHECK(run.alarm() == "none");
  }
}

TEST_CASE("vote-restriction") {
  ScriptedRun run;
  const MessageId leaders_late_request = run.ask_vote(1, 3, 1);
  run.elect(1, 1, {2});
  run.answer(run.append(1, 2, 1, 0, 0, {{1, kFirst}}), true);
  const MessageId both = run.append(1, 3, 1, 0, 0, {{1, kFirst}, {1, kSecond}});
  SUBCASE("the candidate's log is shorter") {
    run.answer(both, true);
    run.state(3, 1, false, {{{1, kFirst}, {1, kSecond}}});
    run.answer(run.ask_vote(2, 3, 2, 1, 1), true);
    REQUIRE(run.alarm() == "vote-restriction");
    CHECK(run.failure().verdict ==
          "S2 voted for S1, whose log ends at index 1 (term 1), although it had acknowledged entry 2 (term "
          "1).");
    CHECK(run.failure().switch_id == "R2.uptodate");
  }
  SUBCASE("without its true log, the voter may have lost the entry instead") {
    run.answer(both, true);
    run.answer(run.ask_vote(2, 3, 2, 1, 1), true);
    REQUIRE(run.alarm() == "vote-restriction");
    CHECK(run.failure().switch_id.empty());
  }
  SUBCASE("the request arrived before the entries") {
    const MessageId request = run.ask_vote(2, 3, 2, 1, 1);
    run.deliver(request);
    run.answer(both, true);
    run.answer(request, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("the leader's own request arrives late") {
    run.answer(both, true);
    run.answer(leaders_late_request, true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("a later leader may have replaced the entry") {
    run.answer(both, true);
    run.deliver(run.send(2, 3, "Raft.Repair", body({number("Term", 2)})));
    run.answer(run.ask_vote(2, 3, 3, 1, 1), true);
    CHECK(run.alarm() == "none");
  }
  SUBCASE("lastLogIndex counts from another base") {
    run.answer(both, true);
    run.answer(run.ask_vote(1, 3, 2, 1, 1), true);
    CHECK(run.alarm() == "none");
  }
}

}  // namespace
}  // namespace paxoscope::testing::election_check_tests
