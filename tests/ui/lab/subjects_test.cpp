// The lab's step-by-step views, as a user moves through them.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "base/text.h"
#include "engine/run/journal_text.h"
#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "tests/ui/lab/lab_user.h"
#include "ui/screens/lab/lab_export.h"

namespace paxoscope::ui::subjects_test {

TEST_CASE("subjects: the lab starts settled, and a leader change ends with the adopted entry") {
  Lab lab;
  CHECK(lab.headline() == "A is the leader, and all running servers have decided 2 entries.");
  lab.press("Back");
  lab.press("Crash the leader");
  const std::vector<std::string> expected = {"Server A crashes.",
                                             "E elects itself with ballot 2·E, and sends Prepare.",
                                             "B, C, D and E have promised 2·E.",
                                             "E takes over, and adopts B's log.",
                                             "B, C, D and E have accepted E's log in 2·E.",
                                             "E decides z=3 at index 3."};
  std::vector<std::string> headlines = lab.click_through();
  CHECK(headlines.back().starts_with("Recovered after "));
  CHECK(headlines.back().ends_with("s. Nothing new happens until you act."));
  headlines.pop_back();
  CHECK(headlines == expected);

  for (size_t i = expected.size(); i-- > 0;) {
    press_key(lab, ImGuiKey_PageUp);
    CHECK(lab.headline() == expected[i]);
    if (i == 3) CHECK(lab.value("Row B") == "Promised: 2·E; Accepted in: 1·A; Adopted");
  }
}

TEST_CASE("subjects: the start is recognized under the title with which 0.5.0 saved it") {
  Scenario saved = demonstration_scenario(demonstrations().front(), {});
  saved.title = "Five servers";
  CHECK(find_demonstration(saved) == &demonstrations().front());
  saved.steps.pop_back();
  CHECK(find_demonstration(saved) == nullptr);
}

TEST_CASE("subjects: switching views never changes the run, and a step's label returns to it") {
  Lab lab;
  lab.press("Crash the leader");
  lab.press("Next");
  const uint64_t elected = lab.app.run()->event(), hash = lab.app.run()->state_hash();
  for (const char* view : {"Ballots", "Logs", "Futures", "Reconfiguration", "Everything", "Leader change"}) {
    lab.press(std::string("View: ") + view);
    lab.check_layout();
    CHECK(lab.app.run()->state_hash() == hash);
  }
  lab.press("Next");
  lab.press("Step: E is elected");
  CHECK(lab.app.run()->event() == elected);
}

TEST_CASE("subjects: each demonstration takes a few clicks, at every size of screen") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    Lab lab(static_cast<int>(size.x), static_cast<int>(size.y));
    CAPTURE(size.x);
    lab.check_layout();
    for (const Demonstration& demonstration : demonstrations().subspan(1)) {
      lab.press(demonstration.title);
      const std::vector<std::string> headlines = lab.click_through();
      CHECK(headlines.size() >= 5);
      CHECK(headlines.size() <= 9);
      lab.change(cmd::Undo{});
    }
  }
}

TEST_CASE("subjects: every protocol and size of cluster has a card for each of its subjects") {
  for (const char* protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
    for (const uint32_t servers : {3U, 5U, 9U}) {
      INFO(std::string(protocol), " with ", servers);
      Lab lab;
      lab.change(cmd::SetProtocol{protocol});
      lab.change(cmd::SetServers{servers});
      for (const Demonstration& demonstration : demonstrations().subspan(1)) {
        const bool has_subject = find_subject(*subjects_of(lab.app.run()), demonstration.subject) != nullptr;
        REQUIRE((lab.find(demonstration.title) != nullptr) == has_subject);
        if (!has_subject) continue;
        lab.press(demonstration.title);
        INFO(std::string(demonstration.title));
        CHECK(lab.app.run()->scenario().world.servers.size() == servers);
        // With three servers, VR's view change has a quorum as soon as it begins.
        CHECK(lab.click_through().size() >= (demonstration.story_begins_us > kDemonstrationStartUs ? 3 : 4));
        CHECK_FALSE(lab.says("waits"));
        lab.change(cmd::Undo{});
      }
    }
  }
}

