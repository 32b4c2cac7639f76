#include "ui/views/menus/run_menu.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/sort_items.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/run.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/menus/cluster_sizes.h"
#include "ui/views/menus/menus.h"
#include "ui/views/menus/speeds.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

using RunPage = RunMenu::Page;

/// What a row does: a command, another page, or a change of where playing pauses.
struct Row {
  MenuEntry entry;
  std::optional<Command> command = {};
  RunPage next = RunPage::closed;
  Stop pause = StepUnit::event;  ///< event: none
  std::string hides = {};        ///< this kind of message, or shows it again
};

struct StopName {
  StepUnit unit;
  const char* words;
};

constexpr StopName kStops[] = {
    {StepUnit::leader, "A leader is elected"},    {StepUnit::decided, "An entry is decided"},
    {StepUnit::settled, "A future is resolved or cancelled"},      {StepUnit::violation, "An invariant is violated"},
    {StepUnit::delivery, "A message arrives"},    {StepUnit::narration, "The next lesson step is reached"},
};
constexpr size_t kMostNames = 24;

Row named(std::string label, std::string hint = {}) { return {.entry = {.label = std::move(label), .hint = std::move(hint)}}; }

Row to_page(std::string label, RunPage next, std::string hint = {}, bool separated = false) {
  return {.entry = {.label = std::move(label), .hint = std::move(hint), .separator_above = separated}, .next = next};
}

Row asking(std::string label, Command command, std::string hint = {}) {
  return {.entry = {.label = std::move(label), .hint = std::move(hint)}, .command = std::move(command)};
}

bool has(const std::vector<Stop>& pauses, const Stop& stop) {
  return std::find(pauses.begin(), pauses.end(), stop) != pauses.end();
}

/// A row about this stop, on whatever page.
Row about(const RunMenu& menu, const Stop& stop, std::string label) {
  Row row = named(std::move(label));
  if (menu.page == RunPage::pauses || menu.page == RunPage::pause_message || menu.page == RunPage::pause_invariant) {
    row.pause = stop;
    row.entry.checked = has(menu.pauses, stop);
  } else {
    row.command = menu.page == RunPage::back || menu.page == RunPage::back_message ? Command(cmd::StepBack{stop}) : cmd::Step{stop};
  }
  return row;
}

std::vector<Row> stop_rows(const RunMenu& menu, const Observation& observation) {
  const ProtocolWords& words = observation.words;
  std::vector<Row> rows;
  for (const StopName& stop : kStops)
    if ((stop.unit != StepUnit::leader || kind_of(observation).elects_leaders) && (stop.unit != StepUnit::settled || !observation.byzantine.is_signed))
      rows.push_back(about(menu, stop.unit, words.say(stop.words)));
  if (menu.page != RunPage::pauses && !menu.pauses.empty()) rows.push_back(about(menu, StepUnit::breakpoint, "A breakpoint is met"));
  const std::string count = menu.pauses.empty() ? "" : std::to_string(menu.pauses.size());
  if (menu.page == RunPage::until) {
    rows.push_back(to_page("A message is sent\xe2\x80\xa6", RunPage::until_message));
    rows.push_back(asking("The run ends", cmd::ToEnd{}, "End"));
    rows.push_back(to_page("Rewind until\xe2\x80\xa6", RunPage::back, {}, true));
    rows.push_back(to_page("Breakpoints\xe2\x80\xa6", RunPage::pauses, count));
  } else if (menu.page == RunPage::back) {
    rows.push_back(to_page("A message is sent\xe2\x80\xa6", RunPage::back_message));
  } else if (menu.page == RunPage::pauses) {
    rows.push_back(to_page("A message is sent\xe2\x80\xa6", RunPage::pause_message));
  }
  return rows;
}

/// Lists the kinds of stop, then the breakpoints on lines, which are set in the Algorithm panel.
std::vector<Row> breakpoint_rows(const RunMenu& menu, const Frame& frame) {
  std::vector<Row> rows = stop_rows(menu, frame.observation);
  if (frame.run == nullptr) return rows;
  rows.push_back(to_page("This invariant is violated\xe2\x80\xa6", RunPage::pause_invariant));
  const size_t first_line = rows.size();
  const Listing listing = frame.debug != nullptr ? frame.debug->listing(*frame.run) : default_listing(*frame.run);
  for (const Stop& stop : menu.pauses)
    if (stop.unit == StepUnit::line && stop.server == 0 && stop.guard.empty()) rows.push_back(about(menu, stop, capital(line_location(*frame.run, listing, stop.message))));
    else if (stop.server != 0 || !stop.guard.empty() || stop.unit >= StepUnit::number) rows.push_back(about(menu, stop, format_stop(stop, frame.run->names())));
  if (rows.size() > first_line) rows[first_line].entry.separator_above = true;
  if (frame.debug == nullptr || !frame.debug->can_trap) return rows;
  rows.push_back(asking("Trap into an attached debugger", cmd::ToggleTrap{}));
  rows.back().entry.checked = frame.debug->traps;
  rows.back().entry.separator_above = true;
  return rows;
}

