#include "analysis/story/story_step.h"

#include <algorithm>

#include "base/assert.h"

namespace paxoscope {
namespace {

constexpr uint8_t subject_bit(Subject subject) {
  return static_cast<uint8_t>(1U << static_cast<uint8_t>(subject));
}

struct StageInfo {
  StageText text;  ///< Without a headline, the stage exists only if the protocol words it.
  StepKind kind = StepKind::progress;
  Subject subject = Subject::count;  ///< The view that shows it best; `count` for none.
  bool is_told_aside = false;
  uint8_t also_in = 0;  ///< Further subjects, besides those in which the protocol lists it.
};

/// In the order in which the stages lead a step. step_reasons.cpp writes the reasons that are missing here.
std::span<const StageInfo> stage_table() {
  using enum Stage;
  constexpr StepKind kProgress = StepKind::progress, kObstacle = StepKind::obstacle,
                     kEnding = StepKind::ending;
  constexpr Subject kElection = Subject::election, kLeaderChange = Subject::leader_change,
                    kLogs = Subject::logs, kFutures = Subject::futures, kMembers = Subject::reconfiguration;
  constexpr uint8_t kInLeaderChange = subject_bit(kLeaderChange);
  static constexpr StageInfo kStages[] = {
      {{violation, "Violation", "{event}"}, kEnding},
      {{action, "", "{event}"}, StepKind::action},
      {{leaders_repeat, "The {leader} keeps changing", "{s} takes over, and the {leader} keeps changing.",
        "The story leaves out the next such changes, in which {set} {takes|take} over."},
       kObstacle,
       kLeaderChange},
      {{leader_established}, kProgress, kLeaderChange, true},
      {{configuration_committed}, kEnding, kMembers, true},
      {{configuration_begun}, kProgress, kMembers, true},
      {{change_appended}, kProgress, kMembers, true},
      {{change_chosen}, kProgress, kMembers},
      {{learners_added}, kProgress, kMembers, true},
      {{joined}, kEnding, kMembers, true},
      {{fetch_started}, kProgress, kMembers, true},
      {{future_cancelled, "{e} is cancelled", "{s} cancels {e}."}, kEnding, kFutures, true},
      {{future_retried, "{s} retries {e}",
        "{s} cancels its attempt to get {e} {final}, and proposes it again."},
       kEnding,
       kFutures,
       true},
      {{entry_overwritten, "{e} is {lost}", "{e} is {lost} at {set}."},
       kEnding,
       kLogs,
       true,
       kInLeaderChange},
      {{future_overwritten}, kProgress, kFutures},
      {{first_decision}, kProgress, kLeaderChange},
      {{decided}, kEnding, kLogs, true},
      {{client_served, "A client is served", "{s} {decide}s {e}, a client's command.",
        "The story leaves out the clients' later commands."},
       kProgress,
       kLogs},
      {{entry_displaced, "{e} loses its index", "{e} has lost index {i} to another entry."},
       kEnding,
       kLogs,
       true,
       kInLeaderChange},
      {{chosen}, kProgress, kLogs},
      {{appended}, kProgress, kLogs, true},
      {{read_answered, "{s} answers {e}", "{s} answers the read {e}."}, kEnding, kLogs, true},
      {{client_timed_out, "Client {k} times out", "Client {k} times out."}, kObstacle, kLogs, true},
      {{client_answered, "Client {k} stops waiting", "Client {k} stops waiting."}, kEnding, kLogs, true},
      {{future_resolved}, kEnding, kFutures, true},
      {{rival_campaigns}, kProgress, kElection, true},
      {{campaign}, kProgress, kElection, true},
      {{polled}, kProgress, kElection, true},
      {{stepped_down, "{s} {yields}", "{s} {yields}.", "{event} {why}"},
       kEnding,
       kLeaderChange,
       true,
       subject_bit(kElection)},
      {{majority_joined}, kProgress, kLeaderChange},
      {{support_refused}, kObstacle, kLeaderChange, true},
      {{elections_repeat, "More {election}s fail", "Another {election} fails.",
        "{set} {keeps|keep} trying. The story leaves out the {election}s that fail in the same way."},
       kObstacle,
       kElection,
       false,
       kInLeaderChange},
      {{campaign_failed, "{s} gets too little support", "{s} does not get enough support for {epoch} {b}."},
       kObstacle,
       kElection,
       true,
       kInLeaderChange},
      {{leader_missed, "{set} {misses|miss} {o}",
        "{set} {has|have} had no heartbeat reply from the leader, {o}, in this round."},
       kProgress,
       kElection},
      {{leader_disconnected, "{s} hears that {o} has no quorum",
        "{s} hears from {o} that {o} has lost its quorum.",
        "{o} still answers, but its heartbeat reply says that it is not quorum-connected. So its ballot, "
        "{b}, no "
        "longer counts in {s}'s election."},
       kProgress,
       kElection,
       true},
      {{ballots_raised}, kProgress, kElection, true},
      {{quorum_lost, "{set} {hears|hear} no quorum",
        "In {its|their} last heartbeat round, {set} heard too few servers."},
       kObstacle,
       kElection,
       true},
      {{caught_up, "{set} {catches|catch} up", "{set} {has|have} caught up with {o}."},
       kEnding,
       kLogs,
       true,
       kInLeaderChange},
      {{followers_synchronized}, kProgress, kLeaderChange},
      {{leader_announced}, kProgress, kLeaderChange},
      {{proposed}, kProgress, kLogs},
      {{entry_stuck, "{e} cannot be {chosen}", "{e} cannot be {chosen} for now: only {set} {has|have} it."},
       kObstacle,
       kLogs,
       true},
      {{entry_kept, "{e} survives", "{s}'s log has {e}, so it survives this {leader} change."},
       kProgress,
       kLeaderChange,
       true},
      {{entry_left_out, "{s} lacks {e}", "{s}'s log lacks {e}, which only {set} {has|have}."},
       kObstacle,
       kLeaderChange,
       true},
      {{shadow_cleaned}, kProgress, kFutures},
      {{decided_everywhere}, kProgress, kLogs},
      {{mark_replicated}, kProgress, kFutures},
      {{future_lost, "{e} has no answer", "{s} will never say what became of {e}."}, kEnding, kFutures, true},
      {{change_unheard, "{set} {is|are} not told", "{set} {has|have} not heard of configuration {c}.",
        "No server that knows of it can reach {it|them}, so {it|they} cannot take part in it or leave it."},
       kObstacle,
       kMembers,
       true},
      {{change_abandoned, "The change is abandoned", "The membership change to {set} is abandoned.",
        "It existed only in the memory of {s}, which no longer leads."},
       kEnding,
       kMembers,
       true},
      {{change_learned, "{set} {hears|hear} of the change",
        "{set} {has|have} heard of the membership change.", "The news has reached {s} through {o}."},
       kProgress,
       kMembers,
       true},
      {{partition_bridged, "{set} {reaches|reach} every side",
        "{set} {is|are} new, so the partition does not cut {its|their} links: {it reaches|they reach} every "
        "side."},
       kProgress,
       kMembers,
       true},
      // leaderless_text.h words these, which have only a label here.
      {{ballots_repeat, "More ballots fail", "{event}"}, kObstacle, kLogs, true},
      {{ballot_started, "{s} starts {b}", "{event}"}, kProgress, kLogs, true},
      {{ballot_promised, "A quorum promises {b}", "{event}"}, kProgress, kLogs},
      {{value_picked, "Phase 2 of {b}", "{event}"}, kProgress, kLogs, true},
      {{ballot_refused, "{o} refuses {b}", "{event}"}, kObstacle, kLogs, true},
      {{value_chosen, "A value is chosen", "{event}"}, kProgress, kLogs, true},
      {{value_learned, "{set} {learns|learn} it", "{event}"}, kEnding, kLogs, true},
      {{proposal_ended, "{s} answers", "{event}"}, kEnding, kLogs, true},
      {{ballot_stuck, "{b} is stuck", "{event}"}, kObstacle, kLogs, true},
      {{operation_ended, "{s} answers", "{event}"}, kEnding, kLogs, true},
      {{operation_unanswered, "No answer comes", "{event}"}, kObstacle, kLogs, true},
      {{query_started, "{s} queries", "{event}"}, kProgress, kLogs, true},
      {{store_started, "{s} begins phase 2", "{event}"}, kProgress, kLogs, true},
      {{value_stored, "A quorum has {b}", "{event}"}, kProgress, kLogs, true},
      {{operation_stuck, "{s} has no quorum", "{event}"}, kObstacle, kLogs, true},
      {{late_arrival, "A late {m} arrives", "{o}'s late {m} reaches {s}.", "{event} {why}"},
       kProgress,
       Subject::count,
       true},
      {{remark, "", "{event}"}, StepKind::action},
      {{rest, "At rest", "{event}"}, StepKind::rest},
  };
  static_assert(std::size(kStages) == static_cast<size_t>(rest) + 1);
  return kStages;
}

const StageInfo& info_of(Stage stage) {
  return stage_table()[rank_of(stage)];
}

const StageText* listed_stage(const SubjectInfo* subject, Stage stage) {
  if (subject == nullptr) return nullptr;
  for (const StageText& text : subject->stages)
    if (text.stage == stage) return &text;
  return nullptr;
}

/// Returns whether the action is only the trigger of a protocol's step, which says more than it does.
bool is_trigger(const Milestone& milestone) {
  if (milestone.action() == nullptr) return false;
  const ActionKind kind = milestone.action()->kind;
  return kind == ActionKind::propose || kind == ActionKind::reconfigure || kind == ActionKind::deliver ||
         kind == ActionKind::fire;
}

}  // namespace

const Milestone* StoryStep::find(Stage stage) const {
  for (const Milestone& milestone : milestones)
    if (milestone.stage == stage) return &milestone;
  return nullptr;
}

const char* step_kind_name(StepKind kind) {
  constexpr const char* kNames[] = {"action", "progress", "obstacle", "ending", "rest"};
  return kNames[static_cast<size_t>(kind)];
}

StepKind kind_of(const StoryStep& step) {
  return info_of(step.milestones.front().stage).kind;
}

size_t rank_of(Stage stage) {
  const std::span<const StageInfo> table = stage_table();
  const auto found = std::find_if(table.begin(), table.end(),
                                  [&](const StageInfo& info) { return info.text.stage == stage; });
  PAXO_ASSERT(found != table.end());
  return static_cast<size_t>(found - table.begin());
}

bool is_told_aside(Stage stage) {
  return info_of(stage).is_told_aside;
}

bool is_worded_by_protocol(Stage stage) {
  return *info_of(stage).text.headline == 0;
}

const SubjectInfo* find_subject(const SubjectCatalogue& catalogue, Subject subject) {
  for (const SubjectInfo& info : catalogue.subjects)
    if (info.subject == subject) return &info;
  return nullptr;
}

const StageText* find_stage(const SubjectCatalogue& catalogue, Stage stage,
                            std::optional<Subject> preferred) {
  const StageInfo& info = info_of(stage);
  for (const Subject subject : {preferred.value_or(info.subject), info.subject})
    if (const StageText* text = listed_stage(find_subject(catalogue, subject), stage)) return text;
  for (const SubjectInfo& subject : catalogue.subjects)
    if (const StageText* text = listed_stage(&subject, stage)) return text;
  return is_worded_by_protocol(stage) ? nullptr : &info.text;
}

std::optional<Subject> subject_of(const SubjectCatalogue& catalogue, const Milestone& milestone) {
  Subject subject = info_of(milestone.stage).subject;
  if (milestone.entry().kind == EntryName::Kind::change && subject != Subject::leader_change)
    subject = Subject::reconfiguration;
  if (milestone.action() != nullptr && milestone.action()->kind == ActionKind::propose)
    subject = Subject::logs;
  if (milestone.action() != nullptr && (milestone.action()->kind == ActionKind::reconfigure ||
                                        milestone.action()->kind == ActionKind::add_spare))
    subject = Subject::reconfiguration;
  if (subject == Subject::count) return std::nullopt;
  if (find_subject(catalogue, subject) != nullptr) return subject;
  return subject == Subject::election ? Subject::leader_change : Subject::logs;
}

bool belongs_to(const SubjectCatalogue& catalogue, const Milestone& milestone, Subject subject) {
  if (milestone.entry().kind == EntryName::Kind::change && subject == Subject::logs) return false;
  // Each configuration elects a leader, but a later leader change is no part of the reconfiguration.
  if (milestone.stage == Stage::leader_established && subject == Subject::reconfiguration)
    return milestone.epoch.configuration > 1 && milestone.epoch.number <= 1;
  return subject_of(catalogue, milestone) == subject ||
         (info_of(milestone.stage).also_in & subject_bit(subject)) != 0 ||
         listed_stage(find_subject(catalogue, subject), milestone.stage) != nullptr;
}

const Milestone& leading_milestone(const SubjectCatalogue& catalogue, const StoryStep& step,
                                   std::optional<Subject> subject) {
  const Milestone& first = step.milestones.front();
  if (first.stage == Stage::violation || (first.stage == Stage::action && !is_trigger(first))) return first;
  const Milestone* leading = nullptr;
  for (const Milestone& milestone : step.milestones) {
    // A missed round is told at the last event before it ends, which has not caused it.
    if (milestone.stage == Stage::action || milestone.stage == Stage::remark ||
        (milestone.stage == Stage::leader_missed && first.stage == Stage::action))
      continue;
    if (subject && belongs_to(catalogue, milestone, *subject) &&
        (info_of(milestone.stage).subject != Subject::futures ||
         find_subject(catalogue, Subject::futures) != nullptr))
      return milestone;
    // Where futures are no subject, what happens to one is an afterthought.
    if (leading == nullptr || (info_of(leading->stage).subject == Subject::futures &&
                               find_subject(catalogue, Subject::futures) == nullptr))
      leading = &milestone;
  }
  return leading != nullptr ? *leading : first;
}

bool concerns(const SubjectCatalogue& catalogue, const StoryStep& step, Subject subject) {
  return std::any_of(step.milestones.begin(), step.milestones.end(), [&](const Milestone& milestone) {
    return info_of(milestone.stage).subject == Subject::count || belongs_to(catalogue, milestone, subject);
  });
}

}  // namespace paxoscope
