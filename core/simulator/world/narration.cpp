#include "world/narration.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "view/describe_text.h"
#include "view/spoken.h"
#include "world/step_facts.h"

namespace paxoscope {

namespace {

constexpr size_t kNowhere = std::string_view::npos;

/// Returns the position of the first `token` that is outside all parentheses and braces.
size_t find_outermost(std::string_view text, std::string_view token) {
  int depth = 0;
  for (size_t at = 0; at < text.size(); ++at) {
    if (depth == 0 && text[at] == token.front() && text.substr(at).starts_with(token)) return at;
    if (text[at] == '(' || text[at] == '{') ++depth;
    if (text[at] == ')' || text[at] == '}') --depth;
  }
  return kNowhere;
}

/// Removes the text up to the next outermost `separator` from `rest`, and returns it.
std::string_view take_until(std::string_view& rest, std::string_view separator) {
  const size_t end = find_outermost(rest, separator);
  const std::string_view taken = rest.substr(0, end);
  rest.remove_prefix(end == kNowhere ? rest.size() : end + separator.size());
  return taken;
}

/// Removes one line and its continuation lines from `rest`, and returns them as one.
std::string take_statement(std::string_view& rest) {
  std::string statement;
  while (true) {
    const size_t end = std::min(rest.find('\n'), rest.size());
    statement += rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (!rest.starts_with(' ')) return statement;
    rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
    statement += ' ';
  }
}

bool is_server_value(const FieldValue& value) {
  return value.kind == FieldKind::server || value.kind == FieldKind::servers;
}

bool is_true_value(const FieldValue& value) {
  if (value.kind == FieldKind::text) return !value.text.empty();
  if (value.kind == FieldKind::epoch) return static_cast<bool>(value.epoch);
  return is_server_value(value) ? !value.servers.empty() : value.number != 0;
}

/// A set counts its members, and a term or view is its number.
int64_t magnitude_of(const FieldValue& value) {
  if (is_server_value(value)) return static_cast<int64_t>(value.servers.size());
  return value.kind == FieldKind::epoch ? static_cast<int64_t>(value.epoch.number) : value.number;
}

bool is_ballot_value(const FieldValue& value) {
  return value.kind == FieldKind::epoch && !value.epoch.is_term;
}

bool values_are_equal(const FieldValue& a, const FieldValue& b) {
  if (is_ballot_value(a) && is_ballot_value(b)) return a.epoch == b.epoch;
  if (is_server_value(a) && is_server_value(b)) return a.servers == b.servers;
  if (a.kind == FieldKind::text || b.kind == FieldKind::text) return a.text == b.text;
  return magnitude_of(a) == magnitude_of(b);
}

bool value_is_less(const FieldValue& a, const FieldValue& b) {
  return is_ballot_value(a) && is_ballot_value(b) ? a.epoch < b.epoch : magnitude_of(a) < magnitude_of(b);
}

FieldValue apply_operator(char symbol, const FieldValue& a, const FieldValue& b) {
  if (symbol == '=') return boolean_value(values_are_equal(a, b));
  if (symbol == '<') return boolean_value(value_is_less(a, b));
  if (symbol == '>') return boolean_value(value_is_less(b, a));
  if (is_server_value(a) && is_server_value(b)) {
    const ServerSet left = set_of(a.servers), right = set_of(b.servers);
    return servers_value(servers_of(symbol == '+' ? left | right : left & ~right));
  }
  return count_value(symbol == '+' ? magnitude_of(a) + magnitude_of(b) : magnitude_of(a) - magnitude_of(b));
}

/// Whether a value has words. No server and no ballot have none.
bool is_speakable(const FieldValue& value) {
  return (!is_server_value(value) && value.kind != FieldKind::epoch) || is_true_value(value);
}

/// `outcome` is the sign after a line's id, or 0.
bool line_has_outcome(const ExecutedLine& line, char outcome) {
  if (outcome == '!') return line.would_change;
  if (outcome == '-') return line.condition.has_value() && !*line.condition;
  if (outcome == '+') return !line.disabled && line.condition.value_or(false);
  return !line.disabled || line.condition.has_value();  // A disabled condition is still evaluated.
}

/// A condition on the executed lines, such as "^vote.on|prevote.on+(term, candidate)".
struct LinePattern {
  explicit LinePattern(std::string_view text) : only_first(text.starts_with('^')) {
    if (only_first) text.remove_prefix(1);
    ids = text.substr(0, text.find('('));
    if (ids.size() < text.size()) names = text.substr(ids.size() + 1, text.size() - ids.size() - 2);
    if (std::string_view("+-!").find(ids.back()) == kNowhere) return;
    outcome = ids.back();
    ids.remove_suffix(1);
  }

