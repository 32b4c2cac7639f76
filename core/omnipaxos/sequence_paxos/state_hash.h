// Hashes the state of Sequence Paxos, for the simulator and the model checker.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>

#include "base/hash.h"
#include "omnipaxos/sequence_paxos/follower.h"

namespace paxoscope::omnipaxos::detail {

inline void hash_leader(Hasher& hasher, const LeaderProgress& leader) {
  hasher.add(leader.ballot, leader.base_ballot, leader.base_length,
             leader.chosen << 1 | (leader.sync_decided ? 1U : 0U));
  for (const FollowerProgress& follower : leader.followers) {
    const PromiseRecord& promise = follower.promise;
    hasher.add(follower.id,
               (static_cast<uint64_t>(promise.session.incarnation) << 32) | promise.session.counter,
               promise.log.accepted);
    hasher.add(promise.log.length, promise.log.decided, follower.accepted, follower.next, follower.sent.index,
               follower.known.index, follower.durable_decided, follower.accepted_at_last_resend);
    uint64_t flags = 0;
    for (const bool flag :
         {follower.has_promised(), follower.due.has(Due::accept_sync),
          follower.state == FollowerState::replicating, promise.is_acknowledged,
          follower.due.has(Due::prepare), follower.due.has(Due::probe), follower.has_accepted,
          promise.takes_delta, follower.sent.sync_decided, follower.known.sync_decided})
      flags = flags << 1 | (flag ? 1 : 0);
    hasher.add(flags);
    if (promise.is_stranded) hasher.add(1);
  }
}

/// Links, traces and recordings contain these hashes, so the order of the values is a stored format. That is
/// why it does not follow the division into parts.
template <class Paxos>
void hash_state(Hasher& hasher, const Paxos& paxos) {
  const auto& server = paxos.server_;
  const auto& leader = paxos.leader_;
  const FollowerDuties& duties = paxos.follower_.duties();
  const Acknowledgement& acknowledgement = paxos.follower_.acknowledgement();
  const LogOnDisk disk = server.log.on_disk();
  const std::optional<LogSummary> best_log = leader ? leader->best_log() : std::nullopt;

  server.log.add_to(hasher);
  auto flags = static_cast<uint64_t>(server.phase);
  for (const bool flag :
       {paxos.leading(), paxos.overtaken(), duties.send_promise, acknowledgement.must_repeat,
        acknowledgement.reports_gap, duties.request_prepare, server.sync_decided, paxos.batch_.is_held_back,
        disk.accepted_length.has_value(), best_log.has_value(), acknowledgement.was_sent,
        paxos.rejections_.is_recent, paxos.is_designated_})
    flags = flags << 1 | (flag ? 1 : 0);
  hasher.add(flags, (static_cast<uint64_t>(paxos.session().incarnation) << 32) | paxos.session().counter);
  hasher.add(server.chosen, disk.accepted_length.value_or(0), disk.durable_length, acknowledgement.length,
             server.submitted.next_counter, paxos.follower_.asked_peer(),
             leader ? leader->sequencer().buffered().size() : 0, paxos.follower_.latest_prepare());
  if (leader)
    for (const auto& forward : leader->sequencer().buffered()) hasher.add(forward);
  server.log.storage().attempts.each(server.log.trimmed_to() + 1, server.log.length() + 1,
                                     [&](const ShadowRun& run) { hasher.add(run); });
  const LogSummary best = best_log.value_or(LogSummary{});
  hasher.add(best.accepted, best.length, paxos.rejections_.to_exceed, paxos.rejections_.deposed_by,
             server.submitted.ballot);
  if (duties.is_stranded) hasher.add(1);
  paxos.forwarder_.add_to(hasher);
  paxos.relayer_.add_to(hasher, server.proposers_with_news);
  hash_leader(hasher, paxos.leader_progress());
  if (leader) leader->sequencer().add_streams_to(hasher);
  server.shadow_log.add_to(hasher);
}

}  // namespace paxoscope::omnipaxos::detail
