#include "analysis/experiment/outcomes.h"

#include <algorithm>
#include <utility>

#include "analysis/story/cluster_standing.h"
#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "engine/run/place_text.h"

namespace paxoscope {
namespace {

class OutcomeFinder {
 public:
  explicit OutcomeFinder(const Story& story)
      : story_(story),
        milestones_(story.account().milestones()),
        facts_(story.account().finder().replay().facts()),
        standing_(facts_) {
    const Scenario& scenario = story.run().simulation()->scenario();
    for (size_t i = 0; i < scenario.steps.size() && sets_stage(scenario, i); ++i)
      start_us_ = scenario.steps[i].at_us + 1;
  }

  Outcomes find() {
    if (story_.has_violation()) add({.topic = Topic::safety, .answer = Answer::no});
    if (!story_.catalogue().has_leader()) {
      add_requests();
      return std::move(outcomes_);
    }
    for (std::span<const Milestone> later = milestones_; !later.empty(); later = later.subspan(1)) {
      const Milestone& milestone = later.front();
      if (milestone.time_us < start_us_) continue;
      if (milestone.stage == Stage::proposed && milestone.entry().kind == EntryName::Kind::command)
        add_proposal(later);
      if (milestone.action() != nullptr && milestone.action()->kind == ActionKind::reconfigure)
        add_change(later);
    }
    const bool repeats = story_.steps().back().milestones.front().rest() == Rest::leaders_repeat;
    add({.topic = Topic::leader,
         .answer = repeats                 ? Answer::open
                   : standing_.leader != 0 ? Answer::yes
                                           : Answer::no,
         .value = repeats ? 0 : standing_.leader});
    add_outage(repeats);
    return std::move(outcomes_);
  }

 private:
  using Topic = StoryOutcome::Topic;
  using Answer = StoryOutcome::Answer;

  void add(StoryOutcome outcome) {
    while (find_outcome(outcomes_, outcome) != nullptr) ++outcome.ordinal;
    outcomes_.push_back(std::move(outcome));
  }

  /// `later` begins with the proposal.
  void add_proposal(std::span<const Milestone> later) {
    const EntryName& name = later.front().entry();
    const bool waits = std::any_of(
        standing_.waiting.begin(), standing_.waiting.end(),
        [&](const WaitingEntry& one) { return one.name.request == name.request && !one.is_displaced; });
    StoryOutcome entry{.command = name.label, .answer = waits ? Answer::open : Answer::no};
    StoryOutcome future{
        .topic = Topic::future, .command = name.label, .servers = server_bit(later.front().server)};
    for (const Milestone& milestone : later) {
      if (milestone.entry().request != name.request) continue;
      if (milestone.stage == Stage::decided && entry.answer != Answer::yes) {
        entry.answer = Answer::yes;
        entry.value = static_cast<int64_t>(milestone.index());
      }
      if (milestone.stage == Stage::read_answered && entry.answer != Answer::yes) {
        entry.topic = Topic::request;
        entry.answer = Answer::yes;
      }
      if (milestone.stage == Stage::future_resolved) future.answer = Answer::yes;
      if (milestone.stage == Stage::future_cancelled) future.answer = Answer::no;
      if (milestone.stage == Stage::future_lost) future.answer = Answer::unknown;
    }
    const bool has_future =
        entry.topic == Topic::entry && find_subject(story_.catalogue(), Subject::futures) != nullptr;
    add(std::move(entry));
    if (has_future) add(std::move(future));
  }

  /// `later` begins with the action.
  void add_change(std::span<const Milestone> later) {
    StoryOutcome change{.topic = Topic::change, .servers = later.front().action()->groups.front()};
    for (const Milestone& milestone : later) {
      if (milestone.servers != change.servers) continue;
      // Where a stop-sign seals a log, a configuration begins only once that is decided.
      const bool is_final =
          milestone.stage ==
          (facts_.world()->traits().seals_logs ? Stage::configuration_begun : Stage::configuration_committed);
      if (is_final) change.answer = Answer::yes;
      if (milestone.stage == Stage::change_abandoned && change.answer == Answer::open)
        change.answer = Answer::no;
    }
    add(std::move(change));
  }

