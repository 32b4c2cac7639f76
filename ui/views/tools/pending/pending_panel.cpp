#include "ui/views/tools/pending/pending_panel.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/pending.h"
#include "engine/run/run.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/views/common/task_view.h"
#include "ui/views/logs/request_colours.h"
#include "ui/views/tools/pending/filter_bar.h"
#include "ui/views/tools/pending/timeouts.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kPendingRow = 54, kPendingKeysRow = 24, kBackgroundRow = 40;
/// Screen readers get this many rows beyond those that are in view.
constexpr size_t kMaxOffscreenRows = 60;

/// What the tool keeps between frames.
struct PendingState {
  Scroll scroll;
  PendingFilter filter;
  std::vector<uint64_t> shown_ids;  ///< The numbered rows of the previous frame.
  InstanceSet open_waiting;
  bool open_stale = false;
  bool open_background = false;
};

/// Draws the scrolling list from top to bottom.
class PendingRows {
 public:
  PendingRows(Context& context, Scroll& scroll)
      : context_(context),
        colours_(context.frame.observation, context.frame.timeline),
        scroll_(scroll),
        y_(scroll.top()) {}

  /// `number` marks the message in the cluster too; 0 if it has no mark.
  void add_message(const MessageView& message, size_t number, bool reveal);
  void add_background(const PendingItem& item);
  void add_heading(std::string_view words);
  [[nodiscard]] float height() const { return y_ - scroll_.top(); }

 private:
  Rect take(float css_height) {
    const float top = y_;
    y_ += px(css_height);
    return {{scroll_.area().min.x, top}, {scroll_.area().max.x, y_}};
  }
  void draw_words(const Rect& area, const MessageView& message, size_t number);
  void offer(const Rect& rect, const MessageView& message, ActionKind kind, bool chosen);

  Context& context_;
  RequestColours colours_;
  Scroll& scroll_;
  float y_;
  size_t offscreen_rows_ = 0;
};

bool receiver_is(const Observation& observation, const MessageView& message, ServerStatus status) {
  const ServerView* receiver = server_of(observation, message.to);
  return receiver != nullptr && receiver->status == status;
}

std::string pending_detail(const MessageView& message) {
  return message.detail.empty() ? message.value : message.detail;
}

/// The first line stays inside `area`, and the second may run on under the buttons.
void PendingRows::draw_words(const Rect& area, const MessageView& message, size_t number) {
  const Frame& frame = context_.frame;
  const Epoch& epoch = message.epoch ? message.epoch : message.fencing_epoch;
  const ImVec2 disc{area.min.x + px(24), area.middle().y};
  if (number != 0) {
    const EpochColours colours = colours_.of(message.slot.request, message.epoch);
    canvas().AddCircleFilled(disc, px(11), colours.fill);
    canvas().AddCircle(disc, px(11), colours.stroke, 0, line_width(1.5f));
    text(canvas(), disc, Align::centre, Font::semibold, 12, colours.text, std::to_string(number));
  }
  const float left = area.min.x + px(44), first = area.min.y + px(19), second = area.min.y + px(42);
  const float name_left = left + px(8) +
                          text({left, first}, Font::semibold, 14, ink.text,
                               concat(server_name(frame.observation, message.from), " → ",
                                      server_name(frame.observation, message.to)));
  const float name_right = name_left + elided_text({name_left, first}, Font::semibold, 14, ink.text,
                                                   message.name, area.max.x - name_left);
  float detail_left = left;
  std::string detail = pending_detail(message);
  if (epoch && frame.observation.byzantine.is_signed) {  // A coloured chip would look like a request.
    detail = concat(epoch_chip_text(epoch, frame.observation.words, frame.observation.names), ", ", detail);
  } else if (epoch) {
    // The chip follows the name if it fits there, and otherwise begins the second line.
    const float chip = epoch_chip(nullptr, 0, 0, epoch, frame, true);
    const bool fits = name_right + px(8) + chip <= area.max.x;
    epoch_chip(&canvas(), fits ? name_right + px(8) : left, fits ? first : second, epoch, frame, true);
    if (!fits) detail_left += chip + px(6);
  }
  const float room = (phone() ? area.max.x : scroll_.area().max.x - px(12)) - detail_left;
  elided_text({detail_left, second}, Font::regular, fitting_size(Font::regular, 13, 11, detail, room),
              ink.text2, detail, room);
}

