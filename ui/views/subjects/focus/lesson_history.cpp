#include "ui/views/subjects/focus/lesson_history.h"

#include <algorithm>
#include <cmath>

#include "analysis/subjects/history_order.h"
#include "base/text.h"
#include "exam/consistency_models.h"
#include "ui/kit/draw.h"
#include "ui/views/history/history_view.h"
#include "ui/views/subjects/subject_view.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxLessonOperations = 12;
/// The axis has room for this many invocations and responses, so that bars stay put as a short history grows.
constexpr size_t kMinLessonHistoryEvents = 8;
constexpr float kLessonLanePitch = 58, kLessonHistoryWidth = 620;

/// Only the orders of the consistency view need names for the operations. Elsewhere, a letter could be taken
/// for a server's.
HistoryStyle lesson_history_style(const Scenario& scenario, StepView view, float zoom) {
  bool has_letters = view == StepView::consistency;
  for (size_t step = 0; step < scenario.steps.size(); ++step)
    has_letters |= step_focus(scenario.steps, step).view == StepView::consistency;
  return {kLessonLanePitch * zoom,
          22 * zoom,
          12 * zoom,
          true,
          view == StepView::stale_read,
          true,
          nullptr,
          2,
          !has_letters};
}

/// Returns "read x=1 at B".
std::string operation_at_server(const Observation& seen, uint32_t position) {
  return concat(exam::keyed_caption(seen.operations[position]), " at ",
                server_name(seen, seen.operations[position].server));
}

/// A history as a view shows it, with its order and the line that states it.
struct OrderedHistory {
  Observation seen;
  HistoryOrder order;
  SubjectPicture verdict;
};

OrderedHistory ordered_history(const Observation& seen, StepView view) {
  OrderedHistory history{seen, {}, {}};
  if (view == StepView::history) return history;
  std::vector<OperationView>& operations = history.seen.operations;
  if (view == StepView::consistency) {
    if (const std::optional<HistoryModels> models = judge_history(operations))
      history.verdict.summary = models_table(seen, *models);
    return history;
  }
  PictureLine& line = history.verdict.conclusion;
  if (view == StepView::stale_read && make_last_read_stale(operations))
    line.push_back({"If the last read had found no value:", PictureSpan::Tone::faint});
  history.order = find_history_order(operations);
  if (history.order.order.empty() && history.order.unexplained.empty()) return {seen, {}, {}};
  const auto name = [&](uint32_t position) { return operation_at_server(history.seen, position); };
  for (const uint32_t position : history.order.order) {
    const bool is_first = position == history.order.order.front();
    line.push_back({is_first ? "Linearization order:" : "→",
                    is_first ? PictureSpan::Tone::good : PictureSpan::Tone::faint});
    line.push_back({name(position)});
  }
  if (history.order.unexplained.empty()) return history;
  for (const uint32_t position : history.order.unexplained) operations[position].cannot_be_ordered = true;
  line.push_back({"not linearizable.", PictureSpan::Tone::bad});
  line.push_back({concat("No point within its bar explains ", name(history.order.unexplained.front()), ".")});
  return history;
}

/// Draws each point as early as the order allows, with its number.
void draw_linearization(Context& context, const HistoryView& view, const HistoryAxis& axis, float top,
                        const std::vector<uint32_t>& order, float pitch, float zoom) {
  float earliest = 0;
  std::vector<float> bounds;
  bounds.reserve(order.size());
  for (const uint32_t position : order)
    bounds.push_back(earliest = std::max(earliest, view.bar_of(position, axis, top).min.x));
  for (size_t i = 0; i < order.size(); ++i) {
    // Points with the same bound share the space up to the next invocation or response.
    const auto same = std::equal_range(bounds.begin(), bounds.end(), bounds[i]);
    const auto before = static_cast<float>(bounds.begin() + static_cast<std::ptrdiff_t>(i) - same.first);
    const float share = (before + 1) / static_cast<float>(same.second - same.first + 1);
    const ImVec2 point{std::round(bounds[i] + pitch * (0.2f + 0.8f * share)),
                       view.bar_of(order[i], axis, top).middle().y};
    const float radius = std::min(px(9 * zoom), std::max(pitch * 0.2f, px(7)));
    canvas().AddCircleFilled(point, radius, ink.ok);
    text(canvas(), point, Align::centre, Font::semibold, 11 * zoom, ink.bg0, concat(i + 1));
    context.semantics.add(
        concat("linearization point ", i), SemanticRole::text, concat("Linearization point ", i + 1),
        operation_at_server(context.frame.observation, order[i]), around(point, radius, radius));
  }
}

}  // namespace

