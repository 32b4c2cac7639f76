// The lab's History panel: the history view on the timeline's axis, with the zones of register values and the checker's verdict.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/magnified.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/history/history_view.h"
#include "ui/views/history/sequential_check.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/spacetime/lane_order.h"
#include "ui/views/timeline/time_axis.h"

namespace paxoscope::ui {
namespace {

constexpr float kHistoryPitch = 24, kBar = 18, kGap = 6, kHistoryLegend = 26, kLanesLeast = 90;
constexpr size_t kMaxCaptionedOperations = 24;
constexpr float kHistoryHeight = 320;  ///< With more than this, the panel is magnified.

Scroll& history_scroll(const Context& context) { return context.memory.of<Scroll>("history"); }

/// One row for each key: the time in which a value must have been the register's, or may have been so for a moment.
class ZonesView {
 public:
  ZonesView(Context& context, const Lanes& times, float top) : context_(context), times_(times), top_(top) {}

  static float height(const std::vector<ZoneView>& zones) {
    float rows = 0;
    for (size_t i = 0; i < zones.size(); ++i) rows += i == 0 || zones[i].key != zones[i - 1].key ? px(kHistoryPitch) : 0;
    return rows == 0 ? 0 : rows + px(kGap);
  }
  void draw() {
    const auto& zones = context_.frame.observation.zones;
    for (size_t i = 0; i < zones.size(); ++i) {
      const bool first = i == 0 || zones[i].key != zones[i - 1].key;
      if (first && i != 0) top_ += px(kHistoryPitch);
      if (first) labels_ = {};
      if (first)
        text(canvas(), {times_.left - px(12), top_ + px(kHistoryPitch) / 2}, Align::right, Font::mono, 13, ink.text2, zones[i].key);
      draw(zones[i]);
    }
  }

 private:
  void draw(const ZoneView& zone) {
    if (!times_.overlaps(zone.from_us, zone.to_us)) return;
    const float y = top_ + px(3);
    Rect bar{{std::round(std::max(times_.x_of(zone.from_us), times_.left)), y}, {0, y + px(kBar)}};
    bar.max.x = std::max(std::round(std::min(times_.x_of(zone.to_us), times_.right)), bar.min.x + px(3));
    const ImU32 edge = zone.clashes ? ink.danger : ink.accent;
    if (zone.held)
      rounded_rect(canvas(), bar, px(4), mix(ink.bg0, edge, 0.25f), edge, px(1));
    else dashed_rect(canvas(), bar, px(4), edge, px(1), px(4), px(3));
    if (zone.clashes) hatch(canvas(), bar, with_alpha(ink.danger, 0.45f), px(6));
    const std::string value = zone.value.empty() ? "nothing" : zone.value;
    const float width = text_width(Font::mono, 11, value) + px(8);
    if (width <= bar.width() && labels_.take({bar.min, {bar.min.x + width, bar.max.y}}))
      text({bar.min.x + px(5), bar.middle().y}, Font::mono, 11, ink.text, value);
    const std::string words = concat(zone.held ? "must be the value from " : "must be the value at some point from ", time_label(zone.from_us), " to ",
                                      time_label(zone.to_us), zone.clashes ? ", which conflicts with another value" : "");
    context_.semantics.add(concat("zone ", zone.key, " ", value), SemanticRole::text, concat(zone.key, " = ", value), words, bar);
    if (hovered(bar)) tooltip(concat(zone.key, " = ", value, ": ", words));
  }

