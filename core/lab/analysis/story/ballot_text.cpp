// The sentences of a story in which ballots choose one value.
#include <algorithm>

#include "analysis/facts/simulated_facts.h"
#include "analysis/facts/stored_values.h"
#include "analysis/story/leaderless_claims.h"
#include "analysis/story/leaderless_text.h"

namespace paxoscope {
namespace {

/// Returns the servers that have learned a value: the one with this identity, or any if that is 0.
ServerSet learners_of(const ClusterFacts& facts, uint64_t identity) {
  ServerSet learners = 0;
  for (const ServerId id : servers_in(facts.servers()))
    if (const std::optional<Command> learned = ballot_facts_of(*facts.world(), id).learned;
        learned && (identity == 0 || learned->identity() == identity))
      learners |= server_bit(id);
  return learners;
}

class BallotWriter {
 public:
  BallotWriter(const StepMoment& moment, const Milestone& milestone)
      : facts_(moment.facts),
        milestone_(milestone),
        detail_(milestone.as<BallotDetail>()),
        values_{.server = milestone.server,
                .other = milestone.other,
                .servers = milestone.servers,
                .epoch = milestone.epoch,
                .count = detail_.needed},
        is_safe_(keeps_safety_rules(moment)) {}

  MilestoneSentences write() {
    using namespace claims;
    switch (milestone_.stage) {
      case Stage::ballot_started:
        start();
        break;
      case Stage::ballot_promised:
        headline(kHavePromised);
        reports(Join::sentence);
        rule("An acceptor reports that in its Promise, and refuses every lower ballot from then on.");
        break;
      case Stage::ballot_refused:
        // A proposer without backoff may leave a ballot in the event that begins its phase 2, so its value is
        // unknown.
        headline(!detail_.is_phase_two ? kRefusesPromise : detail_.value ? kRefusesValue : kRefusesPhaseTwo);
        reason(kPromisedHigher, {.other = milestone_.other, .epoch = detail_.rival});
        if (milestone_.other != milestone_.server)
          said_.reason.add(Join::and_clause, detail_.has_reply ? kTellsProposer : kSendsNoReply, values_);
        break;
      case Stage::ballot_stuck:
        headline(detail_.is_phase_two ? kTooFewAcceptances : kTooFewPromises);
        said_.reason = missing_replies(*facts_.world(), milestone_, detail_.needed,
                                       ballot_facts_of(*facts_.world(), milestone_.server).roles.acceptors);
        if (detail_.is_chosen) reason(kChosenUnnoticed, values_);
        break;
      case Stage::value_picked:
        pick();
        break;
      case Stage::value_chosen:
        headline(kIsChosen);
        reason(kQuorumAccepted, values_);
        if (learners_of(facts_, 0) == 0) reason(kNobodyKnows, values_);
        rule("No higher ballot can propose another value.");
        break;
      case Stage::value_learned:
        headline(detail_.is_chosen ? kHaveLearned : kBelieveChosen);
        if (milestone_.other != 0 || is_safe_)
          reason(milestone_.other != 0 ? kLearnedFrom : kCountedAcceptances, values_);
        break;
      case Stage::proposal_ended:
        answer();
        break;
      default:
        repeat();
    }
    return std::move(said_);
  }

 private:
  void headline(const ClaimKind& kind) { said_.headline.say(kind, values_).about(name_of(detail_.value)); }
  Sentences& reason(const ClaimKind& kind, const ClaimValues& values) {
    return said_.reason.say(kind, values).about(name_of(detail_.value));
  }
  void rule(const char* text) {
    if (is_safe_) said_.reason.quote(claims::kSafetyRule, text);
  }
  static EntryName name_of(const std::optional<Command>& value) {
    return value ? name_of_command(*value) : EntryName();
  }

  void reports(Join join) {
    if (const AcceptedProposal* highest = detail_.highest_report())
      said_.reason.add(join, claims::kHadAccepted, {.other = highest->acceptor, .epoch = highest->ballot})
          .about(name_of(highest->value));
    else
      said_.reason.add(join, claims::kHadAcceptedNothing, values_);
  }

  void start() {
    using namespace claims;
    const bool is_retry = detail_.cause != BallotDetail::Cause::request;
    headline(is_retry ? kTriesAgain : kStartsBallot);
    if (is_retry)
      reason(detail_.cause == BallotDetail::Cause::refusal ? kBallotWasRefused : kBallotTimedOut,
             {.server = milestone_.server, .epoch = detail_.rival});
    else
      reason(detail_.own_value ? kWantsValue : kWantsToRead, values_).about(name_of(detail_.own_value));
    reason(kAsksForPromises, values_);
  }

