// Editing an experiment in the lab, through its list of actions.
#include <doctest/doctest.h>

#include <string>

#include "engine/run/experiment_file.h"
#include "tests/ui/lab/experimenter.h"

namespace paxoscope::ui::subjects_test {

TEST_CASE(
    "experiment: a partition that comes 10 ms later lets the write survive, and Undo restores the run") {
  Experimenter lab;
  lab.lose_write();
  const uint64_t hash = lab.app.run()->state_hash();
  lab.press_all({"Experiment", "Action 2", "Move it 10 ms later"});
  CHECK(lab.headline() == "z=3 is decided at index 3 now.");
  CHECK(lab.value("z=3") == "Before your edit: lost. Now: decided at index 3");
  CHECK(lab.value("Action 2: Partition A,B|C,D,E") == "when a quorum has accepted z=3");
  CHECK(lab.value("Action 3: Heal every link").starts_with("at rest"));
  lab.check_layout();
  lab.press("Undo: restore the previous run");
  CHECK(lab.app.run()->state_hash() == hash);
  CHECK(lab.value("z=3") == "Now: lost");
}

TEST_CASE("experiment: an action is deleted, switched off, changed or moved to a step") {
  Experimenter lab;
  for (const char* fault : {"crash B", "crash C", "crash D"}) {
    lab.perform({fault});
    lab.click_through();
  }
  lab.press_all({"Experiment", "Action 2"});
  REQUIRE(lab.value("The leader at rest") == "Now: nobody");
  SUBCASE("deleted") {
    lab.press("Delete it");
    CHECK(lab.find("Action 2: D crashes") != nullptr);
  }
  SUBCASE("switched off") {
    lab.press("Switch it off");
    CHECK(lab.value("Action 2: C crashes").ends_with("Switched off"));
  }
  SUBCASE("changed") {
    lab.press("Change it");
    lab.act_on("Propose", "A");
    CHECK(lab.value("z=3") == "Before your edit: none. Now: decided at index 3");
    CHECK(lab.find("Action 3: D crashes") != nullptr);
  }
  CHECK(lab.value("The leader at rest") == "Before your edit: nobody. Now: A");
}

TEST_CASE(
    "experiment: half the timeout keeps a cut within Prepare, and an action without a place is reported") {
  Experimenter lab;
  lab.perform({"crash A"});
  for (int i = 0; i < 6 && !lab.says("sends Prepare"); ++i) lab.press("Next");
  lab.perform({"cut E-B,E-C"});
  lab.press_all({"Experiment", "Halve the election timeout"});
  CHECK(lab.value("Election timeout") == "200 ms");
  CHECK(lab.value(lab.beginning("Action 2")) == "when a candidate has sent Prepare");
  CHECK_FALSE(lab.says("Not performed"));
  lab.press_all({"Action 1", "Switch it off"});
  CHECK(lab.headline() == "Not every action was performed.");
  lab.press("Close the experiment");
  CHECK(lab.says("was not performed: its place in the story never came."));
}

TEST_CASE("experiment: acting in the past inserts the action, and one's own step opens the list") {
  Experimenter lab;
  lab.perform({"crash A"});
  lab.click_through();
  lab.perform({"restart A"});
  lab.press_all({"Back", "Back"});
  lab.perform({"propose B z=3"});
  CHECK(lab.app.run()->branches().size() == 1);
  lab.press("Step: Propose z=3 at B");
  CHECK(lab.count("Action ") == 3);
  CHECK(lab.value("Action 3: A restarts").starts_with("at rest"));
  CHECK(lab.find("Delete it") != nullptr);
}

TEST_CASE(
    "experiment: deleting a write keeps the fault that waited for it, and Start over drops every action") {
  Experimenter lab;
  lab.perform({"propose A z=3"});
  lab.press("Next");
  lab.perform({"crash A"});
  lab.press_all({"Experiment", "Action 1", "Delete it"});
  CHECK(lab.value("The leader at rest") == "Before your edit: E. Now: E");
  lab.change(cmd::StartOver{});
  CHECK(user_actions(*lab.app.run()).empty());
  CHECK(find_demonstration(lab.app.run()->scenario()) != nullptr);
}

TEST_CASE("experiment: no edit makes a later partition heal a link") {
  Experimenter lab;
  SUBCASE("a cut is inserted") {
    lab.perform({"propose A z=3"});
    lab.click_through();
    lab.perform({"partition A,B|C,D,E"});
    lab.press_all({"Back", "Back"});
    lab.perform({"cut C-D"});
  }
  SUBCASE("a repair is deleted") {
    lab.perform({"cut C-D", "heal all", "partition A,B|C,D,E"});
    lab.press_all({"Experiment", "Action 2", "Delete it"});
  }
  Run& run = *lab.app.run();
  run.seek_time(run.now_us() + 5'000'000);
  CHECK_FALSE(run.world().link(1, 3).up);
  CHECK_FALSE(run.world().link(3, 4).up);
  CHECK(run.world().link(3, 5).up);
}

TEST_CASE("experiment: the list fits a phone, and Esc closes it") {
  Experimenter lab(390, 844);
  lab.lose_write();
  lab.press_all({"Actions", "Experiment", "Action 2"});
  lab.check_layout();
  lab.press("Move it to: z=3 is chosen");
  CHECK(lab.value("Action 2: Partition A,B|C,D,E") == "when a quorum has accepted z=3");
  press_key(lab, ImGuiKey_Escape);
  CHECK(lab.count("Action ") == 0);
}

TEST_CASE("experiment: a comparison says which side has not performed an action, and ranks neither") {
  Experimenter lab;
  SUBCASE("before comparing") {
    lab.perform({"reconfigure A,B,C"});
    lab.change(cmd::CompareWith{{"multipaxos"}});
  }
  SUBCASE("while comparing") {
    lab.change(cmd::CompareWith{{"multipaxos"}});
    lab.perform({"reconfigure A,B,C"});
    CHECK(lab.value("Notice").starts_with("On the right, "));
  }
  for (int i = 0; i < 20 && lab.find("How the sides end") == nullptr; ++i) lab.press("Next");
  CHECK(lab.value("How the sides end").starts_with("Multi-Paxos: "));
  CHECK(lab.value("How the sides end").ends_with("So the sides cannot be ranked."));
}

}  // namespace paxoscope::ui::subjects_test
