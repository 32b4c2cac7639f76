// What a protocol needs of a disk: a sequence of entries, a few small values, and writes that become durable together.
#pragma once

#include <concepts>
#include <cstdint>
#include <string>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"
#include "storage/entries.h"
#include "storage/memory_sequence.h"
#include "storage/sequence.h"
#include "storage/stop_sign.h"

namespace paxoscope {

/// The small durable values of Sequence Paxos (rules P1, P3, P7, P10).
struct PaxosValues {
  Ballot promised;
  Ballot accepted;
  LogIndex decided = 0;
  uint32_t incarnation = 0;  ///< +1 per start
  StopSignRef stop;          ///< the last entry of the log is this stop-sign, accepted or decided
  ConfigurationId configuration = 0;  ///< the one it runs; 0: none (spare, joining or retired)
  ServerSet members = 0;  ///< of the newest configuration it knows, the successor of the newest sealed one
  Ballot named;           ///< C6: promised and accepted from the start of that configuration
  std::vector<SealedConfiguration> sealed;  ///< ascending; what it knows to have ended
  OptionsByConfiguration options = {};      ///< The options that the stop-signs of `sealed` have chosen.
  /// Bytes that identify this storage and its cluster. Only the library's Paxos and its drivers set them.
  std::string identity = {};

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(promised, accepted, decided, incarnation, stop, configuration, members,
                                  named, sealed, options), skip(identity));
  }
};

namespace detail {

/// Visits the incarnation, and the identity unless it is empty. An identity comes after a version mark that takes the
/// incarnation's place. No server starts that often, so a reader can tell the two forms apart.
template <class A>
void visit_incarnation_and_identity(A& a, uint32_t& incarnation, PaxosValues& values) {
  constexpr uint32_t kIdentityMark = UINT32_MAX;
  const uint32_t written = values.identity.empty() ? incarnation : kIdentityMark;
  uint32_t first = written;
  a(first);
  if (first == kIdentityMark) {
    a(incarnation, values.identity);
  } else if (first != written) {  // Only a reader changes it.
    incarnation = first;
    values.identity.clear();
  }
}

}  // namespace detail

template <class A> void fields(A& a, PaxosValues& v) {
  a(v.promised, v.accepted, v.decided);
  detail::visit_incarnation_and_identity(a, v.incarnation, v);
  a(v.stop, v.configuration, v.members, v.named);
  detail::visit_sealed_and_options(a, v.sealed, v);
}

/// Keeps the small durable values and numbers atomic writes. Changes made through `edit()` belong to the open
/// batch; `commit()` closes the batch of everything written since the last commit, in the sequence as well, and returns
/// its number; `durable()` is the newest write that a crash cannot lose.
template <class S, class V>
concept ValueState = std::copyable<S> && requires(S s, const S c) {
  { c.values() } -> std::convertible_to<const V&>;
  { s.edit() } -> std::same_as<V&>;
  { s.commit() } -> std::same_as<uint64_t>;
  { c.written() } -> std::same_as<uint64_t>;
  { c.durable() } -> std::same_as<uint64_t>;
};

template <class S>
concept PaxosState = ValueState<S, PaxosValues>;

/// Values in memory. Synchronous: a commit is durable at once. Otherwise the host reports with set_durable().
template <class V>
class MemoryValues {
 public:
  explicit MemoryValues(bool synchronous = true) : synchronous_(synchronous) {}

  const V& values() const { return values_; }
  V& edit() { return values_; }
  uint64_t commit() {
    ++written_;
    if (synchronous_) durable_ = written_;
    return written_;
  }
  uint64_t written() const { return written_; }
  uint64_t durable() const { return durable_; }
  /// Returns whether each write is durable as soon as it is committed.
  bool synchronous() const { return synchronous_; }
  /// Makes later writes wait for set_durable().
  void defer_writes() { synchronous_ = false; }
  void set_durable(uint64_t write) {
    PAXO_ASSERT(write <= written_);
    if (write > durable_) durable_ = write;
  }

 private:
  template <class A> friend void fields(A& a, MemoryValues& m) { a(m.values_); }

  V values_;
  uint64_t written_ = 0;
  uint64_t durable_ = 0;
  bool synchronous_;
};

using MemoryState = MemoryValues<PaxosValues>;

}  // namespace paxoscope
