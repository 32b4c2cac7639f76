// The two bars of the lab's step-by-step views: their tabs, and the strip of steps.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct SubjectTabs {
  const SubjectCatalogue& catalogue;
  std::optional<Subject> open;  ///< Empty for Everything.
  bool follows_story = true;
};

/// The latest steps of a story. It does not give away the later ones.
struct StoryStrip {
  static constexpr size_t kMaxItems = 6;  ///< The count of the steps ahead is one of them.

  struct Item {
    std::string caption;  ///< Who has acted, or the step's view.
    std::string label;
    uint64_t event = 0;
    bool is_action = false;
    bool is_editable = false;  ///< It is the user's own action.
  };

  std::vector<Item> passed;
  size_t steps_ahead = 0;
  float read_share = 1;  ///< While the story plays, how much of the time for its latest step has passed.
};

/// Draws a tab for each subject and one for Everything. If they do not fit, a menu takes their place.
void draw_subject_tabs(Context& context, const Rect& row, const SubjectTabs& view);
/// Draws that menu while it is open. Call it after everything that the menu covers.
void draw_subject_menu(Context& context, const Rect& whole, const SubjectTabs& view);
/// A click on a step returns to it, and on the user's own also opens the experiment. A phone labels only the
/// latest one.
void draw_story_strip(Context& context, const Rect& row, const StoryStrip& strip);

}  // namespace paxoscope::ui
