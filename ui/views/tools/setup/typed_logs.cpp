#include "ui/views/tools/setup/typed_logs.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/lesson_text.h"
#include "engine/file/setup_reader.h"
#include "feasibility/log_feasibility.h"
#include "ui/kit/reveal.h"
#include "view/describe_text.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// Returns what the user may not expect of the typed logs. Each sentence begins with a space.
std::string remarks_on(const WorldConfig& world, const ProtocolInfo& protocol) {
  std::string names;
  ServerSet untyped = first_members(world) & world.roles.acceptors;
  for (const InitialLog& log : world.initial_logs) {
    untyped &= ~server_bit(log.server);
    const std::string shown = server_name(world.names, log.server);
    if (!log.name.empty() && log.name != shown)
      names += concat(names.empty() ? " " : ", ", log.name, " is ", shown);
  }
  std::string remarks = names.empty() ? "" : names + ".";
  if (untyped != 0)
    remarks += concat(" ", name_list(world.names, untyped), count_of(untyped) == 1 ? " starts" : " start",
                      " empty.");
  const std::string ignored = ignored_initial_state(world, protocol);
  return ignored.empty() ? remarks : concat(remarks, " ", ignored, ".");
}

}  // namespace

void TypedLogs::assign(const std::vector<InitialLog>& logs) {
  text_.clear();
  for (const InitialLog& log : logs) append_item(text_, "\n", format_initial_log(log, logs));
}

void TypedLogs::parse(const ProtocolInfo& protocol, const std::vector<std::string>& names) {
  has_acceptors_ = protocol.supports.initial_acceptors;
  revealed_ = false;
  LogReading reading;
  ParsedLogs parsed = read_typed_state(text_, state_subject_of(protocol), reading);
  refuse_decided_indexes(parsed, reading);
  if (parsed.error.empty() && protocol.traits.has_gaps)
    doubt_repeated_commands(parsed.logs, parsed.lines, reading);
  const std::vector<std::string> lines = split_at(text_, '\n');
  refuse_doubts(parsed, reading, std::vector<std::string_view>(lines.begin(), lines.end()));
  logs_ = std::move(parsed.logs);
  names_ = names;
  uses_server_names_ = move_to_named_servers(logs_, names);
  lines_ = std::move(parsed.lines);
  for (size_t& line : lines_) ++line;
  syntax_warning_ = std::move(parsed.warning);
  skipped_ = std::move(reading.skipped);
  if (!skipped_.empty()) append_item(syntax_warning_, "; ", describe_skipped(skipped_));
  syntax_warning_ = capital(syntax_warning_);
  syntax_error_ = std::move(parsed.error);
  conflict_ = syntax_error_.empty() ? find_command_conflict(logs_, reading.commands, protocol.words.epoch)
                                    : std::nullopt;
  syntax_error_line_ = parsed.error_line + 1;
}

void TypedLogs::report(Status status, size_t line, const std::string& message) {
  status_ = status;
  marked_line_ = line;
  message_ = line == 0 ? message : concat("Line ", line, ": ", message);
}

void TypedLogs::judge(const WorldConfig& world, const ProtocolInfo& protocol) {
  if (!syntax_error_.empty()) return report(Status::error, syntax_error_line_, syntax_error_ + ".");
  for (size_t i = 0; i < logs_.size(); ++i)
    if (!contains(first_members(world), logs_[i].server))
      return report(Status::error, lines_[i],
                    concat(label_with_name(logs_, logs_[i].server),
                           " is not a member. Add servers, or remove its log."));
  if (!has_initial_state(world)) return report(Status::empty, 0, "");
  if (const auto usable = check_initial_state(world, protocol); !usable)
    return report(Status::error, 0, usable.error().text + ".");
  const LogVerdict verdict =
      conflict_ ? LogVerdict{LogVerdict::Kind::impossible, conflict_->server, conflict_->text}
                : judge_initial_logs(world, protocol);
  const std::string remarks =
      (syntax_warning_.empty() ? "" : concat(" ", syntax_warning_, ".")) + remarks_on(world, protocol);
  const char* subject = has_acceptors_ ? "these states" : "these logs";
  if (verdict.kind == LogVerdict::Kind::possible)
    return report(Status::possible, 0,
                  concat("Valid: a real run can produce ", subject, remarks.empty() ? "" : ".", remarks));
  if (verdict.kind == LogVerdict::Kind::unknown)
    return report(Status::unknown, 0,
                  concat(has_acceptors_ ? "These states" : "These logs",
                         " violate no property, but no run that produces them was found.", remarks));
  const auto log = std::find_if(logs_.begin(), logs_.end(),
                                [&](const InitialLog& one) { return one.server == verdict.server; });
  report(Status::impossible, lines_[static_cast<size_t>(log - logs_.begin())],
         concat("impossible. ", verdict.text, ". You can still run ", subject, ".", remarks));
}

