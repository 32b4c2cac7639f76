// Applies committed entries. Everything here depends only on the log, so all servers agree on it, and a
// snapshot can take the place of the entries.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "node/host/common/host_paths.h"
#include "node/host/state/backup_assembler.h"
#include "node/host/state/roster.h"
#include "node/host/state/roster_version.h"
#include "node/host/state/session_table.h"
#include "node/host/state/write_order.h"
#include "node/node.h"

namespace paxoscope::native {

/// What came of one entry.
struct AppliedEntry {
  bool has_reply = false;  ///< False for a no-op, and for a numbered write that was skipped.
  std::string reply = {};
  WriteId write = {};        ///< Identifies a server's numbered write. Its server is 0 for any other entry.
  ServerId next_leader = 0;  ///< The entry asks the leader to hand over to this server.
};

/// The replicated state at one moment.
struct SnapshotContents {
  LogIndex index = 0;
  std::string header;
  std::unique_ptr<Parts> parts;  ///< The parts after the header.
};

/// Turns the outcome of a kNewSession or kSessionEntry proposal into what its client is told.
Ending decode_session_outcome(Ending ending);

class ReplicatedState {
 public:
  ReplicatedState(NodeCore::Machine& machine, Roster& roster, PathCounters& paths)
      : machine_(machine), roster_(roster), paths_(paths) {}

  /// Applies the entry after applied(). After an error the server must stop, because skipping an entry that
  /// other servers applied would let their states diverge.
  Result<AppliedEntry> apply_next(std::string_view entry);
  /// Returns the state as it is now. Its index is last_entry().
  SnapshotContents snapshot();
  /// Replaces the state with the snapshot at `index`, which stands for the log up to `log_index`. The
  /// snapshot may include later entries too, which are then not applied again.
  Result<void> load(Parts& parts, LogIndex index, LogIndex log_index);

  LogIndex applied() const { return applied_; }
  /// Returns the index of the last applied entry that was not a no-op.
  LogIndex last_entry() const { return last_entry_; }
  /// Returns the sequence number of the last numbered write that was applied from this start of this server.
  uint64_t last_own_write() const { return writes_.last(roster_.self(), roster_.identity().incarnation); }
  uint64_t roster_version() const { return roster_version_of(writes_); }
  const BackupAssembler& backup() const { return backup_; }
  /// Returns whether a snapshot can take the place of the log. A snapshot cannot say that a backup may still
  /// be restored, so a server that loaded one would refuse a restore that the other servers apply.
  bool may_compact() const { return backup_.state() == BackupAssembler::State::closed; }

 private:
  Result<void> apply_content(std::string_view entry, AppliedEntry& applied);
  Result<std::string> apply_to_machine(std::string_view command);
  Result<std::string> apply_in_session(std::string_view content);
  std::string apply_backup_part(std::string_view content);
  void apply_membership_entry(char kind, std::string_view content, AppliedEntry& applied);
  LogIndex position() const { return roster_.identity().positions_from + applied_; }

  NodeCore::Machine& machine_;
  Roster& roster_;
  PathCounters& paths_;
  LogIndex applied_ = 0;
  LogIndex last_entry_ = 0;  ///< At most `applied_`.
  AppliedWrites writes_;
  SessionTable sessions_;
  BackupAssembler backup_;
};

}  // namespace paxoscope::native
