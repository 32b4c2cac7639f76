// Writing, editing and presenting lessons, and the keys and fields that this takes.
#include "engine/run/experiment_file.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "tests/ui/input.h"

namespace paxoscope::ui::editing_test {

/// Presses these controls in turn, and returns what was handed to the platform.
ShareRequest shared_by(Shown& shown, std::initializer_list<const char*> labels) {
  ShareRequest shared;
  shown.app.platform().share = [&](const ShareRequest& request) { shared = request; };
  for (const char* label : labels) shown.press(label);
  shown.app.platform().share = nullptr;
  return shared;
}

void write_one_step(Shown& shown) {
  shown.choose("Create a lesson from this run");
  shown.press("Run to the next committed entry");
  shown.press("Add a step");
  type_text(shown, "The first leader");
}

TEST_CASE("editing: an experiment with a spare server is saved under its own name, and reopens") {
  Shown lab("lab", 0, 1440);
  lab.to(420'000);
  for (const char* action : {"crash C", "spare F", "reconfigure A,B,D,E,F"})
    REQUIRE(lab.app.run()->perform(required(parse_action(action))));
  lab.refresh();
  CHECK(lab.value("Scenario").starts_with("C crashes"));
  const ShareRequest file = shared_by(lab, {"Share", "Save this scenario"});
  CHECK(file.name.starts_with("C crashes"));
  const std::unique_ptr<Run> reopened = required(start_run(file.text, {}));
  CHECK(reopened->scenario().title == file.name);
  CHECK(user_actions(*reopened) == user_actions(*lab.app.run()));
}

TEST_CASE("editing: a lesson that is made at a run's first step keeps the later steps") {
  Shown lab("raft-one-entry", 1, 1440);
  const size_t steps = lab.app.run()->lesson().size();
  lab.choose("Create a lesson from this run");
  const std::string text = shared_by(lab, {"Share the lesson", "Save the lesson"}).text;
  CHECK(required(start_run(text, {}))->lesson().size() == steps);
}

TEST_CASE("editing: a lesson from a file has Edit, and a built-in one has not") {
  Shown shown("empty-lab", 0, 1440);
  write_one_step(shown);
  const std::string text = shared_by(shown, {"Share the lesson", "Save the lesson"}).text;
  shown.press("Back to the lab");
  shown.app.open(required(start_run(text, {})));
  shown.settle();
  shown.press("Edit");
  CHECK(shown.value("Title of step 1") == "The first leader");

  RunInputs builtin;
  builtin.name = "raft-one-entry";
  shown.app.open(required(start_run(find_builtin(builtin.name)->toml, builtin)));
  shown.settle();
  CHECK(shown.find("Edit") == nullptr);
}

TEST_CASE("editing: Write a lesson offers the protocol, the size and the names") {
  Shown shown("lab", 0, 1440);
  shown.app.navigate_to(Section::teachers);
  shown.settle();
  shown.press("Write a lesson");
  shown.press("Protocol: OmniPaxos");
  shown.press("Cluster: 5 servers");
  shown.press("Server names");
  type_text(shown, "S1 S1");
  CHECK(shown.value("Start writing") == "unavailable");
  press_key(shown, ImGuiKey_Backspace);
  type_text(shown, "2");
  shown.press("Start writing");
  REQUIRE(shown.find("Add a step") != nullptr);
  CHECK(shown.find("Saved in My work") != nullptr);
  shown.press("Run to the next decided entry");
  CHECK(shown.app.run()->event() == 0);
  CHECK(shown.app.run()->options().protocol == "omnipaxos");
  CHECK(shown.app.run()->names() == std::vector<std::string>{"S1", "S2", "S3", "S4", "S5"});
  shown.press("Crash");
  shown.press("Server S1");
  shown.press("Run to the next leader");
  CHECK(shown.count("Notice") == 0);
  CHECK(shown.app.run()->now_us() > 0);
  shown.app.navigate_to(Section::lab);
  shown.settle();
  CHECK(shown.value("Scenario") == "Empty lab");
}

TEST_CASE("editing: a preview without a question asks for no answer, and leads back to the editor") {
  Shown shown("empty-lab", 0, 1440);
  write_one_step(shown);
  shown.press("Try it");
  shown.type('n');
  CHECK_FALSE(shown.app.lesson_screen().leads_on());
  shown.type('p');
  CHECK(shown.app.lesson_screen().leads_on());
  shown.press("Back to the editor");
  CHECK(shown.value("Title of step 1") == "The first leader");
}

TEST_CASE("editing: Tab enters the text of a one-line card, unless nothing was typed") {
  for (const std::string typed : {"y=7", ""}) {
    Shown lab("lab", 0, 1440);
    lab.app.lab_screen().apply(cmd::OpenMenu{{Item::Kind::server, 1, 0, 0}});
    lab.settle();
    lab.press("Propose…");
    type_text(lab, typed);
    press_key(lab, ImGuiKey_Tab);
    CHECK(lab.find("Command to propose") == nullptr);
    const std::vector<JournalEntry>& journal = lab.app.run()->journal();
    CHECK((journal.empty() ? "" : journal[0].action.text) == typed);
  }
}

TEST_CASE("editing: For teachers opens on teaching, and its chosen lesson is presented") {
  Shown shown{App::Fixed()};
  shown.app.navigate_to(Section::teachers);
  shown.settle();
  shown.press("Choose a lesson to present");
  shown.press(shown.beginning("What is consensus?"));
  CHECK(shown.app.lesson_screen().lecture());
}

TEST_CASE("editing: a What if can be linked to and kept, without leaving the lecture") {
  Shown shown{App::Fixed()};
  shown.app.open(required(start_run(find_builtin("raft-one-entry")->toml, {})));
  shown.app.lesson_screen().go_to(2);
  for (const char key : std::string_view("qwcb")) shown.type(key);
  const std::unique_ptr<Run> linked = required(start_run(shared_by(shown, {"Copy a link"}).text, {}));
  linked->run_until(1'000'000);
  CHECK(linked->observe({1, 0}).servers[1].status == ServerStatus::down);
  shown.press("Keep in My work");
  CHECK(shown.app.lesson_screen().in_what_if());
  shown.app.navigate_to(Section::work);
  shown.settle();
  shown.press(shown.beginning("Open What if: "));
  CHECK(shown.app.run()->observe({1, 0}).servers[1].status == ServerStatus::down);
}

TEST_CASE("editing: Cmd+Z undoes, and a Mac's help names Cmd") {
  Shown lab("lab", 0, 1440);
  REQUIRE(lab.app.run()->perform({.kind = ActionKind::crash, .a = 1}));
  lab.refresh();
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Super, true);
  press_key(lab, ImGuiKey_Z);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Super, false);
  CHECK(lab.app.run()->journal().empty());
  ImGui::GetIO().ConfigMacOSXBehaviors = true;
  lab.type('?');
  CHECK(lab.value("undo the last action") == "Cmd Z");
  ImGui::GetIO().ConfigMacOSXBehaviors = false;
}

}  // namespace paxoscope::ui::editing_test
