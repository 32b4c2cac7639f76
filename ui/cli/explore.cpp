// paxoscope explore
#include "base/json_writer.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/cli/command.h"
#include "ui/cli/open_run.h"
#include "engine/debug/counterexample.h"
#include "engine/file/typed_command.h"
#include "engine/link/link.h"
#include "engine/run/search.h"

namespace paxoscope::command {

namespace {

Result<ExploreBounds> bounds_of(const ExploreArguments& arguments, const ProtocolTraits& traits) {
  ExploreBounds bounds;
  bounds.situations = arguments.situations;
  bounds.timers = arguments.timers;
  bounds.crashes = arguments.crashes;
  bounds.repeats = arguments.repeats;
  bounds.lies = arguments.lies;
  for (const std::string& wish : arguments.wishes) {
    const auto action = parse_action("propose " + wish);
    if (!action) return fail("--propose: " + action.error().text);
    if (const auto clear = check_typed_command(action->text, traits); !clear) return fail("--propose: " + clear.error().text);
    bounds.wishes.push_back(*action);
  }
  return bounds;
}

const char* id_of(ExploreEnd end) {
  return end == ExploreEnd::found ? "found" : end == ExploreEnd::none ? "none" : "bounds";
}

int exit_of(ExploreEnd end) { return end == ExploreEnd::found ? kHeld : end == ExploreEnd::none ? kNotHeld : kBounded; }

/// What led there happens in the run, too, which then stands where the goal holds.
void play_path(Run& run, const Exploration& found) {
  for (const Action& action : spread_in_time(found.path, run.end_us() - run.now_us())) {
    const Result<void> done = run.perform(action);
    PAXO_ASSERT(done.has_value());
  }
}

void print_text(const Exploration& result, const std::vector<std::string>& steps, const std::string& link, uint64_t max_states) {
  if (result.end == ExploreEnd::found)
    say("Found a shortest run that reaches the goal, in ", quantity(result.path.size(), "step"), ":");
  else if (result.end == ExploreEnd::none)
    say("No run reaches the goal within the bounds on timeouts, crashes, duplicated messages and lies.");
  else
    say("Inconclusive: stopped at the limit of ", quantity(max_states, "state"), ". Raise --states to search further.");
  for (const std::string& step : steps) say("  ", step);
  if (!link.empty()) say(link);
  say("Explored ", quantity(result.situations, "state"), " and ", quantity(result.steps, "transition"), ".");
}

}  // namespace

int explore(const ExploreArguments& arguments) {
  if (arguments.file.empty() == arguments.link.empty()) return bad_input("explore needs a scenario FILE or --link, but not both");
  auto opened = arguments.link.empty() ? open_file({arguments.file, arguments.protocol, arguments.seed,
                                                    arguments.until.empty() ? "0ms" : arguments.until, arguments.without})
                                       : open_linked(arguments.link);
  if (!opened) return bad_input(opened.error().text);
  const auto goal = parse_goal(arguments.goals);
  if (!goal) return bad_input("--goal: " + goal.error().text);
  const auto bounds = bounds_of(arguments, opened->run->world().traits());
  if (!bounds) return bad_input(bounds.error().text);
  Run& run = *opened->run;
  if (!arguments.until.empty() || opened->at) play(*opened);
  if (run.world().config().disk.max_us != 0)
    return bad_input("the model checker requires instant disk writes; remove the disk latency and any slow disk from this scenario");

  Explorer explorer(run.simulation().situation(), *bounds, *goal);
  explorer.go_on(UINT64_MAX, spread_over(arguments.threads));
  const Exploration& result = explorer.result();
  std::vector<std::string> steps;
  std::string link;
  if (result.end == ExploreEnd::found) {
    const uint64_t from = run.event();
    play_path(run, result);
    for (uint64_t event = from + 1, last = run.event(); event <= last; ++event) {
      run.seek(event);
      // A violation's title does not say what the step did, but its reasons begin with that.
      const EventView step = run.observe({1, 1}).event;
      steps.push_back(run.simulation().has_flag(event, kFlagViolation) ? concat(step.title, " ", step.reasons) : step.title);
    }
    link = encode_link(link_to(run, opened->source));
  }
  if (arguments.json)
    say(json_line({{"end", id_of(result.end)}, {"situations", result.situations}, {"tried", result.steps}, {"steps", steps}, {"link", link}}));
  else
    print_text(result, steps, link, arguments.situations);
  return exit_of(result.end);
}

}  // namespace paxoscope::command