std::vector<Row> invariant_rows(const RunMenu& menu, const Observation& seen) {
  std::vector<Row> rows;
  for (const CheckView& check : seen.checks)
    rows.push_back(about(menu, Stop(StepUnit::violation, check.id), invariant_title(check.id, seen.protocol)));
  return rows;
}

/// Of what kinds messages were sent so far.
std::vector<std::string> message_names(const Timeline& timeline, bool heartbeats) {
  std::vector<std::string> names;
  for (const ArrowRecord& arrow : timeline.arrows) {
    if (!heartbeats && arrow.family == MessageFamily::heartbeat) continue;
    if (std::find(names.begin(), names.end(), type_of(arrow)) != names.end()) continue;
    names.emplace_back(type_of(arrow));
    if (names.size() == kMostNames) break;
  }
  sort_items(names);
  return names;
}

std::vector<Row> message_rows(const RunMenu& menu, const Frame& frame) {
  std::vector<std::string> names = message_names(frame.timeline, true);
  // A breakpoint can also wait for a type that has not been sent yet.
  if (const auto* protocol = find_protocol(frame.observation.protocol); protocol != nullptr && menu.page == RunPage::pause_message)
    for (const char* name : protocol->info().message_names)
      if (std::find(names.begin(), names.end(), name) == names.end()) names.emplace_back(name);
  std::vector<Row> rows;
  for (const std::string& name : names) rows.push_back(about(menu, Stop(StepUnit::message, name), name));
  return rows;
}

std::vector<Row> shown_rows(const RunMenu& menu, const Timeline& timeline) {
  std::vector<std::string> names = message_names(timeline, false);
  names.insert(names.begin(), kHeartbeats);
  std::vector<Row> rows;
  for (const std::string& name : names) {
    rows.push_back(named(name));
    rows.back().hides = name;
    rows.back().entry.checked = std::find(menu.hidden.begin(), menu.hidden.end(), name) == menu.hidden.end();
    rows.back().entry.separator_above = rows.size() == 2;
  }
  return rows;
}

std::vector<Row> branch_rows(const RunMenu& menu, const Frame& frame, bool shows_chosen) {
  std::vector<Row> rows;
  for (size_t i = 0; i < frame.run->branches().size(); ++i) {
    const Branch& branch = frame.run->branches()[i];
    rows.push_back(asking(branch.name, cmd::GoToBranch{i}, i == 0 ? "" : "at " + time_label(branch.fork_us)));
    rows.back().entry.checked = i == frame.run->branches().current();
  }
  rows.push_back(asking(undo_label(menu), cmd::Undo{}));
  rows.back().entry.icon = icon::undo;
  rows.back().entry.enabled = frame.run->can_undo() || menu.undo_restores;
  rows.back().entry.separator_above = true;
  if (!menu.previous_run.empty() && !menu.undo_restores)
    rows.push_back(asking("Restore the previous run", cmd::RestoreRun{}, menu.previous_run));
  const bool marked = frame.marked != nullptr;
  rows.push_back(asking(marked ? "Stop comparing" : "Mark this moment for comparison",
                        marked ? Command(cmd::Unmark{}) : cmd::MarkMoment{}, "Shift V"));
  rows.back().entry.separator_above = true;
  for (size_t i = 0; i < frame.run->branches().size() && !marked; ++i)
    if (i != frame.run->branches().current())
      rows.push_back(asking("Compare with " + frame.run->branches()[i].name, cmd::MarkBranch{i}, "at the same simulated time"));
  rows.push_back(to_page("Rename this branch\xe2\x80\xa6", RunPage::branch_name));
  rows.back().entry.starts_typing = true;
  rows.push_back(asking("Delete this branch", cmd::DeleteBranch{frame.run->branches().current()}));
  rows.back().entry.enabled = frame.run->branches().current() != 0;
  rows.push_back(asking("Show chosen values (global view)", cmd::ToggleChosen{}, "U"));
  rows.back().entry.checked = shows_chosen;
  rows.back().entry.separator_above = true;
  const std::string off = menu.hidden.empty() ? "all" : concat(menu.hidden.size(), " hidden");
  rows.push_back(to_page("Filter messages\xe2\x80\xa6", RunPage::shown, off));
  rows.push_back(to_page("Cluster size\xe2\x80\xa6", RunPage::servers, std::to_string(server_count(frame.observation))));
  rows.push_back(asking("Start over without my actions", cmd::StartOver{}));
  rows.back().entry.danger = true;
  return rows;
}

std::vector<Row> server_rows(const Frame& frame) {
  std::vector<Row> rows;
  for (uint32_t count = 3; count <= 9; ++count) {
    rows.push_back(asking(quantity(count, "server"), cmd::SetServers{count}));
    rows.back().entry.checked = count == server_count(frame.observation);
  }
  return rows;
}

