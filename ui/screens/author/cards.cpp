// The captured moments as small pictures, in the order of the run.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/moments.h"
#include "ui/screens/author/screen.h"

namespace paxoscope::ui {
namespace {

/// Who leads, who is down, which links are cut, and what is on its way.
void draw_small_stage(const Rect& area, const Observation& seen, const Timeline& timeline) {
  Canvas& list = canvas();
  const ImVec2 middle{area.middle().x, area.middle().y + px(7)};
  const size_t count = seen.servers.size();
  const float radius = std::min(px(10), area.height() * (count > 5 ? 0.09f : 0.13f)), high = area.height() / 2 - radius - px(7);
  std::vector<ImVec2> at;
  for (size_t i = 0; i < count; ++i) {
    const float angle = 6.2831853f * static_cast<float>(i) / static_cast<float>(count);
    at.push_back({middle.x + std::sin(angle) * high * 1.5f, middle.y - std::cos(angle) * high});
  }
  const auto place = [&](ServerId id) {
    for (size_t i = 0; i < count; ++i)
      if (seen.servers[i].id == id) return at[i];
    return middle;
  };
  for (const LinkView& link : seen.links) {
    if (link.from > link.to) continue;
    const ImVec2 a = place(link.from), b = place(link.to);
    if (link.up) list.AddLine(a, b, with_alpha(ink.link, 0.5f), px(1));
    else dashed_line(list, a, b, with_alpha(ink.danger, 0.6f), px(1), px(2), px(3));
  }
  for (const MessageView& message : seen.messages) {
    if (message.family == MessageFamily::heartbeat) continue;
    const EpochColours colours = colours_of(message.epoch, timeline);
    const ImVec2 centre = lerp(place(message.from), place(message.to), 0.5f);
    rounded_rect(list, {centre.x - px(7), centre.y - px(4)}, {centre.x + px(7), centre.y + px(4)}, px(4),
                 message.family == MessageFamily::reply ? ink.bg0 : colours.fill, colours.stroke, px(1));
  }
  for (size_t i = 0; i < count; ++i) {
    const ServerView& server = seen.servers[i];
    const EpochColours colours = colours_of(server.epoch, timeline);
    const bool down = server.status == ServerStatus::down;
    list.AddCircleFilled(at[i], radius, down ? ink.bg0 : colours.fill, 24);
    if (down) dashed_circle(list, at[i], radius, ink.line2, px(1), px(3), px(2));
    else list.AddCircle(at[i], radius, colours.stroke, 24, px(server.role == Role::leader ? 2.5f : 1));
    server_name_in_disc(list, at[i], radius, 11, down ? ink.text3 : ink.text, server_name(seen, server.id));
    if (server.role == Role::leader && !down) crown(list, {at[i].x, at[i].y - radius - px(6)}, px(10), colours.stroke, true);
  }
}

}  // namespace

void AuthorScreen::draw_card(Context& context, const Rect& place, size_t number, const Run& run) {
  const DraftCard& card = draft_->cards[number];
  const bool present = present_ == number, comes = Draft::comes(card, run);
  rounded_rect(canvas(), place, px(8), present ? mix(ink.bg2, ink.accent, 0.15f) : ink.bg2, present ? ink.accent : comes ? 0 : ink.danger, px(2));
  const float foot = place.max.y - px(15);
  if (place.height() > px(60)) draw_small_stage({place.min, {place.max.x, place.max.y - px(28)}}, card.seen, run.timeline());
  const float used = text({place.min.x + px(12), foot}, Font::mono, 12, ink.text2, concat(number + 1)) + px(8);
  const std::string words = !comes ? "no longer reached" : card.title.empty() ? "untitled" : card.title;
  text({place.min.x + px(12) + used, foot}, present ? Font::semibold : Font::regular, 12, !comes ? ink.danger : card.title.empty() ? ink.text2 : ink.text,
       words, place.width() - px(44) - used);
  if (!card.question.empty()) text(canvas(), {place.max.x - px(16), place.min.y + px(14)}, Align::centre, Font::semibold, 13, ink.text, "?");
  const Rect remove{{place.max.x - px(28), place.max.y - px(28)}, {place.max.x - px(4), place.max.y - px(4)}};
  if ((present || !comes) && button(context, concat("drop card ", card.event), remove, ButtonStyle::plain, concat("Remove step ", number + 1), "", icon::times)) {
    draft_->cards.erase(draft_->cards.begin() + static_cast<std::ptrdiff_t>(number));
    present_.reset();
    judged_.clear();
    return;
  }
  const Rect press{place.min, {present || !comes ? remove.min.x : place.max.x, place.max.y}};
  if (hot_area(context, concat("card ", card.event), press, concat("Step ", number + 1), words, SemanticRole::toggle, present, 8) && comes)
    ask(context, cmd::SeekEvent{card.event});
}

bool AuthorScreen::draw_cards(Context& context, const Rect& row, const Run& run) {
  const CardRow cards(row, draft_->cards.size(), present_);
  for (size_t i = cards.first; i < std::min(cards.last, draft_->cards.size()); ++i) draw_card(context, cards.place(i), i, run);
  const Rect next = cards.place(cards.last), more{next.min, {std::min(next.max.x, row.max.x), row.max.y}};
  rounded_rect(canvas(), more, px(8), mix(ink.bg1, ink.accent, hovered(more) ? 0.14f : 0.06f), 0, 0);
  dashed_rect(canvas(), more, px(8), ink.accent, px(2), px(6), px(5));
  const float middle = more.middle().x, height = more.height();
  const char* when = !present_ ? "at this moment" : *present_ + 1 == draft_->cards.size() ? "at the next event" : "after the last step";
  text(canvas(), {middle, more.min.y + height * 0.28f}, Align::centre, Font::icon, 20, ink.accent, icon::plus);
  text(canvas(), {middle, more.min.y + height * 0.56f}, Align::centre, Font::semibold, 13, ink.text, "Add a step");
  text(canvas(), {middle, more.min.y + height * 0.8f}, Align::centre, Font::regular, 12, ink.text2, concat(when, " (Enter)"));
  return hot_area(context, "capture", more, "Add a step", when, SemanticRole::button, kStartsTyping, 8);
}

}  // namespace paxoscope::ui
