// Says when each claim about ballots or registers is true.
#pragma once

#include <map>
#include <set>
#include <string>

#include "analysis/story/leaderless_claims.h"
#include "tests/lab/story/fact_checks.h"
#include "view/fields.h"
#include "view/named_text.h"

namespace paxoscope::story_test {

// --- Both storylines

inline bool has_roles(const Witness& w) {
  return w.world.protocol().info().supports.roles;
}

inline ServerSet acceptors_of(const Witness& w) {
  return w.where(PAXO_SERVER(!has_roles(w) || contains(w.world.config().roles.acceptors, id)));
}

inline ServerSet serving(const Witness& w) {
  return w.where(
      PAXO_SERVER(w.is_up(id) && (!has_roles(w) || contains(w.world.config().roles.proposers, id))));
}

inline uint32_t phase_quorum(const Witness& w, bool is_phase_two) {
  const WorldConfig& config = w.world.config();
  for (const World::Host& host : w.world.hosts())
    if (is_phase_two && host.server) return host.server->quorum(0).count;
  const uint32_t size = count_of(acceptors_of(w)),
                 write = config.write_quorum != 0 ? config.write_quorum : size / 2 + 1;
  if (is_phase_two) return write;
  return std::max(config.read_quorum != 0 ? config.read_quorum : size / 2 + 1, size + 1 - write);
}

inline bool keeps_safety(const Witness& w) {
  const auto switches = w.world.protocol().info().switches;
  for (size_t i = 0; i < switches.size(); ++i)
    if (!w.world.switches().on(static_cast<uint8_t>(i)) && switches[i].kind == SwitchKind::safety)
      return false;
  return !w.run.violated();
}

/// A disabled rule may shrink a quorum.
inline bool is_quorum_size(const Witness& w, uint64_t count, bool is_phase_two) {
  const uint32_t size = phase_quorum(w, is_phase_two);
  return count == size || (count < size && !keeps_safety(w));
}

/// Returns the claim's request's history event of this kind at the claim's server, if it happens now.
inline const HistoryEvent* happening(const Witness& w, const StoryClaim& c, HistoryEventKind kind) {
  const HistoryEvent* one = w.latest(c.entry, kind);
  return one != nullptr && one->event == w.event && one->server == c.server ? one : nullptr;
}

inline bool is_answered_with(const Witness& w, const StoryClaim& c, std::string_view result) {
  const HistoryEvent* answer = happening(w, c, HistoryEventKind::ok);
  return answer != nullptr && answer->text.view() == result;
}

/// Returns whether server `id` reports that it has counted exactly `replied` in a phase that needs `needed`.
inline bool has_counted(const Witness& w, ServerId id, ServerSet replied, uint64_t needed) {
  const ServerView& view = w.view(id);
  if (has_roles(w))
    return view.support.starts_with(concat(count_of(replied), " of ", needed)) &&
           find_field(view, "replies_from")->value.text ==
               (replied == 0 ? "none" : name_list(w.seen.names, replied, " "));
  return std::any_of(view.rounds.begin(), view.rounds.end(), [&](const RoundView& round) {
    return round.answered == replied && round.needed == needed;
  });
}

// --- Ballots

struct AcceptorState {
  Epoch promised;
  Epoch accepted;
  std::string value;
  std::string learned;  ///< Empty if it has learned nothing.
};

inline AcceptorState acceptor_in(const GlobalRecord::State& state) {
  ServerView view;
  state.log->describe({1, 1}, view);
  AcceptorState acceptor;
  if (const Field* promised = find_field(view, field_id::kPromised))
    acceptor = {promised->value.epoch, find_field(view, field_id::kAcceptedBallot)->value.epoch,
                find_field(view, field_id::kAcceptedValue)->value.text, ""};
  if (view.decided_index == 1) acceptor.learned = view.cells.front().label;
  return acceptor;
}

inline Epoch own_ballot(const Witness& w, ServerId id) {
  return find_field(w.view(id), field_id::kOwnBallot)->value.epoch;
}

/// Returns the acceptors that have ever accepted `value` in `ballot`.
inline ServerSet accepted_by(const Witness& w, const Epoch& ballot, const std::string& value) {
  return w.where(PAXO_SERVER(w.record.ever(
      id, 0, w.event, PAXO_STATE(acceptor_in(s).accepted == ballot && acceptor_in(s).value == value))));
}

inline bool is_chosen_value(const Witness& w, const std::string& value) {
  std::map<Epoch, ServerSet> acceptors;
  uint32_t most = 0;
  for (const auto& [id, states] : w.record.states)
    for (const GlobalRecord::State& state : states)
      if (const AcceptorState acceptor = acceptor_in(state);
          state.event <= w.event && acceptor.value == value)
        most = std::max(most, count_of(acceptors[acceptor.accepted] |= server_bit(id)));
  return !w.seen.chosen.empty() && most >= phase_quorum(w, true);
}

/// Returns the state of acceptor `id` just before it promised `ballot`, if it has.
inline std::optional<AcceptorState> before_promise(const Witness& w, ServerId id, const Epoch& ballot) {
  const std::vector<GlobalRecord::State>& states = w.record.states.at(id);
  for (size_t i = states.size(); i-- > 1;)
    if (states[i].event <= w.event && acceptor_in(states[i]).promised == ballot &&
        acceptor_in(states[i - 1]).promised != ballot)
      return acceptor_in(states[i - 1]);
  return std::nullopt;
}

/// Returns the servers whose promises for the ballot have reached its proposer, which may be one of them.
inline ServerSet promises_at(const Witness& w, ServerId proposer, const Epoch& ballot) {
  return w.heard(proposer, PAXO_MESSAGE(m.is("Promise") && m.label.epoch == ballot)) |
         (before_promise(w, proposer, ballot) ? server_bit(proposer) : 0);
}

inline bool learned_now(const Witness& w, const StoryClaim& c) {
  return w.all(c.servers, PAXO_SERVER(acceptor_in(w.now(id)).learned == c.entry.label));
}

inline bool begins_phase_two(const Witness& w, const StoryClaim& c) {
  const auto is_accept = PAXO_MESSAGE(m.is("Accept") && m.from == c.server && m.label.epoch == c.epoch &&
                                      m.sent_event == w.event);
  const AcceptorState own = acceptor_in(w.now(c.server));
  return w.record.any_message(is_accept) ? w.record.any_message(PAXO_MESSAGE(
                                               is_accept(m) && m.label.brief.command.view() == c.entry.label))
                                         : own.accepted == c.epoch && own.value == c.entry.label;
}

/// Returns whether a client had proposed `value` at server `id` by now.
inline bool was_proposed_at(const Witness& w, ServerId id, std::string_view value) {
  for (uint64_t at = w.world.history().length(); at > 0; --at)
    if (const HistoryEvent& one = w.world.history().at(at);
        !one.ends() && one.server == id && one.command.label() == value)
      return true;
  return false;
}

inline bool refuses(const Witness& w, const StoryClaim& c, const char* type) {
  const AcceptorState acceptor = acceptor_in(w.now(c.other));
  return acceptor.promised > c.epoch && acceptor.accepted != c.epoch &&
         (c.other == c.server ||
          w.record.any_message(PAXO_MESSAGE(m.is(type) && m.to == c.other && m.label.epoch == c.epoch &&
                                            m.arrived_event == w.event)));
}

/// Returns whether server `id` starts a ballot now or later. With `is_refused`, some acceptor must refuse
/// one.
inline bool keeps_trying(const Witness& w, ServerId id, bool is_refused) {
  std::set<Epoch> ballots;
  for (const GlobalRecord::State& state : w.record.states.at(id))
    if (state.event >= w.event && state.aims.stands) ballots.insert(state.aims.stands);
  const bool is_overtaken = std::any_of(ballots.begin(), ballots.end(), [&](const Epoch& ballot) {
    return w.where([&](ServerId other) {
      return w.record.ever(other, w.event, UINT64_MAX,
                           PAXO_STATE(s.facts.promised > ballot && s.facts.promised.owner != id));
    }) != 0;
  });
  return !ballots.empty() && (is_overtaken || !is_refused);
}

inline void add_ballot_checks(KindChecks& checks) {
  using namespace claims;
  using enum HistoryEventKind;
  const ClaimCheck starts =
      PAXO_CHECK_THAT(own_ballot(w, c.server) == c.epoch && w.before(c.server).aims.stands != c.epoch);
  checks.insert({
      {&kStartsBallot, starts},
      {&kTriesAgain, starts},
      {&kWantsValue, PAXO_CHECK_THAT(was_proposed_at(w, c.server, c.entry.label))},
      {&kWantsToRead, PAXO_CHECK_THAT(std::all_of(
                          w.world.host(c.server)->futures.begin(), w.world.host(c.server)->futures.end(),
                          [](const OpenFuture& one) { return is_read(one.command); }))},
      {&kAsksForPromises, PAXO_CHECK_THAT(c.servers == acceptors_of(w) && is_quorum_size(w, c.count, false))},
      {&kBallotWasRefused,
       PAXO_CHECK_THAT(w.heard(c.server, PAXO_MESSAGE(m.is("Refused") && m.label.epoch == c.epoch)) != 0 ||
                       w.before(c.server).facts.promised > c.epoch)},
      {&kBallotTimedOut,
       PAXO_CHECK_THAT(w.before(c.server).aims.stands == c.epoch && w.seen.event.message_id == 0)},
      {&kHavePromised,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(before_promise(w, id, c.epoch).has_value())))},
      {&kHadAcceptedNothing,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(before_promise(w, id, c.epoch) &&
                                                    !before_promise(w, id, c.epoch)->accepted)))},
      {&kHadAccepted, PAXO_CHECK_THAT(contains(accepted_by(w, c.epoch, c.entry.label), c.other))},
      {&kRefusesPromise, PAXO_CHECK_THAT(refuses(w, c, "Prepare"))},
      {&kRefusesValue,
       PAXO_CHECK_THAT(refuses(w, c, "Accept") &&
                       w.record.any_message(PAXO_MESSAGE(m.is("Accept") && m.label.epoch == c.epoch &&
                                                         m.label.brief.command.view() == c.entry.label)))},
      {&kRefusesPhaseTwo, PAXO_CHECK_THAT(refuses(w, c, "Accept"))},
      {&kPromisedHigher, PAXO_CHECK_THAT(acceptor_in(w.now(c.other)).promised == c.epoch)},
      {&kTellsProposer, PAXO_CHECK_THAT(w.record.any_message(
                            PAXO_MESSAGE(m.is("Refused") && m.to == c.server && m.sent_event == w.event)))},
      {&kSendsNoReply,
       PAXO_CHECK_THAT(!w.record.any_message(PAXO_MESSAGE(m.to == c.server && m.sent_event == w.event)))},
      {&kProposesOwn, PAXO_CHECK_THAT(begins_phase_two(w, c) && was_proposed_at(w, c.server, c.entry.label))},
      {&kProposes, begins_phase_two},
      {&kMustAdopt, PAXO_CHECK_THAT(begins_phase_two(w, c) && was_proposed_at(w, c.server, c.text) &&
                                    c.text != c.entry.label)},
      {&kHasPromises, PAXO_CHECK_THAT((c.servers & ~promises_at(w, c.server, c.epoch)) == 0 &&
                                      is_quorum_size(w, count_of(c.servers), false))},
      {&kHighestReport,
       PAXO_CHECK_THAT(w.all(
           c.servers, PAXO_SERVER(before_promise(w, id, own_ballot(w, c.server))->accepted <= c.epoch)))},
      {&kIsChosen, PAXO_CHECK_THAT(is_chosen_value(w, c.entry.label))},
      {&kQuorumAccepted, PAXO_CHECK_THAT((c.servers & ~accepted_by(w, c.epoch, c.entry.label)) == 0 &&
                                         c.count == phase_quorum(w, true) && count_of(c.servers) >= c.count)},
      {&kNobodyKnows, PAXO_CHECK_THAT(w.where(PAXO_SERVER(!acceptor_in(w.now(id)).learned.empty())) == 0)},
      {&kHaveLearned, PAXO_CHECK_THAT(learned_now(w, c) && is_chosen_value(w, c.entry.label))},
      {&kBelieveChosen, PAXO_CHECK_THAT(learned_now(w, c) && !keeps_safety(w))},
      {&kLearnedFrom,
       PAXO_CHECK_THAT(contains(
           w.heard(c.server, PAXO_MESSAGE(m.is("Decided") && m.arrived_event == w.event)), c.other))},
      {&kCountedAcceptances, PAXO_CHECK_THAT(w.record.any_message([&](const GlobalRecord::Message& last) {
         return count_of(server_bit(c.server) |
                         w.heard(c.server, PAXO_MESSAGE(m.is("Accepted") &&
                                                        m.label.epoch == last.label.epoch))) >= c.count;
       }) || c.count == 1)},
      {&kTellsSuccess, PAXO_CHECK_THAT(happening(w, c, ok) != nullptr &&
                                       acceptor_in(w.now(c.server)).learned == c.entry.label)},
      {&kTellsDefeat, PAXO_CHECK_THAT(happening(w, c, failed) != nullptr &&
                                      w.now(c.server).log->identity(1) != c.entry.identity)},
      {&kFoundNoValue, PAXO_CHECK_THAT(w.facts(c.server).decided == 0 && !w.now(c.server).aims.stands &&
                                       count_of(w.where(PAXO_SERVER(
                                           before_promise(w, id, own_ballot(w, c.server)) &&
                                           !before_promise(w, id, own_ballot(w, c.server))->accepted))) >=
                                           (keeps_safety(w) ? phase_quorum(w, false) : 1))},
      {&kTooFewPromises,
       PAXO_CHECK_THAT(w.now(c.server).aims.stands == c.epoch &&
                       count_of(promises_at(w, c.server, c.epoch) &
                                ~(w.is_full(c.server) ? server_bit(c.server) : 0)) < c.count)},
      {&kTooFewAcceptances, PAXO_CHECK_THAT(w.now(c.server).aims.stands == c.epoch &&
                                            w.view(c.server).support.ends_with("accepted"))},
      {&kChosenUnnoticed,
       PAXO_CHECK_THAT(is_chosen_value(w, c.entry.label) && w.facts(c.server).decided == 0)},
      {&kDuel,
       PAXO_CHECK_THAT(count_of(c.servers) > 1 && w.all(c.servers, PAXO_SERVER(keeps_trying(w, id, true))))},
      {&kBallotsFail, PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(keeps_trying(w, id, false))))},
      {&kNothingChosen, PAXO_CHECK_THAT(w.seen.chosen.empty())},
      {&kKnowChosen, learned_now},
      {&kHaveNotLearned,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(acceptor_in(w.now(id)).learned.empty())))},
      {&kOnlyAccepted,
       PAXO_CHECK_THAT(c.servers == w.where(PAXO_SERVER(acceptor_in(w.now(id)).accepted &&
                                                        acceptor_in(w.now(id)).value == c.entry.label)))},
  });
}

