#include "engine/debug/source_outline.h"

#include <algorithm>
#include <cctype>

#include "base/words.h"

namespace paxoscope {
namespace {

bool is_identifier_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

bool ends_statement(std::string_view text) {
  const bool is_label = text.starts_with("case ") || text.find(' ') == std::string_view::npos;
  return text.ends_with(';') || text.ends_with(" {") || text == "{" || text.ends_with('}') ||
         (is_label && text.ends_with(':'));
}

/// Returns the unqualified name of the function that `statement` defines, or nothing.
std::string_view defined_function(const SourceStatement& statement) {
  const std::string_view text = statement.text, head = text.substr(0, text.find('('));
  if (head.size() == text.size() || head.empty() || text.ends_with(';')) return {};
  // A keyword is followed by a space, and a lambda's parameters follow a bracket.
  if (!is_identifier_character(head.back()) || head.find(' ') == std::string_view::npos ||
      head.find_first_of("=.") != std::string_view::npos || head.starts_with("return "))
    return {};
  return head.substr(head.find_last_of(" :&*") + 1);
}

}  // namespace

void SourceOutline::add_file(const std::string& file, std::string_view text) {
  bool continues = false;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = take_until(text, '\n'), code = trim_spaces(line.substr(0, line.find("//")));
    if (code.empty() || code.starts_with('#')) continue;
    if (!continues) statements_.push_back({file, number, number, line.find_first_not_of(' ')});
    SourceStatement& statement = statements_.back();
    if (continues) statement.text += ' ';
    statement.text += code;
    statement.last_line = number;
    continues = !ends_statement(statement.text);
  }
}

const SourceStatement* SourceOutline::at(std::string_view file, int line) const {
  for (const SourceStatement& statement : statements_)
    if (statement.line <= line && line <= statement.last_line && statement.file == file) return &statement;
  return nullptr;
}

const SourceStatement* SourceOutline::parent(const SourceStatement& statement) const {
  for (const SourceStatement* earlier = &statement; earlier != statements_.data();)
    if ((--earlier)->indent < statement.indent) return earlier;
  return nullptr;
}

SourceOutline::Statements SourceOutline::block(const SourceStatement& head) const {
  Statements all = {&head};
  for (const SourceStatement* next = &head; next != &statements_.back() && (++next)->indent > head.indent;)
    all.push_back(next);
  return all;
}

SourceOutline::Statements SourceOutline::function_around(const SourceStatement& statement) const {
  const SourceStatement* head = &statement;
  while (head != nullptr && defined_function(*head).empty()) head = parent(*head);
  return head != nullptr ? block(*head) : Statements{&statement};
}

SourceOutline::Statements SourceOutline::functions_named(std::string_view name) const {
  Statements all;
  for (const SourceStatement& statement : statements_)
    if (statement.text.find(name) != std::string::npos && defined_function(statement) == name)
      for (const SourceStatement* part : block(statement)) all.push_back(part);
  return all;
}

std::vector<std::string> SourceOutline::fields_of(std::string_view type) const {
  const std::string head = "struct " + std::string(type) + " {";
  std::vector<std::string> fields;
  for (const SourceStatement& statement : statements_) {
    if (!statement.text.ends_with(head)) continue;
    for (const SourceStatement* member : block(statement)) {
      const std::string_view text = member->text;
      if (parent(*member) != &statement || !text.ends_with(';') || text.starts_with("enum ")) continue;
      const std::vector<std::string_view> words = identifiers_in(text.substr(0, text.find('=')));
      if (!words.empty()) fields.emplace_back(words.back());
    }
    break;
  }
  return fields;
}

std::vector<std::string_view> identifiers_in(std::string_view text) {
  std::vector<std::string_view> words;
  for (size_t begin = 0; begin < text.size();) {
    size_t end = begin;
    while (end < text.size() && is_identifier_character(text[end]))
      if (text.substr(++end, 2) == "::") end += 2;
    if (end > begin && std::isdigit(static_cast<unsigned char>(text[begin])) == 0)
      words.push_back(text.substr(begin, end - begin));
    begin = std::max(end, begin + 1);
  }
  return words;
}

std::vector<std::string_view> arguments_at(std::string_view text, size_t open) {
  std::vector<std::string_view> arguments;
  int depth = 0;
  for (size_t i = open, begin = open + 1; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') i = std::min(text.find('"', i + 1), text.size());
    if (c == '(' || c == '{' || c == '[') ++depth;
    if (c == ')' || c == '}' || c == ']') --depth;
    if (depth > 1 || (depth == 1 && c != ',')) continue;
    arguments.push_back(trim_spaces(text.substr(begin, i - begin)));
    begin = i + 1;
    if (depth <= 0) break;
  }
  return arguments;
}

}  // namespace paxoscope
