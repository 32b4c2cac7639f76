#include "ui/views/tools/algorithm/code_listing.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <span>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "reference/pages.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/tools/algorithm/counterexample_view.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kCodeSize = 12, kCodeRow = 21, kCommentRow = 24;
constexpr float kTextbookCodeSize = 13, kTextbookRow = 22, kProcedureGap = 10;
constexpr std::string_view kKeywords[] = {"and", "each", "else", "for",  "if",   "in",
                                          "not", "on",   "or",   "upon", "while"};

/// Shows in a tooltip what a variable of the pseudo-code holds on the server that the step concerns.
void show_variable_value(const Context& context, std::string_view variable) {
  const Observation& seen = context.frame.observation;
  const ServerView* server =
      server_of(seen, seen.event.server != 0 ? seen.event.server : context.selection.server);
  if (server == nullptr) return;
  std::string values;
  for (const std::vector<Field>* fields : {&server->fields, &server->details})
    for (const Field& field : *fields)
      if (field.variable == variable && !field.value.text.empty())
        append_item(values, ", ", field.peer == 0 ? "" : server_name(seen, field.peer) + ": ",
                    field.value.text);
  if (!values.empty()) tooltip(concat(server_name(seen, server->id), "'s ", variable, " is ", values));
}

bool is_keyword(std::string_view word) {
  return std::find(std::begin(kKeywords), std::end(kKeywords), word) != std::end(kKeywords);
}

/// Names may contain hyphens, as in Viewstamped Replication's "view-number".
bool is_name_character(char character) {
  return std::isalnum(static_cast<unsigned char>(character)) != 0 || character == '_' || character == '-';
}

/// Returns the `index`th line of `values`, or an empty string.
std::string_view values_of_row(std::string_view values, size_t index) {
  for (; index > 0; --index) take_until(values, '\n');
  return take_until(values, '\n');
}

/// Joins the values of a statement's rows.
std::string on_one_line(std::string_view values) {
  std::string joined;
  while (!values.empty())
    if (const std::string_view part = take_until(values, '\n'); !part.empty())
      append_item(joined, "; ", part);
  return joined;
}

/// Returns whether a textbook line begins another procedure or event within its handler.
bool begins_procedure(const CodeLine& line) {
  if (line.kind != CodeLineKind::statement || line.indent != 0 || line.number == 1) return false;
  const std::string_view first = std::string_view(line.text).substr(0, line.text.find(' '));
  return first == "on" || first == "upon" || (!is_keyword(first) && line.text.ends_with("):"));
}

/// A statement and what the current event did with it.
struct Statement {
  std::span<const CodeLine> rows;  ///< Its first line and the continuation lines.
  const ExecutedLine* execution =
      nullptr;  ///< The one that mattered, or else the last; null if it did not run.
  size_t executions = 0;
  bool ran_last = false;
  bool disabled = false;

  [[nodiscard]] const CodeLine& line() const { return rows.front(); }
  [[nodiscard]] bool ran() const { return execution != nullptr && !disabled; }
};

/// What stands to the right of a row's code, or under it if there is no room.
struct RowMargin {
  std::string values;
  std::string_view result, rule;
  bool values_below = false, rule_below = false;

  [[nodiscard]] float rule_width() const {
    return rule.empty() ? 0 : std::ceil(text_width(Font::mono, kCodeSize, rule)) + px(16);
  }
  [[nodiscard]] float result_width() const { return result.empty() ? 0 : px(36); }
  [[nodiscard]] float values_width() const {
    return result_width() +
           (values.empty() ? 0 : std::ceil(text_width(Font::mono, kCodeSize, values)) + px(16));
  }
};

class ListingView {
 public:
  ListingView(Context& context, const Rect& column, uint32_t handler, std::string_view wanted_id)
      : context_(context),
        run_(*context.frame.run),
        listing_(context.frame.debug->listing(run_)),
        textbook_(listing_ == Listing::textbook),
        breaking_(context.frame.debug->breaks_rules(run_)),
        declares_state_(textbook_ && declares_state(run_.code().pseudo_code(listing_).handlers[handler])),
        handler_(handler),
        lines_(run_.code().pseudo_code(listing_).handlers[handler].lines),
        disabled_(disabled_switches(run_)),
        wanted_id_(wanted_id),
        code_size_(textbook_ && column.width() >= px(440) ? kTextbookCodeSize : kCodeSize),
        left_(column.min.x + px(phone() || textbook_ ? 0 : 8)),
        right_(column.max.x - px(phone() ? 0 : 8)),
        code_left_(left_ + px(!breaking_ ? 40
                              : phone()  ? 64
                                         : 58)) {}

