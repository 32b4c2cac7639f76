#include "ui/views/tools/traitor/tray_cards.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <utility>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/scroll.h"
#include "ui/views/logs/request_colours.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kTrayMargin = 16, kCardGap = 8, kCardPadding = 12, kReceiverWidth = 40, kStatusWidth = 74;
/// A longer group gets a row that chooses for all remaining receivers, and opens only when it is its turn.
constexpr size_t kMaxShortGroup = 4;
constexpr size_t kMaxOpenFinishedGroups = 2;

/// What the cards keep between frames.
struct TrayCardsState {
  Scroll scroll;
  std::map<uint64_t, bool> opened;  ///< The groups that the user has opened or folded, by ID.
  /// The IDs of the next move and of the newest group, when the former was last scrolled into view.
  std::pair<uint64_t, uint64_t> revealed;
};

float card_head_height() {
  return px(phone() ? 44 : 34);
}
float card_row_height() {
  return px(phone() ? 48 : 36);
}

bool has_rest_row(const TrayGroup& group) {
  return group.rows.size() > (phone() ? 1 : kMaxShortGroup) && group.count(TrayState::waiting) > 0;
}

float card_height(const TrayGroup& group, bool open) {
  const auto rows = static_cast<float>(group.rows.size() + (has_rest_row(group) ? 1 : 0));
  return card_head_height() + (open ? card_row_height() * rows + px(6) : 0);
}

/// Returns the position of the group that is the user's next move: the newest one that waits, or the first of
/// several such messages in a row that are of one kind or from one event. If none waits, it is the last
/// group.
size_t next_move(const std::vector<TrayGroup>& groups) {
  size_t next = groups.size();
  for (size_t i = groups.size(); i-- > 0;) {
    const TrayEntry& entry = groups[i].first();
    if (next < groups.size() && entry.held_event != groups[next].first().held_event &&
        (type_of(entry) != type_of(groups[next].first()) || entry.epoch != groups[next].first().epoch))
      break;
    if (groups[i].count(TrayState::waiting) > 0) next = i;
  }
  return std::min(next, groups.size() - 1);
}

/// Opens the next move and the short groups that wait after it, and then the newest others that fit into
/// `height`.
std::vector<bool> choose_open_groups(const std::vector<TrayGroup>& groups, size_t next,
                                     const TrayCardsState& state, float height) {
  std::vector<bool> open(groups.size(), false);
  size_t finished = 0;
  height -= card_height(groups[next], true) + px(kCardGap);
  for (size_t i = groups.size(); i-- > 0;) {
    const bool waits = groups[i].count(TrayState::waiting) > 0;
    const float older = i > 0 ? card_head_height() + px(kCardGap) : 0;  // The group above it stays in view.
    if (!waits) ++finished;
    if (const auto chosen = state.opened.find(groups[i].id()); chosen != state.opened.end())
      open[i] = chosen->second;
    else if (i == next || (waits && i > next && groups[i].rows.size() <= kMaxShortGroup))
      open[i] = true;
    else
      open[i] =
          (waits || finished <= kMaxOpenFinishedGroups) && card_height(groups[i], true) + older <= height;
    if (i != next) height -= card_height(groups[i], open[i]) + px(kCardGap);
  }
  return open;
}

/// Says how to get the first message into the tray.
std::string empty_tray_note(const Observation& seen) {
  const ByzantineView& byzantine = seen.byzantine;
  const std::string name = server_name(seen, first_of(byzantine.played));
  if (!byzantine.is_signed)
    return concat("The tray is empty. Press Propose or Time out, click server ", name,
                  ", and then press Play. Heartbeats are not held.");
  if (byzantine.requests.size() >= 2)
    return "The tray is empty. Press Play, which pauses when a message arrives here.";
  if (byzantine.requests.size() == 1)
    return concat("One request is signed. For a second, press Propose and click server ", name,
                  " again. Then press Play.");
  return concat("The tray is empty. Press Propose and then click server ", name,
                ", so that a client sends it a request. Do that twice, and then press Play.");
}

const char* tray_status(TrayState state) {
  switch (state) {
    case TrayState::waiting:
      return "your move";
    case TrayState::withheld:
      return "held back";
    case TrayState::sent:
      return "in flight";
    case TrayState::delivered:
      return "delivered";
    case TrayState::lost:
      return "lost";
  }
  return "";
}

