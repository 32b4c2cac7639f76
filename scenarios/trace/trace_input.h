// The input of the trace reader, and the limits on its size.
#pragma once

#include <string>

namespace paxoscope {

/// The contents of a file, and the name by which messages refer to it.
struct NamedText {
  std::string name;
  std::string text;
};

// These apply to all files of a recording together.
inline constexpr size_t kMaxTraceBytes = size_t{256} << 20U;
inline constexpr size_t kMaxTraceLines = 2'000'000;
/// The error for files that exceed kMaxTraceBytes.
inline constexpr const char* kTraceTooLarge =
    "a recording may be at most 256 MiB; keep the first part with head -n";

}  // namespace paxoscope
