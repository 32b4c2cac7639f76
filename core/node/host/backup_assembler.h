// Collects the parts of a backup from the log, and loads them into the state machine when the last one comes.
// This is replicated state: every server reaches the same verdict on each part.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/snapshot_header.h"
#include "node/node.h"

namespace paxoscope::native {

class BackupAssembler {
 public:
  enum class State : uint8_t {
    open,    ///< The state machine is still empty, so a backup can be restored.
    closed,  ///< The state machine has applied an entry or been restored. This state is final.
  };

  /// Applies the content of a kBrought entry. Returns the backup's header if that completed the restore.
  /// The error says why the part is refused.
  Result<std::optional<HostPart>> apply(std::string_view content, NodeCore::Machine& machine);
  /// Reports that the state machine is no longer empty.
  void close();

  State state() const { return state_; }

 private:
  Result<std::optional<HostPart>> complete(NodeCore::Machine& machine);

  State state_ = State::open;
  std::vector<std::string> parts_;  ///< Empty once closed.
  uint64_t last_part_ = 0;          ///< The number of the part that completed the restore, or 0.
};

}  // namespace paxoscope::native
