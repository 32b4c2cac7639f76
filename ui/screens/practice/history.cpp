// What clients saw, as a question shows it: a lane for each server that was asked.
#include <algorithm>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

std::string words_of(const OperationView& operation) {
  if (!operation.command.starts_with("get")) return "writes " + operation.command.substr(operation.command.find('=') + 1);
  if (operation.returned_us < 0) return "reads\u2026";
  return operation.result.empty() ? "reads no value" : "reads " + operation.result;
}

/// A point on each bar's lower edge, from left to right in this order; apart as far as the bars allow.
void draw_order(const std::vector<Rect>& bars, const std::string& order) {
  const auto bar = [&](size_t rank) { return bars[static_cast<size_t>(order[rank] - 'a')]; };
  float x = 0;
  for (size_t rank = 0; rank < order.size(); ++rank) {
    const float earliest = std::max(x, bar(rank).min.x);
    float step = px(30);
    for (size_t later = rank; later < order.size(); ++later) step = std::min(step, (bar(later).max.x - earliest) / static_cast<float>(later - rank + 2));
    x = earliest + step;
    canvas().AddCircleFilled({x, bar(rank).max.y - px(2)}, px(5), ink.ok, 24);
  }
}

}  // namespace

void draw_exam_history(Context& context, const Rect& area, const LessonLook& look, const std::vector<OperationView>& whole, const Sheet& sheet) {
  const bool phone = look.form == LessonForm::phone;
  const float lane = std::min(px(132), area.height() / static_cast<float>(std::max<size_t>(look.seen.servers.size(), 1)));
  const float left = area.min.x + px(phone ? 44 : 72), css = phone ? 13 : 17, half = std::min(px(20), lane * 0.2f);
  const auto x_of = [&](uint64_t event) { return left + (area.max.x - left) * static_cast<float>(exam::place_permille(event, whole)) / 1000; };
  const float top = area.min.y + std::max(0.0f, (area.height() - lane * static_cast<float>(look.seen.servers.size())) / 2);
  for (size_t i = 0; i < look.seen.servers.size(); ++i) {
    const float middle = top + lane * (static_cast<float>(i) + 0.5f);
    canvas().AddCircle({area.min.x + px(24), middle}, px(phone ? 15 : 22), ink.line2, 32, line_width(1.5f));
    text(canvas(), {area.min.x + px(24), middle}, Align::centre, Font::semibold, phone ? 14 : 18, ink.text, server_label(look.seen.servers[i].id));
    hairline(canvas(), {left, middle}, {area.max.x, middle}, ink.line);
  }
  std::vector<Rect> bars;
  for (size_t i = 0; i < look.seen.operations.size(); ++i) {
    const OperationView& operation = look.seen.operations[i];
    const float middle = top + lane * (static_cast<float>(operation.server) - 0.5f);
    const float begin = x_of(operation.invoked_event);
    const float end = std::max(x_of(operation.returned_us < 0 ? look.seen.event.number : operation.returned_event), begin + px(20));
    const bool clash = !sheet.open && operation.cannot_be_ordered, writes = !operation.command.starts_with("get");
    const ImU32 edge = clash ? ink.danger : writes ? ink.accent : ink.text2;
    bars.push_back({{begin, middle - half}, {end, middle + half}});
    rounded_rect(canvas(), bars.back(), px(6), mix(ink.bg0, edge, writes ? 0.3f : 0.12f), edge, line_width(2));
    text(canvas(), {begin + px(11), middle}, Align::centre, Font::semibold, css, ink.text, exam::operation_letter(i));
    // Neighbours say it above and below in turn, so that short ones have room, too.
    const auto before = std::count_if(look.seen.operations.data(), &operation, [&](const OperationView& one) { return one.server == operation.server; });
    const float line = middle + (before % 2 == 0 ? -1 : 1) * (half + px(css * 0.85f));
    const float inside = std::min(begin, area.max.x - text_width(Font::semibold, css, words_of(operation)));
    text({inside, line}, Font::semibold, css, clash ? ink.danger : ink.text, words_of(operation));
    context.semantics.add(concat("operation ", i + 1), SemanticRole::text, concat(exam::operation_letter(i), ": ", server_label(operation.server), " ", words_of(operation)),
                          concat("invoked at ", time_label(operation.invoked_us), operation.returned_us < 0 ? ", pending" : ", returned at " + time_label(operation.returned_us)),
                          bars.back());
  }
  if (!sheet.open && bars.size() == sheet.question.order.size()) draw_order(bars, sheet.question.order);
}

}  // namespace paxoscope::ui
