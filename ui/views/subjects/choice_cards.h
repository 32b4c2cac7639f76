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

/// Fills `area` from its top with rows of `columns` cards. Returns the position of the one that is pressed.
std::optional<size_t> draw_choice_cards(Context& context, std::string_view key, const Rect& area,
                                        std::span<const ChoiceCard> cards, size_t columns);

}  // namespace paxoscope::ui