TEST_CASE("subjects: Paxos and the register have their own start, demonstrations and table") {
  for (const auto& [protocol, storyline] :
       {std::pair("paxos", Storyline::one_value), {"register", Storyline::registers}}) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{390, 844}}) {
      const std::string where = concat(protocol, " at ", static_cast<int>(size.x));
      INFO(where);
      Lab lab(static_cast<int>(size.x), static_cast<int>(size.y));
      lab.change(cmd::SetProtocol{protocol});
      lab.check_layout();
      CHECK(find_demonstration(lab.app.run()->scenario()) == &demonstrations(storyline).front());
      CHECK(lab.find("Replicate a write") == nullptr);
      for (const Demonstration& demonstration : demonstrations(storyline).subspan(1)) {
        lab.press(demonstration.title);
        const std::vector<std::string> headlines = lab.click_through();
        CHECK(headlines.size() >= 3);
        CHECK(headlines.size() <= 11);
        CHECK(lab.value("Row B").starts_with(storyline == Storyline::one_value ? "Promised: "
                                                                               : "Timestamp: 2·A"));
        CHECK(make_story_lesson(lab.app.lab_screen().model()));
        lab.change(cmd::Undo{});
      }
      lab.change(cmd::SetProtocol{"raft"});
      CHECK(lab.find("Replicate a write") != nullptr);
    }
  }
}

TEST_CASE("subjects: Futures shows an entry outside the log, in it, pushed out and cancelled") {
  Lab lab;
  lab.press("Lecture mode");
  lab.press("Cut off the leader while it has a write");
  CHECK(lab.value("A's log and shadow log").ends_with("z=3, shadow entry A#3 · 1·A, future: Pending"));
  for (int press = 0; press < 2; ++press) lab.press("Next");
  CHECK(lab.value("Not in D's log") == "w=4, shadow entry D#1 · 2·E, future: Pending");
  CHECK(lab.find("Other futures: A z=3 Pending") != nullptr);
  for (int press = 0; press < 3; ++press) lab.press("Next");
  CHECK(lab.value("Not in A's log") == "z=3, pushed out of index 3, shadow entry A#3 · 1·A, future: Pending");
  lab.press("Next");
  CHECK(lab.value("Not in A's log").ends_with("future: Cancelled"));
  CHECK(lab.value("Comparison").starts_with("A#3 was sent in 1·A < 2·E"));
}

TEST_CASE("subjects: the low-water mark and the clean-up are steps") {
  Lab lab;
  for (const char* label : {"Clean up the shadow log", "Next"}) lab.press(label);
  CHECK(lab.value("A's low-water mark 3, not decided here") == "before index 3");
  CHECK(lab.says("y=2, decided, shadow entry A#2"));
  for (int press = 0; press < 2; ++press) lab.press("Next");
  CHECK(lab.headline() == "A, B, C, D and E have cleaned up A's shadow entries with counters below 3.");
  CHECK_FALSE(lab.says("shadow entry A#2"));
}

TEST_CASE("subjects: a higher accepted ballot beats a longer log, and a new server's donors are named") {
  Lab lab;
  lab.press("A longer log loses");
  CHECK(lab.click_through().at(4) == "C takes over, and keeps its own log, although A's is longer.");
  lab.change(cmd::Undo{});
  for (const char* label : {"Replace a server", "Next", "Next", "Next", "Next"}) lab.press(label);
  CHECK(lab.value("F's copy of the log").starts_with("Entry 1. From A: received"));
}

TEST_CASE("subjects: Raft's demonstration says what becomes of z=3") {
  Lab lab;
  lab.change(cmd::SetProtocol{"raft"});
  lab.press("Crash the leader");
  const std::vector<std::string> headlines = lab.click_through();
  CHECK(std::any_of(headlines.begin(), headlines.end(),
                    [](const std::string& one) { return one.find("z=3") != std::string::npos; }));
}

TEST_CASE("subjects: after the user's own crash, the view follows the story, unless they choose a tab") {
  Lab lab;
  lab.act_on("Crash", "A");
  CHECK(lab.find("Next") != nullptr);
  lab.press("Next");
  CHECK(lab.app.lab_view() == Subject::election);
  const size_t followed = lab.click_through().size();
  CHECK(followed <= 9);
  while (lab.headline() != "Server A crashes.") lab.press("Back");
  CHECK(lab.app.lab_view() == Subject::logs);

  lab.press("View: Leader change");
  CHECK(lab.find("Follow the story")->state == 0);
  CHECK(lab.click_through().size() < followed);
  CHECK(lab.app.lab_view() == Subject::leader_change);
  lab.press("Restart A");
  CHECK(lab.find("Follow the story")->state == 1);
}