// --- Registers

inline std::string_view key_in(std::string_view text) {
  return text.starts_with("get ") ? text.substr(4) : text.substr(0, text.find('='));
}

inline HeldValue copy_in(const GlobalRecord::State& state, std::string_view key) {
  std::vector<HeldValue> values;
  state.log->registers(values);
  for (const HeldValue& held : values)
    if (held.key.view() == key) return held;
  return {};
}

/// Returns whether the copy is the claim's "key=value", with the claim's timestamp.
inline bool is_copy(const HeldValue& held, const StoryClaim& c) {
  return stamp_epoch(held.stamp) == c.epoch && concat(held.key.view(), "=", held.value.view()) == c.text;
}

inline ServerSet copies(const Witness& w, const StoryClaim& c) {
  return w.where(PAXO_SERVER(is_copy(copy_in(w.now(id), key_in(c.text)), c)));
}

inline auto stamp_order(const Epoch& stamp) {
  return std::tuple(stamp.number, stamp.owner, stamp.priority);
}

/// Returns the claim's operation at the claim's server, or an empty one.
inline RoundView round_of(const Witness& w, const StoryClaim& c) {
  RoundView found;
  for (const RoundView& round : w.view(c.server).rounds)
    if (round.command == c.entry.label &&
        static_cast<uint32_t>(round.attempt_id) == static_cast<uint32_t>(c.entry.identity) &&
        (found.command.empty() || round.attempt_id == c.entry.identity))
      found = round;
  return found;
}

