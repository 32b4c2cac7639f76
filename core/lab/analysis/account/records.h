// What an account keeps besides its milestones and its availability.
#pragma once

#include <cstdint>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

struct RunMoment {
  uint64_t event = 0;
  TimeUs time_us = 0;
};

/// A server begins to lead. That is Stage::leader_established only if no other has had as high an epoch.
struct LeaderTenure {
  ServerId leader = 0;
  Epoch epoch = {};
  RunMoment began = {};
  ServerSet supporters = 0;  ///< The leader, and the servers whose promises or votes had reached it.
  bool resumes = false;      ///< It has led this epoch before, as a restarted primary may have.
  uint64_t ended_event = 0;  ///< It crashed or stepped down then; 0 if it has not.
};

/// What one event has done to the indexes `first` to `last` of a server's stored log.
struct LogChange {
  enum class Kind : uint8_t {
    stored,  ///< It has the entry `identity`. That may be noted again for an entry that it has kept.
    removed,
    compacted,  ///< A snapshot stands for them.
    decided,
  };

  Kind kind = Kind::stored;
  ServerId server = 0;
  uint64_t event = 0;
  LogIndex first = 0;
  LogIndex last = 0;
  uint64_t identity = 0;
};

/// In the order of their events.
using LogChanges = std::vector<LogChange>;

}  // namespace paxoscope