  void pick() {
    using namespace claims;
    const AcceptedProposal* highest = detail_.highest_report();
    const std::optional<Command>& own = detail_.own_value;
    const bool is_adopted = highest != nullptr && highest->value == detail_.value;
    const bool is_displaced = is_adopted && own && own->label() != detail_.value->label();
    headline(is_displaced ? kMustAdopt : !is_adopted && own == detail_.value ? kProposesOwn : kProposes);
    if (is_displaced) said_.headline.naming(own->label());
    reason(kHasPromises, values_);
    reports(highest == nullptr || is_adopted ? Join::and_clause : Join::but);
    if (highest == nullptr) return rule("So no lower ballot can choose a value, and any value is safe.");
    if (std::any_of(detail_.reports.begin(), detail_.reports.end(), [&](const AcceptedProposal& report) {
          return report.ballot && report.ballot != highest->ballot;
        }))
      reason(kHighestReport,
             {.server = milestone_.server, .servers = milestone_.servers, .epoch = highest->ballot});
    rule("A proposer cannot tell whether that value is chosen already, so no other value is safe.");
  }

  void answer() {
    using namespace claims;
    const HistoryEvent& answer = detail_.answer;
    const bool has_ended = answer.kind != HistoryEventKind::unknown, reads = is_read(answer.command);
    const bool has_won = answer.kind == HistoryEventKind::ok || detail_.value == answer.command;
    if (reads || !has_ended)
      said_.headline = answer_to_read(answer);
    else
      said_.headline.say(has_won ? kTellsSuccess : kTellsDefeat, values_).about(name_of(answer.command));
    if (!has_ended) return;
    reason(!detail_.value      ? kFoundNoValue
           : detail_.is_chosen ? kHaveLearned
                               : kBelieveChosen,
           {.server = milestone_.server, .servers = server_bit(milestone_.server)});
    if (!reads && !has_won) rule("Only one value is ever chosen.");
  }

  void repeat() {
    using namespace claims;
    const bool is_duel = count_of(detail_.preempted) > 1;
    said_.headline.say(is_duel ? kDuel : kBallotsFail,
                       {.servers = is_duel ? detail_.preempted : milestone_.servers});
    if (is_duel)
      rule(
          "A higher Prepare makes the acceptors refuse the other ballot. That costs progress, but never "
          "safety.");
    said_.reason.quote(kModelRule, "The story leaves out the ballots that choose nothing.");
  }

  const ClusterFacts& facts_;
  const Milestone& milestone_;
  const BallotDetail& detail_;
  ClaimValues values_;
  bool is_safe_;
  MilestoneSentences said_;
};

/// Returns the first value that was chosen, if any was.
std::optional<Command> first_chosen_value(const Story& story) {
  for (const StoryStep& step : story.steps())
    if (const Milestone* chosen = step.find(Stage::value_chosen)) return chosen->as<BallotDetail>().value;
  // The scenario's initial state may have one.
  const RunState start = story.run().simulation()->state_at(0);
  if (start.chosen.length() == 0) return std::nullopt;
  return ballot_facts_of(start.world, first_of(start.chosen.at(1).by)).value;
}

}  // namespace

MilestoneSentences ballot_sentences(const StepMoment& moment, const Milestone& milestone) {
  return BallotWriter(moment, milestone).write();
}

Sentences describe_ballots_at_rest(const StepMoment& moment, const Milestone& rest) {
  using namespace claims;
  const ClusterFacts& facts = moment.facts;
  const World& world = *facts.world();
  Sentences said;
  if (const std::optional<Command> chosen = first_chosen_value(moment.story)) {
    const EntryName value = name_of_command(*chosen);
    const ServerSet informed = learners_of(facts, chosen->identity()), any = learners_of(facts, 0),
                    unaware = world.config().roles.learners & facts.servers() & ~any;
    said.say(kIsChosen).about(value);
    if (informed != 0) said.add(Join::and_clause, kKnowChosen, {.servers = informed}).about(value);
    if (any == 0)
      said.add(Join::but, kNobodyKnows);
    else if (unaware != 0)
      said.say(kHaveNotLearned, {.servers = unaware});
    if (const ServerId misled = first_of(any & ~informed)) {
      const Command other = *ballot_facts_of(world, misled).learned;
      said.add(Join::but_sentence, kBelieveChosen, {.servers = learners_of(facts, other.identity())})
          .about(name_of_command(other));
    }
  } else {
    said.say(kNothingChosen);
    ServerSet named = 0;
    for (const ServerId id : servers_in(facts.servers())) {
      const BallotFacts server = ballot_facts_of(world, id);
      if (!server.accepted || contains(named, id)) continue;
      ServerSet holders = 0;
      for (const ServerId other : servers_in(facts.servers()))
        if (const BallotFacts peer = ballot_facts_of(world, other);
            peer.accepted && peer.value == server.value)
          holders |= server_bit(other);
      said.add(named == 0 ? Join::although : Join::and_clause, kOnlyAccepted, {.servers = holders})
          .about(name_of_command(server.value));
      named |= holders;
    }
    if (named != 0 && keeps_safety_rules(moment))
      said.quote(kSafetyRule, "A value is chosen only once a quorum has accepted it in the same ballot.");
  }
  if (rest.servers != 0) said.say(kBallotsFail, {.servers = rest.servers});
  return said;
}

}  // namespace paxoscope
