#include "ui/views/recording/prints_panel.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "base/ascii.h"
#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/recording.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/filter_box.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/recording/verbatim_text.h"

namespace paxoscope::ui {
namespace {

/// What decides which prints are listed, and how high they are.
struct PrintFilter {
  ServerId server = 0;  ///< 0 for all servers.
  std::string query = {};
  size_t columns = 0, prints = 0;
  float line_height = 0;
  bool operator==(const PrintFilter&) const = default;
};

/// A run may print 100,000 lines, so the rows are measured once for each filter, and only those in view are
/// drawn.
struct PrintsPanelState {
  struct Row {
    size_t print = 0;
    float bottom = 0;  ///< From the top of the list.
  };
  Scroll scroll;
  FilterBox search;
  ServerId server = 0;
  PrintFilter listed;
  std::vector<Row> rows;
  uint64_t followed_event = UINT64_MAX;
  std::string focused_key;

  [[nodiscard]] float top_of(size_t row) const { return row == 0 ? 0 : rows[row - 1].bottom; }
};

bool contains_ignoring_case(std::string_view content, std::string_view query) {
  return query.empty() ||
         std::search(content.begin(), content.end(), query.begin(), query.end(),
                     [&](char a, char b) { return ascii_lower(a) == ascii_lower(b); }) != content.end();
}

void list_prints(const Recording& recording, PrintFilter filter, PrintsPanelState& state) {
  if (filter == state.listed) return;
  state.rows.clear();
  state.followed_event = UINT64_MAX;
  const std::span<const RecordedPrint> prints = recording.prints();
  for (size_t i = 0; i < prints.size(); ++i) {
    if (filter.server != 0 && prints[i].server != filter.server) continue;
    const std::string line = recording.print_text(prints[i]);
    if (!contains_ignoring_case(line, filter.query)) continue;
    const float height =
        filter.line_height * static_cast<float>(verbatim_lines(line, filter.columns).size()) + px(6);
    state.rows.push_back({i, state.top_of(state.rows.size()) + std::max(height, px(phone() ? 44 : 0))});
  }
  state.listed = std::move(filter);
}

/// Draws a button for all servers and one for each, and returns where they end.
float draw_print_servers(Context& context, const Rect& row, ServerId& chosen) {
  const Observation& seen = context.frame.observation;
  const float width = std::min(px(48), std::floor(row.width() / static_cast<float>(seen.servers.size() + 1)));
  float x = row.min.x;
  const auto offer = [&](ServerId id) {
    const Rect box{{x, row.min.y}, {x + width - px(2), row.max.y}};
    const std::string name = id == 0 ? "All" : server_name(seen, id);
    const bool current = chosen == id;
    x += width;
    rounded_rect(canvas(), box, px(4),
                 current        ? ink.bg3
                 : hovered(box) ? ink.bg2
                                : 0,
                 current ? ink.accent : ink.line, px(1));
    elided_text(box.middle(), Font::semibold, 12, current ? ink.text : ink.text2, name, box.width(),
                Align::centre);
    if (hot_area(context, concat("prints of ", id), box,
                 id == 0 ? "Prints of all servers" : "Prints of " + name, "", SemanticRole::toggle,
                 current ? 1 : 0, 4)) {
      chosen = id;
      context.animating = true;
    }
  };
  offer(0);
  for (const ServerView& server : seen.servers) offer(server.id);
  return x;
}

/// After the playhead has moved, brings its newest print into the middle, unless that is in view already.
void follow_prints(Context& context, PrintsPanelState& state) {
  const uint64_t now = context.frame.observation.event.number;
  if (std::exchange(state.followed_event, now) == now) return;
  const std::span<const RecordedPrint> prints = context.frame.recording->prints();
  const auto later =
      std::partition_point(state.rows.begin(), state.rows.end(),
                           [&](const PrintsPanelState::Row& row) { return prints[row.print].event <= now; });
  const float y = state.scroll.top() + state.top_of(static_cast<size_t>(later - state.rows.begin()));
  const Rect& area = state.scroll.area();
  if (y < area.min.y + px(24) || y > area.max.y)
    state.scroll.reveal(context, y - area.height() / 2, y + area.height() / 2);
}

/// `text_left` is where the printed text begins, after the time and the server.
void draw_print_row(Context& context, PrintsPanelState& state, size_t number, float text_left) {
  const Frame& frame = context.frame;
  const Rect& area = state.scroll.area();
  const RecordedPrint& print = frame.recording->prints()[state.rows[number].print];
  const Rect row{{area.min.x + px(8), state.scroll.top() + state.top_of(number)},
                 {area.max.x - px(10), state.scroll.top() + state.rows[number].bottom}};
  const Rect seen = state.scroll.clipped(row);
  const uint64_t now = frame.observation.event.number;
  if (print.event == now || hovered(seen))
    canvas().AddRectFilled(row.min, row.max, print.event == now ? mix(ink.bg1, ink.accent, 0.16f) : ink.bg2);
  const std::string line = frame.recording->print_text(print),
                    time = time_label(frame.timeline.event_times_us[print.event]);
  const std::string server = print.server != 0 ? server_name(frame.observation, print.server) : "";
  const std::vector<std::string_view> lines = verbatim_lines(line, state.listed.columns);
  const float top = std::round(row.middle().y - px(kVerbatimLine) * static_cast<float>(lines.size()) / 2),
              middle = top + px(kVerbatimLine / 2);
  text(canvas(), {text_left - px(40), middle}, Align::right, Font::mono, 11, ink.text2, time);
  text(canvas(), {text_left - px(20), middle}, Align::centre, Font::semibold, 12,
       print.event > now ? ink.text3 : ink.text2, server);
  draw_verbatim({text_left, top}, lines, print.event > now ? ink.text3 : ink.text);
  const std::string key = concat("print ", state.rows[number].print);
  // Revealing the neighbours too lets the Tab key go on through the list.
  if (context.semantics.focused(key) && std::exchange(state.focused_key, key) != key)
    state.scroll.reveal(context, row.min.y - px(24), row.max.y + px(24));
  if (!hot_area(context, key, seen, concat(server, server.empty() ? "" : ": ", line), time,
                SemanticRole::button, print.event == now ? 1 : 0, 0))
    return;
  ask(context, cmd::SeekEvent{print.event});
  ask(context, cmd::ShowStage{});
}

}  // namespace

bool has_prints(const Frame& frame) {
  return tested_run(frame) != nullptr || (frame.recording != nullptr && !frame.recording->prints().empty());
}

void draw_prints_panel(Context& context, const Rect& area) {
  const Recording& recording = *context.frame.recording;
  auto& state = context.memory.of<PrintsPanelState>("prints");
  const float left = area.min.x + px(16), right = area.max.x - px(16);
  if (recording.prints().empty()) {
    constexpr char kNone[] =
        "The program printed nothing in this run. Whatever it prints appears here, and at its event on the "
        "timeline.";
    const float top = area.min.y + px(16),
                height = paragraph(&canvas(), {left, top}, right - left, 13, 19, ink.text2, kNone);
    context.semantics.add("no prints", SemanticRole::text, kNone, "",
                          Rect{{left, top}, {right, top + height}});
    return;
  }
  const Rect box{{left, area.min.y + px(10)}, {right, area.min.y + px(phone() ? 54 : 42)}};
  const Rect servers{{left, box.max.y + px(6)}, {right, box.max.y + px(phone() ? 50 : 32)}};
  draw_filter_box(context, box, "Filter the prints", state.search);
  const Rect rest{{draw_print_servers(context, servers, state.server), servers.min.y}, servers.max};

  const float text_left =
      left + std::ceil(text_width(Font::mono, 11, time_label(recording.end_us()))) + px(40);
  list_prints(recording,
              {state.server, state.search.query.data(), verbatim_columns(right - text_left),
               recording.prints().size(), px(kVerbatimLine)},
              state);
  const std::string all = quantity(recording.prints().size(), "line");
  const std::string count =
      state.rows.size() == recording.prints().size() ? all : concat(state.rows.size(), " of ", all);
  if (text_width(Font::regular, 12, count) + px(8) <= rest.width())
    text(canvas(), {right, rest.middle().y}, Align::right, Font::regular, 12, ink.text2, count);
  context.semantics.add("prints listed", SemanticRole::text, "Prints listed", count, rest);

  const Rect list{{area.min.x, servers.max.y + px(8)}, area.max};
  hairline(canvas(), {list.min.x, list.min.y - px(1)}, {list.max.x, list.min.y - px(1)}, ink.line);
  const float height = state.top_of(state.rows.size());
  state.scroll.begin(context, list, height);
  const float hidden = list.min.y - state.scroll.top();
  const auto first =
      std::partition_point(state.rows.begin(), state.rows.end(),
                           [hidden](const PrintsPanelState::Row& row) { return row.bottom <= hidden; });
  for (auto row = static_cast<size_t>(first - state.rows.begin());
       row < state.rows.size() && state.top_of(row) < hidden + list.height(); ++row)
    draw_print_row(context, state, row, text_left);
  if (state.rows.empty())
    text({left, list.min.y + px(20)}, Font::regular, 13, ink.text2, "No prints match this filter.");
  state.scroll.end(height);
  follow_prints(context, state);
  state.scroll.take_page_keys(context);
}

}  // namespace paxoscope::ui
