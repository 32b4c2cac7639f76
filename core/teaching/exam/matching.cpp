// Kind 7: all logs but one are known when a leader of Raft starts. Which one can the last server have?
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

using Terms = std::vector<uint64_t>;
constexpr uint32_t kLogs = 5;
constexpr size_t kLeastEntries = 3, kMostEntries = 7, kFalse = 3;

Terms terms_of(const World::Host& host) {
  ServerView view;
  host.storage().describe({1, 64}, view);
  Terms terms;
  for (const LogCell& cell : view.cells) terms.push_back(cell.epoch.number);
  return terms;
}

std::string words_of(const Terms& terms) {
  std::string text;
  for (uint64_t term : terms) append_item(text, "  ", term);
  return text;
}

/// Why no run makes this log beside that one; empty: one may.
std::string clash(const Terms& log, const Terms& other, ServerId holder) {
  size_t same = 0;
  while (same < std::min(log.size(), other.size()) && log[same] == other[same]) ++same;
  for (size_t i = same + 1; i < std::min(log.size(), other.size()); ++i)
    if (log[i] == other[i])
      return concat("**", server_label(holder), "** also has an entry from term ", log[i], " at index ", i + 1, ", but different entries before it.");
  return {};
}

std::string impossible(const Terms& log, const Draft& run, ServerId hidden) {
  for (size_t i = 1; i < log.size(); ++i)
    if (log[i] < log[i - 1]) return concat("terms never decrease along a log, but here ", log[i], " follows ", log[i - 1], ".");
  for (const World::Host& host : run.world().hosts()) {
    if (host.id == hidden) continue;
    if (std::string why = clash(log, terms_of(host), host.id); !why.empty()) return why;
  }
  return {};
}

/// A log with an entry left out, moved, or of another term.
Terms changed(Rng& rng, Terms log, uint64_t last_term) {
  const size_t at = rng.below(log.size());
  switch (rng.below(4)) {
    case 0: log.erase(log.begin() + static_cast<std::ptrdiff_t>(at)); break;
    case 1: std::swap(log[at], log[rng.below(log.size())]); break;
    default: log[at] = 1 + rng.below(last_term); break;
  }
  return log;
}

}  // namespace

bool draw_log(Rng& rng, Level level, Question& question) {
  Draft run = differing_logs(rng, in_mode_of(question, {"Which log is possible?", "raft", kLogs, "message_entries = 1\n"}),
                             by_level(level, 3, 3 + rng.below(3), 5));
  restart_all(run, 0);
  const ServerId leader = pick(rng, all_servers(kLogs)), hidden = pick(rng, all_servers(kLogs) & ~server_bit(leader));
  if (!campaign(run, leader).won) return false;
  const Terms right = terms_of(run.host(hidden));
  if (right.size() < kLeastEntries || right.size() > kMostEntries || right.front() == right.back()) return false;
  // A log that stands there already tempts nobody to think.
  std::vector<Terms> logs;
  for (const World::Host& host : run.world().hosts()) logs.push_back(terms_of(host));
  if (std::count(logs.begin(), logs.end(), right) > 1) return false;
  std::erase_if(logs, [](const Terms& log) { return log.size() < kLeastEntries; });

  question.options.push_back({words_of(right), true});
  bool falls = level == Level::hard;  // no further option may have terms that go down: that is seen at a glance
  for (int tries = 0; tries < 200 && question.options.size() <= kFalse; ++tries) {
    const Terms log = changed(rng, logs[rng.below(logs.size())], run.host(leader).facts.promised.number - 1);
    const std::string why = impossible(log, run, hidden), words = words_of(log);
    const bool known = std::any_of(question.options.begin(), question.options.end(), [&](const Option& one) { return one.words == words; });
    const bool falling = !std::is_sorted(log.begin(), log.end());
    if (why.empty() || known || log.size() < kLeastEntries || (falling && falls)) continue;
    falls |= falling;
    question.options.push_back({words, false, 0, 0, concat("The log ", words, " is impossible: ", why)});
  }
  if (question.options.size() <= kFalse) return false;
  std::swap(question.options.front(), question.options[rng.below(question.options.size())]);
  const std::string name = server_label(hidden);
  question.hidden = hidden;
  question.text = concat("In Raft, which of these logs could **", name, "** have?");
  question.detail = concat("**", server_label(leader), "** has just won an election. Each option lists the terms of the entries, starting at index 1.");
  question.answer = concat("**", name, "**'s log has the terms ", words_of(right), ".");
  question.rule = "Log Matching: if two logs have an entry with the same index and term, they are identical up to that index.";
  question.at = run.moment();
  question.proofs = {{concat("How ", name, " got this log"), run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
