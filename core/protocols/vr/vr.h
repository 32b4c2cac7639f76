// Viewstamped Replication (Liskov and Cowling, Viewstamped Replication Revisited): the replicas move through
// numbered views, each with its own primary. README.md gives a reading order.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "vr/client_proxy.h"
#include "vr/config.h"
#include "vr/messages.h"
#include "vr/primary.h"
#include "vr/recovery.h"
#include "vr/server_state.h"
#include "vr/state_transfer.h"
#include "vr/timeout_adapter.h"
#include "vr/view_change.h"

namespace paxoscope::vr {

/// One replica, which passes each event to one of its parts. It does no I/O: the host passes in proposals,
/// messages, time and completed writes, and takes out messages and results.
///
/// Assertions state the local forms of the paper's rules and invariants. They hold whatever other replicas
/// say, unless a rule is disabled.
class Vr {
 public:
  using Waiting = WaitingRequest;
  /// A replica also sends messages to itself, which the host must deliver.
  static constexpr bool kTalksToItself = true;

  /// Starts or restarts a replica with the contents of its storage.
  Vr(const Config& config, Storage storage);

  // ---- Clients

  /// Returns the proposal's number, which is at least 1. take_settled() has its result later.
  Result<uint64_t> propose(const Command& value) { return proxy_.propose(server_, value); }
  /// Adds the results of the proposals that have ended to `out`.
  void take_settled(std::vector<News<Command>>& out) { proxy_.move_results_to(out); }
  /// Replaces the committed operations up to `index` with a snapshot, or all of them if `index` is 0.
  Result<void> compact(LogIndex index);

  // ---- The network and the disk

  void handle(const Message& message);
  /// Starts a write if anything has changed, and adds the messages that may leave now to `out`.
  void take_outgoing(std::vector<Message>& out);
  /// Returns the number of the last write that was started.
  uint64_t written() const { return server_.storage.state.written(); }
  /// Tells the replica that the writes up to `write` are on disk.
  void completed(uint64_t write) { server_.storage.state.set_durable(write); }
  /// Makes later writes wait for completed().
  void defer_writes() { server_.storage.state.defer_writes(); }

  // ---- Time

  void tick(uint32_t ticks);
  /// Fires the view-change timeout.
  void change_view();
  /// Fires the heartbeat timeout. A replica that is changing views or recovering repeats its request.
  void beat();
  /// Fires the resend timeout.
  void repair();
  /// Returns the timer that expires next: "election", "heartbeat" or "resend".
  const char* next_timer() const;
  /// These three return at least 1, or UINT32_MAX if no such timer is running.
  uint32_t ticks_to_next_timer() const {
    return ticks_until(std::min({server_.view_change_at, server_.heartbeat_at, server_.resend_at}));
  }
  uint32_t ticks_to_silence() const { return ticks_until(server_.view_change_at); }
  uint32_t ticks_to_heartbeat() const { return ticks_until(server_.heartbeat_at); }
  /// Returns the view-change timeout: Config::silence_ticks, or a multiple of it while messages arrive late.
  uint32_t timeout_ticks() const { return server_.view_change_ticks(); }
  uint32_t heartbeat_ticks() const { return server_.heartbeat_ticks(); }

  // ---- Inspection

  const Config& config() const { return server_.config; }
  const Storage& storage() const { return server_.storage; }
  const Log& log() const { return server_.log(); }
  const Values& values() const { return server_.values(); }
  Status status() const { return server_.status; }
  bool leads() const { return server_.is_primary(); }
  /// These two return 0 for view 0.
  ServerId primary_of(View view) const { return server_.primary_of(view); }
  static ServerId primary(ServerSet members, View view) { return detail::primary_among(members, view); }
  const std::vector<Waiting>& waiting() const { return proxy_.waiting(); }
  /// Returns the replicas that have voted for the view that this one is changing to.
  ServerSet asked_by() const { return view_change_.votes(); }
  /// Returns the replicas whose logs this one has collected as the new primary.
  ServerSet told_by() const { return view_change_.log_senders(); }
  /// Returns the op-number up to which a replica has sent PrepareOk to this primary.
  LogIndex acknowledged(ServerId id) const { return primary_.prepared_by(id); }
  std::vector<Note> take_notes() { return server_.observer.notes().take(); }
  /// Reports executed pseudo-code lines to `lines`, in place of Config::lines.
  void trace_lines(LineTracer lines) { server_.observer.trace_lines(lines); }
  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(server_, proxy_, primary_, view_change_, recovery_, transfer_),
                      add_clock(timeout_adapter_));
    // The adapter decides the next factor, and answers late votes while the timeout is lengthened.
    if (server_.backoff.is_adapting()) hasher.add(timeout_adapter_);
  }

 private:
  bool admit(const Message& message);
  void dispatch(ServerId from, const Body& body);
  void handle_start_view_change(ServerId from, View view);
  void handle_do_view_change(ServerId from, const DoViewChange& message);
  void handle_start_view(const StartView& start);
  void start_view_change(View view);
  void enter_view(detail::NewView start);
  uint32_t ticks_until(uint64_t deadline) const {
    if (deadline == detail::kNoDeadline) return UINT32_MAX;
    return deadline <= server_.now ? 1 : static_cast<uint32_t>(deadline - server_.now);
  }

  detail::ServerState server_;
  detail::ClientProxy proxy_;
  detail::Primary primary_;
  detail::ViewChange view_change_;
  detail::RecoveryProtocol recovery_;
  detail::StateTransfer transfer_;
  detail::TimeoutAdapter timeout_adapter_;
};

}  // namespace paxoscope::vr
