// Reads the stack traces that Go's runtime prints.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"

namespace paxoscope::testing {

struct GoFrame {
  std::string function = {};  ///< "6.5840/raft.(*Raft).ticker"
  std::string arguments = {};
  std::string file = {};
  int line = 0;
  bool creator = false;  ///< The `go` statement that started the goroutine.
};

struct Goroutine {
  int64_t id = 0;
  std::string status = {};           ///< Such as "running" or "chan send".
  std::vector<GoFrame> frames = {};  ///< From the innermost.

  [[nodiscard]] bool calls(std::string_view function_part) const;
};

std::vector<Goroutine> parse_goroutines(std::string_view dump);

/// Returns the message of the panic or fatal error with which `dump` begins, or nothing.
std::optional<std::string> go_crash_message(std::string_view dump);

/// Tells the student's own frames from those of Go, the course and the adapter.
struct OwnSources {
  std::vector<std::filesystem::path> directories = {};  ///< The first is the Raft's.

  /// Returns the innermost frame of the student's, or null.
  [[nodiscard]] const GoFrame* innermost(const Goroutine& goroutine) const;
  /// Returns "raft.go:412", or an empty string if the goroutine has no frame of the student's.
  [[nodiscard]] std::string location(const Goroutine& goroutine) const;
  /// Returns the student's frames, one per line.
  [[nodiscard]] std::string stack(const Goroutine& goroutine) const;
  /// Returns the part of a key/value solution that the goroutine is running.
  [[nodiscard]] Layer layer(const Goroutine& goroutine) const;
  /// Returns what the goroutine waits for, or nothing if it is not the student's.
  [[nodiscard]] std::optional<BlockedThread::Reason> blocking_reason(const Goroutine& goroutine) const;

 private:
  [[nodiscard]] bool owns(const GoFrame& frame) const;
  [[nodiscard]] std::string place(const GoFrame& frame) const;
};

}  // namespace paxoscope::testing
