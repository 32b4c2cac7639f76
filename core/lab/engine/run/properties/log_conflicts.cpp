#include "engine/run/properties/log_conflicts.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope {
namespace {

constexpr LogIndex kComparedEntries = 1024;

/// An identity of 0 stands for an entry that is missing or compacted, which conflicts with nothing.
bool identities_conflict(uint64_t one, uint64_t other) {
  return one != 0 && other != 0 && one != other;
}

bool cells_conflict(const LogCell& cell, const LogCell* other) {
  return other != nullptr && identities_conflict(cell.attempt_id, other->attempt_id);
}

/// Returns the leader of the highest term or ballot that any server has seen, if it is running and has been
/// elected; otherwise null.
const ServerView* established_leader(const Observation& seen) {
  const ServerView* leader = nullptr;
  for (const ServerView& server : seen.servers) {
    const bool leads =
        server.role == Role::leader && server.status != ServerStatus::down && server.support.empty();
    if (leads && (leader == nullptr || server.epoch > leader->epoch)) leader = &server;
  }
  if (leader == nullptr) return nullptr;
  const auto rank = [](const ServerView& server) {
    return std::pair(server.epoch.configuration, server.epoch.number);
  };
  const bool superseded = std::any_of(seen.servers.begin(), seen.servers.end(),
                                      [&](const ServerView& server) { return rank(server) > rank(*leader); });
  return superseded ? nullptr : leader;
}

void mark_conflicts_with_decided(Observation& seen) {
  const ServerView* furthest = nullptr;
  for (const ServerView& server : seen.servers) {
    if (contains(seen.byzantine.marked, server.id)) continue;
    if (furthest == nullptr || server.decided_index > furthest->decided_index) furthest = &server;
  }
  if (furthest == nullptr) return;
  for (ServerView& server : seen.servers) {
    for (LogCell& cell : server.cells) {
      const LogCell* decided = cell.state == CellState::accepted ? cell_at(*furthest, cell.index) : nullptr;
      cell.will_be_overwritten = decided != nullptr && decided->state == CellState::decided &&
                                 decided->attempt_id != cell.attempt_id;
    }
  }
}

void mark_conflicts_with_leader(Observation& seen, const ServerView& leader) {
  for (ServerView& server : seen.servers) {
    for (LogCell& cell : server.cells) {
      if (cell.state == CellState::trimmed || cell.state == CellState::snapshot) continue;
      const LogCell* leaders = cell_at(leader, cell.index);
      // An entry of a later term may still win against the leader's, as in Figure 8 of the Raft paper.
      const bool loses = cells_conflict(cell, leaders) &&
                         (cell.index <= server.decided_index || cell.epoch.number <= leaders->epoch.number);
      // The leader's next entries will take the indexes beyond the end of its log.
      cell.will_be_overwritten = loses || cell.index > leader.log_length;
    }
  }
}

}  // namespace

std::vector<LogIndex> differing_log_indexes(const World& world) {
  std::vector<LogIndex> differing;
  if (!world.traits().has_log) return differing;
  std::vector<std::pair<DiskFacts, const World::Host*>> logs;
  for (const World::Host& host : world.hosts()) logs.emplace_back(host.storage().facts(), &host);
  sort_items(logs, [](const auto& a, const auto& b) { return a.first.length < b.first.length; });
  LogIndex index = 1;
  for (size_t shortest = 0; shortest < logs.size(); ++shortest) {
    const LogIndex length = logs[shortest].first.length;
    for (index = std::max(index, length - std::min(length, kComparedEntries) + 1); index <= length; ++index) {
      uint64_t known = 0;
      bool differs = false;
      for (size_t i = shortest; i < logs.size() && !differs; ++i) {
        const DiskFacts& facts = logs[i].first;
        const uint64_t identity = logs[i].second->storage().identity(index);
        const bool hole = identity == 0 && index > std::max(facts.gone, facts.decided);
        differs = hole || identities_conflict(known, identity);
        if (identity != 0) known = identity;
      }
      if (differs) differing.push_back(index);
    }
  }
  return differing;
}

std::vector<LogIndex> differing_log_indexes(const Observation& seen) {
  LogIndex last = 0;
  for (const ServerView& server : seen.servers)
    if (!server.cells.empty()) last = std::max(last, server.cells.back().index);
  std::vector<LogIndex> differing;
  for (LogIndex index = std::max<LogIndex>(seen.window_first, 1); index <= last; ++index) {
    const LogCell* known = nullptr;
    bool differs = false;
    for (const ServerView& server : seen.servers) {
      const LogCell* cell = cell_at(server, index);
      if (cell == nullptr) {
        differs |= index <= server.log_length && index > std::max(server.trimmed_to, server.snapshot_to);
        continue;
      }
      differs |= known != nullptr && entries_differ(*known, *cell);
      if (cell->attempt_id != 0 || (known == nullptr && cell->epoch)) known = cell;
    }
    if (differs) differing.push_back(index);
  }
  return differing;
}

bool entries_differ(const LogCell& one, const LogCell& other) {
  // A trace may give an entry's term and nothing else.
  const bool terms_differ =
      one.epoch.is_term && other.epoch.is_term && one.epoch.number != other.epoch.number;
  // A no-op that fills a gap has no identity.
  const auto replaces = [](const LogCell& no_op, const LogCell& command) {
    return no_op.content == CellContent::no_op && command.content != CellContent::no_op &&
           command.attempt_id != 0;
  };
  return terms_differ || replaces(one, other) || replaces(other, one) ||
         identities_conflict(one.attempt_id, other.attempt_id);
}

void mark_overwritten_entries(Observation& seen, bool violated) {
  // A Byzantine leader's log, or that of a primary, which does not overwrite logs, says nothing of what will
  // remain.
  if (!violated || seen.byzantine.marked != 0 || seen.byzantine.is_signed)
    return mark_conflicts_with_decided(seen);
  if (const ServerView* leader = established_leader(seen)) mark_conflicts_with_leader(seen, *leader);
}

void drop_dissenting_learners(Observation& seen) {
  if (!seen.has_log) return;
  for (ChosenView& chosen : seen.chosen) {
    std::erase_if(chosen.learnt, [&](const ChosenView::Learnt& learner) {
      const ServerView* server = server_of(seen, learner.server);
      return server != nullptr && cells_conflict(chosen.cell, cell_at(*server, chosen.cell.index));
    });
  }
}

}  // namespace paxoscope