  bool only_first;
  std::string_view ids;    ///< Separated by "|".
  char outcome = '\0';     ///< The sign after the ids, or 0.
  std::string_view names;  ///< Without their parentheses.
};

/// A "when" or "also" block.
struct NarrationBlock {
  std::string conditions;
  std::string_view sentences;  ///< The narration from the block's first sentence on.
  std::vector<std::string>
      required_ids;  ///< If there are any, the conditions need one of these lines to run.
};

/// Returns the ids in the first condition that asks for a line to have run.
std::vector<std::string> required_line_ids(std::string_view conditions) {
  std::vector<std::string> required;
  while (!conditions.empty() && required.empty()) {
    const std::string_view condition = take_until(conditions, " ");
    if (condition.starts_with('!') || condition.starts_with('{')) continue;
    for (std::string_view ids = LinePattern(condition).ids; !ids.empty();)
      required.emplace_back(take_until(ids, "|"));
  }
  return required;
}

std::vector<NarrationBlock> find_blocks(std::string_view narration, std::string_view keyword) {
  std::vector<NarrationBlock> blocks;
  for (size_t at = narration.find(keyword); at != kNowhere; at = narration.find(keyword, at + 1)) {
    NarrationBlock& block = blocks.emplace_back();
    block.sentences = narration.substr(at + keyword.size());
    block.conditions = take_statement(block.sentences);
    block.required_ids = required_line_ids(block.conditions);
  }
  return blocks;
}

struct NarrationIndex {
  std::vector<NarrationBlock> when;
  std::vector<NarrationBlock> also;
};

/// Returns the blocks of a narration. Each thread finds them once, because a trace narrates every event.
const NarrationIndex& index_of_narration(std::string_view narration) {
  thread_local std::map<std::string, NarrationIndex, std::less<>> indexes;
  auto known = indexes.find(narration);
  if (known == indexes.end()) {
    known = indexes.emplace(narration, NarrationIndex()).first;
    known->second = {find_blocks(known->first, "\nwhen "), find_blocks(known->first, "\nalso ")};
  }
  return known->second;
}

/// Interprets a narration for one step. It reads a block's text only if a line that the block needs has run.
class Narrator {
 public:
  Narrator(std::span<const ExecutedLine> lines, const StepFacts& facts) : lines_(lines), facts_(facts) {}

  /// Applies all of the blocks, or only the first that yields a headline.
  void apply_blocks(const std::vector<NarrationBlock>& blocks, bool only_first) {
    for (const NarrationBlock& block : blocks) {
      if (!block.required_ids.empty() && !has_run_any(block.required_ids)) continue;
      bindings_.clear();
      if (!conditions_hold(block.conditions)) continue;
      if (only_first) list_values();
      apply_sentences(block.sentences);
      if (!only_first) continue;
      if (!result_.headline.empty()) return;
      result_ = {};
    }
  }

  StepSentences take_result() { return std::move(result_); }

 private:
  /// A name for one operand of a line, with its value in each execution of that line.
  struct Binding {
    std::string name;
    std::vector<FieldValue> values;
  };

  bool has_run_any(const std::vector<std::string>& ids) const {
    for (const std::string& id : ids)
      for (const ExecutedLine& line : lines_)
        if (line.id == id) return true;
    return false;
  }

