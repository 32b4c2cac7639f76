#include "engine/history_picture/history_layout.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <queue>

#include "base/sort_items.h"
#include "base/text.h"

namespace paxoscope::histories {

namespace {

constexpr size_t kMaxUnsharedLanes = 16;
constexpr float kMinBarWidth = 4;
constexpr float kMinPointDistance = 4;
constexpr float kTickDistance = 90;
constexpr double kLabelWidth = 100;

/// Returns the order number of the event with which an operation's client stopped waiting, or kNever.
uint64_t last_event_of(const RecordedHistory& history, uint32_t operation) {
  return std::min(history.operations[operation].returned, history.records[operation].abandoned);
}

}  // namespace

float HistoryViewport::x_of(double position) const {
  constexpr double kMargin = 100'000;  // Within this, a float is exact to a small fraction of a pixel.
  const auto pixels = static_cast<double>(width);
  return static_cast<float>(std::clamp((position - from) / (to - from) * pixels, -kMargin, pixels + kMargin));
}

HistoryLayout::HistoryLayout(const CheckedHistory& checked, std::optional<uint64_t> key)
    : checked_(checked), key_(key) {
  const RecordedHistory& history = checked.history;
  for (uint32_t operation = 0; operation < history.operations.size(); ++operation) {
    if (key && history.operations[operation].key != *key) continue;
    bars_.push_back({operation, 0, 0, 0});
    events_.push_back(history.operations[operation].invoked);
    if (const uint64_t last = last_event_of(history, operation); last != kNever) events_.push_back(last);
  }
  std::sort(events_.begin(), events_.end());
  std::vector<uint32_t> lengths;
  for (Bar& bar : bars_) {
    bar.begin = position_of(history.operations[bar.operation].invoked);
    bar.end = position_of(last_event_of(history, bar.operation));
    lengths.push_back(bar.end - bar.begin);
  }
  if (!lengths.empty()) {
    const auto short_one = lengths.begin() + static_cast<std::ptrdiff_t>(lengths.size() / 3);
    std::nth_element(lengths.begin(), short_one, lengths.end());
    readable_scale_ = std::max(kLabelWidth / *short_one, 8.0);
  }
  // A fault begins and ends between two of the events that are shown.
  for (const NemesisInterval& fault : history.nemesis)
    faults_.push_back(
        {position_of(fault.began) - 0.6, fault.ended == kNever ? extent() : position_of(fault.ended) - 0.4});
  assign_lanes();
  if (!checked.sequential) arrange_order();  // A sequential order has no points in real time.
}

uint32_t HistoryLayout::position_of(uint64_t event) const {
  return static_cast<uint32_t>(std::lower_bound(events_.begin(), events_.end(), event) - events_.begin()) + 1;
}

const HistoryLayout::Bar* HistoryLayout::bar_of(uint32_t operation) const {
  const auto found = std::partition_point(bars_.begin(), bars_.end(),
                                          [&](const Bar& bar) { return bar.operation < operation; });
  return found != bars_.end() && found->operation == operation ? &*found : nullptr;
}

/// Jepsen replaces a process after each operation with an unknown outcome, so a long test has thousands.
void HistoryLayout::assign_lanes() {
  const RecordedHistory& history = checked_.history;
  std::vector<Bar> lifetimes(history.processes.size());  // By process; `end` is 0 if it is not shown.
  std::vector<uint32_t> processes;                       // In order of their first invocation.
  for (const Bar& bar : bars_) {
    const uint32_t process = history.records[bar.operation].process;
    if (lifetimes[process].end == 0) {
      processes.push_back(process);
      lifetimes[process].begin = bar.begin;
    }
    lifetimes[process].end = bar.end;
  }
  const bool shares = processes.size() > kMaxUnsharedLanes;
  if (!shares) {
    sort_items(processes, [&](uint32_t a, uint32_t b) {
      const std::string &first = history.processes[a], &second = history.processes[b];
      return first.size() != second.size() ? first.size() < second.size()
                                           : first < second;  // 9 comes before 10.
    });
  }
  using BusyLane = std::pair<uint32_t, uint32_t>;  // The position at which it becomes free, and its index.
  std::priority_queue<BusyLane, std::vector<BusyLane>, std::greater<>> busy;
  for (const uint32_t process : processes) {
    Bar& lifetime = lifetimes[process];
    if (shares && !busy.empty() && busy.top().first < lifetime.begin) {
      lifetime.lane = busy.top().second;
      busy.pop();
    } else {
      lifetime.lane = static_cast<uint32_t>(lanes_.size());
      lanes_.emplace_back();
    }
    busy.emplace(lifetime.end, lifetime.lane);
  }
  for (Bar& bar : bars_) {
    bar.lane = lifetimes[history.records[bar.operation].process].lane;
    lanes_[bar.lane].push_back(bar);
  }
}

/// Merging the keys' orders by their linearization points gives a valid order of the whole history.
void HistoryLayout::arrange_order() {
  const LinearizabilityResult& result = checked_.result;
  for (const KeyOrder& key : result.keys) {
    if (key_ && key.key != *key_) continue;
    const std::vector<uint64_t> points = linearization_points(checked_.history.operations, key.order);
    for (size_t i = 0; i < points.size(); ++i) {
      if (result.verdict == Linearizable::no && points[i] >= result.failing_event) break;
      const Bar& bar = *bar_of(key.order[i]);
      order_.push_back({static_cast<double>(position_of(points[i])), bar.lane, bar.end});
    }
  }
  sort_items(order_, [](const Point& a, const Point& b) { return a.position < b.position; });
  // Points that follow the same event are spread out before the next one.
  for (size_t first = 0, last = 0; first < order_.size(); first = last) {
    while (last < order_.size() && order_[last].position == order_[first].position) ++last;
    for (size_t i = first; i < last; ++i)
      order_[i].position += static_cast<double>(i - first + 1) / static_cast<double>(last - first + 1);
  }
}

std::string HistoryLayout::lane_name(const HistoryViewport& viewport, size_t lane) const {
  const std::vector<Bar>& bars = lanes_[lane];
  const auto first = std::partition_point(bars.begin(), bars.end() - 1,
                                          [&](const Bar& bar) { return bar.end <= viewport.from; });
  const auto last =
      std::partition_point(first + 1, bars.end(), [&](const Bar& bar) { return bar.begin < viewport.to; }) -
      1;
  const auto name_of = [&](const Bar& bar) {
    return abbreviated(
        recorded_name(checked_.history.processes[checked_.history.records[bar.operation].process]), 24);
  };
  return name_of(*first) == name_of(*last) ? name_of(*first)
                                           : concat(name_of(*first), "\u2026", name_of(*last));
}

std::optional<std::pair<double, size_t>> HistoryLayout::locate(uint32_t operation) const {
  const Bar* bar = bar_of(operation);
  if (bar == nullptr) return std::nullopt;
  return std::pair<double, size_t>{(static_cast<double>(bar->begin) + bar->end) / 2, bar->lane};
}

HistoryViewport HistoryLayout::opening_viewport(float width) const {
  double length = std::min(static_cast<double>(width) / readable_scale_, extent());
  double from = 0;
  const std::vector<uint32_t>& conflict = checked_.conflict.operations;
  if (const Bar* first = conflict.empty() ? nullptr : bar_of(conflict.front())) {
    // Zoom out a little if that shows the whole conflict. Otherwise show its end.
    const double end = position_of(checked_.history.operations[checked_.failing_operation()].returned),
                 needed = (end - first->begin) * 1.2 + 1;
    if (needed <= 3 * length) length = std::min(std::max(length, needed), extent());
    from = std::max((first->begin + end - length) / 2, end - 0.92 * length);
  }
  from = std::clamp(from, 0.0, extent() - length);
  return {from, from + length, width};
}

std::vector<PlacedBar> HistoryLayout::place_lane(const HistoryViewport& viewport, size_t lane) const {
  const std::vector<Bar>& bars = lanes_[lane];
  const auto first_ending_after = [&](auto start, double position) {
    return std::partition_point(start, bars.end(), [&](const Bar& bar) { return bar.end <= position; });
  };
  std::vector<PlacedBar> placed;
  for (auto bar = first_ending_after(bars.begin(), viewport.from);
       bar != bars.end() && bar->begin < viewport.to;) {
    const float left = viewport.x_of(bar->begin), right = viewport.x_of(bar->end);
    if (right - left >= kMinBarWidth) {
      placed.push_back({bar->operation, lane, left, right, false});
      ++bar;
      continue;
    }
    if (placed.empty() || !placed.back().merged || placed.back().right + 1 < left)
      placed.push_back({bar->operation, lane, left, right, true});
    bar = first_ending_after(bar + 1, viewport.position_at(left + kMinBarWidth));
    placed.back().right = std::max(viewport.x_of((bar - 1)->end), left + 1);
  }
  return placed;
}

std::vector<PlacedBar> HistoryLayout::place_conflict(const HistoryViewport& viewport) const {
  std::vector<PlacedBar> placed;
  for (const uint32_t operation : checked_.conflict.operations) {
    const Bar* bar = bar_of(operation);
    if (bar == nullptr || bar->end <= viewport.from || bar->begin >= viewport.to) continue;
    const float right = viewport.x_of(bar->end);
    placed.push_back(
        {operation, bar->lane, std::min(viewport.x_of(bar->begin), right - kMinBarWidth), right, false});
  }
  return placed;
}

std::optional<std::vector<PlacedPoint>> HistoryLayout::place_order(const HistoryViewport& viewport) const {
  auto first = std::partition_point(order_.begin(), order_.end(),
                                    [&](const Point& point) { return point.position < viewport.from; });
  auto last = std::partition_point(first, order_.end(),
                                   [&](const Point& point) { return point.position <= viewport.to; });
  if (static_cast<float>(last - first) * kMinPointDistance > viewport.width) return std::nullopt;
  if (first != order_.begin()) --first;
  if (last != order_.end()) ++last;
  std::vector<PlacedPoint> placed;
  for (; first != last; ++first)
    placed.push_back({first->lane, viewport.x_of(first->position), viewport.x_of(first->bar_end)});
  return placed;
}

std::vector<PlacedFault> HistoryLayout::place_faults(const HistoryViewport& viewport) const {
  std::vector<PlacedFault> placed;
  for (size_t i = 0; i < faults_.size() && faults_[i].begin < viewport.to; ++i) {
    if (faults_[i].end <= viewport.from) continue;
    const float left = std::max(viewport.x_of(faults_[i].begin), 0.0f),
                right = std::min(viewport.x_of(faults_[i].end), viewport.width);
    const std::string& name = checked_.history.nemesis[i].name;
    // Faults that overlap or touch are shaded as one.
    if (placed.empty() || left > placed.back().right + 1)
      placed.push_back({abbreviated(name, 24), left, right});
    PlacedFault& shade = placed.back();
    shade.right = std::max({shade.right, right, shade.left + 1});
    if (shade.name.size() < 48 && shade.name.find(abbreviated(name, 24)) == std::string::npos)
      shade.name += ", " + abbreviated(name, 24);
  }
  return placed;
}

std::vector<PlacedTick> HistoryLayout::place_ticks(const HistoryViewport& viewport) const {
  size_t step = 1;
  while (static_cast<double>(step) <
         (viewport.to - viewport.from) * static_cast<double>(kTickDistance / viewport.width))
    step *= 2;
  std::vector<PlacedTick> ticks;
  for (size_t position = (static_cast<size_t>(viewport.from) / step + 1) * step;
       position <= events_.size() && static_cast<double>(position) < viewport.to; position += step)
    ticks.push_back({viewport.x_of(static_cast<double>(position)), events_[position - 1]});
  return ticks;
}

}  // namespace paxoscope::histories
