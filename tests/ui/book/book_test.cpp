// The book's figures and addresses. tests/web/browser/book.test.mjs reads its pages in a browser.
#include "ui/book/book.h"

#include <doctest/doctest.h>

#include <functional>
#include <string>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "tests/required.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/screen.h"
#include "ui/book/lesson_page.h"
#include "ui/book/rule_section.h"
#include "ui/book/step_figure.h"

namespace paxoscope::ui::book_test {

using namespace book;

std::string figure_faults(const LessonScreen& screen, const LessonPlay& play) {
  SymbolSet explained;
  const Figure figure = step_figure(screen, play, explained);
  const Frame frame = step_frame(screen, play);
  DetachedState state;
  Context context = state.context(frame);
  ImGui::GetIO().DisplaySize = {2000, 2000};
  ImGui::NewFrame();
  const LayoutRecorder recorder;
  canvas().PushClipRect({0, 0}, figure.size);
  figure.draw(context, {{0, 0}, figure.size});
  canvas().PopClipRect();
  ImGui::EndFrame();
  if (recorder.boxes.empty() || figure.description.empty()) return "nothing is drawn or described\n";
  return layout_faults(recorder.boxes, Semantics(), {0, 12});
}

std::string page_of(const char* lesson) {
  ThemedFigures figures;
  return required(lesson_page(*find_builtin(lesson), figures)).main;
}

/// Returns the part of a page from this step to the next section's end.
std::string step_of(const std::string& page, int number) {
  const size_t from = page.find(concat("id=\"step-", number, "\""));
  return page.substr(from, page.find("</section>", from) - from);
}

TEST_CASE("book: no figure has clipped or overlapping labels") {
  const Screen context;
  std::string report;
  for (const Track& track : course_tracks()) {
    for (const BuiltinScenario* lesson : track.lessons) {
      auto owned = required(LessonPlay::create(required(load_scenario(lesson->toml, lesson->id)), {}));
      LessonPlay& play = *owned;
      LessonScreen screen;
      screen.start(std::move(owned));
      const auto check = [&](const std::string& place) {
        if (const std::string faults = figure_faults(screen, play); !faults.empty())
          report += concat(lesson->id, ", ", place, ":\n", faults);
      };
      if (play.lesson().hook) check("opening");
      for (size_t step = 1; screen.go_to(step); ++step) check(concat("step ", step));
      if (play.rule_switch().empty() || !play.without_rule()) continue;
      screen.return_to_lesson();
      check("without the rule");
    }
  }
  CHECK(report == "");
}

TEST_CASE("book: a figure shows the servers, the message and the indexes that its step speaks of") {
  const Screen context;
  const std::string page = page_of("raft-log-repair");
  for (const char* words : {">nextIndex 4<", ">matchIndex 0<", ">AppendEntries<", ">Not shown: A<"})
    CHECK_MESSAGE(step_of(page, 2).find(words) != std::string::npos, std::string(words));
  CHECK(step_of(page, 1).find(">cut off<") != std::string::npos);
  CHECK(step_of(page, 1).find("Not shown") == std::string::npos);
}

TEST_CASE("book: a figure has the clients' history only where a read has returned") {
  const Screen context;
  CHECK(step_of(page_of("raft-lease"), 3).find(">read x=1<") != std::string::npos);
  CHECK(page_of("raft-log-repair").find(">write ") == std::string::npos);
}

TEST_CASE("book: no page's opening gives away a prediction") {
  for (const Chapter& chapter : chapters()) {
    CAPTURE(std::string(chapter.id));
    const BuiltinScenario* lesson = find_builtin(chapter.id);
    REQUIRE(lesson != nullptr);
    const Scenario scenario = required(load_scenario(lesson->toml, lesson->id));
    for (const ScenarioStep& step : scenario.steps)
      CHECK(phrase_in(std::string(chapter.subject), step.question.tells) == "");
  }
}

TEST_CASE("book: a page closes with its answer, its rule, the pseudo-code and the paper's section") {
  const Screen context;
  const std::string page = page_of("raft-figure-8");
  for (const char* words : {"Can it still be lost?", "(R5).", "<dt>Commit and apply</dt>", "Raft §5.4.2"}) {
    CAPTURE(std::string(words));
    REQUIRE(page.find(words) != std::string::npos);
    CHECK(page.find(words) > page.rfind("<figure"));
  }
}

TEST_CASE("book: a chapter cannot quote what the reference lacks") {
  Chapter chapter{.id = "x", .subject = "", .protocol = "raft", .rules = {"R1"}};
  CHECK(rule_section_html(chapter).has_value());
  chapter.textbook = {"R1"};
  CHECK_FALSE(rule_section_html(chapter).has_value());
  CHECK_FALSE(rule_section_html({.id = "x", .subject = "", .rules = {"R1"}}).has_value());
}

TEST_CASE("book: the comparison links each protocol to a run of that protocol") {
  for (const Aspect& aspect : comparison()) {
    for (const Approach& approach : aspect.approaches) {
      if (approach.lesson.empty()) continue;
      const BuiltinScenario* lesson = find_builtin(approach.lesson);
      REQUIRE(lesson != nullptr);
      CHECK(std::string_view(lesson->protocol).starts_with(approach.protocol));
    }
    for (const auto& row : aspect.table) CHECK(row.size() == aspect.approaches.size() + 1);
  }
}

TEST_CASE("book: a figure has the dark theme's colours in classes") {
  const Screen context;
  const std::vector<LessonStep> steps;
  const Scenario scenario;
  const Observation seen;
  const Timeline timeline;
  Figure figure;
  figure.size = {10, 10};
  figure.draw = [](Context&, const Rect& area) {
    text(canvas(), area.min, Align::left, Font::regular, 12, ink.text, "x=\"#1\"");
    return SymbolSet();
  };
  ThemedFigures figures;
  const std::string svg = figures.svg({{scenario, steps}, seen, timeline}, figure, "");
  CHECK(svg.find("fill=\"#1b232c\" class=\"fill-e6eaf0\">x=&quot;#1&quot;<") != std::string::npos);
  CHECK(figures.style_sheet().find(".fill-e6eaf0{fill:#e6eaf0}") != std::string::npos);
  CHECK(figures.are_consistent());

  figure.draw = [](Context&, const Rect& area) {
    if (ink.name == ThemeName::dark) canvas().AddRectFilled(area.min, area.max, ink.text);
    return SymbolSet();
  };
  figures.svg({{scenario, steps}, seen, timeline}, figure, "");
  CHECK_FALSE(figures.are_consistent());
}

TEST_CASE("book: with the site's address, each page has a canonical link and is in the sitemap") {
  const Screen context;
  const std::vector<File> files = required(write_book("https://example.org/a&b"));
  const auto sitemap =
      std::find_if(files.begin(), files.end(), [](const File& file) { return file.path == "sitemap.xml"; });
  REQUIRE(sitemap != files.end());
  for (const File& file : files) {
    if (!file.path.ends_with(".html")) continue;
    const std::string url = "https://example.org/a&amp;b/" + file.path;
    CHECK_MESSAGE(file.text.find(concat("<link rel=\"canonical\" href=\"", url, "\">")) != std::string::npos,
                  url);
    CHECK_MESSAGE(sitemap->text.find(concat("<loc>", url, "</loc>")) != std::string::npos, url);
  }
  CHECK(document_html({}, "").find("canonical") == std::string::npos);
}

}  // namespace paxoscope::ui::book_test
