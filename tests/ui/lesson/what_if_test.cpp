// "What if…" in a lecture, through its buttons and keys, and a lecture's answers beside their questions.
#include <doctest/doctest.h>

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "tests/effort.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::what_if_test {
namespace {

struct Lecturer : Shown {
  Lecturer(std::string_view id, size_t step, int width = 1280, int height = 720)
      : Shown(App::Fixed(), width, height) {
    open(id, step);
  }

  void open(std::string_view id, size_t step) {
    const BuiltinScenario* lesson = find_builtin(id);
    REQUIRE(lesson != nullptr);
    app.open(required(Run::create(required(load_scenario({lesson->toml, lesson->size}, lesson->id)), {})));
    app.lesson_screen().go_to(step);
    app.lesson_screen().set_lecture(true);
    settle();
  }
  void press_all(std::initializer_list<std::string_view> labels) {
    for (const std::string_view label : labels) press(label);
  }
  std::string headline() {
    const std::vector<SemanticItem>& items = app.semantics().items();
    return label_of(app.semantics(), items.front());
  }
  /// Returns everything in the accessibility tree.
  std::string read() { return app.semantics().text(); }
  bool in_what_if() { return app.lesson_screen().in_what_if(); }
  std::vector<Rect> clusters() {
    std::vector<Rect> places;
    for (const LayoutBox& box : record_frame(*this))
      if (box.kind == LayoutBox::Kind::cluster) places.push_back(box.rect);
    return places;
  }
};

}  // namespace

TEST_CASE("what if: the verdict follows the lecturer's faults, and names the reason for a stall") {
  Lecturer lecturer("raft-one-entry", 1);
  lecturer.press("What if…");
  CHECK(lecturer.value("Verdict on progress").starts_with("Available"));
  lecturer.press_all({"Crash", "Server B", "Crash", "Server C"});
  CHECK(lecturer.value("Verdict on progress").starts_with("Stuck"));
  CHECK(lecturer.beginning("No server reaches a quorum.") != "nothing");
}

TEST_CASE("what if: the buttons elect another leader, and return to the same slide") {
  Lecturer lecturer("raft-one-entry", 1);
  const std::string slide = lecturer.read();
  const uint64_t hash = lecturer.app.run()->state_hash();
  lecturer.press("What if…");
  CHECK(lecturer.beginning("Script paused at step 1: ") != "nothing");
  CHECK(lecturer.value("Heal") == "unavailable");
  click_item(lecturer, "Crash");
  click_item(lecturer, "Server A");
  CHECK(lecturer.headline() == "Server A crashes");
  lecturer.press_all({"Time out", "Server C", "Step", "Step"});
  CHECK(lecturer.value("Server C") == "leader, term 2");
  CHECK(lecturer.app.semantics().live().starts_with(lecturer.headline()));

  lecturer.press_all({"Restart", "Server A", "Partition", "Server A", "Server B", "Server C"});
  CHECK(lecturer.find("Apply the partition") == nullptr);
  lecturer.press_all({"Server C", "Apply the partition", "Heal", "Propose", "Server C"});
  CHECK(lecturer.value("Your changes") ==
        "Crash A, time out C, restart A, cut off A and B, heal, propose x=1 at C");
  lecturer.press("Play");
  for (int i = 0; i < 60 && lecturer.find("Pause") != nullptr; ++i) lecturer.app.frame(lecturer.now += 2);
  CHECK(lecturer.find("Nothing more happens until you change something.") != nullptr);
  CHECK(lecturer.value("C's log").ends_with("x=1, term 2, committed"));

  lecturer.press("Back to step 1");
  CHECK(lecturer.app.lesson_screen().lecture());
  CHECK(lecturer.read() == slide);
  CHECK(lecturer.app.run()->state_hash() == hash);
}