/// Draws the cards from top to bottom.
class TrayCards {
 public:
  TrayCards(Context& context, TrayCardsState& state, bool rewrites, std::vector<Action>& actions)
      : context_(context),
        seen_(context.frame.observation),
        colours_(seen_, context.frame.timeline),
        state_(state),
        rewrites_(rewrites),
        actions_(actions),
        y_(state.scroll.top()) {}

  void add_standing_lies(ServerId liar);
  void add_group(const TrayGroup& group, bool open, bool reveal);
  void add_note(std::string_view words);
  [[nodiscard]] float height() const { return std::max(0.0f, y_ - px(kCardGap) - state_.scroll.top()); }

 private:
  /// How a button looks: it can be pressed, it was, or the time for it has passed.
  enum class Look : uint8_t { offered, chosen, past };

  Rect take_card(float height);
  void draw_head(const Rect& head, const TrayGroup& group, bool open);
  void draw_row(const Rect& row, const TrayEntry& entry);
  void draw_rest_row(const Rect& row, const TrayGroup& group);
  void draw_option(const Rect& rect, const TrayOption& option, const TrayEntry& entry, Look look) const;
  [[nodiscard]] std::string describe(const TrayEntry& entry, std::string_view receiver) const;
  static Rect option_rect(const Rect& row, size_t position, size_t count);

  Context& context_;
  const Observation& seen_;
  RequestColours colours_;
  TrayCardsState& state_;
  bool rewrites_;
  std::vector<Action>& actions_;
  float y_;
};

Rect TrayCards::take_card(float height) {
  const Rect& area = state_.scroll.area();
  const float margin = px(phone() ? 8 : kTrayMargin);
  const Rect card{{area.min.x + margin, y_}, {area.max.x - margin, y_ + height}};
  y_ = card.max.y + px(kCardGap);
  rounded_rect(canvas(), card, px(8), ink.bg2, 0, 0);
  return card;
}

void TrayCards::add_note(std::string_view words) {
  const Rect& area = state_.scroll.area();
  const float width = area.width() - px(2 * ((phone() ? 8 : kTrayMargin) + kCardPadding));
  const Rect card = take_card(paragraph(nullptr, {0, 0}, width, 13, 19, 0, words) + px(20));
  paragraph(&canvas(), {card.min.x + px(kCardPadding), card.min.y + px(10)}, width, 13, 19, ink.body, words);
  context_.semantics.add("tray note", SemanticRole::text, words, "", card);
}

void TrayCards::add_standing_lies(ServerId liar) {
  std::string words;
  for (const StandingLie& standing : seen_.byzantine.standing_lies)
    if (standing.from == liar) append_item(words, " ", standing_lie_sentence(standing, seen_));
  if (words.empty()) return;
  const float width = state_.scroll.area().width() - px(2 * (kTrayMargin + kCardPadding) + 60);
  const float height = paragraph(nullptr, {0, 0}, width, 13, 19, 0, words);
  const Rect card = take_card(std::max(height + px(20), card_row_height()));
  const float middle = std::round(card.middle().y), half = px(phone() ? 22 : 14);
  paragraph(&canvas(), {card.min.x + px(kCardPadding), middle - std::round(height / 2)}, width, 13, 19,
            ink.text, words);
  const Rect stop{{card.max.x - px(60), middle - half}, {card.max.x - px(8), middle + half}};
  context_.semantics.add(concat("standing lies ", liar), SemanticRole::text, words, "",
                         Rect{card.min, {stop.min.x, card.max.y}});
  const std::string label = concat("End ", server_name(seen_, liar), "'s standing lies");
  if (bar_button(context_, label, stop, {.word = "End", .label = label}))
    actions_.push_back({.kind = ActionKind::stop_lying, .a = liar});
}

void TrayCards::add_group(const TrayGroup& group, bool open, bool reveal) {
  const Rect card = take_card(card_height(group, open));
  if (reveal)
    state_.scroll.reveal(context_, card.min.y,
                         std::min(card.max.y, card.min.y + state_.scroll.area().height()));
  Rect row{card.min, {card.max.x, card.min.y + card_head_height()}};
  draw_head(row, group, open);
  if (!open) return;
  const auto next_row = [&row] {
    row = {{row.min.x, row.max.y}, {row.max.x, row.max.y + card_row_height()}};
    return row;
  };
  for (const TrayEntry* entry : group.rows) draw_row(next_row(), *entry);
  if (has_rest_row(group)) draw_rest_row(next_row(), group);
}

