// Exams and searches as a person goes through them.
#include <doctest/doctest.h>

#include <algorithm>

#include "exam/question_text.h"
#include "engine/run/search.h"
#include "tests/ui/shown.h"

using namespace paxoscope;
using namespace paxoscope::ui;

TEST_CASE("every kind of question is asked, answered and explained by a run, on wide screens and on phones") {
  for (const std::pair<int, bool>& screen : {std::pair{1440, false}, {390, false}, {1440, true}, {390, true}})
    for (const exam::Kind& kind : exam::kinds()) {
      const int width = screen.first;
      const bool textbook = screen.second;
      CAPTURE(width);
      CAPTURE(textbook);
      CAPTURE(kind.number);
      Shown shown("quorum-loss", 0, width);
      REQUIRE(shown.app.open_exam(exam::plan_id({{kind.number}, 2, 2, true, exam::Level::medium, textbook})));
      shown.settle();
      const exam::Question question = exam::make_question(kind.number, 2, exam::Level::medium, textbook);
      CHECK(shown.find("See it happen") == nullptr);
      const std::string first = question.options.front().words;
      shown.press(question.several ? first + " can win" : "Answer: " + first);
      shown.press("Check");
      const auto right = std::count_if(question.options.begin(), question.options.end(), [](const auto& one) { return one.right; });
      CHECK(shown.find(question.options.front().right && right == 1 ? "1 of 1 correct" : "0 of 1 correct") != nullptr);
      CHECK(shown.find(spoken(question.text)) != nullptr);
      shown.press("See it happen");
      CHECK(shown.app.exam_screen().seen().event.number == shown.app.exam_screen().moment().event);
      shown.press("Next question");
      CHECK(shown.find("Question 2 of 2") != nullptr);
    }
}

TEST_CASE("a wrong practice answer links to the lesson that teaches it, and a right one does not") {
  const exam::Question question = exam::make_question(13, 2);
  for (const exam::Option& option : question.options) {
    Shown shown("quorum-loss", 0, 1440);
    std::string opened;
    shown.app.platform().open_scenario = [&](const std::string& id) {
      opened = id;
      return true;
    };
    REQUIRE(shown.app.open_exam("practice-13-2-2"));
    shown.settle();
    const std::string link = "Lesson: Resolving and cancelling futures";
    shown.press("Answer: " + option.words);
    CHECK(shown.find(link) == nullptr);
    shown.press("Check");
    REQUIRE((shown.find(link) == nullptr) == option.right);
    if (option.right) continue;
    shown.press(link);
    CHECK(opened == "omni-futures");
  }
}

TEST_CASE("on a phone two bars of a history overlap only if their operations do, and gaps can be seen") {
  Shown shown("quorum-loss", 0, 390);
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    REQUIRE(shown.app.open_exam(exam::plan_id({{6}, seed, 1, true, exam::Level::hard})));
    shown.settle();
    const auto& operations = shown.app.exam_screen().seen().operations;
    const auto bar = [&](size_t i) { return *shown.find(shown.beginning(exam::operation_letter(i) + ": ")); };
    for (size_t later = 1; later < operations.size(); ++later)
      for (size_t i = 0; i < later; ++i) {
        const int gap = bar(later).x - bar(i).x - bar(i).width;
        CHECK((operations[i].returned_event < operations[later].invoked_event ? gap : -gap) >= 12);
      }
  }
}

TEST_CASE("the lab's header names a rule that is off") {
  Shown shown("title = \"t\"\nduration = \"1s\"\nprotocols = [\"raft\"]\nwithout = [\"R5.term\"]\n");
  CHECK(shown.value("Scenario") == "t, disabled: Committing in the current term");
}

TEST_CASE("the level that is chosen on the map is that of the questions") {
  Shown shown("quorum-loss", 0, 1440);
  shown.start(1440, 4000);  // all of the map is in sight
  REQUIRE(shown.app.open_exam("practice-9-1-1"));
  shown.settle();
  shown.press("End practice");
  shown.press("Level: hard");
  shown.press("Practice: Leader election, Raft");
  CHECK(shown.app.exam_screen().id().starts_with("practice-textbook-hard-1-"));
  CHECK(shown.app.exam_screen().seen().servers.size() == 7);
}

