// The controls of the search for a counterexample, and the card that explains its result.
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The foot of a disabled line's box: what the line did, and the button that starts or cancels the search.
struct SearchPrompt {
  std::string key;         ///< Unique among the prompts of a frame.
  std::string switch_id;   ///< The rule whose counterexample is wanted first.
  std::string status;      ///< "Disabled: would have refused here"
  std::string detail;      ///< Shown under the status, in the code's font.
  bool alarming = false;   ///< The status is shown in the colour of danger.
  bool has_button = true;  ///< False where another line of the same rule has it.
};

/// Draws the box around a disabled line.
void draw_disabled_background(const Rect& box);

/// Returns the key of the prompt's button, which is the same for Find and Cancel so that it keeps the focus.
inline std::string search_button_key(const SearchPrompt& prompt) {
  return "counterexample " + prompt.key;
}
/// Returns the height of a prompt that is `width` wide. Frame::debug must be set.
float search_prompt_height(const Frame& frame, const SearchPrompt& prompt, float width);
void draw_search_prompt(Context& context, const SearchPrompt& prompt, const Rect& area);

/// If the lab shows a counterexample, draws a card from `top` down that names the violated invariant and
/// leads to the guilty line. `key` tells apart the cards of one frame. Returns the y at which it ends.
float draw_diagnosis(Context& context, const Rect& column, float top, std::string_view key);

}  // namespace paxoscope::ui
