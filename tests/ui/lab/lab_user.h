// The lab's step-by-step views, as a test moves through them.
#pragma once

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "tests/ui/input.h"
#include "tests/ui/layout/layout_check.h"
#include "tests/ui/shown.h"

namespace paxoscope::ui::subjects_test {

/// Opens the lab as a newcomer does, and asks for all of its controls unless `is_calm`.
struct Lab : Shown {
  explicit Lab(int width = 1280, int height = 720, bool is_calm = false) : Shown("lab", 0, width) {
    start(width, height);
    app.load(nullptr);
    app.navigate_to(Section::lab);
    settle();
    if (!is_calm) press("More to try");
  }

  std::string headline() {
    for (const SemanticItem& item : app.semantics().items())
      if (static_cast<SemanticRole>(item.role) == SemanticRole::heading)
        return label_of(app.semantics(), item);
    return "";
  }
  /// Presses the clicker's forward key until the story is at rest, and returns the headlines.
  std::vector<std::string> click_through() {
    std::vector<std::string> headlines = {headline()};
    while (check_layout(), find_ending("more step") || find_ending("more steps")) {
      press_key(*this, ImGuiKey_PageDown);
      headlines.push_back(headline());
      REQUIRE(headlines.size() < 40);
    }
    return headlines;
  }
  bool find_ending(std::string_view end) {
    return std::any_of(
        app.semantics().items().begin(), app.semantics().items().end(),
        [&](const SemanticItem& item) { return label_of(app.semantics(), item).ends_with(end); });
  }
  bool says(const char* words) { return app.semantics().text().find(words) != std::string::npos; }
  void act_on(const char* button, const char* server) {
    press(button);
    press(beginning(concat("Server ", server)));
  }
  void change(const Command& command) {
    app.lab_screen().apply(command);
    settle();
  }
  void check_layout() {
    const LayoutRecorder recorder;
    app.frame(now += 0.02);
    INFO(headline());
    CHECK(layout_faults(recorder.boxes, app.semantics(), {}) == "");
  }
};

}  // namespace paxoscope::ui::subjects_test
