#include "ui/views/algorithm/algorithm_panel.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "scenarios/run/run.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/algorithm/code_listing.h"
#include "ui/views/algorithm/counterexample_view.h"
#include "ui/views/algorithm/debug_state.h"

namespace paxoscope::ui {
namespace {

struct AlgorithmMemory {
  uint32_t handler = 0;
  bool follows_run = true;
  bool menu_open = false;
  uint64_t shown_event = UINT64_MAX;
  uint32_t line_requests = 0;
  std::string line_to_reveal;
  float focus_offset = -1;  ///< How far down the listing the control with the keyboard focus was.
  Scroll scroll;
};

bool handler_ran(const std::vector<ExecutedLine>& lines, uint32_t handler) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](const ExecutedLine& line) { return line.position.handler == handler; });
}

/// Returns the line to bring into view: one with a breakpoint, a disabled one that mattered, or else the
/// last that ran in the main handler. `lines` must not be empty.
const ExecutedLine& line_of_interest(const std::vector<ExecutedLine>& lines, const DebugState& debug) {
  for (const ExecutedLine& line : lines)
    if (debug.breaks_at_line(line.id)) return line;
  for (const ExecutedLine& line : lines)
    if (line.would_change) return line;
  const uint32_t handler = main_handler(lines).value_or(0);
  return *std::find_if(lines.rbegin(), lines.rend(),
                       [&](const ExecutedLine& line) { return line.position.handler == handler; });
}

void show_handler(AlgorithmMemory& kept, uint32_t handler) {
  if (std::exchange(kept.handler, handler) != handler) kept.scroll.to_top();
}

/// Chooses the handler to show, after the run has moved or a line was requested.
void follow_run_and_requests(const Frame& frame, AlgorithmMemory& kept) {
  const std::vector<ExecutedLine>& lines = frame.run->code().executed_lines();
  const bool moved = std::exchange(kept.shown_event, frame.run->event()) != frame.run->event();
  // Heartbeats would make the panel flicker during playback.
  const bool is_chatter = frame.playing && frame.observation.event.heartbeat;
  if (moved && kept.follows_run && !lines.empty() && !is_chatter) {
    const ExecutedLine& line = line_of_interest(lines, *frame.debug);
    show_handler(kept, line.position.handler);
    kept.line_to_reveal = line.id;
  }
  if (std::exchange(kept.line_requests, frame.debug->line_requests) == frame.debug->line_requests) return;
  CodePosition position;
  if (frame.run->code().pseudo_code().find(frame.debug->requested_line, &position) == nullptr) return;
  show_handler(kept, position.handler);
  kept.line_to_reveal = frame.debug->requested_line;
}

