// Says for each kind of fact and belief when it is true.
#pragma once

#include <map>
#include <string>

#include "analysis/availability/progress_text.h"
#include "analysis/metrics/metrics.h"
#include "analysis/story/repair_text.h"
#include "tests/lab/story/witness.h"

namespace paxoscope::story_test {

using KindChecks = std::map<const ClaimKind*, ClaimCheck>;

/// Returns the servers on which the latest actions of this kind, one after the other, have acted.
inline ServerSet struck(const Witness& w, ActionKind kind) {
  ServerSet servers = 0;
  for (uint64_t event = w.event; w.record.actions.contains(event) && w.record.actions.at(event).kind == kind;
       --event)
    servers |= server_bit(w.record.actions.at(event).a);
  return servers;
}

/// Returns the most members with which a running member exchanges messages, or which it reaches one way.
inline uint32_t widest_reach(const Witness& w, ServerId informed, bool is_two_way) {
  uint32_t widest = 0;
  for (const ServerId id : servers_in(w.running() & w.members(informed)))
    widest = std::max(widest, count_of((is_two_way ? w.peers(id) : w.listeners(id)) & w.members(informed)));
  return widest;
}

/// Returns whether the links would let each of the claim's servers reach a quorum of somebody's
/// configuration.
inline bool links_allow_quorum(const Witness& w, const StoryClaim& c) {
  return w.all(c.servers, [&](ServerId one) {
    return w.where(PAXO_SERVER(w.members(id) != 0 && w.can_accept(id, w.peers(one)))) != 0;
  });
}

/// A poll names an epoch that nobody has begun yet.
inline bool is_poll(const Witness& w, const GlobalRecord::Message& m) {
  const SubjectCatalogue& catalogue = *w.world.protocol().info().subjects;
  return m.is(catalogue.poll_type) || m.is(catalogue.poll_reply_type);
}

/// A leader that is paused remains the leader until another takes over.
inline bool was_leader(const Witness& w, const StoryClaim& c) {
  const auto is_replaced = [&](const Epoch& epoch) {
    return w.where(PAXO_SERVER(w.record.ever(
               id, 0, w.event, PAXO_STATE(s.facts.leads && is_higher(s.facts.leads, epoch))))) != 0;
  };
  return !w.is_up(c.server) &&
         w.record.ever(
             c.server, w.event - std::min<uint64_t>(w.event, kMaxServers), w.event,
             PAXO_STATE(s.facts.leads && (s.status == ServerStatus::up || !is_replaced(s.facts.leads))));
}

/// A server that asks for pre-votes has given up on its leader, although it is still in that leader's term.
inline bool has_given_up_on(const Witness& w, ServerId id, ServerId leader) {
  return w.view(id).role == Role::candidate && w.now(id).aims.follows.owner != leader;
}

inline void add_cluster_checks(KindChecks& checks) {
  using namespace claims;
  using enum ActionKind;
  checks.insert({
      {&kJustResumed, PAXO_CHECK_THAT(contains(struck(w, resume), c.server))},
      {&kCrash, PAXO_CHECK_THAT((c.servers & ~struck(w, crash)) == 0)},
      {&kRestart, PAXO_CHECK_THAT((c.servers & ~struck(w, restart)) == 0)},
      {&kPause, PAXO_CHECK_THAT((c.servers & ~struck(w, pause)) == 0)},
      {&kResume, PAXO_CHECK_THAT((c.servers & ~struck(w, resume)) == 0)},
      {&kSparesStart, PAXO_CHECK_THAT((c.servers & ~struck(w, add_spare)) == 0)},
      {&kDown, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.now(id).status == ServerStatus::down)))},
      {&kPaused, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.now(id).status == ServerStatus::paused)))},
      {&kLinksCut, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(!carries_now(w.world, c.server, id) &&
                                                                !carries_now(w.world, id, c.server))))},
      {&kLinksCutOneWay, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(!carries_now(w.world, c.server, id) &&
                                                                      carries_now(w.world, id, c.server))))},
      {&kCannotHear, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(!carries_now(w.world, id, c.server))))},
      {&kDiskFull, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.is_full(id))))},
      {&kKeepDisks,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(!w.is_joining(id) || w.world.traits().keeps_disks)))},
      {&kLoseState,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.is_joining(id) && w.facts(id).length == 0)))},
      {&kLossyNetwork, PAXO_CHECK_THAT(w.any_link([](const World::Link& link) {
         return link.up && link.loss_permille % 1000 != 0;
       }))},
      {&kFlappingLink,
       PAXO_CHECK_THAT(w.any_link([](const World::Link& link) { return link.up && link.flap_us != 0; }))},
      {&kFailedAssertion, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.facts(id).broken != nullptr)))},

      {&kMajoritySize, PAXO_CHECK_THAT(w.configuration(c.server).outgoing == 0 &&
                                       c.count == count_of(w.members(c.server)) / 2 + 1)},
      {&kElectingSize, PAXO_CHECK_THAT(c.count == w.read_size(c.server))},
      {&kAcceptingSize, PAXO_CHECK_THAT(c.count == w.write_size(c.server))},
      {&kJointQuorum, PAXO_CHECK_THAT(c.servers == w.configuration(c.server).members && c.others != 0 &&
                                      c.others == w.configuration(c.server).outgoing)},
      {&kNobodyRuns, PAXO_CHECK_THAT(w.running() == 0)},
      {&kMembersUnknown, PAXO_CHECK_THAT(w.where(PAXO_SERVER(w.members(id) != 0)) == 0)},
      {&kNoMemberRuns, PAXO_CHECK_THAT((w.running() & w.members(c.server)) == 0)},
      {&kNoVoterRuns,
       PAXO_CHECK_THAT(w.all(w.running() & w.members(c.server), PAXO_SERVER(w.is_joining(id))))},
      {&kOnlyVoters, PAXO_CHECK_THAT(c.servers == (w.running() & w.members(c.server) &
                                                   w.where(PAXO_SERVER(!w.is_joining(id)))))},
      {&kOnlyRunning, PAXO_CHECK_THAT(c.servers == w.running() && !w.can_elect(c.server, c.servers))},
      {&kOnlyMembersRunning, PAXO_CHECK_THAT(c.servers == (w.running() & w.members(c.server)) &&
                                             !w.can_elect(c.server, c.servers))},
      {&kNoneReached, PAXO_CHECK_THAT(widest_reach(w, c.server, false) == 1)},
      {&kNoneLinked, PAXO_CHECK_THAT(widest_reach(w, c.server, true) == 1)},
      {&kFewReached, PAXO_CHECK_THAT(widest_reach(w, c.server, false) == c.count)},
      {&kFewLinked, PAXO_CHECK_THAT(widest_reach(w, c.server, true) == c.count)},

      {&kWasLeader, was_leader},
      {&kKeepsQuorum, PAXO_CHECK_THAT(w.facts(c.server).leads && w.can_accept(c.server, w.peers(c.server)))},
      {&kLosesQuorum, PAXO_CHECK_THAT(w.facts(c.server).leads && !w.can_accept(c.server, w.peers(c.server)))},
      {&kReaches, PAXO_CHECK_THAT(c.servers == (w.listeners(c.server) & w.other_members(c.server)))},
      {&kReachesOnly, PAXO_CHECK_THAT(c.servers == (w.listeners(c.server) & w.other_members(c.server)))},
      {&kReachesNobody, PAXO_CHECK_THAT((w.listeners(c.server) & w.other_members(c.server)) == 0)},
      {&kExchanges, PAXO_CHECK_THAT(c.servers == (w.peers(c.server) & w.other_members(c.server)))},
      {&kExchangesOnly, PAXO_CHECK_THAT(c.servers == (w.peers(c.server) & w.other_members(c.server)))},
      {&kExchangesWithNobody, PAXO_CHECK_THAT((w.peers(c.server) & w.other_members(c.server)) == 0)},
      {&kRepliesLost, PAXO_CHECK_THAT((c.servers & ~(w.listeners(c.server) & ~w.peers(c.server))) == 0)},
      {&kInHigherEpoch,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(is_higher(w.facts(id).promised, c.epoch))))},
      {&kLeads, PAXO_CHECK_THAT(contains(w.deciders(), c.server))},
      {&kDoesNotLead, PAXO_CHECK_THAT(!w.facts(c.server).leads)},
      {&kFollowIt,
       PAXO_CHECK_THAT(w.all(
           c.servers, PAXO_SERVER(w.follows(id, c.server) && contains(w.peers(c.server), id) &&
                                  contains(w.members(c.server) | w.configuration(c.server).learners, id))))},
      {&kDoNotFollow,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(!w.follows(id, c.server) || w.facts(id).runs == 0 ||
                                                    has_given_up_on(w, id, c.server))))},
      {&kNoLeaderDecides, PAXO_CHECK_THAT(w.deciders() == 0)},
      {&kLinksAllowMajority,
       PAXO_CHECK_THAT(links_allow_quorum(w, c) &&
                       w.write_size(first_of(c.servers)) ==
                           count_of(w.configuration(first_of(c.servers)).members) / 2 + 1)},
      {&kLinksAllowQuorum, links_allow_quorum},
      {&kBelieveTheyLead, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.is_up(id) && w.facts(id).leads)))},
      {&kDecideNothing, PAXO_CHECK_THAT((c.servers & w.deciders()) == 0)},
      {&kNotToldOfEpoch,
       PAXO_CHECK_THAT(w.all(
           c.servers,
           PAXO_SERVER(is_higher(c.epoch, w.facts(id).leads) &&
                       w.heard(id, PAXO_MESSAGE(is_equal(m.label.epoch, c.epoch) && !is_poll(w, m))) == 0)))},

      {&kRemoved, PAXO_CHECK_THAT(final_configuration(w.world).id > 1 &&
                                  (c.servers & (final_configuration(w.world).members |
                                                final_configuration(w.world).outgoing)) == 0)},
      {&kNotInConfiguration,
       PAXO_CHECK_THAT(w.all(
           c.servers, PAXO_SERVER(!contains(w.members(c.server) | w.configuration(c.server).learners, id))))},
      {&kUnawareOfRemoval, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(contains(w.members(id), id))))},
      {&kCanBeShutDown, PAXO_CHECK_THAT((c.servers & final_configuration(w.world).members) == 0)},
      {&kShouldBeStopped, PAXO_CHECK_THAT((c.servers & final_configuration(w.world).members) == 0 &&
                                          (c.servers & ~w.running()) == 0)},
      {&kMissedChange,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.facts(id).runs < final_configuration(w.world).id)))},
      {&kChangeWaits, PAXO_CHECK_THAT(w.now(c.server).aims.wants == c.servers)},
      {&kNotVoters, PAXO_CHECK_THAT((c.servers & w.members(c.server)) == 0)},
      {&kCannotVoteYet, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.is_joining(id))))},
      {&kAwaitRecovery,
       PAXO_CHECK_THAT(!w.world.traits().keeps_disks && w.all(c.servers, PAXO_SERVER(w.is_joining(id))))},
  });
}

