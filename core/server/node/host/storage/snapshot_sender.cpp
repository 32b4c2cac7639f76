#include "node/host/storage/snapshot_sender.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

void SnapshotSender::answer(ServerId to, const PartRequest& request, int64_t now_ms) {
  PAXO_ASSERT(request.position != kProbeIndex);
  if (request.number == 0) begin(to, request.position);
  const auto found = transfers_.find(to);
  if (found == transfers_.end() || !advance_to(found->second, request)) {
    transfers_.erase(to);
    return send_part_answer(network_, to, {request, false, {}});
  }
  lagging_.part_sent(to, request.position, found->second.last_part.size());
  found->second.expires_ms = now_ms + idle_timeout_ms_;
  send_part_answer(network_, to, {request, true, found->second.last_part});
}

/// A newer snapshot can stand in for one that has been deleted. An older one would lack entries.
void SnapshotSender::begin(ServerId to, LogIndex index) {
  transfers_.erase(to);
  const LogIndex file = catalog_.has(index) ? index : std::max(index, catalog_.newest());
  auto parts = storage_.stream_state(file);
  if (!parts) return;
  if (file != index) paths_.count(HostPath::sent_newer_snapshot);
  transfers_[to] = {index, file, 0, std::move(*parts), {}, 0};
}

/// Returns whether `last_part` is the requested part afterwards.
bool SnapshotSender::advance_to(Transfer& transfer, const PartRequest& request) {
  if (transfer.requested != request.position) return false;
  if (transfer.parts && transfer.next_part == request.number) {
    transfer.last_part = transfer.parts->next();
    ++transfer.next_part;
    // A file that cannot be read to its end must not arrive as a shorter, complete snapshot.
    if (transfer.last_part.empty() && transfer.parts->broke_off()) return false;
    if (transfer.last_part.empty()) transfer.parts = nullptr;
  }
  return transfer.next_part != 0 && transfer.next_part - 1 == request.number;
}

void SnapshotSender::prune(int64_t now_ms) {
  std::erase_if(transfers_, [&](const auto& transfer) {
    return !network_.connected(transfer.first) || now_ms >= transfer.second.expires_ms;
  });
}

std::set<LogIndex> SnapshotSender::in_use() const {
  std::set<LogIndex> files;
  for (const auto& [to, transfer] : transfers_)
    if (transfer.parts) files.insert(transfer.file);
  return files;
}

}  // namespace paxoscope::native
