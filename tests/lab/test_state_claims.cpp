// What can be claimed of a moment: each kind holds where it is true, and nowhere else. And messages that are named by their kind.
#include "fixture.h"

#include <string>

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

bool shown(const Run& run, const std::string& claim) {
  const auto read = parse_expectation(claim, 100'000);
  REQUIRE_MESSAGE(read, read.error().text);
  return claim_holds(run, *read);
}

std::string refused(const std::string& claim) {
  const auto read = parse_expectation(claim, 100'000);
  return read ? "" : read.error().text;
}

/// At a step of a lesson, counted from 1.
std::unique_ptr<Run> at_step(const std::string& id, size_t step) {
  auto run = start(load_file(id));
  run->run_to_end();
  run->seek(run->lesson()[step - 1].event);
  return run;
}

const std::string kThree =
    "title = \"t\"\nduration = \"1s\"\nprotocols = [\"raft\"]\n[cluster]\nfirst_leader = \"A\"\nelection_timeout = \"400ms\"\n"
    "[network]\nlatency = \"10ms\"\n";

}  // namespace

TEST_SUITE("claims of a moment") {
  TEST_CASE("a no-op can be written as 'no-op' or as 'empty'") {
    const auto run = start(load_file("figure-7"));
    CHECK(shown(*run, "nowhere no-op"));
    run->run_to_end();
    for (const char* claim : {"holds A no-op", "holds A empty", "committed no-op", "committed empty"})
      CHECK_MESSAGE(shown(*run, claim), claim);
    CHECK_FALSE(shown(*run, "nowhere empty"));
  }

  TEST_CASE("a leader's nextIndex and matchIndex, and a read's result, can be claimed") {
    const auto repairing = at_step("raft-log-repair", 5);
    for (const char* claim : {"nextIndex C 2", "matchIndex C 0", "matchIndex A 4"}) CHECK_MESSAGE(shown(*repairing, claim), claim);
    for (const char* claim : {"nextIndex C 0", "matchIndex C 2", "matchIndex A,C 4"}) CHECK_MESSAGE(!shown(*repairing, claim), claim);
    CHECK_FALSE(shown(*at_step("raft-state", 2), "matchIndex B 2"));  // every server is down
    CHECK_FALSE(shown(*at_step("replicated-state-machines", 4), "returned op#3 1"));
    const auto read = at_step("replicated-state-machines", 5);
    CHECK(shown(*read, "returned op#3 1"));
    CHECK_FALSE(shown(*read, "returned op#3 2"));
    CHECK_FALSE(shown(*read, "returned op#9 1"));
    for (const char* claim : {"nextIndex C", "matchIndex C x", "nextIndex 4", "returned op#3", "returned x 1"})
      CHECK_MESSAGE(refused(claim) != "", claim);
  }

  TEST_CASE("each kind tells what is from what is not") {
    const auto five = at_step("released/raft-five-logs", 3);  // Its servers remember what is committed.
    for (const char* claim :
         {"log A 11|111", "log B,C 112|2", "holds B,C y=1", "lacks A,D,E y=1", "committed x=1", "committed x=1 at E",
          "nowhere z=1", "term D 2", "role A,B,C,D,E follower", "in flight nothing", "can lead B,C,D"})
      CHECK_MESSAGE(shown(*five, claim), claim);
    for (const char* claim :
         {"log A 111|11", "log A,B 112|2", "holds B,D y=1", "lacks A,B y=1", "committed y=1", "committed z=1 at E", "nowhere y=1",
          "term A 2", "role A leader", "in flight RequestVote", "can lead B,C", "can lead A,B,C,D"})
      CHECK_MESSAGE(!shown(*five, claim), claim);
    const auto asked = at_step("raft-five-logs", 5);
    for (const char* claim : {"role D candidate", "promised A to D", "refused B to D", "in flight RequestVote reply C>D"})
      CHECK_MESSAGE(shown(*asked, claim), claim);
    for (const char* claim :
         {"promised B to D", "refused A to D", "in flight RequestVote reply D>C", "in flight nothing", "no leader in term 3"})
      CHECK_MESSAGE(!shown(*asked, claim), claim);
    const auto down = at_step("raft-leader-gone", 3);
    CHECK(shown(*down, "role A down"));
    CHECK(shown(*down, "can lead B"));  // of those that run
  }

  TEST_CASE("an entry is chosen before anybody knows it") {
    const auto answered = at_step("raft-one-entry", 3);
    for (const char* claim : {"chosen x=1", "holds B x=1"}) CHECK_MESSAGE(shown(*answered, claim), claim);
    for (const char* claim : {"committed x=1", "holds C x=1", "chosen x=2"}) CHECK_MESSAGE(!shown(*answered, claim), claim);
    CHECK_FALSE(shown(*at_step("raft-one-entry", 2), "chosen x=1"));
  }

  TEST_CASE("which values can still be chosen is found by trying") {
    const auto open = at_step("paxos-lost-prepare", 3);
    for (const char* claim : {"can choose tea,milk", "can choose milk,tea", "accepted A tea"}) CHECK_MESSAGE(shown(*open, claim), claim);
    for (const char* claim : {"can choose tea", "can choose milk", "accepted B tea"}) CHECK_MESSAGE(!shown(*open, claim), claim);
    CHECK(shown(*at_step("paxos-lost-prepare", 5), "can choose milk"));
    // Three of five hold tea, and an old request for milk is under way: that one may be accepted, but never chosen.
    CHECK(shown(*at_step("paxos-three-hold", 3), "can choose tea"));
    // Accepted by one, so a majority without it may choose something else.
    CHECK(shown(*at_step("paxos-three-hold", 1), "can choose milk"));
  }

  TEST_CASE("a term has no leader once nobody can win it any more, not before, and not if somebody did") {
    const auto votes = at_step("raft-two-candidates", 4);
    CHECK_FALSE(shown(*votes, "no leader in term 2"));  // votes are on their way
    CHECK_FALSE(shown(*votes, "no leader in term 3"));  // it has not begun
    const auto tie = at_step("raft-two-candidates", 5);
    CHECK(shown(*tie, "no leader in term 2"));
    CHECK_FALSE(shown(*tie, "no leader in term 1"));
    tie->run_to_end();
    CHECK(shown(*tie, "no leader in term 2"));
    CHECK_FALSE(shown(*tie, "no leader in term 3"));
  }

  TEST_CASE("what cannot be read is named") {
    CHECK(refused("log A 1a|") ==
          "'1a|' is not a valid log; write each entry's term (1 to 9) and one '|', as in 112|2, in the expectation 'log A 1a|'");
    CHECK(refused("role A king").find("'king' is not a role") == 0);
    CHECK(refused("holds A").find("expected an entry, such as x=1") == 0);
    CHECK(refused("refused B").find("expected two servers, as in 'B to A'") == 0);
    CHECK(refused("in flight").find("expected a message name or 'nothing' after 'in flight'") == 0);
    CHECK(refused("no leader in term 64").find("'64' is not a term") == 0);
    CHECK(refused("nowhere x=1 today").find("unexpected text after 'x=1'") == 0);
    CHECK(refused("can lead A,Q").find("'Q' is not a server (A to P)") == 0);
  }

  TEST_CASE("a script can wait for them, also outside of lessons") {
    auto run = start(
        load(kThree +
             "[[step]]\nat = \"100ms\"\ndo = \"propose A x=1\"\n[[step]]\nwhen = \"committed x=1 at C\"\nsay = \"C knows\"\n"));
    run->run_to_end();
    REQUIRE(run->lesson()[0].reached);
    run->seek(run->lesson()[0].event - 1);
    CHECK_FALSE(shown(*run, "committed x=1 at C"));
  }
}

TEST_SUITE("messages by their kind") {
  TEST_CASE("the newest one on a link is lost or delayed, and each of a kind can be made slow from now on") {
    const auto ends = [&](const std::string& actions) {
      auto run = start(load(kThree + "[[step]]\nat = \"100ms\"\ndo = [\"propose A x=1\"" + actions + "]\n"));
      run->run_to_end();
      std::vector<TimeUs> ends;
      for (const ArrowRecord& arrow : run->timeline().arrows)
        if (arrow.sent_us == 100'000 && arrow.name == "AppendEntries")
          ends.push_back(arrow.fate == MessageFate::dropped ? -1 : arrow.end_us);
      for (const ExpectationResult& error : run->expectations()) MESSAGE(error.text);
      return ends;
    };
    using V = std::vector<TimeUs>;
    CHECK(ends("") == V{110'000, 110'000});
    CHECK(ends(", \"lose AppendEntries A>C\"") == V{110'000, -1});
    CHECK(ends(", \"delay AppendEntries A>B by 25ms\"") == V{135'000, 110'000});
    CHECK(ends(", \"delay AppendEntries 30ms\", \"propose A x=2\"") == V{110'000, 110'000, 140'000, 140'000});
    auto run = start(load(kThree));
    run->run_until(100'000);
    CHECK(run->perform(action("lose RequestVote A>B")).error().text == "no RequestVote is in flight from A to B");
  }
}
