// Which log entry a lesson's picture highlights.
#pragma once

#include <string_view>

#include "engine/file/scenario.h"
#include "view/observation.h"

namespace paxoscope {

/// The entry that a picture is about.
struct EntryInQuestion {
  LogIndex index = 0;    ///< 0 if there is none.
  uint64_t attempt = 0;  ///< 0 if servers hold different entries at that index.
  uint32_t held = 0;     ///< The number of servers that hold an entry there.
};

/// Returns the first entry that not every running member has decided, or else the last entry. While a server
/// joins, it returns the stop-sign.
EntryInQuestion entry_in_question(const Observation& seen);
/// Returns the entry whose command appears in `words`. Its index is 0 if none or several do.
EntryInQuestion entry_named(const Observation& seen, std::string_view words);
/// Returns the entry that a step emphasizes. Its index is 0 unless all emphasized entries share one.
EntryInQuestion emphasized_entry(const Observation& seen, const Emphasis& emphasis);
/// Returns whether any step emphasizes something. If none does, pictures highlight entry_in_question().
bool states_emphasis(const Scenario& scenario);

}  // namespace paxoscope
