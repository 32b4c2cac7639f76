// The checks on votes and committed entries: each violation beside the sound traces that resemble it.
#include "base/text.h"
#include "tests/lab/recording/traces.h"

namespace paxoscope::trace_tests::raft_checks {

const std::string kRaft = "{'trace':1,'protocol':'raft'}";

std::string state(int server, const std::string& members) {
  return concat("{'s':", server, ",'k':'state',", members, "}");
}

std::string vote(int term, int candidate, const std::string& more = "") {
  return concat("{'s':1,'k':'send','to':", candidate, ",'promises':", term, more, "}");
}

/// A log that consists of one entry.
std::string log_of(const std::string& label, int term) {
  return concat("'entries':[{'label':'", label, "','epoch':", term, "}]");
}

const std::string kRestart = "{'s':1,'k':'start'}";
const std::string kCommit = state(1, "'promised':4," + log_of("y=1", 3) + ",'decided':1");

TEST_SUITE("trace checks") {
  TEST_CASE("two votes in one term") {
    CHECK(findings_of({vote(5, 2), vote(5, 3)}, kRaft) == "one-vote@2");
    CHECK(findings_of({vote(5, 2), kRestart, vote(5, 3)}, kRaft) == "one-vote@3");
    CHECK(findings_of({vote(5, 2), state(1, "'leads':5")}, kRaft) == "one-vote@2");
    CHECK(findings_of({state(1, "'disk_promised':[5,2]"), state(1, "'disk_promised':[5,3]")}, kRaft) ==
          "one-vote@2");
    CHECK(findings_of({vote(5, 2), vote(5, 2), vote(6, 3)}, kRaft) == "");
    for (const char* other : {",'family':'refusal'", ",'acks':1"})
      CHECK(findings_of({vote(5, 2), vote(5, 3, other)}, kRaft) == "");
    CHECK(findings_of({vote(5, 2), vote(5, 3)}, "{'trace':1,'protocol':'vr','terms':true}") == "");
  }

  TEST_CASE("a vote that was only in memory may be lost in a crash") {
    const std::string voted = state(1, "'promised':5,'voted_for':2");
    CHECK(findings_of({voted, vote(5, 3)}, kRaft) == "one-vote@2");
    CHECK(findings_of({voted, kRestart, vote(5, 3)}, kRaft) == "");
    CHECK(findings_of({voted, "{'k':'gap'}", vote(5, 3)}, kRaft) == "");
  }

  TEST_CASE("a candidate has voted for itself, but a pre-candidate has not") {
    const std::string request = "{'s':1,'k':'send','to':2,'name':'RequestVote','epoch':5}";
    CHECK(findings_of({state(1, "'role':'candidate','promised':5"), request, vote(5, 3)}, kRaft) ==
          "one-vote@3");
    CHECK(findings_of({state(1, "'role':'candidate','promised':4"), request, vote(4, 3), vote(5, 3)},
                      kRaft) == "");
    CHECK(findings_of({state(1, "'promised':5"), state(1, "'role':'candidate'"), request, vote(5, 3)},
                      kRaft) == "");
  }

  TEST_CASE("a committed entry is replaced or removed") {
    const std::string replace = state(1, "'entries':['y=2'],'decided':0"),
                      remove = state(1, "'length':0,'decided':0");
    for (const std::string& change : {replace, remove}) {
      CAPTURE(change);
      CHECK(findings_of({kCommit, change}) == "decided-agree@2");
      CHECK(findings_of({kCommit, state(1, "'decided':0"), change}) == "decided-agree@3");
      // The entry may have been committed before it reached this server's disk.
      for (const char* between : {"{'s':1,'k':'start'}", "{'s':1,'k':'stop'}", "{'s':1,'k':'gap'}"})
        CHECK(findings_of({kCommit, between, change}) == "");
    }
    CHECK(findings_of({kCommit, state(1, "'snapshot':1,'length':0")}) == "");
    CHECK(findings_of({state(1, "'entries':[null,{'label':'a','decided':true}]"),
                       state(1, "'first':2,'entries':['b']")}) == "decided-agree@2");
  }

  TEST_CASE("after a restart, only an entry from a later term proves that a committed one was replaced") {
    CHECK(findings_of({kCommit, kRestart, state(1, log_of("y=2", 5))}, kRaft) == "decided-agree@3");
    CHECK(findings_of({kCommit, kRestart, state(1, log_of("y=2", 2))}, kRaft) == "");
  }

  TEST_CASE("committed entries that differ only in their term conflict in Raft, but not in Paxos") {
    const std::string other = state(2, log_of("y=1", 2) + ",'decided':1");
    for (const char* header :
         {"'protocol':'raft-both'", "'protocol':'MiniRaft'", "'protocol':'mine','terms':true"})
      CHECK(findings_of({kCommit, other}, concat("{'trace':1,", header, "}")) == "decided-agree@2");
    for (const char* protocol : {"omnipaxos", "multipaxos", "paxos", "vr", "my-paxos"})
      CHECK(findings_of({kCommit, other}, concat("{'trace':1,'protocol':'", protocol, "'}")) == "");
    CHECK(open_traces({jsonl({kRaft, kCommit, other})})->all_violations().at(0).text ==
          "Server B committed 'y=1' from term 2 at index 1, but server A had committed 'y=1' from term 3 "
          "there.");
  }

  TEST_CASE("a leader lacks an entry that was committed in an earlier term") {
    for (const std::string& log : {std::string("'length':0"), log_of("y=2", 2), log_of("y=1", 2)}) {
      CAPTURE(log);
      const std::string holds = state(2, log), elected = state(2, "'role':'leader','promised':5");
      CHECK(findings_of({kCommit, holds, elected}, kRaft) == "leader-complete@3");
      CHECK(findings_of({holds, elected, kCommit}, kRaft) == "leader-complete@3");
      // A leader of an earlier term, one whose log is unknown and one with a snapshot prove nothing.
      CHECK(findings_of({kCommit, holds, state(2, "'role':'leader','promised':3")}, kRaft) == "");
      CHECK(findings_of({kCommit, holds, "{'s':2,'k':'gap'}", elected}, kRaft) == "");
      CHECK(findings_of({kCommit, holds, state(2, "'snapshot':1"), elected}, kRaft) == "");
      CHECK(findings_of({kCommit, holds, elected}, "{'trace':1,'protocol':'multipaxos'}") == "");
    }
    CHECK(findings_of({kCommit, state(2, "'leads':5," + log_of("y=1", 3))}, kRaft) == "");
    CHECK(findings_of({state(1, "'decided':1"), state(2, "'leads':5,'length':0")}, kRaft) == "");
  }
}

}  // namespace paxoscope::trace_tests::raft_checks
