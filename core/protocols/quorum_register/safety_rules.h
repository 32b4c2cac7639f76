// The rules that make the register linearizable (the ABD algorithm, for many writers), as pure functions.
//
// An operation completes only when a write quorum holds its timestamp or a higher one. Every later operation
// begins by querying a read quorum, which includes one of those servers. A later read therefore returns a
// value that is at least as new, and a later write takes a higher timestamp. Ordering the operations by
// timestamp, with each write before its reads, thus agrees with real time.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false.
#pragma once

#include <cstdint>

#include "quorum_register/config.h"
#include "quorum_register/values.h"
#include "replica/rule_set.h"

namespace paxoscope::quorum_register::detail {

enum class Optimization : uint8_t {};  ///< The register has none.
using RuleSet = paxoscope::detail::RuleSet<Switch, Optimization>;

// ---- Both phases: counting replies

/// A reply to an earlier operation may predate a write that this operation has to see (A3).
inline bool is_reply_to(uint64_t operation, uint64_t reply_id, const RuleSet& rules) {
  return reply_id == operation || rules.is_disabled(Switch::A3_operation);
}

/// Quorums intersect only if they consist of different servers (A3).
inline bool is_duplicate_reply(ServerId from, ServerSet replied, const RuleSet& rules) {
  return contains(replied, from) && rules.has(Switch::A3_once);
}

// ---- The query phase

/// A write needs the query too: the coordinator's own copy may have missed a completed write (A2).
inline bool needs_query_phase(bool is_write, const RuleSet& rules) {
  return !is_write || rules.has(Switch::A2_highest);
}

/// Perhaps only one server of the quorum has the last completed write, so the highest timestamp wins (A1).
inline bool replaces_highest(const Stamp& reported, const Stamp& highest, const RuleSet& rules) {
  return reported > highest || rules.is_disabled(Switch::A1_highest);
}

/// Fewer replies could miss every server of a write quorum. validate() checks that the sizes intersect (A4).
inline bool has_read_quorum(uint32_t replies, const Config& config) {
  return replies >= config.to_read();
}

// ---- The store phase

/// A read writes its value back. That value may be on a minority only, and a later read could then return an
/// older one (A1).
inline bool needs_store_phase(bool is_write, const RuleSet& rules) {
  return is_write || rules.has(Switch::A1_write_back);
}

/// Returns a write's timestamp, which is above that of every completed write. Concurrent writes can find the
/// same `highest`, and `writer` keeps them apart, even if they come from one server (A2).
inline Stamp next_timestamp(const Stamp& highest, const Writer& writer, const RuleSet& rules) {
  return {highest.number + 1,
          {.server = rules.has(Switch::A2_server) ? writer.server : 0,
           .incarnation = rules.has(Switch::A2_incarnation) ? writer.incarnation : 0,
           .counter = rules.has(Switch::A2_counter) ? writer.counter : 0}};
}

/// A server's timestamp never decreases, or a late Store could undo what it has acknowledged (A3).
inline bool replaces_stored(const Stamp& received, const Stamp& stored, const RuleSet& rules) {
  return received > stored || rules.is_disabled(Switch::A3_order);
}

/// The client gets its result only when no later read quorum can miss the value (A1, A2).
inline bool has_write_quorum(uint32_t replies, uint32_t quorum, bool is_write, const RuleSet& rules) {
  return replies >= quorum || (is_write && rules.is_disabled(Switch::A2_majority));
}

}  // namespace paxoscope::quorum_register::detail
