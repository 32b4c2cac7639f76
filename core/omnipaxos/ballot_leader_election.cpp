#include "omnipaxos/ballot_leader_election.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::omnipaxos {

BallotLeaderElection::BallotLeaderElection(const Config& config, Start start, const Ballot& promised)
    : config_(config),
      ballot_{first_ballot_number(config, start, promised), config.priority, config.pid},
      leader_(start == Start::fresh ? Ballot{} : promised),
      // Fresh servers take each other for quorum-connected until a round has shown it, or each would elect itself.
      quorum_connected_(start != Start::restarted || ballot_.n != 0),
      this_round_(config.peers.size()),
      last_round_(config.peers.size()) {
  if (start == Start::named && promised.server == config.pid) ballot_ = promised;
}

uint32_t BallotLeaderElection::first_ballot_number(const Config& config, Start start, const Ballot& promised) {
  if (omnipaxos::on(config.optimizations, Optimization::leader_priority)) return start == Start::fresh ? 1 : 0;
  // A promise at a first start comes from a preloaded log. In a later configuration it is the designated leader's.
  const bool has_leader = start == Start::named || (start == Start::restarted && config.configuration > 1);
  return config.starts_as_candidate && !has_leader ? promised.n + 1 : 0;
}

std::optional<Ballot> BallotLeaderElection::end_round(const Ballot& promised, Notes& notes) {
  const auto note = [&](Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if (config_.explain) notes.add(static_cast<uint8_t>(rule), config_.pid, sentence, values);
  };
  if (elapsed_ >= round_ticks() && adapt_round_length() &&
      PAXO_STEP(lines_, "round.backoff", on(Switch::B1_backoff), true, "\n× {}", backoff_.factor())) {
    note(Rule::B1, "{s} doubles the length of its heartbeat rounds: replies keep arriving after their round has ended",
         {note_count("timeout factor", backoff_.factor())});
  }
  elapsed_ = 0;
  quorum_period_ = 0;
  late_peers_ = 0;
  late_peer_connected_ = false;
  const Ballot floor = floor_;
  promised_before_ = promised_now_;
  promised_now_ = promised;
  floor_ = on(Switch::P9_promise) ? promised : Ballot{};
  one_way_links_.end_round(promised_before_.server);
  const Ballot elected_before = leader_;
  const bool has_grace = grace_.end_round(leader_, replied_ballot(leader_.server));
  const bool was_connected = quorum_connected_;
  heard_count_ = 1;
  for (const Heard& heard : this_round_) heard_count_ += heard.replied ? 1 : 0;
  std::swap(last_round_, this_round_);
  for (Heard& heard : this_round_) heard = Heard{};
  PAXO_LINE(lines_, "round.next", "{} → {}", round_, round_ + 1, was_connected);
  ++round_;
  PAXO_LINE(lines_, "round.request", "{}", round_);
  request_due_ = true;
  quorum_connected_ =
      !PAXO_RULE(lines_, "round.quorum", on(Switch::B1_quorum), heard_count_ < config_.election_quorum(),
                 "{} < {}", heard_count_, config_.election_quorum());
  if (quorum_connected_ != was_connected)
    note(Rule::B1, quorum_connected_ ? "{s} is quorum-connected: it reached {0} servers in this heartbeat round, including itself"
                                     : "{s} is not quorum-connected: it reached only {0} of the {1} servers needed, including itself",
         {note_count("servers heard from", heard_count_), note_count("quorum", config_.election_quorum()),
          with_id(kQuorumConnectedNote, note_boolean("quorum-connected", quorum_connected_))});
  if (!quorum_connected_) return std::nullopt;

  PAXO_LINE(lines_, "round.check", "");
  if (PAXO_STEP(lines_, "round.promised", on(Switch::P9_promise), promised_before_ > leader_, "{}, {}",
                leader_, promised_before_))
    raise_leader(floor);
  PAXO_LINE(lines_, "round.refused", "{}, {}", leader_, refused_);
  raise_leader(refused_);
  Ballot top = ballot_.n > 0 && !disk_stalled_ ? ballot_ : Ballot{};
  Ballot gossip;
  for (const Heard& heard : last_round_) {
    if (heard.replied && heard.quorum_connected && heard.ballot.n > 0 && heard.ballot > top) top = heard.ballot;
    gossip = std::max(gossip, heard.gossip);
  }
  if (!PAXO_STEP(lines_, "round.gossip", on(Switch::B5_gossip), gossip > leader_, "")) raise_leader(gossip);
  PAXO_LINE(lines_, "round.top", "{}", top);
  if (PAXO_IF(lines_, "round.lost", !top || top < leader_, "{} < {}", top, leader_)) {
    if (PAXO_IF(lines_, "round.wait", disk_stalled_ || (config_.calm_takeover && neighbour_hears_leader()),
                ""))
      return std::nullopt;
    if (PAXO_RULE(lines_, "round.grace", on(Switch::C6_grace), has_grace && leader_ == elected_before, ""))
      return std::nullopt;
    const Ballot raised{leader_.n + 1, config_.priority, config_.pid};
    if (!PAXO_STEP(lines_, "round.raise", on(Switch::B3_raise), true, "{} → {}", ballot_, raised))
      return std::nullopt;
    const Ballot gone = leader_;
    suspected_ = gone.server;
    suspected_round_ = round_ - 1;
    ballot_ = raised;
    note(Rule::B3, "{s} raises its ballot to {0}: the leader of ballot {1} is unreachable or not quorum-connected",
         {note_ballot("own ballot", ballot_), with_id(kPreviousLeaderNote, note_ballot("previous leader", gone)),
          note_ballot("highest candidate", top), note_count("servers heard from", heard_count_)});
    // In the paper, the raised ballot competes with the others in the next round.
    if (!on(Optimization::immediate_takeover)) return std::nullopt;
    PAXO_LINE(lines_, "round.take-over", "{} → {}", leader_, raised);
    leader_ = ballot_;
    tell("has lost the leader and takes over with ballot ", ballot_);
    return leader_;
  }
  if (!PAXO_IF(lines_, "round.higher", top > leader_, "{} > {}", top, leader_)) return std::nullopt;
  PAXO_LINE(lines_, "round.elect", "{} → {}", leader_, top);
  leader_ = top;
  tell("follows ballot ", leader_);
  note(Rule::B4, "{s} elects the owner of ballot {0}: it is the highest ballot among the quorum-connected servers",
       {note_ballot("leader", leader_), note_ballot("own ballot", ballot_), note_count("servers heard from", heard_count_)});
  return leader_;
}

