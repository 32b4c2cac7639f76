// What is printed and saved: the sheet of a lesson, and the drawings.
#include "scenarios/builtin.h"
#include "tests/ui/shown.h"
#include "ui/kit/svg/svg.h"
#include "ui/screens/lesson/host/handout.h"

namespace paxoscope::ui {
namespace {

size_t times(const std::string& text, const std::string& part) {
  size_t count = 0;
  for (size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + part.size())) ++count;
  return count;
}

Scenario builtin(const char* id) {
  const BuiltinScenario* found = find_builtin(id);
  REQUIRE(found);
  return *load_scenario({found->toml, found->size}, id);
}

TEST_CASE("a lesson's sheet has its pictures, its questions, and apart from them the answers") {
  const Screen screen;
  use_theme(ThemeName::dark);
  const auto sheet = lesson_sheet(builtin("raft-one-entry"), {});
  REQUIRE_MESSAGE(sheet, sheet.error().text);
  CHECK(ink.name == ThemeName::dark);
  CHECK(times(*sheet, "<svg") == 16);  // the stage and the logs of eight steps
  CHECK(times(*sheet, "class=\"question\"") == 3);
  const size_t answers = sheet->find("<h2>Answers</h2>");
  REQUIRE(answers != std::string::npos);
  CHECK(times(sheet->substr(0, answers), "<b>Only B") == 0);
  CHECK(times(sheet->substr(answers), "<b>Only B") == 1);
  CHECK(times(sheet->substr(answers), "<li>A leader that cannot reach a majority cannot commit anything.</li>") == 1);
  CHECK(times(*sheet, "id=\"title1\"") == 1);
  CHECK(sheet->find(svg_colour(ink.bg0)) == std::string::npos);  // drawn light
}

TEST_CASE("a lesson of two sides has the pictures of both") {
  const Screen screen;
  const auto sheet = lesson_sheet(builtin("omni-links-fail"), {});
  REQUIRE_MESSAGE(sheet, sheet.error().text);
  CHECK(times(*sheet, "<svg") == 20);
}

TEST_CASE("the logs are among the drawings that can be saved, light where that is wanted") {
  Shown shown("quorum-loss", 4, 1440);
  std::string drawing;
  shown.app.platform().share = [&](const ShareRequest& request) {
    if (request.kind == ShareKind::logs_svg) drawing = request.text;
  };
  shown.press("Share");
  shown.press("Save a picture…");
  shown.press("Export the logs");
  const std::string dark = drawing;
  CHECK(dark.find("Server E") != std::string::npos);
  shown.press("Share");
  shown.press("Save a picture…");
  shown.press("Export on a white background");
  shown.press("Export the logs");
  CHECK(drawing.size() == dark.size());
  CHECK(drawing != dark);
}

}  // namespace
}  // namespace paxoscope::ui