void TrayCards::draw_head(const Rect& head, const TrayGroup& group, bool open) {
  const TrayEntry& first = group.first();
  const std::vector<TrayEntry>& tray = seen_.byzantine.tray;
  const bool names_sender =
      count_of(seen_.byzantine.played) != 1 ||
      std::any_of(tray.begin(), tray.end(), [&](const TrayEntry& entry) { return entry.from != first.from; });
  const std::string name =
      names_sender ? concat(server_name(seen_, first.from), "'s ", first.name) : first.name;
  const std::string position = tray_position(seen_, first), progress = tray_progress(group);
  const float middle = head.middle().y + px(open ? 2 : 0), left = head.min.x + px(kCardPadding);
  text(canvas(), {head.max.x - px(16), middle}, Align::centre, Font::icon, open ? 11 : 14,
       hovered(head) ? ink.text : ink.text3, open ? icon::chevron_down : icon::angle_right);
  const float right = head.max.x - px(38) -
                      text(canvas(), {head.max.x - px(30), middle}, Align::right, Font::regular, 12,
                           group.count(TrayState::waiting) > 0 ? ink.accent : ink.text2, progress);
  const float after =
      left + px(8) + elided_text({left, middle}, Font::semibold, 14, ink.text, name, right - left);
  if (after + text_width(Font::regular, 13, position) <= right)
    text({after, middle}, Font::regular, 13, ink.text2, position);
  if (!hot_area(
          context_, concat("tray group ", group.id()), head,
          concat(server_name(seen_, first.from), "'s ", first.name, position.empty() ? "" : ", ", position),
          progress, SemanticRole::toggle, open ? 1 : 0, 8))
    return;
  state_.opened[group.id()] = !open;
  context_.animating = true;
}

Rect TrayCards::option_rect(const Rect& row, size_t position, size_t count) {
  const float left = row.min.x + px(kCardPadding + kReceiverWidth), gap = px(5), half = px(phone() ? 22 : 14);
  const float pitch =
      std::floor(std::min((row.max.x - px(kStatusWidth) - left + gap) / static_cast<float>(count), px(140)));
  const float x = left + pitch * static_cast<float>(position);
  return {{x, row.middle().y - half}, {x + pitch - gap, row.middle().y + half}};
}

std::string TrayCards::describe(const TrayEntry& entry, std::string_view receiver) const {
  const std::string position = tray_position(seen_, entry);
  return concat(entry.name, " from ", server_name(seen_, entry.from), " to ", receiver,
                position.empty() ? "" : ", ", position);
}

void TrayCards::draw_option(const Rect& rect, const TrayOption& option, const TrayEntry& entry,
                            Look look) const {
  const bool hot = hovered(rect) && (look == Look::offered || (look == Look::past && rewrites_));
  ImU32 colour = look == Look::past && !hot ? ink.text3 : ink.text;
  if (look == Look::chosen) {
    const EpochColours own = option.withholds ? ink.neutral : colours_.of(option.request, entry.epoch);
    rounded_rect(canvas(), rect, px(6), own.fill, own.stroke, line_width(1));
    colour = own.text;
  } else if (look == Look::offered) {
    rounded_rect(canvas(), rect, px(6), hot ? ink.bg3 : ink.bg1, ink.text2, px(1));
  } else {
    rounded_rect(canvas(), rect, px(6), hot ? ink.bg3 : 0, ink.line2, px(1));
  }
  const Font face = look == Look::chosen ? Font::semibold : Font::regular;
  const float mark = look == Look::chosen ? px(13) : 0, room = rect.width() - px(6) - mark;
  const float size = fitting_size(face, 13, 11, option.word, room);
  const float left =
      std::round(rect.middle().x - (std::min(text_width(face, size, option.word), room) + mark) / 2);
  if (look == Look::chosen) tick(canvas(), {left + px(5), rect.middle().y}, colour);
  elided_text({left + mark, rect.middle().y}, face, size, colour, option.word, room);
}

