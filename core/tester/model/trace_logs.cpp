#include "model/trace_logs.h"

#include <algorithm>
#include <iterator>

namespace paxoscope::testing {
namespace {

/// A faulty program can send any index. No run has more entries than this, so a higher one is not drawn.
constexpr int64_t kMaxPlacedIndex = 2 * kMaxCommands;

int64_t bounded_index(int64_t index) {
  return std::clamp<int64_t>(index, -kMaxPlacedIndex, kMaxPlacedIndex);
}

bool is_dummy_entry(const LogEntry& entry) {
  return entry.command == 0 && entry.term.value_or(0) <= 0;
}

}  // namespace

void PlacedLog::hear_append(int64_t previous, const RaftMessage& append) {
  if (previous >= kMaxPlacedIndex) return;
  const auto put = [this](int64_t index, const LogEntry& entry, bool only_term) {
    if (index <= compacted) return;
    const auto position = static_cast<size_t>(index - compacted - 1);
    const bool conflicts =
        position < entries.size() && entries[position] && entries[position]->term != entry.term;
    if (conflicts) entries.resize(position);
    entries.resize(std::max(entries.size(), position + 1));
    // Term 0 marks the dummy, which no message ever carries.
    if (!only_term || entry.term == 0) entries[position] = entry;
  };
  if (append.log_term) put(previous, {append.log_term}, true);
  for (const LogEntry& entry : append.entries) put(++previous, entry, false);
}

void PlacedLog::hear_snapshot(int64_t index) {
  if (index <= compacted) return;
  entries.erase(entries.begin(), entries.begin() + (std::min(index, length()) - compacted));
  compacted = index;
}

void PlacedLog::hear_end(int64_t index) {
  if (index >= compacted && index < length()) entries.resize(static_cast<size_t>(index - compacted));
}

LogPlacer::LogPlacer(const Transcript& transcript) {
  const auto first_index = [&transcript](RaftType type) {
    for (const Message& message : transcript.messages)
      if (message.raft.type == type) return message.raft.log_index;
    return std::optional<int64_t>();
  };
  // The first vote request and the first AppendEntries both describe an empty log.
  const std::optional<int64_t> empty_end = first_index(RaftType::vote_request);
  votes_count_alike_ = empty_end && empty_end == first_index(RaftType::append);
  learn_from_appends(transcript);
  learn_from_service(transcript);
  learn_first_position(transcript);
}

void LogPlacer::learn_from_appends(const Transcript& transcript) {
  for (const Message& message : transcript.messages) {
    if (message.raft.type != RaftType::append || !message.raft.log_index) continue;
    int64_t index = bounded_index(*message.raft.log_index);
    for (const LogEntry& entry : message.raft.entries) {
      ++index;
      // Only the run's first entry shows how the program counts. A later one at index 0 is a bug.
      if (indexes_.empty() && index == 0 && !is_dummy_entry(entry)) wire_shift_ = 1;
      if (entry.command != 0) indexes_.try_emplace(entry.command, index + wire_shift_);
    }
  }
}

void LogPlacer::learn_from_service(const Transcript& transcript) {
  for (const Event& event : transcript.events) {
    const auto known = indexes_.find(event.command);
    if (event.type == EventType::applied && known != indexes_.end())
      service_shifts_.try_emplace(bounded_index(event.index), known->second - bounded_index(event.index));
  }
  for (const Event& event : transcript.events) {
    const bool places =
        event.type == EventType::applied || (event.type == EventType::proposed && event.accepted);
    if (places && event.command != 0) indexes_.try_emplace(event.command, from_service(event.index));
  }
}

/// A log that has never been compacted always starts at the same index: 0 with a dummy entry, and 1 without.
void LogPlacer::learn_first_position(const Transcript& transcript) {
  bool guessed = false;
  for (const Event& event : transcript.events) {
    if (event.type != EventType::state || !event.state->log) continue;
    const std::vector<LogEntry>& stored = *event.state->log;
    if (const auto start = anchored_start(stored)) {
      uncompacted_start_ = *start;
      return;
    }
    if (!guessed) uncompacted_start_ = !stored.empty() && is_dummy_entry(stored.front()) ? 0 : 1;
    guessed = true;
  }
}

int64_t LogPlacer::from_wire(int64_t index) const {
  return bounded_index(index) + wire_shift_;
}

int64_t LogPlacer::from_service(int64_t index) const {
  index = bounded_index(index);
  const auto later = service_shifts_.upper_bound(index);
  return later == service_shifts_.begin() ? index : index + std::prev(later)->second;
}

std::optional<int64_t> LogPlacer::anchored_start(const std::vector<LogEntry>& stored) const {
  for (size_t position = 0; position < stored.size(); ++position)
    if (const auto known = indexes_.find(stored[position].command); known != indexes_.end())
      return known->second - static_cast<int64_t>(position);
  return {};
}

PlacedLog LogPlacer::place_at(const std::vector<LogEntry>& stored, int64_t first_index) const {
  int64_t index = from_wire(first_index);
  PlacedLog log{.compacted = std::max<int64_t>(index - 1, 0)};
  for (const LogEntry& entry : stored)
    if (index++ > 0) log.entries.emplace_back(entry);
  return log;
}

PlacedLog LogPlacer::place(const std::vector<LogEntry>& stored, int64_t snapshot) const {
  // Without a snapshot, position alone decides, so an entry that the program has misplaced is drawn where it
  // is. After compaction, a dummy usually stands for the snapshot's last entry.
  int64_t start = uncompacted_start_;
  if (snapshot > 0) {
    const bool has_dummy = !stored.empty() && uncompacted_start_ <= 0;
    start = std::max(start, anchored_start(stored).value_or(has_dummy ? snapshot : snapshot + 1));
  }
  PlacedLog log;
  if (start > uncompacted_start_)
    log.compacted = start <= snapshot && uncompacted_start_ <= 0 ? start : start - 1;
  log.compacted = std::max<int64_t>(log.compacted, 0);
  log.entries.resize(static_cast<size_t>(std::max<int64_t>(start - 1 - log.compacted, 0)));
  for (const LogEntry& entry : stored)
    if (start++ > log.compacted) log.entries.emplace_back(entry);
  return log;
}

}  // namespace paxoscope::testing