std::vector<Row> speed_rows(const RunMenu& menu) {
  std::vector<Row> rows;
  for (int i = 0; i < kSpeedCount; ++i) {
    const auto played_ms = static_cast<int>(kSpeeds[i] * kPlayedPerSecondUs / 1000);
    rows.push_back(asking(concat("Speed ", speed_label(i)), cmd::SetSpeed{kSpeeds[i]}, concat(played_ms, " ms per second")));
    rows.back().entry.checked = kSpeeds[i] == menu.speed;
  }
  return rows;
}

struct Titled {
  const char* title = "";
  std::vector<Row> rows = {};
};

Titled page_of(const RunMenu& menu, const Context& context) {
  const Frame& frame = context.frame;
  switch (menu.page) {
    case RunPage::until: return {"Run until", stop_rows(menu, frame.observation)};
    case RunPage::back: return {"Rewind until", stop_rows(menu, frame.observation)};
    case RunPage::pauses: return {"Pause when", breakpoint_rows(menu, frame)};
    case RunPage::pause_invariant: return {"Pause when this invariant is violated", invariant_rows(menu, frame.observation)};
    case RunPage::until_message: return {"Run until this message is sent", message_rows(menu, frame)};
    case RunPage::back_message: return {"Rewind until this message is sent", message_rows(menu, frame)};
    case RunPage::pause_message: return {"Pause when this message is sent", message_rows(menu, frame)};
    case RunPage::branches: return {"Branches", branch_rows(menu, frame, context.selection.nobody_knows)};
    case RunPage::shown: return {"Show these messages", shown_rows(menu, frame.timeline)};
    case RunPage::servers: return {"Cluster size", server_rows(frame)};
    case RunPage::speed: return {"Playback speed", speed_rows(menu)};
    default: return {};
  }
}

void draw_naming(Context& context, RunMenu& menu) {
  const int answer = text_card(context, menu.at, "Rename this branch", "Enter to rename, Esc to cancel", "Branch name",
                               menu.name, sizeof menu.name, menu.fresh);
  menu.fresh = false;
  if (answer == kMenuOpen) return;
  menu.page = RunPage::closed;
  if (answer == kMenuClosed) return;
  ask(context, cmd::NameBranch{menu.name});
}

template <class Value>
void toggle(std::vector<Value>& values, const Value& value) {
  if (std::erase(values, value) == 0) values.push_back(value);
}

void turn_page(Context& context, RunMenu& menu, RunPage next) {
  menu.page = next;
  menu.fresh = true;
  context.animating = true;
  if (next != RunPage::branch_name) return;
  const std::string& name = context.frame.run->branches()[context.frame.run->branches().current()].name;
  menu.name[name.copy(menu.name, sizeof menu.name - 1)] = 0;
}

}  // namespace

void draw_until_button(Context& context, const Rect& rect, RunMenu& menu) {
  if (bar_button(context, "until", rect, {.word = "Run until", .style = ButtonStyle::plain, .opens_menu = true, .selected = !menu.pauses.empty()}))
    menu.open(RunPage::until, {rect.min.x, rect.min.y});
}

void draw_branch_button(Context& context, const Rect& rect, RunMenu& menu) {
  const Frame& frame = context.frame;
  if (frame.run == nullptr) return;
  const Branches& branches = frame.run->branches();
  const std::string& name = branches[branches.current()].name;
  const std::string value = branches.size() == 1 ? name : concat(name, ", ", branches.size(), " branches");
  const std::string word = branches.size() == 1 ? name : concat(branches.size(), " branches");
  const bool fits = text_width(Font::regular, 14, word) + px(52) <= rect.width();
  if (fits && hovered(rect)) tooltip(value);
  if (bar_button(context, "branches", rect, {.word = fits ? std::string_view(word) : "", .icon = icon::fork, .label = "Branches", .value = value, .style = ButtonStyle::plain, .opens_menu = true}))
    menu.open(RunPage::branches, {rect.min.x, rect.min.y});
}

void draw_run_menu(Context& context, const Rect& whole, RunMenu& menu) {
  if (menu.page == RunPage::closed) return;
  if (menu.page == RunPage::branch_name) return draw_naming(context, menu);
  const auto [title, rows] = page_of(menu, context);
  std::vector<MenuEntry> entries;
  for (const Row& row : rows) entries.push_back(row.entry);
  const int chosen = popup_menu(context, "run", menu.at, whole, title, entries, 208);
  // The menu may lie under the pointer: the click that opened it chooses nothing.
  const bool fresh = std::exchange(menu.fresh, false);
  if (fresh) context.animating = true;
  if (chosen == kMenuOpen || fresh) return;
  if (chosen == kMenuClosed) return void(menu.page = RunPage::closed);
  const Row& row = rows[static_cast<size_t>(chosen)];
  if (row.next != RunPage::closed) return turn_page(context, menu, row.next);
  if (row.pause.unit != StepUnit::event) {
    toggle(menu.pauses, row.pause);
    return ask(context, cmd::SetPauses{});
  }
  if (!row.hides.empty()) {
    toggle(menu.hidden, row.hides);
    return void(context.animating = true);
  }
  if (row.command) ask(context, *row.command);
  menu.page = RunPage::closed;
}

}  // namespace paxoscope::ui
