#include "analysis/story/step_reasons.h"

#include <algorithm>

#include "analysis/story/claim_kinds.h"
#include "analysis/story/leaderless_text.h"
#include "analysis/story/repair_text.h"
#include "analysis/story/request_text.h"
#include "analysis/story/standing_text.h"
#include "view/named_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Returns the consequence of an action that can cost a leader its quorum, or null for any other.
const char* rule_of_fault(ActionKind kind) {
  switch (kind) {
    case ActionKind::cut:
    case ActionKind::isolate:
    case ActionKind::partition:
    case ActionKind::only:
      return "Messages on a cut link are lost, and the servers are not told.";
    case ActionKind::crash:
    case ActionKind::wipe:
    case ActionKind::pause:
      return "";
    default:
      return nullptr;
  }
}

/// Writes the sentences about one milestone that depend on how the cluster stands.
class ReasonWriter {
 public:
  ReasonWriter(const StepMoment& moment, const Milestone& milestone)
      : moment_(moment), facts_(moment.facts), world_(moment.facts.world()), milestone_(milestone) {}

  Sentences headline() {
    using namespace claims;
    if (milestone_.find<RequestDetail>() != nullptr) return request_headline(milestone_);
    if (const ClaimKind* fault = plural_fault(milestone_)) say(*fault);
    if (milestone_.stage == Stage::campaign_failed && milestone_.as<DefeatDetail>().is_poll)
      say(kTooFewPreVotes);
    if (milestone_.stage == Stage::caught_up && holders_of_leftovers() != 0) say(kFollowNow);
    if (milestone_.stage == Stage::entry_overwritten && has_other_copy())
      say(milestone_.as<LossDetail>().is_replaced ? kCopyOverwritten : kCopyDeleted);
    return std::move(said_);
  }

  std::optional<Sentences> reason() {
    if (milestone_.find<RequestDetail>() != nullptr) return request_reason(facts_, milestone_);
    switch (milestone_.stage) {
      case Stage::action:
        if (!action()) return std::nullopt;
        return std::move(said_);
      case Stage::future_cancelled:
      case Stage::future_retried:
        if (!cancellation()) return std::nullopt;
        return std::move(said_);
      case Stage::leader_missed:
        leader_missed();
        break;
      case Stage::quorum_lost:
        quorum_lost();
        break;
      case Stage::campaign_failed:
        *moment_.story.catalogue().request_type == 0 ? view_change_failed() : campaign_failed();
        break;
      case Stage::majority_joined:
        if (!facts_.server(milestone_.server).is_running) say(claims::kCannotTakeOver, Join::but_sentence);
        break;
      case Stage::caught_up:
        caught_up();
        break;
      case Stage::decided:
        // The stage's reason speaks of the leader, but one with a slow disk decides after its followers.
        if (world_ != nullptr && moment_.story.catalogue().log_order != LogOrder::per_index &&
            !facts_.server(milestone_.server).facts.leads)
          said_.quote(claims::kReport, first_sentence_of(moment_.event.reasons));
        break;
      case Stage::future_lost:
        future_lost();
        break;
      case Stage::stepped_down:
        stepped_down();
        break;
      case Stage::rival_campaigns:
        rival_campaigns();
        break;
      case Stage::entry_stuck:
        entry_stuck();
        break;
      case Stage::entry_overwritten:
      case Stage::entry_displaced:
        entry_lost();
        break;
      default:
        break;
    }
    if (said_.empty()) return std::nullopt;
    return std::move(said_);
  }

  Sentences addition() {
    const Stage stage = milestone_.stage;
    if (stage == Stage::campaign) uncounted_ballot();
    if (stage == Stage::configuration_committed) removed_servers();
    if (stage == Stage::appended && milestone_.other != 0)
      said_.say(claims::kWaitedForLeader, {milestone_.other, milestone_.server}).about(milestone_.entry());
    if (stage == Stage::proposed && world_ != nullptr) obstacle_of_proposal();
    return std::move(said_);
  }

 private:
  /// Adds a claim that has the milestone's own values, or else other `servers`.
  Sentences& say(const ClaimKind& kind, Join join = Join::sentence, std::optional<ServerSet> servers = {}) {
    const Milestone& one = milestone_;
    return said_
        .add(join, kind, {one.server, one.other, servers.value_or(one.servers), 0, one.epoch, one.index()})
        .about(one.entry());
  }
  void say_of(ServerSet servers, const ClaimKind& kind, Join join = Join::sentence) {
    if (servers != 0) say(kind, join, servers);
  }
  void add_quorum(ServerId id, QuorumUse use, Join join = Join::and_clause) {
    said_.add(quorum_size(facts_, id, use), join);
  }

