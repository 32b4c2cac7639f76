// Who has sent the log to the servers that a reconfiguration adds.
#pragma once

#include <array>
#include <cstdint>

#include "engine/run/simulation.h"

namespace paxoscope {

struct LogTransfer {
  std::array<uint64_t, kMaxServers + 1> entries = {};  ///< By sender. Only those that have arrived count.
  TimeUs duration_us = 0;  ///< From the request until the last of them has arrived; 0 if none has.
};

/// Measures the last reconfiguration up to the current event. It counts the entries that existed when that
/// was requested, at the servers whose logs were empty then.
LogTransfer measure_log_transfer(const Simulation& simulation);

}  // namespace paxoscope
