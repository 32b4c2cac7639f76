// The card of one item in My work.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ui/chrome/search/page_scroll.h"
#include "work/work_library.h"

namespace paxoscope::ui {

/// Returns a card's height in device pixels.
float work_card_height();
/// Returns the item's name, or what stands in for it.
std::string work_name(const WorkLibrary::Entry& entry);

/// Draws the card, and issues the commands of its buttons. Returns whether its menu was asked for.
/// `ticked` has the keys of the items for a new lecture, in its order.
bool draw_work_card(Context& context, PageScroll& scroll, const Rect& card, const WorkLibrary::Entry& entry,
                    uint64_t now_ms, bool is_selected, std::vector<std::string>& ticked);

}  // namespace paxoscope::ui