  void obstacle_of_proposal() {
    const ServerId leader = facts_.server(milestone_.server).aims.follows.owner;
    if (leader == 0 || leader == milestone_.server) return;
    ServerSet unreached = server_bit(leader);
    said_.add(why_unreached(*world_, milestone_.server, unreached), Join::but_sentence);
    if (unreached != 0 && !facts_.server(leader).facts.leads)
      said_.add(Join::but_sentence, claims::kDoesNotLead, {leader});
  }

  /// Returns the index of the first undecided entry of server `id` that the leader's log lacks, or 0.
  [[nodiscard]] LogIndex first_leftover(ServerId id) const {
    const ServerId leader = milestone_.other;
    const ServerFacts server = facts_.server(id);
    const LogIndex known =
        world_ != nullptr ? facts_.server(leader).disk.gone : facts_.server(leader).disk.length;
    for (LogIndex index = std::max(server.facts.decided, known) + 1; index <= server.disk.length; ++index)
      if (const uint64_t own = facts_.identity(id, index); own != 0 && own != facts_.identity(leader, index))
        return index;
    return 0;
  }

  [[nodiscard]] ServerSet holders_of_leftovers() const {
    ServerSet holders = 0;
    for (const ServerId id : servers_in(milestone_.servers))
      if (first_leftover(id) != 0) holders |= server_bit(id);
    return holders;
  }

  void caught_up() {
    using namespace claims;
    const auto& repair = milestone_.as<RepairDetail>();
    const bool is_back = repair.occasion == RepairDetail::Occasion::comeback;
    if (is_back && repair.missed > 0)
      said_.say(kHadMissed, {.server = milestone_.server, .other = milestone_.other, .count = repair.missed});
    said_.add(describe_repair(milestone_));
    say(kFollowsInEpoch);
    if (repair.index > 0) say(kKnowsDecided, Join::and_clause);
    if (is_back && repair.missed == 0 && repair.index > 0) say(kLogWasComplete);
    if (const Epoch promised = facts_.server(milestone_.server).facts.promised;
        promised && supersedes(milestone_.epoch, promised))
      said_.say(kKeepsPromise, {.server = milestone_.server, .epoch = promised});
    const ServerId holder = first_of(holders_of_leftovers());
    if (holder == 0) return;
    const LogIndex index = first_leftover(holder);
    const ServerSet holders = facts_.holders(index, facts_.identity(holder, index)) & milestone_.servers;
    said_
        .add(Join::but_sentence, kKeepLeftover,
             {.other = milestone_.other, .servers = holders, .index = index})
        .about(facts_.entry(holder, index));
  }

  void rival_campaigns() {
    Sentences terms;
    bool differ = false;
    size_t position = 0;
    for (const ServerId id : servers_in(milestone_.servers)) {
      const uint64_t own = facts_.server(id).facts.promised.number;
      differ = differ || own != milestone_.epoch.number;
      terms.add(list_join(position++, count_of(milestone_.servers), Join::colon), claims::kStandsFor,
                {.server = id, .count = own});
    }
    if (!milestone_.epoch.is_term || !differ) return;
    say(claims::kDifferentEpochs)
        .add(terms)
        .quote(claims::kRule, "A candidate gives up when it hears of a higher one.");
  }

  /// A server elects from the replies of its last round, but the table beside the step shows the ballots of
  /// now.
  void uncounted_ballot() {
    if (!facts_.describe(milestone_.server).election) return;
    // A Prepare can get a promise from a server that has not elected its sender.
    const ServerFacts before = moment_.story.run().facts_at(milestone_.event - 1)->server(milestone_.server);
    if (const Epoch& promised = before.facts.promised;
        milestone_.epoch.owner == before.id && promised.owner != before.id &&
        promised.configuration == milestone_.epoch.configuration && before.aims.follows &&
        promised > before.aims.follows)
      said_.say(claims::kOutbidsPromise, {.server = before.id, .epoch = promised});
    Epoch highest = milestone_.epoch;
    for (const ServerId id : servers_in(facts_.servers()))
      if (const Epoch own = facts_.server(id).aims.stands; own.configuration == highest.configuration)
        highest = std::max(highest, own);
    if (highest != milestone_.epoch)
      said_.say(claims::kHasHigherBallot,
                {.server = milestone_.epoch.owner, .other = highest.owner, .epoch = highest});
  }

