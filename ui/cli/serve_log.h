// Everything that `serve` prints, from its first error to its last. None of it can block the server.
#pragma once

#include <cstdint>
#include <exception>
#include <string>

#include "base/assertion_hook.h"
#include "base/text.h"
#include "node/monitoring/server_log.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {

/// While it exists, it also reports failed assertions of its thread and uncaught exceptions. There is at most
/// one at a time.
class ServeLog {
 public:
  ServeLog();
  ServeLog(const ServeLog&) = delete;
  ServeLog& operator=(const ServeLog&) = delete;
  ~ServeLog();

  /// Like the functions of the same names that other subcommands use.
  template <class... Pieces>
  void say(const Pieces&... pieces) {
    log_.write_output(escape_controls(concat(pieces...)));
  }
  int bad_input(const std::string& text);

  /// These are NodeOptions::tell and NodeOptions::warn.
  void tell(const std::string& text);
  void warn(const std::string& text);

  /// Gives the lines a moment to leave, so that a script finds them by the time that the server answers.
  void flush_briefly();
  [[nodiscard]] uint64_t dropped_lines() const { return log_.dropped_lines(); }

 private:
  [[noreturn]] static void abort_with(const std::string& line);

  native::ServerLog log_;
  detail::AssertionHook previous_hook_;
  std::terminate_handler previous_handler_;
};

}  // namespace paxoscope::command