inline bool have_replied(const Witness& w, const StoryClaim& c, const char* type, bool is_phase_two) {
  return (c.servers & ~server_bit(c.server) & ~w.heard(c.server, PAXO_MESSAGE(m.is(type)))) == 0 &&
         is_quorum_size(w, count_of(c.servers), is_phase_two);
}

/// Returns the oldest and the newest timestamp that `value` has ever had. Every write has a value of its own.
inline std::pair<WriteStamp, WriteStamp> stamps_of(const Witness& w, std::string_view key,
                                                   std::string_view value) {
  std::set<WriteStamp> stamps;
  for (const auto& server : w.record.states)
    for (const GlobalRecord::State& state : server.second)
      if (const HeldValue held = copy_in(state, key); state.event <= w.event && held.value.view() == value)
        stamps.insert(held.stamp);
  return stamps.empty() ? std::pair<WriteStamp, WriteStamp>() : std::pair(*stamps.begin(), *stamps.rbegin());
}

/// Returns the values, as "key=value", that were newer than a read's result and complete before it began.
inline std::set<std::string> missed_by(const Witness& w, const HistoryEvent& answer) {
  const History& history = w.world.history();
  const std::string_view key = key_in(answer.command.label());
  const WriteStamp returned = stamps_of(w, key, answer.text.view()).second;
  std::set<std::string> missed;
  for (uint64_t at = 1; at <= history.length(); ++at) {
    const HistoryEvent& one = history.at(at);
    if (one.command.client == answer.command.client && one.command.number == answer.command.number) break;
    const std::string_view value =
        is_read(one.command) ? one.text.view() : parse_operation(one.command.label()).value;
    if (one.kind == HistoryEventKind::ok && key_in(one.command.label()) == key &&
        stamps_of(w, key, value).first > returned)
      missed.insert(concat(key, "=", value));
  }
  return missed;
}

