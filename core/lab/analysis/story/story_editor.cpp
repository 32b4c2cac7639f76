#include "analysis/story/story_editor.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <span>
#include <utility>

#include "analysis/story/ballot_folding.h"

namespace paxoscope {
namespace {

bool is_one_of(Stage stage, std::initializer_list<Stage> stages) {
  return std::find(stages.begin(), stages.end(), stage) != stages.end();
}

bool is_candidacy(Stage stage) {
  return is_one_of(stage, {Stage::polled, Stage::campaign, Stage::rival_campaigns});
}

/// Returns whether the stage is part of an election, or of its winner's first steps.
bool is_part_of_election(Stage stage) {
  return stage >= Stage::ballots_raised && stage <= Stage::first_decision;
}

/// Returns whether the stage is about who leads and who follows.
bool is_about_leadership(Stage stage) {
  return stage >= Stage::leader_missed && stage <= Stage::caught_up;
}

/// Returns whether two actions in a row are told as one.
bool continues(const Milestone& later, const Milestone& earlier) {
  if (earlier.event + 1 != later.event || earlier.is_scripted() != later.is_scripted()) return false;
  const ActionKind kind = later.action()->kind, before = earlier.action()->kind;
  if (before == ActionKind::add_spare) return kind == before || kind == ActionKind::reconfigure;
  return before == kind && (kind == ActionKind::crash || kind == ActionKind::restart ||
                            kind == ActionKind::pause || kind == ActionKind::resume);
}

/// Returns whether `later` says all that `earlier` does, about more servers.
bool covers(const Milestone& later, const Milestone& earlier) {
  if ((earlier.servers & ~later.servers) != 0 && !later.is_routine() && earlier.stage != Stage::campaign &&
      earlier.stage != Stage::rival_campaigns)
    return false;
  switch (earlier.stage) {
    case Stage::campaign:
    case Stage::rival_campaigns:
      return later.stage == Stage::rival_campaigns && later.election == earlier.election;
    case Stage::majority_joined:
    case Stage::leader_announced:
    case Stage::followers_synchronized:
      // The step is the moment at which the quorum is reached.
      return later.stage == earlier.stage && later.epoch == earlier.epoch && later.time_us == earlier.time_us;
    case Stage::support_refused:
      return later.stage == earlier.stage && later.epoch == earlier.epoch;
    case Stage::entry_overwritten:
      return later.stage == earlier.stage && !earlier.is_routine() && later.entry() == earlier.entry();
    case Stage::leader_missed:
    case Stage::quorum_lost:
    case Stage::ballots_raised:
    case Stage::polled:
    case Stage::caught_up:
    case Stage::fetch_started:
    case Stage::joined:
    case Stage::change_learned:
      return later.stage == earlier.stage;
    default:
      return false;
  }
}

/// Returns whether `later` follows from `earlier`, which therefore cannot be told after it.
bool follows_from(const Milestone& later, const Milestone& earlier) {
  const bool is_beginning = earlier.stage == Stage::ballots_raised || is_candidacy(earlier.stage);
  if (!is_beginning || !is_part_of_election(later.stage) || later.stage <= earlier.stage ||
      later.stage == Stage::rival_campaigns)
    return false;
  return contains(earlier.servers, later.epoch.owner);
}

/// A campaign fails when no message is left that could help it, but a resent one may still make it win. If no
/// action comes between, that is one election, which has not failed.
void join_resumed_campaigns(Milestones& milestones) {
  for (auto failed = milestones.begin(); failed != milestones.end();) {
    if (failed->stage != Stage::campaign_failed || failed->as<DefeatDetail>().is_poll) {
      ++failed;
      continue;
    }
    const auto is_win = [](const Milestone& one) { return one.stage == Stage::leader_established; };
    const auto won = std::find_if(failed + 1, milestones.end(), [&](const Milestone& one) {
      return begins_episode(one) || (is_win(one) && one.epoch == failed->epoch);
    });
    if (won == milestones.end() || !is_win(*won)) {
      ++failed;
      continue;
    }
    // A rival with a lower epoch may win first.
    const auto next = std::find_if(failed + 1, milestones.end(), is_win);
    const uint32_t election = failed->election;
    for (Milestone& milestone : milestones)
      if (milestone.election == election) milestone.election = next->election;
    failed = milestones.erase(failed);
  }
}

class StoryEditor {
 public:
  StoryEditor(Milestones milestones, const StoryEnd& end)
      : milestones_(std::move(milestones)), is_told_(milestones_.size(), true), end_(end) {}