TEST_CASE("what if: keys act, a clicker steps, and Esc closes one thing at a time") {
  Lecturer lecturer("raft-one-entry", 1);
  type_text(lecturer, "wcava");
  CHECK(lecturer.find("That is not possible: server A is down.") != nullptr);
  type_text(lecturer, "e3");
  const std::string candidacy = lecturer.headline();
  press_key(lecturer, ImGuiKey_PageDown);
  lecturer.type(' ');
  CHECK(lecturer.value("Server C") == "leader, term 2");
  press_key(lecturer, ImGuiKey_PageUp);
  press_key(lecturer, ImGuiKey_LeftArrow);
  CHECK(lecturer.headline() == candidacy);
  press_key(lecturer, ImGuiKey_PageUp);
  CHECK(lecturer.value("Your changes") == "Crash A");

  lecturer.type('c');
  REQUIRE(lecturer.find_control("Server B") != nullptr);
  press_key(lecturer, ImGuiKey_Escape);
  CHECK(lecturer.find_control("Server B") == nullptr);
  CHECK(lecturer.in_what_if());
  press_key(lecturer, ImGuiKey_Escape);
  CHECK_FALSE(lecturer.in_what_if());
  CHECK(lecturer.app.lesson_screen().step() == 0);
  type_text(lecturer, "ww");
  CHECK_FALSE(lecturer.in_what_if());
  CHECK(lecturer.app.lesson_screen().lecture());
  press_key(lecturer, ImGuiKey_Escape);
  CHECK_FALSE(lecturer.app.lesson_screen().lecture());
}

TEST_CASE("what if: an open question keeps its votes and its answer") {
  Lecturer lecturer("raft-one-entry", 3);
  lecturer.type('2');
  const std::string slide = lecturer.read(), memo = lecturer.app.lesson_screen().memo();
  type_text(lecturer, "w2@");
  CHECK(
      lecturer.find("Script paused at step 3: Whose replies does A need before it can answer the client?") !=
      nullptr);
  for (const char* telling : {"majority", "Only B", "committed"})
    CHECK(lecturer.read().find(telling) == std::string::npos);
  type_text(lecturer, "   w");
  CHECK(lecturer.read() == slide);
  CHECK(lecturer.app.lesson_screen().memo() == memo);
}

TEST_CASE("what if: an action applies to both sides of a comparison") {
  Lecturer lecturer("raft-one-way", 1);
  lecturer.press_all({"What if…", "Crash", "Right: Server B"});
  CHECK(lecturer.value("Left: Server B").starts_with("down"));
  CHECK(lecturer.value("Right: Server B").starts_with("down"));
}

TEST_CASE("what if: the clusters stay where the lesson has them") {
  for (const char* id : {"raft-one-entry", "raft-return", "omni-links-fail", "omni-shadow-log"}) {
    INFO(std::string(id));
    Lecturer lecturer(id, 1);
    const std::vector<Rect> in_lesson = lecturer.clusters();
    lecturer.type('w');
    const std::vector<Rect> in_what_if = lecturer.clusters();
    REQUIRE_FALSE(in_lesson.empty());
    REQUIRE(in_what_if.size() == in_lesson.size());
    for (size_t i = 0; i < in_lesson.size(); ++i) {
      CHECK(distance(in_lesson[i].min, in_what_if[i].min) <= 2);
      CHECK(distance(in_lesson[i].max, in_what_if[i].max) <= 2);
    }
  }
}

TEST_CASE("a lecture's comparison keeps two large clusters in place through its questions and answers") {
  for (const char* id : {"byzantine-quorums", "cap-theorem", "client-no-answer", "cloudflare-outage",
                         "omni-behind", "omni-links-fail", "paxos-figure-8", "raft-one-way", "raft-return",
                         "raft-timing", "three-phase-commit", "two-phase-commit"}) {
    Lecturer lecturer(id, 1);
    const std::vector<Rect> first = lecturer.clusters();
    INFO(std::string(id));
    REQUIRE(first.size() == 2);
    CHECK(first[0].height() >= 420);
    for (int slide = 0; slide < 20 && lecturer.clusters().size() == 2; ++slide) {
      INFO(lecturer.headline());
      CHECK(lecturer.clusters() == first);
      press_key(lecturer, ImGuiKey_PageDown);
    }
  }
}

TEST_CASE("what if: the slide keeps the step's certificates, and says who still lies") {
  Lecturer lecturer("byzantine-traitor", 4);
  lecturer.type('w');
  CHECK(lecturer.read().find("keeps withholding messages.") != std::string::npos);
  CHECK(lecturer.value("B's log").find("signed by") != std::string::npos);
}

