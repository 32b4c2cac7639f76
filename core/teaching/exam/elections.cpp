// Kinds 1 and 2: who can win, and what may still be lost by it.
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

constexpr const char* kElectionRestriction =
    "A candidate needs votes from a majority of all servers. A server votes for it only if the candidate's log is at least as "
    "up-to-date as its own: compare the last terms first, then the lengths.";

/// Those of `servers` for which `measure` is highest.
template <class Measure>
ServerSet highest(const Draft& run, ServerSet servers, Measure&& measure) {
  ServerSet set = 0;
  decltype(measure(DiskFacts{})) most{};
  for (const World::Host& host : run.world().hosts()) {
    if (!contains(servers, host.id)) continue;
    const auto value = measure(host.storage().facts());
    if (set == 0 || value > most) set = 0, most = value;
    if (value == most) set |= server_bit(host.id);
  }
  return set;
}

/// What students tend to answer in place of who can win.
bool tempts(const Draft& run, ServerSet right) {
  const ServerSet servers = run.running();
  LogIndex committed = 0;
  for (const World::Host& host : run.world().hosts()) committed = std::max(committed, host.storage().facts().decided);
  ServerSet whole = 0;
  for (const World::Host& host : run.world().hosts())
    if (contains(servers, host.id) && host.storage().facts().length >= committed) whole |= server_bit(host.id);
  const auto length = [](const DiskFacts& disk) { return disk.length; };
  const auto place = [](const DiskFacts& disk) { return std::pair(disk.last.number, disk.length); };
  return right != 0 && right != servers && right != whole && right != highest(run, servers, length) &&
         right != highest(run, servers, place);
}

/// Returns the running servers whose logs allow them to vote for `candidate` (Raft §5.4.1). The votes of a single election
/// would mislead, because it ends at the first majority and a voter may also refuse a stale term.
ServerSet possible_voters(const Draft& run, ServerId candidate) {
  const auto last_entry = [](const World::Host& host) {
    const DiskFacts disk = host.storage().facts();
    return std::pair(disk.last.number, disk.length);
  };
  ServerSet voters = 0;
  for (const World::Host& host : run.world().hosts())
    if (host.status == ServerStatus::up && last_entry(host) <= last_entry(run.host(candidate))) voters |= server_bit(host.id);
  return voters;
}

uint64_t term_at(const Durable<Command>& disk, LogIndex index) {
  ServerView view;
  disk.describe({index, 1}, view);
  return view.cells.at(0).epoch.number;
}

/// A server with a later last term than an entry's might win some later election, even if it cannot win the next one.
bool has_later_last_term(const Draft& run, ServerSet servers, uint64_t term) {
  for (const ServerId id : servers_in(servers))
    if (run.host(id).storage().facts().last.number > term) return true;
  return false;
}

/// Each server that runs asks for votes, in a copy of its own.
ServerSet try_all(const Draft& run, std::vector<Proof>& proofs, std::vector<Draft>* after = nullptr) {
  ServerSet winners = 0;
  for (const World::Host& host : run.world().hosts()) {
    if (host.status != ServerStatus::up) continue;
    Draft trial = run;
    const Campaign result = campaign(trial, host.id);
    if (result.won) winners |= server_bit(host.id);
    proofs.push_back({server_label(host.id) + (result.won ? " wins" : " loses"), trial.moment(), possible_voters(run, host.id)});
    if (after != nullptr) after->push_back(std::move(trial));
  }
  return winners;
}

}  // namespace

