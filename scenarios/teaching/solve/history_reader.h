// A typed history of reads, writes and appends, and the stages that read it.
#pragma once

#include "scenarios/teaching/solve/history_notation.h"
#include "scenarios/teaching/solve/solution.h"

namespace paxoscope::solve::history {

inline constexpr size_t kMaxProcesses = 9;
inline constexpr size_t kMaxOperations = 60;
inline constexpr size_t kMaxNameBytes = 16;

/// A set of operations has one bit for each.
using Set = uint64_t;
constexpr Set bit(size_t index) {
  return Set{1} << index;
}

enum class Timing : uint8_t { none, numbers, drawn };

struct Operation {
  OperationPhrase phrase = {};
  uint32_t process = 0;
  uint32_t variable = 0;
  Timing timing = Timing::none;
  /// Its times. Without times, these only say where it belongs in the diagram.
  uint64_t start = 0;
  uint64_t end = 0;
  uint32_t line = 0;
  bool has_initial_value = false;  ///< It reads or writes the value at which its variable starts.

  /// Equal times are ranked so that an operation that ends at 2 precedes one that starts at 2.
  [[nodiscard]] uint64_t invoked() const { return start * 3 + (start == end ? 1 : 2); }
  [[nodiscard]] uint64_t returned() const { return end * 3 + (start == end ? 1 : 0); }
};

struct History {
  std::vector<std::string> processes = {};
  std::vector<std::string> variables = {};
  std::vector<std::string> initial_values = {};  ///< One for each variable.
  std::vector<Operation> operations = {};        ///< By process, and then in program order.
  Timing timing = Timing::none;
  std::string warning = {};
  std::vector<notation::SkippedText> skipped = {};

  /// Returns "write(x,1)" or "W(x)1".
  [[nodiscard]] std::string label(size_t operation) const;
  /// Returns "P1's write(x,1)".
  [[nodiscard]] std::string name(size_t operation) const;
  /// Returns "x", or "the register" if it has no name.
  [[nodiscard]] std::string variable_name(size_t variable) const;
  [[nodiscard]] bool have_same_value(size_t a, size_t b) const;
  [[nodiscard]] bool has_appends() const;
  void warn(std::string_view text);
};

Result<History> read_history(std::string_view text);

/// Numbers the variables, and refuses operations whose variable or value is missing or in doubt.
Result<void> resolve_variables(History& history);
/// Checks the times, and sorts the operations, which are in the order of the text until then.
Result<void> order_operations(History& history, bool is_table);

/// A part of a line that is not a list of operations.
struct Remark {
  const notation::Line* line = nullptr;
  size_t first = 0;
  size_t last = 0;
};

/// Returns whether the tokens explain a notation, so that their operations are only examples.
bool is_legend(const Remark& remark);
/// Sets the initial values. Refuses a remark that may hold an operation.
Result<void> read_remarks(const std::vector<Remark>& remarks, History& history);
/// Says why the tokens from `at` on are not an operation.
tl::unexpected<Error> refuse_phrase(const notation::Line& line, size_t at);

/// Returns Solution::plain.
std::vector<std::string> plain_lines(const History& history);
Diagram draw_history(const History& history);

/// Returns the position of `name`, which it appends if it is new.
uint32_t intern(std::vector<std::string>& names, const std::string& name);

}  // namespace paxoscope::solve::history
