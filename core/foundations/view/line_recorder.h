// Collects what the hooks of line_tracer.h report, and matches it with the pseudo-code.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/types.h"
#include "replica/line_tracer.h"
#include "view/observation.h"
#include "view/pseudo_code.h"

namespace paxoscope {

/// One execution of a statement.
struct ExecutedLine {
  std::string id;
  ServerId server = 0;
  std::string values;                     ///< "4 < 3". A newline separates the values of continuation lines.
  std::optional<bool> condition;          ///< The result, if the statement is a condition.
  bool disabled = false;                  ///< The server reached the line, but its switch is off.
  bool would_change = false;              ///< Disabled, and running it would have changed the outcome.
  CodePosition position;                  ///< Of the statement's first line; set by locate_lines().
  std::vector<FieldValue> operands = {};  ///< The hook's values, typed and in order.
};

/// Is told of each hook while the handler that contains it is still running.
class HookListener {
 public:
  virtual ~HookListener() = default;
  virtual void reached(HookPlace place, const ExecutedLine& line) = 0;
};

class LineRecorder {
 public:
  LineRecorder() = default;
  /// ExecutedLine::values will call the servers by these names.
  explicit LineRecorder(std::vector<std::string> names) : names_(std::move(names)) {}

  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
  void add(ExecutedLine line) { lines_.push_back(std::move(line)); }
  void add_at(HookPlace place, ExecutedLine line) {
    if (listener_ != nullptr) listener_->reached(place, line);
    add(std::move(line));
  }
  /// `listener` must outlive the recorder's use.
  void set_listener(HookListener* listener) { listener_ = listener; }
  /// Returns the lines reported since the last call, in order of execution.
  std::vector<ExecutedLine> take();

 private:
  std::vector<std::string> names_;
  std::vector<ExecutedLine> lines_;
  HookListener* listener_ = nullptr;
};

/// Sets each line's position and inserts the "then" and "else" lines of the branches that were taken. Drops
/// lines that `code` does not have: they belong to another variant of the protocol.
std::vector<ExecutedLine> locate_lines(const PseudoCode& code, std::vector<ExecutedLine> reported);

/// Returns the position of the handler that best explains an event: one with a disabled line that would have
/// changed the outcome, or else the first that ran. Returns nothing if no line ran.
std::optional<uint32_t> main_handler(const std::vector<ExecutedLine>& lines);

}  // namespace paxoscope