bool draw_election(Rng& rng, Level level, Question& question) {
  const uint32_t servers = by_level(level, 3, rng.below(4) == 0 ? 7 : 5, 7);
  Draft run = differing_logs(rng, in_mode_of(question, {"Who can win?", "raft", servers}), by_level(level, 3, 3 + rng.below(3), 5));
  const ServerSet all = all_servers(servers);
  restart_all(run, pick_set(rng, all, static_cast<uint32_t>(rng.below(servers / 2))));
  const ServerSet right = try_all(run, question.proofs);
  if (!tempts(run, right)) return false;
  const ServerSet down = all & ~run.running();
  question.text = "Which servers can win the next Raft election?";
  question.detail = down == 0
                        ? concat("All ", in_words(servers), " servers have restarted, and all links work.")
                        : concat(listed_servers(down), count_of(down) == 1 ? " is" : " are",
                                 " down. The other servers have restarted and can reach each other.");
  question.detail += " Any of them may time out first, and more than once.";
  question.several = true;
  for (ServerId id = 1; id <= servers; ++id)
    if (contains(run.running(), id))
      question.options.push_back({server_label(id), contains(right, id), id, question.options.size()});
  question.answer = concat("Only ", listed_servers(right), " can win.");
  question.rule = kElectionRestriction;
  question.at = run.moment();
  return true;
}

bool draw_lost_entry(Rng& rng, Level level, Question& question) {
  const bool lost = wanted(question, 2) == 0;
  const uint32_t servers = by_level(level, 3, 5, 5);
  Draft run = differing_logs(rng, in_mode_of(question, {"Can the entry be lost?", "raft", servers, "message_entries = 1\n"}),
                             by_level(level, 4, 2 + rng.below(3), 5));
  restart_all(run, 0);
  const auto& hosts = run.world().hosts();
  const Durable<Command>& disk = hosts[rng.below(hosts.size())].storage();
  if (disk.facts().length == 0) return false;
  const LogIndex index = 1 + rng.below(disk.facts().length);
  const std::string label(disk.at(index)->label());
  if (label.empty() || label.find('=') == std::string::npos) return false;
  const uint64_t entry = disk.identity(index);
  ServerSet holders = 0;
  bool known = false;
  for (const World::Host& host : hosts) {
    if (host.storage().identity(index) != entry) continue;
    holders |= server_bit(host.id);
    known |= host.storage().facts().decided >= index;
  }
  // "A majority has it, so no" and "nobody knows it to be committed, so yes" both tempt.
  if (known || count_of(holders) <= servers / 2 || holders == all_servers(servers)) return false;
  std::vector<Proof> proofs;
  std::vector<Draft> after;
  const ServerSet danger = try_all(run, proofs, &after) & ~holders;
  if ((danger != 0) != lost) return false;
  if (question.textbook && !lost && has_later_last_term(run, all_servers(servers) & ~holders, term_at(disk, index))) return false;
  const ServerId who = pick(rng, danger != 0 ? danger : all_servers(servers) & ~holders);
  Draft& shown = after[who - 1];
  if (lost) {
    // Without a no-op entry, the new leader may have nothing with which to overwrite the old one.
    if (question.textbook) shown.act(concat("propose ", server_label(who), " y=1"));
    shown.pass(question.textbook ? 400'000 : 150'000);
    for (const World::Host& host : shown.world().hosts())
      if (host.storage().identity(index) == entry) return false;
  }
  const std::string name = server_label(who);
  question.proofs.push_back(
      {lost ? concat(name, " wins") : concat(name, " loses"), shown.moment(), proofs[who - 1].votes});
  question.text = concat("In Raft, `", label, "` is stored on ", in_words(count_of(holders)), " of ",
                         in_words(servers), " servers. Can it still be lost?");
  question.detail = concat("It is at index ", index, " on ", listed_servers(holders),
                           ". All servers have just restarted, and there is no leader.");
  // Outside textbook mode, a draw is kept even if some later election might lose the entry.
  question.detail += question.textbook ? " Any of them may time out first."
                                       : " Any of them may time out first. Consider only the next leader.";
  question.options = {{"Yes", lost}, {"No", !lost}};
  question.answer = lost ? concat("Yes: **", name, "** lacks the entry and can be elected.") : "No: only servers that have the entry can be elected.";
  question.rule = lost ? "Its log is up-to-date enough to win a majority of the votes. As leader, it overwrites conflicting entries."
                       : "A candidate without the entry is less up-to-date than a majority of the servers, so they refuse to vote for it.";
  question.at = run.moment();
  return true;
}

}  // namespace paxoscope::exam
