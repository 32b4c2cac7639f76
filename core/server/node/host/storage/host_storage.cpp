#include "node/host/storage/host_storage.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

HostStorage::HostStorage(HostContext& context, const HostPorts& ports, const HostLimits& limits,
                         LocalReplica& replica, ReplicatedState& state, Callbacks callbacks)
    : context_(context),
      storage_(ports.storage),
      replica_(replica),
      state_(state),
      callbacks_(std::move(callbacks)),
      disk_(
          ports.storage, context.runtime, [this] { context_.scheduler.wake(); },
          [this](const StorageError& error) {
            context_.paths.count(HostPath::disk_failed);
            callbacks_.failed(error);
          }),
      wal_(limits.full_disk_retry_ms, context.paths,
           ports.storage.has_segments() ? limits.max_checkpoint_bytes : UINT64_MAX),
      snapshots_(ports, limits, disk_, state, context.replies, context.options.tell, context.paths) {}

Result<void, NodeFailure> HostStorage::load(const Durable<Payload>& stored) {
  const Result<bool, NodeFailure> loaded = snapshots_.load_if_ahead(stored.snapshot());
  if (!loaded) return tl::unexpected<NodeFailure>(loaded.error());
  if (*loaded) context_.paths.count(HostPath::snapshot_loaded);
  return {};
}

void HostStorage::shut_down() {
  disk_.close();
  snapshots_.shut_down();
}

// --- In a round

void HostStorage::write_wal(const std::function<ServerMetadata()>& metadata, int64_t now_ms) {
  const Durable<Payload>& current = replica_->durable();
  const uint64_t number = replica_.last_output().write;
  if (!wal_.is_due(current, number, now_ms)) {
    if (wal_.take_idle_mark(now_ms)) disk_.write_idle_mark();
    return;
  }
  WalWrite write = wal_.begin(current, number, storage_.room(), metadata);
  snapshots_.wal_write_began(write);
  wal_bytes_ += write.outline.size() + write.record.size();
  wal_write_began_us_ = context_.runtime.now_us();
  context_.observer->began_write(number);
  const auto on_end = [this](const StorageError* full) { wal_write_ended(full); };
  if (write.kind == WalWrite::Kind::changes)
    disk_.write_changes(std::move(write.record), on_end);
  else if (write.kind == WalWrite::Kind::segment)
    disk_.write_segment(std::move(write.outline), std::move(write.record), on_end);
  else
    disk_.write_checkpoint(std::move(write.record), on_end);
}

void HostStorage::wal_write_ended(const StorageError* full) {
  const int64_t now_us = context_.runtime.now_us(), now_ms = now_us / 1'000;
  if (full != nullptr) {
    if (!wal_.paused()) context_.options.tell(full->text + "; pausing until the log can be written");
    return wal_.found_disk_full(full->text, now_ms);
  }
  if (wal_.paused()) context_.options.tell("the log is writable again; resuming");
  const uint64_t write = wal_.completed(now_ms);
  PAXO_ASSERT(write <= replica_.last_output().write && wal_.stored() != nullptr);
  const int64_t duration_us = now_us - wal_write_began_us_;
  wal_latency_.add(static_cast<uint64_t>(duration_us));
  replica_.advance_clock(now_ms);
  replica_->completed(write);
  context_.observer->finished_write(write, duration_us);
  stored_length_ = wal_.stored()->facts().length;
  while (wal_.take_obsolete_segment()) storage_.drop_segment();
  snapshots_.wal_write_completed(*wal_.stored(), now_ms);
  callbacks_.wal_written(now_ms);
}

void HostStorage::maintain_snapshots(int64_t now_ms) {
  if (context_.traits.compacts && snapshots_.maintain(*replica_)) context_.scheduler.wake();
  snapshots_.drop_replaced(now_ms);
  snapshots_.fetcher().check_timeout(now_ms);
}

int64_t HostStorage::deadline_ms() const {
  return std::min(wal_.deadline_ms(), snapshots_.fetcher().deadline_ms());
}

// --- From peers

void HostStorage::answer(ServerId from, const PartRequest& request) {
  if (request.position != kProbeIndex)
    return snapshots_.sender().answer(from, request, context_.runtime.now_ms());
  snapshots_.lagging_peers().probed_by(from);
  answer_probe(from, request);
}

/// The answer carries this server's progress.
void HostStorage::answer_probe(ServerId from, const PartRequest& probe) {
  // A server that is paused by a full disk cannot be part of a quorum.
  if (wal_.paused()) return;
  ByteWriter progress;
  progress.value(std::min(state_.applied(), stored_length_));
  send_part_answer(context_.network, from, {probe, false, progress.bytes()});
}

void HostStorage::peer_progressed(ServerId peer, LogIndex progress) {
  snapshots_.lagging_peers().progressed(peer, progress, state_.applied());
}

// --- Queries

void HostStorage::report(NodeMetrics& metrics) const {
  metrics.snapshots = snapshots_.written();
  metrics.wal_bytes = wal_bytes_;
  metrics.wal_writes = wal_latency_;
  metrics.disk_full = wal_.paused();
}

}  // namespace paxoscope::native
