#include "ui/views/clocks/clock_diagram.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/text.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/clocks/clock_captions.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

// In CSS pixels, before the zoom.
constexpr float kClockDiscRadius = 24, kClockStampLine = 30, kClockCaptionLine = 25;
constexpr float kClockStampSize = 22, kClockCaptionSize = 17;

/// The past is a solid band and the future a hatched one, so that they differ without colour.
void draw_causal_band(const Rect& band, CausalOrder order) {
  if (band.width() <= 0) return;
  if (order == CausalOrder::before) canvas().AddRectFilled(band.min, band.max, with_alpha(ink.accent, 0.3f));
  if (order == CausalOrder::after) hatch(canvas(), band, with_alpha(ink.ok, 0.6f), px(6));
}

void draw_event_box(const Rect& box, std::optional<CausalOrder> order, bool is_disc = false) {
  const float radius = is_disc ? box.height() / 2 : px(5), dash = px(is_disc ? 7 : 3);
  rounded_rect(canvas(), box, radius,
               order == CausalOrder::same ? ink.accent
               : is_disc                  ? ink.bg1
                                          : ink.bg2,
               0, 0);
  if (order == CausalOrder::concurrent)
    return dashed_rect(canvas(), box, radius, ink.text, line_width(is_disc ? 4 : 1.5f), dash, dash);
  const ImU32 plain = is_disc ? ink.text : ink.text3;
  const ImU32 outline = !order ? plain : order == CausalOrder::after ? ink.ok : ink.accent;
  rounded_rect(canvas(), box, radius, 0, outline, line_width(is_disc ? 2 : 1.5f));
}

const char* causal_order_name(CausalOrder order) {
  constexpr const char* kNames[] = {"selected", "past", "future", "concurrent"};
  return kNames[static_cast<size_t>(order)];
}

/// Returns where the line from the middle of `box` to `target` leaves the box.
ImVec2 edge_towards(const Rect& box, ImVec2 target) {
  const ImVec2 unit = direction(box.middle(), target);
  return along(box.middle(), unit, reach(box.width() / 2, box.height() / 2, unit));
}

}  // namespace

std::vector<ServerId> clock_processes(const Observation& seen, const LogicalClocks& clocks) {
  std::vector<ServerId> processes = clocks.processes();
  for (const ServerView& server : seen.servers) {
    const auto position = std::lower_bound(processes.begin(), processes.end(), server.id);
    if (position == processes.end() || *position != server.id) processes.insert(position, server.id);
  }
  return processes;
}

ClockDiagramStyle fitting_clock_style(const Rect& area, size_t rows) {
  for (const bool captions : {true, false}) {
    const float reach = kClockDiscRadius + kClockStampLine + (captions ? kClockCaptionLine : 0);
    const float height = 2 * reach + (reach + kClockDiscRadius + 8) * (static_cast<float>(rows) - 1);
    const float zoom = std::min({area.width() / px(1200), area.height() / px(height), 2.0f});
    if (zoom >= (captions ? 0.75f : 0.6f))
      return {.zoom = std::floor(zoom * 20) / 20, .discs = true, .captions = captions};
  }
  return {};
}

ClockDiagram::ClockDiagram(Context& context, const LogicalClocks& clocks, const Rect& area,
                           const ClockDiagramStyle& style)
    : context_(context),
      clocks_(clocks),
      style_(style),
      processes_(clock_processes(context.frame.observation, clocks)),
      area_(area),
      plot_(area) {
  float names = 0;
  for (const ServerId process : processes_)
    names = std::max(
        names, text_width(Font::semibold, font_size(), server_name(context.frame.observation, process)));
  plot_.min.x += style.discs ? scaled(2 * kClockDiscRadius + 12) : std::ceil(names) + scaled(8);
}

float ClockDiagram::text_reach() const {
  return scaled(kClockDiscRadius + kClockStampLine + (style_.captions ? kClockCaptionLine : 0));
}

float ClockDiagram::row_pitch() const {
  if (style_.discs)
    return (area_.height() - 2 * text_reach()) /
           static_cast<float>(std::max<size_t>(processes_.size(), 2) - 1);
  return area_.height() / static_cast<float>(std::max<size_t>(processes_.size(), 1));
}