/// Returns the servers whose replies the claim's server has counted in its last heartbeat round.
inline ServerSet last_round(const Witness& w, const StoryClaim& c) {
  ServerSet senders = 0;
  for (const HeartbeatReplyView& reply : w.view(c.server).election->last_round)
    senders |= server_bit(reply.from);
  return senders & ~server_bit(c.server);
}

/// Returns the servers that have granted the latest poll of `candidate`.
inline ServerSet pre_votes(const Witness& w, ServerId candidate) {
  const SubjectCatalogue& catalogue = *w.world.protocol().info().subjects;
  uint64_t polled = 0;
  for (const auto& [id, m] : w.record.messages)
    if (m.from == candidate && m.is(catalogue.poll_type) && m.sent_event <= w.event) polled = m.sent_event;
  return server_bit(candidate) |
         w.heard(candidate, PAXO_MESSAGE(m.is(catalogue.poll_reply_type) && m.arrived_event > polled &&
                                         m.label.traits.reply == ReplyKind::positive));
}

/// Returns whether a request for support has reached server `id`, which has not given it.
inline bool has_refused(const Witness& w, ServerId id, ServerId candidate, const Epoch& epoch) {
  const SubjectCatalogue& catalogue = *w.world.protocol().info().subjects;
  const auto is_asked = [&](const char* type) {
    return contains(w.heard(id, PAXO_MESSAGE(m.is(type) && is_equal(m.label.epoch, epoch))), candidate);
  };
  return is_asked(catalogue.request_type)
             ? !contains(w.supporters(candidate, epoch), id)
             : is_asked(catalogue.poll_type) && !contains(pre_votes(w, candidate), id);
}

