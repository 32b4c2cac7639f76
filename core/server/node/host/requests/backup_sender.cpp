#include "node/host/requests/backup_sender.h"

#include <algorithm>

#include "base/assert.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/restored_positions.h"
#include "node/host/state/session_table.h"
#include "node/host/state/snapshot_header.h"

namespace paxoscope::native {

namespace {

constexpr const char* kIncompleteBackup = "the snapshot is incomplete";
/// The log holds the whole backup until its first compaction, and must fit into a checkpoint at a restart.
constexpr uint64_t kMaxBackupBytes = uint64_t{2} << 30;

}  // namespace

bool BackupSender::start(std::shared_ptr<Parts> backup, NodeCore::Done done) {
  Result<std::string> header =
      restore_ ? fail("this server is already restoring a backup") : read_header(*backup);
  if (!header) {
    replies_.push(std::move(done), {Ending::Kind::refused, header.error().text});
    return false;
  }
  BackupId id = backup->backup_id();
  // Parts that come from no file cannot be recognized again, so they count as a new backup.
  if (id.number == 0) id.number = std::max<uint64_t>(runtime_.random(), 1);
  restore_ = Restore{std::move(backup), std::move(id), std::move(done), std::move(*header)};
  return true;
}

/// Returns part 0, a bare HostPart. The old cluster's write numbers, learners and sessions mean nothing here.
Result<std::string> BackupSender::read_header(Parts& backup) {
  HostPart header;
  AppliedWrites writes;
  if (!read_snapshot_header(backup.next(), header, writes)) return fail("it is not a snapshot");
  if (header.has_sessions && !SessionTable().restore(backup)) return fail(kIncompleteBackup);
  header.positions_from += restore_gap(header.positions_from + header.position, runtime_.random());
  ByteWriter part;
  part.value(header);
  return part.take();
}

void BackupSender::advance(int64_t now_ms) {
  if (!restore_ || restore_->next_ms == kNoDeadline) return;
  if (assembler_.state() == BackupAssembler::State::closed) {
    if (assembler_.restored_from().number == restore_->id.number) return end({});
    return end({Ending::Kind::refused, BackupAssembler::kHoldsData});
  }
  const uint64_t collected = assembler_.parts_of(restore_->id);
  if (collected < restore_->collected) return end({Ending::Kind::refused, BackupAssembler::kOtherBackup});
  if (collected > restore_->collected && assembler_.sender() != self_)
    restore_->next_ms = now_ms + kTakeOverMs;
  restore_->collected = collected;
  if (now_ms >= restore_->next_ms) propose_next_part(now_ms);
}

void BackupSender::propose_next_part(int64_t now_ms) {
  Restore& restore = *restore_;
  if (restore.number < restore.collected) {
    restore.part = restore.backup->next();
    ++restore.number;
    if (restore.backup->broke_off()) return end({Ending::Kind::never, kIncompleteBackup});
    restore.bytes += restore.part.size();
    if (restore.bytes > kMaxBackupBytes)
      return end({Ending::Kind::refused, "the snapshot exceeds the limit of 2 GiB for a restore"});
    if (restore.part.size() > NodeCore::kMaxEntryBytes)
      return end({Ending::Kind::refused, "a part of the snapshot exceeds the limit of 8 MiB"});
  }
  // A round skips only one part, so that resuming a large backup delays no heartbeat.
  restore.next_ms = restore.number < restore.collected ? now_ms : kNoDeadline;
  if (restore.next_ms != kNoDeadline) return;
  propose_(encode_entry(kBrought, BroughtPart{restore.number, restore.part}, PartOrigin{restore.id, self_}),
           [this](Ending ending) { part_ended(std::move(ending)); });
}

void BackupSender::part_ended(Ending ending) {
  PAXO_ASSERT(restore_ && restore_->next_ms == kNoDeadline);
  Restore& restore = *restore_;
  const int64_t now_ms = runtime_.now_ms();
  if (ending.kind == Ending::Kind::done) {
    // The reply to a part is empty, or says why the servers refused it.
    if (!ending.text.empty() && assembler_.state() == BackupAssembler::State::open)
      return end({Ending::Kind::refused, std::move(ending.text)});
    const bool yields = assembler_.sender() != self_;
    restore.collected = restore.number + 1;
    restore.next_ms = yields ? now_ms + kTakeOverMs : now_ms;
  } else {
    paths_.count(HostPath::restore_part_repeated);
    if (ending.kind == Ending::Kind::unknown && restore.part.empty()) restore.may_complete = true;
    restore.next_ms = now_ms + kRetryMs;
  }
}

void BackupSender::shut_down() {
  if (!restore_ || restore_->next_ms == kNoDeadline) return;
  if (assembler_.restored_from().number == restore_->id.number) return end({});
  end({restore_->may_complete ? Ending::Kind::unknown : Ending::Kind::never, kShuttingDown});
}

void BackupSender::end(Ending ending) {
  replies_.push(std::move(restore_->done), std::move(ending));
  restore_.reset();
}

}  // namespace paxoscope::native
