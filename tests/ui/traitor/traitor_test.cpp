// Playing the traitor in the lab, by presses alone: the tray, its menus, twins and the phase diagram.
#include <algorithm>
#include <string>
#include <vector>

#include "base/address.h"
#include "base/text.h"
#include "tests/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/views/figures/pictures.h"
#include "ui/views/timeline/timeline.h"
#include "view/lookup.h"

namespace paxoscope::ui::traitor_test {
namespace {

/// The empty lab, in which the user has chosen a protocol and plays server A.
struct TraitorLab : Shown {
  explicit TraitorLab(const char* protocol = "PBFT", const char* size = nullptr) : Shown("lab", 0, 1440) {
    press_all({"Protocol", protocol});
    if (size != nullptr) press_all({"Protocol", size});
    press_all({"More faults", "Play as a traitor…", "Play as A"});
  }

  Observation seen() { return app.run()->observe({1, 4}); }
  std::string last_action() { return format_action(app.run()->journal().back().action); }
  void press_all(std::initializer_list<std::string_view> labels) {
    for (const std::string_view label : labels) {
      const SemanticItem* item = find_control(label);
      REQUIRE_MESSAGE(item != nullptr, std::string(label));
      app.semantics().activate(item->id);
      settle();
    }
  }
  /// Plays until the run pauses by itself.
  void play() {
    press("Play");
    for (int i = 0; i < 300 && find("Pause") != nullptr; ++i) app.frame(now += 0.1);
    settle();
    REQUIRE(find("Play") != nullptr);
  }
  void choose_for(std::string_view word, std::string_view message, std::string_view to, int index = 1) {
    press_all({concat(word, ": ", message, " from A to ", to, ", view 1, index ", index)});
  }
  /// Has two clients send x=1 and y=2 to A, whose proposals then wait in the tray.
  void receive_two_requests() {
    press_all({"Propose", "Server A", "Propose", "Server A"});
    play();
    play();
  }
  void equivocate() {
    receive_two_requests();
    choose_for("Send x=1", "PrePrepare", "B");
    choose_for("Send x=1", "PrePrepare", "C");
    choose_for("Send y=2", "PrePrepare", "D");
    for (const char* to : {"B", "C", "D"}) choose_for("Withhold", "PrePrepare", to, 2);
  }
  void fall_silent() { press_all({"Other lies", "Fall silent"}); }
  /// Returns the entry that a server holds at index 1, and how far it has got with it.
  std::pair<std::string, AgreementPhase> first_entry(ServerId id) {
    const Observation now_seen = seen();
    const std::vector<LogCell>& cells = server_of(now_seen, id)->cells;
    return cells.empty() ? std::pair(std::string(), AgreementPhase::none)
                         : std::pair(cells[0].label, cells[0].phase);
  }
  void resize(int width, int height) {
    start(width, height);
    settle();
  }
};

}  // namespace

TEST_CASE("traitor: an equivocating primary cannot split the backups, and a view change removes it") {
  TraitorLab lab;
  REQUIRE(lab.seen().servers.size() == 4);
  CHECK(lab.find("You are A, the primary") != nullptr);
  CHECK(lab.find_control("Reconfigure") == nullptr);
  lab.equivocate();
  lab.play();
  lab.choose_for("Send x=1", "Commit", "B");
  for (const char* to : {"C", "D"}) lab.choose_for("Withhold", "Commit", to);
  CHECK(lab.value("Commit from A to C, view 1, index 1") == "held back");
  const std::string folded = "PrePrepare from A to D, view 1, index 1";
  CHECK(lab.find(folded) == nullptr);
  lab.press("A's PrePrepare, view 1, index 1");
  CHECK(lab.value(folded) == "delivered");
  lab.fall_silent();
  lab.app.run()->run_until(lab.app.run()->now_us() + 25'000);
  lab.refresh();
  CHECK(lab.first_entry(2) == std::pair(std::string("x=1"), AgreementPhase::committed));
  CHECK(lab.first_entry(3) == std::pair(std::string("x=1"), AgreementPhase::prepared));
  CHECK(lab.first_entry(4) == std::pair(std::string("y=2"), AgreementPhase::pre_prepared));
  CHECK(includes(lab.value("Pre-prepare phase"), "PrePrepare for y=2 from A to D, altered, delivered"));
  CHECK(includes(lab.value("Commit phase"), "Commit for x=1 from A to C, withheld"));
  CHECK(lab.find("View change phase") == nullptr);

  lab.press_all({"Run until", "A leader is elected"});
  CHECK(lab.seen().servers[1].role == Role::leader);
  CHECK(includes(lab.value("View change phase"), "for view 2"));
  CHECK(lab.find("New view phase") != nullptr);
  lab.to(lab.app.run()->now_us() + 200'000);
  const Observation end = lab.seen();
  for (size_t correct = 1; correct < 4; ++correct) {
    const ServerView& server = end.servers[correct];
    CHECK(server.epoch.number == 2);
    REQUIRE(server.decided_index == 2);
    CHECK(server.cells[0].label == "x=1");
    CHECK(server.cells[1].label == "y=2");
  }
  CHECK(lab.value("Safe").ends_with("invariants hold; A is exempt"));
}

TEST_CASE("traitor: the message at which Play pauses is in view, however many older ones still wait") {
  TraitorLab lab;
  lab.receive_two_requests();
  for (const char* to : {"B", "C"}) lab.choose_for("Send x=1", "PrePrepare", to);
  for (int pauses = 0; lab.beginning("A's ViewChange") == "nothing"; ++pauses) {
    REQUIRE(pauses < 12);
    lab.press("Jump to end");
    const TrayEntry newest = lab.seen().byzantine.tray.back();
    const SemanticItem* button = lab.find(lab.beginning(concat("Withhold: ", newest.name, " from A to ")));
    REQUIRE_MESSAGE(button != nullptr, newest.name);
    CHECK_MESSAGE(button->height >= 28, newest.name);
  }
  CHECK(lab.beginning("To watch the others cope without you") != "nothing");
}

TEST_CASE("traitor: a choice can be undone, and changing a sent message starts a branch") {
  TraitorLab lab;
  lab.receive_two_requests();
  const std::string to_d = "PrePrepare from A to D, view 1, index 1";
  lab.choose_for("Withhold", "PrePrepare", "D");
  lab.press("Undo the last action");
  CHECK(lab.value(to_d) == "your move");
  lab.choose_for("Withhold", "PrePrepare", "D");
  lab.choose_for("Send x=1", "PrePrepare", "D");
  CHECK(lab.value(to_d) == "in flight");
  CHECK(lab.app.run()->branches().size() == 1);
  lab.press("Step forward");
  CHECK(lab.first_entry(4).first == "x=1");

  lab.choose_for("Send y=2", "PrePrepare", "D");
  CHECK(lab.app.run()->branches().size() == 2);
  CHECK(lab.value("Send y=2: " + to_d) == "chosen");
  lab.press("Step forward");
  CHECK(lab.first_entry(4).first == "y=2");
}

TEST_CASE("traitor: every lie that the menu offers for a proposal is accepted") {
  TraitorLab lab;
  lab.receive_two_requests();
  const size_t actions = lab.app.run()->journal().size();
  for (const char* lie :
       {"Name y=2 instead…", "Name evil=1 instead…", "Use the next view…", "Use the next index…",
        "Use an index above the high watermark…", "Forge it in C's name…"}) {
    CAPTURE(lie);
    lab.press_all({"Other lies", "A's PrePrepare, view 1, index 1…", lie, "To B"});
    REQUIRE(lab.app.run()->journal().size() == actions + 1);
    CHECK(lab.app.run()->journal().back().action.kind == ActionKind::lie);
    CHECK(lab.value("PrePrepare from A to B, view 1, index 1").starts_with("in flight"));
    lab.press("Undo the last action");
  }
  lab.press_all(
      {"Other lies", "A's PrePrepare, view 1, index 1…", "Use the next index…", "In every later PrePrepare"});
  CHECK(lab.find("A alters every PrePrepare: use the next index.") != nullptr);
  lab.press_all({"Other lies", "Standing lies for A…", "Give clients false results"});
  CHECK(lab.seen().byzantine.standing_lies.size() == 2);
  lab.press("End A's standing lies");
  CHECK(lab.seen().byzantine.standing_lies.empty());
  for (const JournalEntry& entry : lab.app.run()->journal())
    CHECK(parse_action(format_action(entry.action)).value_or(Action{}) == entry.action);
}

TEST_CASE("traitor: the rest can be sent honestly, and periodic messages never reach the tray") {
  TraitorLab lab;
  lab.to(1'000'000);
  CHECK(lab.app.run()->now_us() > 500'000);
  CHECK(lab.seen().byzantine.tray.empty());
  lab.receive_two_requests();
  lab.choose_for("Withhold", "PrePrepare", "D");
  lab.open_tool("Pending");
  CHECK(lab.find("Deliver: PrePrepare from A to B") == nullptr);
  lab.press_all({"Time out: k1's client timer"});
  CHECK(lab.last_action() == "fire k1 timeout");
  CHECK(lab.find("Deliver: Request from k1 to D") != nullptr);
  lab.press_all({"6 are held", "Send the rest honestly"});
  CHECK(lab.value("A's PrePrepare, view 1, index 1") == "1 withheld");
  CHECK(lab.value("A's PrePrepare, view 1, index 2") == "all sent");
  lab.press("Stop playing");
  CHECK(lab.find("Server A is Byzantine") != nullptr);
}

TEST_CASE("traitor: playing more servers than the cluster tolerates brings a warning") {
  TraitorLab lab;
  const std::string warning =
      "2 servers are Byzantine, but this cluster tolerates only f = 1. Its invariants can fail.";
  CHECK(lab.beginning("1 server is Byzantine") == "nothing");
  lab.press_all({"Other lies", "Also play as B"});
  CHECK(lab.find("You are A and B") != nullptr);
  CHECK(lab.find(warning) != nullptr);
  lab.press("Safe");
  CHECK(lab.find("The invariants cover only correct servers, so A and B are exempt. " + warning) != nullptr);
}

TEST_CASE("traitor: without signatures the tray sends and withholds, and twins can be separated") {
  TraitorLab lab("Raft", "7 servers");
  CHECK(lab.beginning("Raft tolerates no Byzantine server") != "nothing");
  CHECK(lab.find("Phases") == nullptr);
  lab.press_all({"Time out", "Server A"});
  for (const char* choice : {"Send: RequestVote", "Withhold: RequestVote"})
    CHECK(lab.count(choice) == 7);  // One for each receiver, and one for the rest.
  lab.press_all(
      {"Withhold: RequestVote from A to B, term 2", "Send: RequestVote from A to the rest, term 2"});
  CHECK(lab.value("A's RequestVote, term 2") == "1 withheld");

  lab.press("Split into twins");
  CHECK(lab.find("Timeline row for server A′") != nullptr);
  lab.press_all({"More faults", "Partition…", "A′ on the other side", "E on the other side"});
  lab.press(lab.beginning("Partition A"));
  CHECK(lab.app.run()->journal().back().action.twin_groups.size() == 2);
  lab.open_tool("State");
  lab.press("Inspect A′");
  CHECK(lab.find("Server A′ (Byzantine)") != nullptr);
}

TEST_CASE("traitor: the phase diagram can be pinned to an index and exported") {
  TraitorLab lab;
  lab.receive_two_requests();
  lab.press("Send the rest honestly");
  lab.play();
  lab.press_all({"Index in the phase diagram", "Show view 1, index 2"});
  CHECK(lab.value("Index in the phase diagram") == "view 1, index 2");
  CHECK(lab.value("Request phase") == "1 message: Request for y=2 from k2 to A, delivered");
  CHECK(lab.value("Pre-prepare phase").starts_with("3 messages"));
  CHECK(lab.value("Prepare phase").starts_with("9 messages"));

  TimelineView view;
  view.phases = true;
  const std::string svg = timeline_svg(lab.seen(), lab.app.run()->timeline(), "PBFT", view);
  for (const char* word : {">Pre-prepare<", ">Commit<", ">Clients<"}) CHECK(includes(svg, word));
}

TEST_CASE("traitor: Setup edits the Byzantine options") {
  TraitorLab lab;
  lab.open_tool("Setup");
  const auto fill = [&](const char* field, const char* characters) {
    lab.press(field);
    type_text(lab, characters);
  };
  fill("Watermark window", "2");
  CHECK(lab.value("Setup error").starts_with("Cannot apply"));
  fill("Checkpoint interval", "2");
  fill("Matching replies", "3");
  lab.press("Apply and rerun");
  CHECK(lab.app.run()->scenario().world.byzantine ==
        ByzantineOptions{.checkpoint_interval = 2, .window = 2, .replies = 3});
  CHECK(lab.seen().servers.size() == 4);
}

TEST_CASE("traitor: every tool and timeline fits, with a twin and through a view change") {
  for (const char* size : {"4 servers", "7 servers"}) {
    TraitorLab lab("PBFT", size);
    lab.receive_two_requests();
    lab.choose_for("Send x=1", "PrePrepare", "B");
    lab.choose_for("Send y=2", "PrePrepare", "D");
    const auto check_sizes = [&](std::initializer_list<const char*> tools) {
      for (const int width : {1280, 390, 1440}) {
        const int height = width == 1280 ? 720 : width == 390 ? 844 : 900;
        lab.resize(width, height);
        for (const char* tool : tools) {
          if (height == 900 && std::string_view(tool) == "Timeline") continue;
          lab.open_tool(tool);
          const std::string faults = layout_faults_of(lab);
          CHECK_MESSAGE(faults.empty(), concat(tool, " with ", size, " at ", width, "\n", faults));
        }
      }
    };
    check_sizes({"Timeline", "Traitor"});
    lab.fall_silent();
    lab.press_all({"Run until", "A leader is elected", "Split into twins"});
    check_sizes(
        {"State", "Algorithm", "Pending", "Setup", "Views", "Key-value", "History", "Timeline", "Traitor"});
    for (const char* mode : {"Event order", "Simulated time"}) {
      lab.press(mode);
      CHECK(lab.find("Timeline row for the clients") != nullptr);
      CHECK(lab.find("Timeline row for server A′") != nullptr);
      const std::string faults = layout_faults_of(lab);
      CHECK_MESSAGE(faults.empty(), concat(mode, " with ", size, "\n", faults));
    }
  }
}

}  // namespace paxoscope::ui::traitor_test
