// Figures and animations for slides.
#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "engine/run/properties/logical_clocks.h"
#include "scenarios/builtin.h"
#include "tests/required.h"
#include "tests/ui/shown.h"
#include "ui/app/open_files.h"
#include "ui/app/slides/slide_export.h"
#include "ui/chrome/lms_package.h"
#include "ui/kit/svg/svg.h"

namespace paxoscope::ui::slides_test {

bool shows_text(const std::string& svg, std::string_view text) {
  return svg.find(concat(">", svg_escaped(text), "</text>")) != std::string::npos;
}

/// Returns the first text element that begins outside the slide, or "".
std::string text_off_slide(const std::string& svg) {
  const auto number_after = [&](std::string_view mark, size_t from) {
    return std::stof(svg.substr(svg.find(mark, from) + mark.size(), 12));
  };
  const float width = number_after("viewBox=\"0 0 ", 0);
  const Rect slide{{0, 0}, {width, width * 9 / 16}};
  for (size_t at = svg.find("<text "); at != std::string::npos; at = svg.find("<text ", at + 1))
    if (!slide.contains({number_after(" x=\"", at), number_after(" y=\"", at)}))
      return svg.substr(at, svg.find('\n', at) - at);
  return "";
}

void teach(Shown& shown, const char* id) {
  REQUIRE(shown.app.load_scenario_by_id(id));
  shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
  shown.settle();
}

TEST_CASE("slides: a diagram names the requests and replies in its range, and no others") {
  Shown shown("paxos-one-value", 0, 1440);
  shown.to(shown.app.run()->end_us());
  const auto slides = required(SlideExport::create(shown.app));
  const std::string whole = required(slides->still_svg(SlideKind::diagram, {}));
  CHECK(whole.find("viewBox=\"0 0 800 450\"") != std::string::npos);
  const auto diagram = [&](SlideRange events) {
    return required(slides->plan(SlideKind::diagram, events, 1)).draw({}, {});
  };
  const std::vector<ArrowRecord>& arrows = shown.app.run()->timeline().arrows;
  const auto accept = std::find_if(arrows.begin(), arrows.end(),
                                   [](const ArrowRecord& arrow) { return arrow.name == "Accept"; });
  REQUIRE(accept != arrows.end());
  const std::string first_phase = diagram({0, accept->sent_event - 1});
  CHECK(shows_text(first_phase, "Prepare"));
  CHECK(shows_text(first_phase, "Promise"));
  CHECK_FALSE(shows_text(first_phase, "Accept"));
  const std::string second_phase = diagram({accept->sent_event, accept->end_event});
  CHECK(shows_text(second_phase, "Accept"));
  CHECK_FALSE(shows_text(second_phase, "Prepare"));
}

TEST_CASE("slides: a diagram has the logical clocks that the timeline shows") {
  Shown shown("paxos-one-value", 0, 1440);
  const auto diagram = [&] {
    return required(required(SlideExport::create(shown.app))->still_svg(SlideKind::diagram, {}));
  };
  CHECK_FALSE(shows_text(diagram(), "2"));
  shown.press("Logical clocks");
  CHECK(shows_text(diagram(), "2"));
  CHECK_FALSE(shows_text(diagram(), "[1,0,0]"));
  shown.press("Vector clocks");
  for (const char* text : {"[1,0,0]", "[1,1,0]", "[1,2,0]", "Prepare"}) CHECK(shows_text(diagram(), text));
}

TEST_CASE("slides: the suggested diagram has room for every vector timestamp") {
  Shown shown("quorum-loss", 0, 1440);
  shown.press("Logical clocks");
  shown.press("Vector clocks");
  for (uint64_t playhead = 100; playhead < 140; playhead += 3) {
    shown.app.run()->seek(playhead);
    shown.settle();
    const auto slides = required(SlideExport::create(shown.app));
    const SlideRange range = slides->suggestion(SlideKind::diagram);
    const std::string svg = required(slides->still_svg(SlideKind::diagram, {}));
    const LogicalClocks clocks(shown.app.run()->timeline(), playhead, {.separate_events = true});
    const size_t first = clocks.count_until(range.first - 1);
    REQUIRE(first < clocks.size());
    for (size_t event = first; event < clocks.size(); ++event)
      CHECK_MESSAGE(shows_text(svg, vector_label(clocks, event, {1, 2, 3, 4, 5})), playhead);
  }
}

TEST_CASE("slides: plots do not depend on the playhead, the pointer or the screen's theme") {
  Shown shown("steady-replication", 0, 1440);
  const auto plots = [&](SlideKind kind) {
    return required(required(SlideExport::create(shown.app))->still_svg(kind, {}));
  };
  const std::string both = plots(SlideKind::metrics);
  CHECK(ink.name == ThemeName::dark);
  for (const char* text : {"Commit latency", "Throughput", "OmniPaxos", "p99", "Simulated time (s)"})
    CHECK(shows_text(both, text));
  CHECK_FALSE(shows_text(plots(SlideKind::throughput), "p99"));
  shown.to(500'000);
  shown.app.set_theme(ThemeName::light);
  shown.point({400, 150});
  CHECK(plots(SlideKind::metrics) == both);
  use_theme(ThemeName::dark);
}

TEST_CASE("slides: a run's animation has the user's actions, leaves the run alone and outlives it") {
  Shown shown("steady-replication", 0, 1440);
  shown.to(500'000);
  Run& run = *shown.app.run();
  REQUIRE(run.perform({.kind = ActionKind::crash, .a = 2}).has_value());
  const EventView crash = run.observe({1, 1}).event;
  const auto slides = required(SlideExport::create(shown.app));
  const Animation animation = required(slides->plan(SlideKind::run, {crash.number - 12, crash.number}, 4));
  std::vector<std::string> pictures;
  pictures.reserve(animation.shots.size());
  for (const Shot& shot : animation.shots) pictures.push_back(animation.draw(shot, {}));
  CHECK_FALSE(shows_text(pictures.front(), crash.title));
  CHECK(shows_text(pictures.back(), crash.title));
  CHECK_FALSE(shows_text(animation.draw(animation.shots.back(), {.captions = false}), crash.title));
  CHECK(run.event() == crash.number);
  CHECK(run.timeline().last_event == crash.number);

  shown.app.load(nullptr);
  for (size_t shot = pictures.size(); shot-- > 0;)
    CHECK(animation.draw(animation.shots[shot], {}) == pictures[shot]);
}

TEST_CASE("slides: impossible ranges and long animations are refused") {
  Shown shown("steady-replication", 0, 1440);
  const auto slides = required(SlideExport::create(shown.app));
  const auto refusal = [&](SlideRange events) {
    const auto planned = slides->plan(SlideKind::run, events, 0.5);
    return planned ? "" : planned.error().text;
  };
  const SlideRange all = slides->bounds(SlideKind::run);
  CHECK(refusal({5, 4}) == "The first event must not come after the last.");
  CHECK(refusal({0, all.last + 1}) == concat("Choose events from 0 to ", all.last, "."));
  CHECK(refusal(all).starts_with("An animation can last at most 5 minutes."));
  CHECK(refusal({4, 4}).empty());
}

TEST_CASE("slides: a recording offers a diagram, in which its text stays text") {
  Shown shown("raft-one-entry", 0, 1440);
  const NamedText file{"run.jsonl", R"({"trace":1,"protocol":"my-raft","servers":[1,40]}
{"s":1,"t":900,"k":"send","to":40,"m":1,"name":"<b>&"}
{"s":40,"t":2000,"k":"receive","m":1}
)"};
  REQUIRE(open_recorded_files(shown.app, {&file, 1}).has_value());
  const auto slides = required(SlideExport::create(shown.app));
  CHECK_FALSE(slides->offers(SlideKind::run));
  CHECK_FALSE(slides->offers(SlideKind::metrics));
  CHECK(required(slides->still_svg(SlideKind::diagram, {})).find(">&lt;b&gt;&amp;</text>") !=
        std::string::npos);
}

TEST_CASE("slides: a step's caption appears once it is true, and a disabled rule is named") {
  Shown shown("raft-one-entry", 0, 1440);
  teach(shown, "raft-one-entry");
  const auto slides = required(SlideExport::create(shown.app));
  const Animation step = required(slides->plan(SlideKind::lesson, {4, 4}, 1));
  CHECK_FALSE(shows_text(step.draw(step.shots.front(), {}), "The entry is committed"));
  CHECK(shows_text(step.draw(step.shots.back(), {}), "The entry is committed"));
  // The lesson opens with a run in which a rule is disabled.
  const std::string diagram = required(slides->still_svg(SlideKind::diagram, {}));
  CHECK(diagram.find("Raft without ") != std::string::npos);
  CHECK(diagram.find("without R1.once") == std::string::npos);
}

TEST_CASE("slides: an LMS package does not animate its lesson") {
  Shown shown("raft-one-entry", 0, 1440);
  teach(shown, "raft-one-entry");
  use_lms_package(true);
  const auto slides = SlideExport::create(shown.app);
  use_lms_package(false);
  REQUIRE(slides.has_value());
  CHECK_FALSE((*slides)->offers(SlideKind::lesson));
}

TEST_CASE("layout: every lesson's animation is within the limit, and its steps fit on a slide") {
  Shown shown("raft-one-entry", 0, 1440);
  for (const BuiltinScenario& builtin : all_builtins()) {
    if (builtin.minutes == 0) continue;
    teach(shown, builtin.id);
    const LessonScreen& lesson = shown.app.lesson_screen();
    const std::string memo = lesson.memo();
    const Animation animation =
        required(animate_lesson(lesson.scenario(), lesson.options(), {1, lesson.steps()}, 1));
    for (const Shot& shot : animation.shots) {
      if (shot.progress < 1) continue;
      const std::string step = concat("Step ", shot.scene + 1, " of ", lesson.steps());
      INFO(concat(builtin.id, ": ", step));
      const std::string svg = animation.draw(shot, {});
      CHECK(shows_text(svg, step));
      CHECK(text_off_slide(svg) == "");
    }
    CHECK(lesson.memo() == memo);
  }
}

}  // namespace paxoscope::ui::slides_test