/// A round has failed if late replies would have completed its quorum and nobody else has one, or if a leader that this
/// server replaced turns out to have replied. A slow server leaves the election to the others as long as they manage.
bool BallotLeaderElection::adapt_round_length() {
  ServerSet answered = late_peers_;
  bool peer_connected = late_peer_connected_;
  for (size_t i = 0; i < this_round_.size(); ++i) {
    if (this_round_[i].replied) answered |= server_bit(config_.peers[i]);
    peer_connected = peer_connected || this_round_[i].quorum_connected;
  }
  const bool has_quorum = quorum_period_ != 0 || config_.election_quorum() <= 1;
  const bool could_have_quorum = count_of(answered) + 1 >= config_.election_quorum();
  if (!has_quorum && could_have_quorum && !peer_connected) backoff_.record_late_reply();
  if (backoff_.has_late_reply()) return backoff_.record_failure(on(Switch::B1_backoff));

  if (backoff_.factor() == 1 || (has_quorum && 2 * quorum_period_ <= backoff_.factor()))
    backoff_.record_stability(elapsed_);
  else if (!could_have_quorum)
    backoff_.relax();  // Waiting longer does not help against a partition, and delays recovery from it.
  else
    backoff_.interrupt_stability();
  return false;
}

void BallotLeaderElection::notice_late_reply(ServerId from, const HeartbeatReply& reply) {
  if (reply.round > round_) return;  // It answers a request from before a restart.
  late_peers_ |= server_bit(from);
  late_peer_connected_ = late_peer_connected_ || reply.quorum_connected;
  if (from == suspected_ && reply.round == suspected_round_ && reply.quorum_connected) {
    suspected_ = 0;
    backoff_.record_late_reply();
  }
}

void BallotLeaderElection::set_disk_stalled(bool stalled, Notes& notes) {
  if (std::exchange(disk_stalled_, stalled) == stalled) return;
  if (config_.logger != nullptr)
    config_.logger->log(LogLevel::info, concat("configuration ", config_.configuration, ": server ", config_.pid,
                                               stalled ? " withdraws from leader election: its disk has stalled"
                                                       : " rejoins leader election: its disk has recovered"));
  if (config_.explain)
    notes.add(static_cast<uint8_t>(Rule::B2), config_.pid,
              stalled ? "{s} withdraws from leader election: its disk has stalled, so it stops answering heartbeats"
                      : "{s} rejoins leader election: its disk is completing writes again",
              {note_boolean("disk stalled", stalled)});
}

void BallotLeaderElection::set_priority(uint32_t priority) {
  config_.priority = priority;
  // A leader whose ballot changed would have to prepare again, or would look lost to its followers.
  if (ballot_ != leader_) ballot_.priority = std::max(ballot_.priority, priority);
}

Ballot BallotLeaderElection::take_over(const Ballot& promised) {
  Ballot highest = std::max({ballot_, leader_, refused_, promised});
  for (const auto* round : {&last_round_, &this_round_})
    for (const Heard& heard : *round) highest = std::max({highest, heard.ballot, heard.path});
  leader_ = ballot_ = {highest.n + 1, config_.priority, config_.pid};
  tell("takes over on request with ballot ", ballot_);
  return leader_;
}

