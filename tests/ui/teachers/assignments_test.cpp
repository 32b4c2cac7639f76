// A teacher sets an assignment and marks its codes.
#include <set>

#include "tests/teaching/assignment/solutions.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::teachers_assignments_test {

struct Teacher : Shown {
  ShareRequest shared;

  explicit Teacher(int width = 1440, int height = 3000) : Shown(App::Fixed(), width, height) {
    app.platform().share = [this](const ShareRequest& request) { shared = request; };
    app.show_home();
    settle();
    press("Open: For teachers");
  }
  void fill(std::string_view box, const std::string& content) {
    press(box);
    for (const char character : content) app.paste(static_cast<char32_t>(character));
    settle();
  }
  assignment::Assignment linked() {
    press("Copy the link for students");
    REQUIRE(shared.kind == ShareKind::task_link);
    return required(assignment::parse_assignment(shared.text));
  }
  /// Pastes the link of the election task, and codes for it. Student 3 gives up, and student 4 cheats.
  void paste_class(int students) {
    const assignment::Assignment task = assignment::ready_made("raft-elect");
    std::string codes = "PXA1.broken\n";
    for (int i = 1; i <= students; ++i) {
      auto hand_in = scripted_hand_in(task, {concat("Student ", i), concat(i)},
                                      assignment::solution_script("raft-elect"));
      if (i == 3) hand_in.moves.pop_back();
      if (i == 4) hand_in.moves[1] = {.kind = ActionKind::crash, .a = 1};
      codes += format_hand_in(hand_in) + "\n";
    }
    press("Mark an assignment");
    fill("Paste the assignment's link", "https://example.org/#" + format_assignment(task));
    fill("Paste hand-in codes", codes);
  }
};

TEST_CASE("teachers: an assignment is designed without TOML, and marked without pasting its link") {
  Teacher teacher(1440, 6000);
  teacher.press("Set an assignment");
  teacher.press("Assignment: Design your own");
  CHECK(teacher.find("An assignment needs a goal.") != nullptr);
  CHECK(teacher.find("Copy the link for students") == nullptr);
  teacher.fill("Initial logs", "A: 1 1\n\nB: 1\n");
  for (const char* choice :
       {"Rules: Show the rules that can be disabled", "Disable: R1.once", "Permit: Crash servers",
        "Crashes: 1", "Permit: Propose commands", "Goal: Election Safety"})
    teacher.press(choice);
  const assignment::Assignment task = teacher.linked();
  CHECK(task.logs == std::vector<std::string>{"A: 1 1", "B: 1"});
  CHECK(task.permits(ActionKind::crash));
  CHECK_FALSE(task.permits(ActionKind::propose));
  CHECK(task.max_crashes == 1);
  teacher.press("Mark an assignment");
  teacher.fill(
      "Paste hand-in codes",
      format_hand_in(scripted_hand_in(
          task, {"Student 1"}, "fire A election;ask A C RequestVote;fire B election;ask B C RequestVote")));
  teacher.press("Mark the codes");
  CHECK(teacher.value("Student 1") == "Reached, 6 moves");
  teacher.paste_class(1);
  teacher.press("Mark the codes");
  CHECK(teacher.count("The table holds the results of another assignment") == 1);
}

TEST_CASE("teachers: a ready-made task is unchanged by opening it in the editor") {
  Teacher teacher;
  teacher.press("Set an assignment");
  teacher.press("Task: Make a committed entry disappear (Raft)");
  CHECK(teacher.linked() == assignment::ready_made("raft-figure-8"));
  teacher.press("Edit this task");
  CHECK(teacher.linked() == assignment::ready_made("raft-figure-8"));
  teacher.press("Export an LMS package");
  CHECK(teacher.shared.kind == ShareKind::task_package);
}

TEST_CASE("teachers: 300 hand-in codes are marked over many frames, and an invalid one opens") {
  Teacher teacher;
  teacher.paste_class(300);
  teacher.app.semantics().activate(teacher.find("Mark the codes")->id);
  std::set<std::string> progress;
  for (int i = 0; i < 500 && teacher.app.frame(teacher.now += 0.02); ++i)
    progress.insert(teacher.value("Replaying the codes"));
  CHECK(progress.size() > 10);
  CHECK(teacher.count("298 of 300 codes reached the goal.") == 1);
  CHECK(teacher.count("Line 1: The hand-in code is incomplete") == 1);
  CHECK(teacher.value("Student 300 (300)") == "Reached, 5 moves, identical solution (group 1)");
  CHECK(teacher.value("Student 3 (3)") == "Not reached, 4 moves");
  CHECK(teacher.value("Student 4 (4)") == "Invalid, 1 move");
  teacher.press("Export as CSV");
  CHECK(std::count(teacher.shared.text.begin(), teacher.shared.text.end(), '\n') == 302);
  teacher.press("Open: Student 4 (4)");
  REQUIRE(teacher.app.shown_assignment() != nullptr);
  CHECK(teacher.app.shown_assignment()->attempt()->run().journal().size() == 1);
}

