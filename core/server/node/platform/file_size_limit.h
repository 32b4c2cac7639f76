// The limit on the size of a process's files (RLIMIT_FSIZE). By default, a write beyond it ends the process
// with SIGXFSZ and without a message.
#pragma once

#include <sys/resource.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <string>

namespace paxoscope::native::platform {

/// Makes a write beyond the limit fail with EFBIG. Only a program's main() should call it. Unlike SIG_IGN, a
/// handler is not inherited by the programs that this one starts.
inline void survive_file_size_limit() {
  std::signal(SIGXFSZ, [](int) {});
}

/// Returns whether a file may grow to `bytes`, and sets errno if not. It lets a library avoid the signal.
inline bool is_within_file_size_limit(uint64_t bytes) {
  rlimit limit{};
  if (::getrlimit(RLIMIT_FSIZE, &limit) != 0 || bytes <= limit.rlim_cur) return true;
  errno = EFBIG;
  return false;
}

/// Like strerror(), but also names the limit that EFBIG usually stands for.
inline std::string describe_file_error(int error) {
  const std::string text = std::strerror(error);
  return error == EFBIG ? text + "; raise the file size limit (ulimit -f, or LimitFSIZE in systemd)" : text;
}

}  // namespace paxoscope::native::platform
