#include "ui/kit/values.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/names.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

float badges(Canvas* list, const Observation& seen, float x, float middle_y, const std::vector<ServerId>& ids, float max_width) {
  const auto count = static_cast<float>(ids.size());
  // Many badges move closer together and overlap a little.
  float pitch = px(26);
  if (max_width > 0 && count > 1) pitch = std::min(pitch, (max_width - px(20)) / (count - 1));
  if (list != nullptr) {
    const float r = px(10);
    float at = x + r;
    for (ServerId id : ids) {
      list->AddCircleFilled({at, middle_y}, r, ink.bg3);
      list->AddCircle({at, middle_y}, r - 0.75f * scale(), ink.line2, 0, 1.5f * scale());
      text(*list, {at, middle_y}, Align::centre, Font::semibold, 11, ink.text, server_name(seen, id));
      at += pitch;
    }
  }
  return pitch * (count - 1) + px(20);
}

float boolean_mark(Canvas* list, float x, float middle_y, const FieldValue& value, ImU32 colour,
                   float css_size) {
  const float r = 7 * scale(), indent = px(22);
  if (list != nullptr) {
    quorum_mark(*list, {x + r, middle_y}, 7, value.number != 0);
    text(*list, {x + indent, middle_y}, Align::left, Font::mono, css_size, colour, value.text);
  }
  return indent + text_width(Font::mono, css_size, value.text);
}

}  // namespace

float draw_value(Canvas* list, const Context& context, float x, float middle_y, const FieldValue& value,
                 ImU32 colour, float css_size, float max_width) {
  switch (value.kind) {
    case FieldKind::epoch:
      if (value.epoch) return epoch_chip(list, x, middle_y, value.epoch, context.frame);
      break;
    case FieldKind::servers:
      if (!value.servers.empty()) return badges(list, context.frame.observation, x, middle_y, value.servers, max_width);
      break;
    case FieldKind::boolean: return boolean_mark(list, x, middle_y, value, colour, css_size);
    default:
      break;
  }
  const std::string_view words =
      value.text.empty() ? std::string_view("\xe2\x80\x93") : std::string_view(value.text);
  if (list == nullptr) return text_width(Font::mono, css_size, words);
  return text(*list, {x, middle_y}, Align::left, Font::mono, css_size, colour, words, max_width);
}

std::string format_decimal(int64_t value, int64_t scale) {
  std::string fraction = std::to_string(scale + value % scale).substr(1);
  while (!fraction.empty() && fraction.back() == '0') fraction.pop_back();
  return concat(value / scale, fraction.empty() ? "" : ".", fraction);
}

std::string seconds(TimeUs time_us) {
  char words[32];
  std::snprintf(words, sizeof words, "%.2f s", static_cast<double>(std::max<TimeUs>(time_us, 0)) / 1e6);
  return words;
}

float draw_arrow(Canvas& list, float x, float middle_y) {
  const ImU32 colour = ink.accent;
  const float y = std::round(middle_y), s = scale();
  list.AddLine({x, y}, {x + 12 * s, y}, colour, 1.5f * s);
  list.AddTriangleFilled({x + 16 * s, y}, {x + 11 * s, y + 3.5f * s}, {x + 11 * s, y - 3.5f * s}, colour);
  return 16 * s;
}

void draw_change(const Rect& row) {
  canvas().AddRectFilled(row.min, row.max, mix(ink.bg1, ink.accent, 0.14f), px(4));
  canvas().AddRectFilled({row.min.x, row.min.y + px(4)}, {row.min.x + px(3), row.max.y - px(4)}, ink.accent, px(1.5f));
}

std::string without_shared_end(std::string_view old, std::string_view now) {
  for (;;) {
    const size_t old_space = old.rfind(' '), now_space = now.rfind(' ');
    if (old_space == std::string_view::npos || now_space == std::string_view::npos) break;
    if (old.substr(old_space) != now.substr(now_space)) break;
    old = old.substr(0, old_space), now = now.substr(0, now_space);
  }
  return std::string(old);
}

std::string spoken_value(const Field& field) {
  std::string words = field.value.text;
  if (field.old) words += ", was " + field.old->text;
  if (field.on_disk) words += ", on disk " + field.on_disk->text;
  return words;
}

}  // namespace paxoscope::ui