inline bool has_stale_read(const Witness& w) {
  for (uint64_t at = 1; at <= w.world.history().length(); ++at)
    if (const HistoryEvent& one = w.world.history().at(at);
        one.kind == HistoryEventKind::ok && is_read(one.command) && !missed_by(w, one).empty())
      return true;
  return false;
}

inline void add_register_checks(KindChecks& checks) {
  using namespace claims;
  using enum HistoryEventKind;
  const ClaimCheck is_short = PAXO_CHECK_THAT(c.servers == copies(w, c) && count_of(c.servers) < c.count &&
                                              c.count == phase_quorum(w, true));
  checks.insert({
      {&kBeginsWrite,
       PAXO_CHECK_THAT(round_of(w, c).phase == RoundPhase::query && !c.entry.label.starts_with("get "))},
      {&kBeginsRead,
       PAXO_CHECK_THAT(round_of(w, c).phase == RoundPhase::query && c.entry.label.starts_with("get "))},
      {&kQueries, PAXO_CHECK_THAT(c.text == key_in(c.entry.label) && is_quorum_size(w, c.count, false))},
      {&kStamps,
       PAXO_CHECK_THAT(round_of(w, c).phase == RoundPhase::store && round_of(w, c).stamp == c.epoch)},
      {&kHasReplies, PAXO_CHECK_THAT(have_replied(w, c, "Query reply", false))},
      {&kHighestStamp,
       PAXO_CHECK_THAT(round_of(w, c).stamp.number == c.epoch.number + 1 &&
                       w.where(PAXO_SERVER(
                           contains(c.servers, id) &&
                           w.record.ever(id, 0, w.event,
                                         PAXO_STATE(stamp_epoch(copy_in(s, key_in(c.entry.label)).stamp) ==
                                                    c.epoch)))) != 0)},
      {&kNoStamp, PAXO_CHECK_THAT(round_of(w, c).stamp.number == 1)},
      {&kStores, PAXO_CHECK_THAT(c.count == phase_quorum(w, true))},
      {&kWritesBack,
       PAXO_CHECK_THAT(round_of(w, c).phase == RoundPhase::write_back && round_of(w, c).stamp == c.epoch &&
                       c.text == concat(key_in(c.entry.label), "=", round_of(w, c).value))},
      {&kFindsNothing,
       PAXO_CHECK_THAT(round_of(w, c).phase == RoundPhase::write_back && !round_of(w, c).stamp)},
      {&kHaveStored,
       PAXO_CHECK_THAT(w.all(
           c.servers,
           PAXO_SERVER(w.record.ever(id, 0, w.event, PAXO_STATE(is_copy(copy_in(s, key_in(c.text)), c))))))},
      {&kQuorumUnnoticed, PAXO_CHECK_THAT(count_of(c.servers) >= phase_quorum(w, true) &&
                                          round_of(w, c).answers < round_of(w, c).needed)},
      {&kAcknowledges, PAXO_CHECK_THAT(happening(w, c, ok) != nullptr)},
      {&kHasAcknowledgements, PAXO_CHECK_THAT(have_replied(w, c, "Store reply", true))},
      {&kFindsEarlierAttempt,
       PAXO_CHECK_THAT(w.latest(c.entry, asked) != nullptr &&
                       stamps_of(w, key_in(c.text), parse_operation(c.entry.label).value).first.number != 0)},
      {&kHold, PAXO_CHECK_THAT(c.servers == copies(w, c))},
      {&kOnlyHold, is_short},
      {&kHalfWritten, is_short},
      {&kHoldNewer, PAXO_CHECK_THAT(w.all(
                        c.servers, PAXO_SERVER(stamp_order(stamp_epoch(copy_in(w.now(id), c.text).stamp)) >
                                               stamp_order(c.epoch))))},
      {&kLagBehind, PAXO_CHECK_THAT(w.all(
                        c.servers, PAXO_SERVER(stamp_epoch(copy_in(w.now(id), c.text).stamp) != c.epoch)))},
      {&kReadsOwnCopy,
       PAXO_CHECK_THAT(is_answered_with(w, c, copy_in(w.now(c.server), key_in(c.text)).value.view()) &&
                       !w.record.any_message(PAXO_MESSAGE(m.sent_event == w.event)))},
      {&kIsStale, PAXO_CHECK_THAT(missed_by(w, *w.latest(c.entry, ok)).contains(c.text))},
      {&kIsFresh, PAXO_CHECK_THAT(missed_by(w, *w.latest(c.entry, ok)).empty())},
      {&kLacksQuorum, PAXO_CHECK_THAT(round_of(w, c).answers < round_of(w, c).needed)},
      {&kTriesElsewhere, PAXO_CHECK_THAT(w.happens(c, asked))},
      {&kNothingWritten,
       PAXO_CHECK_THAT(w.where(PAXO_SERVER(copy_in(w.now(id), c.text).stamp.number != 0)) == 0)},
      {&kNoOperation, PAXO_CHECK_THAT(w.world.futures().made() == 0)},
      {&kReadWasStale, PAXO_CHECK_THAT(w.latest(c.entry, ok)->server == c.server &&
                                       !missed_by(w, *w.latest(c.entry, ok)).empty())},
      {&kNoReadWasStale, PAXO_CHECK_THAT(!has_stale_read(w))},
  });
}

