#include "engine/answers/proofs.h"

#include <algorithm>

#include "base/text.h"
#include "engine/answers/campaigns.h"
#include "engine/answers/running_servers.h"
#include "engine/answers/verdict.h"

namespace paxoscope {
namespace {

uint64_t identity_in(const World& world, ServerId id, LogIndex index) {
  return world.host(id)->storage().identity(index);
}

/// Returns the value that a write quorum has accepted in one ballot, if there is one.
std::optional<std::string> value_chosen_in(const World& world, const Holdings& holdings) {
  for (const ServerId id : servers_in(holdings.voters)) {
    const Durable<Command>& disk = world.disk_of(*world.host(id));
    uint32_t count = 0;
    for (const ServerId other : servers_in(holdings.voters))
      count += world.disk_of(*world.host(other)).accepted_in(1) == disk.accepted_in(1);
    if (disk.accepted_in(1) && count >= holdings.quorums.write) return std::string(disk.at(1)->label());
  }
  return std::nullopt;
}

bool is_committed_in(const World& world, const Holdings& holdings, const EntryFate& fate) {
  return std::any_of(holdings.logs.begin(), holdings.logs.end(), [&](const ServerLog& log) {
    return world.host(log.id)->storage().facts().decided >= fate.index &&
           identity_in(world, log.id, fate.index) == fate.entry.identity;
  });
}

bool is_gone_from(const World& world, const Holdings& holdings, const EntryFate& fate) {
  return std::none_of(holdings.logs.begin(), holdings.logs.end(), [&](const ServerLog& log) {
    const World::Host& host = *world.host(log.id);
    return identity_in(world, log.id, fate.index) == fate.entry.identity ||
           world.disk_of(host).identity(fate.index) == fate.entry.identity;
  });
}

bool leads_with(const World& world, const ServerLog& log) {
  const World::Host& host = *world.host(log.id);
  for (LogIndex index = log.base + 1; index <= log.rank.length; ++index)
    if (identity_in(world, log.id, index) != log.at(index).identity) return false;
  return host.server && host.facts.leads;
}

class Prover {
 public:
  Prover(const AnswerClaim& claim, const World& world, const ExamAnswers& answers, bool reboots)
      : claim_(claim), answers_(answers), holdings_(answers.holdings), reboots_(reboots), trial_(world) {}

  /// The servers in `absent` stay down or paused.
  std::optional<Moves> prove(ServerSet absent) {
    TrialRun repaired = trial_;
    repaired.remove_faults();
    for (const std::optional<Action>& move : repaired.moves())
      if ((move->kind != ActionKind::restart && move->kind != ActionKind::resume) ||
          !contains(absent, move->a))
        trial_.act(*move);
    const EntryFate* entry = answers_.entry(claim_.index, claim_.term);
    if (claim_.kind == AnswerKind::entry_committed)
      settle(*entry->kept_by);
    else if (claim_.kind == AnswerKind::entry_lost)
      settle(*entry->lost_by);
    else if (holdings_.rule == RecoveryRule::single_value)
      choose();
    else
      elect(claimed_server(claim_, trial_.world()));
    if (!done() || trial_.moves().empty()) return std::nullopt;
    return trial_.moves();
  }

 private:
  [[nodiscard]] bool done() const { return has_come_true(claim_, answers_, trial_.world()); }
  [[nodiscard]] TrialRun::Goal goal() const {
    return [this] { return done(); };
  }

  /// Restarts the servers, which may otherwise keep following a leader, or propose a lost entry again.
  void prepare(ServerId candidate) {
    if (!reboots_) return;
    while (trial_.complete_writes()) continue;
    for (const ServerId id : servers_in(holdings_.voters | server_bit(candidate))) trial_.reboot(id);
  }

  bool campaign(ServerId candidate, ServerSet quorum) {
    prepare(candidate);
    return win_election(trial_, holdings_, candidate, quorum);
  }

