// The requests that a server has taken from its own clients and not yet answered.
#pragma once

#include <vector>

#include "base/hash_members.h"
#include "replica/replica.h"
#include "two_phase_commit/site.h"

namespace paxoscope::two_phase_commit {

class ClientRequests {
 public:
  static constexpr size_t kMaxPending = 256;
  /// A forwarded request's outcome is unknown if no Prepare for it arrives within this many timeouts.
  static constexpr uint32_t kForwardTimeouts = 10;
  static constexpr const char* kBusyError =
      "too many transactions are waiting at this server; try again later";

  /// Returns the new request's number. A participant also forwards the request to the coordinator.
  uint64_t add(Site& site, const Command& command);
  /// Records which transaction runs `command`, if it is one of these requests.
  void assign_transaction(const Command& command, TransactionId transaction);
  /// Appends what has become of the requests to `out`, and forgets those that have ended.
  void take_results(const Site& site, std::vector<News<Command>>& out);

  size_t size() const { return requests_.size(); }
  /// Returns the ticks until `deadline` or a request's earlier one: at least 1, or UINT32_MAX if there is
  /// none.
  uint32_t ticks_to_first_deadline(const Site& site, uint64_t deadline) const;
  void add_to(Hasher& hasher) const;

 private:
  struct Request {
    uint64_t number = 0;
    uint64_t identity = 0;            ///< Command::identity.
    TransactionId transaction = 0;    ///< 0 until the transaction is known.
    uint64_t deadline = kNoDeadline;  ///< When to stop waiting for a forwarded request's Prepare.
    bool reported = false;            ///< Whether the host has been told the transaction's number.

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher, add(number, identity, transaction, deadline), skip(reported));
    }
  };

  uint64_t next_request_ = 1;
  std::vector<Request> requests_;
};

/// Returns the epoch that labels and colours a transaction on screen; no epoch for 0.
inline Epoch transaction_epoch(TransactionId transaction) {
  return transaction == 0 ? Epoch() : Epoch{.number = transaction, .is_term = true};
}

}  // namespace paxoscope::two_phase_commit
