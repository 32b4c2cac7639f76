// Kinds 1 and 2: who can win, and what may still be lost by it.
#include <algorithm>

#include "base/text.h"
#include "scenarios/exam/draft.h"
#include "scenarios/exam/kinds.h"

namespace paxoscope::exam {

namespace {

constexpr const char* kBehind = "Behind means: the last entry is of an earlier term, or of the same term with fewer entries.";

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

/// Each server that runs asks for votes, in a copy of its own.
ServerSet try_all(const Draft& run, std::vector<Proof>& proofs, std::vector<Draft>* after = nullptr) {
  ServerSet winners = 0;
  for (const World::Host& host : run.world().hosts()) {
    if (host.status != ServerStatus::up) continue;
    Draft trial = run;
    const Campaign result = campaign(trial, host.id);
    if (result.won) winners |= server_bit(host.id);
    proofs.push_back({server_label(host.id) + (result.won ? " leads" : " asks"), trial.moment(), result.votes});
    if (after != nullptr) after->push_back(std::move(trial));
  }
  return winners;
}

}  // namespace

bool draw_election(Rng& rng, Level level, Question& question) {
  const uint32_t servers = by_level(level, 3, rng.below(4) == 0 ? 7 : 5, 7);
  Draft run = differing_logs(rng, {"Who can win?", "raft", servers}, by_level(level, 3, 3 + rng.below(3), 5));
  const ServerSet all = all_servers(servers);
  restart_all(run, pick_set(rng, all, static_cast<uint32_t>(rng.below(servers / 2))));
  const ServerSet right = try_all(run, question.proofs);
  if (!tempts(run, right)) return false;
  const ServerSet down = all & ~run.running();
  question.text = "Who can win the next election?";
  question.detail = down == 0 ? concat("All ", in_words(servers), " have restarted, and all links work.")
                              : concat(listed(down), count_of(down) == 1 ? " is" : " are", " down. The others have restarted and reach each other.");
  question.several = true;
  for (ServerId id = 1; id <= servers; ++id)
    if (contains(run.running(), id))
      question.options.push_back({server_label(id), contains(right, id), id, question.options.size()});
  question.answer = concat(listed(right), ": nobody votes for a log that is behind its own.");
  question.rule = kBehind;
  question.at = run.moment();
  return true;
}

bool draw_lost_entry(Rng& rng, Level level, Question& question) {
  const bool lost = wanted(question, 2) == 0;
  const uint32_t servers = by_level(level, 3, 5, 5);
  Draft run = differing_logs(rng, {"Can it still be lost?", "raft", servers, "message_entries = 1\n"}, by_level(level, 4, 2 + rng.below(3), 5));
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
  const ServerId who = pick(rng, danger != 0 ? danger : all_servers(servers) & ~holders);
  Draft& shown = after[who - 1];
  if (lost) {
    shown.pass(150'000);
    for (const World::Host& host : shown.world().hosts())
      if (host.storage().identity(index) == entry) return false;
  }
  const std::string name = server_label(who);
  question.proofs.push_back({lost ? concat(name, " wins") : concat(name, " asks"), shown.moment(), proofs[who - 1].votes});
  question.text = concat("`", label, "` is on ", in_words(count_of(holders)), " of ", in_words(servers), " servers. Can it still be lost?");
  question.detail = concat("It is entry ", index, " of ", listed(holders), ". All have restarted with what is on their disks, and nobody leads.");
  question.options = {{"Yes", lost}, {"No", !lost}};
  question.answer = lost ? concat("It can be lost: **", name, "** lacks it and can win.") : "It is safe: nobody who lacks it can win.";
  question.rule = lost ? "Its last entry is ahead of those of a majority. As leader it replaces what differs from its own log."
                       : "A majority has a log that is ahead of every log without it, and does not vote for those.";
  question.at = run.moment();
  return true;
}

}  // namespace paxoscope::exam
