// Kind 8: a leader of Raft hears of one more copy.
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"
#include "view/fields.h"

namespace paxoscope::exam {

namespace {

/// So many entries of `host` are in the log of `leader`, too.
LogIndex common(const World::Host& leader, const World::Host& host) {
  LogIndex index = 0;
  while (leader.storage().identity(index + 1) != 0 && leader.storage().identity(index + 1) == host.storage().identity(index + 1)) ++index;
  return index;
}

/// The newest answer of a follower that says how much it has; the leader knows all else. Null: there is none.
const World::Flight* last_answer(const Draft& run, ServerId leader, ServerSet linked) {
  const World::Flight* last = nullptr;
  for (const World::Flight* flight : run.world().flights()) {
    const MessageFamily family = run.world().protocol().label(flight->message).family;
    if (flight->info.to != leader || family != MessageFamily::reply) continue;
    if (last != nullptr && last->info.from != flight->info.from) return nullptr;
    last = flight;
  }
  if (last == nullptr) return nullptr;
  // The others have all of the leader's log, and have said so.
  const World::Host& own = run.host(leader);
  for (const World::Host& host : run.world().hosts())
    if (contains(linked, host.id) && host.id != last->info.from && common(own, host) != own.facts.length) return nullptr;
  return last;
}

/// Says what the leader has heard from `follower`, the only other server that it reaches. The logs do not
/// show that.
std::string earlier_acknowledgement(const World::Host& leader, ServerId follower) {
  ServerView view;
  leader.server->describe({1, 1}, view);
  const Field* match = find_field(view, field_id::kMatchIndex, follower);
  PAXO_ASSERT(match != nullptr);
  if (match->value.number == 0) return "No other follower has acknowledged any entry. ";
  return concat("Of the other followers, only ", server_label(follower),
                " has replied: it acknowledged entries up to index ", match->value.number, ". ");
}

}  // namespace

bool draw_commit(Rng& rng, Level level, Question& question) {
  constexpr uint32_t kServers = 5;
  const bool own_entry = wanted(question, 2) == 0;
  const char* without_no_op = question.textbook ? "" : "without = [\"R5.noop\"]\n";
  Draft run = differing_logs(rng, in_mode_of(question, {"How far can the leader commit?", "raft", kServers, "message_entries = 1\n", without_no_op}),
                             by_level(level, 2, 2 + rng.below(2), 4));
  const ServerSet all = all_servers(kServers);
  restart_all(run, 0);
  const ServerId leader = pick(rng, all);
  if (!campaign(run, leader).won) return false;
  const ServerSet followers = pick_set(rng, all & ~server_bit(leader), 2), linked = followers | server_bit(leader);
  run.act(concat("partition ", letters(linked), "|", letters(all & ~linked)));
  const ServerId slow = pick(rng, followers);
  run.act(concat("latency ", server_label(leader), "-", server_label(slow), " 90ms"));
  if (own_entry) run.act(concat("propose ", server_label(leader), " x=9"));
  run.act(concat("fire ", server_label(leader), " heartbeat"));

  std::vector<Draft> moments;
  for (int events = 0; events < 300 && run.busy() && run.step(); ++events) {
    const World::Flight* answer = last_answer(run, leader, linked);
    if (answer != nullptr && answer->info.from == slow && run.world().touched() == slow) moments.push_back(run);
  }
  if (moments.empty()) return false;
  Draft now = moments[rng.below(moments.size())];
  const World::Flight* answer = last_answer(now, leader, linked);
  const uint64_t id = answer->info.id;
  const World::Host &own = now.host(leader), &other = now.host(slow);
  const LogIndex copied = common(own, other), before = own.facts.decided, length = own.facts.length;
  if (length < 3 || now.world().protocol().label(answer->message).acknowledged != copied || copied <= before) return false;
  for (const World::Flight* flight : now.world().flights())
    if (flight->info.id != id) now.act(concat("drop ", flight->info.id));

  now.act(concat("latency ", server_label(leader), "-", server_label(slow), " 10ms"));

  Draft after = now;
  after.act(concat("deliver ", id));
  const LogIndex right = after.host(leader).facts.decided;
  const bool older = right == before;
  if (older == own_entry) return false;

  std::vector<LogIndex> ends = {before, copied, length, right, before + 1};
  std::sort(ends.begin(), ends.end());
  ends.erase(std::unique(ends.begin(), ends.end()), ends.end());
  if (ends.size() < 2) return false;
  const std::string name = server_label(leader);
  for (LogIndex end : ends)
    if (end <= length) question.options.push_back({end == before ? "No further than before" : concat("Up to index ", end), end == right});
  question.text = concat(server_label(slow), " acknowledges entries up to index ", copied, ". How far can Raft leader ", name, " commit?");
  bool any_committed = false;
  for (const World::Host& host : now.world().hosts()) any_committed |= host.facts.decided > 0;
  question.detail = concat("The current term is ", own.facts.promised.number, ". ",
                           earlier_acknowledgement(own, first_of(followers & ~server_bit(slow))),
                           any_committed ? "A thick bar marks an entry that its server knows to be committed."
                                         : "No server knows any entry to be committed.");
  question.answer = older ? concat("No further: only entries from earlier terms are stored on a majority.")
                          : concat("Up to index ", right, ": a majority stores an entry from term ", own.facts.promised.number, ".");
  question.rule = "A leader commits by counting replicas only for entries from its current term. Committing such an entry also commits all earlier ones.";
  question.at = now.moment();
  Draft shown = now;
  const auto on_its_way = [&] {
    const auto flights = shown.world().flights();
    return std::any_of(flights.begin(), flights.end(), [&](const World::Flight* flight) { return flight->info.id == id; });
  };
  while (on_its_way() && shown.step()) continue;
  question.proofs = {{concat(name, " receives the reply"), shown.moment()}};
  return true;
}

}  // namespace paxoscope::exam
