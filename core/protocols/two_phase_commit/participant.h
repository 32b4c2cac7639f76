// A participant in two-phase commit: it votes, and then waits for the outcome (T1, T4).
#pragma once

#include <optional>

#include "two_phase_commit/site.h"

namespace paxoscope::two_phase_commit {

/// A prepared transaction locks the whole store, so a participant is in doubt about at most one.
class Participant {
 public:
  /// Asks for the outcome of a transaction that was prepared before the restart.
  void recover(Site& site);
  void handle(Site& site, const Message& message);

  /// Returns when the wait for the outcome times out, or kNoDeadline.
  uint64_t deadline() const { return deadline_; }
  /// Handles the timeout if it expires at or before `time`.
  void expire(Site& site, uint64_t time);

  /// Returns whether it has asked for the outcome and found every other participant in doubt too.
  bool is_blocked(const Site& site) const;
  void add_to(Hasher& hasher) const;

 private:
  void handle_prepare(Site& site, const Prepare& prepare);
  void handle_commit(Site& site, ServerId from, TransactionId transaction);
  void handle_abort(Site& site, TransactionId transaction);
  void handle_ask(Site& site, ServerId from, TransactionId transaction);
  void handle_in_doubt(Site& site, ServerId from, TransactionId transaction);
  void ask_for_outcome(Site& site);
  void finish(Site& site, bool committed);

  std::optional<Prepare> waiting_for_lock_;
  ServerSet in_doubt_ =
      0;  ///< The participants known to be in doubt. It includes this one once it has asked.
  uint64_t deadline_ = kNoDeadline;
};

}  // namespace paxoscope::two_phase_commit
