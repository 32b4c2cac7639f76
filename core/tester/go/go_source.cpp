#include "go/go_source.h"

#include <algorithm>
#include <fstream>
#include <sstream>

#include "base/ascii.h"
#include "base/decode_text.h"
#include "base/words.h"

namespace paxoscope::testing {
namespace {

bool is_go_word_character(char character) {
  return is_ascii_alphanumeric(character) || character == '_' || static_cast<uint8_t>(character) >= 0x80;
}

/// Returns the offset after the comment or the token that starts at `start`.
size_t go_token_end(std::string_view text, size_t start) {
  const auto after = [&](std::string_view closing, size_t from) {
    const size_t found = text.find(closing, from);
    return found == std::string_view::npos ? text.size() : found + closing.size();
  };
  const char first = text[start];
  if (text.substr(start, 2) == "//") return std::min(text.find('\n', start), text.size());
  if (text.substr(start, 2) == "/*") return after("*/", start + 2);
  if (first == '`') return after("`", start + 1);
  size_t end = start + 1;
  if (first == '"' || first == '\'') {
    while (end < text.size() && text[end] != first && text[end] != '\n') end += text[end] == '\\' ? 2 : 1;
    return std::min(end + 1, text.size());
  }
  while (is_go_word_character(first) && end < text.size() && is_go_word_character(text[end])) ++end;
  return end;
}

std::vector<GoToken> go_tokens(std::string_view text) {
  std::vector<GoToken> tokens;
  bool starts_line = true;
  text = without_byte_order_mark(text);
  for (size_t start = 0; start < text.size();) {
    const size_t end = go_token_end(text, start);
    const std::string_view token = text.substr(start, end - start);
    if (token == "\n" || token == ";") {
      starts_line = true;
    } else if (!token.starts_with("//") && !token.starts_with("/*") && token != " " && token != "\t" &&
               token != "\r") {
      tokens.push_back({std::string(token), start, starts_line});
      starts_line = false;
    }
    start = end;
  }
  return tokens;
}

int nesting_change(const GoToken& token) {
  if (token.text == "(" || token.text == "[" || token.text == "{") return 1;
  return token.text == ")" || token.text == "]" || token.text == "}" ? -1 : 0;
}

/// Returns the position after the bracket that closes the one at `opening`.
size_t after_brackets(std::span<const GoToken> tokens, size_t opening) {
  int depth = 0;
  for (size_t i = opening; i < tokens.size(); ++i)
    if ((depth += nesting_change(tokens[i])) <= 0) return i + 1;
  return tokens.size();
}

void add_go_imports(std::span<const GoToken> tokens, std::vector<GoImport>& imports) {
  std::string alias;
  for (const GoToken& token : tokens.subspan(1)) {
    if (token.text.size() >= 2 && (token.text.front() == '"' || token.text.front() == '`')) {
      imports.push_back({alias, token.text.substr(1, token.text.size() - 2)});
      alias.clear();
    } else if (nesting_change(token) == 0) {
      alias = token.text;
    }
  }
}

GoDeclaration parse_go_declaration(std::span<const GoToken> tokens) {
  GoDeclaration declaration{
      .keyword = tokens[0].text, .tokens = {tokens.begin(), tokens.end()}, .name_token = 1};
  const bool parenthesis = tokens[1].text == "(";
  if (declaration.keyword == "func") {
    if (parenthesis) {
      declaration.name_token = std::min(after_brackets(tokens, 1), tokens.size() - 1);
      declaration.receiver = tokens[std::max<size_t>(declaration.name_token, 2) - 2].text;
    }
    declaration.names = {tokens[declaration.name_token].text};
    return declaration;
  }
  int depth = 0;
  for (size_t i = 1; i < tokens.size(); depth += nesting_change(tokens[i++])) {
    const bool starts_item = parenthesis ? depth == 1 && (tokens[i].starts_line || i == 2) : i == 1;
    const bool continues_list =
        i > 2 && tokens[i - 1].text == "," && declaration.declares(tokens[i - 2].text);
    if ((starts_item || continues_list) && is_go_word_character(tokens[i].text[0]))
      declaration.names.push_back(tokens[i].text);
  }
  return declaration;
}

GoFile parse_go_file(std::filesystem::path path, std::string text) {
  const std::vector<GoToken> tokens = go_tokens(text);
  GoFile file{.path = std::move(path), .text = std::move(text)};
  std::vector<size_t> starts;
  int depth = 0;
  for (size_t i = 0; i < tokens.size(); ++i) {
    const std::string& word = tokens[i].text;
    const bool keyword = word == "package" || word == "import" || word == "func" || word == "type" ||
                         word == "var" || word == "const";
    // After a missing brace, a function at the left margin still starts a declaration.
    const bool at_margin = word == "func" && tokens[i].offset > 0 && file.text[tokens[i].offset - 1] == '\n';
    if (keyword && tokens[i].starts_line && (depth <= 0 || at_margin)) {
      starts.push_back(i);
      depth = 0;
    }
    depth += nesting_change(tokens[i]);
  }
  starts.push_back(tokens.size());
  for (size_t i = 0; i + 1 < starts.size(); ++i) {
    const auto part = std::span(tokens).subspan(starts[i], starts[i + 1] - starts[i]);
    if (part.size() < 2) continue;
    if (part[0].text == "package")
      file.package = part[1].text;
    else if (part[0].text == "import")
      add_go_imports(part, file.imports);
    else
      file.declarations.push_back(parse_go_declaration(part));
  }
  return file;
}

/// Recognizes `for …; i < …; i++` and `for …; i > …; i--`.
bool counts_to_bound(std::span<const GoToken> header) {
  if (header.size() < 4 || has_go_token(header, "|")) return false;
  const std::string &counter = header[header.size() - 3].text, &step = header.back().text;
  const auto compares = [&](const GoToken& left, const GoToken& sign) {
    return left.text == counter && sign.text == (step == "+" ? "<" : ">");
  };
  return (step == "+" || step == "-") && std::ranges::adjacent_find(header, compares) != header.end();
}

bool is_loop_label(std::span<const GoToken> tokens, const std::string& name) {
  const auto uses_it = [&](const GoToken& jump, const GoToken& label) {
    return (jump.text == "break" || jump.text == "continue") && label.text == name && !label.starts_line;
  };
  return std::ranges::adjacent_find(tokens, uses_it) != tokens.end();
}

}  // namespace

size_t GoDeclaration::results_token() const {
  return after_brackets(tokens, name_token + 1);
}

std::vector<std::string> GoDeclaration::parameters() const {
  std::vector<std::string> found;
  int depth = 0;
  for (size_t i = name_token + 1, end = results_token(); i + 2 < end; ++i) {
    depth += nesting_change(tokens[i]);
    if (i == name_token + 1 || (depth == 1 && tokens[i].text == ",")) found.push_back(tokens[i + 1].text);
  }
  return found;
}

std::span<const GoToken> GoDeclaration::body() const {
  size_t i = results_token();
  // The braces of `interface{}` in a result do not open the body.
  while (i < tokens.size() &&
         (tokens[i].text != "{" || tokens[i - 1].text == "interface" || tokens[i - 1].text == "struct"))
    ++i;
  return std::span(tokens).subspan(i);
}

bool GoDeclaration::declares(std::string_view name) const {
  return std::find(names.begin(), names.end(), name) != names.end();
}

bool GoFile::mentions(std::string_view identifier) const {
  return std::any_of(declarations.begin(), declarations.end(), [&](const GoDeclaration& declaration) {
    return has_go_token(declaration.tokens, identifier);
  });
}

const GoImport* GoFile::import_ending_in(std::string_view last_element) const {
  for (const GoImport& import : imports)
    if (import.last_element() == last_element) return &import;
  return nullptr;
}

const GoDeclaration* GoFile::find(std::string_view name) const {
  for (const GoDeclaration& declaration : declarations)
    if (declaration.receiver.empty() && declaration.declares(name)) return &declaration;
  return nullptr;
}

std::vector<GoFile> read_go_package(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (name.ends_with(".go") && !name.ends_with("_test.go") && name[0] != '.' && name[0] != '_')
      paths.push_back(entry->path());
  }
  std::sort(paths.begin(), paths.end());
  std::vector<GoFile> files;
  for (const std::filesystem::path& path : paths) {
    std::optional<std::string> text = read_source_file(path);
    if (text && !has_text(*text, "//go:build ignore") && !has_text(*text, "// +build ignore"))
      files.push_back(parse_go_file(path, std::move(*text)));
  }
  return files;
}

