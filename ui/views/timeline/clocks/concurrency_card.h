// The card under the lab's clock diagram, which asks which events are concurrent with the selected one.
#pragma once

#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// The event's name and a question mark complete it.
inline constexpr char kConcurrencyQuestion[] = "Which events are concurrent with ";

/// A card has one line if it is low, and otherwise a heading with a line below it.
class ConcurrencyCard {
 public:
  /// Draws the card's frame. `zoom` is 1 at the lab's ordinary text size.
  ConcurrencyCard(Context& context, const Rect& area, float zoom);

  /// `answer` is used only while `revealed`, which the card's button toggles.
  void draw_question(const std::string& event, const std::string& answer, bool& revealed);
  /// Says why there is nothing to ask yet. Returns true if the user has asked for the example.
  bool draw_start(const char* heading, bool offers_example);

 private:
  /// Draws the hint or the answer, and returns its right edge.
  float draw_detail(Font face, float css_size, ImU32 colour, const std::string& words, float heading_right,
                    float right) const;

  Context& context_;
  Rect inner_;
  float zoom_;
  bool is_low_;
  bool is_narrow_;  ///< The button stands beside the heading, and the legend has a third line.
  float heading_y_;
  Rect buttons_;
};

/// Returns the height of a card with more than one line.
float concurrency_card_height(float width, float zoom);

}  // namespace paxoscope::ui
