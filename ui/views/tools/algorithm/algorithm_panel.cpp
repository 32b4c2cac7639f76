#include "ui/views/tools/algorithm/algorithm_panel.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/address.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/tools/algorithm/algorithm_footer.h"
#include "ui/views/tools/algorithm/code_listing.h"
#include "ui/views/tools/algorithm/counterexample_view.h"
#include "ui/views/tools/algorithm/rule_list.h"

namespace paxoscope::ui {
namespace {

struct AlgorithmMemory {
  Listing listing = Listing::implementation;  ///< The one in which `handler` is a position.
  uint32_t handler = 0;
  bool follows_run = true;
  bool menu_open = false;
  bool listed_rules = false;  ///< The last frame had the list of rules above the code.
  uint64_t shown_event = UINT64_MAX;
  uint32_t line_requests = 0;
  std::string line_to_reveal;
  float focus_offset = -1;  ///< How far down the listing the control with the keyboard focus was.
  Scroll scroll;

  [[nodiscard]] const PseudoCode& code(const Run& run) const { return run.code().pseudo_code(listing); }
  [[nodiscard]] const std::vector<ExecutedLine>& executed(const Run& run) const {
    return run.code().executed_lines(listing);
  }
};

bool handler_ran(const std::vector<ExecutedLine>& lines, uint32_t handler) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](const ExecutedLine& line) { return line.position.handler == handler; });
}

bool has_rule_to_break(const CodeHandler& handler) {
  return std::any_of(handler.lines.begin(), handler.lines.end(),
                     [](const CodeLine& line) { return line.checkbox; });
}

/// Returns the line to bring into view: one with a breakpoint, a disabled one that mattered, or else the
/// last that ran in the main handler. `lines` must not be empty.
const ExecutedLine& line_of_interest(const PseudoCode& code, const std::vector<ExecutedLine>& lines,
                                     const DebugState& debug) {
  for (const ExecutedLine& line : lines)
    if (debug.breaks_at_line(code.at(line.position).id)) return line;
  for (const ExecutedLine& line : lines)
    if (line.would_change) return line;
  const uint32_t handler = main_handler(lines).value_or(0);
  return *std::find_if(lines.rbegin(), lines.rend(),
                       [&](const ExecutedLine& line) { return line.position.handler == handler; });
}

void show_handler(AlgorithmMemory& kept, uint32_t handler) {
  if (std::exchange(kept.handler, handler) != handler) kept.scroll.to_top();
}

void follow_the_run(AlgorithmMemory& kept) {
  kept.follows_run = true;
  kept.shown_event = UINT64_MAX;
}

/// Returns the handler of `code` that has the first hook of `handler` which it knows, or else the first.
uint32_t corresponding_handler(const CodeHandler& handler, const PseudoCode& code) {
  CodePosition position;
  for (const CodeLine& line : handler.lines)
    for (const std::string_view hook : line.hooks())
      if (code.find(hook, &position) != nullptr) return position.handler;
  return 0;
}

/// Moves to the chosen listing, and stays at the same handler.
void adopt_listing(const Frame& frame, AlgorithmMemory& kept) {
  const Run& run = *frame.run;
  const Listing listing = frame.debug->listing(run);
  const std::vector<CodeHandler>& before = kept.code(run).handlers;
  if (kept.handler >= before.size()) kept.handler = 0;
  if (std::exchange(kept.listing, listing) == listing) return;
  // Before the first event has been shown, the handler is no choice of the user's.
  const bool chosen = kept.shown_event != UINT64_MAX && !before.empty();
  kept.handler = chosen ? corresponding_handler(before[kept.handler], kept.code(run)) : 0;
  kept.shown_event = UINT64_MAX;
  kept.scroll.to_top();
}

/// Shows the line that was asked for, in the other listing if the chosen one lacks it.
void show_requested_line(const Frame& frame, AlgorithmMemory& kept) {
  const Run& run = *frame.run;
  const std::string& id = frame.debug->requested_line;
  CodePosition position;
  if (kept.code(run).find(id, &position) == nullptr) {
    if (run.code().pseudo_code(other_listing(kept.listing)).find(id, &position) == nullptr) return;
    frame.debug->choices.listing = kept.listing = other_listing(kept.listing);
  }
  // Several handlers may have the line, and then the one that ran is meant.
  for (const ExecutedLine& line : kept.executed(run))
    if (kept.code(run).at(line.position).answers_to(id)) position = line.position;
  show_handler(kept, position.handler);
  kept.line_to_reveal = id;
}

