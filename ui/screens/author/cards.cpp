// The captured moments as small pictures, in the order of the run.
#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/moments.h"
#include "ui/screens/author/screen.h"
#include "ui/views/cluster/small_stage.h"

namespace paxoscope::ui {

void AuthorScreen::draw_card(Context& context, const Rect& place, size_t number, const Run& run) {
  const DraftCard& card = draft_->cards[number];
  const bool present = present_ == number, comes = Draft::comes(card, run);
  rounded_rect(canvas(), place, px(8), present ? mix(ink.bg2, ink.accent, 0.15f) : ink.bg2,
               present ? ink.accent
               : comes ? 0
                       : ink.danger,
               px(2));
  const float foot = place.max.y - px(15);
  if (place.height() > px(60))
    draw_small_stage({place.min, {place.max.x, place.max.y - px(28)}}, card.seen, run.timeline());
  const float used = text({place.min.x + px(12), foot}, Font::mono, 12, ink.text2,
                          concat(number + 1, "/", draft_->cards.size())) +
                     px(8);
  const std::string words = !comes ? "no longer reached" : card.title.empty() ? "untitled" : card.title;
  text({place.min.x + px(12) + used, foot}, present ? Font::semibold : Font::regular, 12,
       !comes               ? ink.danger
       : card.title.empty() ? ink.text2
                            : ink.text,
       words, place.width() - px(44) - used);
  if (!card.question.empty())
    text(canvas(), {place.max.x - px(16), place.min.y + px(14)}, Align::centre, Font::semibold, 13, ink.text,
         "?");
  const Rect remove{{place.max.x - px(28), place.max.y - px(28)}, {place.max.x - px(4), place.max.y - px(4)}};
  if ((present || !comes) && button(context, concat("drop card ", card.event), remove, ButtonStyle::plain,
                                    concat("Remove step ", number + 1), "", icon::times)) {
    draft_->cards.erase(draft_->cards.begin() + static_cast<std::ptrdiff_t>(number));
    present_.reset();
    judged_.clear();
    return;
  }
  const Rect press{place.min, {present || !comes ? remove.min.x : place.max.x, place.max.y}};
  if (hot_area(context, concat("card ", card.event), press, concat("Step ", number + 1), words,
               SemanticRole::toggle, present, 8) &&
      comes)
    ask(context, cmd::SeekEvent{card.event});
}

bool AuthorScreen::draw_cards(Context& context, const Rect& row, const Run& run) {
  const CardRow cards(row, draft_->cards.size(), present_.value_or(latest_));
  for (size_t i = cards.first; i < std::min(cards.last, draft_->cards.size()); ++i)
    draw_card(context, cards.place(i), i, run);
  const Rect next = cards.place(cards.last), more{next.min, {std::min(next.max.x, row.max.x), row.max.y}};
  rounded_rect(canvas(), more, px(8), mix(ink.bg1, ink.accent, hovered(more) ? 0.14f : 0.06f), 0, 0);
  dashed_rect(canvas(), more, px(8), ink.accent, px(2), px(6), px(5));
  const float middle = more.middle().x, height = more.height();
  const char* when = !present_                               ? "at this moment"
                     : *present_ + 1 == draft_->cards.size() ? "at the next event"
                                                             : "after the last step";
  text(canvas(), {middle, more.min.y + height * 0.28f}, Align::centre, Font::icon, 20, ink.accent,
       icon::plus);
  text(canvas(), {middle, more.min.y + height * 0.56f}, Align::centre, Font::semibold, 13, ink.text,
       "Add a step");
  text(canvas(), {middle, more.min.y + height * 0.8f}, Align::centre, Font::regular, 12, ink.text2,
       concat(when, " (Enter)"));
  return hot_area(context, "capture", more, "Add a step", when, SemanticRole::button, kStartsTyping, 8);
}

}  // namespace paxoscope::ui
