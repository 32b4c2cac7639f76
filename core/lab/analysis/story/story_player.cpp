#include "analysis/story/story_player.h"

#include <algorithm>
#include <utility>

namespace paxoscope {
namespace {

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
  const SubjectCatalogue* own = told_subjects(run->simulation());
  if (own == nullptr || run->beside() == nullptr) return own;
  const SubjectCatalogue* other = subjects_of(run->beside());
  return other != nullptr && own->has_leader() && other->has_leader() ? own : nullptr;
}

void seek_moment(Run& run, const ComparedMoment& moment) {
  if (run.beside() != nullptr) return run.seek_sides(moment);
  const std::optional<uint64_t>& event = moment.events[0];
  event ? run.seek(*event) : run.seek_time(moment.time_us);
}

Subject view_at_step(const SubjectCatalogue& catalogue, const StoryStep& step, std::optional<Subject> best,
                     Subject open) {
  const bool stays =
      is_action_step(step) && belongs_to(catalogue, leading_milestone(catalogue, step, open), open);
  return stays ? open : best.value_or(open);
}

StoryPlayer::StoryPlayer(const Run& run, const StepChoice& choice) : run_(&run), choice_(choice) {
  for (const Run* side : {&run, run.beside()})
    if (side != nullptr) stories_.emplace_back(side->simulation(), *told_subjects(side->simulation()));
}

StoryPlayer::StoryPlayer(const Recording& recording, const SubjectCatalogue& catalogue)
    : stories_{Story(recording, catalogue)} {}

// --- The stops

bool StoryPlayer::advance(uint64_t max_events) {
  if (const uint64_t revision = story().run().revision();
      std::exchange(run_revision_, revision) != revision) {
    moves_.clear();
    rest_events_.reset();
  }
  if (rest_events_ != events()) rest_events_.reset();
  uint64_t revision = 0;
  for (Story& side : stories_) {
    side.advance(max_events);
    revision += side.revision();
  }
  if (std::exchange(stories_revision_, revision) != revision) list_stops();
  return is_complete();
}

void StoryPlayer::choose(const StepChoice& choice) {
  if (std::exchange(choice_, choice) != choice) list_stops();
}

bool StoryPlayer::is_complete() const {
  return std::all_of(stories_.begin(), stories_.end(), [](const Story& side) { return side.is_complete(); });
}

bool StoryPlayer::sets_stage(const Story& story, const StoryStep& step) const {
  if (step.time_us >= choice_.first_us) return false;
  // The stage is set only until the user acts.
  const std::vector<JournalEntry>& journal = story.run().simulation()->journal();
  return journal.empty() || step.event <= journal.front().after_event;
}

std::vector<const StoryStep*> StoryPlayer::chosen_steps(size_t side) const {
  const auto is_passed_over = [&](const Milestone& milestone) {
    // The script's remarks are told on the left.
    return (side == 1 && milestone.stage == Stage::remark) || (choice_.is_brief && only_confirms(milestone));
  };
  std::vector<const StoryStep*> steps;
  if (side >= sides()) return steps;
  for (const StoryStep& step : story(side).steps())
    if (step.find(Stage::rest) == nullptr && !sets_stage(story(side), step) &&
        (!choice_.subject || concerns(story(side).catalogue(), step, *choice_.subject)) &&
        (choice_.events.empty() ||
         std::binary_search(choice_.events.begin(), choice_.events.end(), step.event)) &&
        !std::all_of(step.milestones.begin(), step.milestones.end(), is_passed_over))
      steps.push_back(&step);
  return steps;
}

void StoryPlayer::list_stops() {
  ++revision_;
  stops_.clear();
  const std::array<std::vector<const StoryStep*>, 2> steps = {chosen_steps(0), chosen_steps(1)};
  std::array<size_t, 2> next = {};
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
    stops_.push_back(stop);
  }
  if (!is_complete()) return;
  Stop& rest = stops_.emplace_back(Stop{.moment = {}, .is_rest = true});
  for (size_t side = 0; side < sides(); ++side) {
    rest.steps[side] = &story(side).steps().back();
    rest.moment.time_us = std::max(rest.moment.time_us, rest.steps[side]->time_us);
  }
  if (sides() == 1) rest.moment.events[0] = rest.steps[0]->event;
}

std::vector<ServerSet> StoryPlayer::alike_servers(size_t side) const {
  std::vector<ServerSet> groups = {~ServerSet{0}};
  for (const StoryStep& step : story(side).steps()) {
    const std::vector<ServerSet>& alike = step.milestones.front().alike;
    if (alike.empty() || sets_stage(story(side), step)) continue;
    for (const ServerSet group : std::exchange(groups, {}))
      for (const ServerSet other : alike)
        if ((group & other) != 0) groups.push_back(group & other);
  }
  return groups;
}

// --- The position

StoryPlayer::Events StoryPlayer::events() const {
  return {story(0).run().event(), sides() == 2 ? story(1).run().event() : 0};
}

bool StoryPlayer::has_reached(const Stop& stop) const {
  return (stop.steps[0] == nullptr || stop.steps[0]->event <= events()[0]) &&
         (stop.steps[1] == nullptr || stop.steps[1]->event <= events()[1]);
}