  void apply_sentences(std::string_view block) {
    bool applied = false;
    while (block.size() > 1 && block[0] != '\n') {
      const std::string statement = take_statement(block);
      const char marker = statement[0];
      if (marker == '#' || (marker == '|' && applied) || (marker == '=' && !result_.headline.empty()))
        continue;
      applied = (marker != '~' || facts_.all_rules_enabled()) &&
                apply_sentence(marker, std::string_view(statement).substr(2));
    }
  }

  bool apply_sentence(char marker, std::string_view text) {
    const size_t outer_bindings = bindings_.size();
    std::vector<FieldValue> quoted;
    std::optional<std::string> sentence;
    if (!text.starts_with('[') || conditions_hold(take_until(text, "] ").substr(1)))
      sentence = fill_in(text, quoted);
    if (sentence) list_values();
    bindings_.resize(outer_bindings);
    if (!sentence) return false;

    if (marker == '=') {
      result_.headline = std::move(*sentence);
      quoted_ = std::move(quoted);
    } else if (marker != '<' && marker != '>') {
      // A name such as n1 keeps its case.
      const bool begins_with_server =
          text.starts_with('{') && !quoted.empty() && is_server_value(quoted.front());
      result_.reasons.push_back(begins_with_server ? std::move(*sentence) : capital(std::move(*sentence)));
    } else if (!result_.headline.empty()) {
      result_.headline =
          marker == '<' ? *sentence + " " + result_.headline : result_.headline + " " + *sentence;
    }
    return true;
  }

  /// Adds the names that are bound at present to the deciding values.
  void list_values() {
    for (const Binding& binding : bindings_) {
      const auto has_name = [&](const Field& field) { return field.name == binding.name; };
      if (binding.name.starts_with('_') || !is_speakable(binding.values.front()) ||
          std::any_of(result_.values.begin(), result_.values.end(), has_name))
        continue;
      result_.values.push_back({binding.name, binding.values.front()});
    }
  }

  bool conditions_hold(std::string_view conditions) {
    while (!conditions.empty()) {
      std::string_view condition = take_until(conditions, " ");
      const bool negated = condition.starts_with('!');
      if (negated) condition.remove_prefix(1);
      if (condition_holds(condition) == negated) return false;
    }
    return true;
  }

  bool condition_holds(std::string_view condition) {
    if (!condition.starts_with('{')) return match_lines(LinePattern(condition));
    const std::optional<FieldValue> value = evaluate(condition.substr(1, condition.size() - 2));
    return value && is_true_value(*value);
  }

  /// Returns whether a line fits `pattern`, and binds the pattern's names.
  bool match_lines(const LinePattern& pattern) {
    std::vector<const ExecutedLine*> matches;
    for (const ExecutedLine& line : pattern.only_first && !lines_.empty() ? lines_.first(1) : lines_)
      if (is_listed(line.id, pattern.ids) && line_has_outcome(line, pattern.outcome))
        matches.push_back(&line);
    if (matches.empty()) return false;
    std::string_view names = pattern.names;
    for (size_t position = 0; !names.empty(); ++position) {
      Binding binding{std::string(take_until(names, ", ")), {}};
      for (const ExecutedLine* line : matches)
        if (position < line->operands.size())
          binding.values.push_back(facts_.in_own_configuration(line->operands[position]));
      if (!binding.values.empty()) bindings_.push_back(std::move(binding));
    }
    return true;
  }

  static bool is_listed(std::string_view id, std::string_view ids) {
    for (size_t begin = 0; begin < ids.size();) {
      const size_t end = std::min(ids.find('|', begin), ids.size());
      if (ids.substr(begin, end - begin) == id) return true;
      begin = end + 1;
    }
    return false;
  }

