#include "node/host/backup_sender.h"

#include <algorithm>

#include "base/assert.h"
#include "node/host/log_entries.h"
#include "node/host/restored_positions.h"
#include "node/host/session_table.h"
#include "node/host/snapshot_header.h"

namespace paxoscope::native {

void BackupSender::start(std::shared_ptr<Parts> backup, NodeCore::Done done) {
  const uint64_t id = next_id_++;
  restores_.emplace(id, Restore{std::move(backup), std::move(done)});
  propose_next_part(id);
}

void BackupSender::propose_next_part(uint64_t id) {
  Restore& restore = restores_.at(id);
  const Result<std::string, Ending> part = read_part(restore);
  if (!part) return end(id, part.error());
  restore.entry = encode_entry(kBrought, BroughtPart{restore.number, *part});
  restore.is_last = part->empty();
  restore.may_be_applied = false;
  propose_part(id);
}

Result<std::string, Ending> BackupSender::read_part(Restore& restore) {
  const tl::unexpected<Ending> incomplete({Ending::Kind::never, "the snapshot is incomplete"});
  std::string part = restore.backup->next();
  if (restore.backup->broke_off()) return incomplete;
  if (part.size() > NodeCore::kMaxEntryBytes)
    return tl::unexpected<Ending>(
        {Ending::Kind::refused, "a part of the snapshot exceeds the limit of 8 MiB"});
  HostPart header;
  AppliedWrites writes;
  if (restore.number != 0 || !read_snapshot_header(part, header, writes)) return part;

  // The old cluster's write numbers, learners and sessions mean nothing here, and without them every release
  // can read the header.
  if (header.has_sessions && !SessionTable().restore(*restore.backup)) return incomplete;
  // The gap travels in the header, so servers of every release continue at the same position.
  header.positions_from += restore_gap(header.positions_from + header.position, runtime_.random());
  restore.positions_from = header.positions_from + header.position;
  return write_snapshot_header({header.position, header.positions_from, header.wanted, header.servers}, {});
}

void BackupSender::propose_part(uint64_t id) {
  Restore& restore = restores_.at(id);
  restore.retry_ms = kNoDeadline;
  propose_(restore.entry, [this, id](Ending ending) { part_ended(id, std::move(ending)); });
}

void BackupSender::part_ended(uint64_t id, Ending ending) {
  Restore& restore = restores_.at(id);
  PAXO_ASSERT(restore.retry_ms == kNoDeadline);
  if (ending.kind != Ending::Kind::done) {
    restore.may_be_applied = restore.may_be_applied || ending.kind == Ending::Kind::unknown;
    restore.retry_ms = runtime_.now_ms() + kRetryMs;
    return;
  }
  // A server that has learned of the last part from a snapshot does not recognize a repeat of that part, and
  // refuses it. The positions show whose restore has completed.
  const bool has_completed =
      restore.positions_from != 0 && restore.positions_from == roster_.identity().positions_from;
  if (restore.is_last && has_completed) return end(id, {});
  // The reply to a part is empty, or says why the servers refused it.
  if (!ending.text.empty()) return end(id, {Ending::Kind::refused, std::move(ending.text)});
  if (restore.is_last) return end(id, {});
  ++restore.number;
  propose_next_part(id);
}

void BackupSender::retry(int64_t now_ms) {
  for (const auto& [id, restore] : restores_) {
    if (now_ms < restore.retry_ms) continue;
    paths_.count(HostPath::restore_part_repeated);
    propose_part(id);
  }
}

void BackupSender::shut_down() {
  for (auto next = restores_.begin(); next != restores_.end();) {
    const auto& [id, restore] = *next++;
    if (restore.retry_ms == kNoDeadline) continue;
    const bool may_complete = restore.is_last && restore.may_be_applied;
    end(id, {may_complete ? Ending::Kind::unknown : Ending::Kind::never, kShuttingDown});
  }
}

int64_t BackupSender::deadline_ms() const {
  int64_t deadline = kNoDeadline;
  for (const auto& [id, restore] : restores_) deadline = std::min(deadline, restore.retry_ms);
  return deadline;
}

void BackupSender::end(uint64_t id, Ending ending) {
  replies_.push(std::move(restores_.at(id).done), std::move(ending));
  restores_.erase(id);
}

}  // namespace paxoscope::native
