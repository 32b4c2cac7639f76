#include "ui/views/log_column/log_scroll.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "base/assert.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_column/progress_markers.h"
#include "view/fields.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr uint32_t kWindowMargin = 4;
constexpr uint32_t kWindowEntries = kMaxLogColumns + 2 * kWindowMargin;

/// Returns the highest observed index at which the last event changed an entry, or else where it
/// put a nextIndex or matchIndex, or 0.
LogIndex changed_index(const Observation& seen) {
  LogIndex entry = 0, next = 0;
  for (const ServerView& server : seen.servers) {
    for (const LogCell& cell : server.cells)
      if (cell.changed) entry = std::max(entry, cell.index);
    for (const Field& field : server.details)
      if (field.old && (field.id == field_id::kNextIndex || field.id == field_id::kMatchIndex))
        next = std::max(next, static_cast<LogIndex>(field.value.number));
  }
  return entry != 0 ? entry : next;
}

/// Returns the leader's nextIndex for the server at which a message has arrived, or 0. The consistency check
/// looks at the entry before it, and changes no log if it fails.
LogIndex checked_index(const Observation& seen) {
  const ServerView* leader = marking_leader(seen, 0);
  if (leader == nullptr || seen.event.kind != EventKind::delivery || seen.event.heartbeat) return 0;
  const Field* next = find_field(*leader, field_id::kNextIndex, identity_of(seen.event.server));
  return next != nullptr && seen.event.server != leader->id ? static_cast<LogIndex>(next->value.number) : 0;
}

/// Returns the last index that the observation describes, or `last` if it reaches the end of every log.
LogIndex last_observed(const Observation& seen, const LogExtent& extent, LogIndex last) {
  LogIndex observed = seen.window_first;
  for (const ServerView& server : seen.servers)
    if (!server.cells.empty()) observed = std::max(observed, server.cells.back().index);
  return observed >= extent.longest ? last : observed;
}

}  // namespace

void LogScroll::follow_changes(const Observation& seen) {
  if (std::exchange(event_, seen.event.number) == seen.event.number) return;
  // A log's length also reveals a change that lies outside the window.
  LogIndex new_end = 0;
  for (size_t i = 0; i < seen.servers.size() && i < lengths_.size(); ++i)
    if (seen.servers[i].log_length != lengths_[i]) new_end = std::max(new_end, seen.servers[i].log_length);
  lengths_.clear();
  for (const ServerView& server : seen.servers) lengths_.push_back(server.log_length);
  if (const CheckView* violation = violation_in_log(seen)) {
    focus_ = violation->index;
    asked_first_ = 0;
  } else if (const LogIndex changed = new_end != 0 ? new_end : changed_index(seen); changed != 0) {
    focus_ = changed;
  } else if (const LogIndex next = checked_index(seen); next > 1) {
    focus_ = next - 1;
  }
}

void LogScroll::follow_message(const Observation& seen, LogIndex first, LogIndex last) {
  if (event_ == seen.event.number) return;
  follow_changes(seen);
  if (violation_in_log(seen) != nullptr) return;
  focus_ = last + 1;
  previous_first_ = first;
  asked_first_ = 0;
}

ColumnPlan LogScroll::plan(Context& context, const LogExtent& extent, const ColumnWidths& widths,
                           LogIndex last) {
  const Observation& seen = context.frame.observation;
  follow_changes(seen);
  const LogIndex focus = focus_ != 0 ? focus_ : extent.conflicts.empty() ? last : extent.conflicts.front();
  ColumnPlan plan = plan_columns(extent, widths, {last, focus, previous_first_, asked_first_});
  PAXO_ASSERT(plan.columns <= kMaxLogColumns);
  const bool at_end = plan.last() >= extent.longest;
  if (std::exchange(just_asked_, false) && at_end && plan.last() >= last) {
    asked_first_ = 0;
    focus_ = last;
  }
  previous_first_ = plan.first;
  const LogIndex anchor = at_end ? 0 : plan.first;
  const bool moved = std::exchange(window_anchor_, anchor) != anchor;

  const LogIndex observed = last_observed(seen, extent, last);
  if (plan.first >= seen.window_first && plan.last() <= observed) return plan;
  context.animating |= moved;
  const LogIndex first = std::min(plan.first, observed - std::min<LogIndex>(observed - 1, plan.columns - 1));
  plan = scrolled_to(plan, std::max(first, seen.window_first), extent, widths, observed);
  if (plan.first < seen.window_first && seen.window_first <= plan.last()) {
    plan.columns -= static_cast<uint32_t>(seen.window_first - plan.first);
    plan.first = seen.window_first;
    plan.folded = false;
  }
  return plan;
}

void LogScroll::scroll_to(Context& context, LogIndex first) {
  asked_first_ = std::max<LogIndex>(first, 1);
  just_asked_ = true;
  window_anchor_ = asked_first_;
  context.animating = true;
}

void LogScroll::take_input(Context& context, const Rect& area, const ColumnPlan& plan) {
  PAXO_ASSERT(window_anchor_ == 0 || window_anchor_ == (just_asked_ ? asked_first_ : previous_first_));
  if (!hovered(area)) return;
  const ImGuiIO& io = ImGui::GetIO();
  const bool dragged =
      phone() && io.MouseDown[0] && !io.MouseClicked[0] && area.contains(io.MouseClickedPos[0]);
  const float wheel = io.MouseWheelH != 0 ? io.MouseWheelH : io.MouseWheel;
  notches_ -= dragged ? io.MouseDelta.x / plan.pitch : wheel * (plan.columns > 4 ? 2.0f : 1.0f);
  const auto steps = static_cast<int64_t>(notches_);
  if (steps == 0) return;
  notches_ -= static_cast<float>(steps);
  scroll_to(context, static_cast<LogIndex>(std::max<int64_t>(static_cast<int64_t>(plan.first) + steps, 1)));
}

LogWindow LogScroll::window(LogIndex longest) const {
  const LogIndex at_end = longest < kWindowEntries ? 1 : longest + 2 - kWindowEntries;
  if (window_anchor_ == 0) return {at_end, kWindowEntries};
  return {std::min(at_end, window_anchor_ - std::min<LogIndex>(kWindowMargin, window_anchor_ - 1)),
          kWindowEntries};
}

}  // namespace paxoscope::ui