/// Chooses the handler to show, after the run has moved or a line was requested.
void follow_run_and_requests(const Frame& frame, AlgorithmMemory& kept) {
  const Run& run = *frame.run;
  const std::vector<ExecutedLine>& lines = kept.executed(run);
  const bool moved = std::exchange(kept.shown_event, run.event()) != run.event();
  // Heartbeats would make the panel flicker during playback.
  const bool is_chatter = frame.playing && frame.observation.event.heartbeat;
  if (moved && kept.follows_run && !lines.empty() && !is_chatter) {
    const ExecutedLine& line = line_of_interest(kept.code(run), lines, *frame.debug);
    show_handler(kept, line.position.handler);
    kept.line_to_reveal = line.id;
  }
  if (std::exchange(kept.line_requests, frame.debug->line_requests) != frame.debug->line_requests)
    show_requested_line(frame, kept);
}

/// Returns the handlers' positions, with those of a phase together and the phases in their first order.
std::vector<uint32_t> handlers_by_phase(const std::vector<CodeHandler>& handlers) {
  std::vector<uint32_t> order;
  for (uint32_t first = 0; first < handlers.size(); ++first) {
    if (std::find(order.begin(), order.end(), first) != order.end()) continue;
    for (uint32_t i = first; i < handlers.size(); ++i)
      if (i == first || (!handlers[i].phase.empty() && handlers[i].phase == handlers[first].phase))
        order.push_back(i);
  }
  return order;
}

