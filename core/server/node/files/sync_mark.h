// A small file beside a WAL file that says how many of its records have been synced.
//
// The WAL alone cannot tell a lost end from a write that a crash interrupted. The mark can, because it is
// written only after the sync. It is never synced itself: an old or missing mark is still true, and only
// proves less. For the same reason, a failure to write it is not an error.
#pragma once

#include <cstdint>

#include "node/files/folder.h"

namespace paxoscope::native {

struct NumberedFile;

class SyncMark {
 public:
  static constexpr const char* kEnding = ".synced";

  explicit SyncMark(Folder& folder) : folder_(folder) {}
  SyncMark(const SyncMark&) = delete;
  SyncMark& operator=(const SyncMark&) = delete;
  ~SyncMark() { close(); }

  /// Creates the mark of `log`. Its existence says that the log's name and checkpoint are durable.
  void begin(const NumberedFile& log);
  /// Records that the first `records` records of that log are durable.
  void advance(uint64_t records);

  /// Returns the number in the mark of `log`, or 0 if a crash or damage has made it unreadable.
  static Result<uint64_t, StorageError> read(Folder& folder, const NumberedFile& log);

 private:
  void close();

  Folder& folder_;
  Folder::File file_ = -1;
  uint64_t seed_ = 0;
};

}  // namespace paxoscope::native
