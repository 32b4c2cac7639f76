// Tab, Enter and Space in the desktop app.
#include "ui/desktop/keyboard_focus.h"

#include <set>

#include "tests/ui/lab/lab_user.h"
#include "ui/desktop/quit_prompt.h"

namespace paxoscope::ui::keyboard_focus_test {

/// Draws frames as the window's loop does.
struct Desktop : subjects_test::Lab {
  KeyboardFocus focus{app.semantics()};
  QuitPrompt prompt{app};

  Desktop() {
    app.platform().draw_controls = [this](Context& context) {
      focus.update(context);
      prompt.draw(context);
    };
  }
  void run_frames() {
    for (int i = 0; i < 100; ++i) {
      focus.take_press();
      if (!app.frame(now += 0.02)) return;
    }
  }
  void hit(ImGuiKey key, bool shift = false) {
    ImGuiIO& io = ImGui::GetIO();
    io.AddKeyEvent(ImGuiMod_Shift, shift);
    io.AddKeyEvent(key, true);
    if (key == ImGuiKey_Space) io.AddInputCharacter(' ');
    io.AddKeyEvent(key, false);
    io.AddKeyEvent(ImGuiMod_Shift, false);
    run_frames();
  }
  std::string focused() {
    return focus.focused() == nullptr ? "" : label_of(app.semantics(), *focus.focused());
  }
  void tab_to(std::string_view label, bool backwards = true) {
    for (int i = 0; i < 150 && focused() != label; ++i) hit(ImGuiKey_Tab, backwards);
    REQUIRE(focused() == label);
  }
};

TEST_CASE("desktop focus: Tab reaches every control with a ring, and Shift+Tab goes back") {
  Desktop desktop;
  const int unfocused = desktop.drawn(ink.accent);
  std::set<uint32_t> left;
  for (const SemanticItem& item : desktop.app.semantics().items())
    if (static_cast<SemanticRole>(item.role) == SemanticRole::button) left.insert(item.id);
  std::string previous;
  for (int i = 0; i < 150 && !left.empty(); ++i) {
    previous = desktop.focused();
    desktop.hit(ImGuiKey_Tab);
    REQUIRE(desktop.focus.focused() != nullptr);
    CHECK_MESSAGE(desktop.drawn(ink.accent) > unfocused, desktop.focused());
    left.erase(desktop.focus.focused()->id);
  }
  CHECK(left.empty());
  desktop.hit(ImGuiKey_Tab, true);
  CHECK(desktop.focused() == previous);
}

TEST_CASE("desktop focus: Enter and Space press, and the focus moves to the next choice") {
  Desktop desktop;
  const size_t actions = desktop.app.run()->journal().size();
  desktop.tab_to("Crash");
  desktop.hit(ImGuiKey_Enter);
  CHECK(desktop.focused() == "Server A");
  desktop.hit(ImGuiKey_Space);
  CHECK(desktop.app.run()->journal().size() == actions + 1);
  CHECK(desktop.find("Pause") == nullptr);

  desktop.tab_to("Partition");
  desktop.hit(ImGuiKey_Space);
  ImGui::GetIO().AddInputCharacter('b');  // It gives Enter back to the screen.
  desktop.run_frames();
  desktop.hit(ImGuiKey_Enter);
  CHECK(desktop.app.run()->journal().back().action.kind == ActionKind::partition);

  desktop.tab_to("More faults");
  desktop.hit(ImGuiKey_Enter);
  const std::string entry = desktop.focused();
  REQUIRE(desktop.find(entry) != nullptr);
  desktop.hit(ImGuiKey_Escape);
  CHECK(desktop.find(entry) == nullptr);
  CHECK(desktop.focused().empty());
}

TEST_CASE("desktop focus: a text field and the window's menus keep their keys") {
  Desktop desktop;
  desktop.press("View: Everything");
  desktop.open_tool("Setup");
  click_item(desktop, "Server names");
  desktop.hit(ImGuiKey_Tab);
  desktop.hit(ImGuiKey_Tab, true);
  REQUIRE(desktop.focused() == "Server names");
  desktop.hit(ImGuiKey_Enter);
  type_text(desktop, "X");
  desktop.hit(ImGuiKey_Space);
  type_text(desktop, "Y");
  CHECK(desktop.value("Server names").ends_with("X Y"));

  desktop.hit(ImGuiKey_Tab);
  desktop.prompt.request();
  desktop.run_frames();
  REQUIRE(desktop.find("Keep working") != nullptr);
  desktop.hit(ImGuiKey_Enter);
  CHECK(desktop.find("Keep working") == nullptr);
}

}  // namespace paxoscope::ui::keyboard_focus_test
