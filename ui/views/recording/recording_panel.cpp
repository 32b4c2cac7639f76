#include "ui/views/recording/recording_panel.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/recording.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/recording/filter_box.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxListedMatches = 200;
constexpr char kRecordingColumn[] = "recording column";

struct RecordingPanelState {
  FilterBox search;
  std::string searched_query;
  uint64_t searched_events = 0;
  double searched_s = 0;
  std::vector<uint64_t> matches;
};

void draw_recording_note(ScrollColumn& column, std::string_view content, ImU32 colour = ink.text2) {
  column.text(content, {13, 19, colour, 6});
}

void draw_trace_verdict(ScrollColumn& column, const TraceVerdict& verdict) {
  const bool violated = verdict.outcome == TraceVerdict::Outcome::violated;
  const bool holds = verdict.outcome == TraceVerdict::Outcome::holds;
  const ImU32 colour = violated ? ink.danger : holds ? ink.ok : ink.text2;
  column.space(4);
  const ImVec2 centre{column.left() + px(8), column.y() + px(10)};
  canvas().AddCircleFilled(centre, px(8), mix(ink.bg1, colour, 0.2f));
  if (holds)
    tick(canvas(), centre, colour, px(4), px(1.8f));
  else if (violated)
    cross(canvas(), centre, px(3), colour, px(1.8f));
  else
    canvas().AddLine({centre.x - px(3), centre.y}, {centre.x + px(3), centre.y}, colour, px(1.8f));
  column.text(verdict.name, {.line_height = 19, .colour = violated ? ink.danger : ink.text, .indent = 24});
  column.text(violated ? verdict.detail : concat(holds ? "Holds for " : "Not checked: ", verdict.detail, "."),
              {.line_height = 19, .colour = violated ? ink.text : ink.text2, .gap = 6, .indent = 24});
}

/// Draws a card that leads to an event. `group` tells apart cards for the same event.
void draw_event_card(Context& context, ScrollColumn& column, std::string_view group, uint64_t number) {
  const Frame& frame = context.frame;
  const std::string title = frame.recording->title(number), name = concat("Event ", number);
  const Rect card = column.row(px(44));
  column.space(4);
  if (column.card(concat("recording ", group, " ", number), card, concat(name, ": ", title), "",
                  number == frame.observation.event.number))
    ask(context, cmd::SeekEvent{number});
  if (!column.visible(card)) return;
  const float left = card.min.x + px(10);
  text({left, card.min.y + px(13)}, Font::semibold, 12, ink.text, name);
  text(canvas(), {card.max.x - px(10), card.min.y + px(13)}, Align::right, Font::mono, 12, ink.text2,
       time_label(frame.timeline.event_times_us[number]));
  elided_text({left, card.min.y + px(31)}, Font::regular, 12, ink.text2, title, card.width() - px(20));
}

void draw_event_matches(Context& context, ScrollColumn& column, RecordingPanelState& state) {
  const Recording& recording = *context.frame.recording;
  const std::string query = state.search.query.data();
  // A growing recording is searched again at most once a second.
  const bool grown =
      recording.last_event() != state.searched_events && context.frame.now_s > state.searched_s + 1;
  if (query != state.searched_query || grown) {
    state.matches = recording.find(query, kMaxTraceLines);
    state.searched_query = query;
    state.searched_events = recording.last_event();
    state.searched_s = context.frame.now_s;
  }
  const std::vector<uint64_t>& matches = state.matches;
  const bool entered = std::exchange(state.search.entered, false);
  if (matches.empty()) return draw_recording_note(column, concat("No results for \u201c", query, "\u201d"));
  const auto next = std::upper_bound(matches.begin(), matches.end(), context.frame.observation.event.number);
  if (entered) ask(context, cmd::SeekEvent{next == matches.end() ? matches.front() : *next});
  // Of many matches, the page that holds the next one is listed.
  const size_t first = std::min(static_cast<size_t>(next - matches.begin()), matches.size() - 1) /
                       kMaxListedMatches * kMaxListedMatches;
  const size_t end = std::min(matches.size(), first + kMaxListedMatches);
  draw_recording_note(
      column, end - first == matches.size()
                  ? quantity(matches.size(), "event")
                  : concat("Events ", first + 1, " to ", end, " of ", matches.size(), ", near the playhead"));
  for (size_t i = first; i < end; ++i) draw_event_card(context, column, "match", matches[i]);
}

void draw_recording_summary(Context& context, ScrollColumn& column) {
  const Recording& recording = *context.frame.recording;
  draw_recording_note(column, recording.scenario().summary);
  for (const std::string& warning : recording.warnings()) draw_recording_note(column, warning, ink.danger);
  column.heading("Checks on the whole recording");
  for (const bool violated : {true, false})
    for (const TraceVerdict& verdict : recording.verdicts()) {
      if (violated != (verdict.outcome == TraceVerdict::Outcome::violated)) continue;
      draw_trace_verdict(column, verdict);
      for (const Violation& violation : recording.all_violations())
        if (violation.check == verdict.id)
          for (const uint64_t event : violation.events) draw_event_card(context, column, verdict.id, event);
    }
  constexpr const char *kKey = "recording open", *kLabel = "Open other files\u2026";
  column.space(12);
  const Rect row = column.row(px(32));
  column.follow_focus(kKey, row);
  if (button(context, kKey, row, ButtonStyle::outline, kLabel, kLabel, nullptr))
    ask(context, cmd::ChooseFiles{});
}

}  // namespace

void draw_recording_panel(Context& context, const Rect& area) {
  auto& state = context.memory.of<RecordingPanelState>("recording");
  const Rect box{{area.min.x + px(16), area.min.y + px(12)}, {area.max.x - px(16), area.min.y + px(44)}};
  draw_filter_box(context, box, "Search the events", state.search);
  if (state.searched_query != state.search.query.data()) context.memory.of<Scroll>(kRecordingColumn).to_top();
  ScrollColumn column(context, kRecordingColumn, {{area.min.x, box.max.y + px(4)}, area.max},
                      {.top = 8, .below_heading = 4});
  if (state.search.query[0] != 0) {
    draw_event_matches(context, column, state);
  } else {
    state.searched_query.clear();
    state.search.entered = false;
    draw_recording_summary(context, column);
  }
}

}  // namespace paxoscope::ui
