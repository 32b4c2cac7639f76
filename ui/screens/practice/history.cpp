// What clients saw, as a question shows it: a lane for each server that was asked.
#include <algorithm>

#include "base/text.h"
#include "exam/consistency_models.h"
#include "exam/kind_numbers.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/views/history/history_view.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

/// A point on each bar's upper edge, from left to right in this order; apart as far as the bars allow.
void draw_order(const std::vector<Rect>& bars, const std::string& order) {
  const auto bar = [&](size_t rank) { return bars[static_cast<size_t>(order[rank] - 'a')]; };
  float x = 0;
  for (size_t rank = 0; rank < order.size(); ++rank) {
    const float earliest = std::max(x, bar(rank).min.x);
    float step = px(30);
    for (size_t later = rank; later < order.size(); ++later) step = std::min(step, (bar(later).max.x - earliest) / static_cast<float>(later - rank + 2));
    x = earliest + step;
    draw_linearization_point({x, bar(rank).min.y}, 1.5f);
  }
}

}  // namespace

void draw_exam_history(Context& context, const Rect& area, const LessonLook& look, const std::vector<OperationView>& whole, const Sheet& sheet) {
  const bool phone = look.form == LessonForm::phone;
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const float lane = std::min(126.0f, area.height() / scale() / static_cast<float>(std::max<size_t>(look.seen.servers.size(), 1)) - 8);
  // Local reads take no time, so the last one needs room after its invocation.
  const bool models = sheet.question.kind == exam::kConsistencyModelsKind;
  const float right = area.max.x - px(models ? 56 : 0);
  HistoryView view(of_look, {lane, std::min(40.0f, lane * 0.42f), phone ? 13.0f : 17.0f, true, !sheet.open && !models, models});
  const float left = area.min.x + px(phone ? 44 : 72), top = area.min.y + std::max(0.0f, (area.height() - view.height()) / 2);
  const auto x_of = [&](TimeUs, uint64_t event) { return left + (right - left) * static_cast<float>(exam::place_permille(event, whole)) / 1000; };
  const HistoryAxis axis{area.min.x, left, area.max.x, x_of};
  view.draw(axis, top, nullptr);
  std::vector<Rect> bars;
  for (size_t i = 0; i < look.seen.operations.size(); ++i) bars.push_back(view.bar_of(i, axis, top));
  if (!sheet.open && bars.size() == sheet.question.order.size()) draw_order(bars, sheet.question.order);
}

}  // namespace paxoscope::ui
