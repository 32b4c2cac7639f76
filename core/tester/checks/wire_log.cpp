#include "checks/wire_log.h"

#include <algorithm>
#include <functional>

#include "base/assert.h"

namespace paxoscope::testing::checks {

namespace {

/// No run creates this many entries, so a higher index means something else.
constexpr int64_t kMaxWireIndex = 2 * kMaxCommands;

bool is_well_formed_append(const RaftMessage& raft) {
  if (!raft.term || !raft.log_index || !raft.log_term) return false;
  if (*raft.log_index < -1 || *raft.log_index > kMaxWireIndex) return false;
  int64_t previous_term = *raft.log_term;
  for (const LogEntry& entry : raft.entries) {
    if (!entry.term || *entry.term < previous_term) return false;
    previous_term = *entry.term;
  }
  return previous_term <= *raft.term;
}

}  // namespace

void WireLog::add_sent(const Message& append) {
  const RaftMessage& raft = append.raft;
  contradicted_.reset();
  if (raft.leader_commit) lowest_commit_ = std::min(lowest_commit_, *raft.leader_commit);
  // A heartbeat's prevLogIndex proves nothing, because some programs neither fill it in nor check it.
  if (raft.entries.empty() || !consistent_) return;
  if (!is_well_formed_append(raft)) return distrust();

  int64_t index = *raft.log_index;
  dummy_index_ = std::min(dummy_index_, index);
  LeaderLog& log = leader_logs_[*raft.term];
  if (*raft.log_term > 0 && index >= 0) add_leader_term(log, index, *raft.log_term);
  for (const LogEntry& entry : raft.entries) {
    add_leader_term(log, ++index, *entry.term);
    add_entry(append, index, entry);
  }
  highest_index_[append.from - 1] = std::max(highest_index_[append.from - 1], std::optional(index));
}

void WireLog::add_leader_term(LeaderLog& log, int64_t index, int64_t term) {
  if (static_cast<size_t>(index) >= log.terms.size()) log.terms.resize(index + 1);
  if (log.terms[index].value_or(term) != term) distrust();
  log.terms[index] = term;
}

void WireLog::add_entry(const Message& append, int64_t index, const LogEntry& entry) {
  PAXO_ASSERT(index > dummy_index_ && entry.term && entry.term <= append.raft.term);
  if (static_cast<size_t>(index) >= entries_.size()) entries_.resize(index + 1);
  std::vector<WireEntry>& rivals = entries_[index];
  const auto known = std::ranges::find(rivals, entry.term, &WireEntry::term);
  if (known == rivals.end()) {
    rivals.push_back({index, *entry.term, entry.command, append.id, server_bit(append.from)});
  } else {
    known->received |= server_bit(append.from);
    if (known->command == entry.command) return;
    if (known->command != 0 && entry.command != 0 && !contradicted_) contradicted_ = *known;
  }
  if (entry.command == 0) return;
  Position& position = positions_.try_emplace(entry.command, Position{index, *entry.term}).first->second;
  if (position.term != entry.term)
    position.unique = false;
  else if (position.index != index)
    distrust();
}

void WireLog::add_delivered(const Message& append) {
  const RaftMessage& raft = append.raft;
  if (raft.entries.empty() || !consistent_) return;
  // add_sent() has recorded these entries.
  PAXO_ASSERT(raft.log_index && *raft.log_index + std::ssize(raft.entries) < std::ssize(entries_));
  int64_t index = *raft.log_index;
  for (const LogEntry& entry : raft.entries)
    for (WireEntry& known : entries_[++index])
      if (known.term == entry.term) known.received |= server_bit(append.to);
  highest_index_[append.to - 1] = std::max(highest_index_[append.to - 1], std::optional(index));
  if (raft.entries.back().term != raft.term) return;

  auto& own_entries = leader_logs_[*raft.term].own_entries;
  for (const ServerId server : {append.from, append.to})
    own_entries[server - 1] = std::max(own_entries[server - 1], std::optional(index));
  auto sorted = own_entries;
  std::sort(sorted.begin(), sorted.begin() + servers_, std::greater<>());
  committable_index_ = std::max(committable_index_, sorted[servers_ / 2].value_or(-1));
  PAXO_ASSERT(committable_index_ < std::ssize(entries_));
}

const WireEntry* WireLog::find(int64_t index, int64_t term) const {
  if (index < 0 || static_cast<size_t>(index) >= entries_.size()) return nullptr;
  for (const WireEntry& entry : entries_[index])
    if (entry.term == term) return &entry;
  return nullptr;
}

const WireEntry* WireLog::sent_by_leader(int64_t leader_term, int64_t index) const {
  const auto log = leader_logs_.find(leader_term);
  if (log == leader_logs_.end() || index < 0 || static_cast<size_t>(index) >= log->second.terms.size())
    return nullptr;
  const std::optional<int64_t>& term = log->second.terms[index];
  return term ? find(index, *term) : nullptr;
}

const WireEntry* WireLog::entry_of(int64_t command) const {
  const auto position = positions_.find(command);
  if (position == positions_.end() || !position->second.unique) return nullptr;
  const WireEntry* entry = find(position->second.index, position->second.term);
  return entry != nullptr && entry->command == command ? entry : nullptr;
}

ServerSet WireLog::reached(int64_t index) const {
  ServerSet servers = 0;
  for (ServerId server = 1; server <= servers_; ++server)
    if (highest_index_[server - 1] >= index) servers |= server_bit(server);
  return servers;
}

}  // namespace paxoscope::testing::checks
