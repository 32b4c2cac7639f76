// The processor that this program was built for.
#pragma once

namespace paxoscope::testing {

/// Go's name for it, which also appears in the names of Go's downloads.
#if defined(__aarch64__)
inline constexpr char kArchitecture[] = "arm64";
#elif defined(__x86_64__)
inline constexpr char kArchitecture[] = "amd64";
#else
inline constexpr char kArchitecture[] = "other";
#endif

}  // namespace paxoscope::testing
