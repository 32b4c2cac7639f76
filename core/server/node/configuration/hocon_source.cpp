#include "node/configuration/hocon_source.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <utility>

#include "base/decode_text.h"
#include "base/text.h"
#include "node/configuration/hocon.h"
#include "node/configuration/hocon_include.h"
#include "node/configuration/settings.h"

namespace paxoscope::native {

namespace {

// The parser recurses for every level of nesting and for every substitution in a chain.
constexpr size_t kMaxNesting = 16;
constexpr size_t kMaxIncludeDepth = 16;
constexpr size_t kMaxSubstitutions = 256;
// Merging repeated fields takes more than linear time.
constexpr size_t kMaxFields = 500;
// A value with n substitutions can be n times as large as the values that it refers to.
constexpr size_t kMaxGrowth = 1024;

/// HOCON treats the byte order mark and Unicode spaces as whitespace, but cpp-hocon does not.
/// Returns the length of such a character at the start of `text`, or 0.
size_t unicode_space_length(std::string_view text) {
  for (const std::string_view space :
       {"\uFEFF", "\u00A0", "\u1680", "\u2000", "\u2001", "\u2002", "\u2003", "\u2004", "\u2005", "\u2006",
        "\u2007", "\u2008", "\u2009", "\u200A", "\u2028", "\u2029", "\u202F", "\u205F", "\u3000"})
    if (text.starts_with(space)) return space.size();
  return 0;
}

/// The length of the quoted or triple-quoted string at the start of `text`.
size_t quoted_length(std::string_view text) {
  constexpr std::string_view kTriple = R"(""")";
  if (text.starts_with(kTriple))
    return std::min(text.find_first_not_of('"', text.find(kTriple, 3)), text.size());
  size_t end = 1;
  while (end < text.size() && text[end] != '"' && text[end] != '\n') end += text[end] == '\\' ? 2 : 1;
  return std::min(end + 1, text.size());
}

/// A key or path without its quotes and spaces, so that different spellings compare equal.
std::string bare_path(std::string_view path) {
  std::string bare(path);
  std::erase_if(bare, [](char c) { return c == '"' || c == ' ' || c == '\t'; });
  return bare;
}

std::string first_key(const std::string& path) {
  return path.substr(0, path.find('.'));
}

/// What all files of one document share.
struct Expansion {
  struct Substitution {
    size_t offset = 0;  ///< Where its path starts in the expanded text.
    std::string path;
    std::string prefix;  ///< The path of the object into which its file is included, with a final dot.
  };

  HoconSource source;
  std::vector<std::string> open_files;  ///< The chain of includes that is being expanded, outermost first.
  std::set<std::string> defined_paths;
  std::vector<Substitution> substitutions;
  size_t bytes_read = 0;
  size_t fields = 0;
  size_t growth = 1;
};

/// Copies one file to the expanded text. It follows the syntax only as far as needed to tell keys from
/// values, strings and comments; the parser checks the rest.
class FileExpander {
 public:
  /// `prefix` is the path of the object that receives this file's fields, with a final dot unless it is
  /// empty.
  FileExpander(Expansion& expansion, std::string_view text, std::string path, const std::string& prefix)
      : expansion_(expansion), text_(text), rest_(text), path_(std::move(path)), scopes_{{'\0', prefix}} {}

  Result<void> expand() {
    expansion_.bytes_read += rest_.size();
    if (expansion_.bytes_read > kMaxConfigBytes)
      return setting_error(path_, 0, "the configuration is larger than the limit of 64 KiB");
    const auto decoded = decode_text(text_);
    if (!decoded) return setting_error(path_, decoded.error().line, decoded.error().text);
    text_ = rest_ = *decoded;
    if (text_.find('\r') != std::string_view::npos && text_.find('\n') == std::string_view::npos)
      return setting_error(path_, 0,
                           "the lines end with CR alone; save the file with LF or CRLF line endings");
    expansion_.open_files.push_back(path_);
    start_line();
    while (!rest_.empty())
      if (Result<void> done = next_token(); !done) return done;
    if (scopes_.size() == 1 && !in_key_ && !has_value_)
      return setting_error(path_, key_line_, quote(key_) + " has no value");
    if (is_included() && scopes_.size() > 1) return error("a bracket is not closed at the end of the file");
    expansion_.open_files.pop_back();
    return {};
  }

 private:
  struct Scope {
    char bracket = '\0';  ///< '{', '[', or '\0' for the file itself.
    std::string prefix;
    bool hidden = false;  ///< The root braces of an included file, which are left out.
  };

