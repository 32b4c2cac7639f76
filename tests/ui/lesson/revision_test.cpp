// The revision routes of the course map, and the practice questions that follow a lesson.
#include "ui/screens/common/revision.h"

#include <set>
#include <string>

#include "base/text.h"
#include "exam/lesson_practice.h"
#include "scenarios/builtin.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_faults_of.h"

namespace paxoscope::ui::revision_test {

void skip_to_summary(Shown& shown) {
  LessonScreen& lesson = shown.app.lesson_screen();
  REQUIRE(lesson.in_front());
  REQUIRE(lesson.go_to(lesson.steps()));
  shown.settle();
  for (int screen = 0; screen < 12 && shown.find("Summary") == nullptr; ++screen) {
    if (shown.find("Show a solution") != nullptr) shown.press("Show a solution");
    shown.type(' ');
  }
  REQUIRE(shown.find("Summary") != nullptr);
}

TEST_CASE("revision: only the lessons on snapshots and sessions lack practice questions") {
  std::string without;
  for (const BuiltinScenario& entry : all_builtins())
    if (entry.minutes != 0 && exam::kinds_for_lesson(entry.id).empty()) without += concat(entry.id, " ");
  CHECK(without == "raft-log-full client-again byzantine-checkpoints ");
}

TEST_CASE("revision: every protocol that has lessons has a short route") {
  std::set<std::string> taught, revised;
  const auto family = [](std::string_view id) { return std::string(id.substr(0, id.find('-'))); };
  for (const BuiltinScenario& entry : all_builtins())
    if (entry.minutes != 0) taught.insert(family(entry.protocol));
  for (const RevisionRoute& route : revision_routes()) {
    unsigned minutes = 0;
    for (const std::string_view id : route.lessons) {
      const BuiltinScenario* lesson = find_builtin(id);
      REQUIRE_MESSAGE(lesson != nullptr, std::string(id));
      CHECK(lesson->minutes > 0);
      minutes += lesson->minutes;
      revised.insert(family(lesson->protocol));
    }
    CHECK(minutes <= 40);
    CHECK(exam::read_plan(exam::plan_id(exam::practice_for_lessons(route.lessons, UINT64_MAX))).has_value());
  }
  CHECK(revised == taught);
}

TEST_CASE("revision: a lesson ends with a link to its practice questions") {
  Shown shown("quorum-loss", 0, 1440);
  shown.open_course();
  shown.press("Leader election");
  skip_to_summary(shown);
  CHECK(shown.value("Practise this topic") == "Leader election · Uncommitted entries");
  shown.press("Practise this topic");
  REQUIRE(shown.app.exam_screen().in_front());
  CHECK(shown.app.exam_screen().plan().kinds == std::vector<uint32_t>{1, 2});
  CHECK(shown.app.exam_screen().plan().practice);
}

TEST_CASE("revision: a route leads from lesson to lesson and ends with practice, until it is deselected") {
  Shown shown("quorum-loss", 0, 1440);
  shown.open_course();
  shown.press("Revise VR");
  shown.press("1. Replicated state machines");
  for (const char* next : {"majorities-and-quorums", "vr-view-change"}) {
    skip_to_summary(shown);
    shown.press("Next lesson");
    CHECK(shown.app.lesson_screen().scenario().id == next);
  }
  skip_to_summary(shown);
  CHECK(layout_faults_of(shown, {}).empty());
  shown.press("Start practice");
  REQUIRE(shown.app.exam_screen().in_front());
  CHECK(shown.app.exam_screen().plan().kinds == std::vector<uint32_t>{19, 10, 9, 12});

  shown.press("Show: Course");
  CHECK(shown.value("2. Majorities and quorums") == "completed");
  shown.press("Revise VR");
  shown.press("Majorities and quorums");
  skip_to_summary(shown);
  shown.press("Next lesson");
  CHECK(shown.app.lesson_screen().scenario().id == "safety-liveness-flp");
}

TEST_CASE("layout: every revision route") {
  for (const auto& size : {std::pair{1440, 900}, std::pair{1280, 720}, std::pair{390, 844}}) {
    Shown shown("quorum-loss", 0, 1440);
    shown.open_course();
    shown.start(size.first, size.second);
    shown.settle();
    for (const RevisionRoute& route : revision_routes()) {
      shown.press(concat("Revise ", route.protocol));
      const std::string last = concat(route.lessons.size() + 1, ". Practice questions");
      REQUIRE(shown.find(last) != nullptr);
      shown.app.semantics().focus(shown.find(last)->id);
      shown.settle();
      CHECK(in_view(shown, last));
      const std::string faults = layout_faults_of(shown, {});
      CHECK_MESSAGE(faults.empty(), concat(route.protocol, " at ", size.first, "\n", faults));
    }
  }
}

}  // namespace paxoscope::ui::revision_test