size_t ClockDiagram::row_of(ServerId process) const {
  return static_cast<size_t>(std::lower_bound(processes_.begin(), processes_.end(), process) -
                             processes_.begin());
}

float ClockDiagram::row_y(ServerId process) const {
  const float first = style_.discs ? text_reach() : row_pitch() / 2;
  return std::round(area_.min.y + first + row_pitch() * static_cast<float>(row_of(process)));
}

bool ClockDiagram::has_two_lines() const {
  return !style_.discs && style_.timestamps != Timestamps::none && row_pitch() >= scaled(48);
}

std::string ClockDiagram::name_of(size_t event) const {
  const EventName& name = clocks_[event].name;
  return event_label(name, server_name(context_.frame.observation, name.server));
}

std::string ClockDiagram::concurrent_with(size_t selected) const {
  // On each row, they lie between the past and the future, so they are consecutive.
  std::string names;
  for (const ServerId process : processes_) {
    size_t count = 0, last = 0;
    for (size_t event = first_; event < first_ + boxes_.size(); ++event) {
      if (clocks_[event].name.server != process || clocks_.order(event, selected) != CausalOrder::concurrent)
        continue;
      if (count++ == 0) append_item(names, ", ", name_of(event));
      last = event;
    }
    if (count > 1) append_item(names, count == 2 ? ", " : "–", name_of(last));
  }
  return names;
}

std::string ClockDiagram::timestamp_of(size_t event) const {
  if (style_.timestamps == Timestamps::both)
    return concat("L=", clocks_[event].lamport, " ", vector_label(clocks_, event, processes_));
  if (style_.timestamps == Timestamps::vector) return vector_label(clocks_, event, processes_);
  return style_.timestamps == Timestamps::lamport ? std::to_string(clocks_[event].lamport) : "";
}

std::string ClockDiagram::drawn_timestamp_of(size_t event) const {
  const std::string timestamp = timestamp_of(event);
  return is_narrow() && style_.timestamps == Timestamps::vector ? timestamp.substr(1, timestamp.size() - 2)
                                                                : timestamp;
}

std::string ClockDiagram::describe(size_t event, std::optional<CausalOrder> order) const {
  const Frame& frame = context_.frame;
  std::string words, previous;
  for (const MessageEnd& end : clocks_.messages(event)) {
    const ArrowRecord& arrow = frame.timeline.arrows[end.arrow];
    const std::string verb =
        end.received ? concat("receives ", arrow.name, " from ") : concat("sends ", arrow.name, " to ");
    const std::optional<size_t> sent = end.received ? clocks_.sender(frame.timeline, arrow) : std::nullopt;
    words += verb == previous ? ", " : concat(words.empty() ? "" : "; ", verb);
    words += sent ? name_of(*sent) : server_name(frame.observation, end.received ? arrow.from : arrow.to);
    previous = verb;
  }
  if (style_.timestamps != Timestamps::none && !style_.hides_timestamps)
    words += concat("; timestamp ", timestamp_of(event));
  return order ? concat(words, "; ", causal_order_name(*order)) : words;
}

const Rect* ClockDiagram::box_of(std::optional<size_t> event) const {
  return event && *event >= first_ && *event - first_ < boxes_.size() ? &boxes_[*event - first_] : nullptr;
}

bool ClockDiagram::shows_receipt(const ArrowRecord& arrow) const {
  // The picture may end between a receipt and the reply, so the step's first event decides.
  std::optional<size_t> event = clocks_.find(arrow.end_event, arrow.to);
  while (event && *event > 0 && clocks_.step_continues(*event - 1)) --*event;
  return box_of(event) != nullptr;
}

