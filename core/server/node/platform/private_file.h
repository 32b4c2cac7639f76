// Keeps files that hold keys or values private to their owner. Each function sets errno if it fails.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <string>

namespace paxoscope::native::platform {

/// Takes all permissions on an open file from its group and from other users. A pipe or a device is left
/// alone, because it stores nothing. Returns false on failure.
inline bool restrict_to_owner(int file) {
  struct stat status {};
  if (::fstat(file, &status) != 0) return false;
  if (!S_ISREG(status.st_mode) || (status.st_mode & (S_IRWXG | S_IRWXO)) == 0) return true;
  return ::fchmod(file, status.st_mode & S_IRWXU) == 0;
}

/// Like open(), but the file is private afterwards, whether or not it existed. Returns -1 on failure.
inline int open_private(const std::string& path, int flags) {
  const int file = ::open(path.c_str(), flags | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (file < 0 || restrict_to_owner(file)) return file;
  const int error = errno;
  ::close(file);
  errno = error;
  return -1;
}

/// Makes the file at `path` private, and creates it if it is missing. Call it before opening the file as a
/// stream, which cannot choose permissions. Returns false on failure.
inline bool make_private(const std::string& path) {
  // Opening a named pipe would block, or show its other end a connection that closes at once.
  struct stat status {};
  if (::stat(path.c_str(), &status) == 0 && !S_ISREG(status.st_mode)) return true;
  const int file = open_private(path, O_RDONLY | O_CREAT);
  return file >= 0 && ::close(file) == 0;
}

}  // namespace paxoscope::native::platform
