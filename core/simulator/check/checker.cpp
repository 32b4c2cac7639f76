#include "check/checker.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope {

const CheckInfo& check_info(CheckId id) {
  static constexpr CheckInfo kChecks[] = {
      {"decided-agree", "Uniform Agreement: decided logs agree",
       "No two servers ever decide different entries at the same index.", "State Machine Safety"},
      {"decided-grow", "Integrity: the decided index never decreases",
       "A server's durable decided index never decreases, so a decided entry stays decided."},
      {"decided-once", "No Duplication: each proposal is decided at most once",
       "A proposal appears at most once in the decided log."},
      {"decided-proposed", "Validity: only proposed values are decided",
       "Every decided command was proposed by a client."},
      {"decided-durable", "Durability: decided entries are on a quorum's disks",
       "An entry is decided only after a quorum has written it to disk."},
      {"one-leader", "Election Safety: at most one leader per ballot",
       "At most one leader is elected in any ballot: no two servers win it, and no server wins it twice."},
      {"leader-complete", "Leader Completeness: leaders have all decided entries",
       "A new leader's log contains every entry that was decided in an earlier ballot."},
      {"promises-grow", "Monotonic Ballots: no promise is ever retracted",
       "A server never returns to an older ballot or retracts a promise, even after a crash."},
      {"facts-hold", "Assertions: the protocol's internal checks pass",
       "The conditions that the protocol's code relies on, and asserts, are true at every step."},
      {"sealed-kept", "Safe Reconfiguration: removing servers never loses the log",
       "A removed server shuts down only after a quorum of the new configuration has the log up to the reconfiguration."},
      {"snapshots-agree", "Snapshot Consistency: snapshots match the log",
       "A snapshot equals the state produced by applying the decided log up to the snapshot's index."},
      {"resolved-decided", "Safe Resolution: a resolved future's entry is decided",
       "If a future resolves at an index, its entry is decided at that index."},
      {"cancelled-never", "Safe Cancellation: a cancelled entry is never decided",
       "If a future is cancelled, its entry is never decided."},
      {"applied-once", "At-Most-Once: no operation is applied twice",
       "No client operation is applied more than once, even if the client retries it."},
      {"failed-never", "Definite Failure: a failed operation is never applied",
       "If a client is told that an operation failed, that operation never takes effect."},
      {"stores-agree", "State Consistency: state machines match the log",
       "Every state machine equals the state produced by applying the decided log up to its last applied index."},
      {"reads-fresh", "No Stale Reads: reads see all decided writes",
       "A read reflects every entry that was decided before the read started."},
      {"stamps-unique", "Unique Timestamps: no two writes share a timestamp",
       "No two writes to a register have the same timestamp."},
      {"stamps-grow", "Monotonic Timestamps: timestamps never decrease",
       "The timestamp that a server has on disk for a register never decreases."},
      {"acknowledged-held", "Durability: completed writes are on a quorum's disks",
       "A write completes only after a write quorum has that value, or a newer one, on disk."},
      {"stamps-ordered", "Real-Time Order: later operations never see older values",
       "An operation's timestamp is never lower than that of an operation that completed before it started."},
      {"linearizable", "Linearizability: results match a sequential order",
       "Every operation appears to take effect atomically, at some point between its invocation and its response."},
      {"one-certificate", "Unique Certificates: one prepared request per view and index",
       "Correct servers never hold prepared certificates for two different requests at the same view and index."},
      {"reply-correct", "Correct Replies: clients accept only true results",
       "A client accepts only a result that a correct server has computed for its request."},
      {"no-forgery", "Unforgeability: nobody signs for a correct server",
       "A valid signature of a correct server or a client is always on something that it has signed itself."},
      {"chosen-kept", "Single Choice: what a quorum has accepted is never lost",
       "An entry that a quorum has accepted in one ballot is never lost or replaced, whether or not any server knows of that."},
      {"decided-chosen", "Safe Learning: decided entries were accepted in one ballot",
       "An entry is decided only after a quorum has accepted it, or a later entry of the same log, in one ballot."},
      {"log-matching", "Log Matching: logs that agree on an entry agree before it",
       "If two logs have an entry with the same index and term, they are identical up to that index."},
      {"leader-append-only", "Leader Append-Only: a leader never changes its entries",
       "A leader never deletes or overwrites an entry in its own log."},
  };
  static_assert(sizeof(kChecks) / sizeof(kChecks[0]) == kCheckCount);
  return kChecks[static_cast<size_t>(id)];
}

bool applies(CheckId id, const ProtocolTraits& traits) {
  switch (id) {
    case CheckId::decided_once: return traits.has_log && traits.decides_once;
    case CheckId::decided_chosen:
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

bool is_early_warning(std::string_view check_id) {
  for (auto id = static_cast<size_t>(CheckId::chosen_kept); id <= static_cast<size_t>(CheckId::leader_append_only); ++id)
    if (check_id == check_info(static_cast<CheckId>(id)).id) return true;
  return false;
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
  if (own_chosen_) own_chosen_->add_to(hasher);
  if (is_signed_) byzantine_.add_to(hasher);
  for (const auto& [index, entry] : unconfirmed_) hasher.add(index, entry.identity);
  for (const Violation& violation : violations_) hasher.add(violation.check);
}

namespace {

constexpr char kSlotEdge = '\x1f';  ///< No command in an action has a control character.

std::string with_slots_filled(std::string_view text, const std::vector<std::string>& names) {
  std::string filled(take_until(text, kSlotEdge));
  while (!text.empty()) {
    const std::string_view slot = take_until(text, kSlotEdge);
    const auto id = read_number(slot, UINT32_MAX);
    filled += id ? server_name(names, static_cast<ServerId>(*id)) : std::string(slot);
    filled += take_until(text, kSlotEdge);
  }
  return filled;
}

}  // namespace

std::string Checker::name_slot(ServerId id) { return kSlotEdge + std::to_string(id) + kSlotEdge; }

void Checker::record(const char* check, std::string text, std::vector<uint64_t> events, ViolatedEntry entry) {
  if (violations_.size() >= kMaxViolations) return;
  std::sort(events.begin(), events.end());
  violations_.push_back({check, with_slots_filled(text, {}), std::move(events)});
  slotted_texts_.push_back(std::move(text));
  violated_entries_.push_back(entry);
}

std::vector<Violation> Checker::named_violations(const std::vector<std::string>& names) const {
  std::vector<Violation> named = violations_;
  for (size_t i = 0; i < named.size(); ++i) named[i].text = with_slots_filled(slotted_texts_[i], names);
  return named;
}

std::string entry_words(const Command& command) {
  return command.label().empty() ? "the no-op or configuration entry" : std::string(command.label());
}

}  // namespace paxoscope
