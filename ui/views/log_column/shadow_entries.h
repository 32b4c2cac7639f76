// Shadow entries as every view draws them: under their log entries, or beside the log of their proposer.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// A shadow entry that is not in its proposer's log, because it is pending or was cancelled.
struct UnplacedEntry {
  ShadowEntry entry;
  std::string label;
  std::string status;
  uint64_t attempt_id = 0;
  bool cancelled = false;
};

/// Returns a server's unplaced entries, the `selected` future's first. A cancelled entry stays while its
/// future is selected, and otherwise only for the event that cancelled it. `selected` may be null.
std::vector<UnplacedEntry> unplaced_entries(const Observation& seen, const ServerView& server,
                                            const FutureLife* selected);
/// Returns how many of a server's pending entries the observation leaves out.
uint64_t unlisted_pending(const ServerView& server);
/// Returns the accessible name of an unplaced entry.
std::string unplaced_name(const Observation& seen, const UnplacedEntry& entry);

/// Returns whether `entry` is one of the attempts of `life`, which may be null.
bool belongs_to(const ShadowEntry& entry, const FutureLife* life);

struct ShadowLook {
  float text_size = 12;
  bool selected = false;
  bool cleaned_up = false;
};

/// Draws "A#1 · 1·A" on a chip, or only "A#1" if the chip is narrow.
void draw_shadow_chip(const Observation& seen, const Rect& chip, const ShadowEntry& entry,
                      const ShadowLook& look);
/// Draws the band under a log entry: its shadow entry, or a note that this has been cleaned up.
void draw_shadow_band(const Observation& seen, const Rect& band, const LogCell& cell,
                      const FutureLife* selected, float text_size);
/// Draws the command of an unplaced entry in an outlined cell, with a cross if it was cancelled.
void draw_unplaced_cell(const Rect& cell, const UnplacedEntry& entry, float text_size);

}  // namespace paxoscope::ui
