#include "maelstrom/traceback_reader.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "maelstrom/node_json.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxTracebackLineBytes = 1000, kMaxCrashTextBytes = 300;
constexpr size_t kMaxKeptFrames = 100, kMaxShownFrames = 12;
/// How many other lines may interrupt a traceback, or follow it before the process ends.
constexpr uint64_t kMaxTracebackGap = 12;
constexpr size_t kNowhere = std::string_view::npos;
constexpr std::string_view kPythonHeading = "Traceback (most recent call last):";

constexpr std::string_view kBugTypes[] = {
    // Python, Ruby and JavaScript
    "ArgumentError", "AssertionError", "AttributeError", "IndexError", "KeyError", "NameError",
    "NoMethodError", "RangeError", "RecursionError", "ReferenceError", "SystemStackError", "TypeError",
    "UnboundLocalError", "ZeroDivisionError",
    // Java
    "ArithmeticException", "ArrayIndexOutOfBoundsException", "ClassCastException",
    "ConcurrentModificationException", "IndexOutOfBoundsException", "NullPointerException",
    "StackOverflowError"};

bool mentions(std::string_view text, std::string_view part) {
  return text.find(part) != kNowhere;
}

bool is_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == kNowhere;
}

/// Returns what follows the last `separator`, or all of `text`.
std::string_view after_last(std::string_view text, char separator) {
  return text.substr(text.rfind(separator) + 1);
}

/// Returns "KeyError" for "KeyError: 7" and "Timeout" for "raft.Timeout", or nothing for another kind of
/// line.
std::string_view exception_type(std::string_view line) {
  const std::string_view name =
      line.substr(0, std::min(line.find(':'), line.find(" [")));  // "Error [CODE]: …"
  const auto is_name_byte = [](char c) { return is_ascii_alphanumeric(c) || mentions("._$<>", {&c, 1}); };
  return std::all_of(name.begin(), name.end(), is_name_byte) ? after_last(name, '.') : "";
}

/// Removes the column from "raft.js:12:5".
std::string_view without_column(std::string_view place) {
  const std::string_view shorter = place.substr(0, place.rfind(':'));
  return is_digits(after_last(place, ':')) && is_digits(after_last(shorter, ':')) ? shorter : place;
}

/// Whether a Go function belongs to the standard library, whose files are in GOROOT/src/PACKAGE, or to a
/// module.
bool is_go_library(std::string_view function, std::string_view file) {
  const std::string_view package = function.substr(0, function.find('.', function.rfind('/') + 1));
  if (package == "main") return false;
  return package == "panic" || mentions(file, "/pkg/mod/") || mentions(file, "/src/runtime/") ||
         mentions(file, concat("/src/", package, "/"));
}

/// Whether `text` ends as a message does. A logger's prefix ends in a space, a separator or a color code.
bool ends_like_message(std::string_view text) {
  const size_t escape = text.find_last_not_of("[0123456789;m");
  if (escape != kNowhere && text[escape] == '\x1b') return false;
  return is_ascii_alphanumeric(text.back()) || mentions(".!?})", text.substr(text.size() - 1));
}

/// Removes a print that lacks its line break from before the first line of a traceback.
std::string_view without_unterminated_print(std::string_view line) {
  constexpr std::string_view kHeadings[] = {kPythonHeading, "Exception in thread ",
                                            "panic: ", "fatal error: ", "thread '"};
  for (const std::string_view heading : kHeadings)
    if (const size_t at = line.find(heading);
        at != kNowhere && at != 0 && ends_like_message(line.substr(0, at)))
      return line.substr(at);
  return line;
}

}  // namespace

void TracebackReader::add_line(std::string_view line) {
  // Python's tracebacks quote source lines and messages, which may contain anything.
  if (!is_open(Format::python) || last_.frames.empty()) line = without_unterminated_print(line);
  line = line.substr(0, kMaxTracebackLineBytes);
  ++line_;
  if (read_thread_heading(line) || read_python(line) || read_at_line(line) || read_ruby(line) ||
      read_go(line) || read_rust(line))
    traceback_line_ = line_;
  else if (line_ - traceback_line_ > kMaxTracebackGap)
    last_.ended = true;
  if (const std::string_view type = exception_type(line);
      type.ends_with("Error") || type.ends_with("Exception")) {
    exception_line_ = line;
    exception_line_number_ = line_;
  }
  previous_line_ = line;
}

bool TracebackReader::shows_crash() const {
  if (last_.message.empty()) return false;
  return last_.uncaught || (!last_.logged && std::ranges::count(kBugTypes, last_.type) != 0);
}

