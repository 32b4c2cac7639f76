// What a test knows about each server so far, for choosing the targets of faults and commands.
#pragma once

#include <cstdint>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

struct ServerStatus {
  bool up = false;
  bool leads = false;
  int64_t term = 0;
  /// The last index that its service has received in this incarnation. For a node, it is the last index that
  /// it has acknowledged or, while it leads, that a majority has.
  int64_t applied = 0;
  int64_t newest_command =
      0;                   ///< The highest command that its service holds, or that a node has acknowledged.
  EventIndex started = 0;  ///< The event that began this incarnation.
  // Only a node has the following.
  int64_t followed_term = 0;  ///< The highest term in which a leader's request has reached it.
  /// The highest term for which there is better evidence than a vote request or its reply. Those may belong
  /// to a PreVote that nothing marks as such, so `term` can fall back to this.
  int64_t certain_term = 0;
  int64_t acknowledged_term = 0;
  EventIndex acknowledged_entries = 0;  ///< When the last request with entries that it has accepted was sent.
};

/// Follows a transcript. It only steers the test; no verdict about safety rests on it.
class ClusterStatus {
 public:
  explicit ClusterStatus(uint32_t servers) : servers_(servers) {}

  void observe(const Transcript& transcript, EventIndex index);

  [[nodiscard]] const ServerStatus& operator[](ServerId server) const { return servers_[server - 1]; }
  [[nodiscard]] uint32_t size() const { return static_cast<uint32_t>(servers_.size()); }
  [[nodiscard]] ServerSet all() const { return (ServerSet{1} << size()) - 1; }
  /// Returns the running leader with the highest term, or 0.
  [[nodiscard]] ServerId leader() const;
  /// Returns the server that was last seen to take the lead, or server 1 before any has.
  [[nodiscard]] ServerId latest_leader() const { return latest_leader_; }
  /// Returns the server that is `steps` places after `server`, counting around the ring.
  [[nodiscard]] ServerId after(ServerId server, uint32_t steps) const {
    return (server - 1 + steps) % size() + 1;
  }
  /// Returns `server` and the servers after it, as many as can be missing from a majority.
  [[nodiscard]] ServerSet minority_from(ServerId server) const;

 private:
  void set_role(ServerId server, int64_t term, bool leads);
  void observe_node(const Transcript& transcript, const Event& event);
  void observe_node_send(const Transcript& transcript, const Message& message);
  void observe_node_receipt(const Message& message);

  std::vector<ServerStatus> servers_;
  ServerId latest_leader_ = 1;
  bool has_true_state_ = false;
};

}  // namespace paxoscope::testing