  std::string& output() { return expansion_.source.text; }
  bool is_included() const { return expansion_.open_files.size() > 1; }
  bool in_array() const { return scopes_.back().bracket == '['; }
  tl::unexpected<Error> error(const std::string& text) const { return setting_error(path_, line_, text); }

  void start_line() {
    if (!expansion_.source.lines.empty()) output() += '\n';
    expansion_.source.lines.push_back({path_, line_});
  }

  void copy(size_t length) {
    for (const char c : rest_.substr(0, length)) {
      if (c != '\n') {
        output() += c;
        continue;
      }
      ++line_;
      start_line();
    }
    skip(length);
  }

  void skip(size_t length) { rest_.remove_prefix(std::min(length, rest_.size())); }

  Result<void> next_token() {
    if (skip_blank()) return {};
    const char c = rest_.front();
    const bool is_first = !std::exchange(has_tokens_, true);
    // The included fields are followed by a line break, and may end with a comma of their own.
    if (std::exchange(after_include_, false) && c == ',') {
      skip(1);
      return {};
    }
    if (c == '{' || c == '[') return open_scope(c, is_first);
    if (c == '}' || c == ']') return close_scope();
    if (rest_.starts_with("${")) return substitution();
    if (in_key_ && key_.empty() && starts_with_include(rest_)) return include();
    const size_t length = c == '"' ? quoted_length(rest_) : 1;
    if (c == ',') {
      end_field();
    } else if (in_key_ && (c == ':' || c == '=' || c == '+')) {
      if (Result<void> ended = end_key(); !ended) return ended;
    } else if (in_key_) {
      key_ += rest_.substr(0, length);
    } else if (const std::string_view address = unquoted_address(); !address.empty()) {
      return error(concat("the value ", quote(address),
                          " needs double quotes, because HOCON does not allow ':' in an unquoted string"));
    } else if (c != '=') {
      has_value_ = true;
    }
    const std::string_view token = rest_.substr(0, length);
    if (c != '"' || token.starts_with(R"(""")")) {
      copy(length);
      return {};
    }
    if (length < 2 || !token.ends_with('"') || token.find('\n') != std::string_view::npos)
      return error("a string is missing its closing quote");
    output() += parseable_string(token);
    skip(length);
    return {};
  }

  /// Returns the word around the next character if that is the colon of an address, such as 127.0.0.1:7001.
  std::string_view unquoted_address() const {
    if (rest_.front() != ':') return {};
    const size_t colon = text_.size() - rest_.size();
    const size_t first = std::max(text_.find_last_of(" \t\n,", colon) + 1, value_start_);
    std::string_view word = text_.substr(first, text_.find_first_of(" \t\r\n,}#", colon) - first);
    // The brackets belong to a list, unless they enclose an IPv6 address.
    if (word.starts_with('[') && word.find("]:") == std::string_view::npos) word.remove_prefix(1);
    if (word.ends_with(']')) word.remove_suffix(1);
    return word.ends_with(':') ? std::string_view() : word;
  }

  /// Passes over one whitespace character or comment. Returns false if a token comes next.
  bool skip_blank() {
    const char c = rest_.front();
    if (c == '#' || rest_.starts_with("//")) {
      skip(rest_.find('\n'));
    } else if (const size_t length = unicode_space_length(rest_); length != 0) {
      output() += ' ';
      skip(length);
    } else if (c == ' ' || (c >= '\t' && c <= '\r')) {
      if (c == '\n' && has_value_) end_field();
      copy(1);
    } else {
      return false;
    }
    return true;
  }

  void end_field() {
    if (in_array()) return;
    in_key_ = true;
    has_value_ = false;
    key_.clear();
    if (scopes_.back().prefix == scopes_.front().prefix) field_substitutions_ = 0;
  }

  Result<void> end_key() {
    in_key_ = false;
    key_line_ = line_;
    value_start_ = text_.size() - rest_.size() + 1;
    if (++expansion_.fields > kMaxFields) return error("the configuration has more than 500 fields");
    const std::string path = scopes_.back().prefix + bare_path(key_);
    if (static_cast<size_t>(std::count(path.begin(), path.end(), '.')) > kMaxNesting)
      return error("keys are nested more than 16 levels deep");
    for (size_t dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1))
      expansion_.defined_paths.insert(path.substr(0, dot));
    expansion_.defined_paths.insert(path);
    return {};
  }

