// My work: what is saved and when, and what its page does with the items.
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "work/saved_assignment.h"
#include "work/saved_run.h"
#include "work/work_file.h"

namespace paxoscope::ui::my_work_test {

std::string names_in(Shown& shown) {
  std::multiset<std::string> sorted;
  for (const WorkLibrary::Entry* entry : shown.app.work().list()) sorted.insert(entry->summary->name);
  std::string names;
  for (const std::string& name : sorted) append_item(names, "; ", name);
  return names;
}

void act(Shown& shown, const char* action) {
  REQUIRE(shown.app.run()->perform(required(parse_action(action))));
  shown.refresh();
}

void show_work(Shown& shown) {
  shown.app.navigate_to(Section::work);
  shown.settle();
}

void enter_name(Shown& shown, const char* name) {
  type_text(shown, name);
  press_key(shown, ImGuiKey_Enter);
}

TEST_CASE("my work: looking at a lesson, a link or another protocol saves nothing") {
  Shown shown("lab", 0, 1440);
  shown.to(500'000);
  shown.press("Protocol");
  shown.press("Raft");
  shown.app.lab_screen().apply(cmd::ExtendRun{});
  shown.app.play(false);
  shown.refresh();
  RunInputs link;
  link.journal = "5 crash A\n";
  shown.app.open(required(start_run(find_builtin("lab")->toml, link)));
  shown.to(300'000);
  shown.app.open(required(start_run(find_builtin("raft-one-entry")->toml, {})));
  for (const char key : std::string_view("nnn1nj")) shown.type(key);
  shown.choose("Create a lesson from this run");
  shown.press("Step back");
  shown.press("Back to the lab");
  CHECK(names_in(shown).empty());
}

TEST_CASE("my work: an experiment is one item, with its branches and its position") {
  Shown shown("lab", 0, 1440);
  shown.to(500'000);
  act(shown, "crash A");
  shown.to(900'000);
  shown.to(400'000);
  act(shown, "crash B");
  const uint64_t state = shown.app.run()->state_hash();
  shown.to(1'200'000);
  shown.press("Scenario");
  shown.press("Start over without my actions");
  CHECK(names_in(shown) == "B crashes");
  act(shown, "crash C");
  CHECK(names_in(shown) == "B crashes; C crashes");
  show_work(shown);
  shown.press("Present B crashes");
  CHECK(shown.app.presenting());
  CHECK(shown.app.run()->state_hash() == state);
  CHECK(shown.app.run()->branches().size() == 2);
  act(shown, "crash D");
  CHECK(names_in(shown) == "B crashes; B crashes, D crashes; C crashes");
}

TEST_CASE("my work: Undo, another protocol and an earlier run leave an opened item as it was") {
  const std::vector<Command> changes = {cmd::Undo{}, cmd::SetProtocol{"raft"}, cmd::SetServers{3},
                                        cmd::RestoreRun{}, cmd::StartOver{}};
  for (size_t i = 0; i < changes.size(); ++i) {
    CAPTURE(i);
    Shown shown("lab", 0, 1440);
    act(shown, "crash A");
    const std::string key = shown.app.work().list().at(0)->key;
    RunInputs link;
    link.journal = "5 crash B\n9 crash C\n";
    shown.app.open(required(start_run(find_builtin("lab")->toml, link)));
    show_work(shown);
    shown.press("Open A crashes");
    shown.app.lab_screen().apply(changes[i]);
    shown.refresh();
    act(shown, "cut A-C");
    CHECK(shown.app.work().find(key) != nullptr);
    CHECK(shown.app.work().list().size() == 2);
  }
}

TEST_CASE("my work: a presented item outlasts starting over and Undo, and its copy is told apart") {
  Shown shown("lab", 0, 1440);
  act(shown, "crash A");
  shown.press("Scenario");
  shown.press("Name this experiment…");
  enter_name(shown, "Hub");
  const std::string key = shown.app.work().list().at(0)->key;
  show_work(shown);
  shown.press("Present Hub");
  for (const Command& command : {Command(cmd::StartOver{}), Command(cmd::Undo{})}) {
    shown.app.lab_screen().apply(command);
    shown.refresh();
  }
  act(shown, "crash B");
  act(shown, "crash C");
  CHECK(shown.app.work().find(key) != nullptr);
  show_work(shown);
  CHECK(shown.find("Open Hub (2)") != nullptr);
}

TEST_CASE("my work: a run that Undo brings back is saved again") {
  Shown shown("lab", 0, 1440);
  act(shown, "crash A");
  const std::string key = shown.app.work().list().at(0)->key;
  for (const Command& command : {Command(cmd::SetServers{3}), Command(cmd::Undo{})}) {
    shown.app.lab_screen().apply(command);
    shown.refresh();
  }
  CHECK(shown.app.work().find(key) != nullptr);
}

TEST_CASE("my work: Undo in the editor leaves a reopened lesson as it was") {
  Shown shown("empty-lab", 0, 1440);
  shown.choose("Create a lesson from this run");
  act(shown, "crash A");
  shown.press("Add a step");
  type_text(shown, "Down");
  show_work(shown);
  const std::string key = shown.app.work().list().at(0)->key;
  shown.press("Edit My lesson");
  shown.press("Undo the last change");
  CHECK(shown.app.work().find(key) != nullptr);
}

TEST_CASE("my work: a lesson whose step lies beyond its run is refused") {
  Shown shown{App::Fixed()};
  const std::unique_ptr<Run> run = required(start_run(find_builtin("leader-crash")->toml, {}));
  Draft draft{.title = "Odd", .cards = {}};
  draft.cards[draft.capture(*run)].title = "Late";
  draft.cards[0].event = 400'000'000;
  shown.app.work().put(required(save_run(*run, &draft)));
  show_work(shown);
  shown.press("Open Odd");
  CHECK(shown.value("Error") == kDamagedItem);
}

TEST_CASE("my work: a name reaches the open run and stays, even if a built-in scenario has it") {
  Shown shown("lab", 0, 1440);
  act(shown, "crash A");
  shown.press("Scenario");
  shown.press("Name this experiment…");
  enter_name(shown, "Empty lab");
  CHECK(shown.app.location().screen == ScreenId::lab);
  act(shown, "crash B");
  CHECK(shown.value("Scenario") == "Empty lab");
  CHECK(names_in(shown) == "Empty lab");
}

TEST_CASE("my work: renaming, duplicating and deleting can each be undone") {
  Shown shown("lab", 0, 1440);
  act(shown, "crash A");
  show_work(shown);
  const auto choose = [&](const std::string& item, const char* entry) {
    shown.press("More for " + item);
    shown.press(entry);
  };
  shown.press("More for A crashes");
  press_key(shown, ImGuiKey_Escape);
  choose("A crashes", "Rename");
  type_text(shown, "Hub");
  click_at(shown, {700, 800});
  choose("Hub", "Duplicate");
  choose("Hub", "Duplicate");
  choose("Hub", "Delete");
  CHECK(names_in(shown) == "Hub (copy 2); Hub (copy)");
  shown.press("Undo");
  CHECK(names_in(shown) == "Hub; Hub (copy 2); Hub (copy)");
  for (int i = 0; i < 3; ++i) shown.press("Undo the last change");
  CHECK(names_in(shown) == "A crashes");
}

TEST_CASE("my work: a draft outlasts another run, and is presented and edited as one item") {
  Shown shown("empty-lab", 0, 1440);
  shown.choose("Create a lesson from this run");
  for (const char* title : {"One", "Two"}) {
    shown.press("Run to the next committed entry");
    shown.press("Add a step");
    type_text(shown, title);
  }
  REQUIRE(shown.app.load_scenario_by_id("lab"));
  show_work(shown);
  CHECK(shown.value("My lesson").starts_with("Lesson · Raft · 2 steps"));
  shown.press("Present My lesson");
  CHECK(shown.app.lesson_screen().lecture());
  press_key(shown, ImGuiKey_Escape);
  shown.press("Edit");
  shown.press("Text of step 2");
  type_text(shown, "More");
  show_work(shown);
  CHECK(names_in(shown) == "My lesson");
  shown.press("Edit My lesson");
  CHECK(shown.value("Text of step 2") == "More");
}

TEST_CASE("my work: an unfinished assignment is kept as typed, and a ready-made one once it is handed out") {
  Shown shown(App::Fixed(), 1440, 2400);
  shown.app.platform().share = [](const ShareRequest&) {};
  show_work(shown);
  shown.press("New");
  shown.press("Assignment");
  CHECK(names_in(shown).empty());
  shown.press("Instructions for students");
  type_text(shown, "Lose it");
  shown.press("Assignment: Ready-made");
  const std::string task = shown.beginning("Task: ");
  shown.press(task);
  CHECK(shown.app.work().list().size() == 1);
  shown.press("Copy the link for students");
  shown.press("Edit this task");
  shown.press("Assignment title");
  type_text(shown, "Changed");
  CHECK(shown.app.work().list().size() == 3);
  show_work(shown);
  shown.press("Present " + task.substr(6, task.rfind(" (") - 6));
  CHECK(shown.app.shown_assignment() != nullptr);
  CHECK(shown.app.presenting());
  // It has the keys of every lecture.
  shown.type('.');
  shown.press("Show the screen again");
  shown.type('q');
  CHECK_FALSE(shown.app.presenting());
  shown.type('.');
  CHECK(shown.find("Show the screen again") == nullptr);
  shown.type('q');
  CHECK(shown.app.presenting());
  show_work(shown);
  shown.press("Open Assignment 1");
  CHECK(shown.value("Error").starts_with("This assignment is not finished"));
  CHECK(shown.value("Instructions for students") == "Lose it");
}

TEST_CASE("my work: an assignment's title names its servers without their braces") {
  Shown shown(App::Fixed{});
  shown.app.work().put(save_assignment({.choices = {.title = "Lose {A}'s entry {Z}", .protocol = "raft"}}));
  show_work(shown);
  CHECK(shown.beginning("Lose") == "Lose A's entry {Z}");
  CHECK(shown.beginning("Open Lose") == "Open Lose A's entry {Z}");
}

TEST_CASE("my work: an import names another encoding as the likely cause of an unreadable item") {
  Shown shown(App::Fixed{});
  shown.app.work().put(save_assignment({.choices = {.title = "Två", .protocol = "raft"}}));
  const std::string file = required(export_work(shown.app.work().list()));
  const size_t at = file.rfind("å");
  const auto error = [&](const std::string& text) {
    REQUIRE(shown.app.import_work(text));
    shown.settle();
    return shown.value("Error");
  };
  CHECK(error(std::string(file).replace(at, 2, "\xe5"))
            .ends_with("Import the original, or save this copy as UTF-8."));
  // The letter was read as Windows-1252, or replaced. Neither can be told from other damage.
  for (const char* letter : {"Ã¥", "?"})
    CHECK(error(std::string(file).replace(at, 2, letter)).find("saved again in another encoding") !=
          std::string::npos);
  CHECK(error(file.substr(0, at + 1)).find("The file is damaged or incomplete") != std::string::npos);
}

TEST_CASE("my work: a long list fits every screen, draws only what is near, and can be filtered") {
  for (const auto& [width, height] :
       {std::pair{1440, 900}, std::pair{1280, 720}, std::pair{700, 600}, std::pair{390, 844}}) {
    const int captured = width;
    CAPTURE(captured);
    Shown shown(App::Fixed(), width, height);
    const WorkItem item = required(save_run(*required(start_run(find_builtin("lab")->toml, {})), nullptr));
    for (int i = 0; i < 60; ++i) shown.app.work().put(required(rename_saved_run(item, concat("Week ", i))));
    shown.app.work().note_stored("broken", "?");
    show_work(shown);
    CHECK(layout_faults_of(shown) == "");
    CHECK(shown.count("More for ") <= 20);
    shown.press("Filter by name");
    type_text(shown, "READABLE");
    CHECK(shown.count("More for ") == 1);
    CHECK(shown.find("Export 1 item") != nullptr);
  }
}

}  // namespace paxoscope::ui::my_work_test
