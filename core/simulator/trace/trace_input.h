// The input of the trace reader, and how several files share a limit.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "trace/limits.h"

namespace paxoscope {

/// The contents of a file, and the name by which messages refer to it.
struct NamedText {
  std::string name;
  std::string text;
  bool is_whole = true;  ///< If false, the file may continue after `text`.
};

using traces::kMaxTraceBytes;
using traces::kMaxTraceLines;

/// Returns the most that each file may contribute so that all together stay within `limit`, or UINT64_MAX if
/// they fit whole. What short files leave goes to the long ones. The result is the same if the files are
/// first shortened to one more than it, so a caller need not read further. public/files.js has a copy.
inline uint64_t share_per_file(std::vector<uint64_t> sizes, uint64_t limit) {
  std::sort(sizes.begin(), sizes.end());
  for (size_t i = 0; i < sizes.size(); ++i) {
    const uint64_t share = limit / (sizes.size() - i);
    if (sizes[i] > share) return share;
    limit -= sizes[i];
  }
  return UINT64_MAX;
}

}  // namespace paxoscope
