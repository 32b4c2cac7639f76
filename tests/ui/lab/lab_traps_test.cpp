// The lab keeps its navigation and its tabs, and does only what the user asks for.
#include "base/text.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::lab_traps_test {

struct Lab : Shown {
  explicit Lab(int width = 1280, int height = 720) : Shown("lab", 0, width) {
    start(width, height);
    settle();
  }
  void press_all(std::initializer_list<const char*> labels) {
    for (const char* label : labels) press(label);
  }
};

TEST_CASE("a counterexample keeps the navigation, ends at the damage, and hides forgotten messages") {
  Lab lab;
  REQUIRE(lab.app.lab_screen().debugger().open_known_counterexample("raft", "R2.uptodate"));
  lab.refresh();
  CHECK(lab.find("Show: Course") != nullptr);
  const std::optional<Diagnosis>& diagnosis = lab.app.lab_screen().debugger().state().diagnosis;
  REQUIRE(diagnosis.has_value());
  const Diagnosis found = diagnosis.value_or(Diagnosis());
  REQUIRE(found.damage_event > found.last_event);
  lab.press("Jump to end");
  CHECK(lab.app.run()->event() == found.damage_event);

  const Observation seen = lab.app.run()->observe({});
  Observation drawn = seen;
  lab.app.lab_screen().debugger().remove_forgotten_messages(drawn);
  CHECK(drawn.messages.size() < seen.messages.size());
  for (const MessageView& message : drawn.messages) CHECK(message.sent_us == lab.app.run()->now_us());
}

TEST_CASE("Break a rule lists the rules, and each leads to its checkbox") {
  for (const int width : {1280, 390}) {
    Lab lab(width, 844);
    lab.open_tool("Algorithm");
    lab.press("Break a rule");
    CHECK(lab.count("Show the rule: ") > 3);
    CHECK(layout_faults_of(lab) == "");
    lab.press(lab.beginning("Show the rule: "));
    CHECK(lab.count("Show the rule: ") == 0);
    CHECK(lab.count("Rule ") > 0);
  }
}

TEST_CASE("no tool takes the place of the Setup tab") {
  Lab lab;
  lab.press("Safe");
  CHECK(lab.find_control("Setup") != nullptr);
  for (const char* tool : {"Breakpoints", "Differences", "Key-value", "Model checker"}) {
    lab.open_tool(tool);
    CHECK_MESSAGE(lab.find_control("Setup") != nullptr, tool);
  }
}

TEST_CASE("New empty lab keeps the protocol of any scenario") {
  Shown shown("raft-quorum-loss", 0, 1440);
  const std::string protocol = shown.app.run()->options().protocol;
  std::string opened;
  shown.app.platform().open_scenario = [&](const std::string& id) { return !(opened = id).empty(); };
  shown.press("Scenario");
  shown.press("New empty lab");
  CHECK(opened.ends_with("/lab/" + protocol));
}

TEST_CASE("on a phone the title leads to the protocols, and Act leaves the logs in view") {
  Lab lab(390, 844);
  lab.press_all({"Scenario", "Protocol…", "Raft", "Act"});
  CHECK(lab.app.run()->options().protocol == "raft");
  CHECK(lab.beginning("E's log") != "nothing");
  CHECK(layout_faults_of(lab) == "");
}

TEST_CASE("the Disk menu wipes a disk") {
  Lab lab;
  lab.press_all({"More faults", "Disk faults…", "Server B…", "Crash and wipe the disk"});
  CHECK(lab.value("Server B").starts_with("down, disk wiped"));
}

TEST_CASE("Share opens with a short list of purposes, and has every export behind it") {
  Lab lab;
  std::optional<ShareKind> shared;
  lab.app.platform().share = [&](const ShareRequest& request) { shared = request.kind; };
  lab.press_all({"Share", "Analyse in another tool…", "Export the event log", "Share"});
  CHECK(shared == ShareKind::shiviz);
  CHECK(lab.find("Export the event log") == nullptr);
  CHECK(lab.find("Give this lesson to a class…") == nullptr);
  REQUIRE(lab.app.load_scenario_by_id("raft-one-entry"));
  lab.settle();
  lab.press_all({"Share", "Give this lesson to a class…", "Export an LMS package"});
  CHECK(shared == ShareKind::lms_package);
}

TEST_CASE("expected outcomes and titles have no internal IDs") {
  Shown shown("cancelled", 0, 1440);
  CHECK(shown.find("request 1 fails") != nullptr);
  CHECK(shown.find("the future of request 2 is resolved") != nullptr);
  REQUIRE(shown.app.lab_screen().debugger().open_known_counterexample("raft", "R2.uptodate"));
  shown.refresh();
  shown.press("Lecture mode");
  CHECK(shown.value("Counterexample found") == "Raft without Election restriction");
}

TEST_CASE("a server's description says what its numbers mean") {
  Lab lab;
  lab.press_all({"Protocol", "Paxos", "Propose", "Server A"});
  CHECK(lab.value("Server A").ends_with("knows of nothing chosen, reaches 5 servers, which is a quorum"));
}

}  // namespace paxoscope::ui::lab_traps_test
