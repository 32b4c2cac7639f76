// Says for each sentence of a stage's reason, and for the headlines that speak of the past or the future,
// when it is true.
#pragma once

#include <string_view>
#include <utility>

#include "tests/lab/story/fact_checks.h"
#include "tests/lab/story/step_truth.h"

namespace paxoscope::story_test {

inline ConfigurationId configuration_of(const StoryClaim& c) {
  return c.milestone->as<MembersDetail>().configuration;
}

inline bool sends_entry(const Witness& w, const StoryClaim& c) {
  return w.sends(c.server, PAXO_MESSAGE(m.label.family != MessageFamily::heartbeat));
}

inline bool have_promised(const Witness& w, const StoryClaim& c) {
  return w.all(c.servers, PAXO_SERVER(is_equal(w.facts(id).promised, c.epoch)));
}

inline bool has_won(const Witness& w, const StoryClaim& c) {
  const ServerSet joined =
      w.where(PAXO_SERVER(w.record.ever(id, 0, w.event, PAXO_STATE(s.facts.promised == c.epoch))));
  return w.facts(c.server).leads == c.epoch && w.can_elect(c.server, joined);
}

/// Returns whether a quorum of the claim's server has had its entry, in any of its configurations.
inline bool is_on_quorum(const Witness& w, const StoryClaim& c) {
  const ServerSet holders = w.where(
      PAXO_SERVER(w.record.ever(id, 0, w.event, PAXO_STATE(Witness::is_entry(s.log->at(c.index), c.entry)))));
  const Quorum quorum = w.world.host(c.server)->server->quorum(c.index);
  return count_of(holders & quorum.members) >= quorum.count || w.can_accept(c.server, holders);
}

inline bool is_first_decision(const Witness& w, const StoryClaim& c) {
  return w.record.decisions.at(c.index).event == w.event &&
         std::none_of(w.record.decisions.begin(), w.record.decisions.end(), [&](const auto& one) {
           return one.second.event < w.event &&
                  w.record.at(c.server, one.second.event).facts.leads == c.epoch &&
                  w.record.at(c.server, one.second.event).event == one.second.event;
         });
}

inline bool all_running_agree(const Witness& w, const StoryClaim& c) {
  return w.agree(w.running() & w.members(first_of(c.servers)), c.index);
}

inline bool survives(const Witness& w, const StoryClaim& c) {
  return w.survives(c);
}

inline bool has_all_decided(const Witness& w, const StoryClaim& c) {
  const Durable<Command>& log = *w.now(c.server).log;
  return std::all_of(w.record.decisions.begin(), w.record.decisions.end(), [&](const auto& one) {
    return one.second.event > w.event || one.first <= log.facts().gone ||
           log.identity(one.first) == one.second.identity;
  });
}

inline bool has_mark(const Witness& w, const StoryClaim& c) {
  return is_borne_out(*c.milestone, w.run.observe({c.index, 1}), w.world);
}

/// Returns whether no future of the proposer that the mark covers is still open.
inline bool has_settled_below_mark(const Witness& w, const StoryClaim& c) {
  const World::Host& host = *w.world.host(c.other);
  std::vector<News<Command>> open;
  if (host.server) host.server->open_attempts(open);
  const AttemptName own = w.now(first_of(w.holders(c))).log->attempt(c.index);
  return std::none_of(open.begin(), open.end(), [&](const News<Command>& one) {
    return one.attempt.incarnation == own.incarnation &&
           one.attempt.counter < c.milestone->as<MarkDetail>().low_water_mark;
  });
}

inline bool keep_trying(const Witness& w, const StoryClaim& c) {
  return w.all(c.servers, PAXO_SERVER(w.campaigns(id, 0))) && w.facts(c.server).leads != c.epoch;
}

/// Returns the check of the sentence that begins like this, or null.
inline ClaimCheck consequence_check(std::string_view wording) {
  static constexpr std::pair<std::string_view, ClaimCheck> kChecks[] = {
      // Every protocol's
      {"The story leaves out the next such changes",
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.takeovers(id, w.event - 1) > 0)))},
      {"The story leaves out the clients' later",
       PAXO_CHECK_THAT(w.record.decisions.at(c.index).command.client != 0)},
      {"{set} {keeps|keep} trying", keep_trying},
      {"The story leaves out the {election}s that fail", keep_trying},
      {"{o} still answers, but its heartbeat reply",
       PAXO_CHECK_THAT(is_borne_out(*c.milestone, w.seen, w.world))},
      {"So its ballot, {b}, no longer counts",
       PAXO_CHECK_THAT(c.epoch.owner == c.other && w.now(c.server).aims.follows == c.epoch)},
      {"No server that knows of it can reach",
       PAXO_CHECK_THAT(w.where(PAXO_SERVER(w.is_up(id) && w.configuration(id).id >= configuration_of(c) &&
                                           (w.listeners(id) & c.servers) != 0)) == 0)},
      {"It existed only in the memory of {s}",
       PAXO_CHECK_THAT(!w.facts(c.server).leads && w.configuration(c.server).members != c.servers)},
      {"The news has reached {s} through {o}",
       PAXO_CHECK_THAT(contains(w.heard(c.server, PAXO_MESSAGE(m.arrived_event == w.event)), c.other))},
      {"It is the first new", is_first_decision},
      // OmniPaxos
      {"They now reject lower ballots", have_promised},
      {"Each Promise reports a log's accepted ballot", PAXO_CHECK_THAT(c.epoch.owner == c.server)},
      {"A quorum has promised {b}, so no leader", has_won},
      {"A quorum has accepted it in ballot {b}",
       PAXO_CHECK_THAT(is_on_quorum(w, c) && w.facts(c.server).leads == c.epoch)},
      {"It sends the entry to its followers", sends_entry},
      {"It can no longer be lost", survives},
      {"A quorum of Accepted messages has told it",
       PAXO_CHECK_THAT(w.facts(c.server).leads && is_on_quorum(w, c))},
      {"Every running member has the same entries", all_running_agree},
      {"The future will say whether {e} is decided", PAXO_CHECK_THAT(w.awaits(c.server, c.entry))},
      {"A shadow entry tags the proposal", PAXO_CHECK_THAT(w.world.traits().has_shadow_log)},
      {"As far as {s} knows, another server may still have", PAXO_CHECK_THAT(w.awaits(c.server, c.entry))},
      {"{s} has learned that {e} is decided", PAXO_CHECK_THAT(w.is_decided(c.index, c.entry, w.event))},
      {"The mark says that {o} has settled", has_settled_below_mark},
      {"It takes effect at each server that decides {e}", has_mark},
      {"Every running member has decided {e}, which carries", all_running_agree},
      {"No future waits for those shadow entries", has_settled_below_mark},
      {"They are a quorum of the old configuration",
       PAXO_CHECK_THAT(w.can_accept(first_of(c.servers), c.servers))},
      {"Its members are {set}, and its ballots begin",
       PAXO_CHECK_THAT(w.configuration(c.server).members == c.servers &&
                       w.configuration(c.server).id == configuration_of(c))},
      {"{It|They} can now promise ballots",
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.facts(id).standing == Standing::member)))},
      {"It leads configuration {c}", PAXO_CHECK_THAT(w.facts(c.server).runs == c.epoch.configuration)},
      // Raft
      {"It increments its term, votes for itself",
       PAXO_CHECK_THAT(w.facts(c.other).promised == c.epoch &&
                       w.before(c.other).facts.promised.number + 1 == c.epoch.number &&
                       w.sends(c.other, PAXO_MESSAGE(m.is("RequestVote"))))},
      {"Each has voted for itself",
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(w.facts(id).promised.owner == id)))},
      {"Two majorities share a server",
       PAXO_CHECK_THAT(has_won(w, c) &&
                       w.where(PAXO_SERVER(
                           w.record.ever(id, 0, UINT64_MAX, PAXO_STATE(is_equal(s.facts.leads, c.epoch))))) ==
                           server_bit(c.server))},
      {"No voter's log is more up-to-date", has_all_decided},
      {"An entry of term {b} is on a majority",
       PAXO_CHECK_THAT(is_on_quorum(w, c) &&
                       w.now(c.server).log->created_in(c.index).number == c.epoch.number)},
      {"The entry keeps the leader's term",
       PAXO_CHECK_THAT(is_equal(w.now(c.server).log->created_in(c.index), w.facts(c.server).leads))},
      {"No candidate that lacks it can win now", survives},
      {"A majority of matchIndex values",
       PAXO_CHECK_THAT(
           is_on_quorum(w, c) &&
           is_equal(w.now(c.server).log->created_in(w.facts(c.server).decided), w.facts(c.server).promised))},
      {"The leader's later messages carry its commit index", all_running_agree},
      {"{s} sends {it|them} its log",
       PAXO_CHECK_THAT(w.facts(c.server).leads && (c.servers & ~w.configuration(c.server).learners) == 0)},
      {"From now on, it needs a majority of the old voters",
       PAXO_CHECK_THAT(w.configuration(c.server).outgoing != 0 &&
                       w.configuration(c.server).members == c.servers)},
      {"They include both majorities",
       PAXO_CHECK_THAT(
           w.where(PAXO_SERVER(w.configuration(id).outgoing != 0 && w.can_accept(id, c.servers))) != 0)},
      {"A configuration is in effect as soon as", PAXO_CHECK_THAT(w.members(c.server) == c.servers)},
      {"The membership change is complete",
       PAXO_CHECK_THAT(w.configuration(c.server).outgoing == 0 &&
                       w.configuration(c.server).begins <= w.facts(c.server).decided)},
      // Multi-Paxos
      {"It asks for promises, with one Prepare",
       PAXO_CHECK_THAT(w.sends(c.other, PAXO_MESSAGE(m.is("Prepare"))))},
      {"So it can skip phase 1", has_won},
      {"Every later leader will find it in phase 1", survives},
      {"Every running server has the same values", all_running_agree},
      // VR
      {"Nobody is elected: the view number determines",
       PAXO_CHECK_THAT(c.other == c.epoch.owner &&
                       w.where(PAXO_SERVER(
                           id != c.other &&
                           w.record.ever(id, 0, UINT64_MAX,
                                         PAXO_STATE(s.facts.leads && is_equal(s.facts.leads, c.epoch))))) ==
                           0)},
      {"They accept nothing more from the old primary", have_promised},
      {"It sends the operation to the backups", sends_entry},
      {"Every later view", survives},
      {"Every running replica can execute", all_running_agree},
  };
  for (const auto& [beginning, check] : kChecks)
    if (wording.starts_with(beginning)) return check;
  return nullptr;
}

