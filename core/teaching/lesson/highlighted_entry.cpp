#include "lesson/highlighted_entry.h"

#include <algorithm>

namespace paxoscope {
namespace {

/// Returns the first index that a server has left empty between two entries, or 0.
LogIndex first_hole(const Observation& seen) {
  LogIndex hole = 0;
  for (const ServerView& server : seen.servers)
    for (size_t i = 1; i < server.cells.size(); ++i) {
      const LogIndex next = server.cells[i - 1].index + 1;
      if (next < server.cells[i].index && (hole == 0 || next < hole)) hole = next;
    }
  return hole;
}

/// Returns the index of the newest stop-sign that an observed log holds, or 0.
LogIndex newest_stop_sign(const Observation& seen) {
  LogIndex newest = 0;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.state == CellState::stop_sign) newest = std::max(newest, cell.index);
  return newest;
}

}  // namespace

EntryInQuestion entry_in_question(const Observation& seen) {
  LogIndex last = 0, final = UINT64_MAX;
  for (const ServerView& server : seen.servers) {
    last = std::max(last, server.log_length);
    if (server.status != ServerStatus::down && server.configuration != 0 &&
        !contains(seen.byzantine.marked, server.id))
      final = std::min(final, server.decided_index);
  }
  EntryInQuestion entry;
  const bool joins = std::any_of(seen.servers.begin(), seen.servers.end(),
                                 [](const ServerView& server) { return server.joining != 0; });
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
      entry.index = cell.index;
      entry.attempt = cell.attempt_id;
      ++entry.held;
    }
  return entry;
}

EntryInQuestion emphasized_entry(const Observation& seen, const Emphasis& emphasis) {
  EntryInQuestion entry;
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells) {
      if (!emphasis.has_cell(server, cell)) continue;
      if (entry.held == 0) entry = {cell.index, cell.attempt_id};
      if (entry.index != cell.index) return {};
      if (entry.attempt != cell.attempt_id) entry.attempt = 0;
      ++entry.held;
    }
  return entry;
}

bool states_emphasis(const Scenario& scenario) {
  return std::any_of(scenario.steps.begin(), scenario.steps.end(),
                     [](const ScenarioStep& step) { return !step.picture.emphasis.subjects.empty(); });
}

}  // namespace paxoscope
