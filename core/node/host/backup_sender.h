// Restores a backup into a new cluster by proposing it part by part, so that every server applies it
// (backup_assembler.h).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "node/host/deadline.h"
#include "node/host/host_paths.h"
#include "node/host/ports.h"
#include "node/host/replies.h"
#include "node/host/roster.h"

namespace paxoscope::native {

class BackupSender {
 public:
  /// A part whose proposal failed is proposed again after this time. A duplicate has no effect.
  static constexpr int64_t kRetryMs = 50;

  BackupSender(ProposeEntry propose, const Roster& roster, HostRuntime& runtime, ReplyQueue& replies,
               PathCounters& paths)
      : propose_(std::move(propose)), roster_(roster), runtime_(runtime), replies_(replies), paths_(paths) {}

  void start(std::shared_ptr<Parts> backup, NodeCore::Done done);
  /// Proposes the parts whose retry is due.
  void retry(int64_t now_ms);
  /// Ends the restores that wait for a retry.
  void shut_down();

  int64_t deadline_ms() const;

 private:
  struct Restore {
    std::shared_ptr<Parts> backup;
    NodeCore::Done done;
    uint64_t number = 0;             ///< The current part.
    std::string entry = {};          ///< The entry that carries it.
    bool is_last = false;            ///< It is the empty part that completes the restore.
    bool may_be_applied = false;     ///< A proposal of it has ended with an unknown outcome.
    int64_t retry_ms = kNoDeadline;  ///< There is no deadline while a proposal is open.
    LogIndex positions_from = 0;     ///< The cluster's value after this restore. It is random.
  };

  void propose_next_part(uint64_t id);
  Result<std::string, Ending> read_part(Restore& restore);
  void propose_part(uint64_t id);
  void part_ended(uint64_t id, Ending ending);
  void end(uint64_t id, Ending ending);

  ProposeEntry propose_;
  const Roster& roster_;
  HostRuntime& runtime_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  std::map<uint64_t, Restore> restores_;
  uint64_t next_id_ = 0;
};

}  // namespace paxoscope::native
