#include "ui/app/slides/comparison_moments.h"

#include <algorithm>
#include <span>

#include "analysis/story/phrases.h"
#include "analysis/story/told_story.h"
#include "base/text.h"
#include "engine/file/bare_letters.h"
#include "ui/kit/view.h"
#include "ui/screens/player/side_names.h"

namespace paxoscope::ui {
namespace {

std::optional<Story> complete_story(const Run& side) {
  std::optional<Story> story;
  if (const SubjectCatalogue* catalogue = side.simulation().protocol().info().subjects)
    story.emplace(side.simulation(), *catalogue).advance();
  return story;
}

/// Returns whether the step has an action other than a script's write, which only fills the logs.
bool is_intervention(const StoryStep& step) {
  const Milestone* action = step.find(Stage::action);
  return action != nullptr && action->action() != nullptr &&
         (!action->is_scripted() || action->action()->kind != ActionKind::propose);
}

/// Returns the steps from the first intervention on, which are none without one.
std::span<const StoryStep> steps_from_intervention(const Story& story) {
  return {std::find_if(story.steps().begin(), story.steps().end(), is_intervention), story.steps().end()};
}

/// Returns the step that says most about how the story ends, or null.
const StoryStep* decisive_step(const Story& story) {
  using enum Stage;
  const std::span<const StoryStep> steps = steps_from_intervention(story);
  for (const Stage stage : {violation, leaders_repeat, configuration_committed, leader_established, joined,
                            entry_overwritten, campaign_failed, entry_stuck, caught_up, decided})
    for (const StoryStep& step : steps)
      if (step.find(stage) != nullptr) return &step;
  return nullptr;
}

class MomentWriter {
 public:
  MomentWriter(Run& run, const Story& left, const Story& right)
      : run_(run), stories_{&left, &right}, names_(names_of_sides(run)) {}

  /// A request's headline says what the left side does with it, so it gets that side's name.
  void add_action(const StoryStep& step) {
    const bool is_shared = leading_milestone(stories_[0]->catalogue(), step, {}).stage == Stage::action;
    add(0, step, label(0, step), concat(is_shared ? "" : names_[0] + ": ", tell(0, step).headline));
  }

  void add_step(size_t side, const StoryStep& step) {
    const ToldStep told = tell(side, step);
    add(side, step, concat(names_[side], ": ", label(side, step)),
        concat(names_[side], ": ", told.headline, " ", first_sentence_of(told.reason)));
  }

  void add_end() {
    const std::array last{&stories_[0]->steps().back(), &stories_[1]->steps().back()};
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
    return side == 0 ? run_ : *run_.beside();
  }
  std::string label(size_t side, const StoryStep& step) {
    go_to(side, step);
    return step_label(*stories_[side], step);
  }
  ToldStep tell(size_t side, const StoryStep& step) {
    return tell_step_of(go_to(side, step), *stories_[side], step);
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
  std::array<const Story*, 2> stories_;
  std::array<std::string, 2> names_;
  std::vector<ComparisonMoment> moments_;
};

}  // namespace

std::vector<ComparisonMoment> comparison_moments(Run& run) {
  const std::optional<Story> left = complete_story(run), right = complete_story(*run.beside());
  if (!left || !right) return {};
  const std::span<const StoryStep> steps = steps_from_intervention(*left);
  if (steps.empty()) return {};
  MomentWriter writer(run, *left, *right);
  writer.add_action(steps.front());
  const StoryStep& latest = *std::find_if(steps.rbegin(), steps.rend(), is_intervention);
  if (latest.time_us > steps.front().time_us) writer.add_action(latest);
  if (const StoryStep* step = decisive_step(*left)) writer.add_step(0, *step);
  if (const StoryStep* step = decisive_step(*right)) writer.add_step(1, *step);
  writer.add_end();
  return writer.finish();
}

std::optional<uint64_t> decisive_event(const Run& run) {
  const std::optional<Story> story = complete_story(run);
  const StoryStep* step = story ? decisive_step(*story) : nullptr;
  return step != nullptr ? std::optional(step->event) : std::nullopt;
}

}  // namespace paxoscope::ui