/// Checks what a stage's headline says beyond the one instant that is_borne_out() looks at.
inline bool fits_history(const Witness& w, const StoryClaim& c) {
  const auto until_action = [&](ServerId id, const auto& holds) {
    return w.record.ever(id, w.event, w.record.next_action(w.event) - 1, holds);
  };
  switch (c.milestone->stage) {
    case Stage::support_refused:
      return w.all(c.servers, PAXO_SERVER(has_refused(w, id, c.other, c.epoch)));
    case Stage::campaign_failed:
      return c.milestone->as<DefeatDetail>().is_poll ||
             !until_action(c.other,
                           PAXO_STATE(s.facts.leads == c.epoch || (w.world.traits().rotates_leaders &&
                                                                   s.log->accepted().ballot == c.epoch)));
    case Stage::majority_joined:
      return w.can_elect(c.server, c.servers) &&
             w.all(c.servers, PAXO_SERVER(w.facts(id).promised == c.epoch));
    case Stage::leader_established:
      return w.before(c.server).facts.leads != c.epoch && w.facts(c.server).leads == c.epoch;
    case Stage::stepped_down:
      return c.milestone->as<StepDownDetail>().has_led == static_cast<bool>(w.before(c.server).facts.leads) &&
             (w.before(c.server).facts.leads ||
              !w.record.ever(c.server, w.event, UINT64_MAX, PAXO_STATE(s.facts.leads == c.epoch)));
    case Stage::elections_repeat:
      return keep_trying(w, c);
    case Stage::caught_up:
      return w.all(c.servers,
                   PAXO_SERVER(w.follows(id, c.other) && w.agree(server_bit(id), w.facts(id).decided)));
    case Stage::entry_stuck:
      // Once it has stepped down, a later leader may decide a new attempt at the same index.
      return !w.is_decided(c.index, c.entry, w.record.next_action(w.event)) ||
             w.record.at(c.server, w.record.decisions.at(c.index).event).facts.leads != c.epoch ||
             w.where(PAXO_SERVER(w.takeovers(id, w.event) > 0)) != 0;
    case Stage::entry_kept:
      return (w.supporters(c.server, w.facts(c.server).leads) &
              w.where(PAXO_SERVER(w.record.ever(
                  id, 0, w.event - 1, PAXO_STATE(Witness::is_entry(s.log->at(c.index), c.entry)))))) != 0;
    case Stage::entry_overwritten:
      return have_lost(w, c) &&
             c.milestone->as<LossDetail>().is_replaced == (w.now(c.server).log->identity(c.index) != 0);
    case Stage::partition_bridged:
      return w.all(c.servers, PAXO_SERVER(w.record.at(id, 0).status == ServerStatus::down &&
                                          w.peers(id) == w.running())) &&
             !w.all(w.running(), PAXO_SERVER(w.peers(id) == w.running()));
    case Stage::future_overwritten:
      return w.awaits(c.server, c.entry) && !w.has(c.server, c.index, c.entry);
    case Stage::future_retried:
      return w.future(c.server, c.entry) != nullptr && w.future(c.server, c.entry)->again > 0;
    case Stage::action:
    case Stage::remark:
    case Stage::violation:
    case Stage::late_arrival:
    case Stage::leader_missed:
    case Stage::quorum_lost:
    case Stage::leader_disconnected:
    case Stage::ballots_raised:
    case Stage::polled:
    case Stage::campaign:
    case Stage::rival_campaigns:
    case Stage::leader_announced:
    case Stage::followers_synchronized:
    case Stage::first_decision:
    case Stage::leaders_repeat:
    case Stage::proposed:
    case Stage::appended:
    case Stage::entry_left_out:
    case Stage::chosen:
    case Stage::decided:
    case Stage::decided_everywhere:
    case Stage::client_served:
    case Stage::read_answered:
    case Stage::client_timed_out:
    case Stage::client_answered:
    case Stage::entry_displaced:
    case Stage::future_resolved:
    case Stage::future_cancelled:
    case Stage::future_lost:
    case Stage::mark_replicated:
    case Stage::shadow_cleaned:
    case Stage::learners_added:
    case Stage::change_appended:
    case Stage::change_chosen:
    case Stage::configuration_begun:
    case Stage::configuration_committed:
    case Stage::fetch_started:
    case Stage::joined:
    case Stage::change_unheard:
    case Stage::change_abandoned:
    case Stage::change_learned:
    case Stage::rest:
      return true;  // Their headlines speak of one instant only.
    case Stage::ballot_started:
    case Stage::ballot_promised:
    case Stage::ballot_refused:
    case Stage::ballot_stuck:
    case Stage::value_picked:
    case Stage::value_chosen:
    case Stage::value_learned:
    case Stage::proposal_ended:
    case Stage::ballots_repeat:
    case Stage::query_started:
    case Stage::store_started:
    case Stage::value_stored:
    case Stage::operation_stuck:
    case Stage::operation_unanswered:
    case Stage::operation_ended:
      break;  // These have no StageText.
  }
  return false;
}

}  // namespace paxoscope::story_test
