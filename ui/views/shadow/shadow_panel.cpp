#include "ui/views/shadow/shadow_panel.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/following/server_following.h"
#include "ui/views/shadow/life_line.h"
#include "ui/views/shadow/shadow_rows.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kLetterRow = 52;
constexpr float kOneServerBelow = 600;  ///< A narrower tab shows one server at a time.

/// Whether the user has selected an entry that is in some server's log.
bool entry_is_selected(const Observation& seen, const Selection& selection) {
  if (selection.chosen.kind != Item::Kind::entry) return false;
  return std::any_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& server) {
    return std::any_of(server.cells.begin(), server.cells.end(),
                       [&](const LogCell& cell) { return cell.attempt_id == selection.chosen.number; });
  });
}

/// What stands in place of a life.
const char* hint_for(const Observation& seen) {
  if (!seen.lives.empty())
    return "This entry's future was resolved or cancelled long ago, so its history is no longer available. "
           "Rewind to see it.";
  return "Choose **Propose** to add an entry. Its server creates a shadow entry, which records the proposer, "
         "a counter and a ballot, and returns a future. The future's lifecycle appears here.";
}

/// The card at the foot of the tab.
class LifeOrHint {
 public:
  LifeOrHint(const Observation& seen, const FutureLife* life, float width)
      : life_(life),
        hint_(hint_for(seen)),
        height_(life != nullptr ? life_card_height(*life, width, {})
                                : paragraph(nullptr, {}, width - px(28), 13, 20, 0, hint_) + px(20)) {}

  float height() const { return height_; }

  void draw(Context& context, const Rect& card) const {
    if (life_ != nullptr) return draw_life_card(context, card, *life_, {});
    canvas().AddRectFilled(card.min, card.max, ink.bg2, px(8));
    paragraph(&canvas(), {card.min.x + px(14), card.min.y + px(10)}, card.width() - px(28), 13, 20, ink.body,
              hint_);
    std::string spoken = hint_;
    std::erase(spoken, '*');
    context.semantics.add("life hint", SemanticRole::text, "No future selected", spoken, card);
  }

 private:
  const FutureLife* life_;
  const char* hint_;
  float height_;
};

size_t letters_per_row(float width) {
  return std::max<size_t>(static_cast<size_t>((width - px(16)) / px(48)), 1);
}

/// Draws a button per server, which chooses the one row that a narrow view shows.
void draw_server_letters(Context& context, ImVec2 top_left, float width, ServerId shown) {
  size_t position = 0;
  for (const ServerView& server : context.frame.observation.servers) {
    const size_t line = position / letters_per_row(width);
    const size_t column = position++ % letters_per_row(width);
    const ImVec2 at{top_left.x + px(12) + px(48) * static_cast<float>(column),
                    top_left.y + px(4) + px(kLetterRow) * static_cast<float>(line)};
    const std::string letter = server_label(server.id);
    if (button(context, "shadow server " + letter, {at, {at.x + px(44), at.y + px(44)}}, ButtonStyle::outline,
               concat("Show ", letter, "'s shadow log"), letter, nullptr, true, server.id == shown)) {
      context.selection.server = server.id;
      stop_following_servers(context.memory);
      context.animating = true;
    }
  }
}

}  // namespace

const FutureLife* selected_life(const Observation& seen, const Selection& selection) {
  const FutureLife* latest = nullptr;
  for (const FutureLife& life : seen.lives) {
    if (selection.chosen.kind == Item::Kind::entry && selection.chosen.number == life.attempt_id)
      return &life;
    if (latest == nullptr ||
        life.attempts.back().stages.back().event >= latest->attempts.back().stages.back().event)
      latest = &life;
  }
  return entry_is_selected(seen, selection) ? nullptr : latest;
}

void draw_shadow_log(Context& context, const Rect& area) {
  const Observation& seen = context.frame.observation;
  if (seen.servers.empty()) return;
  const FutureLife* life = selected_life(seen, context.selection);
  const float card_left = area.min.x + px(8);
  const float card_right = area.max.x - px(8);
  const LifeOrHint card(seen, life, card_right - card_left);
  const float foot = card.height() + px(8);

  ShadowStyle style;
  float letters = 0;
  if (area.width() < px(kOneServerBelow)) {
    style.only_server =
        server_of(seen, chosen_server(context)) != nullptr ? chosen_server(context) : seen.servers.front().id;
    const size_t lines = (seen.servers.size() - 1) / letters_per_row(area.width()) + 1;
    letters = px(kLetterRow) * static_cast<float>(lines);
  }
  // The card stays whole at the foot while the rows above it shrink and then scroll. Only where that would
  // leave too little for the rows does the card scroll with them.
  const bool pinned = style.only_server == 0 && area.height() - foot >= px(100);
  const Rect scrolling{area.min, {area.max.x, pinned ? area.max.y - foot : area.max.y}};
  float rows = shadow_rows_height(seen, style) +
               (context.selection.nobody_knows && style.only_server == 0 ? px(48) : 0);
  if (pinned && rows > scrolling.height()) {
    style.legend = shadow_rows_min_height(seen, style) + px(20) <= scrolling.height();
    rows = std::max(scrolling.height(), shadow_rows_min_height(seen, style));
  }
  const float height = letters + rows + (pinned ? 0 : foot);
  auto& scroll = context.memory.of<Scroll>("shadow log");
  scroll.begin(context, scrolling, height);
  {
    const Within within(context, scrolling);
    const float top = scroll.top() + letters;
    if (letters > 0)
      draw_server_letters(context, {area.min.x, scroll.top()}, area.width(), style.only_server);
    draw_shadow_rows(context, {{area.min.x, top}, {area.max.x, top + rows}}, style, life);
    if (!pinned) card.draw(context, {{card_left, top + rows}, {card_right, top + rows + card.height()}});
  }
  scroll.end(height);
  if (pinned) register_sheet({{area.min.x, scrolling.max.y}, area.max});
  if (pinned)
    card.draw(context, {{card_left, scrolling.max.y}, {card_right, scrolling.max.y + card.height()}});
}

}  // namespace paxoscope::ui