TEST_CASE("the mixed exam is in textbook mode, and can leave out the shadow log") {
  for (const bool left_out : {false, true}) {
    size_t with_futures = 0;
    for (int moment = 0; moment < 3; ++moment) {
      Shown shown("quorum-loss", 0, 1440);
      shown.start(1440, 4000);
      REQUIRE(shown.app.open_exam("practice-9-1-1"));
      shown.settle();
      shown.press("End practice");
      if (left_out) shown.press("Exam topic: Shadow-log futures");
      shown.now += 0.004 * moment;  // The first kind depends on the time.
      shown.press("10-question exam");
      const exam::Plan& plan = shown.app.exam_screen().plan();
      CHECK(plan.textbook);
      CHECK(plan.count == 10);
      CHECK(plan.kinds.size() >= (left_out ? 8 : 9));  // An ID omits the kinds that merely repeat its beginning.
      for (const uint32_t kind : plan.kinds) with_futures += kind == 13 || kind == 24 ? 1 : 0;
    }
    CHECK((with_futures == 0) == left_out);
  }
}

TEST_CASE("a student chooses the exam's topics, and practice names a protocol only where it is the subject") {
  for (const int width : {1440, 390}) {
    Shown shown("quorum-loss", 0, width);
    shown.start(width, 4000);
    REQUIRE(shown.app.open_exam("practice-9-1-1"));
    shown.settle();
    shown.press(width == 390 ? "End" : "End practice");
    CHECK(shown.find("Practice: Logical clocks") != nullptr);
    CHECK(shown.find("Practice: New views, PBFT") != nullptr);
    shown.press("Include all topics in the exam");
    shown.press("Exam topic: Byzantine faults");
    shown.press("10-question exam");
    std::vector<uint32_t> kinds = shown.app.exam_screen().plan().kinds;
    std::sort(kinds.begin(), kinds.end());
    CHECK(kinds == std::vector<uint32_t>{14, 15, 16});
    CHECK(shown.app.exam_screen().name() == "Exam: Byzantine faults");
  }
}

TEST_CASE("a question about a NewView shows its certificates in a table, and not in its sentence") {
  for (const int width : {1440, 390}) {
    Shown shown("quorum-loss", 0, width);
    REQUIRE(shown.app.open_exam("practice-textbook-hard-16-2-2"));
    shown.settle();
    CHECK(shown.value("ViewChange from A") == "x=4 at index 2 (view 2)");
    CHECK(shown.value("ViewChange from C") == "none");
    CHECK(shown.find("There is no checkpoint yet. The three ViewChanges hold these prepared certificates.") != nullptr);
    shown.press("Answer: A null request");
    shown.press("Check");
    CHECK(shown.count("ViewChange from ") == 3);
    shown.press("See it happen");
    CHECK(shown.find("ViewChange from C") == nullptr);
  }
}

TEST_CASE("the result shows its code only once the student asks for it") {
  Shown shown("quorum-loss", 0, 1440);
  REQUIRE(shown.app.open_exam("exam-9-1-1"));
  shown.settle();
  shown.press("Answer: These quorums are unsafe");
  shown.press("Finish");
  CHECK(shown.find("Result code") == nullptr);
  shown.press("Copy the result code");
  CHECK(shown.value("Result code").starts_with("exam-9-1-1~"));
}

TEST_CASE("an exam explains nothing before its end, and then everything") {
  Shown shown("quorum-loss", 0, 1440);
  REQUIRE(shown.app.open_exam("exam-9-1-2"));
  shown.settle();
  for (const char* button : {"Submit", "Finish"}) {
    shown.press("Answer: These quorums are unsafe");
    CHECK(shown.find("See it happen") == nullptr);
    shown.press(button);
  }
  CHECK(shown.find("1 of 2 correct") != nullptr);
  shown.press(shown.beginning("1: A quorum register"));
  CHECK(shown.find("See it happen") != nullptr);
  shown.press("Open the lab");
  CHECK(shown.find("Play") != nullptr);
  shown.press("Back to the lesson");
  CHECK(shown.find("See it happen") != nullptr);
}

