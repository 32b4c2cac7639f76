#include "node_simulation/machine/backup_file.h"

#include <string>
#include <utility>

#include "node/files/state_files.h"
#include "node/host/state/session_table.h"
#include "node/host/state/snapshot_header.h"
#include "node_simulation/machine/disk.h"

namespace paxoscope::native::sim {

namespace {

/// Keeps the file on a disk of its own, which no fault reaches.
class BackupParts final : public Parts {
 public:
  explicit BackupParts(const std::string& bytes) {
    constexpr LogIndex kAnyIndex = 1;
    disk_.put(NumberedFile{kAnyIndex, 0}.name(".state"), bytes);
    if (auto opened = read_state_file(*folder_, kAnyIndex)) parts_ = std::move(*opened);
  }

  [[nodiscard]] bool is_whole() const { return parts_ != nullptr; }
  std::string next() override { return parts_->next(); }
  [[nodiscard]] bool broke_off() const override { return parts_->broke_off(); }
  [[nodiscard]] BackupId backup_id() const override { return parts_->backup_id(); }

 private:
  Simulation simulation_{0};
  Disk disk_{simulation_, 0};
  std::unique_ptr<Folder> folder_ = disk_.open();
  std::unique_ptr<Parts> parts_;
};

}  // namespace

Result<std::unique_ptr<Parts>> open_backup(const Backup& backup) {
  if (!backup) return fail("the backup does not exist");
  auto parts = std::make_unique<BackupParts>(*backup);
  if (!parts->is_whole()) return fail("the backup is not a snapshot, or is truncated or corrupt");
  return parts;
}

Result<KeyValues> store_in(const Backup& backup) {
  const Result<std::unique_ptr<Parts>> parts = open_backup(backup);
  if (!parts) return fail(parts.error().text);
  HostPart header;
  AppliedWrites writes;
  if (!read_snapshot_header((*parts)->next(), header, writes) ||
      (header.has_sessions && !SessionTable().restore(**parts)))
    return fail("the backup's header cannot be read");
  KeyValues store;
  if (const Result<void> restored = store.restore(**parts); !restored) return fail(restored.error().text);
  return store;
}

}  // namespace paxoscope::native::sim
