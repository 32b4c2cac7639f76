#include "omnipaxos/election/ballot_leader_election.h"

#include <algorithm>

#include "base/hash_members.h"

namespace paxoscope::omnipaxos {
namespace {

using ElectionStart = BallotLeaderElection::Start;

/// A ballot with number 0 is no candidate. That keeps a restarted server from being elected in a ballot that
/// it has already used, and lets a scenario choose its first leader (B2).
Ballot first_ballot(const Config& config, ElectionStart start, const Ballot& promised) {
  if (start == ElectionStart::named && promised.server == config.pid) return promised;
  if (on(config.optimizations, Optimization::leader_priority))
    return {start == ElectionStart::fresh ? 1u : 0u, config.priority, config.pid};
  // A promise at a first start comes from a preloaded log. In a later configuration it is the designated
  // leader's.
  const bool has_leader =
      start == ElectionStart::named || (start == ElectionStart::restarted && config.configuration > 1);
  return {config.starts_as_candidate && !has_leader ? promised.n + 1 : 0, config.priority, config.pid};
}

}  // namespace

BallotLeaderElection::BallotLeaderElection(const Config& config, Start start, const Ballot& promised)
    : config_(config),
      ballot_(first_ballot(config, start, promised)),
      leader_(start == Start::fresh ? Ballot{} : promised),
      // New servers count each other as quorum-connected until a round has ended, or each would elect itself.
      quorum_connected_(start != Start::restarted || ballot_.n != 0),
      open_round_(config.peers.size()),
      last_round_(config.peers.size()) {}

// ---- The end of a round

std::optional<Ballot> BallotLeaderElection::end_round(const Ballot& promised, Notes& notes) {
  const Ballot previous_leader = leader_;
  if (timer_.has_expired()) adapt_round_length();
  start_next_round(promised);
  const Heard* leader_reply = reply_of(leader_.server, last_round_);
  const bool has_grace =
      grace_.end_round(leader_, leader_reply != nullptr ? std::optional(leader_reply->ballot) : std::nullopt);

  const bool was_connected = quorum_connected_;
  quorum_connected_ = detail::is_quorum_connected(heard_count_, config_.election_quorum(), rules_);
  observer_.report(detail::RoundEnded{round_ - 1, heard_count_, config_.election_quorum(), was_connected,
                                      quorum_connected_});
  const std::optional<Ballot> elected = quorum_connected_ ? elect(has_grace) : std::nullopt;

  PAXO_ASSERT(leader_ >= previous_leader ||
              leader_.n == 0);  // A peer can name the highest number, after which it wraps.
  PAXO_ASSERT(ballot_.server == config_.pid && (!elected || *elected == leader_));
  observer_.move_notes_to(notes);
  return elected;
}

std::optional<Ballot> BallotLeaderElection::elect(bool has_grace) {
  detail::KnownBallots known{
      .elected = leader_, .promised = promised_before_last_round_, .rejected = rejected_, .gossip = {}};
  for (const Heard& peer : last_round_) known.gossip = std::max(known.gossip, peer.gossip);
  leader_ = detail::current_leader(known, rules_);

  const detail::LeaderCheckInputs inputs{.top = highest_candidate(),
                                         .leader = leader_,
                                         .is_disk_stalled = disk_stalled_,
                                         .peer_hears_leader = config_.calm_takeover && peer_hears_leader(),
                                         .is_starting = has_grace && leader_ == known.elected};
  const detail::LeaderCheck outcome = detail::check_leader(inputs, rules_);
  const Ballot raised = detail::ballot_above(leader_, config_.priority, config_.pid);
  const detail::LeaderChecked check{known, inputs, outcome, ballot_, raised, heard_count_};
  observer_.report(check);
  detail::write_log(config_, check);

  if (outcome == detail::LeaderCheck::elect_top) return leader_ = inputs.top;
  if (outcome != detail::LeaderCheck::raise_ballot) return std::nullopt;
  timer_.record_takeover(leader_.server, round_ - 1);
  ballot_ = raised;
  // In the paper, the raised ballot competes with the others in the next round. Electing it now saves that
  // round.
  if (rules_.has(Optimization::immediate_takeover)) return leader_ = raised;
  return std::nullopt;
}

/// Returns the highest ballot among the quorum-connected servers, or none (B2). Requires that this is one.
Ballot BallotLeaderElection::highest_candidate() const {
  Ballot top = ballot_.n > 0 && !disk_stalled_ ? ballot_ : Ballot{};
  for (const Heard& peer : last_round_)
    if (peer.replied && peer.quorum_connected && peer.ballot.n > 0) top = std::max(top, peer.ballot);
  return top;
}

void BallotLeaderElection::start_next_round(const Ballot& promised) {
  std::swap(last_round_, open_round_);
  std::fill(open_round_.begin(), open_round_.end(), Heard{});
  heard_count_ = count_of(repliers(last_round_)) + 1;
  promised_before_last_round_ = std::exchange(promised_before_open_round_, promised);
  one_way_links_.end_round(promised_before_last_round_.server);
  timer_.start_round();
  ++round_;
  request_due_ = true;
}

void BallotLeaderElection::adapt_round_length() {
  const bool is_peer_connected = std::any_of(open_round_.begin(), open_round_.end(),
                                             [](const Heard& peer) { return peer.quorum_connected; });
  const bool is_too_short = timer_.adapt(repliers(open_round_), is_peer_connected, config_.election_quorum(),
                                         rules_.has(Switch::B1_backoff));
  if (is_too_short) observer_.report(detail::RoundTooShort{timer_.factor()});
}

// ---- Heartbeats

void BallotLeaderElection::record_request(ServerId from) {
  if (!position_of(from)) return;
  one_way_links_.record_request(from);
  grace_.record_request(from);
}

HeartbeatReply BallotLeaderElection::reply(const HeartbeatRequest& request) const {
  return {.round = request.round,
          .ballot = ballot_,
          .quorum_connected = quorum_connected_,
          .gossip = rules_.is_disabled(Switch::B5_gossip) ? leader_ : Ballot{},
          .hears = config_.calm_takeover && hears_leader() ? leader_ : Ballot{}};
}

/// A late reply says nothing about the links as they are now, so it only helps to adapt the round's length.
void BallotLeaderElection::handle_reply(ServerId from, const HeartbeatReply& reply) {
  const std::optional<size_t> position = position_of(from);
  const bool is_late = reply.round != round_;
  observer_.report(detail::HeartbeatReplyReceived{from, reply, round_, position.has_value(), is_late});
  if (!position) return;
  one_way_links_.record_reply(from);
  grace_.record_heartbeat(from);
  if (is_late) {
    // A higher round is from before this server's restart.
    if (reply.round < round_) timer_.record_late_reply(from, reply);
    return;
  }
  open_round_[*position] = {true,        reply.ballot, reply.quorum_connected, reply.gossip,
                            reply.hears, reply.path,   reply.path_hops,        reply.orphaned};
  if (count_of(repliers(open_round_)) + 1 >= config_.election_quorum()) timer_.record_quorum();
}

// ---- What the host tells the election

void BallotLeaderElection::set_disk_stalled(bool stalled, Notes& notes) {
  if (std::exchange(disk_stalled_, stalled) == stalled) return;
  observer_.report(detail::DiskStallChanged{stalled});
  detail::write_log(config_, detail::DiskStallChanged{stalled});
  observer_.move_notes_to(notes);
}

void BallotLeaderElection::set_priority(uint32_t priority) {
  config_.priority = priority;
  // A leader whose ballot changed would have to prepare again, or would look lost to its followers.
  if (ballot_ != leader_) ballot_.priority = std::max(ballot_.priority, priority);
}

Ballot BallotLeaderElection::take_over(const Ballot& promised) {
  Ballot highest = std::max({ballot_, leader_, rejected_, promised});
  for (const auto* round : {&last_round_, &open_round_})
    for (const Heard& peer : *round) highest = std::max({highest, peer.ballot, peer.path});
  leader_ = ballot_ = detail::ballot_above(highest, config_.priority, config_.pid);
  detail::write_log(config_, detail::TookOverOnRequest{ballot_});
  return leader_;
}

// ---- What the last round has shown

bool BallotLeaderElection::heard_owner_of(const Ballot& ballot) const {
  if (ballot > promised_before_last_round_) return true;
  if (ballot.server == config_.pid) return quorum_connected_ && !disk_stalled_ && ballot_ >= ballot;
  const Heard* owner = reply_of(ballot.server, last_round_);
  return owner != nullptr && owner->quorum_connected && owner->ballot >= ballot;
}

bool BallotLeaderElection::hears_leader() const {
  if (leader_.server == config_.pid) return quorum_connected_ && ballot_ == leader_;
  const Heard* owner = reply_of(leader_.server, last_round_);
  return owner != nullptr && owner->quorum_connected && owner->ballot == leader_;
}

bool BallotLeaderElection::peer_hears_leader() const {
  return std::any_of(last_round_.begin(), last_round_.end(),
                     [&](const Heard& peer) { return peer.hears && peer.hears >= leader_; });
}

ServerSet BallotLeaderElection::silent_peers() const {
  ServerSet peers = 0;
  for (const ServerId peer : config_.peers) peers |= server_bit(peer);
  return round_ == 0 ? 0 : peers & ~repliers(last_round_);
}

std::optional<size_t> BallotLeaderElection::position_of(ServerId peer) const {
  for (size_t i = 0; i < config_.peers.size(); ++i)
    if (config_.peers[i] == peer) return i;
  return std::nullopt;
}

const BallotLeaderElection::Heard* BallotLeaderElection::reply_of(ServerId peer,
                                                                  const std::vector<Heard>& round) const {
  const std::optional<size_t> position = position_of(peer);
  return position && round[*position].replied ? &round[*position] : nullptr;
}

ServerSet BallotLeaderElection::repliers(const std::vector<Heard>& round) const {
  ServerSet peers = 0;
  for (size_t i = 0; i < round.size(); ++i)
    if (round[i].replied) peers |= server_bit(config_.peers[i]);
  return peers;
}

void BallotLeaderElection::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher,
                    add(ballot_, leader_, quorum_connected_, round_, open_round_, last_round_, heard_count_,
                        request_due_, promised_before_open_round_, promised_before_last_round_, rejected_,
                        disk_stalled_, timer_, one_way_links_, grace_),
                    skip(config_, rules_, observer_));
  hasher.add(config_.priority);
}

}  // namespace paxoscope::omnipaxos
