// The ways in which a log can still change before any new election begins.
#pragma once

#include <vector>

#include "engine/answers/holdings.h"
#include "engine/answers/trial.h"

namespace paxoscope {

/// Something that is already under way. Its parts happen in the order of the members.
struct PendingChange {
  ServerId server = 0;                  ///< Whose log changes.
  std::vector<uint64_t> messages = {};  ///< Messages in flight that arrive.
  ServerId sender = 0;  ///< A deposed leader or candidate that carries on; 0 if there is none.
  std::vector<ServerId> supporters = {};  ///< They answer `sender`, which does not lead yet.
  uint32_t proposals = 0;                 ///< The number of new commands that `sender` receives.
  bool stops_early = false;               ///< `sender` stops at the first change to the log.
  bool crashes = false;                   ///< `server` loses what it has not yet written to its disk.
};

struct Prospect {
  PendingChange change;
  ServerLog log;  ///< The result.
};

struct Prospects {
  std::vector<Prospect> all = {};
  bool complete = true;  ///< False if there were too many messages in flight to try them all.
};

/// Finds the changes by trying them on the real replicas. The leader of the highest term needs no trial,
/// because it can do nothing that it could not also do after winning another election.
Prospects find_prospects(const World& world, const Holdings& holdings);

/// Plays a change. TrialRun::remove_faults() must have been called.
void play_change(TrialRun& trial, const Holdings& holdings, const PendingChange& change);

}  // namespace paxoscope