std::optional<Ballot> BallotLeaderElection::replied_ballot(ServerId peer) const {
  const int position = position_of(peer);
  if (position < 0 || !this_round_[static_cast<size_t>(position)].replied) return std::nullopt;
  return this_round_[static_cast<size_t>(position)].ballot;
}

int BallotLeaderElection::position_of(ServerId server) const {
  for (size_t i = 0; i < config_.peers.size(); ++i)
    if (config_.peers[i] == server) return static_cast<int>(i);
  return -1;
}

HeartbeatReply BallotLeaderElection::reply(const HeartbeatRequest& request) const {
  return {request.round, ballot_, quorum_connected_, on(Switch::B5_gossip) ? Ballot{} : leader_,
          config_.calm_takeover && hears_leader() ? leader_ : Ballot{}, {}, 0};
}

bool BallotLeaderElection::hears_leader() const {
  if (leader_.server == config_.pid) return quorum_connected_ && ballot_ == leader_;
  const int position = position_of(leader_.server);
  if (position < 0) return false;
  const Heard& heard = last_round_[static_cast<size_t>(position)];
  return heard.replied && heard.quorum_connected && heard.ballot == leader_;
}

bool BallotLeaderElection::neighbour_hears_leader() const {
  for (const Heard& heard : last_round_)
    if (heard.replied && heard.hears && heard.hears >= leader_) return true;
  return false;
}

void BallotLeaderElection::tell(const char* what, const Ballot& ballot) const {
  if (config_.logger == nullptr) return;
  const auto number = [](uint64_t value) { return std::to_string(value); };
  config_.logger->log(LogLevel::info, concat("configuration ", number(config_.configuration), ": server ",
                                              number(config_.pid), " ", what, number(ballot.n), " (priority ",
                                              number(ballot.priority), ") of server ", number(ballot.server)));
}

void BallotLeaderElection::handle_reply(ServerId from, const HeartbeatReply& reply) {
  const int position = position_of(from);
  PAXO_LINE(lines_, "heartbeat-reply.on", "{}, {}, {}", reply.round, reply.ballot, reply.quorum_connected);
  if (position < 0) return;
  one_way_links_.record_reply(from);
  grace_.record_heartbeat(from);
  if (PAXO_IF(lines_, "heartbeat-reply.late", reply.round != round_, "{} ≠ {}", reply.round, round_))
    return notice_late_reply(from, reply);
  PAXO_LINE(lines_, "heartbeat-reply.keep", "{}", line_server(from));
  this_round_[static_cast<size_t>(position)] = {true,        reply.ballot, reply.quorum_connected, reply.gossip,
                                               reply.hears, reply.path,   reply.path_hops,        reply.orphaned};
  const auto replies = std::count_if(this_round_.begin(), this_round_.end(), [](const Heard& heard) { return heard.replied; });
  if (quorum_period_ == 0 && static_cast<uint32_t>(replies) + 1 >= config_.election_quorum())
    quorum_period_ = elapsed_ / config_.election_ticks + 1;
}

void BallotLeaderElection::record_request(ServerId from) {
  if (position_of(from) < 0) return;
  one_way_links_.record_request(from);
  grace_.record_request(from);
}

bool BallotLeaderElection::heard_owner_of(const Ballot& ballot) const {
  if (ballot > promised_before_) return true;
  if (ballot.server == config_.pid) return quorum_connected_ && !disk_stalled_ && ballot_ >= ballot;
  const int position = position_of(ballot.server);
  if (position < 0) return false;
  const Heard& heard = last_round_[static_cast<size_t>(position)];
  return heard.replied && heard.quorum_connected && heard.ballot >= ballot;
}

void BallotLeaderElection::add_to(Hasher& hasher) const {
  hasher.add(ballot_, leader_, floor_, refused_, promised_now_, promised_before_,
             (static_cast<uint64_t>(round_) << 32) | elapsed_,
             (static_cast<uint64_t>(heard_count_) << 2) | (quorum_connected_ ? 2u : 0u) | (request_due_ ? 1u : 0u));
  if (disk_stalled_) hasher.add(1);
  backoff_.add_to(hasher);
  for (const auto* rounds : {&this_round_, &last_round_})
    for (const Heard& heard : *rounds) {
      hasher.add(heard.ballot, heard.gossip);
      if (heard.hears) heard.hears.add_to(hasher);
      if (heard.path_hops != 0) heard.path.add_to(hasher);
      hasher.add((heard.replied ? 2u : 0u) | (heard.quorum_connected ? 1u : 0u));
    }
}

}  // namespace paxoscope::omnipaxos