  std::vector<StoryStep> edit(const SubjectCatalogue& catalogue, bool shortens_script) {
    for (const Milestone& milestone : milestones_) {
      if (milestone.stage == Stage::leader_established) winners_[milestone.election] = milestone.epoch;
      if (milestone.stage == Stage::campaign_failed) failures_[milestone.election] = milestone;
      if (milestone.is_scripted() && milestone.action() != nullptr &&
          milestone.action()->kind == ActionKind::propose)
        last_proposal_event_ = milestone.event;
      if (is_candidacy(milestone.stage)) failures_.try_emplace(milestone.election);
      if (find_stage(catalogue, milestone.stage) == nullptr) drop(milestone);
    }
    merge_actions();
    Milestone* const end = milestones_.data() + milestones_.size();
    for (Milestone* first = milestones_.data(); first != end;) {
      Milestone* const next = std::find_if(first + 1, end, begins_episode);
      const std::span<Milestone> episode(first, next);
      choose_elections(episode, next != end ? next->time_us : end_.now.time_us);
      merge_similar(episode);
      drop_repetitions(episode);
      if (shortens_script) shorten_script(episode);
      first = next;
    }
    shorten_comebacks();
    restore_causes_of_violation();
    const std::optional<Milestone> rest = find_rest();
    std::vector<StoryStep> steps;
    for (Milestone& milestone : milestones_) {
      if (!is_told(milestone)) continue;
      if (steps.empty() || steps.back().event != milestone.event)
        steps.push_back({milestone.event, milestone.time_us, {}});
      Milestones& told = steps.back().milestones;
      const auto place = std::find_if(told.begin(), told.end(), [&](const Milestone& other) {
        return rank_of(other.stage) > rank_of(milestone.stage);
      });
      told.insert(place, std::move(milestone));
    }
    if (rest) steps.push_back({rest->event, rest->time_us, {*rest}});
    return steps;
  }

 private:
  [[nodiscard]] size_t position_of(const Milestone& milestone) const {
    return static_cast<size_t>(&milestone - milestones_.data());
  }
  [[nodiscard]] bool is_told(const Milestone& milestone) const { return is_told_[position_of(milestone)]; }
  void drop(const Milestone& milestone) { is_told_[position_of(milestone)] = false; }

  /// Makes one step of the same fault at several servers, and of a spare server and the change that needs it.
  /// A script that delivers its messages itself is told by what they do.
  void merge_actions() {
    // The latest action, and the first that is merged with it.
    Milestone *previous = nullptr, *first = nullptr;
    uint64_t noted_event = 0;
    for (Milestone& milestone : milestones_) {
      if (milestone.stage == Stage::remark || milestone.stage == Stage::violation)
        noted_event = milestone.event;
      if (milestone.action() == nullptr) continue;
      const ActionKind kind = milestone.action()->kind;
      if (milestone.is_scripted() && kind == ActionKind::deliver) drop(milestone);
      if (previous == nullptr || !continues(milestone, *previous)) {
        first = &milestone;
      } else {
        drop(*previous);
        milestone.servers |= previous->servers;
        if (milestone.other == 0) milestone.other = previous->other;
        // What the earlier faults have cost is still true, and so is told with the last.
        for (Milestone& earlier : std::span(first, &milestone)) earlier.event = milestone.event;
      }
      previous = noted_event == milestone.event ? nullptr : &milestone;
    }
  }

