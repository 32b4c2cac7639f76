// Cards that each offer something to try.
#pragma once

#include <optional>
#include <span>
#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct ChoiceCard {
  std::string_view title;
  std::string_view detail;  ///< A low card leaves it to screen readers.
};

/// Returns the place of one of `count` cards.
Rect choice_card_rect(const Rect& area, size_t count, size_t columns, size_t position);
/// Fills `area` from its top with rows of `columns` cards. Returns the position of the one that is pressed.
std::optional<size_t> draw_choice_cards(Context& context, std::string_view key, const Rect& area,
                                        std::span<const ChoiceCard> cards, size_t columns);

}  // namespace paxoscope::ui
