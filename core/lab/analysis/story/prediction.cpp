#include "analysis/story/prediction.h"

#include <algorithm>
#include <span>

#include "analysis/story/step_text.h"
#include "analysis/story/story_editor.h"
#include "base/text.h"

namespace paxoscope {
namespace {

/// A story's milestones up to an event, and those from there until the next action.
struct Horizon {
  std::vector<const Milestone*> past;
  std::vector<const Milestone*> ahead;
  bool reaches_rest = false;

  Horizon(const Story& story, uint64_t event) {
    for (const StoryStep& step : story.steps()) {
      const Milestone* rest = step.find(Stage::rest);
      if (step.event > event && step.find(Stage::action) != nullptr) return;
      if (rest != nullptr) reaches_rest = rest->rest() != Rest::run_ends && step.event > event;
      for (const Milestone& milestone : step.milestones)
        (step.event > event ? ahead : past).push_back(&milestone);
    }
  }
};

/// Returns the first of `milestones` that has one of `stages` and, if there is a `command`, is about that.
const Milestone* first_with(std::span<const Milestone* const> milestones, std::initializer_list<Stage> stages,
                            const std::string& command = "") {
  for (const Milestone* milestone : milestones)
    if (std::find(stages.begin(), stages.end(), milestone->stage) != stages.end() &&
        (command.empty() || milestone->entry().label == command))
      return milestone;
  return nullptr;
}

const Milestone* first_new_leader(const Horizon& horizon) {
  return first_with(horizon.ahead, {Stage::leader_established, Stage::leaders_repeat});
}

/// Returns whether the story is leaving out a series of elections, so that its next one may not be the run's.
bool skips_elections(const Horizon& horizon) {
  bool skips = false;
  for (const Milestone* milestone : horizon.past) {
    if (milestone->stage == Stage::leaders_repeat) skips = true;
    if (milestone->stage == Stage::leader_established || begins_episode(*milestone)) skips = false;
  }
  return skips;
}

class Predictor {
 public:
  Predictor(const Story& story, const Observation& seen)
      : phrases_(phrases_of(story.run())), seen_(seen), horizon_(story, seen.event.number) {}

  [[nodiscard]] std::optional<Prediction> about_leader() const {
    constexpr uint32_t kMaxServerOptions = 5;
    if (skips_elections(horizon_)) return std::nullopt;
    const Milestone* elected = first_new_leader(horizon_);
    const bool has_failed_election =
        first_with(horizon_.ahead, {Stage::campaign_failed, Stage::quorum_lost}) != nullptr;
    if (elected == nullptr && (!horizon_.reaches_rest || !has_failed_election ||
                               horizon_.ahead.back()->rest() == Rest::leaders_repeat))
      return std::nullopt;
    // Once a quorum supports the candidate, the answer is on the screen.
    if (elected != nullptr &&
        std::any_of(horizon_.past.begin(), horizon_.past.end(), [&](const Milestone* one) {
          return one->stage == Stage::majority_joined && one->epoch == elected->epoch;
        }))
      return std::nullopt;
    Prediction prediction{Prediction::Topic::leader,
                          concat("If nobody acts, who will be elected ", phrases_.words.leader, " next?"),
                          {}};
    // The options must not depend on the winner, or they would give it away. A large cluster's are groups.
    ServerSet running = 0;
    for (const ServerView& server : seen_.servers)
      if (server.status == ServerStatus::up) running |= server_bit(server.id);
    if (elected != nullptr && !contains(running, elected->server)) return std::nullopt;
    const uint32_t group_size = (count_of(running) + kMaxServerOptions - 1) / kMaxServerOptions;
    for (const ServerId id : servers_in(running)) {
      if (place_in(running, id) % group_size == 0) prediction.options.emplace_back();
      Prediction::Option& option = prediction.options.back();
      append_item(option.words, " or ", phrases_.name(id));
      option.servers |= server_bit(id);
      if (elected != nullptr && id == elected->server) prediction.right = prediction.options.size() - 1;
    }
    if (elected == nullptr) prediction.right = prediction.options.size();
    if (elected != nullptr) prediction.answering_event = elected->event;
    prediction.options.push_back({"Nobody"});
    return prediction;
  }

  [[nodiscard]] std::optional<Prediction> about_entry() const {
    for (const Milestone* proposal : unique_proposals()) {
      const std::string& command = proposal->entry().label;
      const auto decision_in = [&](std::span<const Milestone* const> milestones) {
        return first_with(milestones, {Stage::decided, Stage::first_decision}, command);
      };
      const auto loss_in = [&](std::span<const Milestone* const> milestones) {
        return first_with(milestones, {Stage::entry_overwritten, Stage::entry_displaced}, command);
      };
      if (!is_in_a_log(command) || decision_in(horizon_.past) != nullptr || loss_in(horizon_.past) != nullptr)
        continue;
      const Milestone *decision = decision_in(horizon_.ahead), *loss = loss_in(horizon_.ahead);
      // An entry that one server loses may still be decided from another's log, also after a later action.
      const bool is_chosen = first_with(horizon_.past, {Stage::chosen}, command) != nullptr ||
                             first_with(horizon_.ahead, {Stage::chosen}, command) != nullptr;
      const bool is_clear =
          decision != nullptr
              ? loss == nullptr
              : horizon_.reaches_rest && !is_chosen &&
                    (loss != nullptr || first_with(horizon_.past, {Stage::entry_stuck}, command) == nullptr);
      if (!is_clear) continue;
      const Milestone* answer = decision != nullptr ? decision : loss;
      return Prediction{
          Prediction::Topic::entry,
          concat("If nobody acts, what becomes of the entry ", command, "?"),
          {{concat("It is ", phrases_.words.final)}, {"It is deleted or replaced"}, {"Neither: it waits"}},
          decision != nullptr ? 0U
          : loss != nullptr   ? 1U
                              : 2U,
          answer != nullptr ? std::optional(answer->event) : std::nullopt,
          command};
    }
    return std::nullopt;
  }

