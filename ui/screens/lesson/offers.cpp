// What the end of a lesson offers beside the next one.
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {
float pitch_of(const LessonLook& look) { return px(look.form == LessonForm::phone ? 64 : look.sizes.option_pitch * 1.15f); }
}  // namespace

float offers_height(const LessonLook& look, size_t count) { return pitch_of(look) * static_cast<float>(count); }

std::optional<size_t> draw_offers(Context& context, const Rect& area, const LessonLook& look,
                                  const std::vector<Offer>& offers) {
  const float margin = look.form == LessonForm::phone ? px(16) : 0, css = std::min(look.sizes.option_words, 20.0f);
  const float pitch = std::min(pitch_of(look), area.height() / static_cast<float>(offers.size()));
  std::optional<size_t> pressed;
  float y = area.min.y;
  for (size_t i = 0; i < offers.size(); ++i, y += pitch) {
    const Offer& offer = offers[i];
    const Rect card{{area.min.x + margin, y}, {area.max.x - margin, y + pitch - px(pitch < px(68) ? 8 : 12)}};
    rounded_rect(canvas(), card, px(10), hovered(card) ? ink.bg3 : ink.bg2, ink.line2, px(1));
    const float left = card.min.x + px(css * 3), width = card.max.x - left - px(12), middle = card.middle().y;
    text(canvas(), {card.min.x + px(css * 1.5f), middle}, Align::centre, Font::icon, css * 1.15f, ink.accent, offer.shape);
    text({left, middle - px(css * 0.72f)}, Font::semibold, css, ink.text, offer.word, width);
    text({left, middle + px(css * 0.72f)}, Font::regular, css * 0.8f, ink.text2, offer.text, width);
    if (hot_area(context, concat("offer ", static_cast<int>(offer.kind)), card, offer.word, offer.text, SemanticRole::button, 0, 10)) pressed = i;
  }
  return pressed;
}

}  // namespace paxoscope::ui