  ListingLayout draw(float top) {
    float y = top;
    for (size_t i = 0; i < lines_.size();) {
      if (lines_[i].kind == CodeLineKind::comment) {
        y = draw_comment(i++, y);
        continue;
      }
      if (textbook_ && begins_procedure(lines_[i])) y += px(kProcedureGap);
      const Statement statement = statement_at(i);
      i += statement.rows.size();
      if (!statement.disabled || !statement.line().checkbox) {
        y = draw_statement(statement, y);
        continue;
      }
      // The statements that a disabled line governs share its box.
      std::vector<Statement> block = {statement};
      while (i < lines_.size() && !lines_[i].checkbox && lines_[i].switch_id == statement.line().switch_id) {
        block.push_back(statement_at(i));
        i += block.back().rows.size();
      }
      y = draw_disabled_block(block, y);
    }
    layout_.bottom = y;
    return layout_;
  }

 private:
  [[nodiscard]] Statement statement_at(size_t first) const {
    size_t end = first + 1;
    while (end < lines_.size() && lines_[end].kind == CodeLineKind::continuation) ++end;
    Statement statement{.rows = lines_.subspan(first, end - first)};
    statement.disabled =
        std::find(disabled_.begin(), disabled_.end(), lines_[first].switch_id) != disabled_.end();
    for (const ExecutedLine& executed : run_.code().executed_lines(listing_)) {
      if (executed.position.handler != handler_) continue;
      statement.ran_last = executed.position.line == first;
      if (!statement.ran_last) continue;
      ++statement.executions;
      if (statement.execution == nullptr || !statement.execution->would_change)
        statement.execution = &executed;
    }
    return statement;
  }

  [[nodiscard]] float code_x(const CodeLine& row) const {
    return code_left_ + std::round(static_cast<float>(row.indent) * text_width(Font::mono, code_size_, " "));
  }

  /// A rule's chip stands at the first of its consecutive statements, and at each that has a checkbox.
  [[nodiscard]] bool shows_rule(const CodeLine& line) const {
    return line.checkbox || &line == lines_.data() || (&line - 1)->rule != line.rule;
  }

  [[nodiscard]] RowMargin margin_of(const Statement& statement, size_t row) const {
    RowMargin margin;
    const CodeLine& line = statement.rows[row];
    if (!textbook_ && row == 0 && shows_rule(line) && (line.checkbox || !phone())) margin.rule = line.rule;
    if (statement.ran()) {
      margin.values = values_of_row(statement.execution->values, row);
      if (const std::optional<bool> holds = statement.execution->condition; holds && row == 0) {
        if (textbook_)
          append_item(margin.values, ": ", *holds ? "yes" : "no");
        else
          margin.result = *holds ? "true" : "false";
      }
    }
    const float room = right_ - px(6) - code_x(line) - text_width(Font::mono, code_size_, line.text);
    margin.rule_below = !margin.rule.empty() && margin.rule_width() > room;
    margin.values_below = margin.values_width() > 0 && margin.values_width() + margin.rule_width() > room;
    return margin;
  }

  /// Returns the height of a row's code. A finger needs more room for a checkbox.
  [[nodiscard]] float code_height(const CodeLine& row) const {
    if (phone() && row.checkbox && (breaking_ || !textbook_)) return px(44);
    return px(textbook_ && !phone() ? kTextbookRow : kCodeRow);
  }

  static float below_height(const RowMargin& margin) {
    return margin.rule_below && phone()               ? px(44)
           : margin.values_below || margin.rule_below ? px(kCodeRow)
                                                      : 0;
  }

  [[nodiscard]] float height_of(const Statement& statement) const {
    float height = 0;
    for (size_t row = 0; row < statement.rows.size(); ++row)
      height += code_height(statement.rows[row]) + below_height(margin_of(statement, row));
    return height;
  }

  float draw_comment(size_t position, float top) {
    const Rect row{{code_x(lines_[position]), top}, {right_, top + px(kCommentRow)}};
    elided_text({row.min.x, top + px(14)}, Font::regular, 12, ink.text2, lines_[position].text, row.width());
    context_.semantics.add(concat("code comment ", position), SemanticRole::text, lines_[position].text, "",
                           row);
    return row.max.y;
  }

