// Collects the parts of a backup from the log, and loads them into the state machine when the last one comes.
// This is replicated state: every server reaches the same verdict on each part.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/state/log_entries.h"
#include "node/host/state/snapshot_header.h"
#include "node/node.h"

namespace paxoscope::native {

class BackupAssembler {
 public:
  enum class State : uint8_t {
    open,    ///< The state machine is still empty, so a backup can be restored.
    closed,  ///< The state machine has applied an entry or been restored. This state is final.
  };

  static constexpr const char* kHoldsData =
      "the cluster already holds data; restore into a new cluster with new data directories";
  static constexpr const char* kOtherBackup =
      "the restore of a different backup has begun; give all servers that file, or start again with new "
      "data directories";

  /// Applies the content of a kBrought entry. Returns the backup's header if that completed the restore.
  /// The error says why the part is refused.
  Result<std::optional<HostPart>> apply(std::string_view content, NodeCore::Machine& machine);
  /// Reports that the state machine is no longer empty, and which backup it began with, if any.
  void close(const BackupId& restored_from = {});

  State state() const { return state_; }
  /// Returns whether a restore has begun that a server could resume.
  bool is_incomplete() const { return !parts_.empty() && latest_.backup.number != 0; }
  /// Returns how many parts of this backup have been collected.
  uint64_t parts_of(const BackupId& backup) const {
    return backup.number == latest_.backup.number ? parts_.size() : 0;
  }
  /// Returns the server that has supplied the newest part.
  ServerId sender() const { return latest_.sender; }
  const BackupId& restored_from() const { return restored_from_; }

 private:
  Result<std::optional<HostPart>> complete(NodeCore::Machine& machine);

  State state_ = State::open;
  std::vector<std::string> parts_;  ///< Empty once closed.
  PartOrigin latest_;               ///< The origin of the newest part.
  BackupId restored_from_;
};

}  // namespace paxoscope::native
