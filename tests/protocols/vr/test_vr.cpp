// Viewstamped Replication, message by message: each safety rule against a run that breaks without it.
#include <doctest/doctest.h>

#include "tests/protocols/told_run.h"

namespace test_vr {

using namespace paxoscope;

namespace {

struct Told {
  const char* rule;
  const char* violation;
  std::string script;
};

// A leads view 1, B view 2, C view 3. Nobody has anything yet: B leads view 2, and A has heard of nothing.
const std::string kSecondView = "fire B election; StartViewChange B>C; DoViewChange C>B; ";
// A and B commit x in view 1.
const std::string kCommitted = "propose A x=1; Prepare A>B; PrepareOk B>A; ";
// C leads view 3, with the better log of A's and its own.
const std::string kThirdView = "fire A election; StartViewChange A>C; StartViewChange C>A; DoViewChange A>C";

void check(const char* protocol, const Told& told) {
  CAPTURE(told.rule);
  const ToldRun off = play_told(protocol, told.script, told.rule);
  CHECK(off.left_out == "");
  CHECK_MESSAGE(off.violations.count(told.violation) == 1, (off.violations.empty() ? "no violation" : *off.violations.begin()));
  CHECK(play_told(protocol, told.script).violations.empty());
}

}  // namespace

TEST_CASE("Viewstamped Replication: each rule prevents a run in which something committed is lost") {
  const Told runs[] = {
      // B has told its empty log for view 2, and takes x in view 1 all the same.
      {"V1.status", "leader-complete",
       "fire C election; StartViewChange C>B; propose A x=1; Prepare A>B; PrepareOk B>A; StartViewChange B>C; DoViewChange C>B"},
      // A's log is longer, and older than what B and C have committed.
      {"V4.order", "leader-complete",
       "propose A x=1; propose A x=2; " + kSecondView + "StartView B>C; propose B x=3; Prepare B>C; PrepareOk C>B; fire A election; " + kThirdView},
      {"V3.normal", "leader-complete",
       "propose A x=1; propose A x=2; " + kSecondView + "StartView B>C; propose B x=3; Prepare B>C; PrepareOk C>B; fire A election; " + kThirdView},
      // C has joined view 2, forgets it, and helps to commit x in view 1.
      {"V6.view", "decided-agree",
       kSecondView + "crash C; restart C; propose A x=1; Prepare A>C; PrepareOk C>A; propose B x=2; Prepare B>A; GetState A>B; "
                     "NewState B>A; PrepareOk A>B"},
      {"V6.log", "leader-complete", kCommitted + "crash B; restart B; " + kSecondView + "StartView B>C"},
      // The log with which view 2 began comes to C a second time, after x.
      {"V5.late", "leader-complete",
       "fire A election; StartViewChange A>B; StartViewChange B>A; DoViewChange A>B; duplicate StartView B>C; StartView B>C; "
       "propose B x=1; Prepare B>C; PrepareOk C>B; StartView B>C; " + kThirdView},
      {"V5.write", "leader-complete",
       "fire A election; StartViewChange A>B; StartViewChange B>A; DoViewChange A>B; duplicate StartView B>C; StartView B>C; "
       "propose B x=1; Prepare B>C; PrepareOk C>B; crash C; restart C; StartView B>C; " + kThirdView},
      // A alone has x as its first operation. In view 2 that is another one.
      {"V8.cut", "decided-agree",
       "propose A x=1; " + kSecondView + "propose B x=2; Prepare B>A; GetState A>B; NewState B>A; PrepareOk A>B; Commit B>A"},
      {"V8.together", "decided-agree",
       "propose A x=1; " + kSecondView + "StartView B>C; propose B x=2; Prepare B>C; PrepareOk C>B; duplicate Commit B>A; Commit B>A; Commit B>A"},
      // B has C's request from view 1, and C asks again in view 2.
      {"V9.prepared", "decided-once",
       "propose C x=1; Request C>A; Prepare A>B; " + kSecondView + "StartView B>C; Request C>B; Prepare B>C; PrepareOk C>B"},
  };
  for (const Told& told : runs) check("vr", told);
}

TEST_CASE("Viewstamped Replication: a duplicated NewState does not release a second GetState") {
  const std::string script =
      "propose A x=1; propose A x=2; Prepare A>B; GetState B>A; duplicate NewState A>B; NewState A>B; "
      "propose A x=3; propose A x=4; Prepare A>B; NewState A>B; propose A x=5; Prepare A>B; GetState B>A";
  CHECK(play_told("vr", script).left_out == "");
  CHECK(play_told("vr", script + "; GetState B>A").left_out != "");
}

TEST_CASE("Viewstamped Replication without disks: who returns must not say what it does not know") {
  const std::string second_and_third =
      "propose A x=1; Prepare A>C; PrepareOk C>A; fire B election; StartViewChange B>C; StartViewChange C>B; DoViewChange B>C";
  const Told runs[] = {
      {"V7.silent", "leader-complete",
       kCommitted + "crash B; restart B; fire C election; StartViewChange C>B; StartViewChange B>C; DoViewChange C>B"},
      // B has led view 2 and hears of view 1 alone.
      {"V7.quorum", "leader-complete",
       kSecondView + "StartView B>C; crash B; restart B; Recovery B>A; Recovery reply A>B; propose A x=1; Prepare A>B; PrepareOk B>A; "
                     "fire A election; " + kThirdView},
      // B tells C of view 2, and C follows A in view 1.
      {"V7.highest", "leader-complete",
       kSecondView + "crash C; restart C; Recovery C>A; Recovery reply A>C; Recovery C>B; Recovery reply B>C; " + second_and_third},
      {"V7.primary", "leader-complete",
       kCommitted + "crash B; restart B; Recovery B>C; Recovery reply C>B; Recovery B>A; Recovery reply A>B; " + kSecondView + "StartView B>C"},
      {"V7.nonce", "leader-complete",
       "crash B; restart B; Recovery B>A; duplicate Recovery reply A>B; Recovery reply A>B; Recovery B>C; duplicate Recovery reply C>B; "
       "Recovery reply C>B; " + kCommitted + "crash B; restart B; Recovery reply A>B; Recovery reply C>B; " + kSecondView + "StartView B>C"},
      // B asked for view 2 before it lost all, C answered before it did: neither knows, and view 2 begins without x.
      {"V7.starts", "leader-complete",
       "fire B election; crash B; restart B; Recovery B>A; Recovery reply A>B; Recovery B>C; Recovery reply C>B; fire C election; "
       "StartViewChange B>C; crash C; restart C; Recovery C>A; Recovery reply A>C; Recovery C>B; Recovery reply B>C; fire B election; "
       "DoViewChange C>B; " + second_and_third},
  };
  for (const Told& told : runs) check("vr-diskless", told);
}

TEST_CASE("Viewstamped Replication as published: who sends its log too early, and loses all, loses what others commit") {
  // With V7.starts the old message does not count, whenever it was sent.
  const char* script =
      "fire C election; crash C; restart C; Recovery C>A; Recovery reply A>C; Recovery C>B; Recovery reply B>C; fire B election; "
      "DoViewChange C>B; propose A x=1; Prepare A>C; PrepareOk C>A; fire B election; StartViewChange B>C; StartViewChange C>B; "
      "DoViewChange B>C";
  CHECK(play_told("vr-diskless", script, "V3.wait V7.starts").violations.count("leader-complete") == 1);
  CHECK(play_told("vr-diskless", script, "V7.starts").violations.empty());
  CHECK(play_told("vr-diskless", script, "V3.wait").violations.empty());
}

TEST_CASE("Viewstamped Replication: all that restart go on with disks, and are stuck without") {
  const char* script =
      "propose A x=1; Prepare A>B; PrepareOk B>A; crash A; crash B; crash C; restart A; restart B; restart C; fire B election; "
      "StartViewChange B>C; DoViewChange C>B; propose B x=2; Prepare B>C";
  CHECK(play_told("vr", script).left_out == "");
  CHECK(play_told("vr-diskless", script).left_out == "StartViewChange B>C: no StartViewChange is in flight from B to C");
}

TEST_CASE("Viewstamped Replication without disks: a Recovery reply is void once its sender has restarted") {
  const auto restarts = [](const std::string& server) { return "crash " + server + "; restart " + server + "; "; };
  const auto asks = [](const std::string& server, std::string_view others) {
    std::string script;
    for (const char other : others)
      script += "Recovery " + server + ">" + other + "; Recovery reply " + other + ">" + server + "; ";
    return script;
  };
  // B and C each recover with a reply from D, which then restarts and forgets them. If those replies counted, messages
  // from before their crashes would start view 2 while A commits x in view 1.
  const std::string script =
      "fire B election; " + restarts("B") + asks("B", "D") + restarts("D") + asks("D", "ACE") + asks("B", "AE") +
      "fire D election; " + restarts("D") + asks("D", "ABE") + "StartViewChange B>C; StartViewChange D>C; " +
      restarts("C") + asks("C", "D") + restarts("D") + asks("D", "ABE") + asks("C", "AE") +
      "propose A x=1; Prepare A>C; Prepare A>E; PrepareOk C>A; PrepareOk E>A; "
      "DoViewChange C>B; StartViewChange C>D; StartViewChange B>D; DoViewChange D>B";
  CHECK(play_told("vr-diskless", script, "", 5).violations.empty());
}

}  // namespace test_vr
