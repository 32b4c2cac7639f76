#include "ui/app/slides/comparison_moments.h"

#include <algorithm>
#include <span>

#include "analysis/story/phrases.h"
#include "analysis/story/story_player.h"
#include "analysis/story/told_story.h"
#include "base/text.h"
#include "engine/file/bare_letters.h"
#include "ui/kit/view.h"
#include "ui/screens/player/side_names.h"

namespace paxoscope::ui {
namespace {

/// Unlike the lab's comparison, a figure does not need the sides to have leaders.
bool has_stories(const Run& run) {
  return run.simulation().protocol().info().subjects != nullptr &&
         (run.beside() == nullptr || has_stories(*run.beside()));
}

/// Returns whether the step has an action other than a script's write, which only fills the logs.
bool is_intervention(const StoryStep& step) {
  const Milestone* action = step.find(Stage::action);
  return action != nullptr && action->action() != nullptr &&
         (!action->is_scripted() || action->action()->kind != ActionKind::propose);
}

using StoryStops = std::span<const StoryPlayer::Stop>;

bool has_intervention(const StoryPlayer::Stop& stop) {
  return stop.steps[0] != nullptr && is_intervention(*stop.steps[0]);
}

/// Returns the stops from the first intervention on, which are none without one.
StoryStops stops_from_intervention(const StoryPlayer& player) {
  const StoryStops stops = player.stops();
  return stops.subspan(
      static_cast<size_t>(std::find_if(stops.begin(), stops.end(), has_intervention) - stops.begin()));
}

/// Returns the step that says most about how the side's story ends, or null.
const StoryStep* decisive_step(StoryStops stops, size_t side) {
  using enum Stage;
  for (const Stage stage : {violation, leaders_repeat, configuration_committed, leader_established, joined,
                            entry_overwritten, campaign_failed, entry_stuck, caught_up, decided})
    for (const StoryPlayer::Stop& stop : stops)
      if (const StoryStep* step = stop.steps[side]; step != nullptr && step->find(stage) != nullptr)
        return step;
  return nullptr;
}

class MomentWriter {
 public:
  MomentWriter(Run& run, const StoryPlayer& player)
      : run_(run), player_(player), names_(names_of_sides(run)) {}

  /// A request's headline says what the left side does with it, so it gets that side's name.
  void add_action(const StoryStep& step) {
    const bool is_shared = leading_milestone(player_.story().catalogue(), step, {}).stage == Stage::action;
    add(0, step, label(0, step), concat(is_shared ? "" : names_[0] + ": ", tell(0, step).headline));
  }

  void add_step(size_t side, const StoryStep& step) {
    const ToldStep told = tell(side, step);
    add(side, step, concat(names_[side], ": ", label(side, step)),
        concat(names_[side], ": ", told.headline, " ", first_sentence_of(told.reason)));
  }

  void add_end() {
    const std::array<const StoryStep*, 2> last = player_.stops().back().steps;
    const size_t later = last[1]->time_us > last[0]->time_us ? 1 : 0;
    std::string caption;
    for (const size_t side : {0U, 1U})
      append_item(caption, " ", names_[side], ": ", first_sentence_of(tell(side, *last[side]).reason));
    add(later, *last[later], "How it ends", caption);
  }

  std::vector<ComparisonMoment> finish() {
    std::vector<std::string> names = run_.names();
    while (names.size() < kMaxServers) names.push_back(server_label(static_cast<ServerId>(names.size() + 1)));
    const TextSubject subject(std::move(names));
    for (ComparisonMoment& moment : moments_)
      for (std::string* text : {&moment.heading, &moment.caption})
        *text = mark_bare_servers(*text, subject).text;
    return std::move(moments_);
  }

 private:
  const Run& go_to(size_t side, const StoryStep& step) {
    ComparedMoment moment{step.time_us};
    moment.events[side] = step.event;
    run_.seek_sides(moment);
    return side_of(run_, side);
  }
  std::string label(size_t side, const StoryStep& step) {
    go_to(side, step);
    return step_label(player_.story(side), step);
  }
  ToldStep tell(size_t side, const StoryStep& step) {
    return tell_step_of(go_to(side, step), player_.story(side), step);
  }

  /// Steps at one event share a moment.
  void add(size_t side, const StoryStep& step, const std::string& heading, const std::string& caption) {
    go_to(side, step);
    // The right side follows the left one's clock, so it has reached its step only at the next event.
    if (run_.timeline().event_times_us[run_.event()] < step.time_us) run_.seek(run_.event() + 1);
    const uint64_t event = run_.event();
    const auto place = std::find_if(moments_.begin(), moments_.end(),
                                    [&](const ComparisonMoment& other) { return other.event >= event; });
    if (place != moments_.end() && place->event == event)
      append_item(place->caption, " ", caption);
    else
      moments_.insert(place, {event, heading, caption});
  }

  Run& run_;
  const StoryPlayer& player_;
  std::array<std::string, 2> names_;
  std::vector<ComparisonMoment> moments_;
};

}  // namespace

std::vector<ComparisonMoment> comparison_moments(Run& run) {
  if (!has_stories(run)) return {};
  StoryPlayer player(run);
  player.advance();
  const StoryStops stops = stops_from_intervention(player);
  if (stops.empty()) return {};
  MomentWriter writer(run, player);
  const StoryStep& first = *stops.front().steps[0];
  const StoryStep& latest = *std::find_if(stops.rbegin(), stops.rend(), has_intervention)->steps[0];
  writer.add_action(first);
  if (latest.time_us > first.time_us) writer.add_action(latest);
  for (const size_t side : {0U, 1U})
    if (const StoryStep* step = decisive_step(stops, side)) writer.add_step(side, *step);
  writer.add_end();
  return writer.finish();
}

std::optional<uint64_t> decisive_event(const Run& run) {
  if (!has_stories(run)) return std::nullopt;
  StoryPlayer player(run);
  player.advance();
  const StoryStep* step = decisive_step(stops_from_intervention(player), 0);
  return step != nullptr ? std::optional(step->event) : std::nullopt;
}

}  // namespace paxoscope::ui