/// Returns whether the new leader's log begins with the one that `donor` had.
inline bool continues_log(const Witness& w, ServerId leader, ServerId donor) {
  const Durable<Command>&old = *w.before(donor).log, &log = *w.now(leader).log;
  for (LogIndex index = std::max(old.facts().gone, log.facts().gone) + 1; index <= old.facts().length;
       ++index)
    if (old.identity(index) != log.identity(index)) return false;
  return contains(w.supporters(leader, w.facts(leader).leads), donor);
}

inline bool has_longer_log(const Witness& w, const StoryClaim& c) {
  return w.before(c.server).log->facts().length > w.before(c.other).log->facts().length;
}

inline void add_election_checks(KindChecks& checks) {
  using namespace claims;
  checks.insert({
      {&kHeardNobody, PAXO_CHECK_THAT(last_round(w, c) == 0)},
      {&kHeardOnly, PAXO_CHECK_THAT(last_round(w, c) == c.servers)},
      {&kLeftConfiguration,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.configuration(id).id > w.configuration(c.server).id)))},
      {&kLinksReachQuorum, PAXO_CHECK_THAT(w.can_elect(c.server, w.peers(c.server)))},
      {&kRoundEnds,
       PAXO_CHECK_THAT(w.all(
           c.servers, PAXO_SERVER(w.record.ever(id, w.event, UINT64_MAX,
                                                PAXO_STATE(contains(s.aims.suspects, c.other) &&
                                                           w.record.times_us[s.event] - w.world.now_us() <=
                                                               w.world.config().election_timeout_us)))))},
      {&kHasHigherBallot,
       PAXO_CHECK_THAT(w.now(c.other).aims.stands == c.epoch && c.epoch > w.facts(c.server).promised)},
      {&kDifferentEpochs,
       PAXO_CHECK_THAT(!w.all(c.servers, PAXO_SERVER(is_equal(w.facts(id).promised, c.epoch))))},
      {&kStandsFor, PAXO_CHECK_THAT(w.facts(c.server).promised.number == c.count &&
                                    w.facts(c.server).promised.owner == c.server)},
      {&kTooFewPreVotes, PAXO_CHECK_THAT(w.facts(c.server).promised.number < c.epoch.number &&
                                         !w.can_elect(c.server, pre_votes(w, c.server)))},
      {&kOutbidsPromise, PAXO_CHECK_THAT(w.before(c.server).facts.promised == c.epoch &&
                                         w.now(c.server).aims.stands > c.epoch)},
      {&kOwnSupport, PAXO_CHECK_THAT(w.supporters(c.server, c.epoch) == c.servers)},
      {&kOwnPreVote, PAXO_CHECK_THAT(pre_votes(w, c.server) == c.servers)},
      {&kSupportOf,
       PAXO_CHECK_THAT((c.servers & ~(w.supporters(c.server, c.epoch) | pre_votes(w, c.server))) == 0)},
      {&kRefused, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(has_refused(w, id, c.server, c.epoch))))},
      {&kSupportMissing, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.facts(id).promised == c.epoch)) &&
                                         (c.servers & w.supporters(c.server, c.epoch)) == 0)},
      {&kNoAnswer,
       PAXO_CHECK_THAT((c.servers & (w.facts(c.server).promised == c.epoch ? w.supporters(c.server, c.epoch)
                                                                           : pre_votes(w, c.server))) == 0)},
      {&kMoved, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(is_equal(w.facts(id).promised, c.epoch))))},
      {&kOnlyMoved,
       PAXO_CHECK_THAT(c.servers == w.where(PAXO_SERVER(is_equal(w.facts(id).promised, c.epoch))))},
      {&kLacksLogs,
       PAXO_CHECK_THAT(c.epoch.owner == c.server &&
                       (!w.is_up(c.server) || !w.can_elect(c.server, w.supporters(c.server, c.epoch))))},
      {&kRecovering, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.is_joining(id))))},
      {&kCannotTakeOver, PAXO_CHECK_THAT(w.now(c.server).status == ServerStatus::down)},
      {&kWasInEpoch, PAXO_CHECK_THAT(is_equal(w.before(c.server).facts.promised, c.epoch))},
      {&kLearnsOfEpoch,
       PAXO_CHECK_THAT(is_higher(c.epoch, w.before(c.server).facts.promised) &&
                       (w.facts(c.server).promised == c.epoch || w.now(c.server).aims.follows == c.epoch))},
      {&kLedInEpoch, PAXO_CHECK_THAT(w.before(c.server).facts.leads == c.epoch)},
      {&kHadJoinedHigher, PAXO_CHECK_THAT(w.before(c.server).facts.promised == c.epoch &&
                                          is_higher(c.epoch, w.before(c.server).facts.leads))},
      {&kToldBy,
       PAXO_CHECK_THAT(contains(w.heard(c.server, PAXO_MESSAGE(m.arrived_event == w.event)), c.other))},
      {&kSameLogs, PAXO_CHECK_THAT(c.count == count_of(w.supporters(c.server, w.facts(c.server).leads)) &&
                                   w.all(w.supporters(c.server, w.facts(c.server).leads),
                                         PAXO_SERVER(continues_log(w, c.server, id) &&
                                                     w.before(id).log->facts().length ==
                                                         w.before(c.server).log->facts().length)))},
      {&kAdoptsSomeLog, PAXO_CHECK_THAT(w.facts(c.server).leads && !w.before(c.server).facts.leads)},
      {&kKeepsOwnLog, PAXO_CHECK_THAT(continues_log(w, c.server, c.server))},
      {&kFindsEmptyLogs, PAXO_CHECK_THAT(w.all(w.supporters(c.server, w.facts(c.server).leads),
                                               PAXO_SERVER(w.before(id).log->facts().length == 0)))},
      {&kAdoptsLog, PAXO_CHECK_THAT(continues_log(w, c.server, c.other))},
      {&kOwnLogIsLonger, has_longer_log},
      {&kLogIsLonger, has_longer_log},
  });
}