void draw_handler_menu(Context& context, AlgorithmMemory& kept, const Rect& box) {
  const Run& run = *context.frame.run;
  const std::vector<CodeHandler>& handlers = run.code().pseudo_code().handlers;
  rounded_rect(canvas(), box, px(6), ink.bg0, hovered(box) ? ink.text3 : ink.line2, px(1));
  constexpr std::string_view kSuffix = " handler";
  std::string_view title = handlers[kept.handler].title;
  const float room = box.width() - px(36);
  if (title.ends_with(kSuffix) && text_width(Font::semibold, 13, title) > room)
    title.remove_suffix(kSuffix.size());
  elided_text({box.min.x + px(10), box.middle().y}, Font::semibold, 13, ink.text, title, room);
  text(canvas(), {box.max.x - px(14), box.middle().y}, Align::centre, Font::icon, 11, ink.text2,
       icon::chevron_down);
  if (hot_area(context, "handler", box, "Handler", handlers[kept.handler].title)) {
    kept.menu_open = !kept.menu_open;
    context.animating = true;
    return;
  }
  if (!kept.menu_open) return;
  std::vector<MenuEntry> entries;
  for (uint32_t i = 0; i < handlers.size(); ++i)
    entries.push_back({.label = handlers[i].title,
                       .hint = handler_ran(run.code().executed_lines(), i) ? "ran" : "",
                       .checked = i == kept.handler});
  const int chosen = popup_menu(context, "handlers", {box.min.x, box.max.y + px(2)},
                                {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries, 240);
  kept.menu_open = chosen == kMenuOpen;
  context.animating |= !kept.menu_open;
  if (chosen < 0) return;
  show_handler(kept, static_cast<uint32_t>(chosen));
  kept.follows_run = false;
}

/// Draws the handler menu, the acting server and "Follow the run". Returns the y at which they end.
float draw_algorithm_header(Context& context, AlgorithmMemory& kept, const Rect& area) {
  const float top = area.min.y + px(phone() ? 4 : 10), bottom = top + px(phone() ? 44 : 32);
  const char* follow_label = phone() ? "Follow" : "Follow the run";
  const float follow_left = area.max.x - px(12) - checkbox_width(follow_label);
  const std::vector<ExecutedLine>& lines = context.frame.run->code().executed_lines();
  const std::string status = !handler_ran(lines, kept.handler) ? "did not run"
                             : phone() ? concat("on ", server_label(lines.front().server))
                                       : concat("on server ", server_label(lines.front().server));
  const float left = area.min.x + px(16);
  const Rect menu{{left, top}, {std::min(left + px(280), follow_left - px(phone() ? 84 : 96)), bottom}};
  draw_handler_menu(context, kept, menu);
  text({menu.max.x + px(10), menu.middle().y}, Font::regular, 13, ink.text2, status);
  context.semantics.add("handler status", SemanticRole::text, "In this event", status, {menu.max.x, top},
                        {follow_left, bottom});
  if (checkbox(context, "follow the run", {{follow_left, top}, {area.max.x - px(12), bottom}}, follow_label,
               kept.follows_run, "Follow the run")) {
    kept.follows_run = !kept.follows_run;
    kept.shown_event = UINT64_MAX;
  }
  return bottom + px(6);
}

/// Says what the listing's two kinds of control do. Returns the y at which the hint ends.
float draw_listing_hint(Context& context, const Rect& area, float top) {
  const std::string hint =
      concat(phone() ? "Tap" : "Click", " a line number for a breakpoint. Checkboxes toggle rules.");
  const ImVec2 corner{area.min.x + px(16), top};
  const float width = area.width() - px(28);
  const float bottom = top + paragraph(&canvas(), corner, width, 12, 18, ink.text2, hint);
  context.semantics.add("listing hint", SemanticRole::text, "Hint", hint, corner, {corner.x + width, bottom});
  return bottom + px(4);
}

/// Draws a link to each other handler that ran in this event. Returns the y at which they end.
float draw_other_handlers(Context& context, AlgorithmMemory& kept, const Rect& area, float top) {
  const Run& run = *context.frame.run;
  const float height = px(phone() ? 44 : 26);
  float y = top;
  for (uint32_t i = 0; i < run.code().pseudo_code().handlers.size(); ++i) {
    if (i == kept.handler || !handler_ran(run.code().executed_lines(), i)) continue;
    const std::string label =
        concat(handler_ran(run.code().executed_lines(), kept.handler) ? "Also ran: " : "Ran: ",
               run.code().pseudo_code().handlers[i].title);
    const Rect row{{area.min.x + px(8), y}, {area.max.x - px(8), y + height}};
    if (hovered(row)) canvas().AddRectFilled(row.min, row.max, ink.bg2, px(4));
    text({row.min.x + px(8), row.middle().y}, Font::regular, 13, ink.accent, label, row.width() - px(16));
    if (hot_area(context, concat("also ran ", i), row, label, "")) {
      show_handler(kept, i);
      context.animating = true;
    }
    y += height;
  }
  return y;
}

/// Returns the disabled rules that have no checkbox in `handler`.
std::vector<std::string> disabled_elsewhere(const Run& run, const CodeHandler& handler) {
  std::vector<std::string> rules = disabled_switches(run);
  for (const CodeLine& line : handler.lines)
    if (line.checkbox) std::erase(rules, line.switch_id);
  return rules;
}

/// Draws a card for the disabled rules that the listing does not show, so that their search stays within
/// reach in every handler. Returns the y at which it ends.
float draw_disabled_elsewhere(Context& context, const Rect& area, float top, const CodeHandler& handler) {
  const std::vector<std::string> rules = disabled_elsewhere(*context.frame.run, handler);
  if (rules.empty()) return top;
  std::string names;
  for (const std::string& rule : rules) names += concat(names.empty() ? "" : ", ", rule);
  const SearchPrompt prompt{"elsewhere", rules.front(), "Disabled in another handler", names, false};
  const float left = area.min.x + px(20), right = area.max.x - px(16);
  const float link_height = px(phone() ? 44 : 26);
  const float prompt_bottom = top + px(8) + search_prompt_height(context.frame, prompt, right - left);
  const Rect card{{area.min.x + px(8), top}, {area.max.x - px(8), prompt_bottom + link_height + px(4)}};
  draw_disabled_background(card);
  draw_search_prompt(context, prompt, {{left, top + px(8)}, {right, prompt_bottom}});
  const std::string label = concat("Show the line for ", rules.front());
  const float width = text({left, prompt_bottom + link_height / 2}, Font::regular, 13, ink.accent, label);
  if (hot_area(context, "show disabled", {{left, prompt_bottom}, {left + width, prompt_bottom + link_height}},
               label, ""))
    ask(context, cmd::ShowCodeLine{rules.front()});
  return card.max.y + px(8);
}

/// Scrolls to the requested line, and to a control that has just received the keyboard focus.
void reveal_in_listing(Context& context, AlgorithmMemory& kept, const ListingLayout& listing) {
  if (listing.wanted)
    kept.scroll.reveal(context, listing.wanted->min.y - px(24), listing.wanted->max.y + px(8));
  kept.line_to_reveal = listing.toggled_switch;  // Its box appears in the next frame.
  const float offset = listing.focused ? listing.focused->min.y - kept.scroll.top() : -1;
  if (std::exchange(kept.focus_offset, offset) != offset && listing.focused)
    kept.scroll.reveal(context, listing.focused->min.y, listing.focused->max.y);
}

}  // namespace