TEST_CASE("subjects: without a quorum, the last step says so, and its table agrees") {
  Lab lab;
  for (const char* server : {"B", "C", "D"}) lab.act_on("Crash", server);
  lab.click_through();
  CHECK(lab.value(lab.headline()).starts_with("Only A and E are running, and a majority is 3."));
  CHECK(lab.app.lab_view() == Subject::election);
  CHECK(lab.value("Row A").find("No: 2, needs 3") != std::string::npos);
  CHECK(lab.find("Restart B") != nullptr);
}

TEST_CASE("subjects: Next opens a demonstration only if its label says so") {
  Lab lab;
  CHECK(lab.find("First experiment") != nullptr);
  lab.press("Propose");
  lab.press("Next");
  CHECK(lab.value("Scenario") == "Your cluster");
}

TEST_CASE("subjects: Next continues beyond the scenario's duration") {
  Lab lab;
  lab.to(lab.app.run()->end_us());
  lab.act_on("Propose", "A");
  lab.click_through();
  CHECK(lab.app.run()->observe({}).servers.back().decided_index == 3);
}

TEST_CASE("subjects: a single event has its own sentence, also a heartbeat") {
  Lab lab;
  lab.change(cmd::Step{StepUnit::event});
  REQUIRE(lab.app.run()->observe({}).event.heartbeat);
  CHECK(lab.headline() == lab.app.run()->observe({}).event.title);
}

TEST_CASE("subjects: a click on a message offers to drop it") {
  Lab lab;
  lab.act_on("Propose", "C");
  lab.press(lab.beginning("Forward"));
  lab.press(lab.beginning("Drop"));
  CHECK(lab.app.run()->journal().back().action.kind == ActionKind::drop);
}

TEST_CASE("subjects: members are added, replaced and removed in the views, which differ by protocol") {
  Lab lab;
  lab.change(cmd::SetProtocol{"raft"});
  CHECK(lab.find("View: Futures") == nullptr);
  const auto members_after = [&](std::initializer_list<const char*> labels) {
    lab.press("Members");
    for (const char* label : labels) lab.press(label);
    CHECK(lab.find("View: Membership")->state == 1);
    lab.click_through();
    return lab.app.run()->observe({}).configurations.back().members;
  };
  CHECK(members_after({"Replace a member…", "Replace B"}) == std::vector<ServerId>{1, 3, 4, 5, 6});
  CHECK(members_after({"Add two servers"}) == std::vector<ServerId>{1, 3, 4, 5, 6, 7, 8});
  CHECK(members_after({"Remove a member…", "Remove C"}) == std::vector<ServerId>{1, 4, 5, 6, 7, 8});
}

TEST_CASE("subjects: a clicker alone leads through all demonstrations, and back to the start") {
  Lab lab;
  lab.press("Lecture mode");
  const auto place = [&] { return concat(lab.app.run()->scenario().title, " ", lab.app.run()->event()); };
  std::vector<std::string> places = {place()};
  for (int press = 0; press < 50; ++press) {
    press_key(lab, ImGuiKey_PageDown);
    lab.check_layout();
    if (place() != places.back()) places.push_back(place());
  }
  CHECK(places.back().starts_with("Replace a server"));
  CHECK(places.size() >= 19);
  for (places.pop_back(); !places.empty(); places.pop_back()) {
    press_key(lab, ImGuiKey_PageUp);
    CHECK(place() == places.back());
  }
  CHECK(lab.find("Crash the leader") != nullptr);
  CHECK(lab.app.presenting());
}

TEST_CASE("subjects: Back undoes a Next that began between two milestones") {
  Lab lab;
  lab.press("Crash the leader");
  lab.to(1'300'000);
  const uint64_t event = lab.app.run()->event();
  for (const char* button : {"Next", "Next", "Back", "Back"}) lab.press(button);
  CHECK(lab.app.run()->event() == event);
}

