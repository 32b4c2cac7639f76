// Child processes and temporary directories that never outlive this process.
//
// Children join the process group of a janitor, a shell that waits on a pipe from this process. When the
// pipe closes, as it does even after SIGKILL, the janitor kills its group and removes the directories. A
// child that needs a process group of its own has a guard in it, a shell that does the same for that group.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "process/process_usage.h"
#include "process/spawn.h"

namespace paxoscope::testing {

/// Owns a file descriptor.
class Descriptor {
 public:
  Descriptor() = default;
  /// Takes `descriptor`, closes it on exec, and renumbers it so that it cannot collide with one that a child
  /// gets.
  explicit Descriptor(int descriptor);
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor();

  [[nodiscard]] int number() const { return number_; }  ///< -1 if there is none.

 private:
  int number_ = -1;
};

struct Pipe {
  Descriptor read_end, write_end;
  static Result<Pipe> open();  ///< An error also leaves its cause in errno.
};

/// A new directory, which is removed with this object.
class TemporaryDirectory {
 public:
  static Result<TemporaryDirectory> create();
  TemporaryDirectory(TemporaryDirectory&& other) noexcept : path_(std::exchange(other.path_, {})) {}
  ~TemporaryDirectory();

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  explicit TemporaryDirectory(std::filesystem::path path) : path_(std::move(path)) {}

  std::filesystem::path path_;
};

/// A child process, which is killed with this object.
class Subprocess {
 public:
  static Result<std::unique_ptr<Subprocess>> start(const Launch& launch);
  explicit Subprocess(pid_t id) : id_(id) {}
  Subprocess(const Subprocess&) = delete;
  Subprocess& operator=(const Subprocess&) = delete;
  ~Subprocess();

  [[nodiscard]] pid_t id() const { return id_; }
  void signal(int number) const;
  /// Waits for the process to end, and returns its status as waitpid() does.
  int wait();
  /// Returns the status if the process has ended.
  std::optional<int> poll();
  /// Returns nothing if the process has ended, or on systems other than Linux and macOS.
  [[nodiscard]] std::optional<ProcessUsage> usage() const;

 private:
  pid_t id_;
  std::optional<int> status_;
};

/// A child process and all that it starts, which are killed with this object.
class ProcessGroup {
 public:
  /// Starts the leader in `directory`. `launch` must name the three standard descriptors.
  static Result<std::unique_ptr<ProcessGroup>> start(const std::filesystem::path& directory, Launch launch);
  explicit ProcessGroup(pid_t leader) : leader_(leader) {}
  ~ProcessGroup();

  Subprocess& leader() { return leader_; }

 private:
  std::optional<Subprocess> guard_;
  Subprocess leader_;
};

struct CommandOutput {
  bool succeeded = false;
  std::string text = {};  ///< Standard output and standard error.
};

/// Runs a command in `directory` to its end, but for at most ten minutes.
Result<CommandOutput> run_in_directory(const std::filesystem::path& directory, Launch launch);

/// Kills every child process and removes the temporary files. Running clusters and builds then return errors.
/// It is async-signal-safe. The same cleanup follows if this process dies without calling it.
void stop_child_processes();

/// Returns an error if stop_child_processes() has been called, which explains whatever else has just failed.
Result<void> check_not_stopped();

/// Returns the error "Cannot ACTION: REASON." for the current errno.
tl::unexpected<Error> system_call_failure(const std::string& action);

}  // namespace paxoscope::testing
