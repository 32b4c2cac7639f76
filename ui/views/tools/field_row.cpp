#include "ui/views/tools/field_row.h"

#include <algorithm>

#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/inspector.h"
#include "ui/views/tools/watch/watch_bar.h"

namespace paxoscope::ui {
namespace {

constexpr float kFieldRow = 24, kSecondLine = 18;

/// Draws the value that a crash would bring back, after a disk symbol and, if there is room, "on disk".
void draw_on_disk(Context& context, float x, float right, float middle, const FieldValue& value) {
  constexpr std::string_view kWords = "on disk";
  const float width = draw_value(nullptr, context, 0, 0, value, 0, 13);
  const float words = text_width(Font::regular, 12, kWords) + px(6);
  float at = std::max(right - width, x + px(30));
  draw_value(&canvas(), context, at, middle, value, ink.text2, 13, std::max(right - at, px(16)));
  if (at - words - px(24) > x) {
    at -= words;
    text({at, middle}, Font::regular, 12, ink.text2, kWords);
  }
  disk(canvas(), {at - px(12), middle}, ink.text2);
}

/// Draws the old value and the arrow from `x`, or from further left if both values need the room. Reduces the
/// font `size` if that is not enough. Returns the x at which the new value begins.
float draw_old(Context& context, float x, float leftmost, float right, float middle, const Field& field,
               float& size) {
  const float arrow = px(32), slack = px(2);  // Rounding must not cut a value that just fits.
  FieldValue old = *field.old;
  float new_width = 0, old_width = 0;
  const auto measure = [&] {
    new_width = draw_value(nullptr, context, 0, 0, field.value, 0, size);
    old_width = draw_value(nullptr, context, 0, 0, old, 0, size);
    return old_width + arrow + new_width + slack;
  };
  if (x + measure() > right) old.text = without_shared_end(old.text, field.value.text);
  if (leftmost + measure() > right) size = 12, measure();
  x = std::clamp(right - old_width - arrow - new_width - slack, std::min(leftmost, x), x);
  // The new value keeps its room; the old one is shortened first.
  const float old_room = std::max(right - x - arrow - new_width, (right - x) / 3);
  x += draw_value(&canvas(), context, x, middle, old, ink.text2, size, old_room) + px(8);
  return x + draw_arrow(canvas(), x, middle) + px(8);
}

std::string field_tooltip(const Field& field, const Frame& frame) {
  const std::string meaning = shown_name(field) == field.name ? "" : field.name + ". ";
  if (field.on_disk)
    return meaning + "Not yet persisted. If the server crashed now, the value would revert to " +
           field.on_disk->text;
  if (field.optional_on_disk)
    return meaning + "Volatile in the paper. This implementation also stores it, as an optimization";
  if (field.durable) return meaning + "Persistent state: survives a crash";
  // Only a server's fields have variables, and a trace does not say which of them are persistent.
  return field.variable.empty() || frame.recording != nullptr ? ""
                                                              : meaning + "Volatile state: lost in a crash";
}

}  // namespace

float field_row_height(const Context& context, const Rect& area, const Field& field) {
  const bool fits =
      text_width(Font::regular, 13, shown_name(field)) <= px(kFieldValueAt - 28) &&
      draw_value(nullptr, context, 0, 0, field.value, 0, 13) <= area.width() - px(kFieldValueAt + 16);
  return fits ? kFieldRow : kFieldRow + kSecondLine;
}

void draw_field_row(Context& context, const Rect& area, const Rect& row, const Field& field) {
  const bool changed = field.old.has_value(), two_lines = row.height() > px(kFieldRow);
  if (changed) draw_change(row);
  const float left = row.min.x + px(12), right = area.max.x - px(16), middle = row.max.y - px(11);
  const float name_width = text({left, row.min.y + px(11)}, Font::regular, 13, changed ? ink.text : ink.text2,
                                shown_name(field), right - left);
  float x = area.min.x + px(two_lines ? 32 : kFieldValueAt), size = 13;
  if (changed)
    x = draw_old(context, x, left + (two_lines ? 0 : name_width) + px(12), right, middle, field, size);
  x += draw_value(&canvas(), context, x, middle, field.value, ink.text, size, std::max(right - x, px(24)));
  constexpr std::string_view kOptimization = "stored (optimization)";
  if (field.on_disk)
    draw_on_disk(context, x, right, middle, *field.on_disk);
  else if (field.optional_on_disk && x + px(8) + text_width(Font::regular, 12, kOptimization) <= right)
    text(canvas(), {right, middle}, Align::right, Font::regular, 12, ink.text2, kOptimization);
  if (hovered(inspector_scroll(context).clipped(row)))
    tooltip(field_tooltip(field, context.frame) +
            (can_watch(context.frame) && !field.variable.empty() ? ". Click to find its changes" : ""));
}

}  // namespace paxoscope::ui
