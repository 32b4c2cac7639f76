#include "analysis/metrics/plot_windows.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/sort_items.h"

namespace paxoscope {

namespace {

/// Measures the clients' pace in rounds. An operation's round runs from the last completion before its start
/// to its own completion, so it includes think time and does not depend on the number of clients.
class ClientPace {
 public:
  explicit ClientPace(std::span<const CompletedOperation> operations) : operations_(operations) {}

  /// Returns whether a pause of `pause_us` before the operation at `position` fits the pace around it. The
  /// position after the last operation stands for the end of the run.
  [[nodiscard]] bool is_ordinary(size_t position, TimeUs pause_us) const {
    std::vector<TimeUs> rounds;
    size_t earlier = position == 0 ? kNone : position - 1;
    size_t later = next_round(position);
    for (int i = 0; i < 2; ++i) {
      for (const size_t neighbour : {earlier, later})
        if (neighbour != kNone) rounds.push_back(round_us(neighbour));
      earlier = previous_round(earlier);
      later = next_round(later);
    }
    if (rounds.empty()) return false;
    // The longest of these rounds may itself be an outage.
    sort_items(rounds, std::greater<>());
    const TimeUs pace_us = rounds[rounds.size() > 1 ? 1 : 0];
    return 2 * pause_us <= 3 * pace_us;
  }

  /// Returns the length of a round next to the operation at `position`, whose own may include an outage.
  [[nodiscard]] TimeUs usual_round_us(size_t position) const {
    const TimeUs own_us = round_us(position);
    const size_t later = next_round(position), neighbour = later != kNone ? later : previous_round(position);
    return neighbour != kNone ? std::min(own_us, round_us(neighbour)) : own_us;
  }

 private:
  static constexpr size_t kNone = SIZE_MAX;

  /// Returns the last operation that had completed when this one started.
  [[nodiscard]] size_t previous_round(size_t position) const {
    if (position == kNone) return kNone;
    const auto before = operations_.first(position);
    const auto after = std::partition_point(
        before.begin(), before.end(),
        [&](const CompletedOperation& other) { return other.end_us <= operations_[position].start_us; });
    return after == before.begin() ? kNone : static_cast<size_t>(after - before.begin()) - 1;
  }

  /// Returns the first operation to complete among those that started after this one had completed.
  [[nodiscard]] size_t next_round(size_t position) const {
    if (position >= operations_.size()) return kNone;
    for (size_t next = position + 1; next < operations_.size(); ++next)
      if (operations_[next].start_us >= operations_[position].end_us) return next;
    return kNone;
  }

  [[nodiscard]] TimeUs round_us(size_t position) const {
    const size_t previous = previous_round(position);
    return operations_[position].end_us -
           (previous == kNone ? operations_[position].start_us : operations_[previous].end_us);
  }

  std::span<const CompletedOperation> operations_;
};

}  // namespace

std::vector<MetricsWindow> join_empty_windows(std::span<const MetricsWindow> windows,
                                              std::span<const CompletedOperation> operations) {
  const ClientPace pace(operations);
  std::vector<MetricsWindow> joined;
  size_t completed = 0;  // The operations in the windows so far.
  size_t empty = 0;      // The empty windows at the end of `joined`.
  const auto pause_until = [&](TimeUs time_us) {
    return time_us - (completed == 0 ? 0 : operations[completed - 1].end_us);
  };
  for (MetricsWindow window : windows) {
    const bool has_operations = window.stats.completed > 0;
    if (has_operations && empty > 0 &&
        pace.is_ordinary(completed, pause_until(operations[completed].end_us))) {
      window.from_us = joined[joined.size() - empty].from_us;
      joined.resize(joined.size() - empty);
    }
    joined.push_back(window);
    completed += static_cast<size_t>(window.stats.completed);
    empty = has_operations ? 0 : empty + 1;
  }
  if (empty > 0 && completed > 0 && pace.is_ordinary(completed, pause_until(windows.back().to_us))) {
    joined.resize(joined.size() - empty);
    joined.back().to_us = windows.back().to_us;
  }
  return joined;
}

void align_with_bursts(std::span<MetricsWindow> windows, std::span<const CompletedOperation> operations) {
  const auto pause_after = [&](size_t position) {
    return operations[position + 1].end_us - operations[position].end_us;
  };
  size_t end = 0;    // The operations up to the window's original edge.
  size_t moved = 0;  // Those that the previous window has passed on.
  for (size_t i = 0; i + 1 < windows.size(); ++i) {
    MetricsWindow &window = windows[i], &next = windows[i + 1];
    const size_t own = static_cast<size_t>(window.stats.completed) - std::exchange(moved, 0);
    end += own;
    if (own == 0 || next.stats.completed == 0) continue;
    // The burst ends before the longest pause among the later half of the operations.
    size_t last = end - 1;
    for (size_t position = end - (own + 1) / 2; position < end; ++position)
      if (pause_after(position) > pause_after(last)) last = position;
    moved = end - 1 - last;
    window.to_us = next.from_us = operations[last].end_us + 1;
    window.stats.completed -= moved;
    next.stats.completed += moved;
  }
}

void include_first_rounds(std::vector<MetricsWindow>& windows,
                          std::span<const CompletedOperation> operations) {
  const ClientPace pace(operations);
  std::vector<MetricsWindow> result;
  size_t completed = 0;  // The operations in the windows so far.
  const auto ends_with_gap = [&] { return !result.empty() && result.back().stats.completed == 0; };
  for (MetricsWindow window : windows) {
    if (window.stats.completed > 0 && ends_with_gap()) {
      const TimeUs start_us = operations[completed].end_us - pace.usual_round_us(completed);
      for (; ends_with_gap() && result.back().from_us >= start_us; result.pop_back())
        window.from_us = result.back().from_us;
      if (ends_with_gap()) result.back().to_us = window.from_us = std::min(window.from_us, start_us);
    }
    result.push_back(window);
    completed += static_cast<size_t>(window.stats.completed);
  }
  windows = std::move(result);
}

}  // namespace paxoscope
