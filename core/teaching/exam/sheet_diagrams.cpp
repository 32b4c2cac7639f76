#include "exam/sheet_diagrams.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "diagram/clock_layout.h"
#include "diagram/column_layout.h"
#include "engine/export/xml_text.h"
#include "exam/consistency_models.h"

namespace paxoscope::exam {
namespace {

constexpr float kPlotLeft = 24, kPlotWidth = 596, kBoxHalfHeight = 10;

/// A diagram with a lane for each server.
class SheetDiagram {
 public:
  SheetDiagram(size_t servers, long pitch) : servers_(static_cast<ServerId>(servers)), pitch_(pitch) {}

  [[nodiscard]] float y_of(ServerId id) const {
    return static_cast<float>(pitch_ * (static_cast<long>(id) - 1) + 20);
  }

  void add_box(float left, float right, ServerId id, const std::string& label, bool shaded) {
    const long y = std::lround(y_of(id));
    boxes_ += concat("<rect x=\"", std::lround(kPlotLeft + left), "\" y=\"", y - std::lround(kBoxHalfHeight),
                     "\" width=\"", std::lround(right - left), "\" height=\"",
                     std::lround(2 * kBoxHalfHeight), "\" rx=\"4\" fill=\"", shaded ? "#d5e4f3" : "#fff",
                     "\" stroke=\"#333\"/><text x=\"", std::lround(kPlotLeft + (left + right) / 2), "\" y=\"",
                     y + 4, "\">", xml_escaped(label), "</text>");
  }

  /// Adds an arrow from the edge of one box to the edge of another.
  void add_arrow(float from_x, ServerId from, float to_x, ServerId to) {
    const float inset = to > from ? kBoxHalfHeight : -kBoxHalfHeight;
    const float x = kPlotLeft + to_x, y = y_of(to) - inset, dx = to_x - from_x, dy = y - y_of(from) - inset;
    const float head = 8 / std::hypot(dx, dy);
    const auto point = [&](float back, float aside) {
      return concat(std::lround(x - back * dx - aside * dy), " ", std::lround(y - back * dy + aside * dx));
    };
    arrows_ += concat("<path d=\"M", point(1, 0), "L", point(0, 0), "L", point(head, head / 3), "L",
                      point(head, -head / 3), "L", point(0, 0), "\" stroke=\"#333\" fill=\"#333\"/>");
  }

  /// `width` is that of the plot. A wider one than the sheet has room for is scaled down.
  [[nodiscard]] std::string svg(float width = kPlotWidth) const {
    const long right = std::lround(kPlotLeft + std::max(width, kPlotWidth));
    std::string text =
        concat("<svg width=\"", std::lround(kPlotLeft + kPlotWidth), "\" viewBox=\"0 0 ", right, " ",
               std::lround(y_of(servers_)) + 20, "\" font-size=\"11\" text-anchor=\"middle\">");
    for (ServerId id = 1; id <= servers_; ++id)
      text += concat("<text x=\"8\" y=\"", std::lround(y_of(id)) + 4, "\" font-weight=\"bold\">",
                     server_label(id), "</text><path d=\"M20 ", std::lround(y_of(id)), "H", right,
                     "\" stroke=\"#aaa\"/>");
    return concat(text, arrows_, boxes_, "</svg>");
  }

 private:
  ServerId servers_;
  long pitch_;
  std::string arrows_, boxes_;
};

}  // namespace

std::string clock_diagram_svg(const Run& run) {
  constexpr float kHalfWidth = 12;
  const Timeline& timeline = run.timeline();
  const LogicalClocks clocks(timeline, run.event(), {.separate_events = run.scenario().separate_events});
  ClockSpacing spacing{
      .room = kPlotWidth, .gap = 8, .min_step = 22, .message_step = 44, .half_width = [](size_t) {
        return kHalfWidth;
      }};
  ClockLayout layout = lay_out_clock_events(clocks, timeline, clocks.size() - 1, spacing);
  while (layout.first != 0) {  // A question needs every event.
    spacing.room += kPlotWidth / 8;
    layout = lay_out_clock_events(clocks, timeline, clocks.size() - 1, spacing);
  }
  SheetDiagram diagram(clocks.processes().back(), 60);
  for (size_t event = 0; event < clocks.size(); ++event) {
    const float x = layout.centres[event];
    const EventName& name = clocks[event].name;
    for (const MessageEnd& end : clocks.messages(event)) {
      const auto sent = end.received ? clocks.sender(timeline, timeline.arrows[end.arrow]) : std::nullopt;
      if (sent && clocks[*sent].name.server != name.server)
        diagram.add_arrow(layout.centres[*sent], clocks[*sent].name.server, x, name.server);
    }
    diagram.add_box(x - kHalfWidth, x + kHalfWidth, name.server, event_label(name), false);
  }
  return diagram.svg(spacing.room) + "<p><small>Each arrow is a message.</small></p>";
}

std::string history_svg(const Observation& seen, bool names_keys) {
  constexpr float kCharacterWidth = 6.5f;  // The reader's browser chooses the font, so this is generous.
  const std::vector<OperationView>& operations = seen.operations;
  // There is an edge for each invocation and each response, in their order.
  const auto edge_of = [&](uint64_t event, bool is_response) {
    uint32_t before = 0;
    for (const OperationView& other : operations)
      before += (other.invoked_event < event || (is_response && other.invoked_event == event) ? 1U : 0U) +
                (other.returned_event < event ? 1U : 0U);
    return before;
  };
  ColumnNeeds needs{.margin = 4, .min_width = 12, .max_width = kPlotWidth};
  std::vector<std::string> labels;
  for (const OperationView& operation : operations) {
    labels.push_back(concat(operation_letter(labels.size()), ": ",
                            names_keys ? keyed_caption(operation) : effect_caption(operation)));
    needs.spans.push_back({edge_of(operation.invoked_event, false), edge_of(operation.returned_event, true),
                           kCharacterWidth * static_cast<float>(labels.back().size()) + 6});
    needs.columns = std::max(needs.columns, needs.spans.back().end);
  }
  const ColumnLayout layout = lay_out_columns(needs, kPlotWidth);
  SheetDiagram diagram(seen.servers.size(), 40);
  for (size_t i = 0; i < operations.size(); ++i)
    diagram.add_box(layout.edges[needs.spans[i].begin], layout.edges[needs.spans[i].end],
                    operations[i].server, labels[i],
                    parse_operation(operations[i].command).kind != OperationKind::get);
  return diagram.svg(layout.width);
}

}  // namespace paxoscope::exam
