// `paxoscope` as child processes, with their folders and ports.
#pragma once

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <mutex>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/files.h"
#include "tests/places.h"

extern char** environ;

namespace paxoscope::test {

/// The guard against a hang: however slow the machine is, no single step takes longer.
inline constexpr std::chrono::seconds kBound{180};
/// The request timeout of a server whose requests must not time out. It ends before kBound, so a failure shows the server's error.
inline constexpr uint32_t kLongTimeoutMs = std::chrono::milliseconds(kBound).count() * 5 / 6;
inline const std::string kLongTimeout = std::to_string(kLongTimeoutMs);

/// Polls until `condition` holds, for at most kBound. Returns whether it did.
template <class Condition>
bool eventually(Condition condition) {
  for (const auto end = std::chrono::steady_clock::now() + kBound; !condition(); ::usleep(10'000))
    if (std::chrono::steady_clock::now() > end) return false;
  return true;
}

#ifdef __linux__
/// A file system of its own, which can be filled. Only root can make one: for others it is an ordinary folder, and false.
class SmallDisk {
 public:
  explicit SmallDisk(int mebibytes) : mounted_(::mount("tmpfs", file("").c_str(), "tmpfs", 0, size_option(mebibytes << 20).c_str()) == 0) {
    if (!mounted_) MESSAGE("# | a full disk was not tried: only root can make a small one");
  }
  ~SmallDisk() { ::umount2(file("").c_str(), MNT_DETACH); }
  explicit operator bool() const { return mounted_; }
  std::string file(const std::string& name) const { return scratch_.file(name); }
  /// From now on there is room for so much more than it holds.
  void leave_room(int mebibytes) const {
    const std::filesystem::space_info space = std::filesystem::space(file(""));
    REQUIRE(::mount("tmpfs", file("").c_str(), "tmpfs", MS_REMOUNT, size_option(space.capacity - space.free + (mebibytes << 20)).c_str()) == 0);
  }

 private:
  static std::string size_option(uint64_t bytes) { return "size=" + std::to_string(bytes); }
  Scratch scratch_;
  bool mounted_;
};
#else
/// Only Linux has a tmpfs that can be resized, so this is an ordinary directory, and false.
class SmallDisk : public Scratch {
 public:
  explicit SmallDisk(int /*mebibytes*/) { MESSAGE("# | a full disk was not tried: it needs Linux"); }
  explicit operator bool() const { return false; }
  void leave_room(int /*mebibytes*/) const {}
};
#endif

/// Keeps child processes from inheriting `descriptor`, and returns it. macOS has neither SOCK_CLOEXEC nor pipe2().
inline int close_on_exec(int descriptor) {
  ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  return descriptor;
}

/// Some tests open hundreds of connections, and a shell on macOS starts with a soft limit of 256 descriptors.
inline void raise_descriptor_limit() {
  constexpr rlim_t kWanted = 4'096;
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= kWanted) return;
  limit.rlim_cur = std::min(kWanted, limit.rlim_max);
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

inline int tcp_socket() {
  static std::once_flag raised;
  std::call_once(raised, raise_descriptor_limit);
  return close_on_exec(::socket(AF_INET, SOCK_STREAM, 0));
}

inline sockaddr_in loopback(int port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

inline int connected_to(int port) {
  const int socket = tcp_socket();
  const sockaddr_in address = loopback(port);
  REQUIRE(::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return socket;
}

/// Returns ports that nobody listens on. Each stays bound to a socket that does not listen. A server can still take it, because both
/// set SO_REUSEADDR, but the system gives it to no other test and to no outgoing connection, even while its server is down.
inline std::vector<int> free_ports(size_t count) {
#ifdef __linux__
  constexpr size_t kMaxReserved = 64;  // More than any test uses at once.
#else
  constexpr size_t kMaxReserved = 0;  // With BSD sockets, a reservation would keep the server out too.
#endif
  static std::deque<int> reserved;
  std::vector<int> ports;
  while (ports.size() < count) {
    const int socket = reserved.emplace_back(tcp_socket()), yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    sockaddr_in address = loopback(0);
    socklen_t size = sizeof address;
    REQUIRE(::bind(socket, reinterpret_cast<const sockaddr*>(&address), size) == 0);
    ::getsockname(socket, reinterpret_cast<sockaddr*>(&address), &size);
    ports.push_back(ntohs(address.sin_port));
  }
  for (; reserved.size() > kMaxReserved; reserved.pop_front()) ::close(reserved.front());
  return ports;
}

/// Reads up to and with `last`, or to the end, for at most kBound.
inline std::string read_from(int descriptor, const std::string& last) {
  std::string text;
  const auto end = std::chrono::steady_clock::now() + kBound;
  while (std::chrono::steady_clock::now() < end) {
    pollfd wait{descriptor, POLLIN, 0};
    if (::poll(&wait, 1, 1000) <= 0) continue;
    char next;
    if (::read(descriptor, &next, 1) <= 0) break;
    text += next;
    if (text.size() >= last.size() && text.compare(text.size() - last.size(), last.size(), last) == 0) break;
  }
  return text;
}

/// `paxoscope ARGUMENTS` as a child.
class Process {
 public:
  /// With `with_errors`, line() also returns what the child writes to standard error. `program` runs in place of `paxoscope`.
  explicit Process(std::vector<std::string> arguments, bool with_errors = false, const std::string& program = command_path()) {
    int ends[2];
    REQUIRE(::pipe(ends) == 0);
    for (const int descriptor : ends) close_on_exec(descriptor);
    out_ = ends[0];
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], 1);
    posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0);
    if (with_errors) posix_spawn_file_actions_adddup2(&actions, ends[1], 2);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    // The child must not keep a test's connections open.
#ifdef __APPLE__
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_CLOEXEC_DEFAULT);
    posix_spawn_file_actions_addinherit_np(&actions, 0);
#else
    posix_spawn_file_actions_addclosefrom_np(&actions, 3);
#endif
    arguments.insert(arguments.begin(), program);
    std::vector<char*> pointers;
    for (std::string& argument : arguments) pointers.push_back(argument.data());
    pointers.push_back(nullptr);
    REQUIRE(::posix_spawnp(&child_, program.c_str(), &actions, &attributes, pointers.data(), environ) == 0);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    ::close(ends[1]);
  }
  Process(const Process&) = delete;
  ~Process() {
    if (child_ > 0) end(SIGKILL);
    ::close(out_);
  }

  std::string line() { return read_from(out_, "\n"); }
  /// Skips to the next line that contains `text` and returns it. Returns an empty string if the output ends or stalls first.
  std::string line_with(const std::string& text) {
    for (;;)
      if (std::string next = line(); next.empty() || next.find(text) != std::string::npos) return next;
  }
  void signal(int number) { ::kill(child_, number); }
  /// Stops the process until it gets SIGCONT. Returns once all of its threads have stopped.
  void freeze() {
    signal(SIGSTOP);
    siginfo_t ignored;
    ::waitid(P_PID, static_cast<id_t>(child_), &ignored, WSTOPPED | WEXITED | WNOWAIT);
  }
  /// Returns the exit code, -1 for one that was killed.
  int end(int number) {
    signal(number);
    return wait();
  }
  /// Like wait(), but kills a child that is still running after kBound.
  int wait_or_kill() {
    eventually([&] {
      siginfo_t ended{};
      return ::waitid(P_PID, static_cast<id_t>(child_), &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid != 0;
    });
    return end(SIGKILL);
  }
  int wait() {
    int status = 0;
    ::waitpid(child_, &status, 0);
    child_ = 0;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

 private:
  pid_t child_ = 0;
  int out_ = -1;
};

}  // namespace paxoscope::test
