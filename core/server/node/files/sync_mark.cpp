#include "node/files/sync_mark.h"

#include <string>
#include <string_view>
#include <utility>

#include "node/files/log_files.h"
#include "node/files/records.h"

namespace paxoscope::native {

namespace {

/// The file is one record with this payload. Its number is that of the log's last durable record.
constexpr std::string_view kSyncMarkVersion = "paxoscope synced 1";

}  // namespace

void SyncMark::begin(const NumberedFile& log) {
  close();
  file_ = folder_.create(log.name(kEnding)).value_or(-1);
  seed_ = log.seed;
}

void SyncMark::advance(uint64_t records) {
  if (file_ < 0) return;
  std::string record;
  append_record(record, seed_, {records, RecordKind::begins, kSyncMarkVersion});
  (void)folder_.write(file_, 0, record);
}

Result<uint64_t, StorageError> SyncMark::read(Folder& folder, const NumberedFile& log) {
  const auto bytes = folder.read(log.name(kEnding), 0, record_bytes(kSyncMarkVersion.size()));
  if (!bytes) return tl::unexpected<StorageError>(bytes.error());
  const FoundRecord found = find_record(*bytes, log.seed);
  const bool intact = found.state == FoundRecord::State::whole && found.record.payload == kSyncMarkVersion;
  return intact ? found.record.number : 0;
}

void SyncMark::close() {
  if (file_ >= 0) folder_.close(std::exchange(file_, -1));
}

}  // namespace paxoscope::native
