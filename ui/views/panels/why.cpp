#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/panels/inspector.h"

namespace paxoscope::ui {
namespace {

constexpr float kWhyHead = 46;

struct WhyMemory {
  uint64_t unfolded = UINT64_MAX;  ///< the event whose causes are all shown
};

WhyMemory& why_memory(const Context& context) { return context.memory.of<WhyMemory>("why"); }

void draw_head(Context& context, const Rect& area) {
  const float middle = area.min.y + px(24);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  text(canvas(), {area.min.x + px(23), middle}, Align::centre, Font::icon, 14, ink.accent, icon::lightbulb);
  text({area.min.x + px(36), middle}, Font::semibold, 14, ink.text, "Why");
  const std::string event = concat("event ", context.frame.observation.event.number);
  text(canvas(), {area.max.x - px(16), middle}, Align::right, Font::regular, 12, ink.text2, event);
  context.semantics.add("why", SemanticRole::heading, "Why", event,
                        inspector_scroll(context).clipped({area.min, {area.max.x, area.min.y + px(kWhyHead)}}));
}

/// The rule's name in a box and where it comes from.
void draw_rule(Context& context, const Rect& area, float middle, const NoteView& note, size_t number) {
  const float x = area.min.x + px(16);
  const float width = std::ceil(text_width(Font::mono, 12, note.rule)) + px(16);
  rounded_rect(canvas(), {x, middle - px(10)}, {x + width, middle + px(10)}, px(4),
               mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
  text(canvas(), {x + width / 2, middle}, Align::centre, Font::mono, 12, ink.text, note.rule);
  text({x + width + px(10), middle}, Font::regular, 12, ink.text2, note.source, area.max.x - px(16) - x - width - px(10));
  const std::string key = concat("rule ", number);
  const Rect seen = inspector_scroll(context).clipped({{x, middle - px(10)}, {area.max.x - px(16), middle + px(10)}});
  reveal_when_focused(context, key, {{x, middle - px(10)}, {area.max.x, middle + px(10)}});
  if (hovered(seen)) tooltip("Open this rule in the reference");
  if (hot_area(context, key, seen, "Rule " + note.rule, note.sentence, SemanticRole::button, 0, 4))
    ask(context, cmd::OpenRule{note.rule});
}

/// Name and value pairs that flow from left to right; returns the height used.
float draw_values(const Context& context, const Rect& area, float top, const std::vector<Field>& values) {
  const float left = area.min.x + px(16), right = area.max.x - px(16);
  float x = left, middle = top + px(12);
  for (const Field& field : values) {
    const float name = text_width(Font::regular, 12, field.name) + px(6);
    const float value = draw_value(nullptr, context, 0, 0, field.value, 0, 12);
    if (x > left && x + name + value > right) x = left, middle += px(26);
    text({x, middle}, Font::regular, 12, ink.text2, field.name);
    draw_value(&canvas(), context, x + name, middle, field.value, ink.text, 12,
               std::max(right - x - name, px(24)));
    x += name + value + px(16);
  }
  return values.empty() ? 0 : middle - top + px(16);
}

float draw_note(Context& context, const Rect& area, float top, const NoteView& note, size_t number) {
  const float width = area.width() - px(32);
  const float used =
      paragraph(&canvas(), {area.min.x + px(16), top}, width, 13, 20, ink.body, note.sentence) + px(6);
  draw_rule(context, area, top + used + px(12), note, number);
  return used + px(32);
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

std::string words_of(const ArrowRecord& arrow) {
  return concat(arrow.name, arrow.epoch ? " " : "", arrow.epoch ? epoch_label(arrow.epoch) : "", " from ", server_label(arrow.from));
}

const char* sign_of(const Timeline& timeline, uint64_t event) {
  const EventKind kind = timeline.origins[event].kind;
  return kind == EventKind::timer ? icon::clock : kind == EventKind::client ? icon::external : icon::bolt;
}

/// The way back to what began it all, a row for each step; a long one is folded in its middle.
float draw_causes(Context& context, const Rect& area, const float top) {
  constexpr size_t kAtStart = 2, kUnfolded = 5;
  const Timeline& timeline = context.frame.timeline;
  const EventView& event = context.frame.observation.event;
  const std::vector<CauseStep> steps = causes_of(timeline, event.number);
  if (event.cause_event == 0 && event.cause_text.empty() && steps.empty()) return 0;
  const float left = area.min.x + px(16), right = area.max.x - px(16), height = px(phone() ? 44 : 28), pitch = height + px(4);
  Rect row{{left, top}, {right, top + height}};
  const auto next_row = [&] { row.min.y += pitch, row.max.y += pitch; };
  if (steps.empty()) {
    draw_cause_row(context, row, "cause", "Cause", icon::reply, event.cause_event, event.cause_text, true);
    return pitch + px(4);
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
                              : steps[i].message != nullptr       ? words_of(*steps[i].message)
                                                                  : server_label(timeline.origins[steps[i].event].server) + "'s disk write";
    const std::string number = i == 0 ? "" : concat(" ", i + 1);
    if (draw_cause_row(context, row, "cause" + number, "Cause" + number, icon::reply, steps[i].event, words, true)) lit = i + 1;
    next_row();
  }
  const uint64_t first = steps.back().event;
  if (const std::string& words = timeline.beginning(first); !words.empty()) {
    if (draw_cause_row(context, row, "beginning", "Root cause", sign_of(timeline, first), first, words, false)) lit = steps.size();
    next_row();
  }
  for (size_t i = 0; i < lit; ++i)
    if (steps[i].message != nullptr) context.selection.path.push_back(steps[i].message->message_id);
  return row.min.y - top + px(4);
}

}  // namespace

float draw_why(Context& context, const Rect& area) {
  draw_head(context, area);
  const EventView& event = context.frame.observation.event;
  float y = area.min.y + px(kWhyHead);
  if (event.notes.empty()) {
    const std::string_view words =
        event.kind == EventKind::initial
            ? std::string_view("Nothing has happened yet. Press Play, or step with the arrow keys.")
        : context.frame.recording != nullptr ? std::string_view("The trace has no explanation for this event.")
        : event.kind == EventKind::action ? std::string_view("You performed this action.")
        : event.kind == EventKind::script ? std::string_view("This event is part of the scenario's script.")
            : std::string_view("No state change.");
    y +=
        paragraph(&canvas(), {area.min.x + px(16), y}, area.width() - px(32), 13, 20, ink.text2, words) + px(8);
    context.semantics.add("why nothing", SemanticRole::text, words, "",
                          inspector_scroll(context).clipped({{area.min.x, y - px(28)}, {area.max.x, y}}));
  }
  // The cause stays near the first rule, where the eye is; further rules follow.
  for (size_t i = 0; i < event.notes.size(); ++i) {
    y += draw_note(context, area, y, event.notes[i], i);
    if (i == 0) y += draw_causes(context, area, y);
    y += draw_values(context, area, y, event.notes[i].values);
    if (i + 1 < event.notes.size()) {
      hairline(canvas(), {area.min.x + px(16), y}, {area.max.x - px(16), y}, ink.line);
      y += px(8);
    }
  }
  if (event.notes.empty()) y += draw_causes(context, area, y);
  return y + px(4);
}

}  // namespace paxoscope::ui
