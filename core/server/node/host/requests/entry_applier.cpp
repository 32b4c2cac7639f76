#include "node/host/requests/entry_applier.h"

#include "base/assert.h"

namespace paxoscope::native {

Result<void, NodeFailure> EntryApplier::apply_log(const Durable<Payload>& log, LogIndex decided) {
  if (auto installed = install_if_ahead(log.snapshot()); !installed) return installed;
  replies_.clear();
  while (state_.applied() < decided) {
    const Payload* entry = log.at(state_.applied() + 1);
    PAXO_ASSERT(entry != nullptr);
    if (auto applied = apply(*entry); !applied) return applied;
  }
  return {};
}

Result<bool, NodeFailure> EntryApplier::apply_fetched(Replica<Payload>& replica,
                                                      const std::vector<News<Payload>>& reports) {
  for (const News<Payload>& report : reports) relay_.hear(report);
  const LogIndex last = relay_.limit(state_.applied(), has_open_requests());
  for (const FetchedEntries<Payload>& fetched : replica.take_fetched()) {
    paths_.count(HostPath::fetched_from_relay);
    Result<void, NodeFailure> applied = install_if_ahead({fetched.first - 1, fetched.state.get()});
    for (uint32_t i = 0; applied && i < fetched.entries.size() && state_.applied() < last; ++i)
      if (fetched.first + i == state_.applied() + 1) applied = apply(fetched.entries[i]);
    if (!applied) return tl::unexpected<NodeFailure>(applied.error());
  }
  return replica.fetch_decided(state_.applied(), relay_.limit(state_.applied(), has_open_requests()));
}

Result<void, NodeFailure> EntryApplier::install_if_ahead(const Durable<Payload>::Snapshot& snapshot) {
  const LogIndex before = state_.applied();
  const Result<bool, NodeFailure> installed = snapshots_.load_if_ahead(snapshot);
  if (!installed) return tl::unexpected<NodeFailure>(installed.error());
  PAXO_ASSERT(*installed ? state_.applied() > before : state_.applied() == before);
  if (*installed) {
    paths_.count(HostPath::snapshot_installed);
    writes_.snapshot_installed(state_.last_own_write());
  }
  return {};
}

Result<void, NodeFailure> EntryApplier::apply(const Payload& entry) {
  Result<AppliedEntry> applied = state_.apply_next(entry.bytes());
  if (!applied) return tl::unexpected<NodeFailure>({applied.error().text, true});
  if (!applied->has_reply) return {};
  const WriteId& write = applied->write;
  if (write.server == roster_.self() && write.incarnation == roster_.identity().incarnation)
    writes_.write_applied(write.sequence, std::move(applied->reply));
  else if (write.server == 0 && has_open_requests())
    replies_.add(state_.applied(), std::move(applied->reply));
  if (applied->next_leader != 0) next_leader_ = applied->next_leader;
  return {};
}

}  // namespace paxoscope::native
