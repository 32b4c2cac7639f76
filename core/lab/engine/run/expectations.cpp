#include "engine/run/expectations.h"

#include <algorithm>

#include "base/text.h"
#include "history/run_consistency.h"
#include "base/words.h"
#include "engine/file/server_marks.h"
#include "engine/run/properties/membership.h"
#include "engine/run/properties/timeline_claim_check.h"
#include "engine/run/run_state.h"

namespace paxoscope {

namespace {

using Kind = Expectation::Kind;
constexpr uint64_t kMaxExpectedCount = 1'000'000'000;

/// What stands behind an expectation's first words.
enum class Rest : uint8_t { nothing, check, count, count_at, length, server, members };

struct Form {
  std::string_view begins;
  Kind kind;
  Rest rest = Rest::nothing;
};
constexpr Form kForms[] = {
    {"no violation", Kind::no_violation},
    {"violation", Kind::violated, Rest::check},
    {"decided at least", Kind::decided_at_least, Rest::count_at},
    {"decided at most", Kind::decided_at_most, Rest::count},
    {"elected leader changes at most", Kind::elected_leader_changes_at_most, Rest::count},
    {"elected leader changes at least", Kind::elected_leader_changes_at_least, Rest::count},
    {"deciding ballot changes at most", Kind::leader_changes_at_most, Rest::count},
    {"deciding ballot changes at least", Kind::leader_changes_at_least, Rest::count},
    {"leader changes at most", Kind::leader_changes_at_most, Rest::count},
    {"leader changes at least", Kind::leader_changes_at_least, Rest::count},
    {"leader is", Kind::leader_is, Rest::server},
    {"longest stall at most", Kind::longest_stall_at_most, Rest::length},
    {"longest stall at least", Kind::longest_stall_at_least, Rest::length},
    {"recovers within", Kind::recovers_within, Rest::length},
    {"decides after", Kind::decides_after, Rest::length},
    {"all caught up", Kind::all_caught_up},
    {"configuration is", Kind::configuration_is, Rest::count},
    {"members are", Kind::members_are, Rest::members},
    {"retired", Kind::retired, Rest::server},
    {"all settled", Kind::all_settled},
    {"history linearizable", Kind::history_linearizable},
    {"history sequentially consistent", Kind::history_sequential},
    {"history not sequentially consistent", Kind::history_not_sequential},
    {"history causally consistent", Kind::history_causal},
    {"history not causally consistent", Kind::history_not_causal},
    {"all operations end", Kind::all_end},
    {"every client operation completes", Kind::all_complete},
};

Result<void> read_count(WordReader& words, Expectation& expectation) {
  const std::string_view word = words.take();
  const auto count = read_number(word, kMaxExpectedCount);
  if (!count) return fail(quote(word) + " is not a count");
  expectation.value = static_cast<int64_t>(*count);
  return {};
}

/// "400ms" or "4 election timeouts"
Result<void> read_length(WordReader& words, TimeUs election_timeout_us, Expectation& expectation) {
  const std::string_view word = words.take();
  if (!words.take("election timeouts") && !words.take("election timeout")) return put(parse_duration(word), expectation.value);
  const auto count = read_number(word, 1000);
  if (!count) return fail(quote(word) + " is not a number of election timeouts");
  expectation.value = static_cast<int64_t>(*count) * election_timeout_us;
  return {};
}

Result<void> read_rest(WordReader& words, Rest rest, TimeUs election_timeout_us, Expectation& e) {
  switch (rest) {
    case Rest::nothing: return {};
    case Rest::check: e.name = words.take(); return {};
    case Rest::count: return read_count(words, e);
    case Rest::count_at: {
      const auto done = read_count(words, e);
      return done && words.take("at") ? put(parse_server(words.take()), e.server) : done;
    }
    case Rest::length: return read_length(words, election_timeout_us, e);
    case Rest::server: return put(parse_server(words.take()), e.server);
    case Rest::members: {  // "A,B,D", as the action reads it
      const auto action = parse_action(concat("reconfigure ", words.take()));
      if (!action) return tl::unexpected<Error>(action.error());
      e.value = action->groups.at(0);
      return {};
    }
  }
  return {};
}

Result<void> read_words(WordReader& words, TimeUs election_timeout_us, Expectation& e) {
  for (const bool of_future : {true, false}) {
    if (!words.take(of_future ? "future" : "operation")) continue;
    e.kind = Kind::claim;
    return put(parse_claim(of_future, words), e.claim);
  }
  for (const Form& form : kForms) {
    if (!words.take(form.begins)) continue;
    e.kind = form.kind;
    return read_rest(words, form.rest, election_timeout_us, e);
  }
  // The forms come first, because "elected" also begins a claim.
  if (begins_state_claim(words)) {
    e.kind = Kind::state;
    return put(parse_state_claim(words), e.state);
  }
  return {};
}

struct Verdict {
  bool held;
  bool known;
};

/// True now means true for good; false is final only at the end.
Verdict once_true(bool now, bool at_end) { return {now, now || at_end}; }
/// False now means false for good; true is final only at the end.
Verdict while_true(bool now, bool at_end) { return {now, !now || at_end}; }

bool violated(const RunFacts& facts, std::string_view check) {
  for (const Violation& violation : *facts.violations)
    if (check.empty() || violation.check == check) return true;
  return false;
}

ClusterMembership membership_of(const RunFacts& facts) {
  return cluster_membership(facts.state->world, facts.progress->decided_index());
}

ServerSet newest_members(const RunFacts& facts) {
  const Configuration newest = membership_of(facts).newest;
  return newest.members | newest.outgoing;
}

/// The decided index that a server has now: in memory while it runs, on its disk while it is down. Progress keeps only
/// the highest one that it ever had, which a lost disk does not lower.
LogIndex decided_now(const RunFacts& facts, ServerId id) {
  const World::Host* host = facts.state->world.host(id);
  if (host == nullptr) return 0;
  return host->server ? host->facts.decided : host->storage().facts().decided;
}

/// How many of the entries that were decided are still in some server's log.
LogIndex decided_and_kept(const RunFacts& facts) {
  LogIndex longest = 0;
  for (const World::Host& host : facts.state->world.hosts())
    longest = std::max(longest, host.server ? host.facts.length : host.storage().facts().length);
  return std::min(longest, facts.progress->decided_index());
}

/// Returns how long a server may lack a decided entry and still count as caught up. One that polls needs two resend
/// intervals, and the rest of its allowance covers the network and the disks.
TimeUs allowed_lag_us(const WorldConfig& config, const ProtocolTraits& traits) {
  const TimeUs polling_us = traits.catches_up_by_polling ? 2 * (config.resend_us + config.election_timeout_us) : 0;
  return std::max(kCaughtUpTimeouts * config.election_timeout_us, polling_us);
}

/// Byzantine, spare and removed servers need nothing, whether or not they know what they are.
bool all_caught_up(const Scenario& scenario, const RunFacts& facts) {
  const ClusterMembership membership = membership_of(facts);
  for (const RunningServer& server : facts.running) {
    if (!membership.includes(server.id) || contains(facts.state->world.marked(), server.id)) continue;
    if (decided_now(facts, server.id) < facts.progress->decided_index(server.id)) return false;
    if (facts.progress->behind_us(server.id, facts.now_us) > allowed_lag_us(scenario.world, facts.state->world.traits()))
      return false;
  }
  return true;
}

bool all_run(const RunFacts& facts, ConfigurationId configuration) {
  if (configuration == 0 || membership_of(facts).newest.id != configuration) return false;
  const ServerSet members = newest_members(facts);
  for (const RunningServer& server : facts.running)
    if (contains(members, server.id) && server.configuration != configuration) return false;
  return true;
}

bool retired(const RunFacts& facts, ServerId id) {
  for (const RunningServer& server : facts.running)
    if (server.id == id) return server.retired;
  return false;
}

/// A removed server that was never told so hears nothing more, and cannot learn what became of its proposals.
bool all_settled(const RunFacts& facts) {
  const ClusterMembership membership = membership_of(facts);
  for (const RunningServer& server : facts.running)
    if (server.unsettled != 0 && !contains(facts.state->world.marked(), server.id) && (membership.includes(server.id) || server.retired)) return false;
  return true;
}

/// A later write can explain an earlier read, so either verdict is final only at the end. Until then, a long history is not searched.
Verdict judge_sequential(const RunFacts& facts, ConsistencyVerdict expected) {
  constexpr uint64_t kMaxEventsBeforeEnd = 200;
  const bool checked = !facts.history->full() && (facts.at_end || facts.history->length() <= kMaxEventsBeforeEnd);
  return {checked && check_run_consistency(*facts.history).sequential.verdict == expected, facts.at_end};
}

/// As with sequential consistency, either verdict is final only at the end.
Verdict judge_causal(const RunFacts& facts, ConsistencyVerdict expected) {
  constexpr uint64_t kMaxEvents = 1000;  // Far more than the check's 64 operations take, and cheap to collect.
  return {facts.history->length() <= kMaxEvents && check_run_causal(*facts.history) == expected, facts.at_end};
}

Verdict judge(const Expectation& e, const Scenario& scenario, const RunFacts& facts) {
  const Progress& progress = *facts.progress;
  const bool at_end = facts.at_end;
  const auto count = static_cast<uint64_t>(e.value);
  switch (e.kind) {
    case Kind::no_violation: return while_true(facts.violations->empty(), at_end);
    case Kind::violated: return once_true(violated(facts, e.name), at_end);
    case Kind::decided_at_least: {
      const LogIndex decided = e.server == 0 ? decided_and_kept(facts) : decided_now(facts, e.server);
      return once_true(decided >= count, at_end);
    }
    case Kind::decided_at_most: return while_true(progress.decided_index() <= count, at_end);
    case Kind::leader_changes_at_most: return while_true(progress.leader_changes() <= count, at_end);
    case Kind::leader_changes_at_least: return once_true(progress.leader_changes() >= count, at_end);
    case Kind::elected_leader_changes_at_most: return while_true(progress.elected_leader_changes() <= count, at_end);
    case Kind::elected_leader_changes_at_least: return once_true(progress.elected_leader_changes() >= count, at_end);
    case Kind::leader_is: return {progress.leader() == e.server, at_end};
    case Kind::longest_stall_at_most: return while_true(progress.longest_stall_us(facts.now_us) <= e.value, at_end);
    case Kind::longest_stall_at_least: return once_true(progress.longest_stall_us(facts.now_us) >= e.value, at_end);
    case Kind::recovers_within: {
      const bool in_time = progress.longest_stall_since_fault_us(facts.now_us) <= e.value;
      if (!in_time) return {false, true};
      return {progress.faulted() && progress.decided_since_fault(), at_end};
    }
    case Kind::decides_after: return once_true(progress.last_decided_us() > e.value, at_end);
    case Kind::all_caught_up: return {all_caught_up(scenario, facts), at_end};
    case Kind::configuration_is: return {all_run(facts, static_cast<ConfigurationId>(e.value)), at_end};
    case Kind::members_are: return {newest_members(facts) == static_cast<ServerSet>(e.value), at_end};
    case Kind::retired: return {retired(facts, e.server), at_end};
    case Kind::claim: {
      uint64_t position = 0;
      const bool now = e.claim.of_future ? holds(e.claim, *facts.futures) : holds(e.claim, *facts.history, position);
      return once_true(now, at_end);
    }
    case Kind::history_linearizable: return while_true(!violated(facts, "linearizable"), at_end);
    case Kind::history_sequential: return judge_sequential(facts, ConsistencyVerdict::yes);
    case Kind::history_not_sequential: return judge_sequential(facts, ConsistencyVerdict::no);
    case Kind::history_causal: return judge_causal(facts, ConsistencyVerdict::yes);
    case Kind::history_not_causal: return judge_causal(facts, ConsistencyVerdict::no);
    case Kind::all_end: return {facts.open == 0, at_end};
    case Kind::all_complete: return {facts.clients_open + facts.incomplete == 0, at_end || facts.incomplete > 0};
    case Kind::all_settled: return {all_settled(facts), at_end};
    case Kind::state:
      if (!is_timeline_claim(e.state.kind)) return {holds(e.state, *facts.state), at_end};
      return {facts.timeline != nullptr &&
                  holds_on_timeline(e.state, *facts.timeline, facts.state->world.event(), scenario.separate_events),
              at_end};
  }
  return {false, false};
}

/// "only left holds B x=1": takes the words that name a side.
Side take_side(WordReader& words) {
  constexpr std::pair<std::string_view, Side> kSides[] = {
      {"left", Side::left}, {"right", Side::right}, {"only left", Side::only_left}, {"only right", Side::only_right}};
  for (const auto& [name, side] : kSides)
    if (words.take(name)) return side;
  return Side::both;
}

}  // namespace

bool holds_on(Side side, bool left, bool right) {
  switch (side) {
    case Side::both: return left && right;
    case Side::left: return left;
    case Side::right: return right;
    case Side::only_left: return left && !right;
    case Side::only_right: return right && !left;
  }
  return false;
}

Result<Expectation> parse_expectation(std::string_view text, TimeUs election_timeout_us) {
  if (text.size() > 200) return fail("the expectation is longer than 200 bytes");
  WordReader words(text);
  Expectation expectation;
  expectation.text = text;
  expectation.side = take_side(words);
  if (words.done()) return fail("the expectation is empty");
  const auto done = read_words(words, election_timeout_us, expectation);
  if (!done) return tl::unexpected<Error>(Error{concat(done.error().text, ", in the expectation ", quote(text))});
  if (!words.done())
    return fail(concat("cannot parse the expectation ", quote(text),
                        "; examples: no violation, violation decided-agree, decided at least 20 at C, elected leader changes at most 2, leader is A, longest stall at most 400ms, recovers within 4 election timeouts, decides after " "3s, all caught up, configuration is 2, members are A,B,D, retired C, all settled, future op#1 cancelled, operation k1#3 ok, history " "linearizable, all operations end, every client operation completes, committed x=1, lacks B x=1"));
  return expectation;
}

Result<Answer> parse_answer(std::string_view text, TimeUs election_timeout_us) {
  constexpr size_t kMaxWords = 40, kMaxBecause = 200;
  std::string_view parts[3], rest = text;
  for (std::string_view& part : parts) part = trim_spaces(take_until(rest, '|'));
  if (!rest.empty()) return fail(concat("the answer ", quote(text), " has more than three parts separated by '|'"));
  if (parts[0].empty() || unmarked_size(parts[0]) > kMaxWords)
    return fail(concat("the answer ", quote(text), " must begin with 1 to ", kMaxWords, " bytes of text"));
  if (unmarked_size(parts[2]) > kMaxBecause) return fail(concat("the explanation for the answer ", quote(parts[0]), " is longer than ", kMaxBecause, " bytes"));
  Answer answer;
  answer.words = parts[0];
  answer.because = parts[2];
  answer.right = parts[1] == "right";
  if (parts[1].empty() || answer.right) return answer;
  auto when = parse_expectation(parts[1], election_timeout_us);
  if (!when) return tl::unexpected<Error>(when.error());
  answer.when = std::move(*when);
  return answer;
}

ExpectationResult evaluate(const Expectation& expectation, const Scenario& scenario, const RunFacts& facts) {
  const Verdict verdict = judge(expectation, scenario, facts);
  return {expectation.text, verdict.held, verdict.known};
}

}  // namespace paxoscope
