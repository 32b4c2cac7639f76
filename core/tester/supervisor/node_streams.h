// A node's standard input, output and error.
#pragma once

#include <sys/stat.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "process/node_runner.h"
#include "process/subprocess.h"

namespace paxoscope::testing::supervisor {

/// What a descriptor refers to, as far as the supervisor must know.
enum class FileKind : uint8_t {
  plain,    ///< It never makes a thread wait for another: a file, /dev/null, or an invalid descriptor.
  input,    ///< The node's standard input.
  output,   ///< The node's standard output.
  error,    ///< The node's standard error.
  random,   ///< /dev/random or /dev/urandom.
  channel,  ///< A pipe or a socket.
  counter,  ///< An eventfd or the like, on which only reads wait.
};

/// All three are pipes, but only input flows through its pipe. The supervisor copies output straight from the
/// node's memory, so a node never waits for a full pipe.
class NodeStreams {
 public:
  static Result<NodeStreams> open();

  /// The descriptors that become the node's 0, 1 and 2.
  [[nodiscard]] std::array<int, 3> node_ends() const;
  [[nodiscard]] FileKind classify(const struct stat& file) const;

  void queue_input(std::string_view bytes) { backlog_.append(bytes); }
  [[nodiscard]] size_t backlog() const { return backlog_.size() - backlog_start_; }
  /// Moves as much queued input into the pipe as fits. Returns whether it moved any.
  bool fill_input_pipe();
  [[nodiscard]] size_t bytes_in_input_pipe() const;
  [[nodiscard]] bool has_input() const { return bytes_in_input_pipe() != 0; }
  [[nodiscard]] bool input_blocks() const;

  /// Returns the unreported bytes of FileKind::output or FileKind::error.
  std::string& buffer(FileKind stream);
  [[nodiscard]] bool full() const;
  /// Returns whether the node has ever written to standard output, which ends its start-up.
  [[nodiscard]] bool has_answered() const { return answered_ || !output_.empty(); }
  void take_output(NodeOutput& output);

 private:
  struct Stream {
    Pipe pipe;
    dev_t device = 0;
    ino_t inode = 0;
  };

  std::array<Stream, 3> streams_;
  std::string backlog_;
  size_t backlog_start_ = 0;
  std::string output_, error_;
  bool answered_ = false;
};

}  // namespace paxoscope::testing::supervisor
