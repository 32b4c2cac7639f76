// The texts and cards of a step-by-step view, and the column in which they stand with its picture.
#pragma once

#include <span>

#include "analysis/story/step_text.h"
#include "analysis/story/suggestions.h"
#include "ui/chrome/subject_bars.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/views/subjects/choice_cards.h"
#include "ui/views/subjects/subject_view.h"

namespace paxoscope::ui {

/// Draws the headline and the reason into `box`, as large as they fit.
void draw_step_headline(Context& context, const Rect& box, const ToldStep& told, bool is_lecture);

/// Returns the height of a card with a bar at its left and `words`, and draws it.
float remark_card_height(float width, const TextStyle& style, const std::string& words);
void draw_remark_card(const Rect& card, const TextStyle& style, const std::string& words);

/// Something that the lab's start offers to open.
struct Invitation {
  ChoiceCard card;
  Command command;
};

struct StoryColumn {
  const ToldStep& told;
  const SubjectPicture& picture;
  PictureChange change;
  std::span<const Suggestion> suggestions = {};
  std::span<const Invitation> invitations = {};
  const StoryStrip* strip =
      nullptr;  ///< Set if the screen is too low for a headline and a strip of their own.
};

/// Draws the picture, with the script's remark and the cards under it. What does not fit into `area` scrolls.
void draw_story_column(Context& context, const Rect& area, const StoryColumn& column);
/// Returns how many rows of servers fit into a column of this height, in CSS pixels.
size_t rows_that_fit(float height, Subject subject);

}  // namespace paxoscope::ui
