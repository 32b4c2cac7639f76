#include "view/assignments.h"

#include <algorithm>
#include <iterator>

#include "base/ascii.h"
#include "base/words.h"

namespace paxoscope {

namespace {

constexpr std::string_view kMutatingVerbs[] = {"add",     "append",  "clear",   "copy",    "delete",
                                               "discard", "drop",    "install", "load",    "move",
                                               "remove",  "replace", "reset",   "truncate"};
/// A statement that begins with one of these has its effect after a colon.
constexpr std::string_view kGuardWords[] = {"after", "else", "for",       "if",   "on",
                                            "once",  "when", "procedure", "while"};

template <class Words>
bool begins_with_any(const std::vector<std::string>& names, const Words& words) {
  return !names.empty() && std::find(std::begin(words), std::end(words), names.front()) != std::end(words);
}

bool is_name_character(char c) {
  return is_ascii_letter(c) || c == '-';
}

/// Returns the words of `text`, without subscripts and member names: "e.ballot, log[i]" gives "e" and "log".
std::vector<std::string> names_in_code(std::string_view text) {
  std::vector<std::string> names;
  int brackets = 0;
  for (size_t at = 0; at < text.size();) {
    size_t end = at;
    while (end < text.size() && is_name_character(text[end])) ++end;
    if (end == at) {
      brackets += static_cast<int>(text[at] == '[') - static_cast<int>(text[at] == ']');
      ++at;
      continue;
    }
    if (brackets == 0 && (at == 0 || text[at - 1] != '.')) names.emplace_back(text.substr(at, end - at));
    at = end;
  }
  return names;
}

/// Joins a statement with its continuation lines. One that is not indented further starts a new clause.
std::string whole_statement(const PseudoCode& code, CodePosition position) {
  const std::vector<CodeLine>& lines = code.handlers[position.handler].lines;
  const CodeLine& first = lines[position.line];
  std::string text = first.text;
  for (size_t i = position.line + 1; i < lines.size() && lines[i].kind == CodeLineKind::continuation; ++i) {
    text += lines[i].indent > first.indent ? " " : ";";
    text += lines[i].text;
  }
  return text;
}

void add_targets_of_clause(std::string_view clause, std::vector<std::string>& written) {
  const size_t arrow = clause.rfind("←");
  const std::vector<std::string> names = names_in_code(clause.substr(0, arrow));
  if (std::find(names.begin(), names.end(), "become") != names.end()) written.emplace_back("role");
  if (arrow == std::string_view::npos && !begins_with_any(names, kMutatingVerbs)) return;
  for (const std::string& name : names) {
    if (name == "state")
      written.insert(written.end(), {"role", "phase"});
    else
      written.push_back(name);
  }
}

}  // namespace

std::vector<std::string> variables_written(const PseudoCode& code, const ExecutedLine& line) {
  std::vector<std::string> written;
  if (line.disabled || !line.condition.value_or(true)) return written;
  const std::string statement = whole_statement(code, line.position);
  std::string_view effect = statement;
  if (begins_with_any(names_in_code(effect), kGuardWords))
    effect.remove_prefix(std::min(effect.find(':'), effect.size()));
  while (!effect.empty()) add_targets_of_clause(take_until(effect, ';'), written);
  return written;
}

const ExecutedLine* find_assignment(const PseudoCode& code, const std::vector<ExecutedLine>& lines,
                                    ServerId server, std::string_view variable) {
  const std::string_view name = variable.substr(0, variable.find('['));
  if (name.empty()) return nullptr;
  for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
    if (line->server != server) continue;
    const std::vector<std::string> written = variables_written(code, *line);
    if (std::find(written.begin(), written.end(), name) != written.end()) return &*line;
  }
  return nullptr;
}

std::string_view rule_of_line(const PseudoCode& code, const ExecutedLine& line) {
  const CodeLine& own = code.at(line.position);
  if (!own.rule.empty() || !(own.id.ends_with(".then") || own.id.ends_with(".else"))) return own.rule;
  const CodeLine* condition = code.find(std::string_view(own.id).substr(0, own.id.rfind('.')));
  return condition == nullptr ? std::string_view() : condition->rule;
}

}  // namespace paxoscope
