#include "engine/recording/log_checks.h"

#include <utility>

#include "base/text.h"
#include "engine/recording/proof.h"

namespace paxoscope::traces {

std::vector<Violation> LogChecks::add(uint64_t event, const TraceLine& line, const CommittedChanges& changes,
                                      const KnownState& state) {
  for (const auto& [index, entry] : changes.entries)
    check_committed(index, witness(event, line.server, entry));
  if (changes.first_removed != 0)
    report(kDecidedAgree,
           concat("Server ", names_.of(line.server), " removed the entry at index ", changes.first_removed,
                  ", which it had ", words_.final, "."),
           proof(changes.commit_event, event));
  if (!rules_.complete_leaders) return std::exchange(found_, {});

  const uint64_t term = std::max(state.promised().number, state.leads().number);
  const LogIndex commit_index = line.state->decided.value_or(0);
  const bool commits_more =
      term != 0 && commit_index != 0 && commit_terms_.add({term, commit_index, line.server, event});
  if (commits_more || (term != 0 && !changes.entries.empty())) check_later_leaders(event, term, changes);
  if (state.leads()) {
    add_leader(event, line.server, state);
  } else if (rules_.raft_log) {
    const IndexedEntries& held = state.uncommitted();
    const LogIndex end = line.state->first + line.state->entries.size();
    for (auto entry = held.lower_bound(line.state->first); entry != held.end() && entry->first < end; ++entry)
      check_uncommitted(entry->first, witness(event, line.server, entry->second));
  }
  return std::exchange(found_, {});
}

LogChecks::Witness LogChecks::witness(uint64_t event, ServerId server, const ReportedEntry& entry) {
  return {event, entry.epoch.number, entry.label, entry.id, server};
}

/// Only in Raft is the term part of an entry. Paxos may choose one value under several ballots.
bool LogChecks::differ(const Witness& a, const Witness& b) const {
  const auto both_given_and_unequal = [](uint64_t x, uint64_t y) { return x != 0 && y != 0 && x != y; };
  // A server that has no label for an entry calls it "entry", and its peers may have been upgraded to label
  // it.
  const bool lacks_label =
      a.id != 0 && a.id == b.id && (texts_.raw(a.label) == "entry" || texts_.raw(b.label) == "entry");
  return (!lacks_label && both_given_and_unequal(a.label, b.label)) || both_given_and_unequal(a.id, b.id) ||
         (rules_.raft_log && both_given_and_unequal(a.term, b.term));
}

std::string LogChecks::entry_name(const Witness& entry, const Witness& other) const {
  std::string name = entry.label != 0 ? quote(texts_.shown(entry.label)) : "an entry";
  if (entry.label != other.label && entry.label != 0 && other.label != 0) return name;
  if (rules_.raft_log && entry.term != other.term && entry.term != 0 && other.term != 0)
    return concat(name, " from term ", entry.term);
  return concat(name, " with id ", quote(texts_.shown(entry.id)));
}

void LogChecks::check_committed(LogIndex index, const Witness& entry) {
  Witness& first = committed_.try_emplace(index, entry).first->second;
  if (!differ(first, entry)) {
    const auto detail = [](const Witness& one) { return (one.label != 0) + (one.id != 0) + (one.term != 0); };
    if (detail(entry) > detail(first)) first = entry;
    return;
  }
  const std::string server = names_.of(entry.server), earlier = entry_name(first, entry);
  report(
      kDecidedAgree,
      first.server == entry.server
          ? concat("Server ", server, " had ", words_.final, " ", earlier, " at index ", index,
                   ", but replaced it with ", entry_name(entry, first), ".")
          : concat("Server ", server, " ", words_.final, " ", entry_name(entry, first), " at index ", index,
                   ", but server ", names_.of(first.server), " had ", words_.final, " ", earlier, " there."),
      proof(first.event, entry.event));
}

/// An uncommitted entry may differ from the committed one, unless a leader created it after the commit.
void LogChecks::check_uncommitted(LogIndex index, const Witness& entry) {
  const auto committed = committed_.find(index);
  const CommitReport* commit = commit_terms_.earliest_covering(index);
  if (committed == committed_.end() || commit == nullptr || entry.term <= commit->term ||
      !differ(committed->second, entry))
    return;
  report(kDecidedAgree,
         concat("Server ", names_.of(entry.server), " holds an entry from term ", entry.term, " at index ",
                index, ", where ", entry_name(committed->second, entry), " had been ", words_.final,
                " by term ", commit->term, "."),
         proof(committed->second.event, commit->event, entry.event));
}

void LogChecks::add_leader(uint64_t event, ServerId server, const KnownState& state) {
  const uint64_t term = state.leads().number;
  const auto last_index = state.last_index();
  if (!last_index || leaders_.contains(term)) return;
  if (leaders_.size() == kMaxKeptLeaders) leaders_.erase(leaders_.begin());
  Leader& leader = leaders_[term] = {event, server, *last_index, {}};
  ++leaders_checked_;
  check_leader_length(event, term, leader);
  for (const auto& [index, entry] : state.uncommitted()) {
    if (leader.uncommitted.size() == kMaxComparedEntries) break;
    leader.uncommitted.emplace_back(index, witness(event, server, entry));
    check_leader_entry(event, term, index, leader.uncommitted.back().second);
  }
}

void LogChecks::check_later_leaders(uint64_t event, uint64_t term, const CommittedChanges& changes) {
  auto later = leaders_.upper_bound(term);
  for (size_t count = 0; later != leaders_.end() && count < kMaxLaterLeaders; ++later, ++count) {
    const auto& held = later->second.uncommitted;
    check_leader_length(event, later->first, later->second);
    for (const auto& committed : changes.entries) {
      const auto entry = std::partition_point(
          held.begin(), held.end(), [&committed](const auto& one) { return one.first < committed.first; });
      if (entry != held.end()) check_leader_entry(event, later->first, entry->first, entry->second);
    }
  }
}

void LogChecks::check_leader_length(uint64_t event, uint64_t term, const Leader& leader) {
  const CommitReport* commit = commit_terms_.highest_before(term);
  if (commit == nullptr || commit->index <= leader.last_index) return;
  report(
      kLeaderComplete,
      concat("Server ", names_.of(leader.server), " led ", words_.epoch, " ", term,
             " without the entry at index ", leader.last_index + 1, ", which server ",
             names_.of(commit->server), " had ", words_.final, " in ", words_.epoch, " ", commit->term, "."),
      proof(commit->event, leader.event, event));
}

void LogChecks::check_leader_entry(uint64_t event, uint64_t term, LogIndex index, const Witness& entry) {
  const auto committed = committed_.find(index);
  const CommitReport* commit = commit_terms_.earliest_covering(index);
  // A leader that is elected late need not have what a later term has committed meanwhile.
  if (committed == committed_.end() || commit == nullptr || commit->term >= term ||
      !differ(committed->second, entry))
    return;
  report(kLeaderComplete,
         concat("Server ", names_.of(entry.server), " led ", words_.epoch, " ", term, " with ",
                entry_name(entry, committed->second), " at index ", index, ", but ",
                entry_name(committed->second, entry), " had been ", words_.final, " there by ", words_.epoch,
                " ", commit->term, "."),
         proof(committed->second.event, commit->event, entry.event, event));
}

void LogChecks::report(const char* check, std::string text, std::vector<uint64_t> events) {
  if (std::none_of(found_.begin(), found_.end(),
                   [check](const Violation& one) { return one.check == check; }))
    found_.push_back({check, std::move(text), std::move(events)});
}

}  // namespace paxoscope::traces