TEST_CASE("subjects: naming a run keeps its view, and the menu leads back to the demonstrations") {
  Lab lab;
  for (const char* label : {"Crash the leader", "Next", "Scenario", "Name this experiment…"})
    lab.press(label);
  const std::string headline = lab.headline();
  type_text(lab, "Mine");
  press_key(lab, ImGuiKey_Enter);
  CHECK(lab.value("Scenario") == "Mine");
  CHECK(lab.headline() == headline);
  for (const char* label : {"Scenario", "Go to the lab's start"}) lab.press(label);
  CHECK(lab.find("Replace a server") != nullptr);
}

TEST_CASE("subjects: one Undo takes back a replacement") {
  Lab lab;
  for (const char* label : {"Members", "Replace a member…", "Replace B"}) lab.press(label);
  lab.press("Undo the last action");
  CHECK(lab.app.run()->journal().empty());
}

TEST_CASE("subjects: one Undo takes back both actions of a suggestion, and no earlier one") {
  Lab lab;
  lab.act_on("Propose", "A");
  lab.click_through();
  lab.press("Isolate A with a write");
  CHECK(lab.app.run()->journal().size() == 3);
  SUBCASE("at once") {}
  SUBCASE("after a link or a reload") {
    const Run& run = *lab.app.run();
    auto reopened = required(Run::create(run.scenario(), run.options()));
    REQUIRE(reopened->load_journal(required(parse_journal(format_journal(run.journal())))));
    reopened->seek(run.event());
    CHECK(reopened->state_hash() == run.state_hash());
    lab.app.load(std::move(reopened));
    lab.settle();
  }
  lab.press("Undo the last action");
  CHECK(lab.app.run()->journal().size() == 1);
}

TEST_CASE("subjects: Back from the user's own action shows the step that they had read") {
  Lab lab;
  for (const char* label : {"Crash the leader", "Next"}) lab.press(label);
  const std::string read = lab.headline();
  lab.act_on("Crash", "C");
  CHECK(lab.headline() == "Server C crashes.");
  lab.press("Back");
  CHECK(lab.headline() == read);
}

TEST_CASE("subjects: a link says that the view does not follow the story only if the user chose so") {
  Lab lab;
  lab.act_on("Crash", "A");
  CHECK(lab.app.lab_follows() == std::nullopt);
  lab.press("Follow the story");
  CHECK(lab.app.lab_follows() == false);
  lab.app.follow_story(true);
  lab.settle();
  CHECK(lab.find("Follow the story")->state == 1);
}

TEST_CASE("subjects: any other run opens in Everything, unless its link names a view that it has") {
  Shown shown("leader-crash", 0, 1440);
  CHECK(shown.find("View: Everything")->state == 1);
  shown.app.show_lab_view(Subject::futures);
  CHECK(shown.app.lab_view() == Subject::futures);

  shown.app.load(
      required(Run::create(required(load_scenario(find_builtin("lab")->toml, "lab")), {"raft", 1, {}})));
  shown.app.show_lab_view(Subject::futures);
  shown.settle();
  CHECK_FALSE(shown.app.lab_view());
  CHECK(shown.app.semantics().text().find("which this run does not have") != std::string::npos);
}

TEST_CASE("subjects: on a phone, the menu leads from Everything to the views") {
  Shown phone("leader-crash", 0, 390);
  phone.choose("Step-by-step views");
  CHECK(phone.app.lab_view() == Subject::logs);
}

TEST_CASE("subjects: Everything shows OmniPaxos's leader change in its own terms") {
  Lab lab(1440, 900);
  lab.press("Crash the leader");
  for (const char* button : {"Next", "Next", "View: Everything"}) lab.press(button);

  CHECK(lab.beginning("B's log").ends_with("promised 2·E, accepted ballot 1·A"));

  lab.press("Why?");
  CHECK(lab.says("E finds its own ballot, 2·E, the highest"));
  CHECK_FALSE(lab.says("election timeout"));

  // The round whose replies are listed is the one before that of the requests in flight.
  lab.open_tool("Election");
  const uint32_t open_round = lab.app.run()->observe({}).servers[4].election->round;
  CHECK(lab.value("Election at E").find(concat("In round ", open_round - 1, " it heard")) !=
        std::string::npos);

  lab.press("Jump to end");
  CHECK(lab.headline() == "E is the leader, and all running servers have decided 3 entries.");
}

}  // namespace paxoscope::ui::subjects_test
