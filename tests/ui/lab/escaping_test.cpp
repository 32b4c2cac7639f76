// Exported drawings stay well-formed XML whatever a scenario's text contains.
#include "tests/ui/shown.h"
#include "ui/kit/svg/svg.h"
#include "ui/screens/lesson/host/handout.h"

namespace paxoscope::ui::escaping_test {

TEST_CASE("escaping replaces invalid UTF-8 and the characters that XML forbids") {
  const std::string mark = "\uFFFD";
  CHECK(svg_escaped("5\u00B7A \u2192 \U0001F600 \U0010FFFF") == "5\u00B7A \u2192 \U0001F600 \U0010FFFF");
  CHECK(svg_escaped("a\xEF\xBF\xBFz\xEF\xBF\xBE") == "a" + mark + "z" + mark);
  CHECK(svg_escaped(std::string("a\0\x1B\x7F\xC2\x9Bz\ny", 9)) == "az y");
  CHECK(svg_escaped("\xC0\xBC") == mark + mark);                        // overlong '<'
  CHECK(svg_escaped("\xED\xA0\x80") == mark + mark + mark);             // surrogate
  CHECK(svg_escaped("\xF4\x90\x80\x80") == mark + mark + mark + mark);  // beyond U+10FFFF
  CHECK(svg_escaped("\xE2\x86<") == mark + mark + "&lt;");              // cut short
  CHECK(svg_escaped("\xFF\xE2") == mark + mark);
}

TEST_CASE("U+FFFF in a title reaches none of the drawings") {
  Shown shown("title = \"a\\uFFFFz\"\nduration = \"1s\"\n[cluster]\nservers = 3\n");
  std::string drawing;
  shown.app.platform().share = [&](const ShareRequest& request) { drawing = request.text; };
  for (const char* label : {"Export the cluster view", "Export the logs", "Export the timeline"}) {
    drawing.clear();
    shown.press("Share");
    shown.press("Save a picture…");
    shown.press(label);
    CHECK(drawing.find("a\uFFFDz") != std::string::npos);
    CHECK(drawing.find("\xEF\xBF\xBF") == std::string::npos);
  }
}

TEST_CASE("a handout keeps the non-ASCII characters of its lesson") {
  Shown shown("raft-one-entry", 0, 1440);
  Scenario scenario = shown.app.run()->scenario();
  for (ScenarioStep& step : scenario.steps) step.text = "**Gr\u00F6\u00DFe** \u2192 `5\u00B7A`";
  const auto sheet = lesson_sheet(scenario, {});
  REQUIRE(sheet.has_value());
  CHECK(sheet->find("<b>Gr\u00F6\u00DFe</b> \u2192 <code>5\u00B7A</code>") != std::string::npos);
}

}  // namespace paxoscope::ui::escaping_test
