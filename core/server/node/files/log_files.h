// The logs of a server's storage (file_storage.h says what they look like). Calls block.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/files/folder.h"
#include "node/files/records.h"
#include "node/files/sync_mark.h"

namespace paxoscope::native {

/// A file whose name tells its place in an order, and the seed of its records.
struct NumberedFile {
  uint64_t number = 0;
  uint64_t seed = 0;

  bool operator==(const NumberedFile&) const = default;
  /// "0000000000000007-9c1f….log"
  std::string name(const char* ending) const;
};
/// Those with this ending, ascending by number.
Result<std::vector<NumberedFile>, StorageError> numbered_files(Folder& folder, const char* ending);

/// Returns how many bytes to reserve for a log whose first write has `everything_bytes`.
uint64_t log_reservation(size_t everything_bytes, uint64_t file_bytes);
/// Like log_reservation(), but a small state gets a small log: eight times its size, and at least 1 MiB.
uint64_t growing_log_reservation(size_t everything_bytes, uint64_t file_bytes);

class LogFiles {
 public:
  using Visit = std::function<Result<void>(std::string_view bytes, bool everything)>;
  /// An outline is preceded by the number, the seed and the count of records of the log before it.
  static constexpr size_t kLinkBytes = 3 * sizeof(uint64_t);

  explicit LogFiles(Folder& folder) : folder_(folder) {}
  /// `file_bytes`: as given to growing_log_reservation() for each log. With it, load() detects a truncated log.
  LogFiles(Folder& folder, uint64_t file_bytes) : folder_(folder), file_bytes_(file_bytes) {}
  LogFiles(const LogFiles&) = delete;
  LogFiles& operator=(const LogFiles&) = delete;
  ~LogFiles();

  Result<void, StorageError> load(const Visit& visit);
  /// After load(): describes the incomplete records that it dropped. Empty if there were none.
  const std::string& load_warning() const { return load_warning_; }
  /// A new log, with room for so many bytes. The older ones go once it is there.
  Result<void, StorageError> begin(std::string_view everything, uint64_t reserve);
  /// A new log that continues the current one, which stays until drop_segment().
  Result<void, StorageError> begin_segment(std::string_view outline, uint64_t reserve);
  void drop_segment();
  Result<void, StorageError> write(std::string_view changes);
  /// After a while without writes.
  Result<void, StorageError> rest();
  /// Makes the next log already, so that its room is certain. Where there is none, begin() will say so.
  void prepare(uint64_t reserve);

 private:
  struct Open {
    NumberedFile name;
    Folder::File file = -1;
    uint64_t reserved = 0;
  };
  /// Fails if a sync mark shows that more was durable than the `records` that `log` has.
  Result<void, StorageError> check_nothing_is_lost(const NumberedFile& log, uint64_t records);
  /// Visits the logs before `log` that are still there, and then the `records` of `log`.
  Result<void, StorageError> replay(const NumberedFile& log, const std::vector<Record>& records, const std::vector<NumberedFile>& logs,
                                    const Visit& visit);
  Result<void, StorageError> open_next(const Record& first, uint64_t reserve);
  Result<void, StorageError> remove_older(const char* ending);
  Result<Open, StorageError> make(uint64_t reserve);
  void drop(const Open& log);
  Result<void, StorageError> append(const std::string& records);

  Folder& folder_;
  SyncMark mark_{folder_};  ///< Of the current log.
  std::string load_warning_;
  uint64_t file_bytes_ = 0;
  uint64_t newest_ = 0;   ///< number that was given to a log last
  std::deque<NumberedFile> segments_;  ///< Those that the current log continues, the oldest first.
  Open current_;          ///< file −1: begin() was not called yet
  Open next_;             ///< likewise: not prepared
  uint64_t end_ = 0;      ///< of what is written in the current one
  uint64_t records_ = 0;  ///< in the current one
  bool rests_ = false;    ///< the last of them says so
  std::optional<StorageError> failure_;  ///< Why a write or sync of the current one failed. Nothing more is written to it.
};

}  // namespace paxoscope::native
