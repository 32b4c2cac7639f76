// The primary's side of normal operation (§4.1).
#pragma once

#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "replica/codec.h"
#include "storage/disk_watchdog.h"
#include "vr/server_state.h"

namespace paxoscope::vr::detail {

/// Assigns op-numbers to requests, and commits each operation once a majority has prepared it.
class Primary {
 public:
  explicit Primary(const Config& config) : watchdog_(config.silence_ticks) {}

  void handle_request(ServerState& server, const Request& request);
  void handle_prepare_ok(ServerState& server, ServerId from, const PrepareOk& ok);
  void send_start_view(ServerState& server);
  void send_heartbeat(ServerState& server);
  void handle_resend_timeout(ServerState& server);

  void leave_view() { early_requests_.clear(); }
  void enter_view(const ServerState& server) {
    prepared_.fill(0);
    prepare_sent_at_ = server.now;
  }
  LogIndex prepared_by(ServerId id) const { return prepared_[id - 1]; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(prepared_, early_requests_, prepare_sent_at_), add_clock(watchdog_),
                      skip(announced_commit_));
  }

 private:
  /// Returns whether the request was appended.
  bool try_append(ServerState& server, const Request& request);
  void hold(const Request& request);
  void send_commit(ServerState& server, uint64_t write);

  PreparedNumbers prepared_{};
  std::vector<Request> early_requests_;  ///< Each waits for an earlier request of its sender's.
  uint64_t prepare_sent_at_ = 0;
  LogIndex announced_commit_ = 0;  ///< The commit-number that was last sent to all backups.
  DiskWatchdog watchdog_;
};

}  // namespace paxoscope::vr::detail
