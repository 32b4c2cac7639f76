// Drops a retransmission whose original has not left this server yet.
//
// The protocols repeat unanswered messages at a fixed interval. If a message takes longer than that to send,
// its copies fill the link and delay the very answer that would stop them. Dropping one is always safe,
// because the protocols tolerate loss.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <utility>

#include "node/node_metrics.h"
#include "replica/payload.h"

namespace paxoscope::native {

/// Watches the messages with entries to one peer. A message repeats another if it is of the same kind and
/// begins with the same entry. The same entry is the same object: an equal one is another proposal.
///
/// A message that is longer than its short original is not a repeat. It carries new entries, which its
/// sender would not send again before its next heartbeat.
class RepeatFilter {
 public:
  /// A copy of a message below this size costs less than the delay of the new entries.
  static constexpr size_t kShortBytes = 16'384;

  /// Returns whether the message repeats one that was still queued at the last update().
  [[nodiscard]] bool is_repeat(uint8_t kind, const Payload& first_entry, size_t bytes) const;
  /// Records a message that the link has just queued. `link` includes it.
  void record(uint8_t kind, const Payload& first_entry, size_t bytes, const PeerTraffic& link);
  /// Forgets the messages that have left, and with them their entries. Call it before each batch.
  void update(const PeerTraffic& link);
  [[nodiscard]] bool empty() const { return messages_.empty(); }

 private:
  using Key = std::pair<uint8_t, const void*>;
  struct Message {
    uint64_t number;  ///< Its position in PeerTraffic::sent.
    uint8_t kind;
    Payload first_entry;  ///< Keeps the entry alive, so that no other one gets its address.
    size_t bytes;
  };

  static Key key_of(uint8_t kind, const Payload& entry) { return {kind, entry.bytes().data()}; }

  std::deque<Message> messages_;
  /// The newest of the first `indexed_` messages with each key. Most messages leave at their first flush,
  /// and are never indexed.
  std::map<Key, Message> newest_;
  size_t indexed_ = 0;
};

}  // namespace paxoscope::native