  [[nodiscard]] std::optional<Prediction> about_future() const {
    if (!seen_.has_shadow_log) return std::nullopt;
    for (const Milestone* proposal : unique_proposals()) {
      const std::string& command = proposal->entry().label;
      const bool is_open = std::any_of(seen_.lives.begin(), seen_.lives.end(), [&](const FutureLife& life) {
        return life.command == command && life.waiting();
      });
      const Milestone* ending = first_with(
          horizon_.ahead,
          {Stage::future_resolved, Stage::future_cancelled, Stage::future_retried, Stage::future_lost},
          command);
      if (!is_open || (ending != nullptr ? ending->stage > Stage::future_cancelled : !horizon_.reaches_rest))
        continue;
      return Prediction{Prediction::Topic::future,
                        concat("If nobody acts, what becomes of ", phrases_.name(proposal->server),
                               "'s future for ", command, "?"),
                        {{"It resolves"}, {"It is cancelled"}, {"It stays pending"}},
                        ending == nullptr                         ? 2U
                        : ending->stage == Stage::future_resolved ? 0U
                                                                  : 1U,
                        ending != nullptr ? std::optional(ending->event) : std::nullopt,
                        command};
    }
    return std::nullopt;
  }

 private:
  /// Returns the writes so far, the newest first. A command that was proposed twice has two fates, and is
  /// left out.
  [[nodiscard]] std::vector<const Milestone*> unique_proposals() const {
    std::vector<const Milestone*> all, unique;
    std::copy_if(horizon_.past.rbegin(), horizon_.past.rend(), std::back_inserter(all),
                 [](const Milestone* one) {
                   return one->stage == Stage::proposed && !one->is_routine() &&
                          one->entry().kind == EntryName::Kind::command;
                 });
    std::copy_if(all.begin(), all.end(), std::back_inserter(unique), [&](const Milestone* one) {
      const auto is_same = [&](const FutureView& future) { return future.command == one->entry().label; };
      return std::count_if(
                 all.begin(), all.end(),
                 [&](const Milestone* other) { return other->entry().label == one->entry().label; }) == 1 &&
             std::count_if(seen_.futures.begin(), seen_.futures.end(), is_same) <= 1;
    });
    return unique;
  }

  [[nodiscard]] bool is_in_a_log(const std::string& command) const {
    return std::any_of(seen_.servers.begin(), seen_.servers.end(), [&](const ServerView& server) {
      return std::any_of(server.cells.begin(), server.cells.end(), [&](const LogCell& cell) {
        return cell.label == command && cell.index > server.decided_index && cell.index <= server.log_length;
      });
    });
  }

  Phrases phrases_;
  const Observation& seen_;
  Horizon horizon_;
};

}  // namespace

std::optional<Prediction> predict(const Story& story, const Observation& seen, Subject view) {
  if (!story.is_complete() || story.has_violation()) return std::nullopt;
  const Predictor predictor(story, seen);
  std::optional<Prediction> prediction = view == Subject::futures    ? predictor.about_future()
                                         : view == Subject::election ? predictor.about_leader()
                                                                     : predictor.about_entry();
  if (!prediction) prediction = predictor.about_leader();
  if (!prediction) prediction = predictor.about_entry();
  return prediction ? prediction : predictor.about_future();
}

std::optional<Prediction> predict(const StoryPlayer& story, const ComparisonOutcome& outcome,
                                  const SideNames& names) {
  std::array<bool, 2> answers = {}, elects = {};
  bool has_future = false;
  for (const size_t side : {0U, 1U}) {
    const Story& told = story.story(side);
    if (!told.is_complete() || told.has_violation()) return std::nullopt;
    const Horizon horizon(told, told.run().event());
    const StoryStep& rest = told.steps().back();
    const bool has_action_ahead =
        std::any_of(told.steps().begin(), told.steps().end(), [&](const StoryStep& step) {
          return step.event > told.run().event() && step.find(Stage::action) != nullptr;
        });
    if (has_action_ahead || rest.milestones.front().rest() == Rest::run_ends) return std::nullopt;
    has_future |= horizon.reaches_rest;
    answers[side] = outcome.metrics(side).outcome != RunOutcome::stuck;
    elects[side] =
        first_new_leader(horizon) != nullptr || rest.milestones.front().rest() == Rest::leaders_repeat;
  }
  const bool is_about_answers = !answers[0] || !answers[1];
  if (!has_future || (!is_about_answers && !elects[0] && !elects[1])) return std::nullopt;
  const std::array<bool, 2>& holds = is_about_answers ? answers : elects;
  return Prediction{
      is_about_answers ? Prediction::Topic::answering_sides : Prediction::Topic::leader_changing_sides,
      is_about_answers ? "Which side will answer its clients in the end?"
                       : "Which side will elect a leader again?",
      {{"Both"}, {"Only " + names[0]}, {"Only " + names[1]}, {"Neither"}},
      (holds[0] ? 0U : 2U) + (holds[1] ? 0U : 1U)};
}

std::optional<Prediction> predict_afresh(const Run& run, const SideNames& names) {
  constexpr uint32_t kMaxEntries = 256;
  if (subjects_of(&run) == nullptr) return std::nullopt;
  StoryPlayer player(run);
  player.advance();
  if (player.sides() == 1) return predict(player.story(), run.observe({1, kMaxEntries}), Subject::logs);
  ComparisonOutcome outcome(player);
  outcome.advance();
  return predict(player, outcome, names);
}

}  // namespace paxoscope