  Result<void> open_scope(char bracket, bool is_root) {
    if (is_root && bracket == '[') return error("the file must contain an object, not an array");
    if (scopes_.size() > kMaxNesting) return error("brackets are nested more than 16 levels deep");
    if (in_key_ && !is_root)
      if (Result<void> ended = end_key(); !ended) return ended;
    Scope scope{bracket, scopes_.back().prefix, is_root && is_included()};
    if (!is_root) scope.prefix += bare_path(key_) + ".";
    scope.hidden ? skip(1) : copy(1);
    scopes_.push_back(std::move(scope));
    in_key_ = bracket == '{';
    has_value_ = false;
    key_.clear();
    return {};
  }

  Result<void> close_scope() {
    if (scopes_.size() == 1) return error("a closing bracket has no matching opening bracket");
    scopes_.back().hidden&& rest_.front() == '}' ? skip(1) : copy(1);
    scopes_.pop_back();
    in_key_ = false;
    has_value_ = true;
    return {};
  }

  Result<void> substitution() {
    copy(rest_.starts_with("${?") ? 3 : 2);
    const size_t end = rest_.find_first_of("}\n");
    if (end == std::string_view::npos || rest_[end] != '}')
      return error("a substitution is missing its closing '}'");
    const std::string path = bare_path(rest_.substr(0, end));
    expansion_.substitutions.push_back({output().size(), path, scopes_.front().prefix});
    if (++field_substitutions_ > 1)
      expansion_.growth = expansion_.growth / (field_substitutions_ - 1) * field_substitutions_;
    if (expansion_.substitutions.size() > kMaxSubstitutions || expansion_.growth > kMaxGrowth)
      return error("the configuration uses too many substitutions");
    has_value_ = true;
    copy(end + 1);
    return {};
  }

  Result<void> include() {
    const Result<HoconInclude> statement = parse_include(rest_);
    if (!statement) return error(statement.error().text);
    const auto files = find_included_files(*statement, path_);
    if (!files) return error(files.error().text);
    for (const std::string& file : *files)
      if (Result<void> done = include_file(file); !done) return done;
    const std::string_view written = rest_.substr(0, statement->length);
    line_ += static_cast<uint32_t>(std::count(written.begin(), written.end(), '\n'));
    skip(written.size());
    start_line();
    after_include_ = true;
    return {};
  }

  Result<void> include_file(const std::string& file) {
    std::string chain;
    for (const std::string& open : expansion_.open_files) {
      std::error_code ignored;
      if (!chain.empty() || std::filesystem::equivalent(open, file, ignored)) chain += open + " -> ";
    }
    if (!chain.empty()) return error("include cycle: " + chain + file);
    if (expansion_.open_files.size() > kMaxIncludeDepth)
      return error("includes are nested more than 16 levels deep");
    const Result<std::string> text = read_config_file(file);
    if (!text) return error(text.error().text);
    const size_t start = output().size();
    const size_t first_line = expansion_.source.lines.size() - 1;
    if (Result<void> done = FileExpander(expansion_, *text, file, scopes_.back().prefix).expand(); !done)
      return done;
    expansion_.source.included.push_back({file, output().substr(start), first_line});
    return {};
  }

  Expansion& expansion_;
  std::string_view text_;
  std::string_view rest_;
  size_t value_start_ = 0;  ///< The offset in `text_` after the latest key and its separator.
  std::string path_;
  std::vector<Scope> scopes_;
  uint32_t line_ = 1;
  uint32_t key_line_ = 1;
  std::string key_;  ///< The key of the current field, as far as it has been read.
  bool in_key_ = true;
  bool has_value_ = false;
  bool has_tokens_ = false;
  bool after_include_ = false;
  size_t field_substitutions_ = 0;
};

}  // namespace

Result<HoconSource> expand_hocon(const std::string& text, const std::string& path) {
  Expansion expansion;
  if (Result<void> done = FileExpander(expansion, text, path, "").expand(); !done)
    return fail(done.error().text);
  // A substitution in an included file refers to that file's own fields first, and to the root otherwise.
  // Going backwards keeps the remaining offsets valid.
  for (auto it = expansion.substitutions.rbegin(); it != expansion.substitutions.rend(); ++it) {
    const bool is_local = expansion.defined_paths.contains(it->prefix + it->path);
    if (is_local) expansion.source.text.insert(it->offset, it->prefix);
    expansion.source.substituted.insert(first_key(is_local ? it->prefix + it->path : it->path));
  }
  return std::move(expansion.source);
}

}  // namespace paxoscope::native