void draw_handler_menu(Context& context, AlgorithmMemory& kept, ImVec2 corner) {
  const Run& run = *context.frame.run;
  const std::vector<CodeHandler>& handlers = kept.code(run).handlers;
  const bool breaking = context.frame.debug->breaks_rules(run);
  std::vector<MenuEntry> entries = {{.label = "Follow the run", .checked = kept.follows_run}};
  std::vector<uint32_t> handler_of_entry = {0};
  const CodeHandler* previous = nullptr;
  for (const uint32_t i : handlers_by_phase(handlers)) {
    const CodeHandler& handler = handlers[i];
    const bool new_phase = previous == nullptr || previous->phase != handler.phase;
    if (new_phase && !handler.phase.empty()) entries.push_back({.label = handler.phase, .heading = true});
    entries.push_back({.label = handler.title,
                       .hint = handler_ran(kept.executed(run), i)       ? "ran"
                               : breaking && has_rule_to_break(handler) ? "rules"
                                                                        : "",
                       .checked = !kept.follows_run && i == kept.handler,
                       .separator_above = new_phase && handler.phase.empty()});
    handler_of_entry.resize(entries.size(), i);
    previous = &handler;
  }
  const int chosen =
      popup_menu(context, "handlers", corner, {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries, 240);
  kept.menu_open = chosen == kMenuOpen;
  context.animating |= !kept.menu_open;
  if (chosen == 0) follow_the_run(kept);
  if (chosen <= 0) return;
  show_handler(kept, handler_of_entry[static_cast<size_t>(chosen)]);
  kept.follows_run = false;
}

/// Draws the button that opens the handler menu, as wide as its title but at most as wide as `room`.
void draw_handler_button(Context& context, AlgorithmMemory& kept, const Rect& room) {
  constexpr std::string_view kSuffix = " handler";
  const std::string& whole = kept.code(*context.frame.run).handlers[kept.handler].title;
  std::string_view title = whole;
  const float max_width = room.width() - px(38);
  if (title.ends_with(kSuffix) && text_width(Font::semibold, 13, title) > max_width)
    title.remove_suffix(kSuffix.size());
  const float width = std::min(std::ceil(text_width(Font::semibold, 13, title)) + px(1), max_width);
  const Rect box{room.min, {room.min.x + width + px(38), room.max.y}};
  rounded_rect(canvas(), box, px(6), ink.bg0, hovered(box) ? ink.text3 : ink.line2, px(1));
  elided_text({box.min.x + px(10), box.middle().y}, Font::semibold, 13, ink.text, title, width);
  text(canvas(), {box.max.x - px(14), box.middle().y}, Align::centre, Font::icon, 11, ink.text2,
       icon::chevron_down);
  if (hot_area(context, "handler", box, "Handler", whole)) {
    kept.menu_open = !kept.menu_open;
    context.animating = true;
  } else if (kept.menu_open) {
    draw_handler_menu(context, kept, {box.min.x, box.max.y + px(2)});
  }
}

/// Draws "Textbook / Implementation" at the right end of `row`. Returns the x at which it begins.
float draw_listing_switch(Context& context, Listing shown, const Rect& row) {
  const float size = row.width() >= px(400) ? 13 : 12, padding = px(size > 12 ? 20 : 12);
  const float split = row.max.x - std::ceil(text_width(Font::semibold, size, "Implementation")) - padding;
  const Rect whole{{split - std::ceil(text_width(Font::semibold, size, "Textbook")) - padding, row.min.y},
                   row.max};
  rounded_rect(canvas(), whole, px(6), 0, ink.line2, px(1));
  for (const Listing listing : {Listing::textbook, Listing::implementation}) {
    const bool textbook = listing == Listing::textbook, current = listing == shown;
    const Rect segment =
        textbook ? Rect{whole.min, {split, whole.max.y}} : Rect{{split, whole.min.y}, whole.max};
    const char* label = textbook ? "Textbook" : "Implementation";
    if (current) rounded_rect(canvas(), grown(segment, -px(2)), px(4), ink.bg3, 0, 0);
    text(canvas(), segment.middle(), Align::centre, current ? Font::semibold : Font::regular, size,
         current || hovered(segment) ? ink.text : ink.text2, label);
    if (textbook && hovered(segment)) tooltip("Shows shorter pseudo-code. The run does not change.");
    if (!hot_area(context, concat("listing ", label), segment, label, "", SemanticRole::toggle,
                  current ? 1 : 0))
      continue;
    context.frame.debug->choices.listing = listing;
    context.animating = true;
  }
  return whole.min.x;
}

/// Returns whether the user wants to break a rule, and has neither broken one nor any checkbox in view.
bool lists_rules(const Frame& frame, const AlgorithmMemory& kept) {
  const Run& run = *frame.run;
  return frame.debug->breaks_rules(run) && disabled_switches(run).empty() &&
         !has_rule_to_break(kept.code(run).handlers[kept.handler]);
}

/// Returns what the listing's controls do at present.
std::string listing_hint(const Frame& frame, const AlgorithmMemory& kept) {
  const Run& run = *frame.run;
  const CodeHandler& handler = kept.code(run).handlers[kept.handler];
  if (lists_rules(frame, kept)) return {};
  if (frame.debug->breaks_rules(run))
    return has_rule_to_break(handler) ? "Clear a checkbox to disable its rule"
                                      : "Choose a handler that has rules";
  if (declares_state(handler) || frame.task != nullptr) return {};
  return concat(phone() ? "Tap" : "Click", " a line number for a breakpoint");
}

/// Draws the line that says where the handler ran, and a hint. Returns the y at which it ends.
float draw_handler_status(Context& context, const AlgorithmMemory& kept, const Rect& row) {
  const Run& run = *context.frame.run;
  const std::vector<ExecutedLine>& lines = kept.executed(run);
  const bool ran = handler_ran(lines, kept.handler);
  const bool only_elsewhere = lines.empty() && !run.code().executed_lines().empty();
  const std::string status = ran ? concat(is_client(lines.front().server) ? "on client " : "on server ",
                                          server_name(context.frame.observation, lines.front().server))
                             : only_elsewhere ? "shown only under Implementation"
                                              : "did not run";
  const std::string shown = ran              ? "Ran " + status
                            : only_elsewhere ? "This step is " + status
                            : declares_state(kept.code(run).handlers[kept.handler])
                                ? "Each server's variables"
                                : "Did not run in this step";
  const float status_right =
      row.min.x + text({row.min.x, row.middle().y}, Font::regular, 12, ink.text2, shown);
  context.semantics.add("handler status", SemanticRole::text, "In this event", status, row.min,
                        {status_right, row.max.y});
  const std::string hint = listing_hint(context.frame, kept);
  const float hint_left = row.max.x - text_width(Font::regular, 12, hint);
  if (hint.empty() || hint_left < status_right + px(12)) return row.max.y;
  text({hint_left, row.middle().y}, Font::regular, 12, ink.text2, hint);
  context.semantics.add("listing hint", SemanticRole::text, "Hint", hint, {hint_left, row.min.y}, row.max);
  return row.max.y;
}

/// Draws the handler menu, the choice of listing and the status. Returns the y at which they end.
float draw_algorithm_header(Context& context, AlgorithmMemory& kept, const Rect& area) {
  const float top = area.min.y + px(phone() ? 4 : 10), bottom = top + px(phone() ? 44 : 30);
  const float left = area.min.x + px(16), right = std::min(area.max.x - px(16), left + px(608));
  const Rect row{{left, top}, {right, bottom}};
  const float menu_right = has_textbook_listing(*context.frame.run)
                               ? draw_listing_switch(context, kept.listing, row) - px(8)
                               : right;
  draw_handler_button(context, kept, {row.min, {menu_right, bottom}});
  return draw_handler_status(context, kept, {{left, bottom + px(2)}, {right, bottom + px(26)}});
}

/// Draws a link to each other handler that ran in this event. Returns the y at which they end.
float draw_other_handlers(Context& context, AlgorithmMemory& kept, const Rect& area, float top) {
  const Run& run = *context.frame.run;
  const std::vector<CodeHandler>& handlers = kept.code(run).handlers;
  const float height = px(phone() ? 44 : 26);
  float y = top;
  for (uint32_t i = 0; i < handlers.size(); ++i) {
    if (i == kept.handler || !handler_ran(kept.executed(run), i)) continue;
    const std::string label =
        concat(handler_ran(kept.executed(run), kept.handler) ? "Also ran: " : "Ran: ", handlers[i].title);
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
  const Run& run = *context.frame.run;
  const std::vector<std::string> rules = disabled_elsewhere(run, handler);
  if (rules.empty() || !context.frame.debug->breaks_rules(run)) return top;
  const bool textbook = context.frame.debug->listing(run) == Listing::textbook;
  std::string names;
  for (const std::string& rule : rules)
    append_item(names, ", ", textbook ? switch_title(run, Listing::textbook, rule) : rule);
  const SearchPrompt prompt{"elsewhere", rules.front(), "Disabled in another handler", names, false};
  const float left = area.min.x + px(20), right = area.max.x - px(16);
  const float link_height = px(phone() ? 44 : 26);
  const float prompt_bottom = top + px(8) + search_prompt_height(context.frame, prompt, right - left);
  const Rect card{{area.min.x + px(8), top}, {area.max.x - px(8), prompt_bottom + link_height + px(4)}};
  draw_disabled_background(card);
  draw_search_prompt(context, prompt, {{left, top + px(8)}, {right, prompt_bottom}});
  const std::string label = textbook ? "Show the disabled line" : concat("Show the line for ", rules.front());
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
  adopt_listing(context.frame, kept);
  follow_run_and_requests(context.frame, kept);

  const float header_bottom = draw_algorithm_header(context, kept, area);
  adopt_listing(context.frame, kept);  // The header may have changed it.
  const float footer_height = algorithm_footer_height(context.frame, area);
  // In a low panel, such as a phone's sheet, the footer scrolls with the code instead of covering it.
  const bool footer_scrolls = area.height() < px(400);
  const Rect list{{area.min.x, header_bottom},
                  {area.max.x, area.max.y - (footer_scrolls ? 0 : footer_height)}};
  // Under the cluster the panel can be far wider than its code, and values belong near their lines.
  const Rect column{list.min, {std::min(list.max.x, list.min.x + px(640)), list.max.y}};
  std::optional<Within> within(std::in_place, context, list);
  kept.scroll.begin(context, list);
  const float top = kept.scroll.top();
  const uint32_t handler = kept.handler;
  const bool lists = lists_rules(context.frame, kept);
  if (std::exchange(kept.listed_rules, lists) != lists && lists) {
    kept.scroll.to_top();  // On a phone, the button is at the end of the code.
    context.animating = true;
  }
  if (lists) kept.line_to_reveal.clear();
  const float code_top = lists ? draw_rule_list(context, kept.scroll, column, top) : top + px(2);
  const ListingLayout listing = draw_code_listing(context, column, code_top, handler, kept.line_to_reveal);
  float y = draw_other_handlers(context, kept, column, listing.bottom + px(6)) + px(6);
  y = draw_disabled_elsewhere(context, column, y, kept.code(*context.frame.run).handlers[handler]);
  y = draw_diagnosis(context, column, y, "algorithm");
  if (footer_scrolls) {
    y = std::max(y + footer_height, top + list.height());
    draw_algorithm_footer(context, {{area.min.x, y - area.height()}, {area.max.x, y}});
  }
  kept.scroll.end(y - top);
  reveal_in_listing(context, kept, listing);
  within.reset();
  if (!footer_scrolls) draw_algorithm_footer(context, area);
}

}  // namespace paxoscope::ui
