// Finds the tracebacks of Python, Ruby, Go, JavaScript, Java and Rust in a node's standard error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

/// A traceback shows a crash if its exception has ended a thread, or is of a type that only a bug raises,
/// such as IndexError. A program may catch and print other exceptions, such as a timeout.
class TracebackReader {
 public:
  void add_line(std::string_view line);

  /// Whether the node has crashed, even if its process still runs. More of the traceback may follow.
  [[nodiscard]] bool shows_crash() const;
  /// Describes the crash, or else a traceback among the last lines, which explains an exit.
  [[nodiscard]] std::optional<Abort> describe() const;
  /// Describes the last traceback if its exception reached the top level of a Python program. Python prints
  /// the same whether or not it was caught there, and other threads keep the process alive.
  [[nodiscard]] std::optional<Abort> describe_main_thread_error() const;
  /// Returns the number of the last line that belonged to a traceback, or 0.
  [[nodiscard]] uint64_t last_traceback_line() const { return traceback_line_; }

 private:
  enum class Format : uint8_t { none, python, ruby, at_lines, go, rust };
  struct Frame {
    std::string function = {}, file = {}, line = {};
    bool in_library = false;
  };
  struct Traceback {
    Format format = Format::none;
    std::string message = {};  ///< Such as "IndexError: list index out of range".
    std::string type = {};
    bool uncaught = false;
    bool logged = false;  ///< A logger's prefix stands before it, so the program has dealt with it.
    bool ended = false;   ///< Any further frames belong to something else.
    std::vector<Frame> frames = {};  ///< The innermost first.
  };

  // Each of these returns whether the line belongs to a traceback in its format.
  bool read_thread_heading(std::string_view line);
  bool read_python(std::string_view line);
  bool read_ruby(std::string_view line);
  bool read_at_line(std::string_view line);
  bool read_go(std::string_view line);
  bool read_rust(std::string_view line);

  [[nodiscard]] Abort describe_last() const;
  /// Starts a traceback, unless the previous one shows a crash.
  bool begin(Format format, std::string_view message = "", std::string_view type = "");
  [[nodiscard]] bool is_open(Format format) const { return last_.format == format && !last_.ended; }
  void add_frame(std::string_view function, std::string_view place, bool in_library);

  Traceback last_;
  std::string previous_line_;
  std::string exception_line_;  ///< A recent line that names an exception, and may be followed by "at" lines.
  uint64_t line_ = 0;           ///< The number of the current line, from 1.
  // The numbers of the last lines of these kinds, or 0.
  uint64_t traceback_line_ = 0, thread_heading_line_ = 0, exception_line_number_ = 0;
};

}  // namespace paxoscope::testing
