// The lab's controls: playback on the left, then the actions on the cluster, and Undo.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/menus/run_menu.h"
#include "ui/views/menus/speeds.h"

namespace paxoscope::ui {

/// What the Next button of a step-by-step view says, and the state of its neighbours.
struct NextButton {
  std::string_view word = "Next";
  std::string_view short_word = "Next";  ///< For a narrow row.
  std::string_view detail = {};          ///< For screen readers.
  bool is_at_rest = false;               ///< Next has nowhere to go, so it does not stand out.
  bool is_automatic = false;             ///< Play is telling the story.
  bool shows_experiment = false;
  bool is_calm = false;  ///< It is the lab's start, which has only the first three actions.
};

/// Draws the row of controls. In a narrow row, the playback buttons lose their words before the actions do.
void draw_transport(Context& context, const Rect& area, float speed, RunMenu& menu);
/// Draws the actions as a grid of buttons, for a phone.
void draw_act_sheet(Context& context, const Rect& area);
/// Draws the controls of a step-by-step view. Returns whether a phone's button for the actions was pressed.
bool draw_subject_controls(Context& context, const Rect& area, RunMenu& menu, bool shows_actions,
                           const NextButton& next);
/// Draws that view's actions as a grid of buttons, for a phone.
void draw_subject_act_sheet(Context& context, const Rect& area, const RunMenu& menu);

}  // namespace paxoscope::ui
