// Hashes the state of Sequence Paxos, for the simulator and the model checker.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>

#include "base/hash.h"
#include "omnipaxos/sequence_paxos/follower.h"

namespace paxoscope::omnipaxos::detail {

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
  paxos.leader_state().add_to(hasher);
  if (leader) leader->sequencer().add_streams_to(hasher);
  server.shadow_log.add_to(hasher);
}

}  // namespace paxoscope::omnipaxos::detail
