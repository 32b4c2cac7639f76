#include "ui/views/tools/causes/leaders_view.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "analysis/availability/progress_text.h"
#include "analysis/causes/leader_text.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/names.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/proposals.h"

namespace paxoscope::ui {
namespace {

constexpr float kLeadersHeadHeight = 84, kLeaderRowLine = 18;
constexpr float kTwoColumnLeadersWidth = 600;

/// Later events could give away the answer to an open question.
bool hides_later_events(const Frame& frame) {
  return frame.progress == nullptr && frame.recording == nullptr;
}

void replay_change(Context& context, const LeaderChange& change) {
  ask(context, cmd::SeekEvent{std::max<uint64_t>(change.cause_event, 1) - 1});
  ask(context, cmd::Play{});
}

/// Draws each leader's time in its colour and the gaps hatched. Above them, triangles mark the faults that
/// caused a change, and octagons the reconfigurations.
void draw_leader_band(Context& context, const Rect& band, std::span<const LeaderChange> changes,
                      TimeUs end_us, const AvailabilityRecord& availability) {
  const Frame& frame = context.frame;
  const auto x_of = [&](TimeUs time_us) {
    return std::round(band.min.x + band.width() * static_cast<float>(std::min(time_us, end_us)) /
                                       static_cast<float>(end_us));
  };
  const auto span_of = [&](TimeUs from_us, TimeUs to_us) {
    return Rect{{x_of(from_us), band.min.y}, {x_of(to_us), band.max.y}};
  };
  bool has_gap = false, has_fault = false;
  canvas().AddRectFilled(band.min, band.max, ink.bg2, px(4));
  for (const DecidingSpan& span : availability.spans_until(end_us)) {
    const Rect term = span_of(span.from_us, span.to_us);
    has_gap |= span.is_gap();
    if (term.width() <= 0 || span.is_start_up) continue;
    if (span.is_gap()) {
      hatch(canvas(), term, with_alpha(ink.danger, 0.7f), px(6));
      continue;
    }
    const EpochColours colours = colours_of(span.epoch, frame.timeline);
    rounded_rect(canvas(), term, std::min(px(4), term.width() / 2), colours.fill, colours.stroke, px(1));
    const std::string name = server_name(frame.observation, span.leader);
    if (text_width(Font::semibold, 12, name) + px(6) <= term.width())
      text(canvas(), term.middle(), Align::centre, Font::semibold, 12, colours.text, name);
  }
  for (const LeaderChange& change : changes) {
    const EventKind origin = frame.timeline.origins[change.cause_event].kind;
    const bool is_fault = frame.recording != nullptr
                              ? change.cause == LeaderChange::Cause::leader_stopped ||
                                    change.cause == LeaderChange::Cause::messages_lost
                              : origin == EventKind::action || origin == EventKind::script;
    if (!is_fault) continue;
    const float x = x_of(frame.timeline.event_times_us[change.cause_event]);
    has_fault = true;
    arrow_head(canvas(), {x, band.min.y - px(1)}, {0, 1}, px(8), ink.danger);
  }
  for (const MarkRecord& mark : frame.timeline.marks)
    if (mark.kind == MarkKind::configuration && mark.time_us <= end_us)
      octagon(canvas(), {x_of(mark.time_us), band.min.y - px(6)}, px(5), ink.bg0, ink.text, px(1.5f));
  canvas().AddLine({x_of(frame.shown_us), band.min.y - px(3)}, {x_of(frame.shown_us), band.max.y + px(3)},
                   ink.accent, px(2));
  std::string key = has_gap ? "Hatched: no leader could decide" : "";
  if (has_fault) append_item(key, ". ", "Triangle: a fault");
  text({band.min.x, band.max.y + px(11)}, Font::regular, 11, ink.text2, key, band.width() - px(52));
  text(canvas(), {band.max.x, band.max.y + px(11)}, Align::right, Font::mono, 11, ink.text2,
       rounded_seconds(end_us));
  if (hovered(band)) hand_cursor();
  if (clicked(band))
    ask_time(context, static_cast<TimeUs>((ImGui::GetIO().MousePos.x - band.min.x) / band.width() *
                                          static_cast<float>(end_us)));
}

void draw_leader_row(Context& context, Scroll& scroll, const Rect& row, size_t position, bool is_current) {
  const Frame& frame = context.frame;
  LeaderHistory& history = *frame.leaders;
  const LeaderChangeText words = describe_leader_change(history, position, hides_later_events(frame));
  const LeaderChange& change = history.changes()[position];
  const Rect seen = scroll.clipped(row);
  if (is_current || hovered(seen))
    canvas().AddRectFilled(row.min, row.max, mix(ink.bg1, ink.accent, is_current ? 0.12f : 0.05f));
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);