  void removed_servers() {
    const std::vector<Configuration> known = facts_.configurations(milestone_.server);
    if (known.size() < 2) return;
    const Configuration &previous = known[known.size() - 2], &newest = known.back();
    const ServerSet removed = (previous.members | previous.outgoing) & ~newest.members & ~newest.learners;
    say_of(removed, claims::kRemoved);
    say_of(removed, claims::kCanBeShutDown, Join::and_clause);
  }

  /// The event may be about something else, such as a heartbeat, so only the server's own report is a reason.
  /// Returns false for a protocol with futures, which explains them itself.
  bool cancellation() {
    if (world_ == nullptr || find_subject(moment_.story.catalogue(), Subject::futures) != nullptr)
      return false;
    std::string cause = milestone_.as<FutureDetail>().cause;
    if (cause.empty()) return true;
    if (const size_t at = cause.find("{0}"); at != std::string::npos)
      cause.replace(at, 3, ballot_name(moment_.phrases.names, milestone_.epoch));
    say(claims::kCancelledBecause).naming(cause);
    say(claims::kAttemptIsVoid);
    return true;
  }

  [[nodiscard]] bool is_replaced_by_retry() const {
    const uint64_t request = milestone_.entry().request;
    return request != 0 && facts_.entry(milestone_.server, milestone_.index()).request == request;
  }

  /// Returns whether the story tells of the lost request at another index, or a log has it there now.
  [[nodiscard]] bool has_other_copy() const {
    const uint64_t request = milestone_.entry().request;
    if (request == 0 || is_replaced_by_retry()) return request != 0;
    for (const StoryStep& step : moment_.story.steps())
      for (const Milestone& other : step.milestones)
        if (other.entry().request == request && other.index() != milestone_.index() &&
            (other.stage == Stage::appended || other.stage == Stage::first_decision ||
             other.stage == Stage::client_served))
          return true;
    for (const ServerId id : servers_in(facts_.servers()))
      for (LogIndex index = milestone_.index() + 1; index <= facts_.server(id).disk.length; ++index)
        if (facts_.entry(id, index).request == request) return true;
    return false;
  }

  void future_lost() {
    constexpr LogIndex kMaxSearched = 256;
    say(facts_.server(milestone_.server).is_running ? claims::kStopsWaiting : claims::kProposerCrashed);
    for (const ServerId id : servers_in(facts_.servers())) {
      const DiskFacts disk = facts_.server(id).disk;
      if (world_ == nullptr || disk.gone != 0 || disk.length > kMaxSearched) return;
      for (LogIndex index = 1; index <= disk.length; ++index)
        if (facts_.entry(id, index).identity == milestone_.entry().identity) return;
    }
    say(claims::kInNoLog);
  }

  /// Returns false if the event's own report says it all.
  bool action() {
    using namespace claims;
    const Action* acted = milestone_.action();
    const char* rule = acted != nullptr ? rule_of_fault(acted->kind) : nullptr;
    const bool is_plural = plural_fault(milestone_) != nullptr;
    if (acted == nullptr || (rule == nullptr && !is_plural)) return false;
    if (acted->kind == ActionKind::add_spare)
      said_.quote(kModelRule, "A spare is no member until a reconfiguration names it.");
    if (acted->kind == ActionKind::restart) say(world_->traits().keeps_disks ? kKeepDisks : kLoseState);
    if (rule == nullptr) return true;
    if (*rule == 0 && !is_plural) said_.quote(kReport, first_sentence_of(moment_.event.reasons));
    said_
        .add(moment_.story.catalogue().has_leader()
                 ? describe_fault(facts_, milestone_.other, *rule == 0 ? milestone_.servers : 0)
                 : describe_reach(moment_, true))
        .quote(kModelRule, rule);
    return true;
  }

  void leader_missed() {
    if (world_ != nullptr) {
      const bool is_up = world_->host(milestone_.other)->status == ServerStatus::up;
      ServerSet unreached = is_up ? milestone_.servers : server_bit(milestone_.other);
      said_ = why_unreached(*world_, milestone_.other, unreached);
    }
    said_.quote(claims::kRule, "In each round, every server asks the others for their ballots.");
    say(claims::kRoundEnds);
  }

