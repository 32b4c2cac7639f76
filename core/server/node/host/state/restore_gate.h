// Keeps clients away from a cluster that is to be restored from a backup, until it has been.
//
// A read would find an empty store, and a write would make the servers refuse the backup. A server learns of
// a restore from its own options, from a peer's hello or from the log, and remembers it across restarts.
#pragma once

#include <optional>
#include <utility>

#include "node/host/state/backup_assembler.h"

namespace paxoscope::native {

/// What a server remembers about its cluster's restore.
struct RestoreRecord {
  bool awaited = false;  ///< A backup is to be restored, and clients must wait for it.
  BackupId source = {};  ///< The backup that has been restored.
  bool operator==(const RestoreRecord&) const = default;
};
template <class A>
void fields(A& a, RestoreRecord& m) {
  a(m.awaited, m.source);
}

class RestoreGate {
 public:
  RestoreGate(RestoreRecord stored, const BackupAssembler& assembler)
      : record_(std::move(stored)), assembler_(assembler) {}

  /// Reports that this server or a peer is to restore a backup.
  void expect_restore() { update({is_empty(), record_.source}); }
  /// Reports that this server is to restore the backup with this BackupId::number.
  void offer(uint64_t backup) {
    offered_backup_ = backup;
    expect_restore();
  }
  /// Follows the applied log. Call it before any request is answered from the new entries.
  void observe_log() {
    const BackupId& source = assembler_.restored_from();
    if (source.number != 0 && source.number != record_.source.number) update({false, source});
    const bool awaited = is_empty() && (record_.awaited || assembler_.is_incomplete());
    if (awaited != record_.awaited) update({awaited, record_.source});
  }

  /// Returns whether no entry has reached the state machine yet, so that a restore can still begin.
  [[nodiscard]] bool is_empty() const { return assembler_.state() == BackupAssembler::State::open; }
  /// Returns the outcome for every client while a restore is awaited.
  [[nodiscard]] std::optional<Ending> refusal() const {
    if (!record_.awaited) return std::nullopt;
    return Ending{Ending::Kind::never,
                  "the cluster is waiting for a backup to be restored; if no server is restoring one, "
                  "restart a server with the backup"};
  }
  /// Returns what offer() was given since this server's start, or 0.
  [[nodiscard]] uint64_t offered_backup() const { return offered_backup_; }
  [[nodiscard]] const RestoreRecord& record() const { return record_; }
  /// Returns whether record() has changed since the last call, and so must be stored.
  bool take_changed() { return std::exchange(changed_, false); }

 private:
  void update(RestoreRecord record) {
    changed_ = changed_ || record != record_;
    record_ = std::move(record);
  }

  RestoreRecord record_;
  const BackupAssembler& assembler_;
  uint64_t offered_backup_ = 0;
  bool changed_ = false;
};

}  // namespace paxoscope::native
