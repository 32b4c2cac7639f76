// Zero-filling a preallocated file just ahead of its data.
//
// Preallocated blocks are only marked as unwritten. The first write to each one changes the file's metadata,
// which the next sync must also make durable, and that doubles the cost of a short sync. Writing zeros to
// many blocks at once pays that price once. The file's contents are the same either way.
#pragma once

#include <algorithm>
#include <cstdint>

namespace paxoscope::native {

/// Decides where one file gets zeros. It never names a byte that was written before.
class ZeroFill {
 public:
  static constexpr uint64_t kAheadBytes = uint64_t{256} << 10;
  /// A longer write covers so many blocks that writing them twice would cost more than it saves.
  static constexpr uint64_t kMaxWriteBytes = uint64_t{32} << 10;

  struct Range {
    uint64_t begin = 0;
    uint64_t end = 0;
  };

  void reserve(uint64_t bytes) { reserved_ = std::max(reserved_, bytes); }

  /// Records a write, and returns the range to fill, which is usually empty.
  Range after_write(uint64_t at, uint64_t bytes) {
    const uint64_t end = at + bytes;
    if (end <= written_) return {};
    written_ = bytes > kMaxWriteBytes ? end : std::max(end, std::min(reserved_, end + kAheadBytes));
    return {end, written_};
  }

 private:
  uint64_t reserved_ = 0;
  uint64_t written_ = 0;  ///< The end of all data and zeros so far.
};

}  // namespace paxoscope::native
