// The shadow log, the election and reconfiguration on the screen, driven by clicks from the empty lab.
#include <string>

#include "tests/text.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::shadow_log_test {
namespace {

constexpr char kEmptyOmniPaxos[] = R"(
title = "Empty lab"
protocols = ["omnipaxos"]
duration = "1min"
[cluster]
servers = 5
first_leader = "A"
election_timeout = "400ms"
[network]
latency = "10ms"
)";

constexpr char kFocusedLesson[] = R"(
title = "Three views"
protocols = ["omnipaxos"]
duration = "3s"
[cluster]
servers = 4
members = ["A", "B", "C"]
first_leader = "A"
[lesson]
track = "Test"
minutes = 1
learnt = "Which views are there?"
answer = "Three."
[[step]]
when = "leader A"
do = "propose B x=1"
say = "Elected"
view = "election"
[[step]]
when = "life op#1 pending,accepted"
say = "Accepted"
view = "shadow log"
future = "op#1"
ask = "Is it certain?"
answers = ["Yes | cleaned B#1 at A | No.", "No | | Not yet."]
[[step]]
when = "future op#1 resolved"
do = "reconfigure A,B,D"
say = "Resolved"
[[step]]
when = "fetched D 1"
say = "Migration"
view = "configurations"
)";

void run_until(Shown& shown, const char* what) {
  shown.press("Run until");
  shown.press(what);
}

void propose_at(Shown& shown, const char* server) {
  shown.press("Propose");
  shown.press("Options");
  shown.press(std::string("At server ") + server);
}

/// Server B proposes beside the old leader in the minority, and C in the majority, whose entry is then
/// decided.
void propose_on_both_sides(Shown& shown, bool retry) {
  run_until(shown, "A leader is elected");
  propose_at(shown, "A");
  run_until(shown, "A future is resolved or cancelled");
  for (const char* label : {"More faults", "Partition…", "A on the other side", "B on the other side",
                            "Partition A, B from C, D, E"})
    shown.press(label);
  shown.press("Propose");
  shown.press("Options");
  if (!retry) shown.press("Retry automatically");
  shown.press("At server B");
  run_until(shown, "A leader is elected");
  propose_at(shown, "C");
  run_until(shown, "A future is resolved or cancelled");
  shown.type('2');
}

/// Returns the file that a row of the Share menu saves.
std::string exported(Shown& shown, const char* row) {
  std::string saved;
  shown.app.platform().share = [&](const ShareRequest& request) { saved = request.text; };
  shown.press("Share");
  shown.press("Save a picture…");
  shown.press(row);
  shown.app.platform().share = nullptr;
  return saved;
}

void heal_and_settle(Shown& shown) {
  shown.press("Heal");
  run_until(shown, "A future is resolved or cancelled");
}

}  // namespace

TEST_CASE("a proposal in the minority reads pending, accepted, overwritten and cancelled") {
  Shown shown(kEmptyOmniPaxos);
  propose_on_both_sides(shown, false);
  CHECK(includes(shown.value("Selected future"), "z=3"));
  shown.press("B#1 at index 2 on A");
  CHECK(shown.value("Selected future") == "op#2 y=2, shadow entry B#1 · 1·A");
  CHECK(shown.value("B#1 stage 2: Accepted at index 2").starts_with("On A and B only: a majority is 3"));
  CHECK(includes(shown.value("Why not yet?"), "does not know whether this index is decided"));
  CHECK(shown.find("Retry y=2") == nullptr);

  heal_and_settle(shown);
  for (const char* stage : {"1: Pending", "2: Accepted at index 2", "3: Overwritten", "4: Cancelled"})
    CHECK_MESSAGE(shown.find(std::string("B#1 stage ") + stage) != nullptr, std::string(stage));
  CHECK(includes(shown.value("Why is this certain?"), "every later leader must start from that log"));
  CHECK(shown.value("Cancelled shadow entry B#1 · 1·A") == "y=2, will never be decided");

  const std::string figure = exported(shown, "Export the shadow log");
  CHECK(includes(figure, ">pushed out<"));
  CHECK(includes(figure, ">B#1 1·A<"));

  shown.press("B#1 stage 2: Accepted at index 2");
  CHECK(shown.count("B#1 stage ") == 2);
}

TEST_CASE("Retry adds a second life under the cancelled one, and the rule is one click away") {
  Shown shown(kEmptyOmniPaxos);
  propose_on_both_sides(shown, false);
  heal_and_settle(shown);
  shown.press("Retry y=2");
  CHECK(shown.value("Retry 1").starts_with("op#4 y=2, shadow entry B#2"));
  CHECK(shown.find("Retry y=2") == nullptr);
  run_until(shown, "A future is resolved or cancelled");
  CHECK(shown.find("B#1 stage 4: Cancelled") != nullptr);
  CHECK(shown.find("B#2 stage 3: Resolved") != nullptr);

  shown.press("All futures");
  CHECK(shown.count("Future op#") == 4);
  shown.press("Future op#3 z=3");
  CHECK(shown.value("Selected future").starts_with("op#3 z=3"));
  shown.press("Show the rule");
  CHECK(shown.find("Algorithm")->state == 1);
  shown.press("C#1 at index 2 on C");
  CHECK(shown.find("Futures")->state == 1);
}

TEST_CASE("the new empty lab does not retry by itself, and the released one still does") {
  for (const bool released : {false, true}) {
    Shown shown(released ? "empty-lab" : "lab", 0, 1440);
    CHECK(shown.app.run()->observe({1, 1}).retries == released);
    CHECK(shown.app.run()->scenario().world.textbook != released);
  }
}

