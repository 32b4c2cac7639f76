// Exams with individual questions and student numbers, from the teacher's setup to the results table.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "base/text.h"
#include "grading/gradebook.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/chrome/lms_package.h"
#include "ui/screens/practice/lesson_link.h"

namespace paxoscope::ui::individual_exam_test {

constexpr char kExamId[] = "exam-9.4.6-1-3-individual-number-pass60";

grading::Submission student(const std::string& name, const std::string& number,
                            const std::string& id = kExamId) {
  return {grading::read_assignment(id).value(), name, {}, number};
}

void enter(Shown& shown, const std::string& text) {
  ImGui::GetIO().AddInputCharactersUTF8(text.c_str());
  shown.settle();
}

/// Returns the position of the correct option in each of the student's questions.
std::vector<uint32_t> correct_options(const grading::Submission& who) {
  exam::Drawer drawer(grading::student_plan(who));
  while (drawer.asked().size() < who.assignment.plan.count) drawer.draw();
  std::vector<uint32_t> options;
  for (const exam::Question& question : drawer.asked())
    for (uint32_t i = 0; i < question.options.size(); ++i)
      if (question.options[i].right) options.push_back(i);
  return options;
}

void answer(Shown& shown, uint32_t option) {
  shown.type(static_cast<char>('1' + option));
  shown.press(shown.find("Finish") != nullptr ? "Finish" : "Submit");
}

void reload(Shown& shown) {
  const App::Standing standing = shown.app.standing().value_or(App::Standing{});
  REQUIRE(shown.app.open_exam(standing.id));
  shown.app.recall(standing.memo);
  shown.settle();
}

const char* lesson_title(uint32_t kind) {
  return lesson_for_kind(*exam::find_kind(kind))->title;
}

TEST_CASE("individual exams: IDs and result codes are read back, and damaged ones are refused") {
  for (const char* id : {kExamId, "exam-9-1-2-individual-pass50", "exam-9-1-2-number-pass50"}) {
    grading::Submission sent = student("Zoë ~ Li", "00~7-a", id);
    sent.answers = {1, 4};
    CHECK(grading::assignment_id(sent.assignment) == id);
    const std::string code = grading::submission_code(sent);
    CHECK(code.starts_with("PX3~"));
    CHECK(grading::read_submission(code).value() == sent);
    for (size_t i = 0; i < code.size(); ++i)
      CHECK_FALSE(grading::read_submission(std::string(code).erase(i, 1)));
  }
  for (const char* id :
       {"exam-9-1-2-individual", "exam-9-1-2-number-number-pass5", "practice-9-1-2-number-pass5"})
    CHECK_FALSE(grading::read_assignment(id));
}

TEST_CASE("individual exams: the student number, or else the name, decides the questions") {
  using grading::student_plan;
  CHECK(student_plan(student("One", "S 12")) == student_plan(student("Two", "s12")));
  CHECK(student_plan(student("One", "")) != student_plan(student("Two", "")));
  CHECK(student_plan(student("One", "12", "exam-9-7-2-number-pass50")).seed == 7);
  // Result codes that have been handed in depend on this derivation.
  CHECK(student_plan(student("One", "s12")).seed == 632060633);
}

TEST_CASE("individual exams: each student is marked against their own questions") {
  grading::Gradebook gradebook;
  std::set<std::vector<uint32_t>> keys;
  for (const char* number : {"1001", "007", "s0123", "=1+1", "1e5", "123456789012"}) {
    grading::Submission who = student("Student", number);
    for (const uint32_t option : correct_options(who)) who.answers.push_back(1U << option);
    keys.insert(who.answers);
    CHECK(gradebook.read_codes("My code: " + grading::submission_code(who)).value().added == 1);
    CHECK_FALSE(gradebook.ready());
    while (!gradebook.advance()) continue;
  }
  CHECK(keys.size() >= 4);
  std::string csv = "\xef\xbb\xbfName,Student number,Correct,Questions,Percent,Result,Q1,Q2,Q3\r\n";
  for (const char* cell : {"1001", "007", "s0123", "\"'=1+1\"", "1e5", "123456789012"})
    csv += concat("\"Student\",", cell, ",3,3,100,Passed,1,1,1\r\n");
  CHECK(gradebook.csv() == csv);
}

TEST_CASE("layout: an individual exam is failed, points to lessons, and is read into the table") {
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    Shown shown(App::Fixed(), static_cast<int>(size.x), static_cast<int>(size.y));
    REQUIRE(shown.app.open_exam(kExamId));
    shown.settle();
    enter(shown, "Stu");
    // A half-typed name is not saved, or a reload would start the exam under it.
    CHECK(shown.app.exam_screen().memo() == "open:" + grading::submission_code(student("", "")));
    enter(shown, "dent");
    press_key(shown, ImGuiKey_Enter);
    enter(shown, " ");
    shown.press("Start the exam");
    CHECK(shown.find("Enter your student number to start the exam.") != nullptr);
    CHECK(layout_faults_of(shown) == "");
    shown.press("Your student number");
    enter(shown, "s12");
    shown.press("Start the exam");
    const std::vector<uint32_t> key = correct_options(student("", "s12"));
    answer(shown, key[0]);
    reload(shown);
    answer(shown, key[1] == 0 ? 1 : 0);
    shown.press(shown.find("End") != nullptr ? "End" : "End exam");
    shown.press("End now and show my score");
    reload(shown);
    CHECK(shown.find("1 of 3 correct") != nullptr);
    CHECK(shown.find(lesson_title(9)) == nullptr);
    CHECK(shown.find(lesson_title(4)) != nullptr);
    CHECK(layout_faults_of(shown) == "");
    const std::string code = shown.value("Result code");
    std::string opened;
    shown.app.platform().open_scenario = [&](const std::string& id) {
      opened = id;
      return true;
    };
    shown.press("Copy the result code");
    shown.press(lesson_title(6));
    CHECK(opened == "history-order");

    shown.press("Close");
    shown.app.show_home();
    shown.settle();
    for (const char* control :
         {"Open: For teachers", "Set an exam", "Topic: Log replication",
          "Students: Give each their own questions", "Students: Ask for a student number"})
      shown.press(control);
    CHECK(shown.value("Exam ID").ends_with("-10-individual-number-pass50"));
    shown.press("View results");
    shown.press("Paste result codes");
    enter(shown, code);
    shown.press("Import the codes");
    for (int i = 0; i < 100 && shown.find("Marked 0 of 1 student.") != nullptr; ++i) shown.settle();
    CHECK(shown.value("Student") == "student number s12, 1 of 3 correct, 33%, Failed");
    CHECK(shown.value("Question 1") == "1 of 1 correct (100%)");
    press_key(shown, ImGuiKey_PageDown);
    CHECK(layout_faults_of(shown) == "");
  }
}

TEST_CASE(
    "individual exams: an LMS's student ID decides the questions, and a student who passes gets no lessons") {
  Shown shown{App::Fixed()};
  use_lms_package(true);
  std::vector<std::string> generated;
  shown.app.platform().exam_changed = [&](const std::string& id) { generated.push_back(id); };
  CHECK(shown.app.open_exam(kExamId));
  shown.settle();
  shown.app.recall("student:u42");
  shown.settle();
  CHECK(generated == std::vector{exam::plan_id(grading::student_plan(student("", "u42")))});
  for (const uint32_t option : correct_options(student("", "u42"))) {
    answer(shown, option);
    reload(shown);
  }
  CHECK(shown.find("3 of 3 correct") != nullptr);
  CHECK(shown.find("Lessons to review") == nullptr);
  use_lms_package(false);
}

}  // namespace paxoscope::ui::individual_exam_test