bool TypedLogs::edit(Fields& fields, bool has_keyboard) {
  // The text must not scroll inside its box, or it would part from the marker and the preview. So the box has
  // a spare line, and stays wholly in view while the user types. If the panel is too low for that, they are
  // hidden meanwhile.
  const auto line_count = std::clamp<std::ptrdiff_t>(std::count(text_.begin(), text_.end(), '\n') + 2, 5, 18);
  const Rect box = fields.row(Fields::line_height() * static_cast<float>(line_count) +
                              2 * Fields::lines_padding() + px(2));
  const bool is_aligned = !has_keyboard || fields.keep_visible(box);
  rounded_rect(canvas(), box, px(6), ink.bg0, has_keyboard ? ink.accent : ink.line2, px(1));

  // The preview gives way to long lines, and has no row for a second log on one line.
  size_t longest = 0, line_start = 0;
  for (size_t i = 0; i <= text_.size(); ++i) {
    longest = std::max(longest, i - line_start);
    if (i < text_.size() && text_[i] == '\n') line_start = i + 1;
  }
  const float needed = text_width(Font::mono, 13, "0") * static_cast<float>(longest + 1) + px(20);
  const float split = box.min.x + std::round(std::max(box.width() * 0.5f, needed));
  const bool has_preview = is_aligned && !text_.empty() && split < box.max.x - px(60) &&
                           std::adjacent_find(lines_.begin(), lines_.end()) == lines_.end();
  if (has_preview)
    draw_preview({{split, box.min.y + Fields::lines_padding()},
                  {box.max.x - px(4), box.max.y - Fields::lines_padding()}});
  const auto mark_line = [&](size_t line, ImU32 colour) {
    if (!is_aligned || line == 0 || line > static_cast<size_t>(line_count)) return;
    const float top =
        box.min.y + Fields::lines_padding() + Fields::line_height() * static_cast<float>(line - 1);
    canvas().AddRectFilled({box.min.x + px(2), top}, {box.min.x + px(5), top + Fields::line_height()},
                           colour);
  };
  for (size_t i = 0; i < skipped_.size() && syntax_error_.empty(); ++i)
    mark_line(skipped_[i].line, ink.accent);
  if (!hides_verdict()) mark_line(marked_line_, ink.danger);
  return fields.lines(
      kFieldName, {box.min, {has_preview ? split : box.max.x, box.max.y}}, text_,
      concat(server_name(names_, 1), has_acceptors_ ? ": promised 5 accepted 3 x\n" : ": 1 1 2\n",
             server_name(names_, 2), has_acceptors_ ? ": promised 5" : ": 1 1"));
}

void TypedLogs::draw_preview(const Rect& area) const {
  hairline(canvas(), area.min, {area.min.x, area.max.y}, ink.line);
  const float height = Fields::line_height();
  for (size_t i = 0; i < logs_.size(); ++i) {
    ImVec2 corner{area.min.x + px(8), area.min.y + height * static_cast<float>(lines_[i] - 1)};
    if (corner.y + height > area.max.y) return;
    const std::string shown = server_name(names_, logs_[i].server);
    if (!logs_[i].name.empty() && logs_[i].name != shown)
      corner.x += std::max(
          px(16), px(4) + text({corner.x, corner.y + height / 2}, Font::semibold, 12, ink.text2, shown));
    for (const uint32_t term : logs_[i].terms) {
      const std::string label =
          term == 0 ? "-" : concat(term, logs_[i].value.empty() ? "" : " ", logs_[i].value);
      const Rect cell{
          {corner.x, corner.y + px(1)},
          {corner.x + std::ceil(text_width(Font::mono, 11, label)) + px(12), corner.y + height - px(1)}};
      if (cell.max.x > area.max.x - px(12)) {
        text({corner.x, cell.middle().y}, Font::regular, 11, ink.text2, "…");
        break;
      }
      if (term != 0)
        rounded_rect(canvas(), cell, px(4), 0, ink.epochs[(term - 1) % std::size(ink.epochs)].stroke, px(1));
      text(canvas(), cell.middle(), Align::centre, Font::mono, 11, ink.text, label);
      corner.x = cell.max.x + px(3);
    }
  }
}

std::string TypedLogs::shown_verdict() const {
  // paragraph() reads these characters as markup, and an error may quote the user's text.
  return without_marks(hides_verdict() ? syntax_warning_ : message_);
}

float TypedLogs::verdict_height(float width) const {
  return px(!is_question() ? 0
            : phone()      ? 46
                           : 28) +
         paragraph(nullptr, {0, 0}, width - px(22), 12, 18, 0, shown_verdict());
}

void TypedLogs::draw_verdict(Context& context, const Rect& area) {
  if (status_ == Status::empty) return;
  Rect row = area;
  const bool hidden = hides_verdict();
  if (is_question()) {
    row.min.y += px(phone() ? 46 : 28);
    reveal_row(context, {area.min, {area.max.x, row.min.y - px(2)}}, "Can a real run produce this state?",
               revealed_);
  }
  if (hidden && syntax_warning_.empty()) return;
  const float indent = px(22), width = row.width() - indent;
  const ImVec2 mark{row.min.x + px(8), row.min.y + px(9)};
  if (hidden || status_ == Status::unknown)
    text(canvas(), mark, Align::centre, Font::icon, 14, ink.text2, icon::question_circle);
  else
    quorum_mark(canvas(), mark, 7, status_ == Status::possible);
  paragraph(&canvas(), {row.min.x + indent, row.min.y}, width, 12, 18, ink.body, shown_verdict());
  context.semantics.add("setup verdict", SemanticRole::text, "Initial log check",
                        hidden ? syntax_warning_ : message_, row);
}

}  // namespace paxoscope::ui
