#include "analysis/account/election_detector.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "world/connectivity.h"

namespace paxoscope {
namespace {

/// Returns the servers for which `holds` is true, if this event has added one of them to a quorum of
/// `leader`'s or made it one. Otherwise it returns none.
template <class Predicate>
ServerSet grown_quorum(const ServerChange& change, ServerId leader, QuorumUse use, const Predicate& holds) {
  if (holds(change.before) || !holds(change.after)) return 0;
  return change.cluster.facts().quorum_among(leader, use, change.cluster.running_where(holds));
}

/// Returns whether the server's open round has a reply in which `leader` says that it is not
/// quorum-connected.
bool has_heard_of_lost_quorum(const ServerView& server, ServerId leader) {
  return server.election &&
         std::any_of(server.election->open_round.begin(), server.election->open_round.end(),
                     [&](const HeartbeatReplyView& reply) {
                       return reply.from == leader && !reply.quorum_connected;
                     });
}

/// Returns whether server `id` knows that the configuration in which `epoch` is counted is over. A recording
/// reports that before the server's new promise.
bool has_ended(const ClusterChange& change, ServerId id, const Epoch& epoch) {
  return !epoch.is_term && change.facts().newest_configuration(id).id > epoch.configuration;
}

/// A proposer whose acceptor has promised a rival's ballot may still finish phase 1 of its own.
bool keeps_campaigning(const ServerChange& change) {
  const ServerId id = change.after.id;
  return change.cluster.catalogue.log_order == LogOrder::per_index &&
         change.after.facts.promised.owner != id &&
         change.cluster.facts().describe(id).role == Role::candidate;
}

}  // namespace

void ElectionDetector::add(Milestone milestone, Milestones& found) const {
  if (milestone.election == 0) milestone.election = election_;
  found.push_back(std::move(milestone));
}

void ElectionDetector::note_vote(const ClusterChange& change, const MessageFacts& message) {
  const SubjectCatalogue& catalogue = change.catalogue;
  if (message.type.empty() || message.reply == ReplyKind::negative ||
      message.type == catalogue.poll_reply_type)
    return;
  Epoch epoch = message.epoch;
  if (message.type != catalogue.support_type || !epoch) {
    if (change.facts().world() != nullptr && *catalogue.support_type != 0) return;
    // Where types say nothing, any message from a server that has joined the receiver's epoch supports it.
    epoch = change.facts().server(message.from).disk.promised;
    if (epoch.owner != identity_of(message.to) || (message.epoch && message.epoch.number != epoch.number))
      return;
  }
  for (Vote& vote : votes_) {
    if (vote.from != message.from || vote.to != message.to) continue;
    vote.epoch = std::max(vote.epoch, epoch);
    return;
  }
  votes_.push_back({message.from, message.to, epoch});
}

ServerSet ElectionDetector::voters(ServerId candidate, const Epoch& epoch) const {
  ServerSet servers = 0;
  for (const Vote& vote : votes_)
    if (vote.to == candidate && vote.epoch.number == epoch.number &&
        (epoch.is_term || vote.epoch.configuration == epoch.configuration))
      servers |= server_bit(vote.from);
  return servers;
}

ServerSet ElectionDetector::supporters(const Candidacy& candidacy) const {
  return candidacy.supporters | (candidacy.is_poll ? 0 : voters(candidacy.epoch.owner, candidacy.epoch));
}

void ElectionDetector::note_leadership(const ClusterFacts& facts, const ServerFacts& server) {
  const ServerId id = server.id;
  const Epoch& epoch = server.facts.leads;
  const RunMoment now{facts.event(), facts.now_us()};
  const auto open = std::find_if(leading_.begin(), leading_.end(),
                                 [&](size_t position) { return takeovers_[position].leader == id; });
  if (open != leading_.end()) {
    if (takeovers_[*open].epoch == epoch) return;
    takeovers_[*open].ended_event = now.event;
    leading_.erase(open);
  }
  if (!epoch) return;
  const bool resumes = !supersedes(epoch, leader_) &&
                       std::any_of(takeovers_.begin(), takeovers_.end(), [&](const LeaderTenure& earlier) {
                         return earlier.leader == id && earlier.epoch == epoch;
                       });
  leading_.push_back(takeovers_.size());
  takeovers_.push_back({id, epoch, now, voters(id, epoch) | server_bit(id), resumes});
}

void ElectionDetector::observe(const ServerChange& change, Milestones& found) {
  const Facts &before = change.before.facts, &facts = change.after.facts;
  const ServerId id = change.after.id;

  const LogIndex decided = std::exchange(ever_decided_, std::max(ever_decided_, facts.decided));
  observe_heartbeats(change, found);
  // A configuration that ends takes its leader with it, and may hand the next one a ballot without an
  // election.
  if (facts.promised.configuration == before.promised.configuration) {
    observe_campaign(change, found);
    const std::optional<MessageFacts>& news = change.cluster.step.delivered;
    const ServerId teller = news && news->from != id ? news->from : 0;
    if (change.before.is_running && before.leads && !facts.leads &&
        !has_ended(change.cluster, id, before.leads))
      add({.stage = Stage::stepped_down,
           .server = id,
           .other = teller,
           .epoch = before.leads,
           .detail = StepDownDetail{true}},
          found);
    else if (supported_.owner == id && supported_ != leader_ && before.promised == supported_ &&
             supersedes(facts.promised, supported_) && !keeps_campaigning(change))
      add({.stage = Stage::stepped_down,
           .server = id,
           .other = teller,
           .epoch = supported_,
           .detail = StepDownDetail{}},
          found);
  }
  if (!facts.leads || (leader_ && !supersedes(facts.leads, leader_)))
    return observe_new_leader(change, found);

  leader_ = facts.leads;
  decided_before_ = decided;
  // A server that leads when it is first seen has not taken over in this run.
  has_decided_ = !change.before.is_running;
  has_inherited_ = facts.length > decided_before_;
  add({.stage = Stage::leader_established, .server = id, .epoch = leader_}, found);
  std::erase_if(joined_, [&](const Epoch& epoch) { return !supersedes(epoch, leader_); });
  std::erase_if(candidacies_, [&](const Candidacy& one) { return !supersedes(one.epoch, leader_); });
  won_election_ = election_++;
  raised_ = informed_ = 0;
}

void ElectionDetector::observe_heartbeats(const ServerChange& change, Milestones& found) {
  const ServerFacts &before = change.before, &server = change.after;
  const ServerSet self = server_bit(server.id);
  const ClusterFacts& facts = change.cluster.facts();
  if (server.aims.suspects != before.aims.suspects || !before.is_running) {
    const bool is_connected = server.aims.suspects == 0 ||
                              facts.quorum_among(server.id, QuorumUse::electing, ~server.aims.suspects) != 0;
    const bool was_connected = !contains(disconnected_, server.id);
    disconnected_ = is_connected ? disconnected_ & ~self : disconnected_ | self;
    if (is_connected && server.id == leader_.owner) informed_ = 0;
    if (was_connected && !is_connected)
      add({.stage = Stage::quorum_lost,
           .server = server.id,
           .servers = disconnected_ & change.cluster.running_where([](const ServerFacts&) { return true; })},
          found);
    if (is_connected && leader_ && before.aims.follows == leader_ &&
        contains(server.aims.suspects & ~before.aims.suspects, leader_.owner)) {
      if (std::exchange(missed_us_, facts.now_us()) != facts.now_us()) missing_ = 0;
      missing_ |= self;
      add({.stage = Stage::leader_missed, .server = server.id, .other = leader_.owner, .servers = missing_},
          found);
    }
  }

  const Epoch& own = server.aims.stands;
  if (before.is_running && own.configuration == before.aims.stands.configuration &&
      own.number > before.aims.stands.number && own > server.facts.promised) {
    raised_ |= self;
    const auto has_raised = [&](const ServerFacts& one) { return one.aims.stands.number == own.number; };
    add({.stage = Stage::ballots_raised,
         .server = server.id,
         .servers = raised_ & change.cluster.running_where(has_raised)},
        found);
  }
}

void ElectionDetector::observe_campaign(const ServerChange& change, Milestones& found) {
  constexpr size_t kMaxJoined = 64;
  const ServerId id = change.after.id;
  const Epoch& joined = change.after.facts.promised;
  if (joined == change.before.facts.promised || joined.owner == 0 ||
      (leader_ && !supersedes(joined, leader_)))
    return;
  if (std::find(joined_.begin(), joined_.end(), joined) == joined_.end()) {
    if (joined_.size() == kMaxJoined) joined_.erase(joined_.begin());
    joined_.push_back(joined);
    open({.epoch = joined, .starter = id, .supporters = id == joined.owner ? server_bit(id) : 0});
    const ServerSet rivals = id == joined.owner ? standing(change.cluster, false) : 0;
    const bool has_rivals = count_of(rivals) > 1 && *change.cluster.catalogue.request_type != 0;
    add({.stage = has_rivals ? Stage::rival_campaigns : Stage::campaign,
         .server = id,
         .other = joined.owner,
         .servers = has_rivals ? rivals : server_bit(id),
         .epoch = joined},
        found);
  }
  if (const ServerSet set =
          grown_quorum(change, joined.owner, QuorumUse::electing,
                       [&](const ServerFacts& one) { return one.facts.promised == joined; })) {
    supported_ = joined;
    add({.stage = Stage::majority_joined, .server = joined.owner, .servers = set, .epoch = joined}, found);
  }
}

void ElectionDetector::observe_new_leader(const ServerChange& change, Milestones& found) {
  if (!leader_) return;
  const auto add_if_quorum = [&](Stage stage, const auto& holds) {
    if (const ServerSet set = grown_quorum(change, leader_.owner, QuorumUse::accepting, holds))
      add({.stage = stage,
           .server = leader_.owner,
           .servers = set,
           .epoch = leader_,
           .election = won_election_},
          found);
  };
  add_if_quorum(Stage::leader_announced, [&](const ServerFacts& one) { return one.aims.follows == leader_; });
  add_if_quorum(Stage::followers_synchronized, [&](const ServerFacts& one) {
    return is_same_epoch(one.accepted, leader_) && is_same_epoch(one.facts.promised, leader_);
  });
  const Facts& facts = change.after.facts;
  if (facts.leads == leader_ && facts.decided > decided_before_ && !std::exchange(has_decided_, true))
    add({.stage = Stage::first_decision,
         .server = change.after.id,
         .epoch = leader_,
         .detail = EntryDetail{change.cluster.facts().entry(change.after.id, facts.decided), facts.decided},
         .election = won_election_},
        found);
}

void ElectionDetector::open(const Candidacy& candidacy) {
  // A poll that leads to a campaign is part of the same election.
  std::erase_if(candidacies_, [&](const Candidacy& one) {
    return one.starter == candidacy.starter && one.is_poll && !candidacy.is_poll;
  });
  if (std::any_of(candidacies_.begin(), candidacies_.end(),
                  [&](const Candidacy& one) { return one.starter == candidacy.starter; })) {
    candidacies_.clear();
    ++election_;
  }
  candidacies_.push_back(candidacy);
}

ServerSet ElectionDetector::standing(const ClusterChange& change, bool in_polls) const {
  ServerSet servers = 0;
  for (const Candidacy& one : candidacies_) {
    const ServerFacts* starter = change.running(one.starter);
    if (starter == nullptr || one.is_poll != in_polls || starter->facts.leads) continue;
    if (in_polls ? starter->facts.promised.number < one.epoch.number &&
                       change.facts().describe(one.starter).role == Role::candidate
                 : starter->facts.promised == one.epoch)
      servers |= server_bit(one.starter);
  }
  return servers;
}

void ElectionDetector::observe_delivery(const ClusterChange& change, const MessageFacts& message,
                                        Milestones& found) {
  const SubjectCatalogue& catalogue = change.catalogue;
  const ServerFacts* receiver = change.running(message.to);
  if (receiver == nullptr || message.type.empty()) return;
  for (Candidacy& one : candidacies_) {
    if (one.epoch.number != message.epoch.number && !(one.is_poll && message.reply != ReplyKind::none))
      continue;
    if (one.is_poll && message.to == one.epoch.owner && message.reply != ReplyKind::negative &&
        message.type == catalogue.poll_reply_type)
      one.supporters |= server_bit(message.from);
    if (message.from != one.epoch.owner ||
        message.type != (one.is_poll ? catalogue.poll_type : catalogue.request_type))
      continue;
    const auto grants = [](const MessageFacts& reply) { return reply.reply == ReplyKind::positive; };
    if (one.is_poll ? std::any_of(change.step.sent.begin(), change.step.sent.end(), grants)
                    : receiver->facts.promised == one.epoch)
      continue;
    one.opponents |= server_bit(message.to);
    add({.stage = Stage::support_refused,
         .server = message.to,
         .other = message.from,
         .servers = one.opponents,
         .epoch = one.epoch},
        found);
  }
}

void ElectionDetector::conclude(const ClusterChange& change, Milestones& found) {
  const FactsStep& step = change.step;
  const ClusterFacts& facts = change.facts();
  // A later proposal is no part of the leader change, unless an inherited entry waits for it.
  if (step.is_action && !has_inherited_) has_decided_ = true;
  if (contains(disconnected_, leader_.owner))
    for (const ServerId id : servers_in(step.touched & ~disconnected_ & ~informed_)) {
      const ServerFacts* server = change.running(id);
      if (server == nullptr || server->aims.follows != leader_ ||
          !has_heard_of_lost_quorum(facts.describe(id), leader_.owner))
        continue;
      informed_ |= server_bit(id);
      add({.stage = Stage::leader_disconnected, .server = id, .other = leader_.owner, .epoch = leader_},
          found);
    }
  if (facts.world() == nullptr) return;

  if (step.delivered) observe_delivery(change, *step.delivered, found);
  const auto poll = std::find_if(step.sent.begin(), step.sent.end(), [&](const MessageFacts& message) {
    return message.type == change.catalogue.poll_type;
  });
  if (poll != step.sent.end()) {
    open(
        {.epoch = poll->epoch, .starter = poll->from, .is_poll = true, .supporters = server_bit(poll->from)});
    add({.stage = Stage::polled,
         .server = poll->from,
         .other = poll->from,
         .servers = standing(change, true) | server_bit(poll->from),
         .epoch = poll->epoch},
        found);
  }
  if (candidacies_.empty()) return;

  ServerSet involved = 0;
  for (const Candidacy& one : candidacies_)
    involved |= server_bit(one.epoch.owner) | change.running_where([&](const ServerFacts& server) {
      return server.facts.promised == one.epoch;
    });
  if (change.is_busy(involved, involved)) return;
  const ServerSet waiting = standing(change, false) | standing(change, true);
  const Candidacy* best = nullptr;
  for (const Candidacy& one : candidacies_)
    if (contains(waiting, one.starter) &&
        (best == nullptr || count_of(supporters(one)) >= count_of(supporters(*best))))
      best = &one;
  // Where members lead in turn, the owner supports its epoch only once it has heard of it.
  const auto is_supporting_owner = [&](const ServerFacts& server) {
    return server.id == best->epoch.owner && server.facts.promised == best->epoch;
  };
  if (best != nullptr)
    add({.stage = Stage::campaign_failed,
         .server = best->epoch.owner,
         .other = best->starter,
         .servers = supporters(*best) | change.running_where(is_supporting_owner),
         .epoch = best->epoch,
         .detail = DefeatDetail{best->opponents, best->is_poll}},
        found);
  candidacies_.clear();
  raised_ = 0;
  ++election_;
}

}  // namespace paxoscope