size_t ClockDiagram::place_up_to(size_t last, bool in_run_order) {
  const Timeline& timeline = context_.frame.timeline;
  const float half_height = scaled(style_.discs               ? kClockDiscRadius
                                   : has_two_lines()          ? 17
                                   : row_pitch() < scaled(36) ? 9
                                                              : 12);
  const float room = plot_.width() - scaled(20), gap = scaled(is_narrow() ? 4 : 8);
  const float padding = scaled(is_narrow() ? 3 : 5);
  // Where rows are lower than the boxes, neighbours must not share a column.
  const bool own_columns = row_pitch() < 2 * half_height;
  const float least_step = scaled(style_.discs ? 36 : plot_.width() < px(480) ? 14 : 22);
  // Events are packed leftwards from x = 0, and then moved into the plot.
  std::vector<float> free_until(processes_.size(), 0);
  std::map<size_t, float> sender_limits;
  float x = 0, left = 0;
  boxes_.clear();
  for (first_ = last + 1; first_ > 0; --first_) {
    const size_t event = first_ - 1;
    const ServerId process = clocks_[event].name.server;
    const float name_width = text_width(Font::semibold, font_size(), name_of(event));
    const float disc_half = std::max(half_height, std::ceil(name_width / 2) + scaled(8));
    float width =
        text_width(Font::mono, style_.discs ? std::round(kClockStampSize * style_.zoom) : font_size(),
                   drawn_timestamp_of(event));
    if (style_.discs) width = std::max(width, 2 * disc_half);
    if (style_.captions)
      width = std::max(width, text_width(Font::regular, std::round(kClockCaptionSize * style_.zoom),
                                         clock_event_caption(context_.frame, clocks_, event)));
    if (has_two_lines() || style_.timestamps == Timestamps::none || style_.hides_timestamps)
      width = std::max(width, name_width);
    const float half = std::min(std::max(std::ceil(width / 2) + padding, scaled(12)), room / 2);
    float& row_end = free_until[own_columns ? 0 : row_of(process)];
    // Discs are wide, so a reply may stand beyond the next steps' events. That keeps a broadcast's receipts
    // together.
    const bool overhangs = style_.discs && event > 0 && clocks_.step_continues(event - 1);
    const float latest = overhangs ? x + 2 * half : (in_run_order ? x : 0) - least_step;
    const float at = std::min({latest, row_end - half, sender_limits[event]});
    if (half - at > room && !boxes_.empty()) break;
    if (!overhangs) x = at;
    boxes_.push_back(around({at, row_y(process)}, style_.discs ? disc_half : half, half_height));
    row_end = at - half - gap;
    left = std::min(left, at - half);
    for (const MessageEnd& end : clocks_.messages(event))
      if (const auto sent =
              end.received ? clocks_.sender(timeline, timeline.arrows[end.arrow]) : std::nullopt)
        sender_limits[*sent] = at - (style_.discs ? 3.5f : 2) * least_step;
  }
  std::reverse(boxes_.begin(), boxes_.end());
  const float stretch = std::clamp(room / std::max(-left, 1.0f), 1.0f, 3.0f);
  for (Rect& box : boxes_) {
    const float middle = plot_.min.x + scaled(4) + (box.middle().x - left) * stretch;
    box = around({std::round(middle), box.middle().y}, box.width() / 2, half_height);
  }
  return first_;
}

void ClockDiagram::draw_row_head(ServerId process) const {
  const ServerView* server = server_of(context_.frame.observation, process);
  const EpochColours colours =
      colours_of(server != nullptr ? server->epoch : Epoch(), context_.frame.timeline);
  const float radius = scaled(kClockDiscRadius + 2);
  const ImVec2 centre{area_.min.x + radius, row_y(process)};
  rounded_rect(canvas(), around(centre, radius, radius), radius, colours.fill, colours.stroke, line_width(2));
  server_name_in_disc(canvas(), centre, radius, std::round(kClockStampSize * style_.zoom), colours.text,
                      server_name(context_.frame.observation, process));
  if (server != nullptr && server->role == Role::leader && server->status == ServerStatus::up)
    crown(canvas(), {centre.x, centre.y - radius - scaled(14)}, scaled(24), colours.stroke, true);
}

void ClockDiagram::draw_rows() const {
  float free_from = 0;
  for (const ServerId process : processes_) {
    const float y = row_y(process);
    canvas().AddLine({plot_.min.x, y}, {plot_.max.x, y}, ink.line2, line_width(1.5f));
    if (style_.discs) draw_row_head(process);
    if (style_.discs || y < free_from) continue;
    text({area_.min.x, y}, Font::semibold, font_size(), ink.text2,
         server_name(context_.frame.observation, process));
    free_from = y + scaled(13);
  }
}

