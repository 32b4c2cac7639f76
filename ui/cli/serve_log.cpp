#include "ui/cli/serve_log.h"

#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>

#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

/// The two handlers of fatal errors take no context.
native::ServerLog* log_for_fatal_errors = nullptr;

/// Log lines can quote other servers, whose control characters must not reach the terminal.
std::string as_log_line(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == 0x7f; }, '?');
  return text;
}

std::string describe_termination() {
  try {
    if (const std::exception_ptr thrown = std::current_exception()) std::rethrow_exception(thrown);
  } catch (const std::exception& error) {
    return concat("uncaught exception: ", error.what());
  } catch (...) {
    return "uncaught exception";
  }
  return "std::terminate was called";
}

}  // namespace

ServeLog::ServeLog() : log_(STDOUT_FILENO, STDERR_FILENO) {
  log_for_fatal_errors = &log_;
  previous_hook_ = detail::set_assertion_hook([](const char* condition, const char* file, int line) {
    abort_with(concat(file, ":", line, ": assertion failed: ", condition));
  });
  previous_handler_ = std::set_terminate([] { abort_with("paxoscope: " + describe_termination()); });
}

ServeLog::~ServeLog() {
  std::set_terminate(previous_handler_);
  detail::set_assertion_hook(previous_hook_);
  log_for_fatal_errors = nullptr;
}

void ServeLog::abort_with(const std::string& line) {
  log_for_fatal_errors->write_error(escape_controls(line));
  log_for_fatal_errors->flush(std::chrono::seconds(1));
  std::abort();
}

int ServeLog::bad_input(const std::string& text) {
  log_.write_error(escape_controls("paxoscope: " + text));
  return kBadInput;
}

void ServeLog::tell(const std::string& text) {
  say(as_log_line(text));
}

void ServeLog::warn(const std::string& text) {
  log_.write_error(escape_controls("paxoscope: warning: " + as_log_line(text)));
}

void ServeLog::flush_briefly() {
  log_.flush(std::chrono::milliseconds(100));
}

}  // namespace paxoscope::command