TEST_CASE("an exam goes on behind what was answered elsewhere") {
  std::string memo;
  {
    Shown shown("quorum-loss", 0, 1440);
    REQUIRE(shown.app.open_exam("exam-9-1-2"));
    shown.settle();
    shown.press("Answer: These quorums are unsafe");
    shown.press("Submit");
    memo = shown.app.standing()->memo;
    CHECK_FALSE(shown.app.standing()->ended);
  }
  Shown shown("quorum-loss", 0, 390);
  REQUIRE(shown.app.open_exam("exam-9-2-2"));
  shown.app.recall(memo);
  shown.settle();
  CHECK(shown.find("Question 1 of 2") != nullptr);  // that was another exam
  REQUIRE(shown.app.open_exam("exam-9-1-2"));
  shown.app.recall(memo);
  shown.settle();
  CHECK(shown.find("Question 2 of 2") != nullptr);
  shown.press("Answer: These quorums are unsafe");
  shown.press("Finish");
  CHECK(shown.app.standing()->ended);
  CHECK(shown.app.standing()->right == 1);
}

TEST_CASE("questions that were drawn ahead are asked as if the screen had drawn them") {
  Shown shown("quorum-loss", 0, 1440);
  std::vector<std::string> exams;
  shown.app.platform().exam_changed = [&](const std::string& id) { exams.push_back(id); };
  REQUIRE(shown.app.open_exam("practice-9-1-3"));
  const exam::Question ahead = exam::make_question(4, 1);  // of another kind, so that it is known by its answers
  shown.app.take_question(1, exam::write_question(ahead));
  shown.app.take_question(2, "damaged");
  shown.settle();
  for (const std::string& answer : {std::string("These quorums are unsafe"), ahead.options.front().words}) {
    shown.press("Answer: " + answer);
    shown.press("Check");
    shown.press("Next question");
  }
  CHECK(shown.find("Question 3 of 3") != nullptr);
  shown.press("End practice");
  CHECK(exams == std::vector<std::string>{"practice-9-1-3", ""});
}

TEST_CASE("a question comes again after a day, then after a week, and after a wrong answer from the beginning") {
  using Kinds = std::vector<uint32_t>;
  ui::Progress progress;
  progress.note_answer(9, false, 100);
  progress.note_answer(1, true, 100);
  progress.note_answer(1, true, 100);  // twice on a day is as good as once
  CHECK(progress.due(100).empty());
  CHECK(progress.due(101) == Kinds{1, 9});
  progress.note_answer(1, true, 101);
  progress.note_answer(9, false, 101);
  CHECK(progress.due(102) == Kinds{9});
  CHECK(progress.due(107) == Kinds{9});
  CHECK(progress.due(108) == Kinds{1, 9});
  progress.note_answer(1, true, 108);
  CHECK(progress.due(5000) == Kinds{9});

  CHECK(read_progress_link(progress_link(progress)) == progress);
  Settings settings;
  settings.progress = progress;
  CHECK(read_settings(write_settings(settings)).progress == progress);
  ui::Progress older;
  older.note_answer(1, false, 90);
  older.note_answer(4, true, 90);
  older.join(progress);
  CHECK(older.due(5000) == Kinds{4, 9});
}

TEST_CASE("the map and the end of an exam say what comes again, and start it") {
  for (const int width : {1440, 390}) {
    Shown shown("quorum-loss", 0, width);
    shown.app.set_today(100);
    REQUIRE(shown.app.open_exam("practice-9-1-1"));
    shown.settle();
    shown.press("Answer: These quorums are unsafe");
    shown.press("Check");
    shown.press("Show results");
    CHECK(shown.find("Review: 1 topic is due for review") == nullptr);
    shown.app.set_today(101);
    shown.settle();
    CHECK(shown.find("Review: 1 topic is due for review") != nullptr);
    shown.press("Close");  // leads to the map
    shown.press("Review: 1 topic is due for review");
    CHECK(shown.find("Question 1 of 1") != nullptr);
    CHECK(shown.app.exam_screen().id().starts_with("practice-textbook-9-"));
  }
}

TEST_CASE("the lab finds a run in which there are two leaders, and opens it as a branch") {
  Shown shown("raft-one-entry", 0, 1440);
  SUBCASE("on one thread") {}
  SUBCASE("on three") { shown.app.platform().spread = spread_over(3); }
  shown.open_tool("Model checker");
  shown.press("Find a run in which there are two leaders");
  for (int i = 0; i < 1000 && shown.find("Open as a branch") == nullptr; ++i) shown.settle();
  shown.press("Open as a branch");
  int leaders = 0;
  for (const ServerView& server : shown.app.run()->observe({1, 1}).servers) leaders += server.leads ? 1 : 0;
  CHECK(leaders == 2);
  CHECK(shown.app.run()->branches().size() == 2);
}
