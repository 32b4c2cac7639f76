// Restores a backup into a new cluster by proposing it part by part, so that every server applies it
// (backup_assembler.h).
//
// The applied log says which part comes next. So a restore resumes after a restart, and of several servers
// that were given the same file, one sends it while the others are ready to take over.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/state/backup_assembler.h"

namespace paxoscope::native {

class BackupSender {
 public:
  /// A part whose proposal failed is proposed again after this time. A duplicate has no effect.
  static constexpr int64_t kRetryMs = 50;
  /// This server takes over from another sender that has supplied no part for this long.
  static constexpr int64_t kTakeOverMs = 1'000;

  BackupSender(ProposeEntry propose, ServerId self, const BackupAssembler& assembler, HostRuntime& runtime,
               ReplyQueue& replies, PathCounters& paths)
      : propose_(std::move(propose)),
        self_(self),
        assembler_(assembler),
        runtime_(runtime),
        replies_(replies),
        paths_(paths) {}

  /// Returns false if the restore is refused at once.
  bool start(std::shared_ptr<Parts> backup, NodeCore::Done done);
  /// Proposes the next part if it is due, or ends the restore. The round's entries must have been applied.
  void advance(int64_t now_ms);
  /// Ends a restore that has no open proposal.
  void shut_down();

  int64_t deadline_ms() const { return restore_ ? restore_->next_ms : kNoDeadline; }

 private:
  struct Restore {
    std::shared_ptr<Parts> backup;
    BackupId id;
    NodeCore::Done done;
    std::string part;                ///< The part that was read last. The empty one completes the restore.
    uint64_t number = 0;             ///< The number of `part`.
    uint64_t bytes = 0;              ///< The size of all parts that have been read.
    uint64_t collected = 0;          ///< How many parts the servers are known to have collected.
    bool may_complete = false;       ///< A proposal of the last part may take effect.
    int64_t next_ms = kImmediately;  ///< There is no deadline while a proposal is open.
  };

  Result<std::string> read_header(Parts& backup);
  void propose_next_part(int64_t now_ms);
  void part_ended(Ending ending);
  void end(Ending ending);

  ProposeEntry propose_;
  ServerId self_;
  const BackupAssembler& assembler_;
  HostRuntime& runtime_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  std::optional<Restore> restore_;
};

}  // namespace paxoscope::native