  void quorum_lost() {
    using namespace claims;
    const ServerFacts server = facts_.server(milestone_.server);
    const ServerSet others = server.disk.members & ~server_bit(server.id),
                    heard = others & ~server.aims.suspects;
    ServerSet departed = 0;
    for (const ServerId id : servers_in(others & server.aims.suspects))
      if (facts_.newest_configuration(id).id > facts_.newest_configuration(server.id).id)
        departed |= server_bit(id);
    say(heard == 0 ? kHeardNobody : kHeardOnly, Join::sentence, heard);
    add_quorum(server.id, QuorumUse::electing);
    if (departed != 0)
      say_of(departed, kLeftConfiguration);
    else if (world_ != nullptr &&
             facts_.quorum_among(server.id, QuorumUse::electing,
                                 Connectivity(*world_, Flapping::as_now).peers_of(server.id)) != 0)
      say(kLinksReachQuorum);
    else
      said_.quote(kRule, "A server that is not quorum-connected can neither elect nor be elected.");
  }

  /// The members lead in turn, so those that want the change need not include its leader.
  void view_change_failed() {
    using namespace claims;
    const ServerId candidate = milestone_.server, starter = milestone_.other;
    ServerSet joined = 0, recovering = 0;
    for (const ServerId id : servers_in(facts_.servers())) {
      const Facts own = facts_.server(id).facts;
      if (own.promised == milestone_.epoch) joined |= server_bit(id);
      if (own.standing == Standing::joining) recovering |= server_bit(id);
    }
    ServerSet missing = facts_.newest_configuration(starter).members & ~joined;
    const bool are_enough = facts_.quorum_among(starter, QuorumUse::electing, joined) != 0;
    say(are_enough ? kMoved : kOnlyMoved, Join::sentence, joined);
    if (are_enough) {
      say(kLacksLogs, Join::but, joined);
      const bool is_up = world_->host(candidate)->status == ServerStatus::up;
      missing = is_up ? joined & ~milestone_.servers : server_bit(candidate);
    } else {
      add_quorum(starter, QuorumUse::electing);
    }
    said_.add(why_unreached(*world_, are_enough ? candidate : starter, missing));
    say_of(missing & recovering, kRecovering);
  }

  void campaign_failed() {
    using namespace claims;
    const auto& defeat = milestone_.as<DefeatDetail>();
    const Configuration known = facts_.newest_configuration(milestone_.other);
    ServerSet missing = (known.members | known.outgoing) & ~milestone_.servers & ~defeat.opponents;
    say(defeat.is_poll ? kOwnPreVote : kOwnSupport);
    say_of(milestone_.servers & ~server_bit(milestone_.server), kSupportOf, Join::and_item);
    add_quorum(milestone_.other, QuorumUse::electing);
    ServerSet unheard = 0;
    for (const ServerId id : servers_in(defeat.is_poll ? 0 : missing & ~server_bit(milestone_.server)))
      if (facts_.server(id).facts.promised == milestone_.epoch) unheard |= server_bit(id);
    say_of(unheard, kSupportMissing);
    say_of(defeat.opponents, kRefused);
    said_.add(why_unreached(*world_, milestone_.server, missing));
    say_of(missing & ~unheard, kNoAnswer);
  }

  void stepped_down() {
    const ServerFacts server = facts_.server(milestone_.server);
    const Epoch higher = std::max(server.facts.promised, server.aims.follows);
    // A Multi-Paxos leader can promise a higher ballot long before it steps down.
    const Epoch known = moment_.story.run().facts_at(milestone_.event - 1)->server(server.id).facts.promised;
    if (supersedes(known, milestone_.epoch) && milestone_.as<StepDownDetail>().has_led) {
      say(claims::kLedInEpoch)
          .add(Join::but, claims::kHadJoinedHigher, {.server = server.id, .epoch = known});
      return;
    }
    // Unless it elects by ballots, a server whom nobody has told has raised the epoch itself.
    const bool is_own = world_ != nullptr && milestone_.other == 0 && !world_->traits().has_ballot_election;
    if (!supersedes(higher, known) || is_own) return;
    say(claims::kWasInEpoch)
        .add(Join::and_clause, claims::kLearnsOfEpoch, {.server = server.id, .epoch = higher});
    if (milestone_.other != 0) say(claims::kToldBy, Join::comma);
  }

