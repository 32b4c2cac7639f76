// Watches the messages of a case that is being shrunk: records their fates, and applies its MessageFaults.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "swarm/message_fault.h"
#include "swarm/swarm_case.h"
#include "world/world.h"

namespace paxoscope {

/// It changes no world itself. Its owner performs the actions that it returns, so they are part of the
/// recorded run like all others.
class MessageTap {
 public:
  static bool is_needed(const SwarmCase& played) {
    return played.records_messages || !played.message_faults.empty();
  }

  /// `world` must not have played an event yet. `played` must outlive the tap.
  MessageTap(const SwarmCase& played, const World& world);

  /// These two report what a Recorder is told during an event of `world`.
  void sent(const World& world, const FlightInfo& info, const Envelope& message);
  void lost(const World& world, const FlightInfo& info);

  /// Returns the actions for the faults that have found their message since the last call, in order.
  std::vector<Action> take_actions();
  /// Returns all messages in the order of sending, or none unless SwarmCase::records_messages is set.
  std::vector<SentMessage> take_record() { return std::move(record_); }

 private:
  /// Identifies the last entry of `record_`.
  struct LastMessage {
    uint64_t id = 0;
    uint64_t event = 0;
    uint64_t content_hash = 0;
    const Envelope* envelope = nullptr;  ///< It is only compared, and only within the same event.
  };

  void record_first_messages(const World& world);
  void record(const World& world, const FlightInfo& info, const Envelope& message);
  void apply(const MessageFault& fault, const World& world, const FlightInfo& info, const Envelope& message);

  const SwarmCase* case_;
  std::vector<uint32_t> counts_;  ///< For each MessageFault, the number of messages that it has counted.
  std::vector<Action> drops_;
  std::vector<Action> other_actions_;
  std::vector<SentMessage> record_;
  LastMessage last_;
};

}  // namespace paxoscope
