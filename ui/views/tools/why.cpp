// Why?: the step's whole sentence, the values that decided it, its chain of causes, and on request its rules.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "trace/text_pool.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/causes/cause_cache.h"
#include "ui/views/tools/inspector.h"

namespace paxoscope::ui {
namespace {

constexpr float kWhyHead = 40;

struct WhyMemory {
  uint64_t unfolded = UINT64_MAX;  ///< the event whose causes are all shown
  bool shows_rules = false;
};

WhyMemory& why_memory(const Context& context) { return context.memory.of<WhyMemory>("why"); }

void draw_head(Context& context, const Rect& area) {
  const float middle = area.min.y + px(22);
  text(canvas(), {area.min.x + px(23), middle}, Align::centre, Font::icon, 14, ink.accent, icon::lightbulb);
  text({area.min.x + px(36), middle}, Font::semibold, 14, ink.text, "Why");
  const std::string event = concat("event ", context.frame.observation.event.number);
  text(canvas(), {area.max.x - px(16), middle}, Align::right, Font::regular, 12, ink.text2, event);
  context.semantics.add("why", SemanticRole::heading, "Why", event,
                        inspector_scroll(context).clipped({area.min, {area.max.x, area.min.y + px(kWhyHead)}}));
}

// Each of the following draws from `top` and returns its bottom.

/// Draws a wrapped sentence, and registers it as `label`. A command in it is never taken for markup.
float draw_why_text(Context& context, const Rect& area, float top, std::string_view label, const std::string& words,
                    bool bold = false) {
  if (words.empty()) return top;
  const std::string plain = traces::without_markup(words);
  const float bottom = top + paragraph(&canvas(), {area.min.x + px(16), top}, area.width() - px(32), 14, 20,
                                       bold ? ink.text : ink.body, bold ? concat("**", plain, " **") : plain);
  context.semantics.add(concat("why ", label), SemanticRole::text, label, words,
                        inspector_scroll(context).clipped({{area.min.x, top}, {area.max.x, bottom}}));
  return bottom + px(4);
}

float draw_why_caption(Context& context, const Rect& area, float top, std::string_view caption) {
  const Rect row{{area.min.x, top + px(4)}, {area.max.x, top + px(28)}};
  text({area.min.x + px(16), row.middle().y}, Font::semibold, 12, ink.text2, caption);
  context.semantics.add(concat("why ", caption), SemanticRole::heading, caption, "",
                        inspector_scroll(context).clipped(row));
  return row.max.y;
}

/// Name and value pairs that flow from left to right. `group` keeps their keys apart from those of other lists.
float draw_why_values(Context& context, const Rect& area, float top, std::string_view group,
                      const std::vector<Field>& values) {
  if (values.empty()) return top;
  const float left = area.min.x + px(16), right = area.max.x - px(16), pitch = px(26);
  float x = left;
  for (size_t i = 0; i < values.size(); ++i) {
    const Field& field = values[i];
    const float name = text_width(Font::regular, 13, field.name) + px(6);
    const float value = draw_value(nullptr, context, 0, 0, field.value, 0, 13);
    if (x > left && x + name + value > right) x = left, top += pitch;
    const Rect place{{x, top}, {std::min(x + name + value, right), top + pitch}};
    text({x, place.middle().y}, Font::regular, 13, ink.text2, field.name);
    draw_value(&canvas(), context, x + name, place.middle().y, field.value, ink.text, 13,
               std::max(right - x - name, px(24)));
    context.semantics.add(concat("why ", group, " value ", i), SemanticRole::text, "Value of " + field.name,
                          spoken_value(field), inspector_scroll(context).clipped(place));
    x += name + value + px(20);
  }
  return top + pitch;
}

/// A trace, or a protocol without sentences of its own, has values only in its notes.
const std::vector<Field>& deciding_values_of(const EventView& event) {
  return event.deciding_values.empty() && !event.notes.empty() ? event.notes.front().values : event.deciding_values;
}

/// Returns the step's reasons. A trace may have only notes, or nothing.
std::string reasons_of(const EventView& event) {
  if (!event.reasons.empty()) return event.reasons;
  std::string reasons;
  for (const NoteView& note : event.notes)
    append_item(reasons, " ", note.sentence, note.sentence.ends_with('.') ? "" : ".");
  if (!reasons.empty()) return reasons;
  return event.kind == EventKind::initial ? "Nothing has happened yet." : "The trace has no explanation for this event.";
}

/// The rule's code in a box, and its source.
float draw_rule(Context& context, const Rect& area, float top, const NoteView& note, size_t number) {
  const float x = area.min.x + px(16), middle = top + px(phone() ? 22 : 12);
  const Rect row{{x, top}, {area.max.x - px(16), 2 * middle - top}};
  const float width = std::ceil(text_width(Font::mono, 12, note.rule)) + px(16);
  rounded_rect(canvas(), {x, middle - px(10)}, {x + width, middle + px(10)}, px(4),
               mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
  text(canvas(), {x + width / 2, middle}, Align::centre, Font::mono, 12, ink.text, note.rule);
  text({x + width + px(10), middle}, Font::regular, 12, ink.text2, note.source, row.width() - width - px(10));
  const std::string key = concat("rule ", number);
  const Rect seen = inspector_scroll(context).clipped(row);
  reveal_when_focused(context, key, row);
  if (hovered(seen)) tooltip("Open this rule in the reference");
  if (hot_area(context, key, seen, "Rule " + note.rule, note.source, SemanticRole::button, 0, 4))
    ask(context, cmd::OpenRule{note.rule});
  return row.max.y + px(4);
}

/// The button that unfolds the rules behind the step, and those rules with their notes.
float draw_why_rules(Context& context, const Rect& area, float top) {
  const std::vector<NoteView>& notes = context.frame.observation.event.notes;
  if (notes.empty()) return top;
  bool& shown = why_memory(context).shows_rules;
  const char* label = shown ? "Hide the rule" : "Show the rule";
  const Rect row{{area.min.x + px(16), top + px(8)}, {area.max.x - px(16), top + px(phone() ? 52 : 36)}};
  const float width = text({row.min.x, row.middle().y}, Font::regular, 14, ink.accent, label);
  reveal_when_focused(context, "why rules", row);
  if (hot_area(context, "why rules",
               inspector_scroll(context).clipped({{row.min.x - px(4), row.min.y}, {row.min.x + width + px(4), row.max.y}}),
               label, "of this step"))
    shown = !shown;
  top = row.max.y;
  for (size_t i = 0; shown && i < notes.size(); ++i) {
    if (!notes[i].rule.empty()) top = draw_rule(context, area, top, notes[i], i);
    const std::string name = concat("Note ", i + 1);
    top = draw_why_text(context, area, top, name, notes[i].sentence);
    top = draw_why_values(context, area, top, name, notes[i].values) + px(8);
  }
  return top;
}

/// A row that goes to an event of the chain of causes, and names it if asked to. Returns whether the pointer is on it.
bool draw_cause_row(Context& context, const Rect& row, std::string_view key, std::string_view label, const char* sign,
                    uint64_t event, std::string_view words, bool named) {
  const Rect seen = inspector_scroll(context).clipped(row);
  reveal_when_focused(context, key, row);
  const bool over = hovered(seen);
  rounded_rect(canvas(), row, px(6), over ? ink.bg3 : ink.bg2, ink.line, px(1));
  const float middle = row.middle().y;
  text(canvas(), {row.min.x + px(16), middle}, Align::centre, Font::icon, 12, ink.text2, sign);
  float x = row.min.x + px(30);
  const std::string name = named ? concat("Event ", event) : std::string();
  if (named) x += text({x, middle}, Font::mono, 12, ink.text, name) + px(6);
  elided_text({x, middle}, Font::regular, 12, named ? ink.text2 : ink.text, words, row.max.x - x - px(8));
  if (hot_area(context, key, seen, label, named ? concat(name, " ", words) : std::string(words)))
    ask(context, cmd::SeekEvent{event});
  return over;
}

std::string words_of(const ArrowRecord& arrow, const Observation& seen) {
  const std::string epoch = arrow.epoch ? concat(" (", seen.words.epoch, " ", epoch_name(seen, arrow.epoch), ")") : "";
  return concat(arrow.name, " from ", server_name(seen, arrow.from), epoch);
}

const char* sign_of(const Timeline& timeline, uint64_t event) {
  const EventKind kind = timeline.origins[event].kind;
  return kind == EventKind::timer ? icon::clock : kind == EventKind::client ? icon::external : icon::bolt;
}

/// Says what began the chain at `event`. If a server elected itself there, that is its ballot rather than its
/// timer.
std::string beginning_words(const Frame& frame, uint64_t event) {
  const Timeline& timeline = frame.timeline;
  const OriginRecord& origin = timeline.origins[event];
  if (!frame.observation.has_ballot_election || origin.kind != EventKind::timer)
    return timeline.beginning(event);
  for (auto change = timeline.lanes.rbegin();
       change != timeline.lanes.rend() && change->from_us >= timeline.event_times_us[event]; ++change)
    if (change->from_us == timeline.event_times_us[event] && change->server == origin.server &&
        change->epoch.owner == origin.server)
      return concat(server_name(frame.observation, origin.server), " finds its own ballot, ",
                    epoch_name(frame.observation, change->epoch), ", the highest");
  return timeline.beginning(event);
}

/// Continues the chain from the timeout at `event` to what was missing, and to the fault behind that. Returns
/// its bottom.
float draw_timeout_cause(Context& context, Rect row, uint64_t event, const TimeoutCause& cause) {
  const Timeline& timeline = context.frame.timeline;
  const ArrowRecord* message = timeline.arrow(cause.message_id);
  const float pitch = row.height() + px(4);
  if (draw_cause_row(context, row, "missing", "What was missing", icon::times, message != nullptr ? message->sent_event : event,
                     describe_timeout_cause(cause, timeline, context.frame.observation.names), false) && message != nullptr)
    context.selection.path.push_back(message->message_id);
  if (cause.fault_event == 0) return row.min.y + pitch;
  row = {{row.min.x, row.min.y + pitch}, {row.max.x, row.max.y + pitch}};
  draw_cause_row(context, row, "fault", "Root cause", icon::bolt, cause.fault_event, timeline.beginning(cause.fault_event), true);
  return row.min.y + pitch;
}

/// The way back to what began it all, a row for each step; a long one is folded in its middle. Returns its bottom.
float draw_causes(Context& context, const Rect& area, float top) {
  constexpr size_t kAtStart = 2, kUnfolded = 5;
  const Timeline& timeline = context.frame.timeline;
  const EventView& event = context.frame.observation.event;
  const std::vector<CauseStep> steps = causes_of(timeline, event.number);
  const uint64_t first = steps.empty() ? event.number : steps.back().event;
  const std::optional<TimeoutCause> timeout = context.frame.causes != nullptr ? context.frame.causes->timeout_cause(first) : std::nullopt;
  if (event.cause_event == 0 && event.cause_text.empty() && steps.empty() && !timeout) return top;
  top = draw_why_caption(context, area, top, "Chain of causes");
  const float left = area.min.x + px(16), right = area.max.x - px(16), height = px(phone() ? 44 : 28), pitch = height + px(4);
  Rect row{{left, top}, {right, top + height}};
  const auto next_row = [&] { row.min.y += pitch, row.max.y += pitch; };
  if (steps.empty()) {
    if (event.cause_event != 0 || !event.cause_text.empty()) {
      draw_cause_row(context, row, "cause", "Cause", icon::reply, event.cause_event, event.cause_text, true);
      next_row();
    }
    return timeout ? draw_timeout_cause(context, row, first, *timeout) : row.min.y;
  }
  const bool folded = steps.size() > kUnfolded && why_memory(context).unfolded != event.number;
  const size_t hidden = folded ? steps.size() - kAtStart - 1 : 0;
  size_t lit = 0;  // so many steps are on the path under the pointer
  for (size_t i = 0; i < steps.size(); ++i) {
    if (folded && i == kAtStart) {
      const Rect seen = inspector_scroll(context).clipped(row);
      const std::string more = concat(hidden, " more");
      text(canvas(), {left + px(16), row.middle().y}, Align::centre, Font::icon, 12, ink.text2, icon::ellipsis);
      text({left + px(30), row.middle().y}, Font::regular, 12, ink.text2, more);
      reveal_when_focused(context, "more causes", row);
      if (hot_area(context, "more causes", seen, concat(more, " causes"), "")) why_memory(context).unfolded = event.number;
      if (hovered(seen)) lit = kAtStart + hidden;
      i += hidden;
      next_row();
    }
    const std::string words = i == 0 && !event.cause_text.empty() ? event.cause_text
                              : steps[i].message != nullptr       ? words_of(*steps[i].message, context.frame.observation)
                              : context.frame.recording != nullptr ? context.frame.recording->title(steps[i].event)
                                                                  : server_name(context.frame.observation, timeline.origins[steps[i].event].server) + "'s disk write";
    const std::string number = i == 0 ? "" : concat(" ", i + 1);
    if (draw_cause_row(context, row, "cause" + number, "Cause" + number, icon::reply, steps[i].event, words, true)) lit = i + 1;
    next_row();
  }
  if (const std::string words = beginning_words(context.frame, first); !words.empty()) {
    if (draw_cause_row(context, row, "beginning", timeout ? "Timeout" : "Root cause",
                       sign_of(timeline, first), first, words, false))
      lit = steps.size();
    next_row();
  }
  for (size_t i = 0; i < lit; ++i)
    if (steps[i].message != nullptr) context.selection.path.push_back(steps[i].message->message_id);
  return timeout ? draw_timeout_cause(context, row, first, *timeout) : row.min.y;
}

/// Lists the earlier events that prove a violation which the current event has revealed. Returns its bottom.
float draw_evidence(Context& context, const Rect& area, float top) {
  const Frame& frame = context.frame;
  const uint64_t now = frame.observation.event.number;
  if (frame.violations == nullptr) return top;
  const auto violation = std::find_if(frame.violations->begin(), frame.violations->end(), [&](const Violation& one) {
    return one.events.size() > 1 && one.events.front() < now && one.events.back() == now;
  });
  if (violation == frame.violations->end()) return top;
  constexpr size_t kMaxRows = 4;
  top = draw_why_caption(context, area, top, "Evidence");
  const float height = px(phone() ? 44 : 28);
  for (size_t i = 0; i < kMaxRows && violation->events[i] < now; ++i, top += height + px(4)) {
    const uint64_t event = violation->events[i];
    const ServerId server = frame.timeline.origins[event].server;
    draw_cause_row(context, {{area.min.x + px(16), top}, {area.max.x - px(16), top + height}}, concat("evidence ", i),
                   concat("Evidence ", i + 1), icon::reply, event,
                   server == 0 ? "" : "at " + server_name(frame.observation, server), true);
  }
  return top;
}

}  // namespace

float draw_why(Context& context, const Rect& area) {
  draw_head(context, area);
  const EventView& event = context.frame.observation.event;
  float y = draw_why_text(context, area, area.min.y + px(kWhyHead), "What happened", event.title, true);
  y = draw_why_text(context, area, y, "Reasons", reasons_of(event));
  if (const std::vector<Field>& values = deciding_values_of(event); !values.empty())
    y = draw_why_values(context, area, draw_why_caption(context, area, y, "Deciding values"), "deciding", values);
  y = draw_evidence(context, area, y);
  y = draw_causes(context, area, y);
  return draw_why_rules(context, area, y) + px(8);
}

}  // namespace paxoscope::ui