/// Returns how many of the entries that the claim's server has decided were missing from its log at `event`.
inline LogIndex count_missing(const Witness& w, ServerId id, uint64_t event) {
  const Durable<Command>& log = *w.record.at(id, event).log;
  LogIndex missing = 0;
  for (LogIndex index = log.facts().gone + 1; index <= w.facts(id).decided; ++index)
    if (log.identity(index) != w.record.decisions.at(index).identity) ++missing;
  return missing;
}

/// Returns whether the claim's server lacked exactly `count` of its decided entries at some earlier action.
inline bool had_missed(const Witness& w, const StoryClaim& c, LogIndex count) {
  return std::any_of(w.record.actions.begin(), w.record.actions.end(), [&](const auto& action) {
    return action.first <= w.event && count_missing(w, c.server, action.first) == count;
  });
}

/// Returns whether each of the claim's servers has had its entry, and no longer has.
inline bool have_lost(const Witness& w, const StoryClaim& c) {
  return w.all(
      c.servers,
      PAXO_SERVER(!w.has(id, c.index, c.entry) &&
                  w.record.ever(id, 0, w.event, PAXO_STATE(Witness::is_entry(s.log->at(c.index), c.entry)))));
}

/// Returns whether the claim's request has ever been at another index, or in a log as another attempt.
inline bool has_other_copy(const Witness& w, const StoryClaim& c) {
  const auto has_copy = [&](const GlobalRecord::State& state) {
    for (LogIndex index = 1; index <= state.log->facts().length; ++index)
      if (const Command* command = state.log->at(index);
          command != nullptr && (index != c.index || !Witness::is_entry(command, c.entry)) &&
          Witness::is_request(*command, c.entry))
        return true;
    return false;
  };
  return std::any_of(w.record.states.begin(), w.record.states.end(), [&](const auto& server) {
    return w.record.ever(server.first, 0, UINT64_MAX, has_copy);
  });
}

/// Returns whether server `id` has had a log like that at some time while it led.
template <class Predicate>
bool led_with(const Witness& w, ServerId id, const Predicate& holds) {
  return w.record.ever(id, 0, w.event, PAXO_STATE(s.facts.leads && holds(*s.log)));
}

/// Unlike Witness::is_decided(), this tells a configuration entry from a no-op.
inline bool is_other_decided(const Witness& w, const StoryClaim& c) {
  return w.where(PAXO_SERVER(w.facts(id).decided >= c.index && w.now(id).log->at(c.index) != nullptr &&
                             !w.has(id, c.index, c.entry))) != 0;
}

inline bool is_in_leaders_log(const Witness& w, const StoryClaim& c) {
  return w.has(c.server, c.index, c.entry) || w.is_decided(c.index, c.entry, w.event) ||
         led_with(w, c.server,
                  [&](const Durable<Command>& log) { return Witness::is_entry(log.at(c.index), c.entry); });
}