void TrayCards::draw_row(const Rect& row, const TrayEntry& entry) {
  const Item self{Item::Kind::message, 0, 0, entry.message_id};
  const bool waiting = entry.state == TrayState::waiting, held = is_held(entry.state);
  const std::string receiver = server_name(seen_, entry.to), message = describe(entry, receiver);
  if (hovered(row)) context_.selection.hovering = self;
  if (waiting || context_.selection.lit(self))
    canvas().AddRectFilled({row.min.x + px(4), row.min.y + px(1)}, {row.max.x - px(4), row.max.y - px(1)},
                           with_alpha(ink.accent, context_.selection.lit(self) ? 0.2f : 0.1f), px(6));
  text({row.min.x + px(kCardPadding), row.middle().y}, Font::semibold, 13, ink.text, "to " + receiver);
  if (is_client(entry.to) && hovered({row.min, {row.min.x + px(kCardPadding + kReceiverWidth), row.max.y}}))
    tooltip(receiver + " is the client that sent this request.");

  // A message that left in the event that produced it was never the user's choice.
  const bool can_change = held || (rewrites_ && entry.sent_event > entry.held_event);
  const std::vector<TrayOption> options = tray_options(seen_, entry);
  bool altered = !held;
  for (size_t i = 0; i < options.size(); ++i) {
    const TrayOption& option = options[i];
    const Rect rect = option_rect(row, i, options.size());
    const bool chosen = option.describes(entry);
    altered &= !chosen;
    draw_option(rect, option, entry, chosen ? Look::chosen : held ? Look::offered : Look::past);
    const std::string key = concat("tray ", entry.message_id, " ", i),
                      label = concat(option.word, ": ", message);
    if (chosen || !can_change) {
      context_.semantics.add(key, SemanticRole::text, label, chosen ? "chosen" : "unavailable", rect);
      continue;
    }
    if (!held && hovered(rect))
      tooltip("This message has been sent. Changing it goes back and starts a branch.");
    if (!hot_area(context_, key, rect, label, held ? "" : "starts a branch")) continue;
    if (!held) ask(context_, cmd::SeekEvent{entry.sent_event - 1});
    actions_.push_back(option.action_for(entry));
  }

  const Rect status{{row.max.x - px(kStatusWidth), row.min.y}, row.max};
  const float right = row.max.x - px(8), middle = row.middle().y;
  const std::string lie = altered ? capital(lie_phrase(entry.told, seen_)) : "";
  text(canvas(), {right, middle + px(altered ? 8 : 0)}, Align::right, Font::regular, 12,
       waiting ? ink.accent : ink.text2, tray_status(entry.state));
  if (altered)
    text(canvas(), {right, middle - px(8)}, Align::right, Font::regular, 12, ink.danger, "altered");
  if (altered && hovered(status)) tooltip(lie);
  context_.semantics.add(concat("tray status ", entry.message_id), SemanticRole::text, message,
                         concat(tray_status(entry.state), altered ? ", altered: " : "", lie), status);
}

void TrayCards::draw_rest_row(const Rect& row, const TrayGroup& group) {
  const auto is_waiting = [](const TrayEntry* entry) { return entry->state == TrayState::waiting; };
  const TrayEntry& sample = **std::find_if(group.rows.begin(), group.rows.end(), is_waiting);
  text({row.min.x + px(kCardPadding), row.middle().y}, Font::semibold, 13, ink.text2, "rest");
  const std::vector<TrayOption> options = tray_options(seen_, sample);
  for (size_t i = 0; i < options.size(); ++i) {
    const Rect rect = option_rect(row, i, options.size());
    draw_option(rect, options[i], sample, Look::offered);
    if (!hot_area(context_, concat("tray rest ", group.id(), " ", i), rect,
                  concat(options[i].word, ": ", describe(sample, "the rest")), ""))
      continue;
    for (const TrayEntry* entry : group.rows)
      if (is_waiting(entry)) actions_.push_back(options[i].action_for(*entry));
  }
}

}  // namespace

void draw_tray_cards(Context& context, const Rect& area, bool rewrites, std::vector<Action>& actions) {
  const ByzantineView& byzantine = context.frame.observation.byzantine;
  auto& state = context.memory.of<TrayCardsState>("tray cards");
  const std::vector<TrayGroup> groups = group_tray(byzantine);
  state.scroll.begin(context, area);
  TrayCards cards(context, state, rewrites, actions);
  {
    const Within within(context, area);
    for (const ServerView& server : context.frame.observation.servers) cards.add_standing_lies(server.id);
    if (!groups.empty()) {
      const size_t next = next_move(groups);
      const std::vector<bool> open = choose_open_groups(groups, next, state, area.height());
      const std::pair shown(groups[next].id(), groups.back().id());
      const bool reveals = std::exchange(state.revealed, shown) != shown;
      for (size_t i = 0; i < groups.size(); ++i) cards.add_group(groups[i], open[i], reveals && i == next);
    } else if (byzantine.played != 0) {
      cards.add_note(empty_tray_note(context.frame.observation));
    }
  }
  state.scroll.end(cards.height());
}

}  // namespace paxoscope::ui
