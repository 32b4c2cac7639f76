#include "check/checker.h"

namespace paxoscope {

const CheckInfo& check_info(CheckId id) {
  static constexpr CheckInfo kChecks[] = {
      {"decided-agree", "Uniform Agreement: decided logs agree"},
      {"decided-grow", "Integrity: the decided index never decreases"},
      {"decided-once", "No Duplication: each proposal is decided at most once"},
      {"decided-proposed", "Validity: only proposed values are decided"},
      {"decided-durable", "Durability: decided entries are on a quorum's disks"},
      {"one-leader", "Election Safety: at most one leader per ballot"},
      {"leader-complete", "Leader Completeness: leaders have all decided entries"},
      {"promises-grow", "Monotonic Ballots: no promise is ever retracted"},
      {"facts-hold", "Assertions: the protocol's internal checks pass"},
      {"sealed-kept", "Safe Reconfiguration: removing servers never loses the log"},
      {"snapshots-agree", "Snapshot Consistency: snapshots match the log"},
      {"resolved-decided", "Safe Resolution: a resolved future's entry is decided"},
      {"cancelled-never", "Safe Cancellation: a cancelled entry is never decided"},
      {"applied-once", "At-Most-Once: no operation is applied twice"},
      {"failed-never", "Definite Failure: a failed operation is never applied"},
      {"stores-agree", "State Consistency: state machines match the log"},
      {"reads-fresh", "No Stale Reads: reads see all decided writes"},
      {"stamps-unique", "Unique Timestamps: no two writes share a timestamp"},
      {"stamps-grow", "Monotonic Timestamps: timestamps never decrease"},
      {"acknowledged-held", "Durability: completed writes are on a quorum's disks"},
      {"stamps-ordered", "Real-Time Order: later operations never see older values"},
      {"linearizable", "Linearizability: results match a sequential order"},
      {"one-certificate", "Unique Certificates: one prepared request per view and index"},
      {"reply-correct", "Correct Replies: clients accept only true results"},
      {"no-forgery", "Unforgeability: nobody signs for a correct server"},
  };
  static_assert(sizeof(kChecks) / sizeof(kChecks[0]) == kCheckCount);
  return kChecks[static_cast<size_t>(id)];
}

bool applies(CheckId id, const ProtocolTraits& traits) {
  switch (id) {
    case CheckId::decided_once: return traits.has_log && traits.decides_once;
    case CheckId::decided_durable: return traits.has_log && traits.keeps_disks;
    case CheckId::reads_fresh: return traits.reads_beside_log;
    case CheckId::stamps_unique:
    case CheckId::stamps_grow:
    case CheckId::acknowledged_held:
    case CheckId::stamps_ordered: return !traits.has_log;
    case CheckId::one_certificate:
    case CheckId::reply_correct:
    case CheckId::no_forgery: return traits.signs_messages;
    case CheckId::facts_hold:
    case CheckId::linearizable: return true;
    default: return traits.has_log;
  }
}

void Checker::add_to(Hasher& hasher, const History& history, uint64_t since_event) const {
  for (const Seen& seen : seen_) hasher.add(seen.promised, seen.decided, seen.compared, seen.snapshot, seen.applied, seen.leads, seen.left);
  for (const auto& [ballot, led] : leaders_) hasher.add(ballot, led.server);
  for (LogIndex index = chosen_.length(); index > 0 && chosen_.at(index).event > since_event; --index) {
    const Chosen& chosen = chosen_.at(index);
    hasher.add(chosen.identity, chosen.ballot);
    if (protocol_->traits.reads_beside_log) history.add_to(hasher, chosen.event);  // reads among these must see the entry
  }
  history.add_to(hasher, since_event);
  hasher.add(cancelled_sum_, registers_);
  added_.add_to(hasher);
  if (is_signed_) byzantine_.add_to(hasher);
  for (const auto& [index, entry] : unconfirmed_) hasher.add(index, entry.identity);
  for (const Violation& violation : violations_) hasher.add(violation.check);
}

std::string entry_words(const Command& command) {
  return command.label().empty() ? "the no-op or configuration entry" : std::string(command.label());
}

}  // namespace paxoscope
