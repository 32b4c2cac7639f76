// Fetches the snapshot that a protocol message names, and holds the message back until the snapshot is
// durable. To the protocol, that is just a slow message.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/storage/disk_queue.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

struct ReceivedMessage {
  Envelope message;
  uint64_t number = 0;  ///< Identifies it among the messages of its sender.
};

class SnapshotFetcher {
 public:
  enum class State : uint8_t {
    idle,
    awaiting_part,
    writing_part,
    abandoning,  ///< The transfer has failed, but a part is still being written.
    complete,    ///< The snapshot is durable, and the message has not been taken yet.
  };

  SnapshotFetcher(int64_t part_timeout_ms, PeerNetwork& network, DiskQueue& disk, HostRuntime& runtime,
                  PathCounters& paths)
      : part_timeout_ms_(part_timeout_ms), network_(network), disk_(disk), runtime_(runtime), paths_(paths) {}

  /// Begins to fetch the snapshot at `index` from the sender of `message`. Requires the state `idle`.
  void begin(ReceivedMessage message, LogIndex index);
  void receive(ServerId from, const PartAnswer& answer);
  /// Gives up in favour of another snapshot if the source has fallen silent.
  void give_way_if_silent();
  /// Repeats the request for a part that is late, or gives up if the source has gone.
  void check_timeout(int64_t now_ms);
  /// Returns the message that was held back, and becomes idle. Requires the state `complete`.
  ReceivedMessage take_message();

  State state() const { return state_; }
  /// Returns the server that the snapshot comes from, or 0 while idle.
  ServerId source() const { return held_ ? held_->message.from : 0; }
  LogIndex index() const { return next_.position; }
  int64_t deadline_ms() const { return state_ == State::awaiting_part ? timeout_ms_ : kNoDeadline; }

 private:
  void start_over();
  void request_part();
  void part_written(bool last, bool disk_full);
  bool has_header() const;
  void abandon(HostPath reason);

  int64_t part_timeout_ms_;
  PeerNetwork& network_;
  DiskQueue& disk_;
  HostRuntime& runtime_;
  PathCounters& paths_;
  State state_ = State::idle;
  std::optional<ReceivedMessage> held_;  ///< Set unless idle.
  PartRequest next_;                     ///< The first part that has not been received.
  std::string header_;                   ///< Part 0, once it has been received.
  uint64_t probe_number_ = 0;        ///< The probe that must be answered before part 0 is requested, or 0.
  uint64_t unanswered_headers_ = 0;  ///< This transfer's requests for part 0 that have had no answer.
  int64_t timeout_ms_ = 0;
  uint64_t timeouts_ = 0;               ///< How often the awaited part has been late.
  uint64_t timeouts_until_silent_ = 1;  ///< From this many on, the source counts as silent.
};

}  // namespace paxoscope::native
