#include "ui/views/logs/entry_focus.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::ui {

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
