// The desktop app asks before it quits with unsaved work.
#include "ui/desktop/quit_prompt.h"

#include "tests/ui/input.h"

namespace paxoscope::ui::quit_prompt_test {

TEST_CASE("desktop: quitting asks first if something is unsaved, and Enter keeps it") {
  Shown lab("lab", 0, 1440);
  QuitPrompt prompt(lab.app);
  lab.app.platform().draw_controls = [&](Context& context) { prompt.draw(context); };
  SUBCASE("nothing is unsaved") {
    prompt.request();
  }
  SUBCASE("Setup has an unapplied edit") {
    lab.open_tool("Setup");
    lab.press("Server names");
    type_text(lab, "X");
    for (const ImGuiKey key : {ImGuiKey_Enter, ImGuiKey_Escape}) {
      prompt.request();
      lab.settle();
      REQUIRE(lab.find("Keep working") != nullptr);
      press_key(lab, key);
      CHECK(lab.find("Keep working") == nullptr);
      CHECK_FALSE(prompt.is_confirmed());
      CHECK(lab.app.has_unsaved_work());
    }
    prompt.request();
    lab.settle();
    press_key(lab, ImGuiKey_DownArrow);
    press_key(lab, ImGuiKey_Enter);
  }
  CHECK(prompt.is_confirmed());
}

}  // namespace paxoscope::ui::quit_prompt_test
