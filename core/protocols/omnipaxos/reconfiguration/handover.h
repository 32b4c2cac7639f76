// Tracks which members of the next configuration have the sealed log (C3, C5).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/messages.h"
#include "replica/codec.h"
#include "storage/storage.h"

namespace paxoscope::omnipaxos {

/// The configuration after the newest sealed one.
struct SuccessorState {
  NewConfiguration next;
  ServerSet complete = 0;  ///< Its members that are known to have the sealed log on disk.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(next, complete)); }
};

}  // namespace paxoscope::omnipaxos

namespace paxoscope::omnipaxos::detail {

/// A server that has a sealed log keeps announcing the next configuration until its members have that log
/// too. This class is volatile. After a restart, it starts again from the persistent values.
///
/// Invariant: a server confirms that it has the sealed log only once that is on disk.
class Handover {
 public:
  explicit Handover(ServerId pid) : pid_(pid) {}

  [[nodiscard]] const SuccessorState* successor() const { return successor_ ? &*successor_ : nullptr; }

  /// Starts over with the newest configuration that `values` has sealed, if there is one.
  void start(const PaxosValues& values) {
    if (values.sealed.empty()) return;
    const SealedConfiguration& sealed = values.sealed.back();
    successor_ = SuccessorState{.next = {.configuration = sealed.id + 1,
                                         .members = values.members,
                                         .sealed_length = sealed.sealed_length,
                                         .donors = sealed.members,
                                         .named = values.named,
                                         .sealed = values.sealed,
                                         .options = values.options},
                                .complete = values.members & server_bit(pid_)};
  }

  /// Returns the message that announces the successor, which must exist.
  [[nodiscard]] NewConfiguration announcement() const {
    NewConfiguration message = successor_->next;
    message.donors |= successor_->complete | server_bit(pid_);
    return message;
  }

  /// Returns whether `configuration` is known to have ended.
  [[nodiscard]] bool is_sealed(ConfigurationId configuration) const {
    return successor_ && configuration < successor_->next.configuration;
  }

  /// Records a peer's confirmation. Returns false if it is about an older configuration, or there is no
  /// successor.
  bool record_complete(ServerId from, const Complete& complete) {
    if (!successor_ || is_sealed(complete.configuration)) return false;
    if (contains(successor_->next.members, from)) successor_->complete |= server_bit(from);
    return true;
  }

  [[nodiscard]] bool is_removed() const { return successor_ && !contains(successor_->next.members, pid_); }

  /// Returns whether enough members have the log for a majority and for each quorum. Requires a successor.
  [[nodiscard]] bool has_quorum() const {
    const NewConfiguration& next = successor_->next;
    const ConfigurationOptions options = options_of(next.configuration, next.options);
    return count_of(successor_->complete) >=
           std::max({count_of(next.members) / 2 + 1, options.read_quorum, options.write_quorum});
  }

  /// Until a quorum has the log, a minority of failures could lose the last copy that the members can reach
  /// (C5).
  [[nodiscard]] bool may_stop(const RuleSet& rules) const {
    return is_removed() && (rules.has(Switch::C5_quorum) ? has_quorum() : successor_->complete != 0);
  }

  /// Returns the members that this server must still notify.
  [[nodiscard]] ServerSet unconfirmed(const RuleSet& rules) const {
    if (!successor_ || may_stop(rules)) return 0;
    return successor_->next.members & ~successor_->complete & ~server_bit(pid_);
  }

  // ---- This server's own confirmations

  void set_log_write(uint64_t write) { log_write_ = write; }
  void confirm_to(ServerId server, ConfigurationId configuration) {
    confirmations_.emplace_back(server, configuration);
  }

  /// Calls `send(server, message)` for each confirmation, if the writes up to `durable` include the log.
  template <class Send>
  void send_confirmations(uint64_t durable, Send&& send) {
    if (confirmations_.empty() || durable < log_write_) return;
    for (const auto& [server, configuration] : confirmations_) send(server, Complete{configuration});
    confirmations_.clear();
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(successor_, confirmations_), add_clock(log_write_), skip(pid_));
  }

 private:
  ServerId pid_;
  std::optional<SuccessorState> successor_;
  std::vector<std::pair<ServerId, ConfigurationId>> confirmations_;
  uint64_t log_write_ = 0;  ///< The write that holds the sealed log.
};

}  // namespace paxoscope::omnipaxos::detail
