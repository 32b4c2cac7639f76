// Reads enough of Go's syntax to find a file's imports and top-level declarations. It accepts any text, since
// reporting syntax errors is the compiler's job.
#pragma once

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::testing {

/// An identifier, a number, a literal with its quotes, or one other character. Comments are left out.
struct GoToken {
  std::string text = {};
  size_t offset = 0;
  bool starts_line = false;
};

struct GoImport {
  std::string alias = {};  ///< Empty if there is none.
  std::string path = {};

  [[nodiscard]] std::string_view last_element() const {
    return std::string_view(path).substr(path.rfind('/') + 1);
  }
};

struct GoDeclaration {
  std::string keyword = {};             ///< "func", "type", "var" or "const".
  std::vector<std::string> names = {};  ///< Several for a group.
  std::string receiver = {};            ///< For a method, its type's name.
  std::vector<GoToken> tokens = {};
  size_t name_token = 0;  ///< For a function, the position of its name in `tokens`.

  /// For a function, returns the name of each parameter, or its type if it has none.
  [[nodiscard]] std::vector<std::string> parameters() const;
  /// For a function, returns the position of the token after its parameter list.
  [[nodiscard]] size_t results_token() const;
  /// For a function, returns the tokens from its opening brace.
  [[nodiscard]] std::span<const GoToken> body() const;
  [[nodiscard]] bool declares(std::string_view name) const;
};

struct GoFile {
  std::filesystem::path path = {};
  std::string text = {};
  std::string package = {};
  std::vector<GoImport> imports = {};
  std::vector<GoDeclaration> declarations = {};

  [[nodiscard]] bool mentions(std::string_view identifier) const;
  [[nodiscard]] const GoImport* import_ending_in(std::string_view last_element) const;
  /// Returns the declaration of a name that is not a method, or null.
  [[nodiscard]] const GoDeclaration* find(std::string_view name) const;
};

/// Returns the files that `go build` would compile in `directory`, in the order of their names.
std::vector<GoFile> read_go_package(const std::filesystem::path& directory);

/// The offsets of a `for` statement in its file.
struct GoLoop {
  size_t start = 0;  ///< Before its label, if `break` or `continue` uses that.
  size_t body = 0;   ///< After its opening brace.
};

/// Returns the loops that may wait for something. It leaves out ranges, loops that count to a bound, and
/// those whose header may contain a brace.
std::vector<GoLoop> open_ended_loops(std::string_view text);

bool has_go_token(std::span<const GoToken> tokens, std::string_view text);

std::optional<std::string> read_source_file(const std::filesystem::path& path);

/// Returns the lines of `text`, without their line breaks.
std::vector<std::string_view> text_lines(std::string_view text);

inline bool has_text(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

}  // namespace paxoscope::testing
