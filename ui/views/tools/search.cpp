// "Find a run in which …": a search over all that can follow the present moment. What it finds opens as a branch.
#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "engine/debug/counterexample.h"
#include "engine/debug/diagnosis.h"
#include "engine/run/run.h"
#include "engine/run/search.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {
namespace {

constexpr auto kPerFrame = std::chrono::milliseconds(10);
constexpr uint64_t kLeastStride = 16;
constexpr size_t kMaxSearchEntries = 3;

struct Sought {
  std::string words;  ///< "there are two leaders"
  std::string claim;  ///< as scenarios say it
};

struct Search {
  Sought aim;
  std::shared_ptr<Explorer> explorer;  ///< null: no search runs
  SearchApart apart;                   ///< in its place, where the platform can
  uint64_t stride = kLeastStride;      ///< situations between two looks at the clock
  Exploration result;
  uint64_t event = 0;                  ///< it goes on from there…
  std::vector<JournalEntry> past;      ///< …in the branch with these actions
  std::string refusal;
  std::shared_ptr<const Situation> start;
  TimeUs start_us = 0;
  std::string invariant;               ///< that the path violates, if the search was for a violation
};

/// What can be asked of this run: about its newest entries, too.
std::vector<Sought> sought_in(const Observation& seen) {
  std::vector<Sought> aims = {{"an invariant is violated", "violation"}};
  if (!seen.has_log) return aims;
  if (kind_of(seen).elects_leaders) aims.push_back({"there are two leaders", "two leaders"});
  std::vector<std::string> labels;
  for (const ServerView& server : seen.servers)
    for (size_t i = server.cells.size(); i-- > 0;) {
      const std::string& label = server.cells[i].label;
      if (server.cells[i].content != CellContent::no_op && std::find(labels.begin(), labels.end(), label) == labels.end()) labels.push_back(label);
    }
  labels.resize(std::min(labels.size(), kMaxSearchEntries));
  for (const std::string& label : labels) aims.push_back({label + " is lost", "nowhere " + label});
  return aims;
}

std::vector<JournalEntry> actions_before(const Run& run, uint64_t event) {
  std::vector<JournalEntry> actions = run.journal();
  std::erase_if(actions, [&](const JournalEntry& entry) { return entry.after_event >= event; });
  return actions;
}

void begin(Search& search, const Sought& aim, const Frame& frame) {
  search = {};
  search.aim = aim;
  search.event = frame.run->event();
  search.past = actions_before(*frame.run, search.event);
  auto explorer = search_from(*frame.run, aim.claim);
  if (!explorer) {
    search.refusal = explorer.error().text;
    return;
  }
  search.explorer = std::move(*explorer);
  search.start = std::make_shared<const Situation>(frame.run->simulation().situation());
  search.start_us = frame.run->now_us();
  if (frame.start_search != nullptr) search.apart = frame.start_search(*frame.run, aim.claim);
}

/// Threads pay only with long strides, and situations get cheaper as the search learns what moves do.
void search_for_a_frame(Search& search, const Spread& spread) {
  auto now = std::chrono::steady_clock::now();
  for (const auto end = now + kPerFrame; now < end && search.explorer->go_on(search.stride, spread);) {
    const auto before = std::exchange(now, std::chrono::steady_clock::now());
    search.stride = now - before < kPerFrame / 3 ? search.stride * 2 : std::max(kLeastStride, search.stride / 2);
  }
  search.result = search.explorer->result();
}

/// Returns the title of the first invariant that is violated at the end of the path that was found.
std::string violated_invariant(const Search& search, const Frame& frame) {
  Situation end = *search.start;
  for (const Action& action : search.result.path)
    if (end.world.perform(action)) {
      end.chosen.look(end.world);
      end.checker.after_event(end.world, end.chosen);
    }
  return end.checker.violated() ? invariant_title(end.checker.violations().front().check, frame.observation.protocol) : "";
}

/// Asks the platform, or searches for a part of a frame, so that everything else goes on.
void go_on(Context& context, Search& search) {
  if (!search.apart || !search.apart(search.result)) {
    search_for_a_frame(search, context.frame.spread);
    context.animating = true;
  }
  if (search.result.end == ExploreEnd::open) return;
  search.explorer = nullptr;
  search.apart = nullptr;
  if (search.result.end == ExploreEnd::found) search.invariant = violated_invariant(search, context.frame);
}

/// Why what was found can happen.
std::string reason_of(const Search& search, const Frame& frame) {
  const std::string off = disabled_rule_name(frame.run);
  std::string violation = search.invariant.empty() ? "" : concat(" Violated: ", search.invariant, ".");
  if (!off.empty()) return concat(violation, " Disabled in this run: ", off, ".");
  if (!violation.empty()) return violation;
  return search.aim.claim == "two leaders" ? concat(" This is safe, because each leads in a different ", frame.observation.words.epoch, ".") : "";
}

std::string result_of(const Search& search, const Frame& frame) {
  if (search.aim.claim.empty()) return "The model checker tries every ordering of messages and timeouts, with at most one crash, from the current state. You can open the shortest counterexample as a branch.";
  if (!search.refusal.empty()) return search.refusal;
  const Exploration& result = search.result;
  const std::string run = "run in which " + search.aim.words;
  switch (result.end) {
    case ExploreEnd::open: return concat("Searching for a ", run, ": ", quantity(result.situations, "state"), " explored");
    case ExploreEnd::none: return concat("There is no ", run, ", given at most two timeouts, one crash and two requests.");
    case ExploreEnd::bounded: return concat("Inconclusive: found no ", run, " within the limit of ", result.situations, " states. A longer one may exist.");
    case ExploreEnd::found: break;
  }
  if (result.path.empty()) return concat("This is already true in the current state: ", search.aim.words, ". Step back to search from an earlier state.", reason_of(search, frame));
  return concat("The shortest ", run, " has ", quantity(result.path.size(), "step.", "steps."), reason_of(search, frame));
}

void show_found(Context& context, const Search& search) {
  ask(context, cmd::SeekEvent{search.event + 1});  // only an action in the past starts a branch
  ask(context, cmd::SeekEvent{search.event});
  perform_together(context, spread_in_time(search.result.path, context.frame.end_us - search.start_us));
  ask(context, cmd::ShowStage{});
}

/// The button stands before the words, so that a low panel has room for both. Returns where they end.
float draw_outcome(Context& context, Search& search, const Rect& row) {
  const bool found = !search.result.path.empty();
  const Rect press{row.min, {row.min.x + px(88), row.max.y}};
  const std::string words = result_of(search, context.frame);
  const float left = found || search.explorer ? press.max.x + px(12) : row.min.x, width = row.max.x - left;
  const float height = paragraph(nullptr, {}, width, 14, 20, 0, words), top = row.min.y + std::max(0.0f, (row.height() - height) / 2);
  paragraph(&canvas(), {left, top}, width, 14, 20, search.aim.claim.empty() ? ink.text2 : ink.text, words);
  context.semantics.add("search result", SemanticRole::text, words, "", {left, top}, {row.max.x, top + height});
  if (found && button(context, "search show", press, ButtonStyle::primary, "Open as a branch", "Open", nullptr)) show_found(context, search);
  if (search.explorer && button(context, "search stop", press, ButtonStyle::outline, "Stop the search", "Stop", nullptr)) search = {};
  return std::max(row.max.y, top + height);
}

}  // namespace