void ClockDiagram::draw_shading(size_t selected) const {
  // On each row, the past is a prefix of the events and the future is a suffix.
  const float half = std::min(row_pitch() / 2 - px(2), scaled(style_.discs      ? kClockDiscRadius + 3
                                                              : has_two_lines() ? 21
                                                                                : 16));
  for (const ServerId process : processes_) {
    float past_end = plot_.min.x, future_start = plot_.max.x;
    for (size_t i = 0; i < boxes_.size(); ++i) {
      if (clocks_[first_ + i].name.server != process) continue;
      const CausalOrder order = clocks_.order(first_ + i, selected);
      if (order == CausalOrder::same) past_end = future_start = boxes_[i].middle().x;
      if (order == CausalOrder::before) past_end = boxes_[i].max.x + scaled(4);
      if (order == CausalOrder::after) future_start = std::min(future_start, boxes_[i].min.x - scaled(4));
    }
    const float y = row_y(process);
    draw_causal_band({{plot_.min.x, y - half}, {past_end, y + half}}, CausalOrder::before);
    draw_causal_band({{future_start, y - half}, {plot_.max.x, y + half}}, CausalOrder::after);
  }
}

void ClockDiagram::draw_message(size_t event, const MessageEnd& end, float alpha) const {
  const Timeline& timeline = context_.frame.timeline;
  const ArrowRecord& arrow = timeline.arrows[end.arrow];
  if (arrow.from == arrow.to) return;
  const Rect& box = boxes_[event - first_];
  const ImU32 colour =
      style_.discs ? with_alpha(colours_of(arrow.epoch, timeline).stroke, alpha)
                   : with_alpha(ink.text2, arrow.family == MessageFamily::heartbeat ? 0.45f * alpha : alpha);
  const float weight = style_.discs ? 2 : 1;
  if (end.received) {
    const std::optional<size_t> sent = clocks_.sender(timeline, arrow);
    if (!sent) return;
    const Rect* source = box_of(sent);
    // Where there is room, an arrow runs between the rows, clear of the events beside its ends.
    const bool between_rows = row_pitch() - box.height() >= scaled(18);
    const auto end_at = [&](const Rect& own, ImVec2 other) {
      if (style_.discs) return along(own.middle(), direction(own.middle(), other), own.width() / 2 + px(2));
      return edge_towards(own, {between_rows ? own.middle().x : other.x, other.y});
    };
    const ImVec2 from =
        source != nullptr ? end_at(*source, box.middle()) : ImVec2{plot_.min.x, row_y(arrow.from)};
    const ImVec2 tip = end_at(box, from);
    const ImVec2 unit = direction(from, tip);
    canvas().AddLine(from, along(tip, unit, style_.discs ? -scaled(8) : 0), colour,
                     line_width(1.25f * weight));
    return arrow_head(canvas(), tip, unit, scaled(7 * weight), colour);
  }
  const bool ended = arrow.fate != MessageFate::flying && arrow.end_event <= style_.last_run_event;
  const bool delivered = ended && arrow.fate == MessageFate::delivered;
  if (delivered && shows_receipt(arrow)) return;
  // A message whose receipt is not in the picture is a stub that points towards the receiver's row.
  const ImVec2 target{box.middle().x + row_pitch() * 0.7f, row_y(arrow.to)};
  const ImVec2 from = edge_towards(box, target), unit = direction(box.middle(), target);
  const ImVec2 tip = along(from, unit, std::min(scaled(20 * weight), row_pitch() * 0.4f));
  dashed_line(canvas(), from, tip, colour, line_width(1.25f * weight), px(3 * weight), px(2 * weight));
  if (ended && !delivered)
    cross(canvas(), tip, scaled(3 * weight), with_alpha(ink.danger, alpha), line_width(1.5f));
  else
    arrow_head(canvas(), tip, unit, scaled(5 * weight), colour);
}

void ClockDiagram::draw_messages(float alpha) const {
  canvas().PushClipRect(plot_.min, plot_.max, true);
  for (size_t event = first_; event < first_ + boxes_.size(); ++event)
    for (const MessageEnd& message : clocks_.messages(event)) draw_message(event, message, alpha);
  canvas().PopClipRect();
}

