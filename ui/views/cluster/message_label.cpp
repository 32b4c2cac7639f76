#include "ui/views/cluster/message_label.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <vector>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/draw.h"
#include "ui/views/logs/byzantine_marks.h"
#include "view/fields.h"

namespace paxoscope::ui {
namespace {

/// Widths in a label whose text has size 12.
constexpr float kLabelPadding = 8;
constexpr float kOutcomeWidth = 14;
constexpr float kNumberWidth = 22;

const std::string& summary_of(const MessageView& message) {
  return message.summary.empty() ? message.value : message.summary;
}

const LogCell* cell_with_attempt(uint64_t attempt, const Observation& seen) {
  for (const ServerView& server : seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.attempt_id == attempt) return &cell;
  return nullptr;
}

/// Returns "x=1", "x=1, x=2" or "4 entries".
std::string carried_commands(const MessageView& message, const Observation& seen) {
  const size_t count = message.attempts.size();
  std::string words;
  for (const uint64_t attempt : message.attempts) {
    const LogCell* cell = cell_with_attempt(attempt, seen);
    if (cell == nullptr || count > 2 || (count == 2 && cell->content == CellContent::no_op))
      return quantity(count, "entry", "entries");
    append_item(words, ", ", cell->label);
  }
  return words;
}

/// Returns what a lesson's label says after the epoch, or nothing if the message's summary says it better.
std::optional<std::string> lesson_subject(const MessageView& message, const Observation& seen) {
  const bool refusal = message.family == MessageFamily::refusal;
  const bool reply = refusal || message.family == MessageFamily::reply;
  if (!refusal && message.traits.persisted == Persisted::entries) return "";
  // In single-decree Paxos the value matters in both phases, because a Promise reports one.
  if (seen.decides_one_value) return refusal ? "" : message.value;
  if (message.family == MessageFamily::decision) return std::nullopt;
  if (!reply) return carried_commands(message, seen);
  if (!refusal && message.traits.persisted == Persisted::promise && accepts_whole_logs(seen))
    return std::nullopt;
  // Several reported entries are only counted, because there may be gaps between them.
  if (const size_t count = message.attempts.size(); !refusal && count > 0)
    return "has " + (count == 1 ? carried_commands(message, seen) : quantity(count, "entry", "entries"));
  if (!message.epoch.is_term) return "";
  if (!refusal && message.traits.persisted == Persisted::promise) return "yes";
  return std::nullopt;
}

bool has_outcome_mark(const MessageView& message) {
  return is_lost(message) || message.family == MessageFamily::refusal || has_decision_tick(message);
}

/// Draws the mark of a rejection, a loss or a decision.
void draw_outcome_mark(const MessageView& message, ImVec2 at, float unit) {
  if (!has_outcome_mark(message)) return;
  if (message.family == MessageFamily::refusal) return rejection_mark(canvas(), at, 5 * unit, ink.danger);
  if (is_lost(message)) return cross(canvas(), at, 3.5f * unit, ink.danger, 1.8f * unit);
  tick(canvas(), at, ink.text, 4 * unit, 1.6f * unit);
}

float first_line_width(const MessageView& message, const Capsule& capsule, float size) {
  const float marks =
      (capsule.number != 0 ? kNumberWidth : 0) + (has_outcome_mark(message) ? kOutcomeWidth : 0);
  return text_width(Font::semibold, size, message.name) + marks * size / 12 * scale();
}

}  // namespace

bool has_decision_tick(const MessageView& message) {
  // A message that belongs to a phase is one vote among many, and decides nothing by itself.
  if (message.family != MessageFamily::decision || message.slot.phase != 0) return false;
  // These are the IDs of the fields that say how much of the log is decided.
  for (const char* id : {"Commit index", "Commit number", "Decided index"}) {
    const Field* field = find_field(message.fields, id);
    if (field != nullptr && field->value.kind == FieldKind::index) return field->value.number > 0;
  }
  return type_of(message) != "TimeoutNow";
}

std::string_view byzantine_note(const MessageView& message) {
  if (message.tray == TrayState::waiting) return "your move";
  if (message.tray == TrayState::withheld) return "withheld";
  if (message.slot.forged_name != 0) return "bad signature";
  return message.lie != LieKind::none ? "altered" : "";
}

std::string message_details(const MessageView& message, const Observation& seen, const ClusterStyle& style) {
  if (is_lost(message)) return "lost";
  if (is_in_tray(message)) return std::string(byzantine_note(message));
  if (message.slot.forged_name != 0)
    return concat("as ", server_name(seen, message.slot.forged_name), ": ", byzantine_note(message));
  // A link to the clients passes other servers, so its messages name their sender.
  if (is_client(message.to)) return concat("from ", server_name(seen, message.from), ": ", message.value);
  // Dozens of votes are in flight at once, so their labels must be short. The card has the view.
  if (const MessageSlot& slot = message.slot; slot.request != 0 && slot.index != 0)
    return concat(request_name(seen, slot.request), ", index ", slot.index);
  if (seen.byzantine.is_signed) return summary_of(message);
  if (!style.explains_messages) return summary_of(message);
  if (!message.epoch && seen.decides_one_value) return message.value;
  // The value in a Promise belongs to an earlier ballot than the promised one.
  const Field* accepted = seen.decides_one_value ? find_field(message.fields, "Accepted ballot") : nullptr;
  if (accepted != nullptr && accepted->value.epoch)
    return concat("has ", message.value, " from ", accepted->value.text);
  const std::optional<std::string> subject = lesson_subject(message, seen);
  if (!message.epoch || !subject) return summary_of(message);
  const std::string label = epoch_name(seen, message.epoch);
  return concat(seen.words.epoch, " ", label, subject->empty() || *subject == label ? "" : ", " + *subject);
}

void shape_capsule(const MessageView& message, const ClusterStyle& style, CapsuleForm form,
                   Capsule& capsule) {
  const float size = style.message_size;
  const float unit = size / 12 * scale();
  capsule.form = form == CapsuleForm::full && capsule.details.empty() ? CapsuleForm::name_only : form;
  if (!capsule.labelled()) {
    const float radius = form == CapsuleForm::heartbeat ? 3 : capsule.number != 0 ? 10 : 7;
    capsule.half_width = capsule.half_height = std::round(radius * unit);
    return;
  }
  const bool two_lines = capsule.form == CapsuleForm::full;
  const float second_line = two_lines ? text_width(Font::regular, size, capsule.details) : 0;
  const float width = std::max(first_line_width(message, capsule, size), second_line);
  capsule.half_width = std::ceil(width / 2 + kLabelPadding * unit);
  capsule.half_height = std::round((!two_lines ? 11 : style.explains_messages ? 16.5f : 19) * unit);
}

void draw_capsule_text(const MessageView& message, const Capsule& capsule, const ClusterStyle& style) {
  const float size = style.message_size;
  const float unit = size / 12 * scale();
  const ImVec2 middle = capsule_rect(capsule).middle();
  const auto draw_number = [&](ImVec2 at, ImU32 colour) {
    text(canvas(), at, Align::centre, Font::semibold, capsule.number > 9 ? 11 : 12, colour,
         std::to_string(capsule.number));
  };
  if (!capsule.labelled()) {
    capsule.number != 0 ? draw_number(middle, ink.text) : draw_outcome_mark(message, middle, unit * 0.75f);
    return;
  }
  const bool two_lines = capsule.form == CapsuleForm::full;
  const float half_line = two_lines ? px(size * (style.explains_messages ? 0.57f : 0.66f)) : 0;
  ImVec2 at{middle.x - first_line_width(message, capsule, size) / 2, middle.y - half_line};
  if (capsule.number != 0) {
    canvas().AddCircleFilled({at.x + 8 * unit, at.y}, 8 * unit, ink.accent);
    draw_number({at.x + 8 * unit, at.y}, ink.on_accent);
    at.x += kNumberWidth * unit;
  }
  if (has_outcome_mark(message)) {
    draw_outcome_mark(message, {at.x + 4 * unit, at.y}, unit);
    at.x += kOutcomeWidth * unit;
  }
  text(canvas(), at, Align::left, Font::semibold, size, ink.text, message.name);
  if (two_lines)
    text(canvas(), {middle.x, middle.y + half_line}, Align::centre, Font::regular, size, ink.text,
         capsule.details);
}

void draw_message_card(const Observation& seen, const MessageView& message, uint32_t others,
                       const Rect& anchor) {
  const ImVec2 display = ImGui::GetIO().DisplaySize;
  const float line = px(18);
  const float padding = px(10);
  const std::string title =
      concat(message.name, " from ", server_name(seen, message.from), " to ", server_name(seen, message.to));
  std::vector<std::string> notes;
  if (!summary_of(message).empty()) notes.push_back(summary_of(message));
  if (!byzantine_note(message).empty()) notes.emplace_back(byzantine_note(message));
  if (others > 0) notes.push_back("and " + quantity(others, "more message"));
  float names = 0;
  float values = 0;
  for (const Field& field : message.fields) {
    names = std::max(names, text_width(Font::regular, 12, field.name) + px(12));
    values = std::max(values, text_width(Font::mono, 12, field.value.text));
  }
  float width = std::max(text_width(Font::semibold, 12, title), names + values);
  for (const std::string& note : notes) width = std::max(width, text_width(Font::regular, 12, note));
  width = std::min(std::ceil(width) + 1, std::min(px(400), display.x - 4 * padding));
  const float gap = message.fields.empty() ? 0 : px(6);
  const ImVec2 size{width + 2 * padding,
                    line * static_cast<float>(1 + notes.size() + message.fields.size()) + gap + padding};
  const bool below = anchor.max.y + px(12) + size.y <= display.y;
  const ImVec2 corner{
      std::round(std::max(std::min(anchor.middle().x - size.x / 2, display.x - size.x - px(4)), px(4))),
      std::round(below ? anchor.max.y + px(8) : std::max(anchor.min.y - px(8) - size.y, 0.0f))};
  rounded_rect(overlay(), corner, along(corner, size, 1), px(8), ink.bg2, ink.line2, px(1));
  ImVec2 at{corner.x + padding, corner.y + (padding + line) / 2};
  text(overlay(), at, Align::left, Font::semibold, 12, ink.text, title, width);
  for (const std::string& note : notes) {
    at.y += line;
    text(overlay(), at, Align::left, Font::regular, 12, ink.text, note, width);
  }
  at.y += gap;
  for (const Field& field : message.fields) {
    at.y += line;
    text(overlay(), at, Align::left, Font::regular, 12, ink.text2, field.name, width);
    if (names < width)
      text(overlay(), {at.x + names, at.y}, Align::left, Font::mono, 12, ink.text, field.value.text,
           width - names);
  }
}

}  // namespace paxoscope::ui