  void elect(ServerId candidate) {
    const Candidacy* candidacy = answers_.candidacy_of(candidate);
    if (holdings_.rule == RecoveryRule::by_votes) {
      const uint64_t term = claim_.term != 0 ? claim_.term : candidacy->earliest.term;
      if (candidacy->is_under_way && term == candidacy->next.term) {
        trial_.exchange(server_bit(candidate), candidacy->next.supporters(), goal());
        return;
      }
      prepare(candidate);
      win_term(trial_, holdings_, candidate, term);
      return;
    }
    const bool keeps_log = claim_.kind == AnswerKind::log_adopted;
    campaign(candidate, keeps_log ? candidacy->next.supporters() : holdings_.voters);
  }

  void play_changes(const Takeover& takeover) {
    // A server that crashes can no longer send, so crashes come last.
    for (const bool crashes : {false, true})
      for (const PendingChange& change : takeover.changes)
        if (change.crashes == crashes) play_change(trial_, holdings_, change);
  }

  void play_repair(const RepairStep& step) {
    if (step.follower == 0) {
      const LogIndex before = length_of(step.leader);
      if (campaign(step.leader, holdings_.voters) && step.appends && length_of(step.leader) == before)
        trial_.propose(step.leader);
      return;
    }
    const LogIndex length = step.length != 0 ? step.length : length_of(step.leader);
    trial_.insist(step.leader, server_bit(step.follower), [&] {
      return identity_in(trial_.world(), step.follower, length) ==
             identity_in(trial_.world(), step.leader, length);
    });
  }

  [[nodiscard]] LogIndex length_of(ServerId id) const { return trial_.world().host(id)->facts.length; }

  /// Lets the takeover's holder lead until the claim's entry is committed or overwritten.
  void settle(const Takeover& takeover) {
    play_changes(takeover);
    for (const RepairStep& step : takeover.repairs) play_repair(step);
    const ServerId leader = takeover.holder;
    const bool carries_on = !reboots_ && takeover.is_direct() && sitting_leader(trial_.world()) == leader;
    if (!carries_on && !campaign(leader, takeover.quorum)) return;
    const bool by_votes = holdings_.rule == RecoveryRule::by_votes;
    // The quorum settles the outcome first, because any other server might depose the leader.
    if (!by_votes && !carries_on && replicate(leader, takeover.quorum)) return;
    if (replicate(leader, holdings_.voters) || by_votes) return;
    if (campaign(leader, holdings_.voters)) replicate(leader, holdings_.voters);
  }

  bool replicate(ServerId leader, ServerSet followers) {
    if (trial_.exchange(server_bit(leader), followers, goal())) return true;
    // A Raft leader commits and overwrites only with an entry of its own term, and a slot must be filled.
    const DiskFacts disk = trial_.world().host(leader)->storage().facts();
    if (holdings_.rule == RecoveryRule::by_votes && disk.last.number != disk.promised.number)
      trial_.propose(leader);
    if (holdings_.rule == RecoveryRule::per_slot && trial_.leads(leader))
      for (LogIndex length = disk.length; length < claim_.index; ++length) trial_.propose(leader);
    if (followers == holdings_.voters) return trial_.insist(leader, followers, goal());
    return trial_.exchange(server_bit(leader), followers, goal());
  }

  /// A proposer that is also an acceptor always hears its own promise, which must not outrank the holder's.
  [[nodiscard]] ServerId proposer_for(const Takeover& takeover) const {
    const WorldConfig& config = trial_.world().config();
    const ServerSet proposers = set_of(config.servers) & config.roles.proposers;
    ServerSet harmless = ~holdings_.voters;
    for (const ServerLog& log : holdings_.logs)
      if (holdings_.rank(log, 1) <= holdings_.rank(holdings_.of(takeover.holder), 1))
        harmless |= server_bit(log.id);
    for (const ServerSet preferred : {server_bit(takeover.holder), takeover.quorum, harmless})
      if ((proposers & preferred) != 0) return first_of(proposers & preferred);
    return first_of(proposers);
  }

