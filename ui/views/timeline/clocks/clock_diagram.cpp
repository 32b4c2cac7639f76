#include "ui/views/timeline/clocks/clock_diagram.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "diagram/clock_layout.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/clocks/clock_captions.h"
#include "ui/views/timeline/spacetime/message_arrows.h"
#include "ui/views/timeline/spacetime/run_markers.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

// In CSS pixels, before the zoom.
constexpr float kClockDiscRadius = 24, kClockStampLine = 30, kClockCaptionLine = 25;
constexpr float kClockStampSize = 22, kClockCaptionSize = 17;

/// The past is a solid band and the future a hatched one, so that they differ without colour.
SceneSpan causal_band(const Rect& band, CausalOrder order) {
  if (order == CausalOrder::before) return {band, {with_alpha(ink.accent, 0.3f)}, SceneLayer::ground};
  return {band, {with_alpha(ink.ok, 0.6f)}, SceneLayer::ground, SceneSpan::Pattern::hatched};
}

BoxStyle clock_event_style(const Rect& box, std::optional<CausalOrder> order, bool is_disc = false) {
  const float radius = is_disc ? box.height() / 2 : px(5);
  const ImU32 fill = order == CausalOrder::same ? ink.accent : is_disc ? ink.bg1 : ink.bg2;
  if (order == CausalOrder::concurrent)
    return {fill, ink.text, radius, line_width(is_disc ? 4 : 1.5f), px(is_disc ? 7 : 3)};
  const ImU32 plain = is_disc ? ink.text : ink.text3;
  return {fill,
          !order                        ? plain
          : order == CausalOrder::after ? ink.ok
                                        : ink.accent,
          radius, line_width(is_disc ? 2 : 1.5f)};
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

float ClockDiagram::half_height() const {
  return scaled(style_.discs ? kClockDiscRadius : has_two_lines() ? 17 : row_pitch() < scaled(36) ? 9 : 12);
}

float ClockDiagram::half_width_of(size_t event, bool with_texts) const {
  const float name_width = text_width(Font::semibold, font_size(), name_of(event));
  const float disc_half = std::max(half_height(), std::ceil(name_width / 2) + scaled(8));
  if (style_.discs && !with_texts) return disc_half;
  float width = text_width(Font::mono, style_.discs ? std::round(kClockStampSize * style_.zoom) : font_size(),
                           drawn_timestamp_of(event));
  if (style_.discs) width = std::max(width, 2 * disc_half);
  if (style_.captions)
    width = std::max(width, text_width(Font::regular, std::round(kClockCaptionSize * style_.zoom),
                                       clock_event_caption(context_.frame, clocks_, event)));
  if (has_two_lines() || style_.timestamps == Timestamps::none || style_.hides_timestamps)
    width = std::max(width, name_width);
  return std::min(std::max(std::ceil(width / 2) + scaled(is_narrow() ? 3 : 5), scaled(12)),
                  (plot_.width() - scaled(20)) / 2);
}

size_t ClockDiagram::place_up_to(size_t last, bool in_run_order) {
  const float min_step = scaled(style_.discs ? 36 : plot_.width() < px(480) ? 14 : 22);
  const ClockLayout layout =
      lay_out_clock_events(clocks_, context_.frame.timeline, last,
                           {.room = plot_.width() - scaled(20),
                            .gap = scaled(is_narrow() ? 4 : 8),
                            .min_step = min_step,
                            .message_step = (style_.discs ? 3.5f : 2) * min_step,
                            .half_width = [this](size_t event) { return half_width_of(event, true); },
                            .in_run_order = in_run_order,
                            .own_columns = row_pitch() < 2 * half_height(),
                            .replies_overhang = style_.discs});
  first_ = layout.first;
  centres_ = layout.centres;
  return first_;
}

void ClockDiagram::add_rows(Scene& scene) const {
  const Frame& frame = context_.frame;
  float free_from = 0;
  for (const ServerId process : processes_) {
    const float y = row_y(process);
    const std::string name = server_name(frame.observation, process);
    SceneLane& lane = scene.lanes.emplace_back(SceneLane{y, ink.line2, line_width(1.5f)});
    if (!style_.discs) {
      if (y < free_from) continue;
      lane.head = {{area_.min.x, y}, {area_.min.x + text_width(Font::semibold, font_size(), name), y}};
      lane.name.first = {name, Font::semibold, font_size(), ink.text2};
      free_from = y + scaled(13);
      continue;
    }
    const ServerView* server = server_of(frame.observation, process);
    const EpochColours colours = colours_of(server != nullptr ? server->epoch : Epoch(), frame.timeline);
    const float radius = scaled(kClockDiscRadius + 2);
    const float size =
        fitting_size(Font::semibold, std::round(kClockStampSize * style_.zoom), 11, name, radius * 1.3f);
    lane.head = around({area_.min.x + radius, y}, radius, radius);
    lane.name = {.first = {name, Font::semibold, size, colours.text},
                 .box = {colours.fill, colours.stroke, radius, line_width(2)}};
    if (server != nullptr && server->role == Role::leader && server->status == ServerStatus::up)
      scene.markers.push_back(
          {{lane.head.middle().x, y - radius - scaled(14)}, {GlyphShape::crown, scaled(12), colours.stroke}});
  }
}

void ClockDiagram::add_shading(Scene& scene, size_t selected) const {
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
    scene.spans.push_back(causal_band({{plot_.min.x, y - half}, {past_end, y + half}}, CausalOrder::before));
    scene.spans.push_back(
        causal_band({{future_start, y - half}, {plot_.max.x, y + half}}, CausalOrder::after));
  }
}

