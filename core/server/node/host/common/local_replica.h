// This server's replica, with its clock and the result of its last step.
#pragma once

#include <cstdint>
#include <memory>

#include "node/host/common/host_context.h"
#include "node/host/common/identity.h"
#include "node/host/common/replica_clock.h"

namespace paxoscope::native {

class LocalReplica {
 public:
  LocalReplica(std::unique_ptr<Replica<Payload>> replica, const Identity& identity, HostContext& context);

  Replica<Payload>& operator*() { return *replica_; }
  const Replica<Payload>& operator*() const { return *replica_; }
  Replica<Payload>* operator->() { return replica_.get(); }
  const Replica<Payload>* operator->() const { return replica_.get(); }

  // --- Steps

  /// Lets the replica handle its inputs, and updates last_output() and last_facts().
  void step(int64_t now_ms);
  [[nodiscard]] const Output<Payload>& last_output() const { return output_; }
  [[nodiscard]] const Facts& last_facts() const { return facts_; }

  // --- Time

  /// No time passes for the replica until the first call. Later calls have no effect.
  void start_clock(int64_t now_ms);
  void advance_clock(int64_t now_ms);
  /// A leader then aborts its transfer, and any other server campaigns.
  void fire_election_timeout();
  /// Pauses the clock if the unfinished message is the leader's (replica_clock.h).
  void fragment_arrived(ServerId from, int64_t now_ms);
  /// Ends that pause.
  void record_arrived(ServerId from);
  [[nodiscard]] const ReplicaClock& clock() const { return clock_; }
  /// Returns when the replica's next timeout expires.
  [[nodiscard]] int64_t deadline_ms() const {
    return clock_runs_ ? clock_.time_after(facts_.timer_ticks) : kNoDeadline;
  }

  // --- The cluster, as the replica knows it

  /// Returns the epoch that this server leads or follows.
  [[nodiscard]] Epoch leader_epoch() const;
  /// Returns the epoch of the leader to report to users, or none.
  [[nodiscard]] Epoch shown_leader() const;
  /// Returns the members of the newest configuration.
  [[nodiscard]] ServerSet members() const;

 private:
  HostContext& context_;
  ServerId self_;
  ServerSet founders_;
  std::unique_ptr<Replica<Payload>> replica_;
  Facts facts_ = {};
  Output<Payload> output_;
  ReplicaClock clock_;
  bool clock_runs_ = false;
};

}  // namespace paxoscope::native
