#include "ui/app/slides/diagram_slide.h"

#include <algorithm>
#include <cfloat>

#include "base/text.h"
#include "ui/app/slides/slide_scene.h"
#include "ui/kit/widgets.h"
#include "ui/views/figures/figure.h"
#include "ui/views/timeline/spacetime/message_arrows.h"

namespace paxoscope::ui {
namespace {

constexpr float kLegibleLength = 540, kQuietEventGap = 0.1f;
constexpr uint64_t kMaxSuggestedEvents = 1000;
constexpr size_t kMaxCaptionLine = 105;  ///< In bytes.

std::string diagram_kind(const ArrowRecord& arrow) {
  return arrow.family == MessageFamily::heartbeat ? kHeartbeats : std::string(type_of(arrow));
}

bool hides_kind(const Frame& frame, const std::string& kind) {
  return is_hidden(frame, MessageFamily::request, kind);
}

/// Decides which messages a diagram shows, and how much room each event gets.
struct SlideDiagram {
  const Frame& frame;
  const TimelineView& view;
  bool heartbeats = true;  ///< False leaves them out, even if the frame does not hide them.

  [[nodiscard]] bool shows(const ArrowRecord& arrow) const {
    if (arrow.from == arrow.to || is_in_tray(arrow)) return false;
    if (view.clocks) return true;  // Clocks count every message.
    return (heartbeats || arrow.family != MessageFamily::heartbeat) &&
           !hides_kind(frame, diagram_kind(arrow)) &&
           !(never_arrives(arrow.fate) && hides_kind(frame, kLostMessages));
  }

  /// Returns the room after `event`, in CSS pixels.
  [[nodiscard]] float gap(uint64_t event) const {
    const Timeline& timeline = frame.timeline;
    const auto components = static_cast<float>(frame.observation.servers.size());
    const float least = !view.clocks ? 16 : view.vector_clocks ? 20 + 30 * components : 34;
    for (const ArrowRecord& arrow : arrows_sent_by(timeline, event, event))
      if (shows(arrow)) return std::max(least, 20 + 2.5f * static_cast<float>(arrow.name.size()));
    if (event >= timeline.origins.size()) return kQuietEventGap;
    const OriginRecord& origin = timeline.origins[event];
    const ArrowRecord* arrived = timeline.arrow(origin.message_id);
    if (arrived != nullptr && shows(*arrived)) return least;
    return origin.kind == EventKind::action || origin.kind == EventKind::script ? 16 : kQuietEventGap;
  }

  /// Spreads exactly `events` over `length`.
  [[nodiscard]] EventColumns columns(SlideRange events, float length) const {
    // The outermost timestamps are pushed inwards to stay on the slide, so they need more room.
    const auto share = [&](uint64_t event) {
      const bool outermost = event == events.first || event + 1 == events.last;
      return gap(event) * (view.clocks && outermost ? 1.4f : 1);
    };
    float needed = 0;
    for (uint64_t event = events.first; event < events.last; ++event) needed += share(event);
    // The gaps leave some slack against rounding, which EventColumns takes up again.
    return {events.last, events.first, length, [&](uint64_t event) {
              return event < events.first ? FLT_MAX : share(event) * 0.9f * length / needed;
            }};
  }

