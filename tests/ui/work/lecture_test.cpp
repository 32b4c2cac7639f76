// Lectures: making one of My work, presenting it with a clicker, and what it outlasts.
#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "base/ascii.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "ui/screens/lecture/ready_lectures.h"
#include "work/saved_lecture.h"
#include "work/saved_run.h"
#include "work/work_file.h"

namespace paxoscope::ui::lecture_test {

/// A lecturer who has two experiments in My work.
struct Teacher : Shown {
  Teacher() : Shown("lab", 0, 1440) {
    to(500'000);
    act("crash A");
    press("Scenario");
    press("Start over without my actions");
    to(500'000);
    act("isolate B");
    show_work();
  }
  void act(const char* action) {
    REQUIRE(app.run()->perform(required(parse_action(action))));
    refresh();
  }
  void show_work() {
    app.navigate_to(Section::work);
    settle();
  }
  void make_lecture() {
    press(beginning("Put B is isolated"));
    press(beginning("Put A crashes"));
    press("Make a lecture of 2 items");
  }
};

const OpenLecture& shown_lecture(Shown& shown) {
  REQUIRE(shown.app.lecturer().shown() != nullptr);
  return *shown.app.lecturer().shown();
}

/// Presents the open lecture with PageDown alone, and calls `visit(part)` at each stop.
template <class Visit>
void click_through(Shown& shown, const Visit& visit) {
  constexpr int kMaxPresses = 400;
  press_key(shown, ImGuiKey_PageDown);
  for (int presses = 0; shown.app.lecturer().place(); ++presses) {
    REQUIRE(presses < kMaxPresses);
    visit(shown.app.lecturer().place()->part);
    press_key(shown, ImGuiKey_PageDown);
  }
}

TEST_CASE("lecture: ticked items become its parts, and a clicker presents its link in a new browser") {
  std::string text;
  {
    Teacher teacher;
    teacher.make_lecture();
    teacher.press(teacher.beginning("Part 2: OmniPaxos: A crashes"));
    teacher.press("Let the class vote on what happens");
    teacher.press("Move part 2 up");
    CHECK(layout_faults_of(teacher) == "");
    text = shown_lecture(teacher).text();
  }
  Shown student(App::Fixed(), 1280, 720);
  REQUIRE(student.app.open_lecture(text));
  student.settle();
  CHECK(shown_lecture(student).lecture().parts.at(0).title == "OmniPaxos: A crashes");
  std::set<size_t> parts, parts_with_votes;
  click_through(student, [&](size_t part) {
    parts.insert(part);
    for (const ScenarioStep& step : student.app.lesson_screen().scenario().steps)
      if (!step.question.words.empty()) parts_with_votes.insert(part);
  });
  CHECK(parts == std::set<size_t>{0, 1});
  CHECK(parts_with_votes == std::set<size_t>{0});
  press_key(student, ImGuiKey_PageDown);
  CHECK_FALSE(student.app.lecturer().place());
  CHECK(student.app.work().list().empty());
}

TEST_CASE("lecture: a student continues at the same step") {
  const std::string text = required(write_lecture(lecture_of(ready_lectures()[1])));
  Settings settings;
  {
    Shown student(App::Fixed(), 390, 844);
    REQUIRE(student.app.open_lecture(text, LecturePlace{3, 2}));
    student.settle();
    settings = read_settings(write_settings(student.app.settings()));
  }
  Shown student(App::Fixed(), 390, 844);
  student.app.use(settings);
  REQUIRE(student.app.open_lecture(text));
  student.settle();
  student.press("Continue in part 4");
  CHECK(student.app.lecturer().place().value_or(LecturePlace()).step == 2);
}

TEST_CASE("lecture: a part changes only while it is being edited, and outlasts its item in a file") {
  std::string file, text;
  {
    Teacher teacher;
    teacher.make_lecture();
    const Lecture before = shown_lecture(teacher).lecture();
    teacher.press(teacher.beginning("Part 2: OmniPaxos: A crashes"));
    teacher.press("Change it in the lab");
    teacher.press("Undo the last action");
    teacher.act("crash D");
    teacher.act("crash C");
    teacher.press("Back to the lecture");
    teacher.press("Show: Lab");
    teacher.act("crash E");
    teacher.show_work();
    teacher.press("Open My lecture");
    const Lecture after = shown_lecture(teacher).lecture();
    CHECK(after.parts.at(0).inputs == before.parts[0].inputs);
    CHECK(after.parts.at(1).inputs.journal.find("crash C") != std::string::npos);
    for (const char* action : {"crash A", "crash E"})
      CHECK(after.parts[1].inputs.journal.find(action) == std::string::npos);
    text = shown_lecture(teacher).text();
    const WorkLibrary::Entry* lecture = teacher.app.work().find(shown_lecture(teacher).key());
    file = required(export_work({&lecture, 1}));
  }
  Shown other{App::Fixed()};
  REQUIRE(other.app.import_work(file));
  other.app.navigate_to(Section::work);
  other.settle();
  other.press("Open My lecture");
  CHECK(shown_lecture(other).text() == text);
  other.press(other.beginning("Part 2: "));
  other.press("Change it in the lab");
  CHECK(other.app.run()->journal().size() == 2);
}

TEST_CASE("lecture: a part follows an Undo that restores an earlier run") {
  Teacher teacher;
  teacher.make_lecture();
  teacher.press(teacher.beginning("Part 1: "));
  for (const char* label : {"Change it in the lab", "Protocol", "3 servers"}) teacher.press(label);
  teacher.app.lab_screen().apply(cmd::RestoreRun{});
  teacher.refresh();
  teacher.act("crash E");
  teacher.show_work();
  teacher.press("Open My lecture");
  CHECK(shown_lecture(teacher).lecture().parts.at(0).inputs.journal.find("crash E") != std::string::npos);
}

/// A lecturer whose lecture has one part: a lesson with one step, titled "Old".
struct LessonTeacher : Shown {
  LessonTeacher() : Shown("empty-lab", 0, 1440) {
    choose("Create a lesson from this run");
    for (const char* label : {"Run to the next committed entry", "Add a step"}) press(label);
    type_text(*this, "Old");
    show_work();
    for (const char* start : {"Put ", "Make a lecture", "Part 1: "}) press(beginning(start));
  }
  void edit_lesson() {
    for (const char* start : {"Change it in the lesson editor", "Step 1"}) press(beginning(start));
  }
  /// Empties a field letter by letter, and then types `text`.
  void retype(const char* field, const char* text) {
    press(field);
    press_key(*this, ImGuiKey_End);
    for (size_t letters = value(field).size(); letters > 0; --letters) press_key(*this, ImGuiKey_Backspace);
    type_text(*this, text);
    REQUIRE(value(field) == text);
  }
  void show_work() {
    press("Back to the lab");
    app.navigate_to(Section::work);
    settle();
  }
  /// Returns the part as a reload would find it.
  LecturePart saved_part() {
    std::vector<LecturePart> parts;
    for (const WorkLibrary::Entry* entry : app.work().list())
      if (entry->summary && entry->summary->kind == WorkKind::lecture)
        parts.push_back(required(app.work().read(entry->key).and_then(open_saved_lecture)).parts.at(0));
    REQUIRE(parts.size() == 1);
    return parts[0];
  }
};

TEST_CASE("lecture: a part follows its lesson while that is being edited") {
  LessonTeacher teacher;
  teacher.edit_lesson();
  SUBCASE("and keeps the edits when the editor closes") {
    teacher.retype("Title of step 1", "New");
    CHECK(teacher.saved_part().source.find("New") != std::string::npos);
    teacher.show_work();
  }
  SUBCASE("also after a damaged link has been refused") {
    REQUIRE_FALSE(teacher.app.open_lecture("lecture = "));
    teacher.retype("Title of step 1", "New");
  }
  CHECK(teacher.saved_part().source.find("New") != std::string::npos);
}

TEST_CASE("lecture: a part takes its lesson's new title unless it has a title of its own") {
  for (const bool has_own_title : {false, true}) {
    LessonTeacher teacher;
    if (has_own_title) teacher.retype("Title of this part", "Raft");
    teacher.edit_lesson();
    teacher.retype("Lesson title", "Raft elections");
    const std::string expected = has_own_title ? "Raft" : "Raft elections";
    CHECK(teacher.saved_part().title == expected);
    teacher.show_work();
    CHECK(teacher.saved_part().title == expected);
  }
}

TEST_CASE("lecture: a part is restored if its lesson is left unfinished") {
  LessonTeacher teacher;
  const LecturePart before = teacher.saved_part();
  teacher.edit_lesson();
  teacher.retype("Title of step 1", "");
  teacher.show_work();
  CHECK(teacher.saved_part().source == before.source);
}

TEST_CASE("lecture: the steps of a lesson cost no room until they are edited") {
  Shown shown("lab", 0, 1440);
  shown.to(500'000);
  REQUIRE(shown.app.run()->perform(required(parse_action("crash A"))));
  const Scenario lesson = required(part_lesson(required(run_part(*shown.app.run())), true, {}));
  const auto run = required(Run::create(lesson, {"", lesson.seed, {}}));
  const Draft draft = Draft::of(*run);
  const LecturePart part = required(item_part(required(save_run(*run, &draft))));
  REQUIRE(lesson.steps.back().text.size() > 20);
  CHECK(part.source.find(lesson.steps.back().text) == std::string::npos);
  const Scenario restored = required(part_lesson(part, true, {}));
  CHECK(restored.edited_source.find(lesson.steps.back().text) != std::string::npos);
  REQUIRE(restored.steps.size() == lesson.steps.size());
  for (size_t i = 0; i < lesson.steps.size(); ++i) {
    CHECK(restored.steps[i].title == lesson.steps[i].title);
    CHECK(restored.steps[i].text == lesson.steps[i].text);
  }
}

TEST_CASE("lecture: with futures switched off, no step or picture mentions them") {
  Lecture lecture{.title = "All demonstrations"};
  for (const Demonstration& one : demonstrations().subspan(1))
    lecture.parts.push_back(required(run_part(*start_demonstration(one, {}))));
  std::erase_if(lecture.parts,
                [](const LecturePart& part) { return part.title.find("shadow") != std::string::npos; });
  for (const bool shows_futures : {true, false}) {
    lecture.shows_futures = shows_futures;
    Shown shown(App::Fixed(), 1280, 720);
    REQUIRE(shown.app.open_lecture(required(write_lecture(lecture))));
    shown.settle();
    std::string mention;
    click_through(shown, [&](size_t) {
      const std::string said = ascii_lowercase(shown.app.semantics().text());
      for (const char* word : {"future", "shadow", "low-water"})
        if (const size_t at = said.find(word); at != std::string::npos)
          mention = said.substr(at - std::min<size_t>(at, 40), 100);
    });
    CAPTURE(mention);
    CHECK(mention.empty() != shows_futures);
  }
}

TEST_CASE("lecture: a clicker reaches every part of the ready-made ones, and each stop fits 1280 by 720") {
  for (const ReadyLecture& ready : ready_lectures()) {
    Shown shown(App::Fixed(), 1280, 720);
    shown.app.navigate_to(Section::teachers);
    shown.settle();
    shown.press(ready.title);
    const unsigned minutes = lecture_minutes(shown_lecture(shown).lecture());
    CHECK((minutes >= 40 && minutes <= 50));
    std::set<size_t> parts;
    click_through(shown, [&](size_t part) {
      parts.insert(part);
      CAPTURE(ready.parts[part]);
      CHECK(layout_faults_of(shown) == "");
    });
    CHECK(parts.size() == ready.parts.size());
  }
}

TEST_CASE("lecture: a clicker gets past a part that cannot be played") {
  Shown shown(App::Fixed(), 1280, 720);
  REQUIRE(shown.app.open_lecture(
      "lecture = 1\n[[part]]\nkind = 'builtin'\nid = 'gone'\n[[part]]\nkind = 'slide'\n"));
  shown.settle();
  std::vector<size_t> parts;
  click_through(shown, [&](size_t part) {
    parts.push_back(part);
    if (part == 0)
      CHECK(shown.app.semantics().text().find("there is no built-in lesson named") != std::string::npos);
  });
  CHECK(parts == std::vector<size_t>{0, 1});
}

TEST_CASE("lecture: two tabs keep each other's places") {
  Settings base, own, stored;
  base.lectures = {"aa 1 0", "cc 2 0"};
  own.lectures = {"aa 2 3"};
  stored.lectures = {"bb 4 1", "aa 1 0", "cc 2 0"};
  CHECK(merge_settings(base, own, stored).lectures == std::vector<std::string>{"aa 2 3", "bb 4 1"});
}

TEST_CASE("lecture: a damaged, oversized or newer one is refused with its cause") {
  const std::string start = "lecture = 1\ntitle = 'T'\n", slide = "[[part]]\nkind = 'slide'\n";
  std::string many = start;
  for (size_t i = 0; i <= kMaxLectureParts; ++i) many += slide;
  const std::pair<std::string, const char*> cases[] = {
      {start + "[[part]]\nkind = 'sli", "This lecture is damaged: "},
      {start + slide + "[[part]]\nkind = 'film'\n", "This lecture is damaged: in part 2, "},
      {start + "[[part]]\nkind = 'run'\nscenario = 'title'\n", "This lecture is damaged: in part 1, "},
      {many, "A lecture can have at most 40 parts"},
      {start + std::string(kMaxScenarioBytes, '#'), "A lecture can have at most 40 parts"},
      {"lecture = 2\n", "This lecture was made by a newer version"}};
  for (const auto& [text, error] : cases) {
    const Result<Lecture> lecture = read_lecture(text);
    REQUIRE_FALSE(lecture);
    CHECK(lecture.error().text.substr(0, std::string_view(error).size()) == error);
  }
}

}  // namespace paxoscope::ui::lecture_test
