#include "engine/file/compound_condition.h"

#include "base/text.h"
#include "base/words.h"
#include "engine/file/timeline_claim.h"

namespace paxoscope {
namespace {

/// Splits `text` at each `separator` that is outside parentheses.
std::vector<std::string_view> split_outside_parentheses(std::string_view text, std::string_view separator) {
  std::vector<std::string_view> parts;
  size_t start = 0;
  int depth = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    depth += text[i] == '(' ? 1 : text[i] == ')' ? -1 : 0;
    if (depth != 0 || i < start || !text.substr(i).starts_with(separator)) continue;
    parts.push_back(text.substr(start, i - start));
    start = i + separator.size();
  }
  parts.push_back(text.substr(start));
  return parts;
}

Result<Condition> parse_operands(ConditionKind kind, const std::vector<std::string_view>& parts) {
  Condition compound;
  compound.kind = kind;
  for (const std::string_view part : parts) {
    Result<Condition> operand = parse_condition(trim_blanks(part));
    if (!operand) return operand;
    for (const Condition* simple : simple_conditions(*operand)) {
      const std::string name = quote(format_condition(*simple));
      if (!is_about_one_moment(*simple)) return fail(name + " cannot be combined with 'and', 'or' or 'not'");
      if (kind == ConditionKind::negation && is_about_event(*simple))
        return fail(concat("'not' needs a state, but ", name,
                           " is an event; compare a variable, as in 'A role != leader'"));
    }
    compound.operands.push_back(std::move(*operand));
  }
  return compound;
}

}  // namespace

std::optional<Result<Condition>> parse_joined_condition(std::string_view text) {
  if (const auto parts = split_outside_parentheses(text, " or "); parts.size() > 1)
    return parse_operands(ConditionKind::any_of, parts);
  if (const auto parts = split_outside_parentheses(text, " and "); parts.size() > 1)
    return parse_operands(ConditionKind::all_of, parts);
  if (text.starts_with('(') && text.ends_with(')')) return parse_condition(text.substr(1, text.size() - 2));
  return std::nullopt;
}

Result<Condition> parse_negated_condition(std::string_view text) {
  return parse_operands(ConditionKind::negation, {text});
}

std::string format_compound_condition(const Condition& condition) {
  const bool negates = condition.kind == ConditionKind::negation;
  std::string text;
  for (const Condition& operand : condition.operands) {
    // Without parentheses, "not" and a claim would be read back as one claim.
    const bool is_bare = !negates && (operand.operands.empty() || operand.kind == ConditionKind::negation);
    append_item(text, condition.kind == ConditionKind::all_of ? " and " : " or ",
                is_bare ? format_condition(operand) : concat("(", format_condition(operand), ")"));
  }
  return negates ? "not " + text : text;
}

std::vector<const Condition*> simple_conditions(const Condition& condition) {
  if (condition.operands.empty()) return {&condition};
  std::vector<const Condition*> all;
  for (const Condition& operand : condition.operands)
    for (const Condition* simple : simple_conditions(operand)) all.push_back(simple);
  return all;
}

bool is_about_event(const Condition& condition) {
  const ConditionKind kind = condition.kind;
  return kind == ConditionKind::leader || kind == ConditionKind::not_quorum_connected ||
         kind == ConditionKind::promised || kind == ConditionKind::message ||
         kind == ConditionKind::event_rule;
}

bool is_about_one_moment(const Condition& condition) {
  const StateKind claim = condition.state.kind;
  return condition.kind != ConditionKind::decided_more && condition.kind != ConditionKind::campaign &&
         condition.kind != ConditionKind::new_leader && condition.kind != ConditionKind::rest &&
         !is_timeline_claim(claim) && claim != StateKind::can_lead && claim != StateKind::can_choose &&
         claim != StateKind::answer;
}

ServerSet named_servers(const Condition& condition) {
  return server_bit(condition.server) | server_bit(condition.other) | named_servers(condition.state) |
         server_bit(condition.comparison.left.server) | server_bit(condition.comparison.right.server);
}

}  // namespace paxoscope