  /// Of the lines that have this switch's checkbox, returns the first that mattered, or else the first.
  [[nodiscard]] const CodeLine* line_with_button(const std::string& switch_id) const {
    const CodeLine* first = nullptr;
    for (size_t i = 0; i < lines_.size(); ++i) {
      if (!lines_[i].checkbox || lines_[i].switch_id != switch_id) continue;
      const ExecutedLine* execution = statement_at(i).execution;
      if (execution != nullptr && execution->would_change) return &lines_[i];
      if (first == nullptr) first = &lines_[i];
    }
    return first;
  }

  float draw_disabled_block(const std::vector<Statement>& block, float top) {
    const Statement& first = block.front();
    const bool mattered = first.execution != nullptr && first.execution->would_change;
    const std::string effect = first.line().effect.empty() ? "would have mattered" : first.line().effect;
    SearchPrompt prompt{first.line().id, first.line().switch_id,
                        mattered ? concat("Disabled: ", effect, " here") : "Disabled: no effect in this step",
                        first.execution != nullptr ? on_one_line(first.execution->values) : "", mattered};
    prompt.has_button = breaking_ && &first.line() == line_with_button(first.line().switch_id);
    const float prompt_left = phone() ? left_ + px(16) : code_left_, prompt_right = right_ - px(8);
    const float code_top = top + px(4) + (prompt.has_button ? px(kCodeRow) : 0);
    float code_bottom = code_top;
    for (const Statement& statement : block) code_bottom += height_of(statement);
    const Rect prompt_area{
        {prompt_left, code_bottom + px(4)},
        {prompt_right,
         code_bottom + px(4) + search_prompt_height(context_.frame, prompt, prompt_right - prompt_left)}};
    const Rect box{{left_ + px(textbook_ && !phone() ? 4 : 0), top + px(2)},
                   {right_, prompt_area.max.y + px(8)}};
    draw_disabled_background(box);
    if (prompt.has_button) {
      const std::string title = switch_title(run_, listing_, first.line().switch_id);
      const Rect row{{prompt_left, top + px(4)}, {prompt_right, code_top}};
      elided_text({row.min.x, row.middle().y}, Font::semibold, 12, ink.text, title, row.width());
      context_.semantics.add("switch title " + first.line().id, SemanticRole::text,
                             "Name of the disabled rule", title, row);
    }
    float y = code_top;
    for (const Statement& statement : block) y = draw_statement(statement, y);
    draw_search_prompt(context_, prompt, prompt_area);
    if (first.line().answers_to(wanted_id_) || (prompt.has_button && prompt.switch_id == wanted_id_))
      layout_.wanted = box;
    if (context_.semantics.focused(search_button_key(prompt))) layout_.focused = box;
    return box.max.y + px(4);
  }

  float draw_statement(const Statement& statement, float top) {
    const Rect area{{left_, top}, {right_, top + height_of(statement)}};
    if (statement.ran()) {
      canvas().AddRectFilled(area.min, area.max,
                             mix(ink.bg1, ink.accent, statement.ran_last ? 0.28f : 0.13f));
      canvas().AddRectFilled(area.min, {area.min.x + px(3), area.max.y}, ink.accent);
    }
    if (statement.line().answers_to(wanted_id_)) layout_.wanted = area;
    mirror(statement, area);
    float y = top;
    for (size_t row = 0; row < statement.rows.size(); ++row) y = draw_row(statement, row, y);
    return area.max.y;
  }

  /// Registers the statement for screen readers.
  void mirror(const Statement& statement, const Rect& area) {
    std::string code;
    for (const CodeLine& row : statement.rows) append_item(code, " ", row.text);
    std::string state = declares_state_      ? ""
                        : statement.disabled ? "disabled"
                        : !statement.ran()   ? "not executed"
                        : statement.ran_last ? "executed last"
                                             : "executed";
    if (statement.ran()) {
      if (statement.executions > 1) state += concat(" (", statement.executions, " times)");
      if (!statement.execution->values.empty()) state += ": " + on_one_line(statement.execution->values);
      if (const std::optional<bool> holds = statement.execution->condition)
        state += *holds ? ", true" : ", false";
    }
    context_.semantics.add("code " + statement.line().id, SemanticRole::text,
                           concat("Line ", statement.line().number, ": ", code), state,
                           {code_left_, area.min.y}, area.max);
  }

