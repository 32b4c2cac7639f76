// Making a lesson by hand, click by click; and going through it on a phone.
#include <doctest/doctest.h>

#include <string>

#include "engine/file/writer.h"
#include "tests/ui/shown.h"
#include "ui/views/timeline/quiet.h"

namespace paxoscope::ui {
namespace {

/// Somebody who makes a lesson in the empty lab.
struct Author : Shown {
  std::string shared;  ///< the lesson's text, as it went into the link

  explicit Author(const char* id = "empty-lab", int steps = 0) : Shown(id, steps, 1440) {
    app.platform().share = [this](const ShareRequest& request) {
      if (request.kind == ShareKind::lesson_link || request.kind == ShareKind::scenario_file) shared = request.text;
    };
    choose("Create a lesson from this run");
  }
  void write(const std::string& place, const std::string& words) {
    press(place);
    for (const char letter : words) {
      ImGui::GetIO().AddInputCharacter(static_cast<unsigned>(letter));
      app.frame(now += 0.02);
    }
    // A press beside it ends typing.
    ImGui::GetIO().MousePos = {1420, 645};
    ImGui::GetIO().MouseDown[0] = true;
    app.frame(now += 0.02);
    ImGui::GetIO().MouseDown[0] = false;
    settle();
    CHECK(value(place) == words);
  }
  void say(const std::string& title, const std::string& sentence) {
    press("Add a step");
    write(beginning("Title of step "), title);
    write(beginning("Text of step "), sentence);
  }
  /// Takes hold of what has this name and lets go where the other one is.
  void drag(std::string_view name, std::string_view to) {
    point(name);
    ImGui::GetIO().MouseDown[0] = true;
    settle();
    point(to);
    ImGui::GetIO().MouseDown[0] = false;
    settle();
  }
  void share() {
    press("Share the lesson");
    press("Copy a link for students");
  }
  void steps(int count) {
    for (int i = 0; i < count; ++i) press("Step");
  }
  void use(const std::string& tool, const std::string& on) {
    press(tool);
    press(on);
  }
};

/// Returns what was shared.
std::string make_lesson() {
  Author author;
  author.write("Lesson title", "The leader stops");
  author.press("Run to the next committed entry");
  author.say("A leads", "A leads term 1.");
  author.use("Cut a link", "Link A\u2013C");
  author.use("Propose", "Server A");
  author.say("C is cut off", "A client asks A for x=1, and C cannot be reached.");
  author.press("Run to the next committed entry");
  author.say("Done", "A and B have x=1.");
  author.use("Crash", "Server A");
  author.say("A stops", "Nobody leads now.");
  author.write("Question", "Who can win the next election?");
  author.press("Let the run decide");
  author.write("Answer 1", "Only B");
  author.press("Condition for answer 1");
  author.press("only B can win an election");
  author.write("Answer 2", "Only C");
  author.press("Condition for answer 2");
  author.press("only C can win an election");
  CHECK(author.find("Answer 1 is not checked yet") != nullptr);
  author.use("Time out", "Server B");
  author.say("B asks", "B asks C for its vote.");
  author.steps(3);
  CHECK(author.app.run()->observe({1, 1}).servers[1].role == Role::leader);
  author.say("B leads", "B has x=1 and leads term 2.");
  author.press("Step 4");
  CHECK(author.find("Answer 1 is correct") != nullptr);
  CHECK(author.find("Answer 2 is wrong") != nullptr);

  author.press("Try it");
  REQUIRE(author.app.lesson_screen().in_front());
  CHECK(author.find("A leads") != nullptr);
  author.press("Back to the editor");
  CHECK(author.find("Try it") != nullptr);
  author.share();
  return author.shared;
}

TEST_CASE("a lesson of six steps with a question is made by hand, shared, and gone through on a phone") {
  const std::string shared = make_lesson();  // one ImGui context after the other
  REQUIRE(!shared.empty());
  Shown phone(App::Fixed(), 390, 844);
  const auto scenario = load_scenario(shared, "");
  REQUIRE_MESSAGE(scenario.has_value(), scenario.error().text);
  phone.app.open(std::move(*Run::create(*scenario, {})));
  phone.settle();
  const char* titles[] = {"A leads", "C is cut off", "Done", "A stops", "B asks", "B leads"};
  for (int step = 0; step < 6; ++step) {
    CAPTURE(step);
    CHECK(phone.find(titles[step]) != nullptr);
    if (step == 3) {
      phone.press("Answer: Only C");
      CHECK(phone.value("You said: Only C") == "incorrect");
    } else if (step < 5) {
      phone.press("Next");
    }
  }
}

TEST_CASE("the summary that an author types is saved without its blank lines") {
  Author author;
  author.say("A leads", "A leads term 1.");
  author.press("Edit the summary");
  CHECK(author.find("Why the solution works") == nullptr);  // this lesson has no task
  author.write("Summary line 1", "One leader per term.");
  author.write("Summary line 3", "Majorities overlap.");
  author.share();
  const auto scenario = load_scenario(author.shared, "");
  REQUIRE(scenario.has_value());
  CHECK(scenario->lesson->summary == std::vector<std::string>{"One leader per term.", "Majorities overlap."});
}

TEST_CASE("an author edits the text of a solved task") {
  Author author("raft-leader-gone", 2);
  author.press("Edit the summary");
  CHECK(author.value("Summary line 3").ends_with("(Leader Completeness)."));
  const std::string before = author.value("Why the solution works");
  author.press("Why the solution works");
  author.type('!');
  const std::string after = author.value("Why the solution works");
  CHECK(after != before);
  author.share();
  const auto scenario = load_scenario(author.shared, "");
  REQUIRE(scenario.has_value());
  REQUIRE(scenario->lesson->task.has_value());
  CHECK(scenario->lesson->task->solved == after);
}

TEST_CASE("a card's diamond is dragged to another moment, and its words go along") {
  Author author;
  author.press("Run to the next committed entry");
  author.say("A leads", "A leads term 1.");
  author.press("Propose");
  author.press("Server A");
  author.press("Run to the next committed entry");
  author.press("Add a step");
  author.press("Jump to start");
  author.press("Add a step");
  CHECK(author.value("Step 2") == "A leads");
  const std::string before = author.value("Position of step 2"), first = author.value("Position of step 1");
  author.press("Step 1");
  author.press("Remove step 1");
  author.drag("Position of step 1", "Timeline row for server A");  // to the left edge
  CHECK(author.value("Step 1") == "A leads");
  CHECK(author.value("Position of step 1") == first);
  CHECK(first != before);
}

TEST_CASE("Ctrl Enter leads to the next card, also while something is typed") {
  Author author;
  author.press("Run to the next committed entry");
  author.press("Add a step");
  author.press("Propose");
  author.press("Server A");
  author.press("Add a step");
  author.press("Step 1");
  CHECK(author.find("Title of step 1") != nullptr);
  author.press("Title of step 1");
  ImGuiIO& io = ImGui::GetIO();
  io.AddKeyEvent(ImGuiMod_Ctrl, true);
  io.AddKeyEvent(ImGuiKey_Enter, true);
  author.settle();
  io.AddKeyEvent(ImGuiKey_Enter, false);
  io.AddKeyEvent(ImGuiMod_Ctrl, false);
  author.settle();
  CHECK(author.find("Title of step 2") != nullptr);
}

TEST_CASE("a timeline folds what is quiet, but for heartbeats, and leaves the moments that are told") {
  Timeline timeline;
  const auto message = [&](TimeUs sent_us, MessageFamily family) {
    ArrowRecord& arrow = timeline.arrows.emplace_back();
    arrow.sent_us = sent_us;
    arrow.end_us = sent_us + 10'000;
    arrow.family = family;
  };
  message(0, MessageFamily::request);
  message(300'000, MessageFamily::heartbeat);
  message(700'000, MessageFamily::request);
  timeline.last_time_us = 710'000;
  const Folds all = quiet_stretches(timeline, {});
  REQUIRE(all.size() == 1);
  CHECK(all[0].from_us == 15'000);
  CHECK(all[0].to_us == 695'000);
  const Folds told = quiet_stretches(timeline, {400'000});
  REQUIRE(told.size() == 2);
  CHECK(told[0].to_us == 395'000);
  CHECK(told[1].from_us == 405'000);
}

}  // namespace
}  // namespace paxoscope::ui
