#include "check/invariant_text.h"

#include <iterator>

#include "check/atomic_commit.h"

namespace paxoscope {
namespace {

/// Indexed by CheckId, and written in OmniPaxos terms for ProtocolWords::say to translate.
constexpr const char* kInvariantDescriptions[] = {
    "No two servers ever decide different entries at the same index.",
    "A server's durable decided index never decreases, so a decided entry stays decided.",
    "A proposal appears at most once in the decided log.",
    "Every decided command was proposed by a client.",
    "An entry is decided only after a quorum has written it to disk.",
    "At most one leader is elected in any ballot: no two servers win it, and no server wins it twice.",
    "A new leader's log contains every entry that was decided in an earlier ballot.",
    "A server never returns to an older ballot or retracts a promise, even after a crash.",
    "The conditions that the protocol's code relies on, and asserts, are true at every step.",
    "A removed server shuts down only after a quorum of the new configuration has the log up to the "
    "reconfiguration.",
    "A snapshot equals the state produced by applying the decided log up to the snapshot's index.",
    "If a future resolves at an index, its entry is decided at that index.",
    "If a future is cancelled, its entry is never decided.",
    "No client operation is applied more than once, even if the client retries it.",
    "If a client is told that an operation failed, that operation never takes effect.",
    "Every state machine equals the state produced by applying the decided log up to its last applied index.",
    "A read reflects every entry that was decided before the read started.",
    "No two writes to a register have the same timestamp.",
    "The timestamp that a server has on disk for a register never decreases.",
    "A write completes only after a write quorum has that value, or a newer one, on disk.",
    "An operation's timestamp is never lower than that of an operation that completed before it started.",
    "Every operation appears to take effect atomically, at some point between its invocation and its "
    "response.",
    "Correct servers never hold prepared certificates for two different requests at the same view and index.",
    "A client accepts only a result that a correct server has computed for its request.",
    "A valid signature of a correct server or a client is always on something that it has signed itself.",
};
static_assert(std::size(kInvariantDescriptions) == kCheckCount);

}  // namespace

const InvariantWording* own_wording(CheckId id, const ProtocolInfo& protocol) {
  for (const InvariantWording& wording : kind_of(protocol).wordings)
    if (std::string_view(wording.id) == check_info(id).id) return &wording;
  return nullptr;
}

InvariantText invariant_text(const InvariantInfo& invariant) {
  return {invariant.title, concat(invariant.title, ": ", invariant.summary), invariant.description,
          invariant.id};
}

std::vector<InvariantText> invariants_of(const ProtocolInfo& protocol) {
  std::vector<InvariantText> all;
  for (size_t i = 0; i < kCheckCount; ++i)
    if (const auto id = static_cast<CheckId>(i); invariant_applies(id, protocol))
      all.push_back(invariant_text(id, protocol));
  for (const InvariantInfo* added : added_invariants(protocol)) all.push_back(invariant_text(*added));
  return all;
}

std::optional<InvariantText> find_invariant(std::string_view id, const ProtocolInfo& protocol) {
  for (const InvariantInfo* added : added_invariants(protocol))
    if (id == added->id) return invariant_text(*added);
  for (size_t i = 0; i < kCheckCount; ++i)
    if (const auto check = static_cast<CheckId>(i); id == check_info(check).id)
      return invariant_text(check, protocol);
  return std::nullopt;
}

InvariantText invariant_text(CheckId id, const ProtocolInfo& protocol) {
  if (const InvariantWording* own = own_wording(id, protocol); own != nullptr && own->title != nullptr)
    return invariant_text(InvariantInfo{own->id, own->title, own->summary, own->description});
  const std::string name = protocol.words.say(check_info(id).name);
  const size_t colon = name.find(':');
  // The Raft paper has its own name for agreement.
  const bool raft_name = id == CheckId::decided_agree && protocol.traits.leader_per_number;
  const std::string title = raft_name ? "State Machine Safety" : name.substr(0, colon);
  return {title, title + name.substr(colon),
          protocol.words.say(kInvariantDescriptions[static_cast<size_t>(id)]), check_info(id).id};
}

}  // namespace paxoscope
