// `paxoscope` as child processes, with their folders and ports.
#pragma once

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "tests/places.h"

extern char** environ;

namespace paxoscope::test {

/// However slow the machine is, nothing here takes longer.
inline constexpr std::chrono::seconds kBound{60};

/// Polls until `condition` holds, for at most kBound. Returns whether it did.
template <class Condition>
bool eventually(Condition condition) {
  for (const auto end = std::chrono::steady_clock::now() + kBound; !condition(); ::usleep(10'000))
    if (std::chrono::steady_clock::now() > end) return false;
  return true;
}

/// A folder that is gone afterwards.
class Scratch {
 public:
  Scratch() {
    std::string pattern = (std::filesystem::temp_directory_path() / "paxoscope-XXXXXX").string();
    path_ = mkdtemp(pattern.data());
  }
  ~Scratch() { std::filesystem::remove_all(path_); }
  std::string file(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};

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

inline sockaddr_in loopback(int port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

inline int connected_to(int port) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const sockaddr_in address = loopback(port);
  REQUIRE(::connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return socket;
}

/// So many ports that nobody listens on. They lie below those that the system gives to outgoing connections, which could take one while
/// its server is down; and in a block of this process, so that suites can run side by side.
inline std::vector<int> free_ports(size_t count) {
  constexpr int kFirst = 10'000, kBlock = 64, kBlocks = 300;
  static int tried = 0;
  std::vector<int> ports;
  for (int i = 0; i < kBlock && ports.size() < count; ++i) {
    const int port = kFirst + ::getpid() % kBlocks * kBlock + tried++ % kBlock, yes = 1;
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    const sockaddr_in address = loopback(port);
    if (::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) ports.push_back(port);
    ::close(socket);
  }
  REQUIRE(ports.size() == count);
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
  /// With `with_errors`, line() also returns what the child writes to standard error.
  explicit Process(std::vector<std::string> arguments, bool with_errors = false) {
    int ends[2];
    REQUIRE(::pipe2(ends, O_CLOEXEC) == 0);
    out_ = ends[0];
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], 1);
    posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0);
    if (with_errors) posix_spawn_file_actions_adddup2(&actions, ends[1], 2);
    posix_spawn_file_actions_addclosefrom_np(&actions, 3);  // it must not keep a test's connections open
    arguments.insert(arguments.begin(), command_path());
    std::vector<char*> pointers;
    for (std::string& argument : arguments) pointers.push_back(argument.data());
    pointers.push_back(nullptr);
    REQUIRE(::posix_spawn(&child_, command_path().c_str(), &actions, nullptr, pointers.data(), environ) == 0);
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
  /// Returns the exit code, -1 for one that was killed.
  int end(int number) {
    signal(number);
    return wait();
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