  Context& context_;
  const Lanes& times_;
  float top_;
  LabelRoom labels_;  ///< Of the current row, whose zones may overlap.
};

/// Says what is wrong, or nothing.
std::string problem_of(const std::vector<OperationView>& operations) {
  constexpr int kNamed = 4;
  std::string names, key;
  int count = 0;
  for (const OperationView& operation : operations) {
    if (!operation.cannot_be_ordered) continue;
    key = operation.key;
    if (++count <= kNamed) names += concat(count > 1 ? ", " : "", operation.id, " `", operation_label(operation), "`");
  }
  if (count == 0) return {};
  if (count > kNamed) names += concat(" and ", count - kNamed, " more");
  return concat("**The history is not linearizable**", key.empty() ? "" : " for `", key, key.empty() ? "" : "`", ". No valid order exists for ",
                 names, ".");
}

/// Returns what to say about the chosen consistency model, which may be nothing.
std::string history_verdict_text(Context& context) {
  if (!shows_history_verdict(context)) return {};
  if (const SequentialVerdict* sequential = sequential_verdict(context)) return sequential->text;
  std::string problem = problem_of(context.frame.observation.operations);
  if (!problem.empty() || context.frame.recording != nullptr) return problem;
  return is_proved_linearizable(context) ? "**The history is linearizable.**" : "**No violation has been found** so far.";
}

LegendItem bar_item(OperationEnd end, const char* meaning) {
  const bool open = end == OperationEnd::open;
  return {meaning, open ? 2.6f : 2.0f, [end, open](const Context&, const Rect& rect) {
            draw_operation_bar({rect.min, {open ? rect.min.x + px(8) : rect.max.x, rect.max.y}}, end, false, false, ink.neutral.fill);
            if (end == OperationEnd::failed) cross(canvas(), {rect.min.x + px(8), rect.middle().y}, px(3), ink.danger, 1.5f * scale());
          }};
}

void draw_history_legend(Context& context, const Rect& row) {
  std::vector<LegendItem> items = {
      bar_item(OperationEnd::ok, "completed"), bar_item(OperationEnd::open, "pending"), bar_item(OperationEnd::unknown, "unknown"),
      bar_item(OperationEnd::failed, "failed")};
  const bool sequential = sequential_verdict(context) != nullptr, revealed = shows_history_verdict(context);
  if (revealed && !sequential) items.push_back({"linearization point", 0.5f, [](const Context&, const Rect& rect) { draw_linearization_point(rect.middle()); }});
  if (revealed && !sequential && !context.frame.observation.zones.empty())
    items.push_back({"value held throughout", 2, [](const Context&, const Rect& rect) {
                       rounded_rect(canvas(), rect, px(4), mix(ink.bg0, ink.accent, 0.25f), ink.accent, px(1));
                     }});
  draw_legend_row(context, row, std::move(items), 12, Align::left);
  context.semantics.add("history legend", SemanticRole::text, "Legend",
                        concat("Each bar is an operation, from invocation to response. It fades out while the operation is pending, is "
                        "dashed if the outcome is unknown, and has a cross if it failed. ",
                        !revealed ? "" : sequential ? "Numbers give one valid order. Operations hatched in red violate sequential consistency."
                                   : "A dot marks a possible linearization point. Operations hatched in red violate linearizability."), row);
}

void draw_problem(Context& context, const Rect& row, const std::string& problem) {
  const SequentialVerdict* sequential = sequential_verdict(context);
  const bool violated = sequential == nullptr && !problem_of(context.frame.observation.operations).empty();
  const ConsistencyVerdict verdict = sequential != nullptr ? sequential->verdict : violated ? ConsistencyVerdict::no
                                     : is_proved_linearizable(context) ? ConsistencyVerdict::yes : ConsistencyVerdict::undecided;
  const ImU32 colour = verdict == ConsistencyVerdict::no ? ink.danger : verdict == ConsistencyVerdict::yes ? ink.ok : ink.text2;
  rounded_rect(canvas(), row, px(6), mix(ink.bg0, colour, 0.1f), with_alpha(colour, 0.6f), px(1));
  if (verdict != ConsistencyVerdict::undecided) quorum_mark(canvas(), {row.min.x + px(16), row.min.y + px(14)}, 7, verdict == ConsistencyVerdict::yes);
  canvas().PushClipRect(row.min, row.max, true);
  paragraph(&canvas(), {row.min.x + px(32), row.min.y + px(4)}, row.width() - px(40), 12, 18, ink.body, problem);
  canvas().PopClipRect();
  if (hovered(row)) tooltip(problem);
  context.semantics.add("history problem", SemanticRole::text, sequential != nullptr ? "Sequential consistency" : violated ? "Not linearizable" : "Linearizability",
                        problem, row);
}

void draw_no_operations(Context& context, const Rect& area) {
  draw_nothing_yet(context, area, "No operations yet",
                   "This panel shows each client operation from invocation to response. Add a client or "
                   "propose a command to fill it.");
}

void draw_history_lanes(Context& context, const Rect& area) {
  const SequentialVerdict* sequential = sequential_verdict(context);
  const bool revealed = shows_history_verdict(context), has_zones = revealed && sequential == nullptr;
  HistoryStyle style{.shows_violations = revealed, .sequential = sequential};
  const HistoryStyle captioned{58, 24, 13, false, revealed, false, sequential, true};
  if (magnification() > 1 && context.frame.observation.operations.size() <= kMaxCaptionedOperations &&
      HistoryView(context, captioned).height() <= px(kHistoryHeight))
    style = captioned;
  HistoryView view(context, style);
  const float zones = !has_zones ? 0 : ZonesView::height(context.frame.observation.zones), height = zones + view.height();
  // A low view needs its height for the lanes.
  const float legend = px(area.height() < px(kHistoryLegend + kLanesLeast) ? 6 : kHistoryLegend);
  const Lanes times(context.frame, {area.min, {area.max.x, area.max.y - legend}}, context.timeline_view);
  const Rect ground{{times.left, times.top}, {times.right, times.bottom}};
  canvas().PushClipRect({times.left - px(1), area.min.y}, {times.right + px(1), times.area.max.y}, true);
  draw_time_grid(context, times);
  canvas().PopClipRect();

  Scroll& scroll = history_scroll(context);
  scroll.begin(context, {{times.area.min.x, times.top}, {times.area.max.x, times.bottom}}, height);
  if (has_zones) ZonesView(context, times, scroll.top() + px(kGap)).draw();
  const HistoryAxis axis{times.area.min.x, times.left, times.right, [&](TimeUs time_us, uint64_t) { return times.x_of(time_us); }};
  const bool any = view.draw(axis, scroll.top() + zones, &scroll);
  scroll.end(height);
  if (!any)
    text(canvas(), {(times.left + times.right) / 2, times.bottom - px(18)}, Align::centre, Font::regular, 12,
         ink.text2, "No operations in this time range", times.right - times.left);

  draw_time_header(context, times);
  const float left = area.min.x + px(16), right = area.max.x - px(16), foot = area.max.y - legend;
  if (legend > px(6)) draw_history_legend(context, {{left, foot}, {right, area.max.y}});
  if (context.selection.hovering.kind != Item::Kind::none || !hovered(ground)) return;
  hand_cursor();
  if (clicked(ground)) ask_time(context, std::max<TimeUs>(times.time_at(ImGui::GetIO().MousePos.x), 0));
}

void draw_operation_row(Context& context, const Rect& row, const OperationView& operation, bool violates, uint32_t position) {
  constexpr const char* kEnds[] = {"pending", "completed", "failed", "unknown"};
  const char* end = kEnds[static_cast<size_t>(operation.end)];
  const std::string label = (position == 0 ? "" : concat(position, ": ")) + operation_label(operation);
  const bool lit = offer_proposal(context, "listed " + operation.id, row, "Operation " + operation.id, concat(label, ", ", end),
                                  proposal_item(operation.attempt_id, operation.invoked_event), operation.invoked_event, operation.returned_event);
  if (lit) canvas().AddRectFilled(row.min, row.max, mix(ink.bg1, ink.accent, 0.16f), px(4));
  const float middle = row.middle().y, left = row.min.x + px(8), right = row.max.x - px(8);
  elided_text({left, middle}, Font::mono, 12, ink.text2, operation.id, px(68));
  elided_text({left + px(72), middle}, Font::mono, 13, violates ? ink.danger : ink.text, label, right - left - px(72 + 152));
  text({right - px(144), middle}, Font::regular, 12, operation.end == OperationEnd::failed ? ink.danger : ink.text2, end);
  text(canvas(), {right, middle}, Align::right, Font::mono, 12, ink.text2, time_label(operation.invoked_us));
}

}  // namespace

void draw_history(Context& context, const Rect& area) {
  const std::vector<OperationView>& operations = context.frame.observation.operations;
  if (operations.empty()) return draw_no_operations(context, area);
  const Magnified magnified(lane_magnification(area, kHistoryHeight));
  float top = area.min.y + draw_consistency_choice(context, area);
  if (const std::string problem = history_verdict_text(context); !problem.empty()) {
    const float height = std::min(paragraph(nullptr, {}, area.width() - px(72), 12, 18, 0, problem), px(54)) + px(8);
    draw_problem(context, {{area.min.x + px(16), top + px(2)}, {area.max.x - px(16), top + px(2) + height}}, problem);
    top += height + px(4);
  }
  draw_history_lanes(context, {{area.min.x, top}, area.max});
}

void draw_history_plot(Context& context, const Rect& area) {
  const Magnified magnified(lane_magnification(area, kHistoryHeight));
  draw_history_lanes(context, area);
}

void draw_history_summary(Context& context, const Rect& area) {
  const std::vector<OperationView>& operations = context.frame.observation.operations;
  if (operations.empty()) return draw_no_operations(context, area);
  const float left = area.min.x + px(16), right = area.max.x - px(16), pitch = px(28);
  const std::string count = concat(operations.size(), ", newest first");
  text({left, area.min.y + px(22)}, Font::semibold, 14, ink.text, "Operations");
  text(canvas(), {right, area.min.y + px(22)}, Align::right, Font::regular, 12, ink.text2, count);
  float top = area.min.y + px(40);
  context.semantics.add("operations", SemanticRole::heading, "Operations", count, area.min, {area.max.x, top});
  top += draw_consistency_choice(context, {{area.min.x, top}, area.max});
  if (const std::string problem = history_verdict_text(context); !problem.empty()) {
    const float height = paragraph(nullptr, {}, right - left - px(40), 12, 18, 0, problem) + px(8);
    draw_problem(context, {{left, top}, {right, top + height}}, problem);
    top += height + px(8);
  }
  const Rect list{{area.min.x, top}, area.max};
  const float height = pitch * static_cast<float>(operations.size());
  Scroll& scroll = context.memory.of<Scroll>("history list");
  scroll.begin(context, list, height);
  const Within within(context, list);
  float y = scroll.top();
  const SequentialVerdict* sequential = sequential_verdict(context);
  const bool revealed = shows_history_verdict(context);
  for (size_t i = operations.size(); i-- > 0 && y < list.max.y; y += pitch) {
    if (!scroll.visible(y, y + pitch)) continue;
    draw_operation_row(context, {{left - px(8), y}, {right + px(8), y + pitch}}, operations[i],
                       sequential != nullptr ? sequential->conflicting[i] : revealed && operations[i].cannot_be_ordered,
                       sequential != nullptr ? sequential->positions[i] : 0);
  }
  scroll.end(height);
}

}  // namespace paxoscope::ui