  /// Leaves out the elections that repeat an earlier one, and puts one milestone in their place.
  void choose_elections(std::span<Milestone> episode, TimeUs end_us) {
    constexpr size_t kMaxToldLeaders = 3;
    std::vector<const Milestone*> leaders;
    for (const Milestone& milestone : episode)
      if (milestone.stage == Stage::leader_established) leaders.push_back(&milestone);
    // The elections with numbers between these two are left out as a whole.
    uint32_t last_before = UINT32_MAX, first_after = UINT32_MAX;
    if (leaders.size() > kMaxToldLeaders) {
      last_before = leaders.front()->election;
      if (end_us - leaders.back()->time_us >= end_.calm_us) first_after = leaders.back()->election;
    }

    uint32_t told_failures[2] = {};  // The first that had no opponents, and the first that had some.
    Milestone *leader_series = nullptr, *failure_series = nullptr;
    uint32_t counted_failure = 0;
    for (Milestone& milestone : episode) {
      const Stage stage = milestone.stage;
      const uint32_t election = milestone.election;
      if (election > last_before && election < first_after) {
        if (stage == Stage::leader_established)
          add_to_series(leader_series, milestone, Stage::leaders_repeat);
        // A server may force the changes without ever winning.
        if (is_candidacy(stage) && leader_series != nullptr)
          repeats_.back().actor |= server_bit(milestone.server);
        if (&milestone != leader_series && (is_about_leadership(stage) || milestone.is_routine() ||
                                            is_one_of(stage, {Stage::entry_kept, Stage::entry_left_out})))
          drop(milestone);
      } else if (!is_part_of_election(stage)) {
        continue;
      } else if (const auto winner = winners_.find(election); winner != winners_.end()) {
        const bool is_later = !leaders.empty() && election > leaders.front()->election;
        if (stage == Stage::support_refused ||
            (stage == Stage::majority_joined && milestone.epoch != winner->second) ||
            (is_later && !is_candidacy(stage) &&
             !is_one_of(stage, {Stage::leader_established, Stage::first_decision})))
          drop(milestone);
      } else if (const auto failure = failures_.find(election); failure != failures_.end()) {
        const Milestone& failed = failure->second;
        const bool is_explained = failed.stage == Stage::campaign_failed;
        uint32_t& told = told_failures[is_explained && failed.as<DefeatDetail>().opponents != 0 ? 1 : 0];
        if (told == 0 && (is_explained || told_failures[1] == 0)) told = election;
        if (stage == Stage::support_refused && is_explained && milestone.epoch != failed.epoch)
          drop(milestone);
        if (told == election) continue;
        if ((is_explained ? stage == Stage::campaign_failed : is_candidacy(stage)) &&
            std::exchange(counted_failure, election) != election)
          add_to_series(failure_series, milestone, Stage::elections_repeat);
        if (&milestone != failure_series) drop(milestone);
      } else if (failure_series != nullptr) {
        drop(milestone);  // A server has joined an election that had already failed.
      }
    }
  }

  /// Adds `milestone` to `series`. The first one becomes the series, with this `stage`.
  void add_to_series(Milestone*& series, Milestone& milestone, Stage stage) {
    const ServerSet actor =
        server_bit(milestone.stage == Stage::campaign_failed ? milestone.other : milestone.server);
    repeats_.push_back({stage, milestone.event, milestone.time_us, actor});
    if (series == nullptr) {
      series = &milestone;
      series->stage = stage;
      series->servers = 0;
      series->detail = {};
    }
    series->servers |= actor;
  }

  /// Of a chain of milestones that each cover the one before, keeps the last. It keeps an earlier one instead
  /// if the script remarks on that.
  void merge_similar(std::span<Milestone> episode) {
    uint64_t remarked_event = 0;
    for (auto earlier = episode.begin(); earlier != episode.end(); ++earlier) {
      if (earlier->stage == Stage::remark) remarked_event = earlier->event;
      if (!is_told(*earlier)) continue;
      const bool is_remarked = earlier->event == remarked_event;
      for (auto later = earlier + 1;
           later != episode.end() && later->time_us - earlier->time_us < end_.period_us; ++later) {
        if (later->stage == Stage::action || (is_told(*later) && follows_from(*later, *earlier))) break;
        if (!is_told(*later) || !covers(*later, *earlier)) continue;
        drop(is_remarked ? *later : *earlier);
        if (!is_remarked) break;
      }
    }
  }

