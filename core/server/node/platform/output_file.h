// Writes the files that a user asks a command for. An output replaces only an earlier output of its own kind,
// and never an input, so a mistyped or shell-expanded file name destroys nothing.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"

namespace paxoscope::native {

/// What a file holds. Each kind is recognized by how the file begins, whatever its name.
enum class OutputKind : uint8_t {
  simulated_trace,  ///< From `run`, in any format. A recording of real servers is another kind.
  server_trace,     ///< Any trace in the live format. Its writers rename it instead of replacing it.
  test_trace,
  metrics,
  history_picture,
  exam_sheets,
  rule_page,
  fuzz_scenario,
  server_case,
  server_log,
  test_case,
  junit_report,
  gradescope_report,
  starter,  ///< Source code for the user to edit, which is never replaced.
  screenshot,
};

/// Fails if `path` is a regular file that has contents of another kind than `kind`, or that cannot be read.
Result<void> check_output_kind(const std::string& path, OutputKind kind);

/// A path that the command may write. Claim it before any long work, so that a refusal comes at once.
class OutputFile {
 public:
  enum class Directory : uint8_t { must_exist, create };

  /// Checks `path` without changing anything. It must be writable, pass check_output_kind(), and differ from
  /// `other_paths`, which are the command's inputs and other outputs. Errors name `flag`.
  static Result<OutputFile> claim(std::string_view flag, const std::string& path, OutputKind kind,
                                  const std::vector<std::string>& other_paths = {},
                                  Directory directory = Directory::must_exist);

  /// Replaces the contents, in one step where possible, so that no reader sees half of them. A pipe, a device
  /// or a symbolic link is written through if claim() found it there. Whatever has appeared since is
  /// replaced: a program under test must not be able to block or redirect its report.
  [[nodiscard]] Result<void> write(std::string_view contents) const;

  /// Where to open a stream for contents that are too long to hold in memory.
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  OutputFile(std::string_view flag, std::string path, bool writes_through)
      : flag_(flag), path_(std::move(path)), writes_through_(writes_through) {}

  std::string flag_;
  std::string path_;
  bool writes_through_;
};

/// Claims and writes a file whose name the command has chosen, and creates its directory if necessary.
Result<void> save_output(std::string_view flag, const std::string& path, OutputKind kind,
                         std::string_view contents);

}  // namespace paxoscope::native
