// The system calls that a server's storage makes, all of them in one folder. Tests put a folder in memory in its place, which
// forgets at a crash what was not synced.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "node/files/records.h"
#include "node/storage.h"

namespace paxoscope::native {

class Folder {
 public:
  template <class T>
  using Outcome = Result<T, StorageError>;
  using File = int;

  virtual ~Folder() = default;
  virtual const std::string& path() const = 0;
  virtual Outcome<std::vector<std::string>> names() = 0;
  /// What the names stand for survives a crash from now on.
  virtual Outcome<void> sync_names() = 0;
  virtual Outcome<void> remove(const std::string& name) = 0;
  /// `new_name` must be free.
  virtual Outcome<void> rename(const std::string& name, const std::string& new_name) = 0;

  /// For writing; there must be none yet.
  virtual Outcome<File> create(const std::string& name) = 0;
  /// The file has so many bytes, zeros at first, and later writes into them find room.
  virtual Outcome<void> reserve(File file, uint64_t bytes) = 0;
  virtual Outcome<void> write(File file, uint64_t at, std::string_view bytes) = 0;
  virtual Outcome<void> sync(File file) = 0;
  virtual void close(File file) = 0;

  /// Fewer bytes only where the file ends.
  virtual Outcome<std::string> read(const std::string& name, uint64_t at, size_t bytes) = 0;
  /// Returns the length of the file, including reserved space that read() may leave out.
  virtual Outcome<uint64_t> size(const std::string& name) {
    return read(name, 0, SIZE_MAX).map([](const std::string& bytes) { return uint64_t{bytes.size()}; });
  }
  /// Returns the random part of a new file's name, which also seeds the checksums of its records.
  virtual uint64_t draw_file_seed() { return draw_seed(); }
};

/// To read files that nobody changes any more.
Result<std::unique_ptr<Folder>, StorageError> read_folder(const std::string& path);
/// Makes it where it is not there, and keeps other servers out as long as it is open.
Result<std::unique_ptr<Folder>, StorageError> open_folder(const std::string& path);

}  // namespace paxoscope::native
