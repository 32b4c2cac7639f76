#include "ui/views/subjects/choice_cards.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kMinDetailSize = 11;

float card_text_room(float card_width) {
  return card_width - px(phone() ? 12 : 24);
}

void draw_card_text(const Rect& card, const ChoiceCard& choice, bool has_detail) {
  const float x = card.min.x + px(phone() ? 8 : 16), room = card_text_room(card.width());
  const float size = phone() ? 14 : card.height() >= px(56) ? 18 : 16;
  const float title_size = fitting_size(Font::semibold, size, size - 3, choice.title, room);
  const bool is_title_cut = text_width(Font::semibold, title_size, choice.title) > room;
  if (!has_detail || is_title_cut || card.height() < px(2.6f * size)) {
    // The title alone, in two lines if it needs them.
    const size_t space =
        is_title_cut ? choice.title.find(' ', choice.title.size() / 2 - 2) : std::string_view::npos;
    const float offset =
        space != std::string_view::npos && card.height() >= px(2.4f * title_size) ? px(title_size * 0.6f) : 0;
    elided_text({x, card.middle().y - offset}, Font::semibold, title_size, ink.text,
                offset > 0 ? choice.title.substr(0, space) : choice.title, room);
    if (offset > 0)
      elided_text({x, card.middle().y + offset}, Font::semibold, title_size, ink.text,
                  choice.title.substr(space + 1), room);
    return;
  }
  elided_text({x, card.middle().y - px(size * 0.62f)}, Font::semibold, title_size, ink.text, choice.title,
              room);
  elided_text({x, card.middle().y + px(size * 0.62f)}, Font::regular,
              fitting_size(Font::regular, size - 2, kMinDetailSize, choice.detail, room), ink.body,
              choice.detail, room);
}

}  // namespace

Rect choice_card_rect(const Rect& area, size_t count, size_t columns, size_t position) {
  const float gap = px(phone() ? 4 : 8);
  const size_t rows = (count + columns - 1) / columns, row = position / columns;
  const float width = std::floor((area.width() + gap) / static_cast<float>(columns)) - gap;
  const float height = std::min(px(76), std::floor((area.height() + gap) / static_cast<float>(rows)) - gap);
  const ImVec2 corner{area.min.x + (width + gap) * static_cast<float>(position % columns),
                      area.min.y + (height + gap) * static_cast<float>(row)};
  return {corner, {corner.x + width, corner.y + height}};
}

std::optional<size_t> draw_choice_cards(Context& context, std::string_view key, const Rect& area,
                                        std::span<const ChoiceCard> cards, size_t columns) {
  const float width = choice_card_rect(area, cards.size(), columns, 0).width();
  const bool has_details = std::all_of(cards.begin(), cards.end(), [&](const ChoiceCard& card) {
    return text_width(Font::regular, kMinDetailSize, card.detail) <= card_text_room(width);
  });
  std::optional<size_t> pressed;
  for (size_t i = 0; i < cards.size(); ++i) {
    const Rect card = choice_card_rect(area, cards.size(), columns, i);
    rounded_rect(canvas(), card, px(8), hovered(card) ? ink.bg3 : ink.bg2, ink.line2, px(1));
    draw_card_text(card, cards[i], has_details);
    if (hot_area(context, concat(key, " ", i), card, cards[i].title, cards[i].detail)) pressed = i;
  }
  return pressed;
}

}  // namespace paxoscope::ui