  /// Returns the messages that are sent or received during `events`.
  [[nodiscard]] std::vector<const ArrowRecord*> messages(SlideRange events) const {
    std::vector<const ArrowRecord*> found;
    const auto within = [&](uint64_t event) { return event >= events.first && event <= events.last; };
    for (const ArrowRecord& arrow : arrows_sent_by(frame.timeline, 0, events.last)) {
      const bool received = arrow.fate == MessageFate::delivered && within(arrow.end_event);
      if ((received || within(std::max(arrow.sent_event, arrow.released_event))) && shows(arrow))
        found.push_back(&arrow);
    }
    return found;
  }
};

SymbolSet draw_slide_diagram(Context& context, const Rect& area, const SlideDiagram& content,
                             SlideRange events) {
  const Frame& frame = context.frame;
  const LanePlane plane({{area.min.x + px(36), area.min.y}, area.max}, lane_addresses(frame.observation));
  const EventColumns columns = content.columns(events, plane.plot.width() - px(56));
  const Scene scene = slide_scene(context, event_order_axis(frame.timeline, plane, columns), area.min.x,
                                  {.messages = content.messages(events),
                                   .timestamps = !content.view.clocks         ? Timestamps::none
                                                 : content.view.vector_clocks ? Timestamps::vector
                                                                              : Timestamps::lamport,
                                   .actions = !hides_kind(frame, kActionLabels)});
  paint_scene(context, scene);
  SymbolSet symbols;
  symbols.add(Symbol::epochs);
  for (const SceneArrow& arrow : scene.arrows) symbols.add(Symbol::lost, arrow.end == SceneArrow::End::cross);
  return symbols;
}

void add_diagram_kind(std::vector<std::string>& kinds, std::string kind) {
  if (std::find(kinds.begin(), kinds.end(), kind) == kinds.end()) kinds.push_back(std::move(kind));
}

}  // namespace

std::vector<std::string> diagram_kinds(const Frame& frame, const TimelineView& view, SlideRange events) {
  std::vector<std::string> kinds;
  if (view.clocks) return kinds;
  Frame whole = frame;
  whole.hidden = nullptr;
  bool loses = false;
  for (const ArrowRecord* arrow : SlideDiagram{whole, view}.messages(events)) {
    add_diagram_kind(kinds, diagram_kind(*arrow));
    loses |= never_arrives(arrow->fate);
  }
  if (loses) kinds.emplace_back(kLostMessages);
  for (const MarkRecord& mark : frame.timeline.marks)
    if (mark.kind == MarkKind::action && mark.event >= events.first && mark.event <= events.last)
      add_diagram_kind(kinds, kActionLabels);
  return kinds;
}

std::vector<std::string> suggested_hidden_kinds(const Frame& frame, SlideRange events) {
  std::vector<std::string> hidden;
  if (frame.hidden != nullptr) hidden = *frame.hidden;
  const TimelineView view;
  const std::vector<const ArrowRecord*> messages = SlideDiagram{frame, view, false}.messages(events);
  if (!messages.empty()) add_diagram_kind(hidden, kHeartbeats);
  if (messages.size() <= kMaxLegibleMessages) return hidden;
  add_diagram_kind(hidden, kActionLabels);
  add_diagram_kind(hidden, kLostMessages);
  for (const ArrowRecord* arrow : messages)
    if (arrow->traits.is_reply()) add_diagram_kind(hidden, diagram_kind(*arrow));
  return hidden;
}

SlideRange legible_events(const Frame& frame, const TimelineView& view, uint64_t event) {
  const SlideDiagram content{frame, view, false};
  SlideRange range{event, event};
  float length = 0;
  const auto has_room = [&] {
    return length < kLegibleLength && range.last - range.first < kMaxSuggestedEvents;
  };
  while (range.first > 0 && has_room()) length += content.gap(--range.first);
  while (range.last < frame.timeline.last_event && has_room()) length += content.gap(range.last++);
  while (range.last > event && content.gap(range.last) <= kQuietEventGap) --range.last;
  return range;
}

Slide diagram_slide(const Frame& frame, const TimelineView& view, SlideRange events) {
  const std::vector<TimeUs>& times = frame.timeline.event_times_us;
  PAXO_ASSERT(events.first <= events.last && events.last < times.size());
  std::string omitted;
  for (const std::string& kind : diagram_kinds(frame, view, events))
    if (kind != kActionLabels && hides_kind(frame, kind))
      append_item(omitted, ", ",
                  kind == kHeartbeats     ? "heartbeats"
                  : kind == kLostMessages ? "lost messages"
                                          : kind.c_str());
  Slide slide;
  slide.title = figure_title(frame);
  slide.caption = concat(protocol_on_slide(frame), ", from ", time_label(times[events.first]), " to ",
                         time_label(times[events.last]));
  if (view.clocks) slide.caption += view.vector_clocks ? ", with vector clocks" : ", with Lamport clocks";
  if (!omitted.empty()) slide.caption += concat(". Not shown: ", omitted, ".");
  if (slide.caption.size() > kMaxCaptionLine) slide.caption_lines = 2;
  const bool cut =
      std::any_of(frame.timeline.cuts.begin(), frame.timeline.cuts.end(), [&](const CutSpan& span) {
        return span.from_us <= times[events.last] && (span.to_us < 0 || span.to_us > times[events.first]);
      });
  slide.footnote =
      concat(cut ? "Shaded while links are cut. " : "",
             view.clocks && frame.scenario.separate_events ? "Stacked: receipt above send. " : "",
             "Time → (not to scale)");
  slide.draw = [view, events](Context& context, const Rect& area) {
    return draw_slide_diagram(context, area, {context.frame, view}, events);
  };
  return slide;
}

}  // namespace paxoscope::ui
