#include "ui/views/recording/recording_panel.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/recording.h"
#include "trace/text_pool.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/filter_box.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxListedMatches = 200;

struct RecordingPanelState {
  Scroll scroll;
  FilterBox search;
  std::string searched_query;
  uint64_t searched_events = 0;
  double searched_s = 0;
  std::vector<uint64_t> matches;
};

/// Lays out the panel's rows from top to bottom.
class RecordingColumn {
 public:
  RecordingColumn(Context& context, Scroll& scroll)
      : context_(context),
        scroll_(scroll),
        left_(scroll.area().min.x + px(16)),
        right_(scroll.area().max.x - px(16)),
        y_(scroll.top() + px(8)) {}

  [[nodiscard]] float height() const { return y_ + px(12) - scroll_.top(); }

  void heading(const char* title) {
    const Rect row = take(px(36));
    text({left_, row.max.y - px(16)}, Font::semibold, 14, ink.text, title);
    context_.semantics.add(concat("recording ", title), SemanticRole::heading, title, "",
                           scroll_.clipped(row));
  }

  void sentence(const std::string& content, ImU32 colour, float indent = 0) {
    const std::string plain = traces::without_markup(content);
    const Rect row = take(
        paragraph(&canvas(), {left_ + indent, y_}, right_ - left_ - indent, 13, 19, colour, plain) + px(6));
    context_.semantics.add(concat("recording text ", ++texts_), SemanticRole::text, content, "",
                           scroll_.clipped(row));
  }

  void verdict(const TraceVerdict& verdict) {
    const bool violated = verdict.outcome == TraceVerdict::Outcome::violated;
    const bool holds = verdict.outcome == TraceVerdict::Outcome::holds;
    const ImU32 colour = violated ? ink.danger : holds ? ink.ok : ink.text2;
    y_ += px(4);
    const ImVec2 centre{left_ + px(8), y_ + px(10)};
    canvas().AddCircleFilled(centre, px(8), mix(ink.bg1, colour, 0.2f));
    if (holds)
      tick(canvas(), centre, colour, px(4), px(1.8f));
    else if (violated)
      cross(canvas(), centre, px(3), colour, px(1.8f));
    else
      canvas().AddLine({centre.x - px(3), centre.y}, {centre.x + px(3), centre.y}, colour, px(1.8f));
    sentence(verdict.name, violated ? ink.danger : ink.text, px(24));
    y_ -= px(6);
    sentence(violated ? verdict.detail : concat(holds ? "Holds for " : "Not checked: ", verdict.detail, "."),
             violated ? ink.text : ink.text2, px(24));
  }

  /// Draws a row that leads to an event. `group` tells apart rows for the same event.
  void event(std::string_view group, uint64_t number) {
    const Rect row = take(px(44));
    y_ += px(4);
    const std::string key = concat("recording ", group, " ", number);
    if (context_.semantics.focused(key)) scroll_.reveal(context_, row.min.y, row.max.y);
    const Frame& frame = context_.frame;
    const std::string title = frame.recording->title(number), name = concat("Event ", number);
    const Rect seen = scroll_.clipped(row);
    if (seen.height() > 0) {
      const bool current = number == frame.observation.event.number;
      rounded_rect(canvas(), row, px(6), current || hovered(seen) ? ink.bg3 : ink.bg2,
                   current ? ink.accent : ink.line, px(1));
      text({left_ + px(10), row.min.y + px(13)}, Font::semibold, 12, ink.text, name);
      text(canvas(), {right_ - px(10), row.min.y + px(13)}, Align::right, Font::mono, 12, ink.text2,
           time_label(frame.timeline.event_times_us[number]));
      elided_text({left_ + px(10), row.min.y + px(31)}, Font::regular, 12, ink.text2, title,
                  row.width() - px(20));
    }
    if (hot_area(context_, key, seen, concat(name, ": ", title), "")) ask(context_, cmd::SeekEvent{number});
  }

  void open_button() {
    y_ += px(12);
    const Rect row = take(px(32)), seen = scroll_.clipped(row);
    constexpr const char *kKey = "recording open", *kLabel = "Open other files\u2026";
    if (context_.semantics.focused(kKey)) scroll_.reveal(context_, row.min.y, row.max.y);
    if (seen.height() > px(8) ? button(context_, kKey, row, ButtonStyle::outline, kLabel, kLabel, nullptr)
                              : context_.semantics.add(kKey, SemanticRole::button, kLabel, "", seen))
      ask(context_, cmd::ChooseFiles{});
  }

 private:
  Rect take(float row_height) {
    const float top = std::exchange(y_, y_ + row_height);
    return {{left_, top}, {right_, y_}};
  }

  Context& context_;
  Scroll& scroll_;
  float left_, right_, y_;
  int texts_ = 0;
};

void draw_event_matches(Context& context, RecordingColumn& column, RecordingPanelState& state) {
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
  if (matches.empty()) return column.sentence(concat("No results for \u201c", query, "\u201d"), ink.text2);
  const auto next = std::upper_bound(matches.begin(), matches.end(), context.frame.observation.event.number);
  if (entered) ask(context, cmd::SeekEvent{next == matches.end() ? matches.front() : *next});
  // Of many matches, the page that holds the next one is listed.
  const size_t first = std::min(static_cast<size_t>(next - matches.begin()), matches.size() - 1) /
                       kMaxListedMatches * kMaxListedMatches;
  const size_t end = std::min(matches.size(), first + kMaxListedMatches);
  column.sentence(end - first == matches.size() ? quantity(matches.size(), "event")
                                                : concat("Events ", first + 1, " to ", end, " of ",
                                                         matches.size(), ", near the playhead"),
                  ink.text2);
  for (size_t i = first; i < end; ++i) column.event("match", matches[i]);
}

void draw_recording_summary(const Recording& recording, RecordingColumn& column) {
  column.sentence(recording.scenario().summary, ink.text2);
  for (const std::string& warning : recording.warnings()) column.sentence(warning, ink.danger);
  column.heading("Checks on the whole recording");
  for (const bool violated : {true, false})
    for (const TraceVerdict& verdict : recording.verdicts()) {
      if (violated != (verdict.outcome == TraceVerdict::Outcome::violated)) continue;
      column.verdict(verdict);
      for (const Violation& violation : recording.all_violations())
        if (violation.check == verdict.id)
          for (const uint64_t event : violation.events) column.event(verdict.id, event);
    }
  column.open_button();
}

}  // namespace

void draw_recording_panel(Context& context, const Rect& area) {
  auto& state = context.memory.of<RecordingPanelState>("recording");
  const Rect box{{area.min.x + px(16), area.min.y + px(12)}, {area.max.x - px(16), area.min.y + px(44)}};
  draw_filter_box(context, box, "Search the events", state.search);
  if (state.searched_query != state.search.query.data()) state.scroll.to_top();
  state.scroll.begin(context, {{area.min.x, box.max.y + px(4)}, area.max});
  RecordingColumn column(context, state.scroll);
  if (state.search.query[0] != 0) {
    draw_event_matches(context, column, state);
  } else {
    state.searched_query.clear();
    state.search.entered = false;
    draw_recording_summary(*context.frame.recording, column);
  }
  state.scroll.end(column.height());
}

}  // namespace paxoscope::ui
