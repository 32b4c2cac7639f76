// What a lesson's picture concentrates on: one log entry, or the single value that servers hold.
#pragma once

#include <string_view>

#include "scenarios/run/run.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// The entry that a picture is about.
struct EntryInQuestion {
  LogIndex index = 0;    ///< 0 if there is none.
  uint64_t attempt = 0;  ///< 0 if servers hold different entries at that index.
  uint32_t held = 0;     ///< The number of servers that hold an entry there.
};

/// Returns the index of the newest stop-sign that an observed log holds, or 0.
LogIndex newest_stop_sign(const Observation& seen);
/// Returns the first entry that not every running member has decided, or else the last entry. While a server
/// joins, it returns the stop-sign.
EntryInQuestion entry_in_question(const Observation& seen);
/// Returns the entry whose command appears in `words`. Its index is 0 if none or several do.
EntryInQuestion entry_named(const Observation& seen, std::string_view words);
/// Returns whether two servers hold different entries at the same index.
bool logs_differ(const Observation& seen);
/// Returns whether servers hold one value instead of a log.
bool one_value(const Observation& seen);
/// Copies each server's registers into its log cells, so that views can show them like entries.
void show_registers(Observation& seen);
/// Observes the run with the newest entries of its longest log, and with registers shown like entries.
Observation observe_log_end(const Run& run);

}  // namespace paxoscope::ui