/// Returns whether the claim's server has its entry, but has taken over with a supporter's log that ended
/// earlier.
inline bool is_appended_again(const Witness& w, const StoryClaim& c) {
  const Epoch& epoch = w.facts(c.server).leads;
  if (!epoch || !w.has(c.server, c.index, c.entry)) return false;
  uint64_t before = w.event;
  while (before > 0 && w.record.at(c.server, before).facts.leads == epoch) --before;
  if (w.world.protocol().info().subjects->log_order == LogOrder::per_index)
    return w.all(w.supporters(c.server, epoch),
                 PAXO_SERVER(!Witness::is_entry(w.record.at(id, before).log->at(c.index), c.entry)));
  return w.where([&](ServerId id) {
    const Durable<Command>&old = *w.record.at(id, before).log, &log = *w.now(c.server).log;
    const LogIndex length = old.facts().length;
    return contains(w.supporters(c.server, epoch), id) && length < c.index &&
           (length <= std::max(old.facts().gone, log.facts().gone) ||
            old.identity(length) == log.identity(length));
  }) != 0;
}

/// Returns whether the claim's server leads, and has no entry of its own term.
inline bool lacks_own_entry(const Witness& w, const StoryClaim& c) {
  const Facts& facts = w.facts(c.server);
  return facts.leads && w.now(c.server).log->created_in(facts.length).number < facts.leads.number;
}

inline bool is_waiting(const Witness& w, const StoryClaim& c) {
  const uint64_t identity = w.now(first_of(c.servers)).log->identity(c.index);
  return (w.holders(c) & w.where(PAXO_SERVER(w.now(id).log->identity(c.index) == identity))) == c.servers &&
         (!w.record.decisions.contains(c.index) || w.record.decisions.at(c.index).event > w.event);
}

inline bool is_open(const Witness& w, const StoryClaim& c) {
  return w.where(PAXO_SERVER(w.awaits(id, c.entry))) != 0 ||
         (w.is_in_a_log(c.entry) && (c.entry.request == 0 || w.decided_indexes(c.entry, w.event).empty()));
}

inline LogIndex count_later_losses(const Witness& w, const StoryClaim& c) {
  LogIndex count = 0;
  const Durable<Command>& old = *w.before(c.server).log;
  for (LogIndex index = c.index + 1; index <= old.facts().length; ++index)
    if (old.at(index) != nullptr && old.at(index)->number != 0 &&
        old.identity(index) != w.now(c.server).log->identity(index))
      ++count;
  return count;
}

inline bool has_future_in(const Witness& w, const StoryClaim& c, FutureState state) {
  const FutureRecord* future = w.future(c.server, c.entry);
  return future != nullptr && future->state == state;
}

/// Returns whether the claim's server has refused that many messages of the other, since an action or since
/// the other has taken over.
inline bool has_refused_entries(const Witness& w, const StoryClaim& c) {
  const auto count_since = [&](uint64_t first) {
    return static_cast<uint64_t>(
        std::count_if(w.record.messages.begin(), w.record.messages.end(), [&](const auto& one) {
          const GlobalRecord::Message& m = one.second;
          return m.from == c.server && m.to == c.other && m.sent_event >= first && m.sent_event <= w.event &&
                 m.label.traits.reply == ReplyKind::negative && !is_poll(w, m) &&
                 !m.is(w.world.protocol().info().subjects->support_type);
        }));
  };
  for (uint64_t first = w.event; first > 0; --first)
    if ((w.record.actions.contains(first) ||
         w.record.at(c.other, first - 1).facts.leads != w.record.at(c.other, first).facts.leads) &&
        count_since(first) == c.count)
      return true;
  return false;
}

/// Returns whether a message from the claim's other server has brought each of these entries.
inline bool has_received_entries(const Witness& w, const StoryClaim& c) {
  for (LogIndex index = c.index; index < c.index + c.count; ++index) {
    const auto identity_at = [&](uint64_t event) {
      return w.record.at(c.server, event).log->identity(index);
    };
    if (!w.record.any_message(PAXO_MESSAGE(
            m.from == c.other && m.to == c.server && m.arrived_event <= w.event &&
            (identity_at(m.arrived_event) != identity_at(m.arrived_event - 1) ||
             // A recovering replica installs the log only with the last of the replies that it needs.
             (w.record.at(c.server, m.arrived_event).facts.standing == Standing::joining &&
              identity_at(w.event) != identity_at(m.arrived_event))))))
      return false;
  }
  return true;
}