void draw_search(Context& context, const Rect& area) {
  if (context.frame.run == nullptr) return;
  Search& search = context.memory.of<Search>("search");
  if (actions_before(*context.frame.run, search.event) != search.past) search = {};  // its moment lies in another branch
  const float height = px(phone() ? 44 : 32), left = area.min.x + px(16), right = area.max.x - px(16);
  Scroll& scroll = context.memory.of<Scroll>("search scroll");
  scroll.begin(context, area);
  const Within within(context, area);
  float y = scroll.top() + px(8);
  const float heading = text({left, y + height / 2}, Font::semibold, 14, ink.text, "Find a run in which:");
  float x = left + heading + px(12);
  for (const Sought& aim : sought_in(context.frame.observation)) {
    const float width = text_width(Font::semibold, 13, aim.words) + px(24);
    if (x + width > right && x > left) x = left, y += height + px(8);
    if (button(context, "search " + aim.claim, {{x, y}, {x + width, y + height}}, ButtonStyle::outline, "Find a run in which " + aim.words, aim.words,
               nullptr, true, search.aim.claim == aim.claim))
      begin(search, aim, context.frame);
    x += width + px(8);
  }
  if (search.explorer) go_on(context, search);
  y += height + px(8);
  scroll.end(draw_outcome(context, search, {{left, y}, {right, y + height}}) + px(12) - scroll.top());
}

}  // namespace paxoscope::ui