TEST_CASE("teachers: leaving asks first until the marks have been exported") {
  Teacher teacher;
  CHECK_FALSE(teacher.app.has_unsaved_work());
  teacher.paste_class(2);
  CHECK(teacher.app.has_unsaved_work());
  teacher.press("Mark the codes");
  teacher.press("Open: Student 1 (1)");
  CHECK(teacher.app.has_unsaved_work());
  teacher.press("Back to the teachers' page");
  teacher.press("Export as CSV");
  CHECK(teacher.app.has_unsaved_work());  // The user may yet cancel the dialog.
  teacher.app.note_saved("another file");
  CHECK(teacher.app.has_unsaved_work());
  teacher.app.note_saved(teacher.shared.text);
  CHECK_FALSE(teacher.app.has_unsaved_work());
}

TEST_CASE("teachers: every pasted row without a result is listed by name") {
  const assignment::Assignment task = assignment::ready_made("raft-elect");
  std::string rows = "Name\tResponse\n";
  for (const auto& [name, moves] : {std::pair{"Al", ""}, {"Bo", ""}, {"Cy", "fire B election"}})
    rows += concat(name, "\t", format_hand_in(scripted_hand_in(task, {"Al"}, moves)), "\n");
  for (int i = 1; i <= 20; ++i) rows += concat("Student ", i, "\t\n");
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    Teacher teacher(static_cast<int>(size.x), static_cast<int>(size.y));
    teacher.press("Mark an assignment");
    teacher.fill("Paste the assignment's link", format_assignment(task));
    teacher.fill("Paste hand-in codes", rows);
    teacher.press("Mark the codes");
    CHECK(teacher.value("Duplicate") == "Bo");
    CHECK(teacher.value("Rejected") == "Student 1");
    CHECK(teacher.count("It came from the row 'Cy'.") == 1);
    CHECK(layout_faults_of(teacher) == "");
    teacher.press("Show all 22");
    CHECK(teacher.count("Rejected") == 20);
    CHECK(teacher.value("Ignored") == "Name Response");
    CHECK(layout_faults_of(teacher) == "");
  }
}

TEST_CASE("teachers: initial logs with two readings give no link") {
  Teacher teacher(1440, 6000);
  teacher.press("Set an assignment");
  teacher.press("Assignment: Design your own");
  teacher.fill("Initial logs", "A: [1, 1] 3");
  for (const char* choice :
       {"Rules: Show the rules that can be disabled", "Disable: R1.once", "Goal: Election Safety"})
    teacher.press(choice);
  CHECK(teacher.find("Copy the link for students") == nullptr);
  CHECK(teacher.beginning("Initial logs: ").ends_with(": 'A: 1 1 3'."));
}

TEST_CASE("teachers: a class list gives every student one row, also when it is pasted last") {
  Teacher teacher(1440, 6000);
  teacher.paste_class(2);
  teacher.press("Mark the codes");
  teacher.fill("Paste the class list", "Name,ID\nStudent 1,1\nKim,7\n");
  CHECK(teacher.find(
            "1 of 2 students reached the goal. 1 student has no code. 1 code matches nobody on the list.") !=
        nullptr);
  CHECK(teacher.value("Kim (7)") == "No code");
  CHECK(teacher.find("Not on the class list") != nullptr);
  CHECK(layout_faults_of(teacher) == "");
  teacher.press("Export as CSV");
  CHECK(teacher.shared.text.find("Unmatched") != std::string::npos);
}

TEST_CASE("layout: setting and marking an assignment") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    Teacher teacher(static_cast<int>(size.x), static_cast<int>(size.y));
    const auto check_screens = [&](int screens) {
      for (int screen = 0; screen < screens; ++screen) {
        CHECK(layout_faults_of(teacher) == "");
        press_key(teacher, ImGuiKey_PageDown);
      }
    };
    teacher.press("Set an assignment");
    teacher.press(teacher.beginning("Task: Make a committed entry disappear"));
    const SemanticItem* link = teacher.find("Copy the link for students");
    CHECK((link != nullptr && link->height > 0 && link->y + link->height <= size.y));
    press_key(teacher, ImGuiKey_Home);
    check_screens(3);
    teacher.press("Edit this task");
    teacher.press("Rules: Show the rules that can be disabled");
    check_screens(10);
    teacher.paste_class(5);
    teacher.press("Mark the codes");
    CHECK(teacher.count("3 of 5 codes") == 1);
    check_screens(2);
  }
}

}  // namespace paxoscope::ui::teachers_assignments_test
