// The lab's debugger: the Algorithm panel, counterexamples, breakpoints and the grouped inspector.
#include <algorithm>

#include "engine/debug/counterexample.h"
#include "protocols.h"
#include "tests/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::debugger_test {

/// C misses an entry and then campaigns, so its RequestVote meets the election restriction.
constexpr char kStaleCandidate[] = R"(
title = "Test"
protocols = ["raft"]
duration = "1s"
[cluster]
servers = 3
first_leader = "A"
election_timeout = "400ms"
[network]
latency = "10ms"
[[step]]
at = "100ms"
do = ["isolate C", "propose A x=1"]
[[step]]
at = "200ms"
do = ["heal all", "fire C election"]
)";
constexpr TimeUs kVoteUs = 210'000;

/// Returns the number by which the panel calls the line with this id.
std::string number_of(Shown& shown, const char* id) {
  const CodeLine* line = shown.app.run()->code().pseudo_code().find(id);
  REQUIRE(line != nullptr);
  return std::to_string(line->number);
}

std::string line_state(Shown& shown, const char* id) {
  return shown.value(shown.beginning("Line " + number_of(shown, id) + ":"));
}

void toggle_election_restriction(Shown& shown) {
  if (shown.find("Break a rule")->state == 0) shown.press("Break a rule");
  shown.press("Rule R2.uptodate on line " + number_of(shown, "vote.log-term"));
}

void open_vote(Shown& shown) {
  shown.to(kVoteUs);
  shown.press("Algorithm");
  REQUIRE(shown.value("Handler") == "RequestVote handler");
}

/// Makes the lab's searches skip almost all model checking, and end when `*finish` is set.
void use_quick_search(Shown& shown, const bool* finish) {
  shown.app.platform().find_counterexample = [finish](CounterexampleQuery query) -> CounterexamplePoll {
    query.max_states = 20;
    return
        [finish, search = std::make_shared<CounterexampleSearch>(query)](CounterexampleProgress& progress) {
          while (*finish && search->advance()) continue;
          progress = search->progress();
          return true;
        };
  };
}