void PendingRows::offer(const Rect& rect, const MessageView& message, ActionKind kind, bool chosen) {
  const Observation& observation = context_.frame.observation;
  const bool delivers = kind == ActionKind::deliver;
  const char* verb = delivers ? "Deliver" : "Drop";
  const std::string key = concat("pending ", verb, " ", message.id);
  const std::string label =
      concat(verb, ": ", message.name, " from ", server_name(context_.frame.observation, message.from),
             " to ", server_name(context_.frame.observation, message.to));
  const bool enabled = !delivers || !receiver_is(observation, message, ServerStatus::paused);
  std::string value = message.summary;
  if (delivers && (!enabled || receiver_is(observation, message, ServerStatus::down))) {
    value =
        concat(server_name(context_.frame.observation, message.to),
               enabled ? " is down, so the message will be lost" : " is paused, so the message has to wait");
    if (hovered(scroll_.clipped(rect))) tooltip(value);
  }
  const ButtonStyle style = delivers && chosen ? ButtonStyle::primary : ButtonStyle::outline;
  const bool pressed =
      scroll_.visible(rect.min.y, rect.max.y)
          ? bar_button(context_, key, rect,
                       {.word = verb, .label = label, .value = value, .style = style, .enabled = enabled})
          : enabled && context_.semantics.add(key, SemanticRole::button, label, value, scroll_.clipped(rect));
  if (pressed) perform(context_, {.kind = kind, .message_id = message.id});
}

void PendingRows::add_message(const MessageView& message, size_t number, bool reveal) {
  const Rect row = take(kPendingRow);
  const Item self{Item::Kind::message, 0, 0, message.id};
  Selection& selection = context_.selection;
  const bool chosen = selection.chosen == self, visible = scroll_.visible(row.min.y, row.max.y);
  if (chosen && reveal) scroll_.reveal(context_, row.min.y, row.max.y);
  if (!visible && ++offscreen_rows_ > kMaxOffscreenRows) return;
  const float half = px(phone() ? 22 : 13), middle = phone() ? row.middle().y : row.min.y + px(19);
  const Rect drop{{row.max.x - px(12 + 48), middle - half}, {row.max.x - px(12), middle + half}};
  const bool can_drop = offers_action(context_.frame, ActionKind::drop);
  const float deliver_right = can_drop ? drop.min.x - px(6) : drop.max.x;
  const Rect deliver{{deliver_right - px(64), drop.min.y}, {deliver_right, drop.max.y}};
  if (visible) {
    const Rect words{row.min, {deliver.min.x - px(6), row.max.y}};
    if (hovered(row)) selection.hovering = self;
    if (selection.lit(self))
      canvas().AddRectFilled(row.min, row.max, chosen ? with_alpha(ink.accent, 0.14f) : ink.bg2);
    if (chosen) canvas().AddRectFilled(row.min, {row.min.x + px(3), row.max.y}, ink.accent);
    hairline(canvas(), {row.min.x, row.max.y}, row.max, ink.line);
    draw_words(words, message, number);
    if (clicked(words)) selection.chosen = chosen ? Item{} : self;
    if (menu_clicked(words)) open_menu(context_, self, ImGui::GetIO().MousePos);
  }
  offer(deliver, message, ActionKind::deliver, chosen);
  if (can_drop) offer(drop, message, ActionKind::drop, chosen);
}

void PendingRows::add_background(const PendingItem& item) {
  const Rect row = take(kBackgroundRow);
  const bool visible = scroll_.visible(row.min.y, row.max.y);
  if (!visible && ++offscreen_rows_ > kMaxOffscreenRows) return;
  context_.semantics.add("pending " + item.id, SemanticRole::text, item.text, item.reason, row);
  if (!visible) return;
  const TimeUs wait_us = item.due_us - context_.frame.observation.time_us;
  const std::string when = item.due_us < 0 ? ""
                           : wait_us <= 0  ? "now; "
                                           : concat("in ", (wait_us + 999) / 1000, " ms; ");
  const float left = row.min.x + px(44), room = row.max.x - px(16) - left;
  elided_text({left, row.min.y + px(12)}, Font::regular, 13, ink.text, item.text, room);
  elided_text({left, row.min.y + px(29)}, Font::regular, 12, ink.text2, when + item.reason, room);
}

void PendingRows::add_heading(std::string_view words) {
  const Rect row = take(36);
  text({row.min.x + px(16), row.middle().y}, Font::regular, 13, ink.text2, words);
  context_.semantics.add(concat("pending ", words), SemanticRole::text, words, "", row);
}

struct FoldedGroup {
  std::string key, title, remark;
  std::string action_word = {};  ///< Empty if the group has no button.
  std::vector<Action> actions = {};
};

float group_row_height() {
  return px(phone() ? 48 : 38);
}