PictureTable models_table(const Observation& seen, const HistoryModels& models) {
  const auto letters = [](const std::vector<uint32_t>& positions, const char* separator) {
    std::string text;
    for (const uint32_t position : positions) append_item(text, separator, exam::operation_letter(position));
    return text;
  };
  PictureTable table;
  table.columns.resize(3);
  const auto add = [&](const char* model, bool holds, std::string evidence) {
    const PictureSpan verdict{holds ? "Yes" : "No", holds ? PictureSpan::Tone::good : PictureSpan::Tone::bad};
    table.rows.push_back({.cells = {{{model}}, {verdict}, {{std::move(evidence)}}}});
  };
  add("Linearizable", models.is_linearizable, "");
  add("Sequential", models.is_sequential,
      models.is_sequential ? letters(models.sequential_order, " → ")
                           : "no order explains " + letters(models.sequential_conflict, " and "));
  std::string views;
  for (const CausalView& view : models.client_orders)
    append_item(views, "; ", server_name(seen, view.process), ": ", letters(view.order, " "));
  add("Causal", models.is_causal,
      models.is_sequential ? ""
      : models.is_causal   ? views
                           : "a read misses a write that it depends on");
  return table;
}

bool has_lesson_history(const Observation& seen) {
  return seen.operations.size() <= kMaxLessonOperations;
}

float lesson_history_height(Context context, float width, StepView view, float zoom) {
  const Observation& seen = context.frame.observation;
  return HistoryView(context, lesson_history_style(context.frame.scenario, view, zoom)).height() +
         subject_picture_height(std::min(width, px(kLessonHistoryWidth * zoom)) - px(16),
                                ordered_history(seen, view).verdict, std::round(13 * zoom));
}

void draw_lesson_history(Context& context, const Rect& area, StepView view, float zoom) {
  // Events stand at equal distances, because only their order matters.
  std::vector<uint64_t> events;
  for (const OperationView& operation : context.frame.observation.operations) {
    events.push_back(operation.invoked_event);
    if (operation.returned_event > operation.invoked_event) events.push_back(operation.returned_event);
  }
  const float half = std::min(area.width(), px(kLessonHistoryWidth * zoom)) / 2;
  const float heads = std::round(area.middle().x - half);
  const float right = std::round(std::min(area.middle().x + half, area.max.x - px(6)));
  const float left = heads + px(30 + 20 * zoom);
  const float pitch = (right - left) / static_cast<float>(std::max(events.size(), kMinLessonHistoryEvents));
  const auto x_of = [&](TimeUs, uint64_t event) {
    const auto earlier =
        std::count_if(events.begin(), events.end(), [&](uint64_t other) { return other < event; });
    return left + pitch * static_cast<float>(earlier);
  };
  const OrderedHistory history = ordered_history(context.frame.observation, view);
  const Frame frame = context.frame.with(history.seen, context.frame.timeline);
  Context shown = context.with(frame);
  HistoryView lanes(shown, lesson_history_style(context.frame.scenario, view, zoom));
  const HistoryAxis axis{heads, left, right, x_of};
  const float bottom = area.min.y + lanes.height();
  lanes.draw(axis, area.min.y, nullptr);
  draw_linearization(shown, lanes, axis, area.min.y, history.order.order, pitch, zoom);
  draw_subject_picture(shown, {{heads + px(8), bottom}, {heads + 2 * half - px(8), area.max.y}},
                       history.verdict, std::round(13 * zoom));
}

}  // namespace paxoscope::ui
