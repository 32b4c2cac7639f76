#include "ui/views/log_view/entry_focus.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::ui {

namespace {

/// The first place that a server has left empty between two entries; 0: there is none.
LogIndex first_hole(const Observation& seen) {
  LogIndex hole = 0;
  for (const ServerView& server : seen.servers)
    for (size_t i = 1; i < server.cells.size(); ++i) {
      const LogIndex next = server.cells[i - 1].index + 1;
      if (next < server.cells[i].index && (hole == 0 || next < hole)) hole = next;
    }
  return hole;
}

}  // namespace

LogIndex newest_stop_sign(const Observation& seen) {
  LogIndex newest = 0;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.state == CellState::stop_sign) newest = std::max(newest, cell.index);
  return newest;
}

EntryInQuestion entry_in_question(const Observation& seen) {
  LogIndex last = 0, final = UINT64_MAX;
  for (const ServerView& server : seen.servers) {
    last = std::max(last, server.log_length);
    if (server.status != ServerStatus::down && server.configuration != 0 && !contains(seen.byzantine.marked, server.id))
      final = std::min(final, server.decided_index);
  }
  EntryInQuestion entry;
  const bool joins = std::any_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& server) { return server.joining != 0; });
  // The gaps between a joining server's fetched segments are not holes in a log.
  const LogIndex hole = joins ? newest_stop_sign(seen) : first_hole(seen);
  entry.index = hole != 0 ? hole : std::min(last, std::max<LogIndex>(std::min(final, last) + 1, 1));
  bool empty = true;
  for (const ServerView& server : seen.servers) {
    for (const LogCell& cell : server.cells) {
      if (cell.index != entry.index) continue;
      empty = empty && cell.content == CellContent::no_op;
      if (entry.held == 0) entry.attempt = cell.attempt_id;
      if (entry.attempt != cell.attempt_id) entry.attempt = 0;
      ++entry.held;
    }
  }
  // Nobody asks about the entry with which a leader begins.
  return empty ? EntryInQuestion() : entry;
}

EntryInQuestion entry_named(const Observation& seen, std::string_view words) {
  EntryInQuestion entry;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells) {
      if (cell.content == CellContent::no_op || words.find(cell.label) == std::string_view::npos) continue;
      if (entry.held > 0 && entry.attempt != cell.attempt_id) return {};
      entry.index = cell.index, entry.attempt = cell.attempt_id;
      ++entry.held;
    }
  return entry;
}

bool one_value(const Observation& seen) { return !seen.has_log || seen.decides_one_value; }

void show_registers(Observation& seen) {
  if (seen.has_log) return;
  for (ServerView& server : seen.servers) {
    server.cells.clear();
    for (const RegisterCell& stored : server.registers) {
      LogCell& cell = server.cells.emplace_back();
      cell.index = server.cells.size();
      cell.label = concat(stored.key, "=", stored.value);
      cell.epoch = stored.stamp;
      // The same write in every server.
      cell.attempt_id = (stored.stamp.number << 8 | stored.stamp.owner) + 1;
    }
    server.log_length = server.cells.size();
    server.decided_index = 0;
  }
}

bool logs_differ(const Observation& seen) {
  if (one_value(seen)) return false;  // the cells at the servers say it all
  for (const ServerView& server : seen.servers)
    for (const ServerView& other : seen.servers)
      for (size_t i = 0; i < std::min(server.cells.size(), other.cells.size()); ++i)
        if (server.cells[i].attempt_id != other.cells[i].attempt_id) return true;
  return false;
}

Observation observe_log_end(const Run& run) {
  constexpr uint32_t kEntries = 24;
  Observation seen = run.observe({1, kEntries});
  LogIndex longest = 0;
  for (const ServerView& server : seen.servers) longest = std::max(longest, server.log_length);
  if (longest > kEntries) seen = run.observe({longest - kEntries + 1, kEntries});
  show_registers(seen);
  return seen;
}

}  // namespace paxoscope::ui