inline void add_leaderless_checks(KindChecks& checks) {
  using namespace claims;
  checks.insert({
      {&kCountsOnly, PAXO_CHECK_THAT(c.servers != 0 && has_counted(w, c.server, c.servers, c.count))},
      {&kCountsNobody, PAXO_CHECK_THAT(has_counted(w, c.server, 0, c.count))},
      {&kOutOfReach,
       PAXO_CHECK_THAT(w.all(c.servers, PAXO_SERVER(count_of(w.peers(id) & acceptors_of(w)) < c.count)) &&
                       (is_quorum_size(w, c.count, false) || is_quorum_size(w, c.count, true)))},
      {&kAllReachQuorum,
       PAXO_CHECK_THAT(w.all(serving(w), PAXO_SERVER(count_of(w.peers(id) & acceptors_of(w)) >=
                                                     std::max(keeps_safety(w) ? phase_quorum(w, false) : 0,
                                                              phase_quorum(w, true)))))},
      {&kNobodyServes, PAXO_CHECK_THAT(serving(w) == 0)},
      {&kRequestIsStuck, PAXO_CHECK_THAT(w.where([&](ServerId id) {
         const std::vector<OpenFuture>& open = w.record.last_world().host(id)->futures;
         return std::any_of(open.begin(), open.end(),
                            [](const OpenFuture& one) { return one.command.client == 0; });
       }) != 0)},
      {&kWaitsAt, PAXO_CHECK_THAT(w.awaits(c.server, c.entry))},
      {&kGetsNoAnswer, PAXO_CHECK_THAT(w.latest(c.entry, HistoryEventKind::ok) == nullptr &&
                                       w.latest(c.entry, HistoryEventKind::unknown) != nullptr)},
      {&kReturns, PAXO_CHECK_THAT(is_answered_with(w, c, c.text))},
      {&kReturnsNothing, PAXO_CHECK_THAT(is_answered_with(w, c, "") && c.text == key_in(c.entry.label))},
  });
  add_ballot_checks(checks);
  add_register_checks(checks);
}

}  // namespace paxoscope::story_test