  /// Returns nothing if a value is missing. Adds the values that it spells out to `quoted`.
  std::optional<std::string> fill_in(std::string_view text, std::vector<FieldValue>& quoted) const {
    std::string sentence;
    for (size_t open = text.find('{'); open != kNowhere; open = text.find('{')) {
      const size_t close = text.find('}', open);
      PAXO_ASSERT(close != kNowhere);
      sentence += text.substr(0, open);
      std::string_view forms = text.substr(open + 1, close - open - 1);
      text.remove_prefix(close + 1);
      std::optional<FieldValue> value = evaluate(take_until(forms, "|"));
      if (!value || !is_speakable(*value)) return std::nullopt;
      if (forms.empty()) {
        sentence +=
            is_server_value(*value) ? spoken_servers(set_of(value->servers), facts_.names()) : value->text;
        quoted.push_back(std::move(*value));
      } else {
        const std::string_view singular = take_until(forms, "|");
        sentence += magnitude_of(*value) == 1 ? singular : forms;
      }
    }
    return sentence += text;
  }

  std::optional<FieldValue> evaluate(std::string_view expression) const {
    // The operators that bind least come first. "a - b + c" therefore means (a - b) + c.
    static constexpr std::string_view kOperators[] = {" = ", " < ", " > ", " + ", " - "};
    for (const std::string_view symbol : kOperators) {
      if (expression.find(symbol[1]) == kNowhere) continue;
      const size_t at = find_outermost(expression, symbol);
      if (at == kNowhere) continue;
      const std::optional<FieldValue> left = evaluate(expression.substr(0, at));
      const std::optional<FieldValue> right = evaluate(expression.substr(at + symbol.size()));
      if (!left || !right) return std::nullopt;
      return apply_operator(symbol[1], *left, *right);
    }
    if (const size_t open = expression.find('('); open != kNowhere)
      return call(expression.substr(0, open), expression.substr(open + 1, expression.size() - open - 2));
    int64_t number = 0;
    if (std::from_chars(expression.data(), expression.data() + expression.size(), number).ec == std::errc())
      return count_value(number);
    if (const Binding* binding = find_binding(expression)) return binding->values.front();
    if (expression == "lines") return count_value(static_cast<int64_t>(lines_.size()));
    return facts_.value(expression, {});
  }

  std::optional<FieldValue> call(std::string_view function, std::string_view arguments) const {
    if (function == "last" || function == "all") {
      const Binding* binding = find_binding(arguments);
      if (binding == nullptr) return std::nullopt;
      return function == "last" ? binding->values.back() : joined_values(binding->values);
    }
    std::vector<FieldValue> values;
    while (!arguments.empty()) {
      std::optional<FieldValue> value = evaluate(take_until(arguments, ", "));
      if (!value) return std::nullopt;
      values.push_back(std::move(*value));
    }
    if (function != "quoted") return facts_.value(function, values);
    return boolean_value(std::any_of(quoted_.begin(), quoted_.end(), [&](const FieldValue& value) {
      return value.kind == values.front().kind && values_are_equal(value, values.front());
    }));
  }

  /// Joins servers into a set, and anything else into a list whose number is its length.
  static FieldValue joined_values(const std::vector<FieldValue>& values) {
    ServerSet servers = 0;
    std::vector<std::string> items;
    for (const FieldValue& value : values) {
      servers |= set_of(value.servers);
      if (std::find(items.begin(), items.end(), value.text) == items.end()) items.push_back(value.text);
    }
    return is_server_value(values.front()) ? servers_value(servers_of(servers)) : list_value(items);
  }

  const Binding* find_binding(std::string_view name) const {
    for (size_t i = bindings_.size(); i-- > 0;)
      if (bindings_[i].name == name) return &bindings_[i];
    return nullptr;
  }

  std::span<const ExecutedLine> lines_;
  const StepFacts& facts_;
  std::vector<Binding> bindings_;   ///< The block's, followed by those of the present sentence.
  std::vector<FieldValue> quoted_;  ///< The values in the headline.
  StepSentences result_;
};

}  // namespace

StepSentences narrate_step(std::string_view narration, std::span<const ExecutedLine> lines,
                           const StepFacts& facts) {
  Narrator narrator(lines, facts);
  const NarrationIndex& index = index_of_narration(narration);
  narrator.apply_blocks(index.when, true);
  narrator.apply_blocks(index.also, false);
  return narrator.take_result();
}

}  // namespace paxoscope