  float draw_row(const Statement& statement, size_t row, float top) {
    const CodeLine& line = statement.rows[row];
    const RowMargin margin = margin_of(statement, row);
    const Rect area{{left_, top}, {right_, top + code_height(line)}};
    const Rect below{{left_, area.max.y}, {right_, area.max.y + below_height(margin)}};
    if (breaking_ && line.checkbox) draw_rule_checkbox(statement, area);
    draw_number(statement, row, area);
    draw_code(statement, line, area);
    if (!margin.rule.empty()) draw_rule_chip(line, margin, margin.rule_below ? below : area);
    const bool beside_rule = margin.values_below == margin.rule_below;
    draw_values(margin, right_ - px(6) - (beside_rule ? margin.rule_width() : 0),
                (margin.values_below ? below : area).middle().y, textbook_ && statement.ran_last);
    return below.max.y;
  }

  void note_focus(std::string_view key, const Rect& row) {
    if (context_.semantics.focused(key)) layout_.focused = row;
  }

  void draw_rule_checkbox(const Statement& statement, const Rect& row) {
    const CodeLine& line = statement.line();
    const Rect target{{left_ + px(phone() ? 0 : 5), row.min.y}, {left_ + px(phone() ? 44 : 29), row.max.y}};
    draw_check_square(target.middle(), !statement.disabled, statement.disabled ? ink.danger : ink.text2);
    std::string without;
    for (const SwitchInfo& one : find_protocol(run_.options().protocol)->info().switches)
      if (line.switch_id == one.id) without = one.text;
    if (hovered(target))
      tooltip(concat("Without ", switch_title(run_, listing_, line.switch_id), ": ", without));
    const std::string key = "switch " + line.id;
    note_focus(key, row);
    if (hot_area(context_, key, target, concat("Rule ", line.switch_id, " on line ", line.number),
                 "Without it: " + without, SemanticRole::toggle, statement.disabled ? 0 : 1, 4)) {
      ask(context_, cmd::ToggleRule{line.switch_id});
      context_.frame.debug->choices.breaking = true;  // The checkboxes stay once the last rule is enabled.
      layout_.toggled_switch = line.switch_id;
    }
  }

  /// Draws the line number. A click on a statement's number sets or removes a breakpoint.
  void draw_number(const Statement& statement, size_t row, const Rect& area) {
    const CodeLine& line = statement.rows[row];
    const Rect target{{code_left_ - px(phone() ? 20 : 28), area.min.y}, {code_left_ - px(3), area.max.y}};
    const bool can_break = row == 0 && !declares_state_ && context_.frame.task == nullptr;
    const bool is_set = can_break && context_.frame.debug->breaks_at_line(line.id);
    const bool over = can_break && hovered(target);
    if (is_set || over)
      rounded_rect(canvas(), around(target.middle(), target.width() / 2, px(9)), px(9),
                   is_set ? ink.danger : 0, ink.danger, px(1));
    text(canvas(), {target.max.x - px(phone() ? 3 : 5), area.middle().y}, Align::right, Font::mono, kCodeSize,
         is_set ? ink.bg0 : ink.text2, std::to_string(line.number));
    if (!can_break) return;
    if (over)
      tooltip(concat(is_set ? "Remove the breakpoint" : "Set a breakpoint", " on `line ", line.id, "`"));
    const std::string key = "breakpoint " + line.id;
    note_focus(key, area);
    if (hot_area(context_, key, target, concat("Breakpoint on line ", line.number), "", SemanticRole::toggle,
                 is_set ? 1 : 0, 4))
      ask(context_, cmd::ToggleBreakpoint{"line " + line.id});
  }

