#include "engine/run/properties/entry_authors.h"

#include <algorithm>

#include "view/difference.h"

namespace paxoscope {
namespace {

std::vector<uint64_t> terms_with_several_leaders(const Timeline& timeline) {
  std::vector<uint64_t> terms;
  for (auto first = timeline.leaders.begin(); first != timeline.leaders.end(); ++first) {
    if (!first->has_followers || !first->epoch.is_term) continue;
    const auto is_rival = [&](const LeaderSpan& other) {
      return other.has_followers && other.epoch.number == first->epoch.number &&
             other.server != first->server;
    };
    // Rivals are elected close together, which keeps the scan linear in a run with many elections.
    constexpr std::ptrdiff_t kMaxDistance = 256;
    const auto end = first + std::min(kMaxDistance, timeline.leaders.end() - first);
    if (std::any_of(first, end, is_rival)) terms.push_back(first->epoch.number);
  }
  return terms;
}

}  // namespace

void EntryAuthors::record(ServerId server, const Epoch& leader, LogIndex length, uint64_t last_term) {
  std::erase_if(segments_,
                [&](const Segment& segment) { return segment.server == server && segment.term > last_term; });
  Segment* newest = nullptr;
  for (Segment& segment : segments_) {
    if (segment.server != server) continue;
    segment.last_index = std::min(segment.last_index, length);
    newest = &segment;
  }
  if (!leader.is_term || leader.number != last_term || length == 0) return;
  const bool same_term = newest != nullptr && newest->term == last_term;
  if (same_term && newest->leader == leader.owner) {
    newest->last_index = length;
  } else if (!same_term || length > newest->last_index) {
    segments_.push_back({server, leader.owner, last_term, length});
  }
}

ServerId EntryAuthors::direct_author(ServerId server, const LogCell& cell) const {
  for (const Segment& segment : segments_) {
    if (segment.server == server && segment.term == cell.epoch.number && cell.index <= segment.last_index)
      return segment.leader;
  }
  return 0;
}

ServerId EntryAuthors::any_author(const Observation& seen, const LogCell& cell) const {
  for (const ServerView& server : seen.servers) {
    const LogCell* copy = cell_at(server, cell.index);
    if (copy == nullptr || copy->attempt_id != cell.attempt_id || copy->epoch.number != cell.epoch.number)
      continue;
    if (const ServerId author = direct_author(server.id, *copy); author != 0) return author;
  }
  return 0;
}

void EntryAuthors::attribute(const Timeline& timeline, Observation& seen) const {
  const std::vector<uint64_t> terms = terms_with_several_leaders(timeline);
  const auto is_ambiguous = [&](const LogCell& cell) {
    return cell.epoch.owner == 0 && std::find(terms.begin(), terms.end(), cell.epoch.number) != terms.end();
  };
  for (ServerView& server : seen.servers) {
    for (LogCell& cell : server.cells) {
      if (!is_ambiguous(cell)) continue;
      const ServerId author = direct_author(server.id, cell);
      cell.epoch.owner = author != 0 ? author : any_author(seen, cell);
    }
  }
  for (ChosenView& chosen : seen.chosen) {
    if (is_ambiguous(chosen.cell)) chosen.cell.epoch.owner = any_author(seen, chosen.cell);
  }
}

}  // namespace paxoscope
