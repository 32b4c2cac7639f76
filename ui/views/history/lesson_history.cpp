#include "ui/views/history/lesson_history.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/draw.h"
#include "ui/views/history/history_view.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxLessonOperations = 12;
/// The axis has room for this many invocations and responses, so that bars stay put as a short history grows.
constexpr size_t kMinLessonHistoryEvents = 8;
constexpr float kLessonLanePitch = 58;

HistoryStyle lesson_history_style(float zoom) {
  return {kLessonLanePitch * zoom, 22 * zoom, 12 * zoom, true, false, true, nullptr, 2};
}

}  // namespace

bool has_lesson_history(const Observation& seen) {
  return seen.operations.size() <= kMaxLessonOperations;
}

float lesson_history_height(Context context, float zoom) {
  return HistoryView(context, lesson_history_style(zoom)).height();
}

void draw_lesson_history(Context& context, const Rect& area, float zoom) {
  // Events stand at equal distances, because only their order matters.
  std::vector<uint64_t> events;
  for (const OperationView& operation : context.frame.observation.operations) {
    events.push_back(operation.invoked_event);
    if (operation.returned_event > operation.invoked_event) events.push_back(operation.returned_event);
  }
  const float half = std::min(area.width(), px(620 * zoom)) / 2;
  const float heads = std::round(area.middle().x - half);
  const float right = std::round(std::min(area.middle().x + half, area.max.x - px(6)));
  const float left = heads + px(30 + 20 * zoom);
  const float pitch = (right - left) / static_cast<float>(std::max(events.size(), kMinLessonHistoryEvents));
  const auto x_of = [&](TimeUs, uint64_t event) {
    const auto earlier =
        std::count_if(events.begin(), events.end(), [&](uint64_t other) { return other < event; });
    return left + pitch * static_cast<float>(earlier);
  };
  HistoryView(context, lesson_history_style(zoom)).draw({heads, left, right, x_of}, area.min.y, nullptr);
}

}  // namespace paxoscope::ui
