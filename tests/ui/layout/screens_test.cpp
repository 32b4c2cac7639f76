// The layout test: no screen of any lesson, and no panel of the lab, clips text, overlaps labels or controls,
// or squeezes the cluster.
#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "tests/required.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/cluster_view.h"

namespace paxoscope::ui::screens_test {

struct Viewport {
  int width;
  int height;
  bool lecture;
  ClusterMinimum lesson_cluster;
  ClusterMinimum compared_cluster;  ///< Each of the two clusters in a lesson that compares runs.
};

constexpr Viewport kViewports[] = {{1440, 900, false, {240, 24}, {240, 24}},
                                   {1366, 768, false, {240, 24}, {240, 24}},
                                   {1280, 720, true, {340, 28}, {400, 40}},
                                   {390, 844, false, {170, 16}, {150, 16}}};

constexpr ClusterMinimum kLabCluster{240, 12};
constexpr ClusterMinimum kPresenterCluster{440, 26};  ///< Six or seven servers have the smallest discs.

StepView first_step_view(Shown& shown) {
  const std::vector<LessonStep> steps = shown.app.run()->lesson();
  return steps.empty() ? StepView::logs : steps.front().focus.view;
}

size_t count_clusters(const std::vector<LayoutBox>& boxes) {
  const auto is_cluster = [](const LayoutBox& box) { return box.kind == LayoutBox::Kind::cluster; };
  return static_cast<size_t>(std::count_if(boxes.begin(), boxes.end(), is_cluster));
}

/// Goes through a lesson and its task, always choosing the first answer, and calls `check` on each screen.
void walk_lesson(Shown& shown, bool lecture, const std::function<void(int)>& check) {
  constexpr int kMaxScreens = 60;
  int screen = 0;
  const auto solve_task = [&] {
    shown.press("Show a solution");
    check(++screen);
    shown.press("Back to the lesson");
  };
  for (; screen < kMaxScreens && shown.find("Summary") == nullptr; ++screen) {
    check(screen);
    const std::string answer = shown.beginning("Answer: ");
    const bool open = shown.find("Show what happens") != nullptr || shown.find("Show the answer") != nullptr;
    if (shown.find("Show a solution") != nullptr) {
      solve_task();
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
  check(++screen);
  if (shown.find("Show a solution") != nullptr) solve_task();
}

void open_lesson(Shown& shown, const BuiltinScenario& lesson, bool lecture) {
  const Scenario scenario = required(load_scenario({lesson.toml, lesson.size}, lesson.id));
  shown.app.open(required(Run::create(scenario, {})));
  shown.settle();
  if (lecture && !shown.app.lesson_screen().lecture()) shown.type('q');
  if (fonts_scale() == scale()) return;
  build_fonts();  // A lecture has its own scale, and the platform rebuilds the fonts for it.
  shown.refresh();
}

/// Runs `check` in one subcase for each viewport, named by its width.
void for_each_viewport(const std::function<void(const Viewport&)>& check) {
  for (const Viewport& view : kViewports) {
    SUBCASE(std::to_string(view.width).c_str()) {
      check(view);
    }
  }
}

TEST_CASE("layout: every screen of every lesson") {
  for_each_viewport([&](const Viewport& view) {
    Shown shown(App::Fixed(), view.width, view.height);
    for (const BuiltinScenario& builtin : all_builtins()) {
      if (builtin.minutes == 0) continue;
      open_lesson(shown, builtin, view.lecture);
      const StepView first_view = first_step_view(shown);
      size_t clusters = 0;
      walk_lesson(shown, view.lecture, [&](int screen) {
        const std::vector<LayoutBox> boxes = record_frame(shown);
        clusters += count_clusters(boxes);
        const ClusterMinimum& minimum =
            count_clusters(boxes) > 1 ? view.compared_cluster : view.lesson_cluster;
        const std::string faults = layout_faults(boxes, shown.app.semantics(), minimum);
        CHECK_MESSAGE(faults.empty(),
                      concat(builtin.id, " at ", view.width, ", screen ", screen, "\n", faults));
      });
      // In a lecture and on a phone, a view that is shown from the first step may take the cluster's
      // place.
      const bool may_replace_cluster = (view.lecture || view.width < 600) && first_view != StepView::logs;
      CHECK_MESSAGE((clusters > 0 || may_replace_cluster), concat(builtin.id, " at ", view.width));
    }
  });
}

struct LabMoment {
  const char* scenario;
  int steps;
};

/// These cover each kind of server state, reconfiguration, snapshots, seven servers and a violated invariant.
constexpr LabMoment kLabMoments[] = {{"quorum-loss", 4},   {"replace-one", 4},        {"figure-7", 5},
                                     {"raft-snapshot", 6}, {"register-inversion", 6}, {"paxos-roles", 4}};

TEST_CASE("layout: scripted moments in the lab, with the tools that differ by protocol") {
  for (const Viewport& view : kViewports) {
    Shown shown(App::Fixed(), view.width, view.height);
    for (const LabMoment& moment : kLabMoments) {
      const auto check = [&](const char* what, const ClusterMinimum& minimum) {
        const std::vector<LayoutBox> boxes = record_frame(shown);
        const std::string faults = layout_faults(boxes, shown.app.semantics(), minimum);
        CHECK_MESSAGE(faults.empty(), concat(moment.scenario, " at ", view.width, ", ", what, "\n", faults));
      };
      REQUIRE(shown.app.load_scenario_by_id(moment.scenario));
      shown.settle();
      for (int step = 0; step < moment.steps; ++step) shown.type('n');
      check("at first", kLabCluster);
      for (const char* tool : {"State", "Algorithm", "Setup", "History"}) {
        shown.open_tool(tool);
        check(tool, kLabCluster);
      }
      if (!view.lecture) continue;
      shown.type('q');
      check("presenter mode", kPresenterCluster);
      shown.press("Show the panel");
      check("presenter mode with its panel", kLabCluster);
      shown.type('q');
    }
  }
}

TEST_CASE("layout: the lab's comparison, which shows both sides' logs") {
  for (const Viewport& view : kViewports) {
    Shown shown(App::Fixed(), 1440, 900);
    REQUIRE(shown.app.load_scenario_by_id("quorum-loss"));
    shown.settle();
    shown.press("Compare side by side");
    shown.press("Raft + PreVote");
    shown.press("View: Everything");
    if (shown.find("Dismiss the notice") != nullptr) shown.press("Dismiss the notice");
    shown.start(view.width, view.height);
    shown.to(1'250'000);
    const std::vector<LayoutBox> boxes = record_frame(shown);
    const std::string faults = layout_faults(boxes, shown.app.semantics(), kLabCluster);
    CHECK_MESSAGE(faults.empty(), concat("at ", view.width, "\n", faults));
    CHECK(count_clusters(boxes) == 2);
    if (view.width >= 1280) CHECK(shown.count("Left: A's log") + shown.count("Right: A's log") == 2);
  }
}

TEST_CASE("layout: the course map, where each track's heading keeps clear of its count") {
  constexpr float kMinGap = 10;
  for (const Viewport& view : kViewports) {
    Shown shown("quorum-loss", 0, 1440);
    shown.open_course();
    shown.start(view.width, view.height);
    shown.settle();
    const std::vector<LayoutBox> boxes = record_frame(shown);
    const std::string faults = layout_faults(boxes, shown.app.semantics(), {});
    CHECK_MESSAGE(faults.empty(), concat("at ", view.width, "\n", faults));
    size_t counts = 0;
    for (const LayoutBox& count : boxes) {
      if (!count.name.starts_with("0 of ") || count.name.ends_with("completed")) continue;
      ++counts;
      const Rect gap{{count.rect.min.x - kMinGap, count.rect.min.y}, {count.rect.min.x, count.rect.max.y}};
      for (const LayoutBox& other : boxes)
        if (&other != &count && other.kind == LayoutBox::Kind::text)
          CHECK_MESSAGE(!overlap(other.rect, gap), concat(other.name, " at ", view.width));
    }
    CHECK(counts >= 3);
    const SemanticItem* track = shown.find("Track: OmniPaxos");
    REQUIRE(track != nullptr);
    CHECK_MESSAGE(track->height >= 30, concat("the OmniPaxos track needs scrolling at ", view.width));
  }
}

TEST_CASE("layout: practice questions, open and explained") {
  for (const Viewport& view : kViewports) {
    if (view.lecture) continue;
    Shown shown(App::Fixed(), view.width, view.height);
    for (const exam::Kind& kind : exam::kinds()) {
      REQUIRE(shown.app.open_exam(exam::plan_id({{kind.number}, 2, 1, true})));
      shown.settle();
      const auto check = [&](const char* state) {
        const std::vector<LayoutBox> boxes = record_frame(shown);
        const std::string faults = layout_faults(boxes, shown.app.semantics(), view.lesson_cluster);
        CHECK_MESSAGE(faults.empty(), concat(kind.name, " at ", view.width, ", ", state, "\n", faults));
      };
      check("open");
      shown.type('1');
      shown.press("Check");
      check("explained");
    }
  }
}

TEST_CASE("layout: the cluster card shows the end of each log, except on a phone") {
  Shown shown("quorum-loss", 4, 1440);
  const Run& run = *shown.app.run();
  const Observation seen = run.observe({1, 64});
  const std::vector<LessonStep> steps;
  const Frame frame{{run.scenario(), steps, run.now_us()}, seen, run.timeline()};
  for (const ImVec2 size : {ImVec2{670, 340}, ImVec2{600, 270}, ImVec2{358, 260}}) {
    Selection selection;
    TimelineView timeline_view;
    Memory memory;
    Semantics semantics;
    std::vector<Command> commands;
    bool animating = false;
    Context context{frame, selection, timeline_view, memory, semantics, commands, animating};
    use_phone(size.x < 400);
    ImGui::NewFrame();
    semantics.begin_frame();
    const LayoutRecorder recorder;
    draw_cluster(context, {{0, 0}, size}, card_cluster_style());
    ImGui::EndFrame();
    CHECK(layout_faults(recorder.boxes, semantics, {240, 20}) == "");
    const auto is_cell = [](const LayoutBox& box) {
      return box.kind == LayoutBox::Kind::label && box.name.find('=') != std::string::npos;
    };
    CHECK(std::count_if(recorder.boxes.begin(), recorder.boxes.end(), is_cell) == (phone() ? 0 : 15));
  }
  use_phone(false);
}

TEST_CASE("layout: the check reports each kind of fault") {
  const Screen screen;
  const auto faults_of = [](const std::function<void(Semantics&)>& draw) {
    ImGui::NewFrame();
    const LayoutRecorder recorder;
    Semantics semantics;
    semantics.begin_frame();
    draw(semantics);
    ImGui::EndFrame();
    return layout_faults(recorder.boxes, semantics, {200, 20});
  };
  const auto write = [](float x, float y, float max_width = 0) {
    text({x, y}, Font::regular, 13, ink.text, "AppendEntries", max_width);
  };
  const Rect box{{20, 20}, {80, 60}};
  const Rect shifted{{60, 30}, {140, 70}};

  CHECK(faults_of([&](Semantics&) { write(20, 20), write(20, 40); }).empty());
  CHECK(faults_of([&](Semantics&) { write(20, 20), write(60, 24); }).starts_with("overlap"));
  CHECK(faults_of([&](Semantics&) { write(20, 20, 40); }).starts_with("truncated"));
  CHECK(faults_of([&](Semantics&) { write(1400, 20); }).starts_with("clipped"));
  CHECK(
      faults_of([&](Semantics&) { write(40, 40), register_label(box, "a message"); }).starts_with("overlap"));
  CHECK(faults_of([&](Semantics&) {
          register_label(box, "one"), register_label(shifted, "another");
        }).starts_with("overlap"));
  CHECK(faults_of([&](Semantics&) {
          register_label(box, "a message"), register_server({90, 40}, 20);
        }).starts_with("overlap"));
  CHECK(faults_of([&](Semantics&) {
          register_cluster({{0, 0}, {110, 50}}, 20);
        }).starts_with("cluster too small"));
  CHECK(faults_of([&](Semantics&) {
          register_cluster({{0, 0}, {600, 400}}, 8);
        }).starts_with("cluster too small"));
  const auto two_buttons = [&](Semantics& semantics) {
    semantics.add("one", SemanticRole::button, "One", "", box);
    semantics.add("two", SemanticRole::button, "Two", "", shifted);
  };
  CHECK(faults_of(two_buttons).starts_with("controls overlap"));
}

}  // namespace paxoscope::ui::screens_test