  void entry_stuck() {
    const Configuration known = facts_.newest_configuration(milestone_.server);
    const ServerSet voters = known.members | known.outgoing;
    ServerSet missing = voters & ~milestone_.servers;
    for (const ServerId id : servers_in(milestone_.servers))
      if (world_->host(id)->disk.state() == DiskState::full) missing |= server_bit(id);
    add_quorum(milestone_.server, QuorumUse::accepting, Join::sentence);
    say_of(milestone_.servers & ~voters, claims::kNotVoters);
    said_.add(why_unreached(*world_, milestone_.server, missing));
    ServerSet ahead = 0;
    for (const ServerId id : servers_in(missing))
      if (supersedes(facts_.server(id).facts.promised, milestone_.epoch)) ahead |= server_bit(id);
    say_of(ahead, claims::kInHigherEpoch);
  }

  void entry_lost() {
    using namespace claims;
    const auto& loss = milestone_.as<LossDetail>();
    const ServerId id = milestone_.server, owner = facts_.server(id).facts.promised.owner;
    // An old leader can append at an index that is long decided, while the others have no leader.
    const bool lacks_leader = milestone_.stage == Stage::entry_displaced &&
                              (owner == 0 || !facts_.server(owner).facts.leads) && world_ != nullptr;
    const ClaimValues at_leader{.server = owner != 0 && !lacks_leader ? owner : id, .index = loss.index};
    if (world_ != nullptr && !loss.is_replaced && loss.name.request != 0 &&
        facts_.server(at_leader.server).facts.leads &&
        facts_.entry(at_leader.server, loss.index) == loss.name) {
      said_.say(kAppendedAgain, at_leader).about(loss.name);
      return;
    }
    said_.say(lacks_leader ? kServersLog : at_leader.server == id ? kNewLeadersLog : kLeadersLog, at_leader);
    if (is_replaced_by_retry())
      said_.add(Join::space, kHasRetryInstead, at_leader).about(facts_.entry(id, loss.index));
    else if (facts_.identity(id, loss.index) != 0)
      said_.add(Join::space, kHasInstead, at_leader)
          .about(facts_.entry(id, loss.index), loss.has_successor ? "later " : "");
    else
      said_.add(Join::space, kLacksIt, at_leader).about(loss.name);
    const bool is_copy = has_other_copy();
    say(is_copy ? kCopyNeverDecided : kNeverDecided).about(loss.name, loss.has_successor ? "earlier " : "");
    if (!is_replaced_by_retry()) remaining_holders(is_copy);
    if (loss.count > 1) said_.say(kLaterLosses, {.server = id, .index = loss.index, .count = loss.count - 1});
  }

  void remaining_holders(bool is_copy) {
    using namespace claims;
    const auto& loss = milestone_.as<LossDetail>();
    ServerSet holders = 0;
    for (const ServerId other : servers_in(facts_.servers()))
      if (facts_.entry(other, loss.index) == loss.name) holders |= server_bit(other);
    say(holders == 0 ? kInNoLogThere : is_copy ? kOnlyHoldersThere : kOnlyHolders, Join::sentence, holders);
  }

  const StepMoment& moment_;
  const ClusterFacts& facts_;
  const World* world_;
  const Milestone& milestone_;
  Sentences said_;
};

}  // namespace

Sentences particular_headline(const StepMoment& moment, const Milestone& milestone) {
  if (milestone.find<BallotDetail>() != nullptr) return ballot_sentences(moment, milestone).headline;
  if (milestone.find<OperationDetail>() != nullptr) return operation_sentences(moment, milestone).headline;
  return ReasonWriter(moment, milestone).headline();
}

std::optional<Sentences> particular_reason(const StepMoment& moment, const Milestone& milestone) {
  if (milestone.find<BallotDetail>() != nullptr) return ballot_sentences(moment, milestone).reason;
  if (milestone.find<OperationDetail>() != nullptr) return operation_sentences(moment, milestone).reason;
  return ReasonWriter(moment, milestone).reason();
}

Sentences reason_addition(const StepMoment& moment, const Milestone& milestone) {
  return ReasonWriter(moment, milestone).addition();
}

const ClaimKind* plural_fault(const Milestone& milestone) {
  if (milestone.action() == nullptr || count_of(milestone.servers) < 2) return nullptr;
  switch (milestone.action()->kind) {
    case ActionKind::crash:
      return &claims::kCrash;
    case ActionKind::restart:
      return &claims::kRestart;
    case ActionKind::pause:
      return &claims::kPause;
    case ActionKind::resume:
      return &claims::kResume;
    case ActionKind::add_spare:
      return &claims::kSparesStart;
    default:
      return nullptr;
  }
}

}  // namespace paxoscope