void ClockDiagram::draw_beside_disc(size_t event, bool selected) const {
  // No arrow runs above the first row or below the last.
  const float side = row_of(clocks_[event].name.server) == 0 ? -1 : 1;
  const ImVec2 middle = boxes_[event - first_].middle();
  const auto write = [&](float offset, Font face, float css_size, ImU32 colour, const std::string& words) {
    const float size = std::round(css_size * style_.zoom);
    const ImVec2 at{middle.x, middle.y + side * scaled(kClockDiscRadius + offset)};
    rounded_rect(canvas(), around(at, text_width(face, size, words) / 2, px(size * 0.6f)), px(4), ink.bg1, 0,
                 0);
    elided_text(at, face, size, colour, words, plot_.width() - scaled(30), Align::centre);
  };
  if (!style_.hides_timestamps)
    write(18, Font::mono, kClockStampSize, selected ? ink.accent : ink.text, timestamp_of(event));
  if (style_.captions)
    write(style_.hides_timestamps ? 18 : 18 + kClockCaptionLine, Font::regular, kClockCaptionSize, ink.text2,
          clock_event_caption(context_.frame, clocks_, event));
}

bool ClockDiagram::draw_event(size_t event, std::optional<CausalOrder> order) const {
  const Rect& box = boxes_[event - first_];
  const std::string name = name_of(event), label = "Event " + name, description = describe(event, order);
  const CanvasGroup group([&] { return concat(label, ": ", description); });
  const bool selected = order == CausalOrder::same;
  const ImU32 colour = selected ? ink.on_accent : ink.text;
  const ImVec2 middle = box.middle();
  const bool holds_timestamp =
      style_.timestamps != Timestamps::none && !style_.hides_timestamps && !style_.discs;
  const float offset = holds_timestamp && has_two_lines() ? scaled(8) : 0;
  draw_event_box(box, order, style_.discs);
  register_label(box, label);
  if (has_two_lines() || !holds_timestamp)
    text(canvas(), {middle.x, middle.y - offset}, Align::centre, Font::semibold, font_size(), colour, name);
  if (holds_timestamp)
    elided_text({middle.x, middle.y + offset}, Font::mono, font_size(), colour, drawn_timestamp_of(event),
                box.width() - px(4), Align::centre);
  if (hovered(box)) tooltip(concat(name, " ", description));
  const std::string key = concat("clock event ", event);
  if (style_.selectable)
    return hot_area(context_, key, box, label, description, SemanticRole::toggle, selected ? 1 : 0);
  context_.semantics.add(key, SemanticRole::text, label, description, box);
  return false;
}

std::optional<size_t> ClockDiagram::draw(std::optional<size_t> selected) {
  const size_t end = first_ + boxes_.size();
  if (selected && style_.shades) draw_shading(*selected);
  draw_rows();
  draw_messages(1);
  std::optional<size_t> chosen;
  for (size_t event = first_; event < end; ++event) {
    const bool tells_order = selected && (style_.shades || event == *selected);
    if (draw_event(event, tells_order ? std::optional(clocks_.order(event, *selected)) : std::nullopt))
      chosen = event;
  }
  draw_messages(0.3f);  // An arrow that passes behind a box shows through, or it would seem to end there.
  for (size_t event = first_; style_.discs && event < end; ++event)
    draw_beside_disc(event, event == selected);
  return chosen;
}

float draw_causal_legend(Context& context, const Rect& row, const std::string& selected, float zoom) {
  const float y = std::round(row.middle().y);
  float x = row.min.x;
  for (const CausalOrder order :
       {CausalOrder::same, CausalOrder::before, CausalOrder::after, CausalOrder::concurrent}) {
    const Rect swatch{{x, y - px(7 * zoom)}, {x + px(18 * zoom), y + px(7 * zoom)}};
    if (order == CausalOrder::before || order == CausalOrder::after)
      draw_causal_band(swatch, order);
    else
      draw_event_box(swatch, order);
    x = swatch.max.x + px(5 * zoom);
    x += std::ceil(text({x, y}, Font::regular, std::round(12 * zoom), ink.text2,
                        order == CausalOrder::same ? selected : causal_order_name(order)));
    x += px(12 * zoom);
  }
  context.semantics.add(
      "causal legend", SemanticRole::text, "Selected event",
      selected + ". Its past is shaded, its future is hatched, and concurrent events are dashed.", row.min,
      {x, row.max.y});
  return x;
}

}  // namespace paxoscope::ui
