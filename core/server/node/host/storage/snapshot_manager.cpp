#include "node/host/storage/snapshot_manager.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::native {

namespace {

/// A receiver that has asked for no part during this many of its timeouts has given up.
constexpr int64_t kTimeoutsUntilIdle = 15;

}  // namespace

SnapshotManager::SnapshotManager(const HostPorts& ports, const HostLimits& limits, DiskQueue& disk,
                                 ReplicatedState& state, ReplyQueue& replies, const LogSink& log,
                                 PathCounters& paths)
    : storage_(ports.storage),
      disk_(disk),
      state_(state),
      replies_(replies),
      log_(log),
      paths_(paths),
      catalog_(limits.snapshot_interval_bytes, limits.retained_log_bytes),
      writer_(disk),
      fetcher_(limits.snapshot_part_timeout_ms, ports.network, disk, ports.runtime, paths),
      lagging_(kTimeoutsUntilIdle * limits.snapshot_part_timeout_ms, ports.network, ports.runtime),
      sender_(kTimeoutsUntilIdle * limits.snapshot_part_timeout_ms, catalog_, lagging_, ports.storage,
              ports.network, paths) {}

void SnapshotManager::save(NodeCore::Done done) {
  const LogIndex index = state_.last_entry();
  if (index == 0)
    return replies_.push(std::move(done), {Ending::Kind::never, "nothing has been written yet"});
  // The newest file is used again only if it is durable, still there and intact.
  if (index == synced_index_ && storage_.read_state(index)) {
    paths_.count(HostPath::snapshot_reused);
    return keep_backup(index, std::move(done));
  }
  fetcher_.give_way_if_silent();
  if (!busy()) begin_snapshot();
  if (writer_.busy() && writer_.index() == index) return requesters_.push_back(std::move(done));
  // Under load, a large store is always writing a snapshot, so a refusal would never end.
  paths_.count(HostPath::snapshot_busy);
  queued_requesters_.push_back(std::move(done));
}

bool SnapshotManager::maintain(Replica<Payload>& replica) {
  if (!queued_requesters_.empty()) fetcher_.give_way_if_silent();
  if (!busy())
    for (NodeCore::Done& done : std::exchange(queued_requesters_, {})) save(std::move(done));
  lagging_.maintain();
  const std::vector<SnapshotCatalog::Need> needs = lagging_.needs();
  if (state_.may_compact() && catalog_.is_snapshot_due(state_.last_entry(), needs)) {
    fetcher_.give_way_if_silent();
    if (!busy()) begin_snapshot();
  }
  const std::optional<LogIndex> index = catalog_.due_compaction(needs);
  PAXO_ASSERT(!index || *index <= state_.applied());  // An entry is applied before it is compacted.
  if (!index || !replica.compact(*index, Compaction::here)) return false;
  paths_.count(HostPath::log_compacted);
  catalog_.compacted(*index);
  return true;
}

void SnapshotManager::begin_snapshot() {
  PAXO_ASSERT(!busy() && requesters_.empty());
  catalog_.began();
  synced_index_ = 0;
  writer_.begin(state_.snapshot(),
                [this, index = state_.last_entry(), may_compact = state_.may_compact()](
                    const StorageError* full) { snapshot_ended(index, may_compact, full); });
}

void SnapshotManager::snapshot_ended(LogIndex index, bool may_compact, const StorageError* full) {
  if (full != nullptr) {
    paths_.count(HostPath::snapshot_postponed);
    log_("snapshot postponed: " + full->text);
  } else {
    paths_.count(HostPath::snapshot_written);
    catalog_.written(index, may_compact);
    for (const LogIndex old : catalog_.drop_superseded(sender_.in_use()))
      storage_.drop_states_between(old - 1, old + 1);
    synced_index_ = index;
    ++written_;
  }
  for (NodeCore::Done& done : std::exchange(requesters_, {})) {
    if (full != nullptr)
      replies_.push(std::move(done), {Ending::Kind::full, full->text});
    else
      keep_backup(index, std::move(done));
  }
}