  /// Runs both phases of a new ballot for a single value.
  void choose() {
    const EntryFate* value = claim_.kind == AnswerKind::any_value ? nullptr : answers_.value(claim_.names[0]);
    const bool is_adopted = value != nullptr && value->kept_by;
    const Takeover& takeover = is_adopted ? *value->kept_by : *answers_.free_choice;
    play_changes(takeover);
    const World& world = trial_.world();
    const ServerId proposer = proposer_for(takeover);
    prepare(proposer);
    trial_.drop_messages();

    std::string text = is_adopted || claim_.names.empty() ? "new" : claim_.names[0];
    for (int number = 2; (is_adopted || claim_.names.empty()) && answers_.value(text) != nullptr; ++number)
      text = concat("new", number);
    uint64_t ballot = 0;
    for (const World::Host& host : world.hosts())
      ballot = std::max({ballot, trial_.term_of(host.id), host.storage().accepted_in(1).number,
                         host.server ? host.server->aims().stands.number : 0});
    // A proposer refuses a number that it has used, even if no acceptor has heard of it.
    constexpr uint64_t kMaxSkippedBallots = 1'000;
    Action proposal{.kind = ActionKind::propose, .a = proposer, .text = text};
    for (uint64_t skipped = 0; skipped < kMaxSkippedBallots; ++skipped) {
      proposal.amount = static_cast<int64_t>(ballot + 1 + skipped);
      if (trial_.act(proposal)) break;
    }
    trial_.exchange(server_bit(proposer), server_bit(takeover.holder), goal());
    if (!trial_.exchange(server_bit(proposer), takeover.quorum, goal()))
      trial_.insist(proposer, holdings_.voters, goal());
  }

  const AnswerClaim& claim_;
  const ExamAnswers& answers_;
  const Holdings& holdings_;
  const bool reboots_;
  TrialRun trial_;
};

bool is_provable(AnswerKind kind) {
  return kind == AnswerKind::can_win || kind == AnswerKind::log_adopted || kind == AnswerKind::entry_lost ||
         kind == AnswerKind::entry_committed || kind == AnswerKind::value_possible ||
         kind == AnswerKind::any_value;
}

}  // namespace

bool has_come_true(const AnswerClaim& claim, const ExamAnswers& answers, const World& later) {
  const Holdings& holdings = answers.holdings;
  if (claim.kind == AnswerKind::can_win || claim.kind == AnswerKind::log_adopted) {
    const ServerLog& log = holdings.of(claimed_server(claim, later));
    const World::Host& host = *later.host(log.id);
    if (!host.server || !host.facts.leads || (claim.term != 0 && host.facts.leads.number != claim.term))
      return false;
    if (holdings.rule == RecoveryRule::by_votes || claim.kind == AnswerKind::can_win) return true;
    return leads_with(later, log);
  }
  if (const EntryFate* entry = answers.entry(claim.index, claim.term); entry != nullptr)
    return claim.kind == AnswerKind::entry_lost ? is_gone_from(later, holdings, *entry)
                                                : is_committed_in(later, holdings, *entry);
  const std::optional<std::string> chosen = value_chosen_in(later, holdings);
  if (claim.kind == AnswerKind::any_value) return chosen && answers.value(*chosen) == nullptr;
  return claim.kind == AnswerKind::value_possible && chosen == claim.names[0];
}

Result<Moves> prove_claim(const AnswerClaim& claim, const World& world, const ExamAnswers& answers) {
  if (claim.negated || !is_provable(claim.kind))
    return fail("a run can prove only that something can happen");
  if (!claim_is_true(claim, world, answers)) return fail("the claim is false at this moment");
  if (claim.kind == AnswerKind::entry_lost && !answers.entry(claim.index, claim.term)->lost_by)
    return fail("no server can lead");
  for (const ServerSet absent : {stopped_voters(world, answers.holdings), ServerSet{0}}) {
    const ExamAnswers possible = absent != 0 ? answers_without_restarts(world, answers) : answers;
    if (!claim_is_true(claim, world, possible)) continue;
    for (const bool reboots : {false, true})
      if (std::optional<Moves> moves = Prover(claim, world, possible, reboots).prove(absent))
        return std::move(*moves);
    if (absent == 0) break;
  }
  return fail("no run was found; it may need time to pass, as for a lease to expire");
}

}  // namespace paxoscope
