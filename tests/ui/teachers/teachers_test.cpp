// A teacher sets an exam, students take it, and the teacher reads their result codes.
#include <doctest/doctest.h>

#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "grading/submission.h"
#include "tests/required.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/chrome/lms_package.h"

namespace paxoscope::ui::teachers_test {

/// An App on the home screen that records what it shares.
struct Visitor : Shown {
  std::vector<ShareRequest> shared;

  explicit Visitor(int width = 1440, int height = 900) : Shown(App::Fixed(), width, height) {
    app.platform().share = [this](const ShareRequest& request) { shared.push_back(request); };
    open_teachers_page();
  }
  void open_teachers_page() {
    app.show_home();
    settle();
    press("Open: For teachers");
    press("Set an exam");
  }
  void enter(const std::string& text) {
    ImGui::GetIO().AddInputCharactersUTF8(text.c_str());
    settle();
  }
  void read_codes(const std::string& text) {
    press("View results");
    press("Paste result codes");
    enter(text);
    press("Import the codes");
    for (int i = 0; i < 100 && find("Marking the answers…") != nullptr; ++i) settle();
  }
  const ShareRequest& share(std::string_view button) {
    const size_t before = shared.size();
    press(button);
    REQUIRE(shared.size() == before + 1);
    return shared.back();
  }
  void begin_exam(const std::string& id, const std::string& name) {
    REQUIRE(app.open_exam(id));
    settle();
    enter(name);
    press("Start the exam");
  }
  void answer(const exam::Question& question, bool correctly) {
    for (size_t i = 0; i < question.options.size(); ++i) {
      if (question.options[i].right != correctly) continue;
      type(static_cast<char>('1' + i));
      if (!correctly) break;
    }
    press(find("Finish") != nullptr ? "Finish" : "Submit");
  }
  void end_early() {
    press(find("End") != nullptr ? "End" : "End exam");
    press("End now and show my score");
  }
};

std::vector<exam::Question> questions_of(const exam::Plan& plan) {
  exam::Drawer drawer(plan);
  while (drawer.asked().size() < plan.count) drawer.draw();
  return drawer.asked();
}

TEST_CASE("teachers: an exam on two topics is taken by three students and read into the table") {
  Visitor visitor;
  CHECK(visitor.find("Copy the link for students") == nullptr);
  CHECK(visitor.find("Results can be forged") != nullptr);
  for (const char* choice : {"Topic: Quorums and partitions", "Topic: Ballots and promises", "Questions: 3",
                             "Level: easy", "Pass mark: 60%"})
    visitor.press(choice);
  const std::string id = visitor.value("Exam ID");
  const auto assignment = grading::read_assignment(id);
  REQUIRE(assignment);
  CHECK(assignment->pass_mark == 60U);
  CHECK(assignment->plan.textbook);
  CHECK(assignment->plan.level == exam::Level::easy);
  const std::vector<exam::Question> questions = questions_of(assignment->plan);
  REQUIRE(questions.size() == 3);
  std::set<std::string> topics;
  for (const exam::Question& question : questions) topics.insert(exam::find_kind(question.kind)->topic);
  CHECK(topics == std::set<std::string>{"Quorums and partitions", "Ballots and promises"});
  CHECK(visitor.share("Copy the link for students").text == id);
  CHECK(visitor.share("Export an LMS package").text == id);
  CHECK(visitor.share("Export 30 printable sheets").text == exam::plan_id(assignment->plan));

  visitor.begin_exam(id, "Zoë Ångström");
  for (const exam::Question& question : questions) visitor.answer(question, true);
  CHECK(visitor.find("3 of 3 correct") != nullptr);
  CHECK(visitor.find("Passed with 100%. The pass mark is 60%.") != nullptr);
  const std::string first = visitor.value("Result code");

  visitor.begin_exam(id, "李明");
  for (size_t i = 0; i < 3; ++i) visitor.answer(questions[i], i != 1);
  const std::string second = visitor.value("Result code");

  visitor.begin_exam(id, "=1+1");
  visitor.answer(questions[0], true);
  visitor.end_early();
  CHECK(visitor.find("1 of 3 correct") != nullptr);
  CHECK(visitor.find("You answered 1 of 3 questions.") != nullptr);
  const std::string third = visitor.value("Result code");
  visitor.press("Close");

  visitor.press("For teachers");
  visitor.read_codes(concat("Hello,\r\n> my code is ", first, ".\r\n42\t", second, "\r\n",
                            third.substr(0, 45), "\r\n\r\n\"", third, "\"\r\n"));
  CHECK(visitor.value("Zoë Ångström") == "3 of 3 correct, 100%, Passed");
  CHECK(visitor.value("李明") == "2 of 3 correct, 67%, Passed");
  CHECK(visitor.value("=1+1") == "1 of 3 correct, 33%, Failed");
  CHECK(visitor.find("3 students, mean score 67%, 2 passed (pass mark 60%).") != nullptr);
  CHECK(visitor.value("Question 1") == "3 of 3 correct (100%)");
  CHECK(visitor.value("Question 2") == "1 of 3 correct (33%), 1 unanswered");
  CHECK(visitor.count("Line 4: The result code is incomplete") == 1);
  CHECK(
      visitor.share("Export as CSV").text ==
      "\xef\xbb\xbfName,Correct,Questions,Percent,Result,Q1,Q2,Q3,Note\r\n"
      "\"Zoë Ångström\",3,3,100,Passed,1,1,1,\r\n"
      "\"李明\",2,3,67,Passed,1,0,1,\r\n\"'=1+1\",1,3,33,Failed,1,,,\r\n"
      "\"\",,,,Rejected,,,,\"Line 4: The result code is incomplete or has a typo. Ask the student to copy it "
      "again.\"\r\n");
  CHECK(visitor.app.has_unsaved_work());  // The user may yet cancel the dialog.
  visitor.app.note_saved(visitor.shared.back().text);
  CHECK_FALSE(visitor.app.has_unsaved_work());

  // Only the bad line is left in the box, and the table survives reading it again.
  visitor.press("Import the codes");
  CHECK(visitor.count("Added 0 results. Rejected 1 code") == 1);
  CHECK(visitor.count("3 students") == 1);
  visitor.press("Clear the table");
  visitor.press("Remove 3 results");
  CHECK(visitor.count("3 students") == 0);
}

TEST_CASE("teachers: an exam needs a name, keeps it when resumed, and withholds its answers") {
  Visitor visitor;
  const std::string id = "exam-9-1-2-pass50";
  visitor.begin_exam(id, "  ");
  CHECK(visitor.find("Enter your name to start the exam.") != nullptr);
  CHECK(visitor.find("Question 1 of 2") == nullptr);
  visitor.press("Your name");
  visitor.enter("Ωμέγα");
  press_key(visitor, ImGuiKey_Enter);
  visitor.answer(exam::make_question(9, 1), true);
  for (const bool ended : {false, true}) {
    if (ended) visitor.end_early();
    const std::string memo = visitor.app.standing()->memo;
    REQUIRE(visitor.app.open_exam(id));
    visitor.app.recall(memo);
    visitor.settle();
    CHECK(visitor.app.standing()->id == id);
    CHECK(visitor.app.standing()->ended == ended);
    CHECK(visitor.find(ended ? "Ωμέγα" : "Question 2 of 2") != nullptr);
  }
  CHECK(visitor.count("1: ") == 0);
}

TEST_CASE("teachers: an exam without a pass mark, or in an LMS package, can be ended early for a score") {
  Visitor visitor;
  for (const bool packaged : {false, true}) {
    use_lms_package(packaged);
    CHECK(visitor.app.open_exam(packaged ? "exam-9-1-4-pass50" : "exam-9-1-4"));
    visitor.settle();
    visitor.answer(exam::make_question(9, 1), true);
    visitor.press("End exam");
    visitor.press("Continue the exam");
    CHECK_FALSE(visitor.app.standing()->ended);
    visitor.end_early();
    CHECK(visitor.find("1 of 4 correct") != nullptr);
    CHECK(visitor.count("1: ") == (packaged ? 0 : 1));
    CHECK(visitor.count("2: ") == 0);
    CHECK(visitor.app.standing()->ended);
    CHECK(grading::read_submission(visitor.app.standing()->memo));
  }
  use_lms_package(false);
}

TEST_CASE("teachers: a lesson exports its step as a figure, with or without title and legend") {
  Visitor visitor;
  REQUIRE(visitor.app.load_scenario_by_id("raft-one-entry"));
  visitor.app.open(required(Run::create(visitor.app.run()->scenario(), {})));
  visitor.settle();
  visitor.type(' ');
  std::vector<size_t> lengths;
  for (const char* option : {"", "Include the title", "Include the legend"}) {
    visitor.press("Export a figure");
    if (*option != '\0') visitor.press(option);
    const ShareRequest& figure = visitor.share("Export this step as SVG");
    CHECK(figure.kind == ShareKind::figure_svg);
    CHECK(figure.text.starts_with("<svg "));
    lengths.push_back(figure.text.size());
  }
  CHECK(lengths[0] > lengths[1]);
  CHECK(lengths[1] > lengths[2]);
  visitor.press("Export a figure");
  CHECK(visitor.share("Export this step as PNG").kind == ShareKind::figure_png);
}

TEST_CASE("layout: the teachers' page, and an exam's first and last screen") {
  const grading::Assignment assignment{{{9}, 1, 10}, 50};
  const std::string long_name(grading::kMaxNameBytes, 'W');
  const std::string codes = concat(grading::submission_code({assignment, long_name, {1, 2, 4}}), "\n",
                                   grading::submission_code({assignment, "Zoë", {}}), "\nPX2~broken\n");
  for (const ImVec2 size : {ImVec2{1440, 900}, ImVec2{1366, 768}, ImVec2{1280, 720}, ImVec2{390, 844}}) {
    CAPTURE(size.x);
    Visitor visitor(static_cast<int>(size.x), static_cast<int>(size.y));
    const auto check_page = [&](const std::string& page) {
      for (int screen = 0; screen < 3; ++screen) {
        const std::string faults = layout_faults_of(visitor, {});
        CHECK_MESSAGE(faults.empty(), concat(page, "\n", faults));
        press_key(visitor, ImGuiKey_PageDown);
      }
    };
    for (const char* topic : exam::topics()) visitor.press(concat("Topic: ", topic));
    visitor.press("Questions: 30");
    check_page("setup");
    visitor.read_codes(codes);
    CHECK(visitor.count("2 students") == 1);
    check_page("results");
    visitor.press("Teach a class");
    check_page("teaching");
    REQUIRE(visitor.app.open_exam(grading::assignment_id(assignment)));
    visitor.settle();
    CHECK(layout_faults_of(visitor, {}) == "");
    visitor.enter(long_name);
    visitor.press("Start the exam");
    visitor.end_early();
    check_page("receipt");
  }
}

}  // namespace paxoscope::ui::teachers_test
