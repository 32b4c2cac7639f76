// The labels of every kind of space-time diagram.
#include <fstream>
#include <sstream>

#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "solve/question_link.h"
#include "tests/places.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "ui/app/open_files.h"
#include "ui/app/slides/slide_export.h"
#include "ui/book/step_figure.h"
#include "ui/screens/solve/examples.h"
#include "ui/views/timeline/spacetime/label_placer.h"

namespace paxoscope::ui::diagrams_test {

/// Checks pictures, and counts their labels so that a diagram without any does not pass.
struct LabelCheck {
  size_t labels = 0, arrowheads = 0;

  LabelCheck() = default;
  LabelCheck(const LabelCheck&) = delete;
  LabelCheck& operator=(const LabelCheck&) = delete;
  ~LabelCheck() {
    CHECK(labels > 0);
    CHECK(arrowheads > 0);
  }

  void check(const std::vector<LayoutBox>& boxes) {
    for (const LayoutBox& box : boxes) {
      labels += box.kind == LayoutBox::Kind::diagram_label ? 1 : 0;
      arrowheads += box.kind == LayoutBox::Kind::arrowhead ? 1 : 0;
    }
    CHECK(diagram_faults(boxes) == "");
  }
  /// Checks the screen at five moments of its run.
  void check_run(Shown& shown) {
    for (const TimeUs fifths : {1, 2, 3, 4, 5}) {
      CAPTURE(fifths);
      shown.to(shown.app.run()->end_us() * fifths / 5);
      check(record_frame(shown));
    }
  }
};

TEST_CASE("layout: no label of a space-time diagram covers an arrowhead or another label") {
  constexpr const char* kScenarios[] = {"leader-crash", "replace-one", "figure-8", "paxos-duel",
                                        "byzantine-view-change"};
  for (const char* id : kScenarios) {
    CAPTURE(id);
    Shown shown(id, 0, 1440);
    for (const char* mode : {"Phases", "Simulated time", "Event order"}) {
      CAPTURE(mode);
      if (shown.find(mode) == nullptr) continue;
      shown.press(mode);
      LabelCheck().check_run(shown);
    }
    LabelCheck slides;
    for (const uint64_t first : {0U, 12U}) {
      const LayoutRecorder recorder;
      required(required(SlideExport::create(shown.app))->plan(SlideKind::diagram, {first, first + 24}, 1))
          .draw({}, {});
      slides.check(recorder.boxes);
    }
  }
  for (const char* id : kScenarios) {
    CAPTURE(id);
    Shown phone_screen(id, 0, 390);
    phone_screen.open_tool("Timeline");
    LabelCheck().check_run(phone_screen);
  }
}

TEST_CASE("layout: the same holds for logical clocks, a failed test and Solve") {
  Shown shown("lab", 0, 1440);
  for (const char* name : {"Logical clocks", "Show an example", "Vector clocks"}) shown.press(name);
  shown.press(shown.beginning("Maximize the timeline"));
  LabelCheck().check(record_frame(shown));

  std::stringstream trace;
  trace << std::ifstream(source_path("public/sample-failure.jsonl")).rdbuf();
  const std::string text = trace.str();
  const NamedText file{"failure.jsonl", text};
  REQUIRE(open_recorded_files(shown.app, {&file, 1}).has_value());
  shown.settle();
  for (const char* mode : {"Event order", "Simulated time"}) {
    shown.press(mode);
    LabelCheck().check(record_frame(shown));
  }

  for (const auto kind : {solve::QuestionKind::history, solve::QuestionKind::clocks}) {
    LabelCheck solve;
    for (const QuestionExample& example : kQuestionTabs[static_cast<size_t>(kind)].examples) {
      CAPTURE(example.title);
      REQUIRE(shown.app.open_question(solve::question_link({kind, example.text})));
      for (shown.settle(); shown.beginning("Reveal: ") != "nothing";) {
        shown.press(shown.beginning("Reveal: "));
        solve.check(record_frame(shown));
      }
    }
  }
}

TEST_CASE("label placer: a label moves off an arrowhead, and a group gets one label") {
  const Screen screen;
  Scene scene{.plot = {{0, 0}, {400, 100}}};
  scene.arrows.push_back({.from = {0, 0}, .to = {100, 50}, .end_size = 8});
  const SceneLabel label{
      .chip = {{"Accept"}}, .places = {{{100, 50}}, {{200, 50}}, {{300, 50}}}, .group = scene.new_group()};
  scene.labels = {label, label};
  const std::vector<std::optional<Rect>> areas = place_labels(scene);
  CHECK(areas[0].value_or(Rect()).contains({200, 50}));
  CHECK_FALSE(areas[1].has_value());
}

TEST_CASE("markers: a crash appears on every axis") {
  Shown shown("lab", 0, 1440);
  shown.to(150'000);
  REQUIRE(shown.app.run()->perform(required(parse_action("crash B"))));
  shown.refresh();
  for (const char* mode : {"Simulated time", "Event order", "Logical clocks"}) {
    shown.press(mode);
    CHECK_MESSAGE(shown.find("B goes down") != nullptr, mode);
  }
}

TEST_CASE("markers: a stop-sign appears on a slide") {
  Shown shown("replace-one", 0, 1440);
  shown.to(1'442'000);
  const std::string slide =
      required(required(SlideExport::create(shown.app))->still_svg(SlideKind::diagram, {}));
  CHECK(slide.find("stop-sign decided") != std::string::npos);
}

TEST_CASE("markers: a crash appears in the book's clock diagram") {
  const Screen imgui;
  constexpr const char* kLesson = R"(
    title = "A crash"
    protocols = ["raft"]
    duration = "2s"
    lesson = {track = "Clocks", minutes = 1, learnt = "What happens?", answer = "The leader crashes."}
    [[step]]
    at = "1ms"
    do = "fire A election"
    [[step]]
    at = "60ms"
    do = "crash A"
    [[step]]
    at = "61ms"
    say = "A crash"
    text = "The leader is down."
    view = "vector clocks"
  )";
  auto owned = required(LessonPlay::create(required(load_scenario(kLesson, "a-crash")), {}));
  const LessonPlay& play = *owned;
  LessonScreen screen;
  screen.start(std::move(owned));
  REQUIRE(screen.go_to(1));
  SymbolSet explained;
  const Figure figure = book::step_figure(screen, play, explained);
  const Frame frame = book::step_frame(screen, play);
  DetachedState state;
  Context context = state.context(frame);
  ImGui::NewFrame();
  figure.draw(context, {{0, 0}, figure.size});
  ImGui::EndFrame();
  CHECK(state.semantics.text().find("A goes down") != std::string::npos);
}

}  // namespace paxoscope::ui::diagrams_test