/// Draws a group's row at the top of `free` and takes it from there. Returns whether the user folded or
/// unfolded the group.
bool draw_group_row(Context& context, Rect& free, const FoldedGroup& group, bool open) {
  const Rect row{free.min, {free.max.x, free.min.y + group_row_height()}};
  free.min.y = row.max.y;
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  float right = row.max.x - px(12);
  if (!group.actions.empty() && offers_action(context.frame, group.actions.front().kind)) {
    const float inset = px(phone() ? 2 : 4);
    const Rect button{{right - px(96), row.min.y + inset}, {right, row.max.y - inset}};
    if (bar_button(context, group.key + " action", button, {.word = group.action_word}))
      perform_together(context, group.actions);
    right = button.min.x - px(6);
  }
  const float middle = row.middle().y, left = row.min.x + px(44);
  text(canvas(), {row.min.x + px(24), middle}, Align::centre, Font::icon, open ? 11 : 14, ink.text2,
       open ? icon::chevron_down : icon::angle_right);
  const float remark_left = left + px(8) + text({left, middle}, Font::semibold, 14, ink.text, group.title);
  if (remark_left + text_width(Font::regular, 12, group.remark) <= right)
    text({remark_left, middle}, Font::regular, 12, ink.text2, group.remark);
  const bool toggled = hot_area(context, group.key, {row.min, {right, row.max.y}}, group.title, group.remark,
                                SemanticRole::toggle, open ? 1 : 0);
  context.animating |= toggled;
  return toggled;
}

/// In a comparison each message is dropped by itself, because the other side identifies it by its kind and
/// link.
std::vector<Action> stale_drops(const Frame& frame, const PendingMessages& stale) {
  if (frame.run->beside() == nullptr) return drop_actions(stale);
  std::vector<Action> actions;
  for (const MessageView* message : stale)
    actions.push_back({.kind = ActionKind::drop, .message_id = message->id});
  return actions;
}

void draw_group_rows(Context& context, Rect free, const PendingGroups& groups, size_t background_count,
                     PendingState& state) {
  for (const WaitingMessages& waiting : groups.waiting) {
    const std::string name = server_name(context.frame.observation, waiting.receiver);
    const size_t count = waiting.messages.size();
    const FoldedGroup group{"pending waiting " + name,
                            concat(quantity(count, "waits for ", "wait for "), name),
                            "which is down",
                            "Restart " + name,
                            {{.kind = ActionKind::restart, .a = waiting.receiver}}};
    if (draw_group_row(context, free, group, state.open_waiting.has(waiting.receiver)))
      (is_twin(waiting.receiver) ? state.open_waiting.twins : state.open_waiting.originals) ^=
          server_bit(waiting.receiver);
  }
  if (const size_t count = groups.stale.size(); count > 0) {
    const FoldedGroup group{"pending stale", quantity(count, "is stale", "are stale"),
                            concat("from an older ", context.frame.observation.words.epoch), "Drop stale",
                            stale_drops(context.frame, groups.stale)};
    state.open_stale ^= draw_group_row(context, free, group, state.open_stale);
  }
  if (!groups.held.empty()) {
    const FoldedGroup group{"pending held", quantity(groups.held.size(), "is held", "are held"),
                            "in the traitor's tray"};
    if (draw_group_row(context, free, group, false)) ask(context, cmd::ShowPanel{PanelId::traitor});
  }
  if (background_count > 0)
    state.open_background ^= draw_group_row(
        context, free, {"pending background", "Disks, clients and faults", "not in your hands"},
        state.open_background);
}

/// Handles the keys that choose, deliver and drop a numbered message. Returns whether the choice has moved.
bool handle_pending_keys(Context& context, const std::vector<uint64_t>& ids) {
  Item& chosen = context.selection.chosen;
  if (ids.empty() || context.semantics.arrow_keys_are_claimed() ||
      context.selection.menu.kind != Item::Kind::none)
    return false;
  const auto found =
      chosen.kind == Item::Kind::message ? std::find(ids.begin(), ids.end(), chosen.number) : ids.end();
  const auto row = static_cast<size_t>(std::distance(ids.begin(), found));
  const size_t last = ids.size() - 1;
  const auto choose = [&](size_t other) {
    chosen = {Item::Kind::message, 0, 0, ids[other]};
    return true;
  };
  if (key_pressed(ImGuiKey_DownArrow, true)) return choose(row > last ? 0 : std::min(row + 1, last));
  if (key_pressed(ImGuiKey_UpArrow, true)) return choose(row > last ? last : std::max<size_t>(row, 1) - 1);
  const bool delivers = key_pressed(ImGuiKey_Enter);
  if (row > last || !(delivers || key_pressed(ImGuiKey_Delete))) return false;
  perform(context, {.kind = delivers ? ActionKind::deliver : ActionKind::drop, .message_id = ids[row]});
  return last > 0 && choose(row == last ? row - 1 : row + 1);
}