  /// Drops what has been told of the same servers, or of a background client, earlier in the episode.
  void drop_repetitions(std::span<Milestone> episode) {
    ToldServers told;
    for (const Milestone& milestone : episode) {
      const Stage stage = milestone.stage;
      // A server that joins a quorum late, after some action, does not make that quorum news again.
      const bool is_quorum =
          is_one_of(stage, {Stage::majority_joined, Stage::leader_announced, Stage::followers_synchronized});
      uint64_t key = 0;
      ServerSet servers = ~ServerSet{0};
      if (is_one_of(stage, {Stage::quorum_lost, Stage::caught_up}))
        servers = server_bit(milestone.server);
      else if (stage == Stage::stepped_down)
        key = milestone.server;
      else if (is_one_of(stage, {Stage::leader_missed, Stage::leader_disconnected}))
        key = milestone.other;
      else if (is_quorum || is_one_of(stage, {Stage::ballots_raised, Stage::support_refused}))
        key = milestone.election;
      else if (!milestone.is_routine())
        continue;
      if (!is_told(milestone)) continue;
      ServerSet& known = (is_quorum ? told_quorums_ : told)[{stage, key}];
      if ((known & servers) == servers) drop(milestone);
      known |= servers | milestone.servers;
    }
  }

  /// Once one proposal of the script has been followed to its decision, tells only the endings of its later
  /// ones, except for the last.
  void shorten_script(std::span<Milestone> episode) {
    bool has_decided = false;
    uint64_t scripted_event = 0;
    std::vector<uint64_t> brief;
    for (const Milestone& milestone : episode) {
      if (milestone.stage == Stage::action && milestone.is_scripted()) scripted_event = milestone.event;
      if (milestone.stage == Stage::proposed && has_decided && milestone.event == scripted_event &&
          milestone.event != last_proposal_event_)
        brief.push_back(milestone.entry().identity);
      has_decided = has_decided || milestone.stage == Stage::decided;
      if (is_one_of(milestone.stage, {Stage::appended, Stage::chosen, Stage::decided_everywhere,
                                      Stage::mark_replicated, Stage::shadow_cleaned}) &&
          milestone.event != scripted_event &&
          std::find(brief.rbegin(), brief.rend(), milestone.entry().identity) != brief.rend())
        drop(milestone);
    }
  }

  /// Once several leader changes have been told, tells only the campaign and the win of a server that has led
  /// before.
  void shorten_comebacks() {
    constexpr uint32_t kFullyTold = 3;
    std::vector<uint32_t> comebacks;
    ServerSet leaders = 0;
    uint32_t count = 0;
    for (const Milestone& milestone : milestones_) {
      if (milestone.stage != Stage::leader_established || !is_told(milestone)) continue;
      if (++count > kFullyTold && contains(leaders, milestone.server))
        comebacks.push_back(milestone.election);
      leaders |= server_bit(milestone.server);
    }
    for (const Milestone& milestone : milestones_)
      if (is_one_of(milestone.stage, {Stage::majority_joined, Stage::leader_announced,
                                      Stage::followers_synchronized, Stage::first_decision}) &&
          std::find(comebacks.begin(), comebacks.end(), milestone.election) != comebacks.end())
        drop(milestone);
  }

  /// Tells what a disabled rule has done to futures before the first violation, even if that repeats.
  void restore_causes_of_violation() {
    const auto violation = std::find_if(milestones_.begin(), milestones_.end(),
                                        [](const Milestone& one) { return one.stage == Stage::violation; });
    if (violation == milestones_.end()) return;
    for (const Milestone& milestone : std::span(milestones_.data(), &*violation))
      if (const auto* future = milestone.find<FutureDetail>(); future != nullptr && future->is_premature)
        is_told_[position_of(milestone)] = true;
  }

