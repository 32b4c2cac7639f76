#include "trace/trace_merge.h"

#include <algorithm>
#include <map>

#include "base/sort_items.h"

namespace paxoscope::traces {
namespace {

constexpr uint32_t kNoPart = UINT32_MAX;
/// Where IDs repeat, a send that follows its receive by more than this is that of another message.
constexpr TimeUs kMaxRemainingSkewUs = 20'000;

/// Returns, for each message id, where it is first sent.
std::vector<MergedLine> find_sends(std::span<const TracePart> parts, size_t text_count) {
  std::vector<MergedLine> sends(text_count, {kNoPart, 0});
  for (uint32_t part = 0; part < parts.size(); ++part)
    for (uint32_t position = 0; position < parts[part].lines.size(); ++position) {
      const TraceLine& line = parts[part].lines[position];
      if (line.kind == LineKind::send && line.id != 0 && sends[line.id].part == kNoPart)
        sends[line.id] = {part, position};
    }
  return sends;
}

/// Returns, for each part, the first part with the same clock.
std::vector<size_t> find_clocks(std::span<const TracePart> parts) {
  std::vector<size_t> clocks;
  for (const TracePart& part : parts) {
    size_t first = 0;
    while (&parts[first] != &part &&
           (part.header.clock == 0 || parts[first].header.clock != part.header.clock))
      ++first;
    clocks.push_back(first);
  }
  return clocks;
}

/// Returns what to add to a part's times to get UTC.
std::optional<TimeUs> utc_offset(const TracePart& part) {
  if (!part.header.utc_us) return {};
  return *part.header.utc_us -
         part.header.time_us.value_or(part.lines.empty() ? 0 : part.lines.front().time_us);
}

/// Moves clocks forward until no message arrives before it is sent (Bellman-Ford on difference constraints).
/// Clocks that drift can make that impossible; the offsets then stay as they are.
void correct_skew(std::span<const TracePart> parts, const std::vector<MergedLine>& sends,
                  const std::vector<size_t>& clocks, std::vector<TimeUs>& offsets_us) {
  std::map<std::pair<size_t, size_t>, std::vector<TimeUs>> delays_us;  // by the clocks of sender and receiver
  for (size_t part = 0; part < parts.size(); ++part)
    for (const TraceLine& line : parts[part].lines) {
      const MergedLine send = sends[line.id];
      if (line.kind != LineKind::receive || send.part == kNoPart || clocks[send.part] == clocks[part])
        continue;
      delays_us[{clocks[send.part], clocks[part]}].push_back(line.time_us -
                                                             parts[send.part].lines[send.position].time_us);
    }
  for (auto& [ends, delays] : delays_us) {
    // Where IDs repeat, the least delays may pair a message whose send is missing with a later one.
    // So the lowest eighth is skipped, and at least one of two. The least of the others goes to the front.
    const bool has_outliers = parts[ends.second].header.repeats_ids;
    if (has_outliers) sort_items(delays);
    delays[0] =
        has_outliers ? delays[(delays.size() + 6) / 8] : *std::min_element(delays.begin(), delays.end());
  }
  std::vector<TimeUs> corrected_us = offsets_us;
  for (size_t round = 0; round <= parts.size(); ++round) {
    bool moved = false;
    for (const auto& [ends, delays] : delays_us) {
      const TimeUs needed_us = corrected_us[ends.first] - delays[0];
      if (needed_us <= corrected_us[ends.second]) continue;
      if (needed_us > 8 * kMaxTraceTimeUs) return;
      corrected_us[ends.second] = needed_us;
      moved = true;
    }
    if (moved) continue;
    offsets_us = std::move(corrected_us);
    return;
  }
}

/// Returns, for each part, the part that the same server wrote before its restart, or kNoPart.
std::vector<uint32_t> find_predecessors(std::span<const TracePart> parts) {
  std::vector<uint32_t> predecessors;
  for (const TracePart& part : parts) {
    uint32_t latest = kNoPart;
    for (uint32_t other = 0; other < parts.size(); ++other) {
      const TraceHeader& header = parts[other].header;
      if (header.server == 0 || header.server != part.header.server ||
          header.incarnation >= part.header.incarnation)
        continue;
      if (latest == kNoPart || header.incarnation > parts[latest].header.incarnation) latest = other;
    }
    predecessors.push_back(latest);
  }
  return predecessors;
}

}  // namespace

MergedTrace merge_parts(std::span<const TracePart> parts, size_t text_count) {
  MergedTrace merged;
  const std::vector<size_t> clocks = find_clocks(parts);
  for (const TracePart& part : parts)
    if (!merged.utc_offset_us) merged.utc_offset_us = utc_offset(part);
  for (const TracePart& part : parts) {
    const TimeUs common_us = merged.utc_offset_us.value_or(0);
    merged.offsets_us.push_back(utc_offset(part).value_or(common_us) - common_us);
  }
  const std::vector<MergedLine> sends = find_sends(parts, text_count);
  correct_skew(parts, sends, clocks, merged.offsets_us);
  for (size_t part = 0; part < parts.size(); ++part)
    merged.offsets_us[part] = merged.offsets_us[clocks[part]];

  const std::vector<uint32_t> predecessors = find_predecessors(parts);
  for (size_t part = 0; part < parts.size(); ++part) {
    const TraceHeader& header = parts[part].header;
    if (predecessors[part] != kNoPart && header.utc_us &&
        parts[predecessors[part]].header.utc_us > header.utc_us)
      merged.with_falling_incarnation.push_back(header.server);
  }
  std::vector<uint32_t> next(parts.size(), 0);
  const auto unfinished = [&](uint32_t part) {
    return part != kNoPart && next[part] < parts[part].lines.size();
  };
  while (true) {
    // The earliest line that waits for no other goes next. If ids contradict each other and all wait, the
    // earliest goes.
    uint32_t best = kNoPart;
    std::pair<bool, TimeUs> best_rank;
    for (uint32_t part = 0; part < parts.size(); ++part) {
      if (!unfinished(part)) continue;
      const TraceLine& line = parts[part].lines[next[part]];
      const MergedLine send = line.kind == LineKind::receive ? sends[line.id] : MergedLine{kNoPart, 0};
      const TimeUs time_us = line.time_us + merged.offsets_us[part];
      const bool waits_for_send =
          send.part != kNoPart && send.part != part && next[send.part] <= send.position &&
          (!parts[part].header.repeats_ids ||
           parts[send.part].lines[send.position].time_us + merged.offsets_us[send.part] <=
               time_us + kMaxRemainingSkewUs);
      const std::pair rank(unfinished(predecessors[part]) || waits_for_send, time_us);
      if (best != kNoPart && rank >= best_rank) continue;
      best = part;
      best_rank = rank;
    }
    if (best == kNoPart) return merged;
    do merged.lines.push_back({best, next[best]++});
    while (unfinished(best) && parts[best].lines[next[best]].same_step);
  }
}

}  // namespace paxoscope::traces
