// What the parts of a replica share: the paper's variables, the timers, the disk and the outbox.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <variant>
#include <vector>

#include "base/assert.h"
#include "replica/codec.h"
#include "replica/late_reply_backoff.h"
#include "replica/observer.h"
#include "storage/outbox.h"
#include "vr/explain/explainer.h"
#include "vr/replica_state.h"

namespace paxoscope::vr::detail {

/// The deadline of a timer that is not running.
inline constexpr uint64_t kNoDeadline = UINT64_MAX;
/// The most requests that a replica keeps pending, and that a primary holds for arriving early.
inline constexpr size_t kMaxRequests = 1024;

/// What a replica needs to enter a view, whether a view change, recovery or state transfer supplies it.
using NewView = StartView;

/// Each handler receives this as `server`.
struct ServerState : ReplicaState {
  static constexpr size_t kMaxWaitingMessages = 4096;
  /// The write that stores this start's incarnation number.
  static constexpr uint64_t kFirstWrite = 1;

  RuleSet rules{config.switches, config.optimizations};
  paxoscope::detail::Observer<RuleSet, LineTracer> observer{rules, config.id, config.explain};
  /// For each replica, at its ID - 1: its newest known incarnation. Empty if the replicas have disks.
  std::vector<uint32_t> incarnations;

  uint64_t now = 0;  ///< In ticks since the replica started.
  uint64_t view_change_at = kNoDeadline;
  uint64_t heartbeat_at = kNoDeadline;
  uint64_t resend_at = kNoDeadline;
  LateReplyBackoff backoff{config.silence_ticks};

  bool has_open_write = true;  ///< The storage has changes that flush() has not yet passed to the disk.
  uint64_t view_write = kFirstWrite;  ///< The write that stores the current view-number.
  Outbox<Message, kMaxWaitingMessages> outbox;

  ServerState(const Config& own_config, Storage own_storage)
      : ReplicaState{own_config, std::move(own_storage)} {
    observer.trace_lines(config.lines);
    edit_values().members = config.members;
    ++edit_values().starts;
    if (config.disks) return;
    incarnations.resize(kMaxServers);
    incarnations[config.id - 1] = incarnation();
  }

  // ---- The disk

  Values& edit_values() {
    has_open_write = true;
    return storage.state.edit();
  }
  Log& edit_log() {
    has_open_write = true;
    return storage.log;
  }
  /// Raises the commit-number to `commit`, or as far as the log goes.
  void commit_up_to(LogIndex commit) {
    commit = std::min(commit, op_number());
    if (commit > commit_number()) edit_values().commit = commit;
  }
  /// Returns the write that makes every change so far durable.
  uint64_t latest_write() const { return storage.state.written() + (has_open_write ? 1 : 0); }

  // ---- Timers

  uint32_t view_change_ticks() const { return config.silence_ticks * backoff.heartbeat_factor(); }
  uint32_t heartbeat_ticks() const {
    return std::max<uint32_t>(config.silence_ticks / (is_primary() ? 5 : 2), 1);
  }
  void restart_view_change_timer() {
    backoff.record_heartbeat(now);
    view_change_at = is_primary() || status == Status::recovering ? kNoDeadline : now + view_change_ticks();
  }
  void restart_heartbeat_timer() { heartbeat_at = now + heartbeat_ticks(); }
  /// Leaves a running timer as it is.
  void start_resend_timer() { resend_at = std::min(resend_at, now + config.resend_ticks); }

  // ---- Messages

  ServerSet others() const { return config.members & ~server_bit(config.id); }
  /// The message leaves once `write` is durable, so that a crash cannot take back what it says.
  void send(ServerId to, Body body, uint64_t write) {
    // §4.3: a recovering replica takes part in neither request processing nor view changes.
    PAXO_ASSERT(status != Status::recovering || std::holds_alternative<Recovery>(body) ||
                !rules.has_every_rule());
    // §4.1: requests are processed only in the normal status.
    const bool processes = std::holds_alternative<Prepare>(body) || std::holds_alternative<PrepareOk>(body);
    PAXO_ASSERT(!processes || status == Status::normal || !rules.has_every_rule());
    outbox.send_after(write, {config.id, to, std::move(body), incarnations});
  }
  void broadcast(const Body& body, uint64_t write) {
    for (const ServerId to : servers_in(others())) send(to, body, write);
  }
  /// Acknowledges the whole log to the primary of the current view, which may be this replica.
  void send_prepare_ok() { send(primary_of(view()), PrepareOk{view(), op_number()}, latest_write()); }
  /// Starts writing the changes to disk, and adds the messages that may leave now to `out`.
  void flush(std::vector<Message>& out) {
    if (std::exchange(has_open_write, false)) storage.state.commit();
    outbox.release(out, [&](const Message&) { return storage.state.durable(); });
  }

  /// Lists the members without PAXO_HASH_MEMBERS, which cannot check a derived class. Durable::add_to()
  /// hashes the storage.
  void add_to(Hasher& hasher) const {
    hasher.add(status, incarnations, backoff, has_open_write, outbox);
    hasher.add_clock(now, view_change_at, heartbeat_at, resend_at, view_write, storage.state.written(),
                     storage.state.durable());
  }
};

}  // namespace paxoscope::vr::detail
