#include "ui/screens/author/moments.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/time_axis.h"

namespace paxoscope::ui {
namespace {

constexpr float kCard = 186, kMomentGap = 14;
constexpr TimeUs kAfterLast = 5'000;  ///< room behind the last event

struct Kept {
  TimeUs fitted_us = -1;          ///< the run's length when all of it was last shown
  std::optional<size_t> held;     ///< The card whose diamond the button went down on.
  std::optional<size_t> dragged;  ///< The same, once the pointer has moved farther than it does in a click.
};
Kept& kept(const Context& context) {
  return context.memory.of<Kept>("author moments");
}

/// The card's words go to the present moment, unless another card tells it.
void move_card(Draft& draft, size_t card, const Run& run) {
  const size_t count = draft.cards.size(), here = draft.capture(run);
  if (draft.cards.size() == count) return;
  const size_t old = card + (here <= card ? 1 : 0);
  DraftCard &to = draft.cards[here], &from = draft.cards[old];
  to.title = std::move(from.title);
  to.text = std::move(from.text);
  to.question = std::move(from.question);
  to.answers = std::move(from.answers);
  to.marks_answer = from.marks_answer;
  draft.cards.erase(draft.cards.begin() + static_cast<std::ptrdiff_t>(old));
}

/// Returns the time at `x`, or that of the next event if it is drawn so near that the author means it.
TimeUs snapped_time(const Lanes& lanes, const std::vector<TimeUs>& times, float x) {
  const TimeUs time_us = lanes.time_at(x);
  const auto next = std::lower_bound(times.begin(), times.end(), time_us);
  if (next == times.end()) return time_us;
  const float ahead = lanes.x_of(*next) - x;
  return ahead <= px(6) && (next == times.begin() || ahead <= x - lanes.x_of(next[-1])) ? *next : time_us;
}

void draw_diamond(ImVec2 at, ImU32 colour) {
  const float r = px(5);
  const ImVec2 corners[] = {{at.x, at.y - r}, {at.x + r, at.y}, {at.x, at.y + r}, {at.x - r, at.y}};
  canvas().AddConvexPolyFilled(corners, 4, colour);
}

}  // namespace

CardRow::CardRow(const Rect& where, size_t count, size_t present) : row(where) {
  const auto fit =
      static_cast<size_t>(std::max(2.0f, (row.width() + px(kMomentGap)) / px(kCard + kMomentGap)));
  first = count + 1 > fit ? count + 1 - fit : 0;
  first = std::min(first, present - std::min(present, (fit - 1) / 2));  // Its neighbours can be chosen too.
  last = std::min(count, first + fit - 1);
}

Rect CardRow::place(size_t card) const {
  const float x = row.min.x + static_cast<float>(card - first) * px(kCard + kMomentGap);
  return {{x, row.min.y}, {x + px(kCard), row.max.y}};
}

void show_whole_run(Context& context, const Draft& draft, const Run& run) {
  const Timeline& timeline = run.timeline();
  TimelineView& view = context.timeline_view;
  if (timeline.last_time_us == kept(context).fitted_us && view.length_us() > 0) return;
  kept(context).fitted_us = timeline.last_time_us;
  std::vector<TimeUs> moments = {timeline.last_time_us};
  for (const DraftCard& card : draft.cards)
    if (card.event < timeline.event_times_us.size()) moments.push_back(timeline.event_times_us[card.event]);
  view.from_us = 0;
  view.to_us = timeline.last_time_us + kAfterLast;
  context.memory.of<Folds>(kFolds) = quiet_stretches(timeline, moments);
}

std::optional<size_t> dragged_card(const Context& context) {
  return kept(context).dragged;
}

void draw_moments(Context& context, const CardRow& cards, const Rect& timeline, Draft& draft,
                  std::optional<size_t> present, const Run& run) {
  const ImGuiIO& io = ImGui::GetIO();
  std::optional<size_t>& dragged = kept(context).dragged;
  const Lanes lanes(context.frame, timeline, context.timeline_view, context.memory.of<Folds>(kFolds));
  const float pointer = std::clamp(io.MousePos.x, lanes.left, lanes.right);
  const std::vector<TimeUs>& times = run.timeline().event_times_us;
  const float top = cards.row.max.y, y = timeline.min.y - px(8);
  float free = lanes.left;  // moments at the same time stand side by side
  for (size_t i = cards.first; i < cards.last; ++i) {
    const DraftCard& card = draft.cards[i];
    if (card.event >= times.size() || !Draft::comes(card, run)) continue;
    const float at = lanes.x_of(times[card.event]), x = dragged == i ? pointer : std::max(at, free);
    if (at < lanes.left || x > lanes.area.max.x) continue;
    free = x + px(13);
    const Rect place = cards.place(i);
    const float from = place.middle().x;
    const ImU32 colour = present == i ? ink.accent : ink.text3;
    const ImVec2 way[] = {{from, top}, {from, top + px(4)}, {x, y - px(9)}, {x, y - px(5)}};
    canvas().AddPolyline(way, 4, colour, 0, line_width(present == i ? 2 : 1));
    draw_diamond({x, y}, colour);
    const Rect spot{{x - px(9), top + px(4)}, {x + px(9), y + px(8)}};
    if (hovered(spot)) tooltip("Drag to move this step to another moment");
    if (pressed(spot)) kept(context).held = i;
    if (hot_area(context, concat("moment ", card.event), spot, concat("Position of step ", i + 1),
                 time_label(times[card.event])))
      ask(context, cmd::SeekEvent{card.event});
  }
  if (!io.MouseDown[0])
    kept(context).held.reset();
  else if (io.MouseDragMaxDistanceSqr[0] > px(8) * px(8))
    dragged = kept(context).held;
  if (!dragged) return;
  if (io.MouseDown[0]) {
    if (io.MouseDelta.x != 0)
      ask_time(context, std::clamp<TimeUs>(snapped_time(lanes, times, pointer), 0, run.end_us()));
    return;
  }
  if (run.event() != draft.cards[*dragged].event) move_card(draft, *dragged, run);
  dragged.reset();
}

}  // namespace paxoscope::ui