  const bool has_two_columns = row.width() >= px(kTwoColumnLeadersWidth);
  const float left = row.min.x + px(16), right = row.max.x - px(16),
              split = has_two_columns ? row.middle().x : right;
  ImVec2 at{left, row.min.y + px(16)};
  const std::string leader = server_name(frame.observation, change.leader);
  at.x += epoch_chip(&canvas(), at.x, at.y, change.epoch, frame, true) + px(8);
  elided_text(at, Font::semibold, 14, ink.text, concat(words.cause, " → ", leader, " leads"), split - at.x);
  at = {left, at.y + px(3)};
  for (const std::string* line : {&words.effect, &words.gap, &words.supporters, &words.log, &words.futures}) {
    at.y += px(kLeaderRowLine);
    if (has_two_columns && line == &words.supporters) at = {split + px(8), row.min.y + px(19)};
    elided_text(at, Font::regular, 13, line == &words.effect ? ink.body : ink.text2, *line,
                (at.x < split ? split : right) - at.x);
  }

  const std::string key = concat("leader change ", position);
  if (context.semantics.focused(key) && seen.height() < row.height())
    scroll.reveal(context, row.min.y, row.max.y);
  std::string value;
  for (const std::string* part :
       {&words.cause, &words.effect, &words.gap, &words.supporters, &words.log, &words.futures})
    if (!part->empty()) append_item(value, " ", *part, ".");
  const std::string label = concat("Replay the election of ", leader, ", ", frame.observation.words.epoch,
                                   " ", epoch_name(frame.observation, change.epoch));
  if (hot_area(context, key, seen, label, value)) replay_change(context, change);
}

}  // namespace

void draw_leaders(Context& context, const Rect& area) {
  const Frame& frame = context.frame;
  const uint64_t event = frame.observation.event.number;
  std::span<const LeaderChange> changes = frame.leaders->changes();
  const auto past =
      static_cast<size_t>(std::count_if(changes.begin(), changes.end(), [&](const LeaderChange& change) {
        return change.elected_event <= event;
      }));
  if (hides_later_events(frame)) changes = changes.first(past);
  if (changes.empty())
    return draw_nothing_yet(context, area, "No election yet",
                            frame.recording != nullptr
                                ? "No server has reported that it leads."
                                : "Press Play. Each election will be listed here, with its cause.");
  const uint64_t last_event = hides_later_events(frame) ? event : frame.timeline.last_event;
  const TimeUs end_us = std::max<TimeUs>(frame.timeline.event_times_us[last_event], 1);
  const AvailabilityRecord& availability = frame.leaders->account().availability();
  const TimeUs gaps_us = availability.gaps_until(end_us).total_us;
  const std::string summary =
      concat(quantity(changes.size(), "election"),
             gaps_us == 0 ? "" : concat(", with ", rounded_seconds(gaps_us), " of gaps"),
             changes.size() > 1 ? ". Choose one to replay it" : "");

  // In a low tool, the band scrolls with the rows.
  const float head = px(kLeadersHeadHeight);
  const float pitch =
      px(area.width() >= px(kTwoColumnLeadersWidth) ? 3 * kLeaderRowLine + 16 : 6 * kLeaderRowLine + 16);
  const bool is_pinned = area.height() >= head + 2 * pitch;
  const auto draw_head = [&](float top) {
    const Rect title{{area.min.x + px(16), top}, {area.max.x - px(16), top + px(24)}};
    elided_text({title.min.x, title.middle().y}, Font::regular, 13, ink.text, summary, title.width());
    context.semantics.add("leader history", SemanticRole::text, "History of leaders", summary, title);
    draw_leader_band(context, {{title.min.x, top + px(36)}, {title.max.x, top + px(60)}}, changes, end_us,
                     availability);
  };
  if (is_pinned) draw_head(area.min.y);
  const Rect list{{area.min.x, area.min.y + (is_pinned ? head : 0)}, area.max};
  const float height = (is_pinned ? 0 : head) + pitch * static_cast<float>(changes.size());
  auto& scroll = context.memory.of<Scroll>("leaders");
  scroll.begin(context, list, height);
  const Within within(context, list);
  if (!is_pinned) draw_head(scroll.top());
  for (size_t i = 0; i < changes.size(); ++i) {
    const float top = scroll.top() + (is_pinned ? 0 : head) + pitch * static_cast<float>(i);
    // One more row on each side lets the keyboard reach what is not in view.
    if (scroll.visible(top - pitch, top + 2 * pitch))
      draw_leader_row(context, scroll, {{area.min.x, top}, {area.max.x, top + pitch}}, i, i + 1 == past);
  }
  scroll.end(height);
  // The list follows the current leader.
  if (std::exchange(context.memory.of<size_t>("leaders followed"), past) != past && past > 1) {
    const float bottom = scroll.top() + (is_pinned ? 0 : head) + pitch * static_cast<float>(past);
    scroll.reveal(context, bottom - pitch, bottom);
  }
}

}  // namespace paxoscope::ui