void ClockDiagram::add_message(Scene& scene, size_t event, const MessageEnd& end) const {
  const Timeline& timeline = context_.frame.timeline;
  const ArrowRecord& message = timeline.arrows[end.arrow];
  if (message.from == message.to) return;
  const Rect& box = boxes_[event - first_];
  const ImU32 colour = style_.discs
                           ? colours_of(message.epoch, timeline).stroke
                           : with_alpha(ink.text2, message.family == MessageFamily::heartbeat ? 0.45f : 1);
  const float weight = style_.discs ? 2 : 1;
  SceneArrow arrow{.colour = colour,
                   .thickness = line_width(1.25f * weight),
                   .end_size = scaled(7 * weight),
                   .end_colour = colour};
  if (end.received) {
    const std::optional<size_t> sent = clocks_.sender(timeline, message);
    if (!sent) return;
    const Rect* source = box_of(sent);
    // Where there is room, an arrow runs between the rows, clear of the events beside its ends.
    const bool between_rows = row_pitch() - box.height() >= scaled(18);
    const auto end_at = [&](const Rect& own, ImVec2 other) {
      if (style_.discs) return along(own.middle(), direction(own.middle(), other), own.width() / 2 + px(2));
      return edge_towards(own, {between_rows ? own.middle().x : other.x, other.y});
    };
    arrow.from = source != nullptr ? end_at(*source, box.middle()) : ImVec2{plot_.min.x, row_y(message.from)};
    arrow.to = end_at(box, arrow.from);
    return scene.arrows.push_back(arrow);
  }
  const bool ended = message.fate != MessageFate::flying && message.end_event <= style_.last_run_event;
  if (ended && message.fate == MessageFate::delivered && shows_receipt(message)) return;
  // A message whose receipt is not in the picture is a stub that points towards the receiver's row.
  // The event's other messages lean to the right, so a lost one keeps its cross to the left of them.
  const bool lost = ended && never_arrives(message.fate);
  const ImVec2 target{box.middle().x + (lost ? 0 : row_pitch() * 0.7f), row_y(message.to)};
  arrow.from = edge_towards(box, target);
  if (lost && !style_.discs) arrow.from.x -= box.width() / 4;
  arrow.to =
      along(arrow.from, direction(box.middle(), target), std::min(scaled(20 * weight), row_pitch() * 0.4f));
  arrow.dash = px(3 * weight);
  arrow.end = lost ? SceneArrow::End::cross : SceneArrow::End::head;
  arrow.end_size = scaled((lost ? 3.0f : 5.0f) * weight);
  if (lost) arrow.end_colour = ink.danger;
  scene.arrows.push_back(arrow);
}

void ClockDiagram::add_texts_beside_disc(Scene& scene, size_t event, bool selected) const {
  // No arrow runs above the first row or below the last.
  const float outside = row_of(clocks_[event].name.server) == 0 ? -1 : 1;
  const ImVec2 middle = boxes_[event - first_].middle();
  const auto add_text = [&](float offset, Font face, float css_size, ImU32 colour, const std::string& words) {
    const float size = std::round(css_size * style_.zoom);
    SceneLabel label{
        .chip = {.first = {shortened(face, size, words, plot_.width() - scaled(30)), face, size, colour},
                 .box = {.fill = ink.bg1, .radius = px(4)}},
        .bounds = area_,
        .slides = true,
        .required = true};
    if (label.chip.first.text != words) label.target = {.tooltip = words};
    for (const float side : {outside, -outside})
      for (const float pivot : {0.5f, 0.25f, 0.75f, 0.0f, 1.0f})
        label.places.push_back(
            {{middle.x, middle.y + side * scaled(kClockDiscRadius + offset)}, {pivot, 0.5f}});
    scene.labels.push_back(std::move(label));
  };
  if (!style_.hides_timestamps)
    add_text(18, Font::mono, kClockStampSize, selected ? ink.accent : ink.text, timestamp_of(event));
  if (style_.captions)
    add_text(style_.hides_timestamps ? 18 : 18 + kClockCaptionLine, Font::regular, kClockCaptionSize,
             ink.text2, clock_event_caption(context_.frame, clocks_, event));
}