std::vector<PendingItem> background_items(const Run& run) {
  std::vector<PendingItem> items = pending_items(run.world());
  std::erase_if(items, [](const PendingItem& item) {
    return item.possible || item.action.kind == ActionKind::deliver;
  });
  return items;
}

void draw_pending_rows(Context& context, const Rect& area, const PendingGroups& groups,
                       const std::vector<PendingItem>& background, PendingState& state) {
  const bool choice_moved = handle_pending_keys(context, state.shown_ids);
  state.scroll.begin(context, area);
  PendingRows rows(context, state.scroll);
  {
    const Within within(context, area);
    // Unfolded groups come first, so that unfolding one shows it.
    for (const WaitingMessages& waiting : groups.waiting) {
      if (!state.open_waiting.has(waiting.receiver)) continue;
      rows.add_heading(concat("Waiting for ", server_name(context.frame.observation, waiting.receiver)));
      for (const MessageView* message : waiting.messages) rows.add_message(*message, 0, false);
    }
    if (state.open_stale && !groups.stale.empty()) {
      rows.add_heading("Stale messages");
      for (const MessageView* message : groups.stale) rows.add_message(*message, 0, false);
    }
    if (state.open_background)
      for (const PendingItem& item : background) rows.add_background(item);
    const bool filtered = state.filter.server != 0 || !state.filter.kind.empty();
    if (groups.current.empty())
      rows.add_heading(filtered ? "No current message matches the filter."
                                : "No current message is in flight.");
    else if (rows.height() > 0)
      rows.add_heading("Current messages");
    for (size_t i = 0; i < groups.current.size(); ++i)
      rows.add_message(*groups.current[i], i + 1, choice_moved);
  }
  state.scroll.end(rows.height());
}

}  // namespace

void draw_next(Context& context, const Rect& area) {
  const Frame& frame = context.frame;
  if (frame.run == nullptr) return;
  auto& state = context.memory.of<PendingState>("pending");
  PendingGroups groups = group_pending(frame.observation, state.filter);
  // In an assignment, nothing happens in the background.
  const std::vector<PendingItem> background =
      frame.task != nullptr ? std::vector<PendingItem>() : background_items(*frame.run);

  const Rect filter{area.min, {area.max.x, area.min.y + px(48)}};
  const size_t group_count = groups.waiting.size() + (groups.stale.empty() ? 0 : 1) +
                             (groups.held.empty() ? 0 : 1) + (background.empty() ? 0 : 1);
  const float groups_height = group_row_height() * static_cast<float>(group_count);
  float timeouts = timeouts_height(frame.observation, area.width()), keys = phone() ? 0 : px(kPendingKeysRow);
  if (!offers_action(frame, ActionKind::fire)) timeouts = 0;
  // The list keeps two rows. Time out, in the controls, does what the timeouts' buttons do.
  const float spare = area.height() - filter.height() - groups_height - px(2 * kPendingRow);
  if (timeouts + keys > spare) keys = 0;
  if (timeouts > spare) timeouts = 0;
  const float list_bottom =
      std::max(area.max.y - groups_height - timeouts - keys, filter.max.y + px(kPendingRow));
  const Rect list{{area.min.x, filter.max.y}, {area.max.x, list_bottom}};

  if (hovered(list) && !phone()) keep_rows(groups.current, state.shown_ids);
  std::vector<uint64_t> ids;
  ids.reserve(groups.current.size());
  for (const MessageView* message : groups.current) ids.push_back(message->id);
  context.animating |= ids != state.shown_ids;  // The cluster may have been drawn with the previous numbers.
  state.shown_ids = std::move(ids);
  // Numbers would change too quickly to read while the run plays.
  context.selection.numbered_messages = frame.playing ? std::vector<uint64_t>() : state.shown_ids;

  draw_pending_rows(context, list, groups, background, state);
  draw_group_rows(context, {{area.min.x, list_bottom}, area.max}, groups, background.size(), state);
  if (timeouts > 0) draw_timeouts(context, {{area.min.x, list_bottom + groups_height}, area.max});
  if (keys > 0)
    text({area.min.x + px(16), area.max.y - px(14)}, Font::regular, 12, ink.text2,
         concat("↑ ↓ choose  ·  Enter delivers",
                offers_action(frame, ActionKind::drop) ? "  ·  Delete drops" : ""));
  draw_pending_filter(context, filter, state.filter);
}

}  // namespace paxoscope::ui
