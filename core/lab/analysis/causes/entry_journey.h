// How an entry got into one server's log.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/account/account.h"

namespace paxoscope {

struct JourneyStep {
  enum class Kind : uint8_t {
    initial,   ///< The server's log had the entry when the run began.
    proposed,  ///< A client or the user gave the server the command.
    appended,  ///< The server put the entry at its index, as the first to hold it there.
    received,  ///< The server copied it from `source`'s log.
    decided,   ///< The server learned that it is decided.
  };

  Kind kind = Kind::initial;
  ServerId server = 0;
  uint64_t event = 0;
  ServerId source = 0;
  uint64_t message_id = 0;  ///< The message that brought the entry, the command or the news; 0 if none did.
};

/// Returns the steps that led to the entry at `index` in `server`'s log at the simulation's current event,
/// oldest first. There are none if the log holds no such entry. `account` must be a simulation's, and reach
/// that event.
std::vector<JourneyStep> entry_journey(const Account& account, ServerId server, LogIndex index);
/// Returns "B got it from C in AcceptSync (ballot 3·C)", without a full stop.
std::string describe_journey_step(const Simulation& simulation, const JourneyStep& step);

}  // namespace paxoscope
