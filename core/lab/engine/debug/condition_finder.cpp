#include "engine/debug/condition_finder.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <optional>
#include <set>
#include <vector>

#include "base/text.h"

namespace paxoscope {
namespace {

using SourceStatements = SourceOutline::Statements;

bool has_part(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

bool has_identifier(std::string_view text, std::string_view word) {
  const std::vector<std::string_view> words = identifiers_in(text);
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// These two return what precedes or follows `word`, which must be a view into `text`.
std::string_view text_before(std::string_view text, std::string_view word) {
  return text.substr(0, static_cast<size_t>(word.data() - text.data()));
}
std::string_view text_after(std::string_view text, std::string_view word) {
  return text.substr(text_before(text, word).size() + word.size());
}

bool is_branching(const SourceStatement& statement) {
  const std::string& text = statement.text;
  return text.starts_with("if (") || text.starts_with("} else if (") || text.starts_with("else if (") ||
         text.starts_with("while (") || has_part(text, " ? ");
}

/// Returns the statement of `function` that gives the variable `name` its first value, or null.
const SourceStatement* definition_of(const SourceStatements& function, std::string_view name) {
  for (const SourceStatement* statement : function)
    for (const std::string_view word : identifiers_in(statement->text))
      if (const std::string_view after = text_after(statement->text, word);
          word == name && statement != function.front() &&
          text_before(statement->text, word).ends_with(' ') &&
          (after.starts_with(" = ") || after.starts_with('{')))
        return statement;
  return nullptr;
}

/// What an explainer's call of LineWriter::test(), guard() or step() says about a hook.
struct HookClues {
  std::string_view rule_switch = {};  ///< "Switch::R1_once", if it has one.
  std::string condition = {};  ///< Its expression, followed by the definitions of its Boolean variables.
};

/// Reads the call that has an argument at `position`. It may be one of a helper that passes its arguments on.
std::optional<HookClues> read_hook_call(std::string_view text, size_t position) {
  size_t open = position;
  for (int depth = 1; depth > 0;) {
    if (open-- == 0 || text[open] == '{') return std::nullopt;
    depth += text[open] == ')' ? 1 : text[open] == '(' ? -1 : 0;
  }
  const std::string_view callee = text.substr(0, open);
  if (callee.ends_with(".run")) return std::nullopt;
  HookClues clues;
  for (const std::string_view argument : arguments_at(text, open)) {
    if (text_before(text, argument).size() <= position) continue;
    if (argument.starts_with("Switch::"))
      clues.rule_switch = argument;
    else if (clues.condition.empty() && !callee.ends_with(".step") && !argument.starts_with('"'))
      clues.condition = argument;
  }
  return clues;
}

std::optional<HookClues> find_hook_clues(const SourceOutline& explainer, std::string_view hook,
                                         std::string_view report_type) {
  // A report that serves several handlers takes "vote.stale" from a table, as `ids.stale`.
  const std::string literal = concat("\"", hook, "\""),
                    member = concat("(ids.", hook.substr(hook.rfind('.') + 1), ",");
  std::optional<HookClues> found;
  for (const SourceStatement& statement : explainer.statements()) {
    const std::string_view text = statement.text;
    const size_t position = std::min(text.find(literal), text.find(member));
    if (position == std::string_view::npos) continue;
    std::optional<HookClues> clues = read_hook_call(text, position + 1);
    if (!clues) continue;
    const SourceStatements function = explainer.function_around(statement);
    const std::string expression = clues->condition;
    for (const std::string_view word : identifiers_in(expression))
      if (const SourceStatement* definition = definition_of(function, word);
          definition != nullptr && definition->text.starts_with("const bool "))
        clues->condition += " " + definition->text;
    // Several reports may reach one line of pseudo-code.
    if (has_identifier(function.front()->text, report_type)) return clues;
    if (!found && has_part(text, literal)) found = clues;
  }
  return found;
}

/// The code that has led to one report: its handler, and the rules whose results it reports.
class ReportedDecision {
 public:
  ReportedDecision(const SourceOutline& protocol, const SourceStatement& report, size_t open)
      : protocol_(protocol),
        report_(report),
        handler_(protocol.function_around(report)),
        arguments_(arguments_at(report.text, open)) {
    for (const std::string_view argument : arguments_) {
      add_rules_called_in(argument);
      for (const std::string_view word : identifiers_in(argument))
        if (const SourceStatement* definition = definition_of(handler_, word))
          add_rules_called_in(definition->text);
    }
    for (const SourceStatement* statement : SourceStatements(rules_)) add_rules_called_in(statement->text);
  }

  /// For "outcome == Outcome::gap", returns the first condition under which a rule returns Outcome::gap. For
  /// "!=", it returns the last, which finally rules that out.
  [[nodiscard]] const SourceStatement* by_outcome(std::string_view condition) const {
    for (const std::string_view word : identifiers_in(condition)) {
      if (!has_part(word, "::") || (!is_compared(condition, word) && word != condition)) continue;
      const SourceStatement* found = nullptr;
      for (const SourceStatement* statement : rules_)
        for (const std::string_view other : identifiers_in(statement->text))
          if (other.ends_with(word) && !is_compared(statement->text, other) &&
              (found == nullptr || text_before(condition, word).ends_with("!= ")))
            found = statement;
      if (found != nullptr) return governing(*found);
    }
    return nullptr;
  }

  /// Returns the statement that asks whether the rule is enabled.
  [[nodiscard]] const SourceStatement* by_switch(std::string_view rule_switch) const {
    if (!has_part(rule_switch, "::")) return nullptr;
    for (const SourceStatements* scope : {&rules_, &handler_})
      for (const SourceStatement* statement : *scope)
        if (statement != &report_ && !statement->text.starts_with("PAXO_ASSERT") &&
            has_identifier(statement->text, rule_switch))
          return statement;
    const SourceStatement* only = nullptr;
    for (const SourceStatement& statement : protocol_.statements()) {
      if (!has_part(statement.text, concat("(", rule_switch, ")"))) continue;
      if (only != nullptr) return nullptr;
      only = &statement;
    }
    return only;
  }

  /// Returns the condition that has most in common with `condition`, whose `fields` stand for the arguments
  /// of the report.
  [[nodiscard]] const SourceStatement* by_values(std::string_view condition,
                                                 const std::vector<std::string>& fields) const {
    std::set<std::string_view> wanted;
    for (const std::string_view word : identifiers_in(condition)) {
      if (text_after(condition, word).starts_with('.')) continue;
      const auto field = static_cast<size_t>(std::find(fields.begin(), fields.end(), word) - fields.begin());
      // With another number of fields, the struct has been misread, or is another one of the same name.
      if (field == fields.size() || fields.size() != arguments_.size())
        add_value_names(condition, word, wanted);
      else
        for (const std::string_view part : identifiers_in(arguments_[field]))
          add_value_names(arguments_[field], part, wanted);
    }
    if (wanted.size() == 1)
      if (const SourceStatement* definition = boolean_named(*wanted.begin())) return definition;
    // A report of a constant is made only where the handler has decided already.
    if (wanted.empty()) return governing(report_);
    const SourceStatement* best = nullptr;
    double best_likeness = 0.3;  // Below this, the statement only happens to use one of the values.
    for (const SourceStatements* scope : {&handler_, &rules_})
      for (const SourceStatement* statement : *scope)
        if (const double alike = likeness(wanted, tested_in(*statement));
            alike > best_likeness && statement != &report_) {
          best_likeness = alike;
          best = statement;
        }
    return best;
  }

  /// For a condition that is just a variable, returns the handler's definition of that Boolean, or else the
  /// branch on it that follows the report.
  [[nodiscard]] const SourceStatement* by_variable(std::string_view name) const {
    if (const SourceStatement* definition = boolean_named(name)) return definition;
    const auto next = std::find(handler_.begin(), handler_.end(), &report_) + 1;
    return next < handler_.end() && has_identifier(tested_in(**next), name) ? *next : nullptr;
  }

 private:
  [[nodiscard]] const SourceStatement* boolean_named(std::string_view name) const {
    const SourceStatement* definition = definition_of(handler_, name);
    return definition != nullptr && has_part(definition->text, concat("bool ", name)) ? definition : nullptr;
  }

  static bool is_compared(std::string_view text, std::string_view word) {
    const std::string_view before = text_before(text, word);
    return before.ends_with("== ") || before.ends_with("!= ") || before.ends_with("case ");
  }

  /// Adds `word`, a view into `text`, unless it is a keyword or only leads to another value.
  static void add_value_names(std::string_view text, std::string_view word,
                              std::set<std::string_view>& names) {
    constexpr std::string_view kKeywords[] = {"true", "false", "nullptr", "const", "bool"};
    constexpr std::string_view kDetail = "detail::";
    const std::string_view after = text_after(text, word);
    if (!text_before(text, word).ends_with('*') && !after.starts_with('.') && !after.starts_with("->") &&
        std::find(std::begin(kKeywords), std::end(kKeywords), word) == std::end(kKeywords))
      names.insert(word.substr(word.starts_with(kDetail) ? kDetail.size() : 0));
  }

  /// Returns the share of all value names that both `wanted` and `tested` have. An enumerator must be shared.
  static double likeness(const std::set<std::string_view>& wanted, std::string_view tested) {
    std::set<std::string_view> all;
    for (const std::string_view word : identifiers_in(tested)) add_value_names(tested, word, all);
    double shared = 0;
    for (const std::string_view word : wanted) {
      const bool is_shared = !all.insert(word).second;
      if (!is_shared && has_part(word, "::")) return 0;
      shared += is_shared ? 1 : 0;
    }
    return shared / static_cast<double>(all.size());
  }

  /// Returns the part of `statement` that is a condition, which may be empty.
  static std::string_view tested_in(const SourceStatement& statement) {
    const std::string_view text = statement.text;
    if (text.starts_with("const bool ")) return text;
    if (!is_branching(statement)) return {};
    if (!has_part(text, "if (") && !text.starts_with("while (")) return text.substr(0, text.rfind(" ? "));
    const std::vector<std::string_view> parts = arguments_at(text, text.find('('));
    return parts.empty() ? text : parts.front();
  }

  /// Returns the condition under which `statement` runs: its own, its block's, or the last early return's.
  [[nodiscard]] const SourceStatement* governing(const SourceStatement& statement) const {
    if (is_branching(statement)) return &statement;
    const SourceStatement* head = protocol_.function_around(statement).front();
    size_t indent = statement.indent;
    for (const SourceStatement* earlier = &statement; earlier != head;) {
      if ((--earlier)->indent > indent) continue;
      const bool leaves = has_part(earlier->text, "return") || earlier->text.ends_with('{');
      if (is_branching(*earlier) && (earlier->indent < indent || leaves)) return earlier;
      indent = earlier->indent;
    }
    return nullptr;
  }

  void add_rules_called_in(std::string_view text) {
    for (const std::string_view word : identifiers_in(text))
      if (text_after(text, word).starts_with('(') && called_.insert(word).second)
        for (const SourceStatement* statement : protocol_.functions_named(word.substr(word.rfind(':') + 1)))
          rules_.push_back(statement);
  }

  const SourceOutline& protocol_;
  const SourceStatement& report_;
  SourceStatements handler_, rules_;
  std::vector<std::string_view> arguments_;
  std::set<std::string_view> called_;
};

}  // namespace

ConditionFinder::ConditionFinder(const std::filesystem::path& root, const std::string& directory) {
  std::error_code error;
  std::set<std::filesystem::path> paths;  // Sorted, so that ties fall the same way everywhere.
  for (std::filesystem::recursive_directory_iterator entry(root / directory, error), end;
       !error && entry != end; entry.increment(error))
    if (entry->path().extension() == ".h" || entry->path().extension() == ".cpp") paths.insert(entry->path());
  for (const std::filesystem::path& path : paths) {
    std::ifstream stream(path);
    const std::string file = path.lexically_relative(root).generic_string();
    (has_part(file, "/explain/") ? explainer_ : protocol_)
        .add_file(file, std::string(std::istreambuf_iterator<char>(stream), {}));
  }
}

const SourceStatement* ConditionFinder::find(std::string_view file, int line, std::string_view hook) const {
  const SourceStatement* report = protocol_.at(file, line);
  if (report == nullptr) return nullptr;
  const std::string_view text = report->text;
  const size_t call = std::min(text.find("report("), text.find("trace("));
  const size_t open = text.find('{', call);
  if (open == std::string_view::npos) return nullptr;
  const std::vector<std::string_view> words = identifiers_in(text.substr(call, open - call));
  if (words.size() < 2) return nullptr;
  const std::string_view type = words[1].substr(words[1].rfind(':') + 1);
  const std::optional<HookClues> clues = find_hook_clues(explainer_, hook, type);
  if (!clues) return nullptr;

  const ReportedDecision decision(protocol_, *report, open);
  const SourceStatement* produced = decision.by_outcome(clues->condition);
  if (produced != nullptr && has_part(produced->text, clues->rule_switch)) return produced;
  // A switch may change a count, such as a quorum's size, far from where the handler compares it.
  const SourceStatement* variable = decision.by_variable(clues->condition);
  if (variable != nullptr && is_branching(*variable)) return variable;
  if (const SourceStatement* switched = decision.by_switch(clues->rule_switch)) return switched;
  if (produced != nullptr || clues->condition.empty()) return produced;
  std::vector<std::string> fields = explainer_.fields_of(type);
  if (fields.empty()) fields = protocol_.fields_of(type);
  return variable != nullptr ? variable : decision.by_values(clues->condition, fields);
}

}  // namespace paxoscope
