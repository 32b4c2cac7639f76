#include "node/host/state/backup_assembler.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/state/listed_parts.h"

namespace paxoscope::native {

Result<std::optional<HostPart>> BackupAssembler::apply(std::string_view content, NodeCore::Machine& machine) {
  BroughtPart part;
  PartOrigin origin;
  if (!decode_exactly(content, part) && !decode_exactly(content, part, origin))
    return fail("it was sent by an incompatible version");
  if (state_ == State::closed) return fail(kHoldsData);
  // Several servers may send the same file. A restore that comes from no file cannot be resumed, so any other
  // may replace it.
  const bool continues = origin.backup.number == latest_.backup.number;
  const bool replaces = part.number == 0 && latest_.backup.name.empty();
  if (replaces && (!continues || origin.backup.number == 0)) parts_.clear();
  if (!continues && (part.number != 0 || !parts_.empty())) return fail(kOtherBackup);
  // The headers of two senders differ in their random gap, and the first one counts.
  if (part.number < parts_.size() && (part.number == 0 || part.bytes == parts_[part.number]))
    return std::nullopt;
  if (part.number != parts_.size()) return fail(kOtherBackup);
  latest_ = std::move(origin);
  if (part.bytes.empty()) return complete(machine);
  parts_.emplace_back(part.bytes);
  return std::nullopt;
}

Result<std::optional<HostPart>> BackupAssembler::complete(NodeCore::Machine& machine) {
  PAXO_ASSERT(state_ == State::open);
  HostPart header;
  if (parts_.empty() || !decode_exactly(parts_.front(), header)) return fail("it is not a snapshot");
  ListedParts parts(std::exchange(parts_, {}), 1);
  if (const Result<void> restored = machine.restore(parts); !restored)
    return fail(concat("the state machine rejected it: ", restored.error().text));
  close(latest_.backup);
  return header;
}

void BackupAssembler::close(const BackupId& restored_from) {
  if (restored_from.number != 0) restored_from_ = restored_from;
  if (std::exchange(state_, State::closed) == State::open) parts_ = std::vector<std::string>();
}

}  // namespace paxoscope::native