inline void add_entry_checks(KindChecks& checks) {
  using namespace claims;
  checks.insert({
      {&kFollowNow, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.follows(id, c.other))))},
      {&kIsNewServer, PAXO_CHECK_THAT(w.record.at(c.server, 0).status == ServerStatus::down ||
                                      w.record.at(c.server, 0).facts.runs == 0)},
      {&kRefusedEntries, has_refused_entries},
      {&kSentEntries, has_received_entries},
      {&kHadMissed, PAXO_CHECK_THAT(had_missed(w, c, c.count))},
      {&kInstalledSnapshot,
       PAXO_CHECK_THAT(contains(w.heard(c.server, PAXO_MESSAGE(m.has_snapshot)), c.other) &&
                       w.now(c.server).log->facts().gone > 0)},
      {&kFollowsInEpoch, PAXO_CHECK_THAT(w.follows(c.server, c.other) && w.facts(c.other).leads == c.epoch)},
      {&kKeepsPromise, PAXO_CHECK_THAT(w.facts(c.server).promised == c.epoch &&
                                       is_higher(w.now(c.server).aims.follows, c.epoch))},
      {&kKnowsDecided, PAXO_CHECK_THAT(w.facts(c.server).decided == c.index)},
      {&kLogWasComplete, PAXO_CHECK_THAT(had_missed(w, c, 0))},
      {&kKeepLeftover,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.has(id, c.index, c.entry) &&
                                                    w.now(id).log->identity(c.index) !=
                                                        w.now(c.other).log->identity(c.index))))},

      {&kWaitedForLeader,
       PAXO_CHECK_THAT(w.future(c.server, c.entry) != nullptr &&
                       w.record.ever(c.other, w.future(c.server, c.entry)->made_event, w.event,
                                     PAXO_STATE(s.facts.leads != w.facts(c.other).leads)))},
      {&kCopyOverwritten, PAXO_CHECK_THAT(have_lost(w, c) && has_other_copy(w, c) &&
                                          w.now(c.server).log->identity(c.index) != 0)},
      {&kCopyDeleted, PAXO_CHECK_THAT(have_lost(w, c) && has_other_copy(w, c) &&
                                      w.now(c.server).log->identity(c.index) == 0)},
      {&kLostInCrash,
       PAXO_CHECK_THAT(w.now(c.server).status == ServerStatus::down && !w.has(c.server, c.index, c.entry))},
      {&kNewLeadersLog,
       PAXO_CHECK_THAT(w.where(PAXO_SERVER(w.takeovers(id, 0) > w.takeovers(id, w.event))) != 0)},
      {&kLeadersLog, PAXO_CHECK_THAT(led_with(w, c.server, [](const Durable<Command>&) { return true; }))},
      {&kServersLog, PAXO_CHECK_THAT(w.now(c.server).log->facts().length >= c.index)},
      {&kHasInstead, is_in_leaders_log},
      {&kHasRetryInstead, is_in_leaders_log},
      {&kAppendedAgain, is_appended_again},
      {&kLacksIt, PAXO_CHECK_THAT(!w.has(c.server, c.index, c.entry))},
      {&kNeverDecided, PAXO_CHECK_THAT(c.entry.request == 0 ? !w.is_decided(c.index, c.entry, w.event) ||
                                                                  c.which[0] != 0 || is_other_decided(w, c)
                                                            : w.decided_indexes(c.entry, w.event).empty())},
      {&kCopyNeverDecided, PAXO_CHECK_THAT(!w.is_decided(c.index, c.entry, w.event))},
      {&kInNoLogThere, PAXO_CHECK_THAT(c.entry.identity == 0 || w.holders(c) == 0)},
      {&kOnlyHolders,
       PAXO_CHECK_THAT(c.entry.identity == 0 ? (c.servers & ~w.holders(c)) == 0 : w.holders(c) == c.servers)},
      {&kOnlyHoldersThere, PAXO_CHECK_THAT(w.holders(c) == c.servers)},
      {&kLaterLosses, PAXO_CHECK_THAT(count_later_losses(w, c) == c.count)},
      {&kInNoLog, PAXO_CHECK_THAT(!w.is_in_a_log(c.entry))},
      {&kFutureResolves, PAXO_CHECK_THAT(has_future_in(w, c, FutureState::resolved))},
      {&kCancelledBecause, PAXO_CHECK_THAT(std::any_of(w.world.told().begin(), w.world.told().end(),
                                                       [&](const World::Told& told) {
                                                         const std::string_view reason = told.news.reason;
                                                         return told.server == c.server &&
                                                                c.text.starts_with(
                                                                    reason.substr(0, reason.find('{')));
                                                       }))},
      {&kAttemptIsVoid, PAXO_CHECK_THAT(w.awaits(c.server, c.entry) ||
                                        std::none_of(w.record.decisions.begin(), w.record.decisions.end(),
                                                     [&](const auto& one) {
                                                       return Witness::is_entry(&one.second.command, c.entry);
                                                     }))},
      {&kStopsWaiting, PAXO_CHECK_THAT(w.now(c.server).status != ServerStatus::down &&
                                       has_future_in(w, c, FutureState::unknown))},
      {&kProposerCrashed, PAXO_CHECK_THAT(w.now(c.server).status == ServerStatus::down &&
                                          w.latest(c.entry, HistoryEventKind::ok) == nullptr)},

      {&kDecidedUnnoticed,
       PAXO_CHECK_THAT(w.awaits(c.server, c.entry) && !w.decided_indexes(c.entry, w.event).empty())},
      {&kWaitsOutsideLogs, PAXO_CHECK_THAT(w.awaits(c.server, c.entry) && !w.is_in_a_log(c.entry) &&
                                           w.decided_indexes(c.entry, w.event).empty())},
      {&kOldCopy, PAXO_CHECK_THAT(w.is_decided(c.count, c.entry, w.event) && w.holders(c) == c.servers)},
      {&kDecisionForgotten,
       PAXO_CHECK_THAT(w.is_decided(c.index, c.entry, w.event) && w.holders(c) == c.servers &&
                       w.record.decided_at(w.event) < c.index)},
      {&kWillLearnAgain, lacks_own_entry},
      {&kWillLearn, PAXO_CHECK_THAT(lacks_own_entry(w, c) && w.facts(c.server).decided < c.index &&
                                    w.record.decided_at(w.event) >= c.index)},
      {&kDisplaced,
       PAXO_CHECK_THAT((c.servers & ~w.holders(c)) == 0 && w.record.decisions.contains(c.index) &&
                       w.record.decisions.at(c.index).identity !=
                           w.now(first_of(c.servers)).log->identity(c.index))},
      {&kWaitsInLog, is_waiting},
      {&kWaitsInLogs, is_waiting},
      {&kLeaderLacksIt, PAXO_CHECK_THAT(w.facts(c.server).leads && !w.has(c.server, c.index, c.entry))},
      {&kFromEarlierEpoch, PAXO_CHECK_THAT(is_waiting(w, c) && lacks_own_entry(w, c))},
      {&kUndecided, is_waiting},
      {&kAlsoWaiting, is_open},
      {&kWaitingToo, is_open},
      {&kMoreWaiting, PAXO_CHECK_THAT(c.count > 0 && c.count < w.world.futures().made())},
  });
}