  /// Draws a row's code with its keywords coloured, and reports the name under the pointer.
  void draw_code(const Statement& statement, const CodeLine& line, const Rect& area) {
    const std::string_view code = line.text;
    const float middle = area.middle().y;
    const auto x_at = [&](size_t at) {
      return code_x(line) + text_width(Font::mono, code_size_, code.substr(0, at));
    };
    const ImU32 plain = statement.disabled                   ? ink.danger
                        : statement.ran() || declares_state_ ? ink.text
                                                             : ink.text2;
    const auto put = [&](size_t from, size_t to, ImU32 colour) {
      if (from < to) text({x_at(from), middle}, Font::mono, code_size_, colour, code.substr(from, to - from));
    };
    size_t drawn = 0;
    for (size_t from = 0, to = 0; from < code.size(); from = std::max(to, from + 1)) {
      for (to = from; to < code.size() && is_name_character(code[to]);) ++to;
      const std::string_view word = code.substr(from, to - from);
      if (is_keyword(word) && (from == 0 || word != "on") && statement.ran()) {
        put(drawn, from, plain);
        put(from, to, ink.accent);
        drawn = to;
      } else if (!word.empty() && hovered(area) &&
                 hovered({{x_at(from), area.min.y}, {x_at(to), area.max.y}})) {
        show_variable_value(context_, word);
      }
    }
    put(drawn, code.size(), plain);
    if (statement.disabled)
      hairline(canvas(), {x_at(0), std::round(middle)}, {x_at(code.size()), std::round(middle)}, ink.danger);
  }

  void draw_rule_chip(const CodeLine& line, const RowMargin& margin, const Rect& row) {
    const Rect chip{{right_ - px(2) - margin.rule_width(), row.middle().y - px(9)},
                    {right_ - px(6), row.middle().y + px(9)}};
    rounded_rect(canvas(), chip, px(4), mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
    text(canvas(), chip.middle(), Align::centre, Font::mono, kCodeSize, ink.text, margin.rule);
    const Rect target = phone() ? Rect{{right_ - px(44), row.min.y}, row.max} : chip;
    std::string statement;
    for (const RuleInfo& rule : find_protocol(run_.options().protocol)->info().rules)
      if (line.rule == rule.id) statement = concat(rule.text, " (", rule.source, ")");
    if (hovered(target)) tooltip(statement);
    const std::string key = "code rule " + line.id;
    note_focus(key, row);
    if (hot_area(context_, key, target,
                 concat("Open ", line.rule, " of line ", line.number, " in the reference"), statement,
                 SemanticRole::button, 0, 4))
      ask(context_, cmd::OpenRule{line.rule});
  }

  void draw_values(const RowMargin& margin, float right, float middle, bool stressed) const {
    if (!margin.result.empty())
      text(canvas(), {right - px(2), middle}, Align::right, Font::regular, 12, ink.text2, margin.result);
    if (margin.values.empty()) return;
    const Rect chip{{std::max(right - margin.values_width() + px(4), code_left_), middle - px(9)},
                    {right - margin.result_width(), middle + px(9)}};
    canvas().AddRectFilled(chip.min, chip.max, stressed ? ink.accent : ink.bg0, px(4));
    elided_text({chip.min.x + px(6), middle}, Font::mono, kCodeSize, stressed ? ink.bg0 : ink.text,
                margin.values, chip.width() - px(10));
  }

  Context& context_;
  const Run& run_;
  const Listing listing_;
  const bool textbook_, breaking_;
  const bool declares_state_;
  const uint32_t handler_;
  const std::span<const CodeLine> lines_;
  const std::vector<std::string> disabled_;
  const std::string_view wanted_id_;
  const float code_size_, left_, right_, code_left_;
  ListingLayout layout_;
};

}  // namespace

ListingLayout draw_code_listing(Context& context, const Rect& column, float top, uint32_t handler,
                                std::string_view wanted_id) {
  return ListingView(context, column, handler, wanted_id).draw(top);
}

std::string switch_title(const Run& run, Listing listing, const std::string& switch_id) {
  const std::string_view code = std::string_view(switch_id).substr(0, switch_id.find('.'));
  const reference::Row* rule = reference::find_rule(run.options().protocol, code).row;
  if (rule == nullptr) return switch_id;
  const std::string_view name = rule->published_name;
  if (listing == Listing::textbook) return name.empty() ? rule->heading : std::string(name);
  return name.empty() ? switch_id : concat(name, " (", switch_id, ")");
}

std::string disabled_rule_name(const Run* run) {
  if (run == nullptr) return "";
  const std::vector<std::string> rules = disabled_switches(*run);
  if (rules.size() == 1) return switch_title(*run, Listing::textbook, rules.front());
  return rules.empty() ? "" : quantity(rules.size(), "rule");
}

}  // namespace paxoscope::ui