bool has_algorithm(const Frame& frame) {
  return frame.run != nullptr && frame.debug != nullptr && !frame.run->code().pseudo_code().handlers.empty();
}

void draw_algorithm(Context& context, const Rect& area) {
  auto& kept = context.memory.of<AlgorithmMemory>("algorithm");
  const std::vector<CodeHandler>& handlers = context.frame.run->code().pseudo_code().handlers;
  if (kept.handler >= handlers.size()) kept.handler = 0;
  follow_run_and_requests(context.frame, kept);

  const float header_bottom = draw_algorithm_header(context, kept, area);
  const Rect list{{area.min.x, draw_listing_hint(context, area, header_bottom)}, area.max};
  // Under the cluster the panel can be far wider than its code, and values belong near their lines.
  const Rect column{list.min, {std::min(list.max.x, list.min.x + px(640)), list.max.y}};
  const Within within(context, list);
  kept.scroll.begin(context, list);
  const float top = kept.scroll.top();
  const uint32_t handler = kept.handler;
  const ListingLayout listing = draw_code_listing(context, column, top + px(2), handler, kept.line_to_reveal);
  float y = draw_other_handlers(context, kept, column, listing.bottom + px(6)) + px(6);
  y = draw_disabled_elsewhere(context, column, y, handlers[handler]);
  y = draw_diagnosis(context, column, y, "algorithm");
  kept.scroll.end(y - top);
  reveal_in_listing(context, kept, listing);
}

}  // namespace paxoscope::ui
