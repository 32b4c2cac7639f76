#include "view/pseudo_code.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/assert.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "base/words.h"
#include "replica/protocol_info.h"
#include "replica/textbook.h"

namespace paxoscope {

namespace {

bool has_feature(std::string_view features, std::string_view wanted) {
  while (!features.empty())
    if (take_until(features, ' ') == wanted) return true;
  return false;
}

/// Removes every trailing "?feature" from `row`. Returns false if the row belongs to other variants.
bool take_features(std::string_view& row, std::string_view features) {
  bool kept = true;
  for (size_t mark = row.rfind(" ?"); mark != std::string_view::npos; mark = row.rfind(" ?")) {
    std::string_view wanted = row.substr(mark + 2);
    if (wanted.empty() || wanted.find(' ') != std::string_view::npos) break;
    row = row.substr(0, mark);
    const bool negated = wanted.starts_with('!');
    if (negated) wanted.remove_prefix(1);
    kept = kept && has_feature(features, wanted) != negated;
  }
  return kept;
}

/// Reads what follows "== ".
CodeHandler read_handler_title(std::string_view text) {
  CodeHandler handler;
  if (const size_t slash = text.find(" / "); slash != std::string_view::npos) {
    handler.phase = trim_spaces(text.substr(0, slash));
    text.remove_prefix(slash + 3);
  }
  handler.title = trim_spaces(text);
  return handler;
}

bool is_branch(std::string_view id) {
  return id.ends_with(".then") || id.ends_with(".else");
}

/// Returns whether one of `lines` has the id or a hook of `statement`.
bool repeats_id(const std::vector<CodeLine>& lines, const CodeLine& statement) {
  std::vector<std::string_view> names = statement.hooks();
  names.push_back(statement.id);
  for (const CodeLine& other : lines)
    for (const std::string_view name : names)
      if (other.answers_to(name)) return true;
  return false;
}

/// Makes `line` a continuation of `statement`.
void continue_statement(const CodeLine& statement, CodeLine& line) {
  line.kind = CodeLineKind::continuation;
  line.id = statement.id;
  line.switch_id = statement.switch_id;
}

/// Ties a "then" or "else" line to its condition. Returns false if there is none.
bool attach_branch(const std::vector<CodeLine>& above, std::string_view branch, CodeLine& line) {
  if (branch == "else" && !above.empty() && above.back().id.ends_with(".else") &&
      above.back().indent <= line.indent) {
    continue_statement(above.back(), line);
    return true;
  }
  for (auto other = above.rbegin(); other != above.rend(); ++other) {
    if (other->kind != CodeLineKind::statement || other->indent > line.indent) continue;
    const bool is_condition = other->text.starts_with("if ") || other->text.starts_with("else if ");
    if (branch == "then" ? other->indent == line.indent : !is_condition) continue;
    line.id = concat(other->id, ".", branch);
    if (branch == "then") line.switch_id = other->switch_id;
    if (above.back().id == line.id) line.kind = CodeLineKind::continuation;
    return true;
  }
  return false;
}

/// Reads what follows a line's id: `R2`, or `R2.uptodate "would have refused"`.
void read_rule(std::string_view annotation, CodeLine& line) {
  const std::string_view rule = take_until(annotation, ' ');
  line.rule = rule.substr(0, rule.find('.'));
  if (line.rule.size() == rule.size()) return;
  line.switch_id = rule;
  line.checkbox = true;
  take_until(annotation, '"');
  line.effect = take_until(annotation, '"');
}

/// Appends a comment, a statement or a continuation line to the last handler.
Result<void> add_code_line(PseudoCode& code, std::string_view row) {
  if (code.handlers.empty()) return fail("it comes before the first handler");
  std::vector<CodeLine>& lines = code.handlers.back().lines;
  const size_t mark = row.find(" @ ");
  CodeLine line;
  line.indent = static_cast<uint32_t>(row.find_first_not_of(' '));
  line.text = trim_spaces(row.substr(0, mark));
  if (line.text.starts_with("# ")) {
    line.kind = CodeLineKind::comment;
    line.text.erase(0, 2);
  } else if (mark == std::string_view::npos) {
    if (lines.empty() || lines.back().kind == CodeLineKind::comment)
      return fail("it has no id and continues nothing");
    continue_statement(lines.back(), line);
  } else {
    std::string_view annotation = trim_spaces(row.substr(mark + 3));
    const std::string_view id = take_until(annotation, ' ');
    if (id == "then" || id == "else") {
      if (!attach_branch(lines, id, line)) return fail("there is no condition above it");
    } else {
      line.id = id;
    }
    if (line.id.empty()) return fail("its id is empty");
    if (line.kind == CodeLineKind::statement && repeats_id(lines, line))
      return fail("its id is already in use in this handler");
    read_rule(annotation, line);
  }
  if (line.kind != CodeLineKind::comment) {
    for (const CodeLine& other : lines) line.number = std::max(line.number, other.number);
    ++line.number;
  }
  const CodePosition position{static_cast<uint32_t>(code.handlers.size() - 1),
                              static_cast<uint32_t>(lines.size())};
  if (line.kind == CodeLineKind::statement) code.index.push_back({line.id, position});
  for (const std::string_view hook : line.hooks())
    if (hook != line.id) code.index.push_back({std::string(hook), position});
  lines.push_back(std::move(line));
  return {};
}

/// Parses one of the protocol's own listings, which must be well-formed.
PseudoCode parse_listing(const char* text, const ProtocolInfo& protocol, std::string_view more_features,
                         SwitchSet optimizations) {
  std::string features = concat(protocol.code_features, " ", more_features);
  if (protocol.textbook != nullptr) {
    uint8_t position = 0;
    for (const OptimizationInfo& optimization : protocol.textbook->optimizations)
      if (optimizations.on(position++)) features += concat(" ", optimization.id);
  }
  Result<PseudoCode> code = parse_pseudo_code(text, features);
  PAXO_ASSERT(code.has_value());
  return std::move(*code);
}

/// Gives each statement that names no rule the rule and the switch of its hook's line in `implementation`.
void inherit_rules(const PseudoCode& implementation, std::vector<CodeLine>& lines) {
  for (CodeLine& line : lines) {
    if (!line.rule.empty()) continue;
    for (const std::string_view hook : line.hooks()) {
      const CodeLine* model = implementation.find(hook);
      if (model == nullptr || line.checkbox) continue;
      if (!model->rule.empty()) line.rule = model->rule;
      if (!model->checkbox || line.negates(hook)) continue;
      line.checkbox = true;
      line.effect = model->effect;
      for (CodeLine& governed : lines)
        if (governed.id == line.id || governed.id == line.id + ".then") governed.switch_id = model->switch_id;
    }
  }
}

}  // namespace

std::vector<std::string_view> CodeLine::hooks() const {
  std::vector<std::string_view> names;
  if (kind != CodeLineKind::statement || is_branch(id)) return names;
  for (std::string_view rest = id; !rest.empty();) {
    const std::string_view name = take_until(rest, '|');
    names.push_back(name.substr(name.starts_with('!') ? 1 : 0));
  }
  return names;
}

bool CodeLine::answers_to(std::string_view name) const {
  if (kind == CodeLineKind::statement && id == name) return true;
  const std::vector<std::string_view> names = hooks();
  return std::find(names.begin(), names.end(), name) != names.end();
}

bool CodeLine::negates(std::string_view hook) const {
  for (std::string_view rest = id; !rest.empty();)
    if (const std::string_view name = take_until(rest, '|'); name.starts_with('!') && name.substr(1) == hook)
      return true;
  return false;
}

std::span<const NamedPosition> PseudoCode::statements_named(std::string_view name) const {
  const auto first = std::partition_point(index.begin(), index.end(),
                                          [&](const NamedPosition& one) { return one.name < name; });
  auto last = first;
  while (last != index.end() && last->name == name) ++last;
  return {std::to_address(first), std::to_address(last)};
}

const CodeLine* PseudoCode::find(std::string_view id, CodePosition* position) const {
  const std::span<const NamedPosition> named = statements_named(id);
  if (named.empty()) return nullptr;
  if (position != nullptr) *position = named.front().position;
  return &at(named.front().position);
}

Result<PseudoCode> parse_pseudo_code(std::string_view text, std::string_view features) {
  PseudoCode code;
  bool handler_kept = true;
  bool statement_kept = true;
  for (uint32_t number = 1; !text.empty(); ++number) {
    std::string_view row = take_until(text, '\n');
    bool kept = take_features(row, features);
    if (trim_spaces(row).empty()) continue;
    if (row.starts_with("== ")) {
      handler_kept = kept;
      statement_kept = true;
      if (kept) code.handlers.push_back(read_handler_title(row.substr(3)));
      continue;
    }
    if (row.find(" @ ") != std::string_view::npos)
      statement_kept = kept;
    else if (!trim_spaces(row).starts_with("# "))
      kept = kept && statement_kept;
    if (!handler_kept || !kept) continue;
    if (const Result<void> added = add_code_line(code, row); !added)
      return fail(
          concat("pseudo-code line ", number, ", ", quote(trim_spaces(row)), ": ", added.error().text));
  }
  sort_items(code.index, [](const NamedPosition& a, const NamedPosition& b) { return a.name < b.name; });
  return code;
}

PseudoCode pseudo_code_of(const ProtocolInfo& protocol) {
  return pseudo_code_of(protocol, {});
}

PseudoCode pseudo_code_of(const ProtocolInfo& protocol, std::string_view more_features) {
  return pseudo_code_of(protocol, more_features, SwitchSet());
}

PseudoCode pseudo_code_of(const ProtocolInfo& protocol, std::string_view more_features,
                          SwitchSet optimizations) {
  return parse_listing(protocol.pseudo_code, protocol, more_features, optimizations);
}

PseudoCode textbook_code_of(const ProtocolInfo& protocol) {
  return textbook_code_of(protocol, {}, no_optimizations());
}

PseudoCode textbook_code_of(const ProtocolInfo& protocol, std::string_view more_features,
                            SwitchSet optimizations) {
  if (protocol.textbook == nullptr) return {};
  PseudoCode code = parse_listing(protocol.textbook->pseudo_code, protocol, more_features, optimizations);
  const PseudoCode implementation = pseudo_code_of(protocol, more_features, optimizations);
  for (CodeHandler& handler : code.handlers) inherit_rules(implementation, handler.lines);
  return code;
}

SwitchSet no_optimizations() {
  constexpr uint8_t kMaxOptimizations = 64;
  SwitchSet set;
  for (uint8_t position = 0; position < kMaxOptimizations; ++position) set.turn_off(position);
  return set;
}

}  // namespace paxoscope
