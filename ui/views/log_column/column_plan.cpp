#include "ui/views/log_column/column_plan.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "engine/run/properties/log_conflicts.h"

namespace paxoscope::ui {
namespace {

/// A fold of one entry would hide it and save no room.
constexpr LogIndex kMinFolded = 2;

bool is_outside_cluster(const ServerView& server) {
  return server.configuration == 0 && server.joining == 0 &&
         (server.log_length == 0 || server.role == Role::retired || server.status == ServerStatus::down);
}

LogIndex fitting_columns(float room, float pitch) {
  return static_cast<LogIndex>(std::clamp(room / pitch, 0.0f, static_cast<float>(kMaxLogColumns)));
}

/// Returns the plan that gives the indexes from `first` to `last` as much of the room as they can use.
ColumnPlan spread_columns(LogIndex first, LogIndex last, bool folded, bool compact,
                          const ColumnWidths& widths) {
  assert(first <= last);
  const auto columns = static_cast<uint32_t>(last - first + 1);
  const float share = std::floor((widths.room - (folded ? widths.fold : 0)) / static_cast<float>(columns));
  return {first, columns, std::min(share, compact ? widths.max_compact : widths.max_full), folded, compact};
}

/// Returns a plan that shows the end of the logs and hides nothing. Its pitch is 0 if there is none.
ColumnPlan plan_without_scrolling(const LogExtent& extent, const ColumnWidths& widths, LogIndex last) {
  if (last <= fitting_columns(widths.room, widths.min_full))
    return spread_columns(1, last, false, false, widths);
  const LogIndex foldable = std::min(extent.foldable, last - 1);
  const LogIndex beside_fold = fitting_columns(widths.room - widths.fold, widths.min_full);
  if (const LogIndex folded = std::max(last - beside_fold, kMinFolded); folded <= foldable)
    return spread_columns(folded + 1, last, true, false, widths);
  ColumnPlan best;
  if (widths.min_compact <= 0) return best;
  if (last <= fitting_columns(widths.room, widths.min_compact))
    best = spread_columns(1, last, false, true, widths);
  if (foldable >= kMinFolded &&
      last - foldable <= fitting_columns(widths.room - widths.fold, widths.min_compact)) {
    const ColumnPlan with_fold = spread_columns(foldable + 1, last, true, true, widths);
    if (with_fold.pitch > best.pitch) best = with_fold;
  }
  return best;
}

ColumnPlan plan_around_focus(const LogExtent& extent, const ColumnWidths& widths,
                             const ColumnRequest& request) {
  ColumnPlan plan;
  plan.compact = widths.min_compact > 0;
  const LogIndex focus = std::clamp(request.focus, std::max<LogIndex>(extent.foldable, 1), request.last);
  const LogIndex columns = std::max<LogIndex>(
      fitting_columns(widths.room, plan.compact ? widths.min_compact : widths.min_full), 1);
  const LogIndex margin = columns >= 5 ? 1 : 0;
  const LogIndex earliest = focus + margin >= columns ? focus + margin + 1 - columns : 1;
  const LogIndex latest = std::max(earliest, focus - std::min(margin, focus - 1));
  const LogIndex wanted = request.previous_first != 0 ? request.previous_first : latest;
  // A follower that catches up extends the common prefix, and its newest entries must not fold at once.
  const LogIndex lowest =
      focus == extent.foldable ? focus - std::min(focus - 1, columns / 3) : extent.foldable + 1;
  // The fold may take the focus's column, so this moves on until the focus is in view.
  for (LogIndex first = std::max(std::clamp(wanted, earliest, latest), lowest);; ++first) {
    const ColumnPlan near = scrolled_to(plan, first, extent, widths, request.last);
    if (near.last() >= focus || first >= focus) return near;
  }
}

}  // namespace

uint64_t LogExtent::differences(LogIndex first, LogIndex last) const {
  last = std::min(last, longest);
  if (first > last) return 0;
  const LogIndex last_shared = std::min(last, shortest);
  const auto from = std::lower_bound(conflicts.begin(), conflicts.end(), first);
  const auto to = std::upper_bound(from, conflicts.end(), last_shared);
  return static_cast<uint64_t>(to - from) + (last - std::max(last_shared, first - 1));
}

LogExtent measure_logs(const Observation& seen, const std::vector<LogIndex>* conflicts) {
  LogExtent extent;
  extent.conflicts = differing_log_indexes(seen);
  if (conflicts != nullptr) {
    extent.conflicts.insert(extent.conflicts.end(), conflicts->begin(), conflicts->end());
    std::sort(extent.conflicts.begin(), extent.conflicts.end());
    extent.conflicts.erase(std::unique(extent.conflicts.begin(), extent.conflicts.end()),
                           extent.conflicts.end());
  }
  LogIndex committed = 0;
  extent.shortest = UINT64_MAX;
  for (const ServerView& server : seen.servers) {
    const LogIndex last_cell = server.cells.empty() ? 0 : server.cells.back().index;
    extent.longest = std::max({extent.longest, server.log_length, last_cell});
    committed = std::max(committed, server.decided_index);
    if (!is_outside_cluster(server)) extent.shortest = std::min(extent.shortest, server.log_length);
  }
  extent.shortest = std::min(extent.shortest, extent.longest);
  extent.foldable = std::min(committed, extent.shortest);
  if (!extent.conflicts.empty()) extent.foldable = std::min(extent.foldable, extent.conflicts.front() - 1);
  return extent;
}

ColumnPlan scrolled_to(const ColumnPlan& plan, LogIndex first, const LogExtent& extent,
                       const ColumnWidths& widths, LogIndex last) {
  const float pitch = plan.compact ? widths.min_compact : widths.min_full;
  const LogIndex columns = std::max<LogIndex>(fitting_columns(widths.room, pitch), 1);
  const LogIndex beside_fold = fitting_columns(widths.room - widths.fold, pitch);
  const auto folds = [&](LogIndex from) {
    return from > kMinFolded && from - 1 <= extent.foldable && beside_fold > 0;
  };
  first = std::clamp<LogIndex>(first, 1, last);
  if (!folds(first) && last >= columns) first = std::min(first, last + 1 - columns);
  // Backing up may have reached the fold, which would push the last column out of view again.
  const bool folded = folds(first) && (first + columns <= last || first + beside_fold > last);
  return spread_columns(first, std::min(last, first + (folded ? beside_fold : columns) - 1), folded,
                        plan.compact, widths);
}

ColumnPlan plan_columns(const LogExtent& extent, const ColumnWidths& widths, const ColumnRequest& request) {
  assert(request.last >= 1 && request.last >= extent.longest);
  ColumnPlan plan = plan_without_scrolling(extent, widths, request.last);
  const bool scrolls = plan.pitch <= 0;
  if (scrolls) plan = plan_around_focus(extent, widths, request);
  if (request.asked_first != 0 && (scrolls || request.asked_first < plan.first))
    plan = scrolled_to(plan, request.asked_first, extent, widths, request.last);
  assert(!plan.folded || (plan.first > kMinFolded && extent.differences(1, plan.first - 1) == 0));
  return plan;
}

}  // namespace paxoscope::ui