TEST_CASE("what if: the slide keeps the step's clocks, and they follow the lecturer's events") {
  Lecturer lecturer("vector-clocks", 2);
  lecturer.type('w');
  CHECK(lecturer.value("Event B4").find("timestamp [1,4,1]") != std::string::npos);
  CHECK(lecturer.find("Event B5") == nullptr);
  type_text(lecturer, "vb");
  CHECK(lecturer.value("Event B5").find("timestamp [1,5,1]") != std::string::npos);
}

TEST_CASE("what if: the slide keeps a history's finished operations") {
  Lecturer lecturer("sequential-consistency", 3);
  const auto count_operations = [&] {
    const std::string text = lecturer.read();
    size_t count = 0;
    for (size_t at = 0; (at = text.find("invoked at", at + 1)) != std::string::npos;) ++count;
    return count;
  };
  const size_t on_slide = count_operations();
  REQUIRE(on_slide > 1);
  lecturer.type('w');
  CHECK(count_operations() == on_slide);
}

TEST_CASE("what if: a server can be clicked even if the step's view fills the slide") {
  for (const char* id : {"omni-shadow-log", "members-replace", "omni-election", "failure-detectors"}) {
    CAPTURE(id);
    Lecturer lecturer(id, 2);
    lecturer.press_all({"What if…", "Crash"});
    click_item(lecturer, "Server B");
    CHECK(lecturer.value("Your changes") == "Crash B");
  }
}

TEST_CASE("what if: Propose writes to the register that the slide shows") {
  Lecturer lecturer("register-two-readers", 2);
  type_text(lecturer, "wvb");
  CHECK(lecturer.value("Your changes") == "Propose x=3 at B");
}

TEST_CASE("what if: the layout is sound at three sizes") {
  // A comparison, seven servers, one value, registers, signed messages, a transaction and two views.
  std::vector<std::string_view> lessons = {
      "raft-one-way",     "raft-figure-7",    "paxos-second-proposer", "register-two-readers",
      "byzantine-commit", "two-phase-commit", "vector-clocks",         "omni-shadow-log"};
  std::vector<size_t> steps = {2};
  if (effort(1, 0, 0) != 0) {
    steps.push_back(4);
    lessons.clear();
    for (const BuiltinScenario& builtin : all_builtins())
      if (builtin.minutes != 0) lessons.emplace_back(builtin.id);
  }
  for (const auto& [width, height] : {std::pair(1280, 720), std::pair(1440, 900), std::pair(390, 844)}) {
    Lecturer lecturer("raft-one-entry", 1, width, height);
    build_fonts();  // A lecture has its own scale, and the platform rebuilds the fonts for it.
    for (const std::string_view id : lessons) {
      for (const size_t step : steps) {
        lecturer.open(id, step);
        for (const char* keys : {"w", "ca", "vb", "  ", "xc"}) {
          type_text(lecturer, keys);
          REQUIRE(lecturer.in_what_if());
          const std::string faults = layout_faults_of(lecturer, {width < 600 ? 240.0f : 380.0f, 11});
          const std::string where = concat(id, ", step ", step, ", at ", width, " after '", keys, "'\n");
          CHECK_MESSAGE(faults.empty(), where, faults);
        }
      }
    }
  }
}

TEST_CASE("a lecture continues after a visit to the lab, but not into a lesson that is chosen there") {
  Lecturer lecturer("raft-one-entry", 2);
  lecturer.type('j');
  CHECK_FALSE(lecturer.app.presenting());
  lecturer.press("Back to the lesson");
  CHECK(lecturer.app.lesson_screen().lecture());
  lecturer.type('j');
  lecturer.open_course();
  lecturer.press("Leader election");
  CHECK(lecturer.app.lesson_screen().in_front());
  CHECK_FALSE(lecturer.app.presenting());
}

TEST_CASE("a lecture reveals each answer under its question, even if the next step asks another") {
  for (const auto& [id, step] : {std::pair("raft-one-entry", 3U), std::pair("raft-figure-7", 1U)}) {
    Lecturer lecturer(id, step);
    const std::string question = lecturer.headline();
    REQUIRE(question.ends_with('?'));
    CHECK(lecturer.read().find("correct") == std::string::npos);
    press_key(lecturer, ImGuiKey_PageDown);
    CHECK(lecturer.headline() == question);
    CHECK(lecturer.read().find("correct") != std::string::npos);
    press_key(lecturer, ImGuiKey_PageDown);
    CHECK(lecturer.headline() != question);
  }
}

}  // namespace paxoscope::ui::what_if_test
