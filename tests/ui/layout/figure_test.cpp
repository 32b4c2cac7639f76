// Exported figures come from the same views as the screen.
#include "ui/views/figures/figure.h"

#include <doctest/doctest.h>

#include <string>

#include "base/text.h"
#include "tests/required.h"
#include "tests/ui/layout/layout_faults_of.h"
#include "tests/ui/shown.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/svg/svg.h"
#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/progress_watch.h"

namespace paxoscope::ui::figure_test {

bool has_text(const std::string& svg, std::string_view text) {
  return svg.find(concat(">", svg_escaped(text), "</text>")) != std::string::npos;
}

/// Returns the SVG of a figure of the moment that `shown` is at.
std::string export_figure(Shown& shown, const std::function<Figure(const Frame&)>& describe,
                          const FigureOptions& options = {}) {
  const Run& run = *shown.app.run();
  const Observation seen = run.observe({1, 12});
  const std::vector<LessonStep> steps = run.lesson();
  ProgressWatch progress(run.simulation());
  progress.update(false, false);
  Frame frame{{run.scenario(), steps, run.now_us(), run.end_us()}, seen, run.timeline()};
  frame.progress = &progress;
  return figure_svg(frame, describe(frame), options);
}

TEST_CASE("a figure of the cluster has the labels that the screen shows beside the servers") {
  Shown shown("figure-8", 3, 1920);
  const std::string svg = export_figure(shown, [](const Frame& frame) { return cluster_figure(frame); });
  const std::vector<LayoutBox> boxes = record_frame(shown);
  Rect cluster;
  int terms = 0;
  for (const LayoutBox& box : boxes) {
    if (box.kind == LayoutBox::Kind::cluster) cluster = box.rect;
    if (box.kind != LayoutBox::Kind::text || !inside(box.rect, cluster)) continue;
    CHECK_MESSAGE(has_text(svg, box.name), box.name);
    terms += box.name.starts_with("term ") ? 1 : 0;
  }
  CHECK(terms == 5);
}

TEST_CASE("a slow link's latency is drawn over the tails of messages, and under their labels") {
  Shown shown("raft-one-entry", 2, 1440);
  const std::string svg = export_figure(shown, [](const Frame& frame) { return cluster_figure(frame); });
  const size_t tag = svg.find(">40 ms</text>"), label = svg.find(">AppendEntries</text>");
  REQUIRE(label != std::string::npos);
  CHECK(tag < label);
  CHECK(svg.rfind("<polygon", label) < tag);  // Tails and arrowheads are polygons.
}

TEST_CASE("a figure of OmniPaxos's logs has their commands and their accepted ballots") {
  Shown shown("quorum-loss", 1, 1440);
  const LogCell cell = shown.app.run()->observe({1, 1}).servers.front().cells.at(0);
  const std::string svg = export_figure(shown, [](const Frame& frame) { return logs_figure(frame); });
  CHECK(has_text(svg, cell.label));
  CHECK(has_text(svg, "Accepted"));
}

TEST_CASE("a lesson's step is exported with or without its title and legend") {
  Shown shown("quorum-loss", 0, 1440);
  for (const char* id : {"raft-one-entry", "omni-links-fail", "paxos-one-value"}) {
    INFO(std::string(id));
    REQUIRE(shown.app.load_scenario_by_id(id));
    shown.app.open(required(Run::create(shown.app.run()->scenario(), {})));
    REQUIRE(shown.app.lesson_screen().go_to(2));
    Figure figure = shown.app.lesson_screen().figure();
    figure.title.insert(0, "Figure 1: ");  // A step's title may also be the name of a message.
    const auto of_step = [&](const Frame& /*frame*/) { return figure; };
    const std::string whole = export_figure(shown, of_step);
    const std::string bare = export_figure(shown, of_step, {.title = false, .legend = false});
    CHECK(has_text(whole, figure.title));
    CHECK(whole.find("<title>Legend</title>") != std::string::npos);
    CHECK_FALSE(has_text(bare, figure.title));
    CHECK(bare.find("<title>Legend</title>") == std::string::npos);
    CHECK(bare.find("<title>Server A: ") != std::string::npos);
  }
}

TEST_CASE("an SVG canvas writes CSS pixels whatever the display's scale") {
  for (const float factor : {1.0f, 2.0f}) {
    const Screen screen(factor);
    SvgCanvas svg;
    {
      const CanvasRedirect redirect(svg);
      canvas().AddCircleFilled({px(10), px(20)}, 2.5f * scale(), IM_COL32(255, 0, 0, 51));
      text({px(10), px(20)}, Font::icon, 13, ink.text, icon::bolt);
      CHECK_FALSE(drawing_on_screen());
    }
    CHECK(drawing_on_screen());
    const std::string document = svg.document({{0, 0}, {px(100), px(50)}}, ink.bg0, "A dot", "");
    CHECK(document.find("viewBox=\"0 0 100 50\"") != std::string::npos);
    CHECK(document.find("<circle cx=\"10\" cy=\"20\" r=\"2.5\" fill=\"#ff0000\" fill-opacity=\"0.2\"/>") !=
          std::string::npos);
    CHECK(document.find("<text") == std::string::npos);
  }
  set_scale(1);
}

}  // namespace paxoscope::ui::figure_test