/// The storage finishes backups in order, and keeps their snapshots until then, even if they are dropped.
void SnapshotManager::keep_backup(LogIndex index, NodeCore::Done done) {
  backup_requesters_.push_back(std::move(done));
  disk_.keep_backup(index, [this](const std::string& path, const StorageError* full) {
    if (backup_requesters_.empty()) return;  // shut_down() has answered them.
    replies_.push(std::move(backup_requesters_.front()), full != nullptr
                                                             ? Ending{Ending::Kind::full, full->text}
                                                             : Ending{Ending::Kind::done, path});
    backup_requesters_.erase(backup_requesters_.begin());
  });
}

Result<bool, NodeFailure> SnapshotManager::load_if_ahead(const Durable<Payload>::Snapshot& snapshot) {
  if (snapshot.state == nullptr || snapshot.index <= state_.applied()) return false;
  const LogIndex file = snapshot.state->position;
  const auto parts = storage_.read_state(file);
  if (!parts) return tl::unexpected<NodeFailure>({parts.error().text, true});
  if (const Result<void> loaded = state_.load(**parts, file, snapshot.index); !loaded)
    return tl::unexpected<NodeFailure>(
        {concat("cannot read the snapshot at index ", file, ": ", loaded.error().text), true});
  catalog_.loaded(file);
  return true;
}

void SnapshotManager::wal_write_began(const WalWrite& write) {
  if (write.kind == WalWrite::Kind::rewrite)
    catalog_.wal_rewritten(write.growth);
  else
    catalog_.wal_grew(write.growth);
}

void SnapshotManager::wal_write_completed(const Durable<Payload>& stored, int64_t now_ms) {
  const StateName* base = stored.snapshot().state;
  if (base == nullptr) return;
  const std::set<LogIndex> open = in_use(now_ms);
  const LogIndex needed = open.empty() ? base->position : std::min(base->position, *open.begin());
  PAXO_ASSERT(needed <= base->position);  // A restart needs the snapshot that the stored log begins with.
  if (!catalog_.drop_before(needed)) return;
  paths_.count(HostPath::snapshot_dropped);
  storage_.drop_states_before(needed);
}

void SnapshotManager::drop_replaced(int64_t now_ms) {
  if (!catalog_.has_new_relayed()) return;
  paths_.count(HostPath::snapshot_relayed);
  for (const SnapshotCatalog::Range& replaced : catalog_.drop_replaced(in_use(now_ms)))
    storage_.drop_states_between(replaced.after, replaced.before);
}

std::set<LogIndex> SnapshotManager::in_use(int64_t now_ms) {
  sender_.prune(now_ms);
  std::set<LogIndex> open = sender_.in_use();
  if (writer_.busy()) open.insert(writer_.index());
  if (fetcher_.state() != SnapshotFetcher::State::idle) open.insert(fetcher_.index());
  return open;
}

void SnapshotManager::shut_down() {
  for (auto* waiting : {&backup_requesters_, &requesters_, &queued_requesters_})
    for (NodeCore::Done& done : std::exchange(*waiting, {}))
      replies_.push(std::move(done), {Ending::Kind::unknown, kShuttingDown});
}

bool SnapshotManager::is_available(LogIndex index, const ReceivedMessage& message) {
  if (index == 0 || catalog_.has(index)) return true;
  if (message.message.from != fetcher_.source()) fetcher_.give_way_if_silent();
  if (busy()) {
    paths_.count(HostPath::fetch_busy);
    return false;
  }
  log_(concat("fetching a snapshot from server ", message.message.from,
              ", which has compacted entries that this server lacks"));
  fetcher_.begin(message, index);
  return false;
}

std::optional<ReceivedMessage> SnapshotManager::take_released_message() {
  if (fetcher_.state() != SnapshotFetcher::State::complete) return std::nullopt;
  catalog_.fetched(fetcher_.index());
  synced_index_ = fetcher_.index();
  return fetcher_.take_message();
}

}  // namespace paxoscope::native
