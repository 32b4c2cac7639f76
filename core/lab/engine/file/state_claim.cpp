#include "engine/file/state_claim.h"

#include <algorithm>

#include "base/text.h"
#include "engine/file/answer_claim.h"
#include "engine/file/byzantine_claim.h"
#include "engine/file/omnipaxos_claim.h"
#include "engine/file/timeline_claim.h"
#include "world/action.h"

namespace paxoscope {

namespace {

struct Verb {
  std::string_view words;
  StateKind kind;
};
constexpr Verb kVerbs[] = {
    {"log", StateKind::log},           {"holds", StateKind::holds},       {"lacks", StateKind::lacks},
    {"committed", StateKind::committed}, {"nowhere", StateKind::nowhere},   {"term", StateKind::term},
    {"chosen", StateKind::chosen},     {"ballot", StateKind::ballot},     {"accepted", StateKind::accepted},
    {"role", StateKind::role},         {"in flight", StateKind::in_flight}, {"promised", StateKind::promised},
    {"refused", StateKind::refused},   {"can lead", StateKind::can_lead}, {"can choose", StateKind::can_choose},
    {"no leader in term", StateKind::no_leader},
    {"cut", StateKind::cut},           {"shadow", StateKind::shadow},     {"cleaned", StateKind::cleaned},
    {"life", StateKind::life},         {"heard", StateKind::heard},       {"elected", StateKind::elected},
    {"fetched", StateKind::fetched},   {"returned", StateKind::returned}, {"nextIndex", StateKind::next_index},
    {"matchIndex", StateKind::match_index},
    {"view", StateKind::term},         {"entry", StateKind::entry},       {"executed", StateKind::executed},
    {"byzantine", StateKind::byzantine}, {"held", StateKind::held},       {"pre-prepared", StateKind::pre_prepared},
    {"prepared", StateKind::prepared}, {"stable", StateKind::stable},     {"votes", StateKind::votes},
    {"replies", StateKind::replies},   {"result", StateKind::result},
    {"happened", StateKind::happened_before}, {"concurrent", StateKind::concurrent}, {"lamport", StateKind::lamport},
    {"vector", StateKind::vector},     {"suspects", StateKind::suspects}, {"trusts", StateKind::trusts},
    {"detected", StateKind::detected}, {"false suspicions", StateKind::false_suspicions},
};

/// Returns whether an answer claim merely begins with a verb, as in "entry 3.2 is safe".
bool is_answer_despite_verb(const WordReader& words) {
  if (words.peek() == "entry" && !read_number(words.peek(2), UINT32_MAX)) return true;
  return parse_answer_claim(words.rest()).has_value();
}

const Verb* take_verb(WordReader& words) {
  if (begins_answer_claim(words) && is_answer_despite_verb(words)) return nullptr;
  const auto* verb = std::find_if(std::begin(kVerbs), std::end(kVerbs), [&](const Verb& each) { return words.take(each.words); });
  return verb == std::end(kVerbs) ? nullptr : verb;
}

/// "112|2": a digit for each entry, a point for an empty place, and a bar behind the last one that is committed.
Result<void> read_log(std::string_view text, StateClaim& claim) {
  const size_t bar = text.find('|');
  if (bar == std::string_view::npos)
    return fail(quote(text) + " needs a '|' after the committed entries, as in 112|2 (three of four committed)");
  claim.committed = bar;
  for (size_t i = 0; i < text.size(); ++i) {
    if (i == bar) continue;
    if ((text[i] < '1' || text[i] > '9') && text[i] != kLogGap)
      return fail(quote(text) + " is not a valid log; write each entry's term (1 to 9) and one '|', as in 112|2");
    claim.terms.push_back(text[i] == kLogGap ? 0 : static_cast<uint64_t>(text[i] - '0'));
  }
  if (claim.terms.size() > kMaxClaimedEntries) return fail(concat("a log in a condition can have at most ", kMaxClaimedEntries, " entries"));
  return {};
}

/// "B to A"
Result<void> read_pair(WordReader& words, StateClaim& claim) {
  if (words.peek(2).empty() || words.peek(1) != "to") return fail("expected two servers, as in 'B to A'");
  const auto from = put(parse_server(words.take()), claim.from);
  words.take("to");
  return from ? put(parse_server(words.take()), claim.to) : from;
}

/// "AppendEntries reply B>A", "nothing"
Result<void> read_flight(WordReader& words, StateClaim& claim) {
  size_t arrow = std::string_view::npos;
  while (!words.done() && arrow == std::string_view::npos) {
    const std::string_view word = words.take();
    arrow = word.find('>');
    if (arrow == std::string_view::npos) {
      append_item(claim.text, " ", word);
      continue;
    }
    auto done = put(parse_address(word.substr(0, arrow)), claim.from);
    if (done) done = put(parse_address(word.substr(arrow + 1)), claim.to);
    if (!done) return done;
  }
  if (claim.text.empty()) return fail(concat("expected a message name or 'nothing' after ", claim.kind == StateKind::held ? "'held'" : "'in flight'"));
  if (claim.text == "nothing") claim.text.clear();
  return {};
}

/// "A-B,C>D"
Result<void> read_links(std::string_view text, StateClaim& claim) {
  const auto cut = parse_action(concat("cut ", text));
  if (!cut) return tl::unexpected<Error>(cut.error());
  claim.text = text;
  claim.servers = server_bit(cut->a) | server_bit(cut->b);
  for (const LinkEnds& link : cut->more) claim.servers |= server_bit(link.a) | server_bit(link.b);
  return {};
}

constexpr std::string_view kRoles[] = {"follower", "leader", "candidate", "down", "paused", "primary", "backup"};

Result<void> read_number_of(std::string_view word, uint64_t max, StateClaim& claim) {
  const auto number = read_number(word, max);
  if (!number || *number == 0) return fail(quote(word) + " is not a term; use a positive integer");
  claim.number = *number;
  return {};
}

constexpr std::string_view kDot = "·";

/// "2·A"
Result<void> read_ballot(std::string_view text, StateClaim& claim) {
  const size_t dot = std::min(text.find(kDot), text.size());
  const auto number = read_number(text.substr(0, dot), 1'000'000);
  const auto owner = parse_server(text.substr(std::min(dot + kDot.size(), text.size())));
  if (!number || !owner) return fail(quote(text) + " is not a ballot; write one like 2·A");
  claim.number = *number;
  claim.to = *owner;
  return {};
}

/// Reads "op#3 2".
Result<void> read_returned(WordReader& words, StateClaim& claim) {
  const Result<Claim> operation = parse_future_id(words.take());
  if (!operation) return tl::unexpected<Error>(operation.error());
  claim.text = operation_id(operation->client, operation->number);
  claim.result = words.take();
  if (claim.result.empty()) return fail("expected the value that the operation returned, as in 'returned op#3 2'");
  return {};
}

Result<void> read_log_index(std::string_view word, StateClaim& claim) {
  const auto index = read_number(word, UINT32_MAX);
  if (!index) return fail(quote(word) + " is not a log index; write a number, as in 'nextIndex C 4'");
  claim.number = *index;
  return {};
}

Result<void> read_rest(WordReader& words, StateClaim& claim) {
  const auto servers = [&] { return read_claimed_servers(words.take(), claim); };
  const auto value = [&]() -> Result<void> {
    claim.text = words.take();
    return claim.text.empty() ? Result<void>(fail("expected an entry, such as x=1")) : Result<void>();
  };
  Result<void> done;
  switch (claim.kind) {
    case StateKind::log:
      done = servers();
      return done ? read_log(words.take(), claim) : done;
    case StateKind::holds:
    case StateKind::lacks:
      done = servers();
      return done ? value() : done;
    case StateKind::committed:
      done = value();
      return done && words.take("at") ? servers() : done;
    case StateKind::nowhere:
    case StateKind::chosen:
    case StateKind::can_choose: return value();
    case StateKind::ballot:
    case StateKind::accepted: {
      done = servers();
      const std::string_view what = words.take();
      if (!done || claim.kind == StateKind::ballot || what.find(kDot) != std::string_view::npos)
        return done ? read_ballot(what, claim) : done;
      claim.kind = StateKind::holds;  // "accepted B tea"
      claim.text = what;
      return what.empty() ? Result<void>(fail("expected a value or a ballot, such as tea or 2·A")) : Result<void>();
    }
    case StateKind::term:
      done = servers();
      return done ? read_number_of(words.take(), 1'000'000, claim) : done;
    case StateKind::role:
      done = servers();
      claim.text = words.take();
      if (done && std::find(std::begin(kRoles), std::end(kRoles), claim.text) == std::end(kRoles))
        return fail(quote(claim.text) + " is not a role; use follower, leader, candidate, primary, backup, down or paused");
      if (claim.text == "primary" || claim.text == "backup") claim.text = claim.text == "primary" ? "leader" : "follower";
      return done;
    case StateKind::held:
    case StateKind::in_flight: return read_flight(words, claim);
    case StateKind::promised:
    case StateKind::refused: return read_pair(words, claim);
    case StateKind::can_lead: return servers();
    case StateKind::no_leader: return read_number_of(words.take(), kMaxSpokenTerm, claim);
    case StateKind::cut: return read_links(words.take(), claim);
    case StateKind::shadow:
    case StateKind::cleaned:
      done = read_shadow_name(words.take(), claim);
      if (done && !words.take("at")) return fail("expected 'at' and servers after the shadow entry, as in 'B#2 at A,C'");
      return done ? servers() : done;
    case StateKind::life: return read_life(words, claim);
    case StateKind::heard:
      done = put(parse_server(words.take()), claim.from);
      return done ? servers() : done;
    case StateKind::elected:
      done = servers();
      return done ? read_ballot(words.take(), claim) : done;
    case StateKind::fetched: return read_fetched(words, claim);
    case StateKind::returned: return read_returned(words, claim);
    case StateKind::next_index:
    case StateKind::match_index:
      done = servers();
      return done ? read_log_index(words.take(), claim) : done;
    case StateKind::entry:
    case StateKind::executed:
    case StateKind::byzantine:
    case StateKind::pre_prepared:
    case StateKind::prepared:
    case StateKind::stable:
    case StateKind::votes:
    case StateKind::replies:
    case StateKind::result: return read_byzantine_claim(words, claim);
    case StateKind::happened_before:
    case StateKind::concurrent:
    case StateKind::lamport:
    case StateKind::vector:
    case StateKind::suspects:
    case StateKind::trusts:
    case StateKind::detected:
    case StateKind::false_suspicions: return read_timeline_claim(words, claim);
    case StateKind::answer:
    case StateKind::none: break;
  }
  return {};
}

}  // namespace

bool begins_state_claim(WordReader words) {
  if (begins_answer_claim(words)) return true;
  words.take("not");
  return begins_answer_claim(words) || take_verb(words) != nullptr;
}

Result<StateClaim> parse_state_claim(WordReader& words) {
  StateClaim claim;
  claim.written = words.rest();
  claim.negated = !parse_answer_claim(claim.written) && words.take("not");
  const Verb* verb = take_verb(words);
  if (verb == nullptr && begins_answer_claim(words)) {
    if (claim.negated) return fail("'not' cannot precede a claim about what can still happen; use its own negative form");
    if (const auto answer = parse_answer_claim(claim.written); !answer) return tl::unexpected<Error>(answer.error());
    claim.kind = StateKind::answer;
    while (!words.done()) words.take();
    return claim;
  }
  if (verb == nullptr) return fail("expected a condition on the state, such as 'holds A x=1' or 'role A leader'");
  claim.kind = verb->kind;
  if (const auto done = read_rest(words, claim); !done) return tl::unexpected<Error>(done.error());
  if (!words.done()) return fail(concat("unexpected text after ", quote(words.last())));
  return claim;
}

ServerSet named_servers(const StateClaim& claim) {
  return claim.servers | claim.twins | claim.suspected | server_bit(claim.from) | server_bit(claim.to) |
         server_bit(claim.event.server) | server_bit(claim.other_event.server);
}

}  // namespace paxoscope
