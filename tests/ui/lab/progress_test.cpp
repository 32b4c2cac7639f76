// The lab's verdict on progress, facts beside beliefs, the history of leaders, and an entry's journey.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/lab/availability/faulty_runs.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::progress_test {

constexpr char kVerdict[] = "Verdict on progress";

struct FaultyLab : Shown {
  FaultyLab(const char* protocol, const std::vector<std::string>& steps, int width = 1440, int height = 900)
      : Shown(App::Fixed(), width, height) {
    app.load(faulty_runs::after(protocol, steps));
    settle();
  }
};

TEST_CASE("progress: a stuck cluster says so beside Safe, explains itself, and offers a repair that works") {
  FaultyLab lab("multipaxos", {"only E", "+1s"});
  CHECK(lab.find("Safe") != nullptr);
  CHECK(lab.value(kVerdict).starts_with("Stuck. Requests go unanswered."));
  lab.press(kVerdict);
  CHECK(lab.value("What the network allows").starts_with("Only E reaches a quorum."));
  CHECK(lab.value("What the servers believe").starts_with("E follows "));
  CHECK(lab.value("So far").ends_with("nobody has been elected, and nobody has sent a request."));
  CHECK(lab.value("Next").starts_with("If nobody acts, no new leader is elected"));
  CHECK(lab.find("Rule M5") != nullptr);
  CHECK_FALSE(lab.app.frame(lab.now += 0.02));
  lab.press(lab.beginning("Heal A–"));
  CHECK_FALSE(lab.value(kVerdict).starts_with("Stuck"));
  lab.press("Undo the last action");
  CHECK(lab.value(kVerdict).starts_with("Stuck"));
}

TEST_CASE("progress: the verdict follows a fault while the run plays") {
  FaultyLab lab("raft", {});
  CHECK(lab.value(kVerdict).starts_with("Available"));
  lab.press("Play");
  faulty_runs::play(*lab.app.run(), {"partition A,B|C,D"});
  lab.refresh();
  CHECK(lab.value(kVerdict).starts_with("Stuck. No new request can be committed."));
  CHECK(lab.value(kVerdict).find("This is certain") != std::string::npos);
}

TEST_CASE("progress: each side of a comparison has its own verdict") {
  FaultyLab lab("omnipaxos", {"only E", "+1s"});
  REQUIRE(lab.app.run()->stand_beside(RightSide{"multipaxos"}));
  lab.refresh();
  CHECK(lab.value("Left: Verdict on progress").starts_with("Available"));
  CHECK(lab.value("Right: Verdict on progress").starts_with("Stuck"));
}

TEST_CASE("progress: an open question hides the verdict and who reaches a quorum") {
  Shown lab(R"(title = "Question"
duration = "2s"
[cluster]
servers = 3
first_leader = "A"
[[step]]
at = "500ms"
say = "The leader is cut off"
do = ["isolate A"]
ask = "Who leads next?"
answers = ["A | | It has no quorum.", "Another server | right | B and C are a majority."]
)");
  lab.to(600'000);
  CHECK(lab.find(kVerdict) == nullptr);
  CHECK(lab.find("Hidden verdict on progress") != nullptr);
  CHECK(lab.value("Server A").find("not a quorum") == std::string::npos);
  lab.press("Answer: Another server");
  CHECK(lab.find(kVerdict) != nullptr);
  CHECK(lab.value("Server A").find("not a quorum") != std::string::npos);
}

TEST_CASE("progress: a server's belief about its quorum is told apart from the fact") {
  FaultyLab lab("omnipaxos", {"only C"});
  CHECK(
      lab.value("Server A")
          .find(
              "reaches 2 servers, which is not a quorum, believes it is quorum-connected (it counted 5 of 5 "
              "servers ") != std::string::npos);
  CHECK(lab.value("Server A").find(" ms ago)") != std::string::npos);
  for (const char* protocol : {"raft", "vr"}) {
    lab.app.load(faulty_runs::after(protocol, {"only C"}));
    lab.settle();
    CHECK(lab.value("Server C").find("reaches 5 servers, which is a quorum") != std::string::npos);
  }
}

TEST_CASE("progress: a waiting future names the replies that are lost") {
  FaultyLab lab("omnipaxos", {"cut B>A,C>A", "loss A-D 100%", "propose A y=2", "+50ms"});
  lab.open_tool("Futures");
  CHECK(lab.value("Why not yet?")
            .ends_with("In fact, A cannot reach a quorum: messages from B, C and D do not reach it."));
  lab.press("Maximize the tool");
  CHECK(lab.find("Why not yet?")->height > 0);
  CHECK(lab.value("A's log and shadow log")
            .starts_with("index 1: x=1, decided, shadow entry A#1 · 1·A, future: Resolved"));
}

TEST_CASE("leaders: a row names the fault and replays it, and Why? leads from the election to the crash") {
  FaultyLab lab("omnipaxos", {"crash A"});
  const uint64_t crash = lab.app.run()->event();
  lab.app.run()->step(StepUnit::leader);
  lab.refresh();
  lab.press("Why?");
  CHECK(lab.value("What was missing").ends_with(" to A was lost"));
  CHECK(lab.value("Root cause") == concat("Event ", crash, " A crashes"));
  lab.open_tool("Ballots");
  const std::string row =
      concat("Replay the election of ", server_label(lab.app.run()->observe({}).event.server));
  CHECK(lab.value(lab.beginning(row)).starts_with("A crashes. The leader, A, stopped. At "));
  lab.app.semantics().activate(lab.find(lab.beginning(row))->id);
  lab.app.frame(lab.now += 0.02);
  CHECK(lab.app.run()->event() == crash - 1);
}

TEST_CASE("leaders: a stall that no election has ended counts as a gap") {
  FaultyLab lab("multipaxos", {"only E", "+1s"});
  lab.open_tool("Ballots");
  CHECK(lab.value("History of leaders").starts_with("1 election, with 1.00 s of gaps"));
}

TEST_CASE("journey: the tool follows an entry to any server's log") {
  FaultyLab lab("raft", {});
  lab.app.select_server(2);
  lab.open_tool("Journey");
  CHECK(lab.value("Selected entry") == "x=1 at index 2 of B's log");
  CHECK(lab.value("Journey step 3").starts_with("B got it in A's AppendEntries (term 1)"));
  lab.press("Next server's log");
  lab.press("Previous entry");
  CHECK(lab.value("Selected entry") == "no-op at index 1 of C's log");
}

}  // namespace paxoscope::ui::progress_test