TEST_CASE("with automatic retry the future gets a second line") {
  Shown shown(kEmptyOmniPaxos);
  propose_on_both_sides(shown, true);
  heal_and_settle(shown);
  CHECK(shown.find("B#1 stage 4: Cancelled") != nullptr);
  CHECK(shown.value("Retry 1").starts_with("op#2 y=2, shadow entry B#2"));
  run_until(shown, "A future is resolved or cancelled");
  CHECK(shown.find("B#2 stage 3: Resolved") != nullptr);
}

TEST_CASE("a shadow entry fades once a later decided entry carries the mark past it") {
  Shown shown(kEmptyOmniPaxos);
  run_until(shown, "A leader is elected");
  for (int proposal = 0; proposal < 2; ++proposal) {
    propose_at(shown, "B");
    run_until(shown, "A future is resolved or cancelled");
    CHECK(includes(shown.value("B#1 at index 1 on B"), "cleaned up") == (proposal == 1));
  }
  CHECK_FALSE(includes(shown.value("B#2 at index 2 on B"), "cleaned up"));
  shown.press("Inspect A");
  CHECK(shown.value("Low-water marks") == "B#2");
}

TEST_CASE("the clean-up lesson ends with the mark that has released the shadow entries") {
  Shown shown("omni-cleanup", 0, 1440);
  shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
  REQUIRE(shown.app.lesson_screen().go_to(5));
  shown.settle();
  CHECK(shown.value("B's low-water mark 3") == "before index 3");
}

TEST_CASE("the election view says what each server heard and elected") {
  Shown shown(kEmptyOmniPaxos);
  propose_on_both_sides(shown, false);
  shown.to(shown.app.run()->now_us() +
           800'000);  // Rounds are not synchronized, so A needs two more of its own.
  shown.press("More tools");
  shown.press("Election");
  const std::string minority = shown.value("Election at A");
  CHECK(minority.starts_with("Its replies carry ballot 1·A, not quorum-connected"));
  CHECK(includes(minority, "it heard from B with ballot 1·B"));
  CHECK_FALSE(includes(minority, "C with"));
  CHECK(includes(shown.value("Election at C"), "Sequence Paxos: "));
  CHECK(includes(shown.value("Explanation"), "can neither elect a leader nor be elected"));
}

TEST_CASE("Raft's lab has no shadow entries, no Election tool and no retry switch") {
  std::string raft = kEmptyOmniPaxos;
  raft.replace(raft.find("omnipaxos"), 9, "raft");
  Shown shown(raft.c_str());
  shown.press("View");
  CHECK(shown.find("Shadow entries") == nullptr);
  shown.press("As much as fits");
  shown.press("More tools");
  CHECK(shown.find("Election") == nullptr);
  shown.press("Futures");
  shown.press("Propose");
  shown.press("Options");
  CHECK(shown.find("At server A") != nullptr);
  CHECK(shown.find("Retry automatically") == nullptr);
}

TEST_CASE("a spare is added from the menu, replaces a member, and fills its row with fetched segments") {
  Shown shown(kEmptyOmniPaxos);
  run_until(shown, "A leader is elected");
  for (int entry = 0; entry < 5; ++entry) propose_at(shown, "A");
  for (const char* label : {"Reconfigure", "Change the members…", "Add a spare server", "Member F",
                            "Member E", "Propose {A,B,C,D,F}"})
    shown.press(label);
  for (int event = 0; event < 200 && !includes(shown.beginning("F's log"), "fetched from"); ++event) {
    shown.app.run()->step(StepUnit::change);
    shown.refresh();
  }
  CHECK(includes(shown.beginning("F's log"), " fetched from "));
  CHECK(includes(shown.beginning("A's log"), "6 stop"));
}

TEST_CASE("both tools are laid out without clipped or overlapping text on every screen") {
  Shown shown(kEmptyOmniPaxos);
  propose_on_both_sides(shown, true);
  heal_and_settle(shown);
  run_until(shown, "A future is resolved or cancelled");
  for (int proposal = 0; proposal < 3; ++proposal) propose_at(shown, "D");
  shown.press(shown.beginning("B#2 at index 3 on"));
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    shown.start(static_cast<int>(size.x), static_cast<int>(size.y));
    shown.settle();
    for (const char* tab : {"Election", "Futures"}) {
      shown.type(tab[0] == 'E' ? '9' : '2');
      const std::string faults = layout_faults_of(shown, {});
      CHECK_MESSAGE(faults.empty(), std::string(tab), " at width ", size.x, ":\n", faults);
    }
    CHECK(shown.find("Selected future") != nullptr);
  }
}

TEST_CASE("a lesson's steps choose their views, and an open question hides the verdict") {
  for (const int width : {1440, 390}) {
    CAPTURE(width);
    Shown shown(kEmptyOmniPaxos);
    shown.start(width, width < 600 ? 844 : 900);
    shown.app.open(Run::create(load_scenario(kFocusedLesson, "views").value(), {}).value());
    shown.settle();
    CHECK(includes(shown.value("Election at B"), "Its replies carry ballot 1·B"));
    shown.press("Next");
    CHECK(includes(shown.value("B's log and shadow log"), "shadow entry B#1 · 1·A, future: Pending"));
    CHECK(shown.find("Comparison") == nullptr);
    shown.press("Answer: No");
    if (width > 600) CHECK(shown.find("Comparison") != nullptr);  // A phone needs the room for the cluster.
    shown.press("Next");
    CHECK(shown.value("Row Configuration 1") == "Members: A, B and C; State: Ended at index 2");
    CHECK(includes(shown.value("D's copy of the log"), "Entry 1. From "));
    if (width < 600) continue;
    shown.press("Open the lab");
    CHECK(shown.app.lab_view() == Subject::reconfiguration);
  }
}

}  // namespace paxoscope::ui::shadow_log_test
