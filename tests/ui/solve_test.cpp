// The Solve screen: typing, revealing, links, runs, and the layout of every example and of the largest
// questions.
#include "solve/solve.h"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "base/text.h"
#include "solve/question_link.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/screens/solve/examples.h"

namespace paxoscope::ui::solve_test {

using solve::QuestionKind;

struct Solving : Shown {
  explicit Solving(int width = 1440, int height = 900) : Shown(App::Fixed(), width, height) {
    app.navigate_to(Section::solve);
    settle();
  }
  void open(const solve::Question& question) {
    REQUIRE(app.open_question(solve::question_link(question)));
    settle();
  }
  void enter(const std::string& text) {
    app.shown_solve_screen()->set_text(text);
    settle();
  }
  /// Returns the layout faults with no answer revealed, and after revealing each.
  std::string faults_while_revealing() {
    std::string faults = layout_faults_of(*this);
    while (beginning("Reveal: ") != "nothing") {
      press(beginning("Reveal: "));
      faults += layout_faults_of(*this);
    }
    return faults;
  }
};

TEST_CASE("solve: answers start hidden, and editing hides them again") {
  Solving shown;
  CHECK(shown.find("✓ 5 servers, terms 1 to 4, S5 is down") != nullptr);
  CHECK(shown.count("Reveal: ") == 3);
  CHECK(shown.app.semantics().text().find("4 votes") == std::string::npos);
  shown.press("Reveal: Who can win an election?");
  CHECK(shown.value("Who can win an election?") == "S3 or S4");
  CHECK(shown.app.semantics().text().find("4 votes") != std::string::npos);
  shown.enter("S1: 1\nS2: 1 1\nS3:");
  CHECK(shown.count("Reveal: ") == 3);
  CHECK(shown.value("S2") == "1 (index 1), 1 (index 2)");
}

TEST_CASE("solve: skipped text is listed, and a reading that differs from the text is shown") {
  Solving shown;
  CHECK(shown.find("Understood as") == nullptr);
  shown.enter("A, B: 1 2\nC: 1\nWho can win?");
  CHECK(shown.value("Understood as") == "A: 1 2; B: 1 2; C: 1");
  CHECK(shown.find("Skipped on line 3: Who can win?") != nullptr);
  CHECK(layout_faults_of(shown) == "");
}

TEST_CASE("solve: an error names its line, and an example does not destroy the user's text") {
  Solving shown;
  shown.enter("S1: 1\nS2: 1 what");
  CHECK(shown.beginning("Line 2: ") != "nothing");
  CHECK(shown.count("Reveal: ") == 0);
  shown.press("Raft Figure 8");
  shown.press("History");
  shown.press("Logs");
  shown.press("Back to my text");
  CHECK(shown.app.shown_solve_screen()->question().text == "S1: 1\nS2: 1 what");
}

TEST_CASE("solve: a question from a link or a reload survives an example, with its protocol") {
  Solving shown;
  shown.open({QuestionKind::logs, "A: 1 - 1\nB: 1\nC: 1", "multipaxos"});
  shown.press("Raft Figure 8");
  shown.press("Back to my text");
  CHECK(shown.app.shown_solve_screen()->question().text == "A: 1 - 1\nB: 1\nC: 1");
  CHECK(shown.app.shown_solve_screen()->question().protocol == "multipaxos");
}

TEST_CASE("solve: the native window edits the text itself") {
  Solving shown;
  shown.enter("");
  shown.press("Your question");
  for (const char character : std::string("S1: 1 t2")) shown.type(character);
  CHECK(shown.value("S1") == "1 (index 1), 2 (index 2)");
}

TEST_CASE("solve: a run opens in the lab at empty servers, and Solve keeps its answers") {
  Solving shown;
  shown.press("Reveal: Can this state occur?");
  shown.press(shown.beginning("Show a run: "));
  REQUIRE(shown.app.shown_solve_screen() == nullptr);
  const auto length_of_first_log = [&] { return shown.app.run()->observe({}).servers[0].log_length; };
  CHECK(shown.app.playing());
  CHECK(shown.value("Notice") == "Choose Solve to return to your question.");
  // Later events lose messages at this same moment. Playing must not draw their crosses yet.
  const int while_playing = shown.drawn(ink.danger);
  shown.app.play(false);
  shown.settle();
  CHECK(shown.drawn(ink.danger) == while_playing);
  shown.app.play(true);
  CHECK(length_of_first_log() == 0);
  for (int frame = 0; frame < 500 && shown.app.playing(); ++frame) shown.app.frame(shown.now += 0.1);
  CHECK_FALSE(shown.app.playing());
  CHECK(length_of_first_log() == 6);
  shown.press("Show: Solve");
  CHECK(shown.value("Can this state occur?") == "Yes");
}

TEST_CASE("solve: selecting events changes the comparison and the cut") {
  Solving shown;
  shown.open({QuestionKind::clocks, "P1: a b\nP2: c d\nb -> c"});
  shown.press("Event d");
  shown.press("Event a");
  shown.press("Event d");
  shown.press("Reveal: Did a happen before d?");
  CHECK(shown.value("Did a happen before d?") == "Yes");
  shown.open({QuestionKind::clocks, "P1: a b\nP2: c d\nb -> c\ncut a c"});
  shown.press(shown.beginning("Reveal: Is the cut"));
  CHECK(shown.value(shown.beginning("Is the cut")) == "No");
  shown.press("Event b");
  CHECK(shown.value(shown.beginning("Is the cut")) == "Yes");
}

TEST_CASE("solve: a link carries the question, and one that was cut off is refused") {
  const solve::Question question{QuestionKind::logs, "S₁: 1 2\nS₂: 1", "vr"};
  const std::string link = solve::question_link(question);
  const solve::Question read = required(solve::read_question_link("https://example.org/" + link));
  CHECK(read.text == question.text);
  CHECK(read.protocol == "vr");
  for (size_t length = link.rfind('/'); length < link.size(); ++length)
    CHECK_FALSE(solve::read_question_link(link.substr(0, length)));
  CHECK_FALSE(solve::read_question_link("#solve/logs.pbft"));
  CHECK_FALSE(solve::read_question_link("#solve/graphs"));
  CHECK(required(solve::read_question_link("#solve/clocks")).kind == QuestionKind::clocks);
}

TEST_CASE("solve: the search leads to it") {
  for (const char* query : {"enter logs", "solve an exam question", "vector clock calculator"}) {
    Solving shown;
    shown.press("Show: Course");
    for (const char character : concat("/", query)) shown.type(character);
    ImGuiIO& io = ImGui::GetIO();
    for (const bool is_down : {true, false}) {
      io.AddKeyEvent(ImGuiKey_Enter, is_down);
      shown.app.frame(shown.now += 0.02);
    }
    CHECK_MESSAGE(shown.app.shown_solve_screen() != nullptr, std::string(query));
  }
}

std::vector<solve::Question> largest_questions() {
  std::string logs, acceptors, history, clocks, messages;
  for (int row = 1; row <= 9; ++row) {
    logs += concat("Machine", row, ":");
    for (int index = 0; index < 55 + row; ++index) logs += concat(" ", 990 + index / 9);
    logs += "\n";
    acceptors += concat("A", row, ": promised 999 accepted ", 100 * row, " a-rather-long-value\n");
    clocks += concat("P", row, ":");
    for (int i = 0; i < 6; ++i) {
      history += concat("P", row, i % 2 == 0 ? ": write(x," : ": read(x,", i + row % 2, ") ", 10 * i + row,
                        "-", 10 * i + row + 3, "\n");
      clocks += concat(" e", row, i);
    }
    clocks += "\n";
    if (row > 1) messages += concat("e", row - 1, "3 -> e", row, "2\n");
  }
  return {{QuestionKind::logs, logs},
          {QuestionKind::paxos, acceptors},
          {QuestionKind::history, history},
          {QuestionKind::clocks, clocks + messages}};
}

TEST_CASE("layout: Solve") {
  std::vector<solve::Question> questions = largest_questions();
  for (size_t kind = 0; kind < std::size(kQuestionTabs); ++kind)
    for (const QuestionExample& example : kQuestionTabs[kind].examples)
      questions.push_back({static_cast<QuestionKind>(kind), example.text});
  for (const ImVec2 size : {ImVec2{1440, 900}, {1280, 720}, {390, 844}, {390, 2400}}) {
    Solving shown(static_cast<int>(size.x), static_cast<int>(size.y));
    for (const solve::Question& question : questions) {
      shown.open(question);
      CHECK_MESSAGE(shown.count("Reveal: ") >= 3, question.text);
      const std::string faults = shown.faults_while_revealing();
      CHECK_MESSAGE(faults.empty(),
                    concat(question.text.substr(0, 60), " at ", static_cast<int>(size.x), "\n", faults));
    }
  }
}

}  // namespace paxoscope::ui::solve_test
