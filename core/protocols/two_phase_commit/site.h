// What the coordinator and a participant have in common: a log of outcomes, a disk, a clock and an outbox.
#pragma once

#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "replica/line_tracer.h"
#include "replica/observer.h"
#include "storage/outbox.h"
#include "storage/storage.h"
#include "two_phase_commit/messages.h"
#include "two_phase_commit/rules.h"

namespace paxoscope::two_phase_commit {

using Storage = MemoryValues<PersistentState>;

/// The deadline of a timer that is not running.
inline constexpr uint64_t kNoDeadline = UINT64_MAX;

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  uint32_t timeout_ticks = 100;   ///< How long a server waits for the votes, or for the outcome.
  uint32_t resend_ticks = 250;    ///< How often the coordinator repeats Commit.
  uint32_t forgotten_starts = 0;  ///< See Start::forgotten_starts.
  SwitchSet switches = {};
  bool explain = false;
  LineTracer lines = {};

  /// The member with the lowest ID is the coordinator, permanently.
  ServerId coordinator() const { return first_of(members); }
  ServerSet participants() const { return members & ~server_bit(coordinator()); }
};

namespace detail {

/// Tells which rules are enabled. The simulator can disable one, to show the violation that it prevents. Both
/// protocols run on a Site, so this takes the Switch of either.
struct RuleSet {
  SwitchSet switches = {};

  template <class AnySwitch>
  bool has(AnySwitch rule) const {
    return switches.on(static_cast<uint8_t>(rule));
  }
  template <class AnySwitch>
  bool is_disabled(AnySwitch rule) const {
    return !has(rule);
  }
};

using Observer = paxoscope::detail::Observer<RuleSet, LineTracer>;

}  // namespace detail

/// One server's resources, on which its role acts.
class Site {
 public:
  Site(const Config& config, Storage storage);

  const Config& config() const { return config_; }
  detail::RuleSet rules() const { return {config_.switches}; }
  bool enabled(Switch rule) const { return rules().has(rule); }

  /// Returns the receiver of the handlers' reports.
  detail::Observer& observer() { return observer_; }
  void trace_lines(LineTracer tracer) { observer_.trace_lines(tracer); }

  uint64_t now() const { return now_; }
  void advance_clock(uint32_t ticks) { now_ += ticks; }

  const Storage& storage() const { return storage_; }
  void defer_writes() { storage_.defer_writes(); }
  const PersistentState& state() const { return storage_.values(); }
  /// Returns the state for modification. The change is part of the next write.
  PersistentState& edit();
  /// Returns the number of the write that holds every change so far.
  uint64_t newest_write() const { return storage_.written() + (dirty_ ? 1 : 0); }
  /// Returns whether `send_when_durable` would have to wait for the disk.
  bool has_unwritten_changes() const {
    return !storage_.synchronous() && newest_write() > storage_.durable();
  }
  /// Returns how many outcomes are on disk. Only these are applied or reported to clients.
  TransactionId decided() const { return decided_; }

  /// Returns whether this server's first vote on a recent transaction was Yes, or nothing if it has sent none
  /// since it started. Only the screen uses it, because an abort leaves no record of the vote.
  std::optional<bool> vote_on(TransactionId transaction) const;

  /// Takes the lock for the next transaction. No transaction may be prepared.
  void prepare(const Command& command);
  /// Records the outcome of the prepared transaction and releases the lock.
  void finish(bool committed);
  /// Aborts every transaction up to `last` that is neither prepared nor finished here.
  void abort_unprepared(TransactionId last);

  /// Records a forwarded request. Returns false if it, or a later one from that server, was recorded before.
  bool record_forward(ServerId from, ForwardId id);

  /// Sends a message without waiting for the disk.
  void send(ServerSet receivers, const Body& body);
  /// Sends a message once every change so far is on disk.
  void send_when_durable(ServerSet receivers, const Body& body);
  /// Waits for the disk like `send_when_durable`, unless `rule` is disabled.
  void send_when_durable(ServerSet receivers, const Body& body, Switch rule);

  /// Reports that the disk holds this write and all earlier ones.
  void completed(uint64_t write);
  /// Starts a write if the state has changed, and appends the messages that may be sent to `out`.
  void flush(std::vector<Message>& out);

  std::vector<Note> take_notes() { return observer_.notes().take(); }

  /// Hashes the volatile state.
  void add_to(Hasher& hasher) const;

 private:
  struct PendingWrite {
    uint64_t number;
    TransactionId outcomes;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(outcomes), add_clock(number)); }
  };

  struct CastVote {
    TransactionId transaction = 0;
    bool yes = false;
  };

  void advance_decided();
  void remember_vote(const Body& body);

  Config config_;
  Storage storage_;
  bool dirty_ = false;
  uint64_t now_ = 0;
  TransactionId decided_;
  std::vector<PendingWrite> pending_writes_;
  Outbox<Message, 1024> outbox_;
  detail::Observer observer_{rules(), config_.id, config_.explain};
  std::array<CastVote, 8> votes_ = {};  ///< A ring, indexed by transaction. It decides nothing.
};

}  // namespace paxoscope::two_phase_commit