bool StoryPlayer::stands_at(const Stop& stop) const {
  return (stop.steps[0] == nullptr || stop.steps[0]->event == events()[0]) &&
         (stop.steps[1] == nullptr || stop.steps[1]->event == events()[1]);
}

bool StoryPlayer::is_at_rest() const {
  if (stops_.empty() || !stops_.back().is_rest || !has_reached(stops_.back())) return false;
  if (rest_events_ == events()) return true;
  if (stops_.size() > 1 && stands_at(stops_[stops_.size() - 2])) return false;
  // After rest, a single run tells each event, which a comparison has no room for.
  return sides() == 2 || stands_at(stops_.back());
}

std::span<const StoryPlayer::Stop> StoryPlayer::passed() const {
  if (is_at_rest()) return stops_;
  const auto end = std::find_if(stops_.begin(), stops_.end(),
                                [&](const Stop& stop) { return stop.is_rest || !has_reached(stop); });
  return stops().first(static_cast<size_t>(end - stops_.begin()));
}

const StoryStep* StoryPlayer::latest(size_t side) const {
  const std::span<const Stop> reached = passed();
  const auto stop = std::find_if(reached.rbegin(), reached.rend(),
                                 [&](const Stop& one) { return one.steps[side] != nullptr; });
  return stop != reached.rend() ? stop->steps[side] : nullptr;
}

const StoryStep* StoryPlayer::current(size_t side) const {
  if (const StoryStep* step = latest(side);
      step != nullptr && (is_at_rest() || step->event == events()[side]))
    return step;
  if (sides() == 2) return nullptr;
  const std::span<const StoryStep> steps = story().steps();
  const auto step = std::partition_point(steps.begin(), steps.end(),
                                         [&](const StoryStep& one) { return one.event < events()[0]; });
  return step != steps.end() && step->event == events()[0] && step->find(Stage::rest) == nullptr ? &*step
                                                                                                 : nullptr;
}

uint64_t StoryPlayer::event_before(size_t side, const StoryStep& step) const {
  uint64_t event = std::max<uint64_t>(step.event, 1) - 1;
  if (is_action_step(step)) return event;
  for (const Stop& stop : passed())
    if (stop.steps[side] != nullptr && stop.steps[side] != &step) event = stop.steps[side]->event;
  return event;
}

// --- Moving

std::optional<StoryPlayer::Stop> StoryPlayer::next_stop() const {
  if (stops_.empty() || (passed().size() == stops_.size() && !is_at_rest())) return std::nullopt;
  Stop stop = stops_[std::min(passed().size(), stops_.size() - 1)];
  for (const Story& side : stories_)
    if (!side.is_final(*stop.steps[stop.steps[0] != nullptr ? 0 : 1])) return std::nullopt;
  if (!stop.is_rest) return stop;
  // Rest also holds at all later events.
  stop.moment.time_us = std::max(stop.moment.time_us, run_ != nullptr ? run_->now_us() : 0);
  if (std::optional<uint64_t>& event = stop.moment.events[0]) event = std::max(*event, events()[0]);
  return stop;
}

void StoryPlayer::go_forward(const Stop& stop, Subject view, const Seek& seek) {
  const Events from = events();
  const bool is_retraced = !is_at_rest() && story().run().now_us() > 0;
  seek(stop.moment);
  if (is_retraced) moves_.push_back({from, events(), view});
  rest_events_ = stop.is_rest ? std::optional(events()) : std::nullopt;
}

ComparedMoment StoryPlayer::moment_before(const Stop& stop) const {
  ComparedMoment moment = stop.moment;
  for (size_t side = 0; side < sides(); ++side) {
    if (stop.steps[side] == nullptr) continue;
    uint64_t first = 0, event = stop.steps[side]->event - 1;
    for (const Stop& earlier : stops().first(static_cast<size_t>(&stop - stops_.data())))
      if (earlier.steps[side] != nullptr) first = earlier.steps[side]->event;
    while (event > first && story(side).run().timeline().origins[event].kind == EventKind::action) --event;
    moment.events[side] = event;
  }
  return moment;
}

std::optional<Subject> StoryPlayer::go_back(const Seek& seek) {
  std::span<const Stop> before = passed();
  const Stop* here = !before.empty() && (is_at_rest() || stands_at(before.back())) ? &before.back() : nullptr;
  rest_events_.reset();
  if (!moves_.empty() && moves_.back().to == events()) {
    const Move move = moves_.back();
    moves_.pop_back();
    seek({0, {move.from[0], move.from[1]}});
    return move.view;
  }
  moves_.clear();
  if (here != nullptr) before = before.first(before.size() - 1);
  const Milestone* action =
      here != nullptr && here->steps[0] != nullptr ? here->steps[0]->find(Stage::action) : nullptr;
  if (action != nullptr && !action->is_scripted())
    seek(moment_before(*here));
  else if (!before.empty())
    seek(before.back().moment);
  else if (choice_.first_us == 0)
    seek({0, {0, 0}});
  return std::nullopt;
}

}  // namespace paxoscope
