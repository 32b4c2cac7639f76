#include "ui/views/timeline/spacetime/event_columns.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <memory>

namespace paxoscope::ui {
namespace {

/// Gaps shrink to this share of their width before the timeline begins to scroll.
constexpr float kMinGapShare = 0.45f;
/// A short run spreads out up to this much, which leaves more room for labels.
constexpr float kMaxGapShare = 1.7f;
constexpr float kShareAfterAnchor = 0.15f;
constexpr float kOutsideOffset = 48;

bool whole_run_fits(uint64_t last_event, float length, const EventColumns::Gap& gap) {
  float needed = 0;
  for (uint64_t event = 0; event < last_event && needed * kMinGapShare <= length; ++event)
    needed += gap(event);
  return needed * kMinGapShare <= length;
}

}  // namespace

EventColumns::EventColumns(uint64_t last_event, uint64_t anchor, float length, const Gap& gap)
    : first_(std::min(anchor, last_event)), length_(length) {
  std::deque<float> gaps;
  float used = 0;
  const auto extend = [&](bool forward, float limit) {
    while (forward ? first_ + gaps.size() < last_event : first_ > 0) {
      const float next = gap(forward ? first_ + gaps.size() : first_ - 1);
      if (used + next > limit) return;
      used += next;
      if (forward) {
        gaps.push_back(next);
      } else {
        gaps.push_front(next);
        --first_;
      }
    }
  };
  const float room = whole_run_fits(last_event, length, gap) ? length / kMinGapShare + 1 : length;
  extend(true, room * kShareAfterAnchor);
  extend(false, room);
  extend(true, room);

  const float share = used * kMaxGapShare > length ? length / used : kMaxGapShare;
  offsets_.reserve(gaps.size() + 1);
  offsets_.push_back(0);
  for (const float one : gaps) offsets_.push_back(offsets_.back() + one * share);
}

float EventColumns::offset_of(uint64_t event) const {
  if (event < first_) return -kOutsideOffset;
  return event > last() ? length_ + 4 * kOutsideOffset : offsets_[static_cast<size_t>(event - first_)];
}

uint64_t EventColumns::nearest_event(float offset) const {
  auto next = std::lower_bound(offsets_.begin(), offsets_.end(), offset);
  if (next == offsets_.end() || (next != offsets_.begin() && offset - *std::prev(next) < *next - offset))
    --next;
  return first_ + static_cast<uint64_t>(std::distance(offsets_.begin(), next));
}

std::span<const ArrowRecord> arrows_sent_by(const Timeline& timeline, uint64_t first, uint64_t last) {
  const auto from = std::partition_point(timeline.arrows.begin(), timeline.arrows.end(),
                                         [&](const ArrowRecord& arrow) { return arrow.sent_event < first; });
  const auto to = std::partition_point(from, timeline.arrows.end(),
                                       [&](const ArrowRecord& arrow) { return arrow.sent_event <= last; });
  return {std::to_address(from), static_cast<size_t>(to - from)};
}

uint64_t event_or_at(const Timeline& timeline, uint64_t event, TimeUs time_us) {
  if (event != 0) return event;
  const std::vector<TimeUs>& times = timeline.event_times_us;
  return static_cast<uint64_t>(
      std::distance(times.begin(), std::lower_bound(times.begin(), times.end(), time_us)));
}

}  // namespace paxoscope::ui