std::optional<Abort> TracebackReader::describe() const {
  const bool recent = last_.format == Format::go || line_ - traceback_line_ <= kMaxTracebackGap;
  if (last_.message.empty() || (!recent && !shows_crash())) return std::nullopt;
  return describe_last();
}

std::optional<Abort> TracebackReader::describe_main_thread_error() const {
  if (last_.format != Format::python || last_.message.empty() || last_.frames.empty() ||
      (last_.frames.back().function != "<module>" && last_.frames.back().function != "_run_module_as_main"))
    return std::nullopt;
  return describe_last();
}

Abort TracebackReader::describe_last() const {
  Abort abort{Abort::Kind::panic, line_excerpt(last_.message, kMaxCrashTextBytes)};
  size_t shown = 0;
  for (const Frame& frame : last_.frames) {
    if (frame.in_library || ++shown > kMaxShownFrames) continue;
    const std::string place =
        line_excerpt(concat(after_last(frame.file, '/'), ":", frame.line), kMaxCrashTextBytes);
    if (abort.location.empty()) abort.location = place;
    abort.stack += concat(line_excerpt(frame.function, kMaxCrashTextBytes), " (", place, ")\n");
  }
  return abort;
}

bool TracebackReader::begin(Format format, std::string_view message, std::string_view type) {
  if (shows_crash()) {
    last_.ended = true;
    return false;
  }
  last_ = {.format = format,
           .message = std::string(message),
           .type = std::string(type),
           .uncaught = thread_heading_line_ != 0 && line_ - thread_heading_line_ <= kMaxTracebackGap};
  return true;
}

void TracebackReader::add_frame(std::string_view function, std::string_view place, bool in_library) {
  const size_t colon = place.rfind(':');
  if (colon == kNowhere || !is_digits(place.substr(colon + 1))) return;
  Frame frame{function.empty() ? "<anonymous>" : std::string(function), std::string(place.substr(0, colon)),
              std::string(place.substr(colon + 1)), in_library};
  // Only Python prints the innermost frame last.
  last_.frames.insert(last_.format == Format::python ? last_.frames.begin() : last_.frames.end(),
                      std::move(frame));
  if (last_.frames.size() > kMaxKeptFrames) last_.frames.pop_back();
}

bool TracebackReader::read_thread_heading(std::string_view line) {
  if (take_prefix(line, "Exception in thread \"") && mentions(line, "\" ")) {  // Java
    thread_heading_line_ = line_;
    line.remove_prefix(line.find("\" ") + 2);
    begin(Format::at_lines, line, exception_type(line));
    return true;
  }
  if (!(line.starts_with("Exception in thread ") && line.ends_with(':')) &&
      !line.ends_with("Task exception was never retrieved") &&
      !line.ends_with("terminated with exception (report_on_exception is true):"))
    return false;
  thread_heading_line_ = line_;
  return true;
}

bool TracebackReader::read_python(std::string_view line) {
  // The tracebacks in an exception group are indented behind a bar.
  if (const size_t bar = line.find_first_not_of(' ');
      bar != 0 && bar != kNowhere && line.substr(bar, 2) == "| ")
    line.remove_prefix(bar + 2);
  if (last_.format == Format::python && line_ - traceback_line_ <= 2 &&
      (line.starts_with("During handling of the above exception") ||
       line.starts_with("The above exception was"))) {
    // The exception that follows replaces this one, which was caught.
    if (last_.uncaught) thread_heading_line_ = line_;
    last_ = {.format = Format::python, .logged = last_.logged};
    return true;
  }
  if (line.ends_with(kPythonHeading)) {
    const bool logged = line != kPythonHeading || (is_open(Format::python) && last_.logged);
    if (begin(Format::python)) last_.logged = logged;
    return true;
  }
  if (take_prefix(line, "  File \"") && mentions(line, "\", line ")) {
    if (!is_open(Format::python) && !begin(Format::python)) return true;  // A syntax error has no heading.
    const std::string_view file = line.substr(0, line.find("\", line "));
    line.remove_prefix(file.size() + 8);
    const size_t function = line.find(", in ");
    add_frame(function == kNowhere ? "<module>" : line.substr(function + 5),
              concat(file, ":", line.substr(0, function)),
              file.starts_with('<') || mentions(file, "/lib/python") || mentions(file, "/lib64/python"));
    return true;
  }
  if (!is_open(Format::python) || last_.frames.empty() || exception_type(line).empty()) return false;
  last_.message = line;
  last_.type = exception_type(line);
  last_.ended = true;
  return true;
}

