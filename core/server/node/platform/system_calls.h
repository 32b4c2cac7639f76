// The system calls that differ between Linux and macOS. Unless noted, each returns 0, or -1 with errno set.
#pragma once

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#ifndef __APPLE__
#include <sys/vfs.h>
#endif

#include <cerrno>
#include <cstddef>
#include <ctime>
#include <initializer_list>

namespace paxoscope::native::platform {

#ifdef __APPLE__

/// On macOS this clock includes the time that the machine sleeps.
inline constexpr clockid_t kBootClock = CLOCK_MONOTONIC;

/// On macOS, fsync leaves the data in the drive's volatile cache. A file system without F_FULLFSYNC cannot
/// promise durability, so its error is passed on.
inline int sync_data(int file) {
  return ::fcntl(file, F_FULLFSYNC) == -1 ? -1 : 0;
}

inline int sync_directory(int directory) {
  return sync_data(directory);
}

inline int preallocate(int file, off_t bytes) {
  struct stat status {};
  if (::fstat(file, &status) != 0) return -1;
  if (status.st_size >= bytes) return 0;
  fstore_t request{F_ALLOCATEALL, F_PEOFPOSMODE, 0, bytes - status.st_size, 0};
  return ::fcntl(file, F_PREALLOCATE, &request) == -1 ? -1 : ::ftruncate(file, bytes);
}

inline bool overwrites_in_place(int /*file*/) {
  return false;
}

inline int set_retransmission_timeout(int socket, unsigned milliseconds) {
  const int seconds = static_cast<int>((milliseconds + 999) / 1000);
  return ::setsockopt(socket, IPPROTO_TCP, TCP_RXT_CONNDROPTIME, &seconds, sizeof seconds);
}

#else

/// A monotonic clock that keeps running while the machine sleeps.
inline constexpr clockid_t kBootClock = CLOCK_BOOTTIME;

/// Makes a file's contents and length durable.
inline int sync_data(int file) {
  return ::fdatasync(file);
}

/// Makes a directory's entries durable.
inline int sync_directory(int directory) {
  return ::fsync(directory);
}

/// Extends a shorter file to `bytes` with zeros, and reserves the disk space for them.
inline int preallocate(int file, off_t bytes) {
  errno = ::posix_fallocate(file, 0, bytes);
  return errno == 0 ? 0 : -1;
}

/// Returns whether the file is on ext4 or XFS. On a copy-on-write file system, only the first write to a
/// preallocated block is sure to find room.
inline bool overwrites_in_place(int file) {
  constexpr long kExt4 = 0xef53, kXfs = 0x58465342;
  struct statfs status {};
  return ::fstatfs(file, &status) == 0 && (status.f_type == kExt4 || status.f_type == kXfs);
}

/// Closes a TCP connection whose data stays unacknowledged for this long.
inline int set_retransmission_timeout(int socket, unsigned milliseconds) {
  return ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &milliseconds, sizeof milliseconds);
}

#endif

/// Probes an idle TCP connection at this interval, and closes it if the other side has forgotten it or leaves
/// several probes unanswered.
inline int enable_keepalive(int socket, int seconds) {
#ifdef __APPLE__
  constexpr int kIdleOption = TCP_KEEPALIVE;
#else
  constexpr int kIdleOption = TCP_KEEPIDLE;
#endif
  for (const int option : {kIdleOption, TCP_KEEPINTVL})
    if (::setsockopt(socket, IPPROTO_TCP, option, &seconds, sizeof seconds) != 0) return -1;
  const int on = 1;
  return ::setsockopt(socket, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on);
}

/// Returns how many bytes were written to a TCP socket and have not been acknowledged, or 0 on failure.
inline size_t unacknowledged_bytes(int socket) {
  int bytes = 0;
#ifdef __APPLE__
  socklen_t size = sizeof bytes;
  ::getsockopt(socket, SOL_SOCKET, SO_NWRITE, &bytes, &size);
#else
  ::ioctl(socket, TIOCOUTQ, &bytes);
#endif
  return static_cast<size_t>(bytes);
}

}  // namespace paxoscope::native::platform