  /// Returns the last step, unless the end is open. It takes the place of a series that nothing else follows.
  std::optional<Milestone> find_rest() {
    if (end_.kind == StoryEnd::Kind::open) return std::nullopt;
    Milestone rest{.stage = Stage::rest, .event = end_.now.event, .time_us = end_.now.time_us};
    if (end_.kind == StoryEnd::Kind::run_ends) {
      rest.detail = RestDetail{Rest::run_ends};
      return rest;
    }
    for (const Repeat& repeat : repeats_) {
      if (end_.kind == StoryEnd::Kind::calm || end_.now.time_us - repeat.time_us >= end_.calm_us) continue;
      const Rest kind = repeat.stage == Stage::leaders_repeat ? Rest::leaders_repeat : Rest::elections_repeat;
      rest.detail = RestDetail{std::max(rest.rest(), kind)};
      rest.servers |= repeat.actor;
    }
    RunMoment last;
    for (const Milestone& milestone : milestones_)
      if (is_told(milestone) &&
          (rest.rest() == Rest::settled ||
           !is_one_of(milestone.stage, {Stage::leaders_repeat, Stage::elections_repeat})))
        last = {milestone.event, milestone.time_us};
    RunMoment moment = end_.settled;
    const auto repeat = std::find_if(repeats_.begin(), repeats_.end(),
                                     [&](const Repeat& one) { return one.event > last.event; });
    if (rest.rest() != Rest::settled && repeat != repeats_.end()) moment = {repeat->event, repeat->time_us};
    // On an unreliable link, servers keep missing each other without any consequence.
    const auto untold = std::find_if(milestones_.begin(), milestones_.end(), [&](const Milestone& one) {
      return one.time_us > last.time_us + end_.period_us;
    });
    if (rest.rest() == Rest::settled && end_.kind == StoryEnd::Kind::restless && untold != milestones_.end())
      moment = {untold->event, untold->time_us};
    if (moment.event < last.event) moment = last;
    for (const Milestone& milestone : milestones_)
      if (milestone.event > last.event) drop(milestone);
    rest.event = moment.event;
    rest.time_us = moment.time_us;
    return rest;
  }

  /// By a stage, and by the server or the election that it is about.
  using ToldServers = std::map<std::pair<Stage, uint64_t>, ServerSet>;
  /// An election that is left out.
  struct Repeat {
    Stage stage;
    uint64_t event;
    TimeUs time_us;
    ServerSet actor;
  };

  Milestones milestones_;
  std::vector<bool> is_told_;
  const StoryEnd& end_;
  std::map<uint32_t, Epoch> winners_;  ///< By election.
  /// Each election with a candidate has its Stage::campaign_failed here, or else an empty milestone.
  std::map<uint32_t, Milestone> failures_;
  uint64_t last_proposal_event_ = 0;  ///< The script's.
  std::vector<Repeat> repeats_;
  ToldServers told_quorums_;
};

}  // namespace

bool begins_episode(const Milestone& milestone) {
  return milestone.stage == Stage::action &&
         !(milestone.action() != nullptr && milestone.action()->kind == ActionKind::propose);
}

std::vector<StoryStep> edit_story(const SubjectCatalogue& catalogue, Milestones milestones,
                                  const StoryEnd& end, bool shortens_script) {
  // Only a missed round is found after a later event.
  for (auto next = milestones.begin(); next != milestones.end(); ++next)
    for (auto at = next; at != milestones.begin() && (at - 1)->event > at->event; --at)
      std::iter_swap(at - 1, at);
  join_resumed_campaigns(milestones);
  StoryEnd folded_end = end;
  const ServerSet proposers =
      catalogue.storyline == Storyline::one_value ? fold_ballots(milestones, folded_end) : 0;
  std::vector<StoryStep> steps =
      StoryEditor(std::move(milestones), folded_end).edit(catalogue, shortens_script);
  if (proposers != 0) {
    Milestone& rest = steps.back().milestones.front();
    rest.servers = proposers;
    rest.detail = RestDetail{Rest::elections_repeat};
  }
  return steps;
}

}  // namespace paxoscope