void ClockDiagram::add_event(Scene& scene, size_t event, std::optional<CausalOrder> order) const {
  const Rect& box = boxes_[event - first_];
  const std::string name = name_of(event), label = "Event " + name, description = describe(event, order);
  const bool selected = order == CausalOrder::same;
  const ImU32 colour = selected ? ink.on_accent : ink.text;
  const bool holds_timestamp =
      style_.timestamps != Timestamps::none && !style_.hides_timestamps && !style_.discs;
  scene.events.push_back(
      {box,
       {.first = {has_two_lines() || !holds_timestamp ? name : "", Font::semibold, font_size(), colour},
        .second = {holds_timestamp ? drawn_timestamp_of(event) : "", Font::mono, font_size(), colour},
        .box = clock_event_style(box, order, style_.discs),
        .line_pitch = scaled(16)},
       SceneLayer::front,
       concat(label, ": ", description)});
  scene.targets.push_back({box, concat("clock event ", event), label, description,
                           concat(name, " ", description),
                           style_.selectable ? SceneTarget::Press::choose : SceneTarget::Press::nothing,
                           event, style_.selectable ? SemanticRole::toggle : SemanticRole::text, selected});
}

/// A marker follows the events up to its own. If the last of them is its server's, it stands at that event's
/// corner.
void ClockDiagram::add_markers(Scene& scene) const {
  const size_t end = first_ + boxes_.size();
  const uint64_t first = first_ == 0 ? 0 : clocks_[first_].run_event;
  const uint64_t last =
      std::min(style_.last_run_event, end < clocks_.size() ? clocks_[end - 1].run_event : UINT64_MAX);
  const std::vector<TimeUs>& times = context_.frame.timeline.event_times_us;
  if (first >= times.size()) return;
  for (const RunMarker& marker : run_markers(context_.frame, {first, times[first]},
                                             {last, last < times.size() ? times[last] : INT64_MAX})) {
    if (marker.scope != MarkerScope::server ||
        !std::binary_search(processes_.begin(), processes_.end(), marker.server))
      continue;
    const size_t before = clocks_.count_until(marker.at.event);
    const Rect* previous = before == 0 ? nullptr : box_of(before - 1);
    ImVec2 at{(previous != nullptr ? previous->max.x : plot_.min.x) + scaled(6), row_y(marker.server)};
    for (const Rect& box : boxes_)
      if (grown(box, px(4)).contains(at)) at = {at.x, box.min.y - marker.glyph.radius};
    add_marker(scene, marker, at, concat("event ", marker.at.event), px(220), scene.new_group(), false);
  }
}

std::optional<size_t> ClockDiagram::draw(std::optional<size_t> selected) {
  boxes_.clear();
  for (size_t i = 0; i < centres_.size(); ++i)
    boxes_.push_back(
        around({std::round(plot_.min.x + scaled(4) + centres_[i]), row_y(clocks_[first_ + i].name.server)},
               half_width_of(first_ + i, false), half_height()));
  // An arrow that passes behind a box shows through, or it would seem to end there.
  Scene scene{.plot = plot_,
              .clip = {{plot_.min.x, plot_.min.y - px(8)}, {plot_.max.x, plot_.max.y + px(8)}},
              .arrows_show_through = true};
  if (selected && style_.shades) add_shading(scene, *selected);
  add_rows(scene);
  for (size_t event = first_; event < first_ + boxes_.size(); ++event) {
    const bool tells_order = selected && (style_.shades || event == *selected);
    add_event(scene, event, tells_order ? std::optional(clocks_.order(event, *selected)) : std::nullopt);
    for (const MessageEnd& message : clocks_.messages(event)) add_message(scene, event, message);
    if (style_.discs) add_texts_beside_disc(scene, event, event == selected);
  }
  add_markers(scene);
  const std::optional<uint64_t> chosen = paint_scene(context_, scene).chosen;
  return chosen ? std::optional(static_cast<size_t>(*chosen)) : std::nullopt;
}

float draw_causal_legend(Context& context, const Rect& row, const std::string& selected, float zoom) {
  const float y = std::round(row.middle().y);
  float x = row.min.x;
  for (const CausalOrder order :
       {CausalOrder::same, CausalOrder::before, CausalOrder::after, CausalOrder::concurrent}) {
    const Rect swatch{{x, y - px(7 * zoom)}, {x + px(18 * zoom), y + px(7 * zoom)}};
    if (order == CausalOrder::before || order == CausalOrder::after)
      paint_span(causal_band(swatch, order));
    else
      paint_box(swatch, clock_event_style(swatch, order));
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
