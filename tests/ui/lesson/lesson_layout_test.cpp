// Every screen of every lesson has room for its text.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui {
namespace {

struct LessonViewport {
  int width;
  int height;
  bool lecture;
};

bool items_overlap(const SemanticItem& a, const SemanticItem& b) {
  constexpr int kRounding = 2;
  return std::min(a.x + a.width, b.x + b.width) - std::max(a.x, b.x) > kRounding &&
         std::min(a.y + a.height, b.y + b.height) - std::max(a.y, b.y) > kRounding;
}

bool circles_overlap(const SemanticItem& a, const SemanticItem& b) {
  const double distance =
      std::hypot(a.x + a.width / 2.0 - b.x - b.width / 2.0, a.y + a.height / 2.0 - b.y - b.height / 2.0);
  return distance + 2 < (a.width + b.width) / 2.0;
}

/// Returns a line for each pair of texts, servers, logs and buttons that overlap.
std::string overlapping_items(const Semantics& semantics) {
  std::vector<SemanticItem> items;
  for (const SemanticItem& item : semantics.items()) {
    const std::string label = label_of(semantics, item);
    // Glossary words lie within their sentence; links, messages and clients may cross each other.
    const bool message = label.size() > 12 && label.compare(label.size() - 12, 6, " from ") == 0;
    const auto has = [&](const char* part) { return label.find(part) != std::string::npos; };
    if (!message && !has("Definition of ") && !has("Link ") && !has("Client at ")) items.push_back(item);
  }
  std::string overlaps;
  for (size_t i = 0; i < items.size(); ++i)
    for (size_t j = 0; j < i; ++j) {
      const std::string first = label_of(semantics, items[j]), second = label_of(semantics, items[i]);
      // A server in a task can be the head of its own log's row.
      const bool same_row =
          first.starts_with("Server ") && second.ends_with("'s log") && first.back() == second.front();
      const auto is_server = [](const std::string& label) {
        return label.size() >= 8 && label.compare(label.size() - 8, 7, "Server ") == 0;
      };
      const auto overlap = is_server(first) && is_server(second) ? circles_overlap : items_overlap;
      if (!same_row && overlap(items[i], items[j]))
        overlaps += concat(first.substr(0, 30), " / ", second.substr(0, 30), "\n");
    }
  return overlaps;
}

/// Goes through a lesson and its task, always choosing the first answer, and checks each screen.
void check_lesson_layout(Shown& shown, bool lecture) {
  const auto check = [&](int screen) {
    CAPTURE(screen);
    CHECK(overlapping_items(shown.app.semantics()) == "");
  };
  const auto solve_task = [&](int screen) {
    shown.press("Show a solution");
    check(screen);
    shown.press("Back to the lesson");
  };
  constexpr int kMaxScreens = 40;
  int screen = 0;
  for (; screen < kMaxScreens && shown.find("Summary") == nullptr; ++screen) {
    check(screen);
    const std::string answer = shown.beginning("Answer: ");
    const bool open = shown.find("Show what happens") != nullptr || shown.find("Show the answer") != nullptr;
    if (shown.find("Show a solution") != nullptr) {
      solve_task(screen);
    } else if (open && !lecture && answer != "nothing") {
      shown.press(answer);
    } else {
      shown.type(' ');
    }
  }
  REQUIRE(screen < kMaxScreens);
  check(screen);
  if (shown.find("Your turn") == nullptr) return;
  shown.press("Your turn");
  check(screen + 1);
  if (shown.find("Show a solution") != nullptr) solve_task(screen + 2);
}

TEST_CASE("nothing overlaps on any screen of any lesson") {
  size_t count = 0;
  const BuiltinScenario* all = builtin_scenarios(&count);
  for (const LessonViewport view : {LessonViewport{1440, 900, false}, LessonViewport{1280, 720, false},
                                    LessonViewport{1280, 720, true}, LessonViewport{390, 844, false}}) {
    Shown shown(App::Fixed(), view.width, view.height);
    for (size_t i = 0; i < count; ++i) {
      if (all[i].minutes == 0) continue;
      INFO(concat(all[i].id, " at ", view.width, view.lecture ? " in a lecture" : ""));
      const auto scenario = load_scenario({all[i].toml, all[i].size}, all[i].id);
      REQUIRE(scenario.has_value());
      auto run = Run::create(*scenario, {});
      REQUIRE(run.has_value());
      shown.app.open(std::move(*run));
      shown.settle();
      if (view.lecture && !shown.app.lesson_screen().lecture()) shown.type('q');
      check_lesson_layout(shown, view.lecture);
    }
  }
}

}  // namespace
}  // namespace paxoscope::ui
