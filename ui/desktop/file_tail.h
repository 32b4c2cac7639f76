// Reads the lines that another program appends to a file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace paxoscope::ui {

class FileTail {
 public:
  /// `known` is the beginning of the file, which has been read already.
  FileTail(std::string path, std::string_view known);

  /// Returns the next whole lines, about a MiB at most, or "" if there are none yet. Fails with a sentence
  /// if the file no longer continues what has been read.
  Result<std::string> read();

 private:
  void advance(std::string_view bytes);

  std::string path_;
  uint64_t offset_ = 0;
  uint64_t exhausted_size_ = 0;  ///< The file's size when it last had no further whole line.
  std::string last_bytes_;       ///< Those before `offset_`, by which the file is recognized.
};

}  // namespace paxoscope::ui
