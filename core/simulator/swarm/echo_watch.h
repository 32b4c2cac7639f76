// Finds exchanges of messages that sustain themselves, long before they exhaust a run's events.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "world/world.h"

namespace paxoscope {

/// An echo is a chain of deliveries in which each message was sent on receiving the one before, and no
/// receiver made progress. A request, a timer, a disk write or any progress starts a new one.
class EchoWatch {
 public:
  /// Call it after each event. `sent_event` is the event that sent the message that has just been delivered,
  /// or 0 for any other kind of event. Returns a description if an echo has grown too wide or too long.
  std::optional<std::string> after_event(const World& world, uint64_t sent_event);

 private:
  struct Echo {
    uint32_t origin = 0;  ///< The event that started it.
    uint32_t depth = 0;   ///< The number of deliveries since then.
  };
  struct Progress {
    Epoch promised;
    LogIndex decided = 0;
    LogIndex length = 0;
    uint64_t waiting = 0;
    bool operator==(const Progress&) const = default;
  };

  /// Returns whether the server of the last event has made progress since its previous event.
  bool record_progress(const World& world);

  std::vector<Echo> echoes_;  ///< By event.
  std::map<ServerId, Progress> progress_;
  std::map<std::pair<uint32_t, uint32_t>, uint32_t> widths_;  ///< The deep deliveries, by origin and depth.
};

}  // namespace paxoscope