  void add_requests() {
    const FutureTable& futures = facts_.world()->futures();
    for (uint64_t number = futures.first(); number <= futures.made(); ++number) {
      const FutureRecord& record = futures.at(number);
      if (record.command.client != 0 || record.made_us < start_us_) continue;
      add({.topic = Topic::request,
           .command = std::string(record.command.label()),
           .answer = record.state == FutureState::resolved ? Answer::yes
                     : record.settled_us < 0               ? Answer::open
                                                           : Answer::no});
    }
  }

  void add_outage(bool repeats) {
    const std::span<const DecidingSpan> spans = story_.account().availability().spans_until(INT64_MAX);
    const bool is_over = !repeats && spans.back().leader != 0;
    add({.topic = Topic::outage,
         .answer = is_over ? Answer::yes : Answer::open,
         .value = is_over ? (summarize_gaps(spans, facts_.now_us()).total_us + 500) / 1000 * 1000 : 0});
  }

  const Story& story_;
  const Milestones& milestones_;
  const ClusterFacts& facts_;
  ClusterStanding standing_;
  TimeUs start_us_ = 0;  ///< Earlier proposals have only set the stage.
  Outcomes outcomes_;
};

}  // namespace

Outcomes outcomes_of(const Story& story) {
  PAXO_ASSERT(story.is_complete() && story.run().simulation() != nullptr);
  return OutcomeFinder(story).find();
}

const StoryOutcome* find_outcome(const Outcomes& outcomes, const StoryOutcome& wanted) {
  const auto found = std::find_if(outcomes.begin(), outcomes.end(),
                                  [&](const StoryOutcome& one) { return one.is_about_same(wanted); });
  return found != outcomes.end() ? &*found : nullptr;
}

std::string outcome_subject(const StoryOutcome& outcome, const Phrases& phrases) {
  const std::string again = outcome.ordinal == 0 ? "" : concat(" (number ", outcome.ordinal + 1, ")");
  switch (outcome.topic) {
    case StoryOutcome::Topic::safety:
      return "Safety";
    case StoryOutcome::Topic::entry:
    case StoryOutcome::Topic::request:
      return outcome.command + again;
    case StoryOutcome::Topic::future:
      return concat(phrases.list(outcome.servers), "'s future for ", outcome.command, again);
    case StoryOutcome::Topic::change:
      return concat("The change to ", phrases.list(outcome.servers), again);
    case StoryOutcome::Topic::leader:
      return concat("The ", phrases.words.leader, " at rest");
    case StoryOutcome::Topic::outage:
      return concat("The time without a working ", phrases.words.leader);
  }
  return {};
}

std::string outcome_text(const StoryOutcome& outcome, const Phrases& phrases) {
  // By topic, and then by answer.
  constexpr const char* kWords[][4] = {{"", "violated", "", ""},
                                       {"", "lost", "undecided", ""},
                                       {"resolved", "cancelled", "pending", "lost in a crash"},
                                       {"answered", "given up", "unanswered", ""},
                                       {"in effect", "abandoned", "unfinished", ""},
                                       {"", "nobody", "always changing", ""},
                                       {"", "", "endless", ""}};
  if (outcome.answer == StoryOutcome::Answer::yes) {
    if (outcome.topic == StoryOutcome::Topic::entry)
      return concat(phrases.words.final, " at index ", outcome.value);
    if (outcome.topic == StoryOutcome::Topic::leader)
      return phrases.name(static_cast<ServerId>(outcome.value));
    if (outcome.topic == StoryOutcome::Topic::outage) return delay_text(outcome.value);
  }
  return kWords[static_cast<size_t>(outcome.topic)][static_cast<size_t>(outcome.answer)];
}

std::vector<std::string> describe_changes(const Outcomes& before, const Outcomes& now,
                                          const Phrases& phrases) {
  std::vector<std::string> sentences;
  for (const StoryOutcome& outcome : now)
    if (const StoryOutcome* earlier = find_outcome(before, outcome);
        earlier != nullptr ? *earlier != outcome : outcome.topic == StoryOutcome::Topic::safety)
      sentences.push_back(
          concat(outcome_subject(outcome, phrases), " is ", outcome_text(outcome, phrases), " now."));
  return sentences;
}

}  // namespace paxoscope