std::vector<GoLoop> open_ended_loops(std::string_view text) {
  const std::vector<GoToken> tokens = go_tokens(text);
  const auto excludes_loop = [&](size_t i) {
    const std::string& word = tokens[i].text;
    const bool is_element_type =
        tokens[i - 1].text == "]" && !tokens[i].starts_line && (word == "*" || is_go_word_character(word[0]));
    return word == "range" || word == "func" || word == "struct" || word == "interface" || is_element_type;
  };
  std::vector<GoLoop> loops;
  for (size_t start = 0; start < tokens.size(); ++start) {
    if (tokens[start].text != "for") continue;
    size_t end = start + 1;
    while (end < tokens.size() && tokens[end].text != "{" && !excludes_loop(end))
      end = after_brackets(tokens, end);
    if (end == tokens.size() || tokens[end].text != "{") continue;
    if (counts_to_bound(std::span(tokens).subspan(start, end - start))) continue;
    const bool has_label =
        start >= 3 && tokens[start - 1].text == ":" &&
        (tokens[start - 2].starts_line || tokens[start - 3].text == "{" || tokens[start - 3].text == ":") &&
        is_loop_label(tokens, tokens[start - 2].text);
    loops.push_back({tokens[has_label ? start - 2 : start].offset, tokens[end].offset + 1});
  }
  return loops;
}

bool has_go_token(std::span<const GoToken> tokens, std::string_view text) {
  return std::any_of(tokens.begin(), tokens.end(), [&](const GoToken& token) { return token.text == text; });
}

std::optional<std::string> read_source_file(const std::filesystem::path& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
  const std::ifstream file(path, std::ios::binary);
  if (!file) return std::nullopt;
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

std::vector<std::string_view> text_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    std::string_view& line = lines.emplace_back(take_until(text, '\n'));
    if (line.ends_with('\r')) line.remove_suffix(1);
  }
  return lines;
}

}  // namespace paxoscope::testing
