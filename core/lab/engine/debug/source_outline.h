// A rough reading of C++ source: its statements, and the functions that contain them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace paxoscope {

/// A statement, or the head of a block, without its comments.
struct SourceStatement {
  std::string file;
  int line = 0, last_line = 0;
  size_t indent = 0;
  std::string text = {};  ///< On one line.
};

/// Relies on clang-format's line breaks and indentation, and is no parser. Code that is formatted otherwise
/// is misread, but harmlessly.
class SourceOutline {
 public:
  using Statements = std::vector<const SourceStatement*>;

  /// Invalidates all earlier pointers to statements.
  void add_file(const std::string& file, std::string_view text);

  [[nodiscard]] const std::vector<SourceStatement>& statements() const { return statements_; }
  /// Each of these two returns null if there is no such statement.
  [[nodiscard]] const SourceStatement* at(std::string_view file, int line) const;
  [[nodiscard]] const SourceStatement* parent(const SourceStatement& statement) const;
  /// Returns the function that contains `statement`, beginning with its head.
  [[nodiscard]] Statements function_around(const SourceStatement& statement) const;
  /// Returns all functions of this name, one after the other.
  [[nodiscard]] Statements functions_named(std::string_view name) const;
  /// Returns the names of a struct's data members, in order.
  [[nodiscard]] std::vector<std::string> fields_of(std::string_view type) const;

 private:
  [[nodiscard]] Statements block(const SourceStatement& head) const;

  std::vector<SourceStatement> statements_;
};

/// Returns the identifiers in `text`. A qualified name, such as "Phase::accept", is one.
std::vector<std::string_view> identifiers_in(std::string_view text);
/// Returns the comma-separated parts between the bracket at `open` and its partner.
std::vector<std::string_view> arguments_at(std::string_view text, size_t open);

}  // namespace paxoscope