inline bool is_told(const Witness& w, const StoryClaim& c, std::string_view result) {
  return w.happens(c, HistoryEventKind::ok) && w.latest(c.entry, HistoryEventKind::ok)->text.view() == result;
}

inline bool is_answered(const Witness& w, const StoryClaim& c) {
  return w.happens(c, HistoryEventKind::ok) || w.happens(c, HistoryEventKind::failed);
}

/// Returns the index after which the claim's read has been answered, or -1 if it had a log entry.
inline int64_t read_index(const Witness& w, const StoryClaim& c) {
  for (const World::ReadAt& read : w.world.reads())
    if (Witness::is_request(read.command, c.entry)) return static_cast<int64_t>(read.index);
  return -1;
}

/// Returns the highest index that had been decided when the claim's request was first sent.
inline int64_t decided_when_sent(const Witness& w, const StoryClaim& c) {
  const uint64_t sent = w.latest(c.entry, HistoryEventKind::invoked)->event;
  return std::count_if(w.record.decisions.begin(), w.record.decisions.end(),
                       [&](const auto& one) { return one.second.event < sent; });
}

/// Returns the servers to which the claim's request has been sent, in order.
inline std::vector<ServerId> attempts(const Witness& w, const StoryClaim& c) {
  std::vector<ServerId> servers;
  for (uint64_t at = 1; at <= w.world.history().length(); ++at)
    if (const HistoryEvent& one = w.world.history().at(at);
        !one.ends() && Witness::is_request(one.command, c.entry))
      servers.push_back(one.server);
  return servers;
}

inline bool has_copy_at(const Witness& w, const StoryClaim& c) {
  const Command* command = w.now(c.server).log->at(c.index);
  return command != nullptr && Witness::is_request(*command, c.entry);
}

inline bool has_ended(const Witness& w, const EntryName& request) {
  using enum HistoryEventKind;
  return w.latest(request, ok) != nullptr || w.latest(request, failed) != nullptr ||
         w.latest(request, unknown) != nullptr;
}

/// Returns whether something of this kind happens to a client's request later, and was sent later.
inline bool happens_later(const Witness& w, HistoryEventKind kind) {
  const History& history = w.record.last_world().history();
  for (uint64_t at = w.world.history().length() + 1; at <= history.length(); ++at)
    if (history.at(at).kind == kind && history.at(at).command.client != 0) return true;
  return false;
}

inline void add_request_checks(KindChecks& checks) {
  using namespace claims;
  using enum HistoryEventKind;
  checks.insert({
      {&kAnswers, is_answered},
      {&kAnswersClient, is_answered},
      {&kResult, PAXO_CHECK_THAT(is_told(w, c, c.text))},
      {&kNoValue, PAXO_CHECK_THAT(is_told(w, c, "") && c.entry.label == "get " + c.text)},
      {&kRequestFailed,
       PAXO_CHECK_THAT(w.happens(c, failed) && w.latest(c.entry, failed)->text.view() == c.text)},
      {&kSwapped, PAXO_CHECK_THAT(is_told(w, c, "true"))},
      {&kNotSwapped,
       PAXO_CHECK_THAT(is_told(w, c, "false") && c.entry.label.starts_with("cas " + c.text + " "))},
      {&kValueWasNot, PAXO_CHECK_THAT(parse_operation(c.entry.label).expected == c.text)},
      {&kRepeatsResult,
       PAXO_CHECK_THAT(!w.decided_indexes(c.entry, w.event - 1).empty() &&
                       w.before(c.server).facts.decided >= w.decided_indexes(c.entry, w.event - 1).front())},
      {&kResends, PAXO_CHECK_THAT(w.happens(c, asked) && w.world.client_timeouts() > 0)},
      {&kTimesOutForGood, PAXO_CHECK_THAT(w.happens(c, unknown) && w.world.client_timeouts() > 0)},
      {&kGivesUp, PAXO_CHECK_THAT(w.happens(c, unknown))},
      {&kOutcomeUnknown, PAXO_CHECK_THAT(w.happens(c, unknown))},
      {&kUnanswered, PAXO_CHECK_THAT(attempts(w, c).size() > 1 && attempts(w, c).end()[-2] == c.server)},
      {&kNotRunning, PAXO_CHECK_THAT(!w.is_up(c.server))},
      {&kCannotTell, PAXO_CHECK_THAT(w.happens(c, asked))},
      {&kTimesSent, PAXO_CHECK_THAT(attempts(w, c).size() == c.count)},
      {&kCopiesInLog, has_copy_at},
      {&kCopyAt, has_copy_at},
      {&kSessionFilters, PAXO_CHECK_THAT(w.world.config().sessions)},
      {&kNothingFilters, PAXO_CHECK_THAT(!w.world.config().sessions)},
      {&kReadsEmptyState, PAXO_CHECK_THAT(read_index(w, c) == 0)},
      {&kReadsState, PAXO_CHECK_THAT(read_index(w, c) == static_cast<int64_t>(c.index))},
      {&kReadIsFresh, PAXO_CHECK_THAT(read_index(w, c) >= decided_when_sent(w, c))},
      {&kReadMayBeStale, PAXO_CHECK_THAT(read_index(w, c) < static_cast<int64_t>(c.index) &&
                                         static_cast<int64_t>(c.index) <= decided_when_sent(w, c))},
      {&kThroughLog, PAXO_CHECK_THAT(!w.decided_indexes(c.entry, w.event).empty())},
      {&kStillWaits, PAXO_CHECK_THAT(attempts(w, c).size() > 1 && !has_ended(w, c.entry))},
      {&kClientsContinue, PAXO_CHECK_THAT(happens_later(w, invoked) || happens_later(w, asked))},
      {&kClientsUnanswered, PAXO_CHECK_THAT(!happens_later(w, ok))},
  });
}

