// Kind 9: sizes of quorums. The answer comes from trying all sets, not from a formula.
#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

/// Two sets of these sizes without a common server; nothing: there are none.
bool find_apart(uint32_t servers, uint32_t asked, uint32_t stored, ServerSet& readers, ServerSet& writers) {
  for (readers = 1; readers <= all_servers(servers); ++readers)
    for (writers = 1; count_of(readers) == asked && writers <= all_servers(servers); ++writers)
      if (count_of(writers) == stored && (readers & writers) == 0) return true;
  return false;
}

/// So many servers may be down, whichever they are.
uint32_t tolerated(uint32_t servers, uint32_t asked, uint32_t stored) {
  uint32_t least = servers;
  for (ServerSet down = 0; down <= all_servers(servers); ++down) {
    const uint32_t up = servers - count_of(down);
    if (up < asked || up < stored) least = std::min(least, count_of(down));
  }
  return least - 1;
}

Setting setting_of(uint32_t servers, uint32_t asked, uint32_t stored) {
  return {"Quorum sizes", "register", servers, concat("read_quorum = ", asked, "\nwrite_quorum = ", stored),
          asked + stored > servers ? "" : "without = [\"A4.intersect\"]\n"};
}

/// A read hears only servers that a finished write has not reached.
Proof old_value(const Draft& start, ServerSet readers, ServerSet writers) {
  Draft run = start;
  const auto first = [](ServerSet set) { return server_label(first_of(set)); };
  const ServerSet all = all_servers(static_cast<uint32_t>(run.world().hosts().size()));
  const auto on_its_way = [&](std::string_view name) {
    for (const World::Flight* flight : run.world().flights())
      if (name == type_of(run.world().protocol().label(flight->message))) return true;
    return false;
  };
  const auto only = [&](ServerSet group) { run.act(concat("partition ", letters(group), "|", letters(all & ~group))); };
  // The writer has asked for the newest version when links fail, and stores on its own side.
  run.act(concat("propose ", first(writers), " x=1"));
  while (!on_its_way("Store") && run.busy() && run.step()) continue;
  only(writers);
  run.settle();
  // The reader asks the other side; what it has found goes to all.
  count_of(readers) > 1 ? only(readers) : void(run.act("heal all"));
  run.act(concat("propose ", first(readers), " get x"));
  while (count_of(readers) > 1 && on_its_way("Query") && run.step()) continue;
  run.act("heal all");
  run.settle();
  return {"A stale read", run.moment()};
}

/// With these down a client writes and another one reads.
Proof with_down(const Draft& start, uint32_t down) {
  Draft run = start;
  const auto servers = static_cast<uint32_t>(run.world().hosts().size());
  for (ServerId id = servers; id > servers - down; --id) run.act("crash " + server_label(id));
  run.act("propose A x=1");
  run.settle();
  run.act("propose A get x");
  run.settle();
  return {quantity(down, "server down", "servers down"), run.moment()};
}

}  // namespace

bool draw_quorums(Rng&, Level level, Question& question) {
  // All pairs in turn, in an order that jumps about.
  const uint32_t least = by_level(level, 3, 3, 6), most = by_level(level, 5, 7, 7);
  uint32_t all = 0;
  for (uint32_t servers = least; servers <= most; ++servers) all += servers * servers;
  PAXO_ASSERT(all >= kMostQuestions);
  auto which = static_cast<uint32_t>(question.seed % all * 37 % all);
  uint32_t servers = least;
  for (; which >= servers * servers; ++servers) which -= servers * servers;
  const uint32_t asked = which / servers + 1, stored = which % servers + 1;

  ServerSet readers = 0, writers = 0;
  const bool safe = !find_apart(servers, asked, stored, readers, writers);
  const uint32_t fail = tolerated(servers, asked, stored);
  const Draft start(setting_of(servers, asked, stored), 1);
  if (!safe) question.proofs.push_back(old_value(start, readers, writers));
  if (safe) question.proofs = {with_down(start, fail), with_down(start, std::min(fail + 1, servers - 1))};
  question.text = concat("A quorum register reads from ", asked, " of ", servers, " servers and writes to ", stored, ". How many server failures can it tolerate?");
  question.detail = "Every read must return the latest completed write, and both reads and writes must remain available.";
  question.options.push_back({"These quorums are unsafe", !safe, 0, 0});
  // One too many, and what comes of exchanging the two or of asking for majorities.
  std::vector<uint32_t> counts = {fail, fail + 1, servers - std::min(asked, stored), (servers - 1) / 2, fail > 0 ? fail - 1 : 0};
  std::sort(counts.begin(), counts.end());
  counts.erase(std::unique(counts.begin(), counts.end()), counts.end());
  for (uint32_t count : counts)
    if (count < servers)
      question.options.push_back({count == 0 ? "None" : concat("Any ", in_words(count)), safe && count == fail, 0,
                                  safe && count > fail ? size_t{1} : size_t{0}});
  question.answer = !safe       ? "These quorums are unsafe: they need not intersect."
                    : fail == 0 ? "None: one of the quorums needs every server."
                                : concat("Any ", in_words(fail), ": the larger quorum needs ", in_words(std::max(asked, stored)), " servers.");
  question.rule = safe ? concat("Every read quorum intersects every write quorum, because ", asked, " + ", stored, " > ", servers, ".")
                       : concat("A read that contacts only ", listed_servers(readers), " misses a write that is stored only on ", listed_servers(writers), ".");
  question.at = start.moment();
  return true;
}

}  // namespace paxoscope::exam