// Java's frames are "\tat Raft.append(Raft.java:12)", and JavaScript's "    at append (/raft.js:12:5)".
bool TracebackReader::read_at_line(std::string_view line) {
  if (!take_prefix(line, "\tat ") && !take_prefix(line, "    at ")) return false;
  if (exception_line_number_ > traceback_line_ && line_ - exception_line_number_ <= kMaxTracebackGap)
    begin(Format::at_lines, exception_line_, exception_type(exception_line_));
  if (!is_open(Format::at_lines)) return true;
  if (line.ends_with(" {")) line.remove_suffix(2);
  std::string_view function;
  if (const size_t open = line.find('('); open != kNowhere && line.ends_with(')')) {
    function = line.substr(0, open > 0 && line[open - 1] == ' ' ? open - 1 : open);
    line = line.substr(open + 1, line.size() - open - 2);
  }
  const auto prefixes = {"java.",       "jdk.",    "sun.",   "com.fasterxml.",
                         "com.google.", "kotlin.", "scala.", "clojure."};
  const bool in_library = line.starts_with("node:") || mentions(line, "/node_modules/") ||
                          std::any_of(prefixes.begin(), prefixes.end(),
                                      [&](const char* prefix) { return function.starts_with(prefix); });
  add_frame(function, without_column(line), in_library);
  return true;
}

// The first line is "raft.rb:12:in `append': MESSAGE (TYPE)", and the others "\tfrom raft.rb:30:in `run'".
bool TracebackReader::read_ruby(std::string_view line) {
  const bool is_caller = take_prefix(line, "\tfrom ");
  const size_t in = std::min(line.find(":in `"), line.find(":in '"));
  if (in == kNowhere) return false;
  const std::string_view place = line.substr(0, in), rest = line.substr(in + 5);
  const std::string_view function = rest.substr(0, rest.find('\''));
  if (!is_caller) {
    std::string_view message = rest.substr(function.size());
    const size_t open = message.rfind(" (");
    if (!take_prefix(message, "': ") || !message.ends_with(')') || open == kNowhere || open < 3) return false;
    const std::string_view type = message.substr(open - 1, message.size() - open);
    if (!begin(Format::ruby, concat(type, ": ", message.substr(0, open - 3)), type)) return true;
    last_.logged = mentions(place.substr(0, place.find('/')), " ");
  }
  if (is_open(Format::ruby))
    add_frame(function, place,
              place.starts_with('<') || mentions(place, "/lib/ruby/") || mentions(place, "/gems/"));
  return true;
}

// A panic always ends the process. Each frame takes two lines: "main.append(0x1)" and "\t/raft.go:12 +0x1d".
bool TracebackReader::read_go(std::string_view line) {
  if (take_prefix(line, "panic: ") || take_prefix(line, "fatal error: ")) {
    take_prefix(line, "runtime error: ");
    begin(Format::go, line.substr(0, line.find(" [recovered")));
    return true;
  }
  if (!is_open(Format::go)) return false;
  if (line.starts_with("goroutine ")) {
    const auto is_own = [](const Frame& frame) { return !frame.in_library; };
    last_.ended = std::any_of(last_.frames.begin(), last_.frames.end(), is_own);
    return true;
  }
  if (!take_prefix(line, "\t") || !mentions(line, ".go:") || previous_line_.starts_with("created by "))
    return false;
  const std::string_view function = std::string_view(previous_line_).substr(0, previous_line_.rfind('('));
  add_frame(after_last(function, '/'), line.substr(0, line.find(' ', line.rfind(".go:"))),
            is_go_library(function, line));
  return true;
}

// "thread 'main' panicked at src/main.rs:12:5:", with the message on the next line.
bool TracebackReader::read_rust(std::string_view line) {
  constexpr std::string_view kVerb = " panicked at ";
  if (is_open(Format::rust)) {
    last_.message = line.empty() ? "panic" : line;
    last_.ended = true;
    return true;
  }
  if (!line.starts_with("thread '") || !mentions(line, kVerb)) return false;
  line.remove_prefix(line.find(kVerb) + kVerb.size());
  std::string_view message;
  if (const size_t end = line.rfind("', ");
      line.starts_with('\'') && end != kNowhere && end > 0) {  // Before 1.73.
    message = line.substr(1, end - 1);
    line.remove_prefix(end + 3);
  }
  if (!begin(Format::rust, message)) return true;
  if (line.ends_with(':')) line.remove_suffix(1);
  add_frame("panic", without_column(line), line.starts_with("/rustc/") || mentions(line, "/.cargo/"));
  last_.uncaught = true;
  last_.ended = !message.empty();
  return true;
}

}  // namespace paxoscope::testing