/// Returns whether no server changes its epoch, its role or its configuration any more, nor, with `logs`, its
/// log.
inline bool stays_calm(const Witness& w, bool logs) {
  return w.where([&](ServerId id) {
    const Facts& now = w.facts(id);
    return w.record.ever(
        id, w.event, UINT64_MAX,
        PAXO_STATE(((logs || w.seen.has_log) && s.facts.promised != now.promised) ||
                   s.facts.leads != now.leads || s.facts.runs != now.runs ||
                   (logs && (s.facts.length != now.length || s.facts.decided != now.decided))));
  }) == 0;
}

/// Returns whether any message but a heartbeat is sent later.
inline bool sends_more(const Witness& w) {
  return w.record.any_message(
      PAXO_MESSAGE(m.sent_event > w.event && m.label.family != MessageFamily::heartbeat));
}

/// Returns whether the claim has the number and the longest of the gaps that end from `first_us` on, and
/// begin by `last_us`. A duration counts as it is displayed.
inline bool fits_gaps(const Witness& w, const StoryClaim& c, TimeUs first_us, TimeUs last_us) {
  uint64_t count = 0;
  TimeUs longest_us = 0;
  for (const GlobalRecord::Gap& gap : w.record.gaps) {
    if (gap.to_us < first_us || gap.from_us > last_us) continue;
    ++count;
    longest_us = std::max(longest_us, std::min(gap.to_us, last_us) - gap.from_us);
  }
  const auto shown = [](TimeUs time_us) { return format_metric(MetricDefinition::Unit::duration, time_us); };
  return std::min<uint64_t>(count, 2) == std::min<uint64_t>(c.count, 2) &&
         shown(longest_us) == shown(c.time_us) && (c.kind != &claims::kRecoveredOften || count == c.count);
}

inline bool has_recovered(const Witness& w, const StoryClaim& c) {
  const std::vector<JournalEntry>& journal = w.run.journal();
  const TimeUs acted_us = journal.empty() ? 0 : w.record.times_us[journal.back().after_event + 1];
  return w.deciders() != 0 && fits_gaps(w, c, acted_us, w.world.now_us());
}

/// Returns whether a write is answered if one is sent to every running server, again and again.
inline bool answers_a_write(World world, int rounds) {
  const uint64_t known = world.history().length();
  for (int round = 0; round < rounds; ++round) {
    for (ServerId id = 1; id <= world.hosts().size(); ++id)
      (void)world.perform({.kind = ActionKind::propose, .a = id, .text = "probe=1"});
    const TimeUs until_us = world.now_us() + 3 * world.config().election_timeout_us;
    while (world.next_event_us() >= 0 && world.next_event_us() <= until_us) world.step();
    world.advance_to(until_us);
    for (uint64_t at = known + 1; at <= world.history().length(); ++at)
      if (const HistoryEvent& one = world.history().at(at);
          one.command.label() == "probe=1" &&
          (one.kind == HistoryEventKind::ok ||
           (one.ends() && world.traits().decides_one_value && world.host(one.server)->facts.decided > 0)))
        return true;
  }
  return false;
}

inline bool is_repair(const Witness& w, const StoryClaim& c) {
  World world = w.world;
  for (const Action& action : w.repair->actions)
    if (!world.perform(action)) return false;
  return c.text == repair_commands(*w.repair, {}) && answers_a_write(world, 40);
}

inline void add_rest_checks(KindChecks& checks) {
  using namespace claims;
  checks.insert({
      {&kStuck, PAXO_CHECK_THAT(!answers_a_write(w.world, 3))},
      {&kRecovered, has_recovered},
      {&kRecoveredOften, has_recovered},
      {&kGapLasted, has_recovered},
      {&kGapsLasted, has_recovered},
      {&kRepair, is_repair},
      {&kLimitReached, PAXO_CHECK_THAT(w.event >= kMaxRunEvents || w.event == w.record.last_world().event())},
      {&kRepeats,
       PAXO_CHECK_THAT(
           w.where(PAXO_SERVER(w.campaigns(id, w.event) ||
                               (w.seen.decides_one_value &&
                                w.record.ever(id, w.event, UINT64_MAX,
                                              PAXO_STATE(s.aims.stands > w.now(id).aims.stands))))) != 0)},
      {&kNothingNewForLong, PAXO_CHECK_THAT(w.where(PAXO_SERVER(w.takeovers(id, w.event) > 0)) == 0)},
      {&kNothingNew, PAXO_CHECK_THAT(stays_calm(w, false))},
      {&kOnlyResends, PAXO_CHECK_THAT(stays_calm(w, true) && sends_more(w))},
      {&kNothingMore, PAXO_CHECK_THAT(stays_calm(w, true) && !sends_more(w))},
      {&kNoLeaderLasts, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.campaigns(id, w.event))) &&
                                        w.where(PAXO_SERVER(w.takeovers(id, w.event) > 0)) != 0)},
      {&kKeepsComingBack, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.takeovers(id, w.event) > 0)))},
      {&kElectionsFail, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.campaigns(id, w.event) &&
                                                                     w.takeovers(id, w.event) == 0)))},
  });
}

}  // namespace paxoscope::story_test