TEST_CASE("debugger: a variable in State leads to its previous and its next change") {
  Shown shown(kStaleCandidate);
  shown.to(300'000);
  shown.app.select_server(2);
  shown.open_tool("State");
  click_item(shown, "currentTerm");
  CHECK(shown.value("Watched") == "watch B currentTerm");
  shown.press("Previous change");
  CHECK(shown.app.run()->now_us() == kVoteUs);
  CHECK(layout_faults_of(shown) == "");
  shown.press("Previous change");
  CHECK(shown.app.run()->now_us() < kVoteUs);
  shown.press("Next change");
  CHECK(shown.app.run()->now_us() == kVoteUs);
  shown.press("Pause at each");
  CHECK(shown.app.run()->stepper().breakpoints().size() == 1);
  shown.press("Close the watch bar");
  CHECK(shown.find("Watched") == nullptr);
}

TEST_CASE("debugger: the panel shows the executed lines, and follows the run until a handler is chosen") {
  Shown shown(kStaleCandidate);
  open_vote(shown);
  CHECK(shown.value("In this event") == "on server B");
  CHECK(line_state(shown, "vote.stale") == "executed: 2 < 1, false");
  CHECK(line_state(shown, "vote.log-index.then") == "executed last");
  CHECK(line_state(shown, "vote.grant") == "not executed");

  shown.to(kVoteUs - 1);
  CHECK(shown.value("Handler") != "RequestVote handler");
  shown.press("Handler");
  shown.press("Snapshots");
  shown.to(kVoteUs);
  CHECK(shown.value("Handler") == "Snapshots");
  CHECK(shown.value("In this event") == "did not run");
  shown.press("Handler");
  CHECK(shown.find("Follow the run")->state == 0);
  shown.press("Follow the run");
  CHECK(shown.value("Handler") == "RequestVote handler");
}

TEST_CASE("debugger: a checkbox disables its rule on a new branch, and Undo enables it again") {
  Shown shown(kStaleCandidate);
  open_vote(shown);
  const uint64_t event = shown.app.run()->event(), hash = shown.app.run()->state_hash();
  toggle_election_restriction(shown);
  CHECK(shown.app.run()->options().switches_off == std::vector<std::string>{"R2.uptodate"});
  CHECK(shown.value("Branches") == "without Election restriction, 2 branches");
  CHECK(shown.app.run()->event() == event);
  CHECK(shown.count("Disabled: would have refused here") == 1);
  CHECK(shown.count("Disabled: no effect in this step") == 1);
  CHECK(shown.count("Find counterexample") == 1);
  CHECK(shown.value("Name of the disabled rule") == "Election restriction (R2.uptodate)");
  CHECK(line_state(shown, "vote.grant").starts_with("executed"));

  shown.press("Undo the last action");
  CHECK(shown.app.run()->options().switches_off.empty());
  CHECK(shown.app.run()->state_hash() == hash);
  CHECK(shown.count("Disabled") == 0);
}

TEST_CASE("debugger: a rule that the scenario disables can be enabled") {
  Shown shown((std::string("without = [\"R2.uptodate\"]") + kStaleCandidate).c_str());
  open_vote(shown);
  CHECK(shown.count("Disabled: would have refused here") == 1);
  toggle_election_restriction(shown);
  CHECK(shown.app.run()->scenario().switches_off.empty());
  CHECK(shown.app.run()->options().switches_off.empty());
  CHECK(line_state(shown, "vote.grant") == "not executed");
}

TEST_CASE("debugger: Script lists the steps of a file that has no narration") {
  Shown shown(kStaleCandidate);
  shown.open_tool("Script");
  CHECK(shown.value("Test") == "Scenario, 2 steps");
  CHECK(shown.value("Step 2") == "At 0.200 s: heal all; fire C election");
}

TEST_CASE("debugger: a search can be cancelled, and its result leads to the guilty line") {
  Shown shown(kStaleCandidate);
  bool finish = false;
  use_quick_search(shown, &finish);
  open_vote(shown);
  toggle_election_restriction(shown);
  shown.press("Find counterexample");
  CHECK(shown.value("Searching") == "0 states");
  shown.press("Cancel the search");
  CHECK(shown.find("Searching") == nullptr);

  finish = true;
  shown.press("Find counterexample");
  CHECK(shown.find("Script")->state == 1);
  CHECK(shown.value("Counterexample").starts_with("Leader Completeness is violated"));
  CHECK(shown.value("Leader Completeness will be violated") == "not yet checked");
  CHECK(shown.count("violation ") == 0);
  CHECK(shown.count("Step ") > 2);
  CHECK(layout_faults_of(shown, {}) == "");
  for (const char* label : {"View: Logs", "Next", "Next"}) shown.press(label);
  CHECK_FALSE(shown.app.run()->violated());
  shown.press("Next");
  CHECK(shown.find("Step: Violation") != nullptr);
  shown.press("View: Everything");
  shown.press("Go to the offending line");
  CHECK(shown.value("Handler") == "RequestVote handler");
  CHECK(shown.count("Disabled: would have refused here") == 1);
  for (const std::pair<int, int>& size : {std::pair{1280, 720}, {390, 844}, {1440, 900}}) {
    shown.start(size.first, size.second);
    shown.app.wake();
    shown.settle();
    CHECK_MESSAGE(layout_faults_of(shown, {}) == "", size.first);
  }

  toggle_election_restriction(shown);
  CHECK(includes(shown.value("Counterexample"), "nothing goes wrong"));
  shown.press("Undo the last action");
  shown.press("Undo: restore the previous run");
  CHECK(shown.app.run()->end_us() == 1'000'000);
  CHECK(shown.find("Counterexample") == nullptr);
}

TEST_CASE("debugger: a search that finds nothing says that it is inconclusive") {
  Shown shown((std::string("without = [\"R12.drift\"]") + kStaleCandidate).c_str());
  const bool finish = true;
  use_quick_search(shown, &finish);
  shown.press("Algorithm");
  shown.press("Find counterexample");
  CHECK(includes(shown.value("Inconclusive"), "30 states of 3 servers"));
  CHECK(shown.app.run()->end_us() == 1'000'000);
}

TEST_CASE("debugger: Play stops at a breakpoint, says why, and traps once") {
  Shown shown(kStaleCandidate);
  std::vector<std::string> traps;
  shown.app.platform().trap = [&](const std::string& reason) { traps.push_back(reason); };
  std::string reason;
  SUBCASE("on a line") {
    open_vote(shown);
    shown.press("Breakpoint on line " + number_of(shown, "vote.log-index.then"));
    reason =
        "Server A reached line " + number_of(shown, "vote.log-index.then") + " of “RequestVote handler”.";
  }
  SUBCASE("on a message type") {
    for (const char* label : {"Run until", "Breakpoints…", "A message is sent…", "RequestVote"})
      shown.press(label);
    reason = "Server C sent RequestVote.";
  }
  shown.to(195'000);
  shown.app.play(true);
  shown.settle();
  CHECK(!shown.app.playing());
  CHECK(shown.value("Notice") ==
        "Breakpoint at event " + std::to_string(shown.app.run()->event()) + ". " + reason);
  CHECK(traps == std::vector<std::string>{shown.value("Notice")});
  const SemanticItem *notice = shown.find("Notice"), *fault = shown.find("More faults");
  REQUIRE((notice != nullptr && fault != nullptr));
  CHECK(notice->y + notice->height <= fault->y);
  CHECK(notice->x >= shown.find("State")->x - 8);
}

TEST_CASE("debugger: a breakpoint on an invariant is met by that invariant alone") {
  for (const std::string invariant : {"leader-complete", "one-leader"}) {
    Shown shown((std::string("without = [\"R2.uptodate\"]") + kStaleCandidate).c_str());
    int traps = 0;
    shown.app.platform().trap = [&](const std::string&) { ++traps; };
    REQUIRE(shown.app.add_breakpoint("invariant " + invariant).has_value());
    shown.to(215'000);
    shown.press("Play");
    REQUIRE(shown.app.run()->violated());
    CHECK(traps == (invariant == "leader-complete" ? 1 : 0));
    CHECK(includes(shown.value("Notice"), "Leader Completeness is violated.") == (traps == 1));
  }
}

/// Returns the heading of the inspector's group in which the field `name` stands.
std::string group_of_field(Shown& shown, std::string_view name) {
  std::string group;
  for (const SemanticItem& item : shown.app.semantics().items()) {
    const std::string label = label_of(shown.app.semantics(), item);
    if (static_cast<SemanticRole>(item.role) == SemanticRole::heading) group = label;
    if (label == name) return group;
  }
  return "nothing";
}

TEST_CASE("debugger: the inspector groups Raft's state, and follows the server that acts") {
  Shown shown(kStaleCandidate);
  shown.to(195'000);
  shown.open_tool("State");
  shown.press("Inspect A");
  CHECK(group_of_field(shown, "currentTerm") == "Persistent");
  CHECK(group_of_field(shown, "commitIndex") == "Persistent");  // It is volatile only in textbook mode.
  CHECK(group_of_field(shown, "nextIndex[B]") == "Leader only");
  CHECK(shown.value("matchIndex[B]") == "2");
  CHECK(shown.value("matchIndex[C]") == "1");

  shown.to(kVoteUs);
  CHECK(shown.find("Inspect A")->state == 1);
  shown.press("Follow the active server");
  CHECK(shown.find("Inspect B")->state == 1);
  CHECK(shown.value("Leader only") == "none on this server");
  shown.press("Step back");
  CHECK(shown.find("Inspect A")->state == 1);
  CHECK(shown.value("currentTerm") == "2, was 1");
  CHECK(shown.value("Leader only") == "discarded in this step");
  CHECK(shown.value("matchIndex[B]") == "discarded, was 2");
}

TEST_CASE("debugger: the inspector shows what a crash lost for as long as the server is down") {
  Shown shown(kStaleCandidate);
  shown.to(150'000);
  for (const char* action : {"crash A", "isolate A"})
    REQUIRE(shown.app.run()->perform(*parse_action(action)).has_value());
  shown.to(205'000);
  shown.open_tool("State");
  shown.press("Inspect A");
  CHECK(shown.value("Volatile") == "lost in the crash");
  CHECK(shown.value("nextIndex[B]") == "lost, was 3");
  CHECK(shown.value("currentTerm") == "1");
}

TEST_CASE("debugger: every protocol has persistent, volatile and leader-only variables") {
  const auto scenario = load_scenario(
      "title = \"Test\"\nduration = \"1s\"\n[cluster]\nservers = 3\n[[client]]\nserver = \"A\"", "test");
  REQUIRE(scenario.has_value());
  for (const Protocol<paxoscope::Command>* protocol : protocols()) {
    const auto run = Run::create(*scenario, {.protocol = protocol->info().id, .switches_off = {}});
    bool persistent = false, transient = false, leader_only = false;
    while (!leader_only && (*run)->step(StepUnit::change)) {
      for (const ServerView& server : (*run)->observe({1, 1}).servers)
        for (const std::vector<Field>* fields : {&server.fields, &server.details})
          for (const Field& field : *fields)
            if (!field.variable.empty())
              (field.leader_only ? leader_only : field.durable ? persistent : transient) = true;
    }
    CHECK_MESSAGE((persistent && transient && leader_only), std::string(protocol->info().id));
  }
}

}  // namespace paxoscope::ui::debugger_test
