// A typed history of reads, writes and appends, and its plain notation.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "notation/doubt.h"

namespace paxoscope::solve {
struct Diagram;
}

namespace paxoscope::solve::history {

inline constexpr size_t kMaxProcesses = 9;
inline constexpr size_t kMaxOperations = 60;
inline constexpr size_t kMaxNameBytes = 16;

/// A set of operations has one bit for each.
using Set = uint64_t;
constexpr Set bit(size_t index) {
  return Set{1} << index;
}

enum class Style : uint8_t { call, letter, compact, assignment };

struct OperationPhrase {
  bool is_write = false;
  Style style = Style::call;  ///< "write(x,1)", "W(x)1", "Wx1" or "x := 1".
  std::string variable = {};  ///< Empty for the unnamed register.
  std::string value = {};     ///< Empty if it is missing.
  std::string process = {};   ///< "1" in "W1(x)a", and "P1" in "P1.write(x,1)".
  bool is_append = false;     ///< A write that adds its value to the end of the variable's.
};

/// Times are counted in millionths.
inline constexpr uint64_t kTimeUnit = 1'000'000;

/// The end of a write that timed out, which is typed "?".
inline constexpr uint64_t kUnknownEnd = UINT64_MAX;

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
  /// It may take effect at any time after its start, or never. That is the same as ending after all others.
  bool has_timed_out = false;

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
  bool is_table = false;  ///< It was typed with a column for each process.
  std::string warning = {};
  std::vector<notation::SkippedText> skipped = {};
  std::vector<notation::Doubt> doubts = {};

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

/// Translates `text` into the plain notation, and parses that.
Result<History> read_history(std::string_view text);
/// Reads the plain notation, and nothing else. The operations stay in the order of the text.
Result<History> parse_plain_history(std::span<const std::string> lines);
/// Reads "2" or "2.5" in millionths.
std::optional<uint64_t> parse_time(std::string_view text);

/// Returns Solution::plain.
std::vector<std::string> plain_lines(const History& history);
Diagram draw_history(const History& history);

/// Returns the position of `name`, which it appends if it is new.
uint32_t intern(std::vector<std::string>& names, const std::string& name);

}  // namespace paxoscope::solve::history
