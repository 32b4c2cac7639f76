#include "analysis/story/comparison_story.h"

#include <algorithm>

namespace paxoscope {
namespace {

StoryCursor cursor_of(const Run& side, TimeUs first_us) {
  return {side.simulation(), *side.simulation().protocol().info().subjects, first_us};
}

bool only_confirms(const Milestone& milestone) {
  constexpr Stage kStages[] = {Stage::majority_joined, Stage::leader_announced, Stage::followers_synchronized,
                               Stage::stepped_down,    Stage::caught_up,        Stage::client_served,
                               Stage::change_chosen,   Stage::future_retried,   Stage::leader_missed,
                               Stage::polled,          Stage::rival_campaigns};
  return std::find(std::begin(kStages), std::end(kStages), milestone.stage) != std::end(kStages);
}

bool is_action_step(const StoryStep& step) {
  return kind_of(step) == StepKind::action;
}

}  // namespace

const SubjectCatalogue* subjects_of(const Run* run) {
  if (run == nullptr) return nullptr;
  const SubjectCatalogue* own = run->simulation().protocol().info().subjects;
  if (own == nullptr || run->beside() == nullptr) return own;
  const SubjectCatalogue* other = subjects_of(run->beside());
  return other != nullptr && own->has_leader() && other->has_leader() ? own : nullptr;
}

ComparisonStory::ComparisonStory(const Run& run, TimeUs first_us)
    : run_(run), cursors_{cursor_of(run, first_us), cursor_of(*run.beside(), first_us)} {}

bool ComparisonStory::advance(uint64_t max_events) {
  const uint64_t before = revision();
  for (StoryCursor& cursor : cursors_) cursor.advance(max_events);
  if (rest_events_ != events() || revision() != before) rest_events_.reset();
  return is_complete();
}

void ComparisonStory::set_at_rest(bool is_at_rest) {
  rest_events_ = is_at_rest ? std::optional(events()) : std::nullopt;
}

std::vector<const StoryStep*> ComparisonStory::steps_of(size_t side, const StepChoice& choice) const {
  std::vector<const StoryStep*> steps = cursors_[side].stops(choice.subject);
  std::erase_if(steps, [&](const StoryStep* step) {
    // The script's remarks are told on the left.
    return step->find(Stage::rest) != nullptr ||
           std::all_of(step->milestones.begin(), step->milestones.end(), [&](const Milestone& milestone) {
             return (side == 1 && milestone.stage == Stage::remark) ||
                    (choice.is_brief && only_confirms(milestone));
           });
  });
  return steps;
}

std::vector<ComparisonStory::Stop> ComparisonStory::stops(const StepChoice& choice) const {
  const std::array<std::vector<const StoryStep*>, 2> steps = {steps_of(0, choice), steps_of(1, choice)};
  std::array<size_t, 2> next = {};
  std::vector<Stop> stops;
  while (next[0] < steps[0].size() || next[1] < steps[1].size()) {
    Stop stop{.moment = {.time_us = INT64_MAX}};
    for (const size_t side : {0U, 1U})
      if (next[side] < steps[side].size())
        stop.moment.time_us = std::min(stop.moment.time_us, steps[side][next[side]]->time_us);
    std::array<bool, 2> acts_later = {};
    for (const size_t side : {0U, 1U}) {
      for (size_t i = next[side]; i < steps[side].size() && steps[side][i]->time_us == stop.moment.time_us;
           ++i) {
        if (i == next[side]) stop.steps[side] = steps[side][i];
        acts_later[side] |= !is_action_step(*stop.steps[side]) && is_action_step(*steps[side][i]);
      }
    }
    for (const size_t side : {0U, 1U}) {
      const StoryStep* step = stop.steps[side];
      if (step == nullptr) continue;
      // An action waits for the other side, so that both show it at once.
      const bool waits = is_action_step(*step) && acts_later[1 - side];
      stop.moment.events[side] = step->event - (waits ? 1 : 0);
      if (waits)
        stop.steps[side] = nullptr;
      else
        ++next[side];
    }
    stops.push_back(stop);
  }
  if (!is_complete()) return stops;
  const StoryStep &left = story(0).steps().back(), &right = story(1).steps().back();
  stops.push_back({{std::max(left.time_us, right.time_us)}, {&left, &right}, true});
  return stops;
}

bool ComparisonStory::stands_at(const Stop& stop) const {
  return (stop.steps[0] == nullptr || stop.steps[0]->event == events()[0]) &&
         (stop.steps[1] == nullptr || stop.steps[1]->event == events()[1]);
}

size_t ComparisonStory::count_passed(const std::vector<Stop>& stops) const {
  const auto is_passed = [&](const Stop& stop) {
    return (stop.steps[0] == nullptr || stop.steps[0]->event <= events()[0]) &&
           (stop.steps[1] == nullptr || stop.steps[1]->event <= events()[1]);
  };
  const auto count =
      static_cast<size_t>(std::find_if_not(stops.begin(), stops.end(), is_passed) - stops.begin());
  const bool awaits_rest =
      count > 1 && stops[count - 1].is_rest && rest_events_ != events() && stands_at(stops[count - 2]);
  return count - (awaits_rest ? 1 : 0);
}

}  // namespace paxoscope
