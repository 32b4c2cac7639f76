#include "check/log_theorems.h"

#include <algorithm>
#include <utility>

#include "check/atomic_commit.h"
#include "check/checker.h"

namespace paxoscope {
namespace {

/// Returns the entry's command if a server still has it.
std::string chosen_words(const World& world, LogIndex index, uint64_t identity) {
  for (const World::Host& host : world.hosts())
    for (const Durable<Command>* log : {&world.disk_of(host), &host.storage()})
      if (log->identity(index) == identity && log->at(index) != nullptr) return entry_words(*log->at(index));
  return "an entry";
}

std::string place_words(const World& world, LogIndex index) {
  return world.kind().elects_leaders ? concat(" at index ", index) : "";
}

std::string holder_names(const ChosenLog::Entry& entry, const auto& name) {
  std::string servers;
  for (const ServerId id : servers_in(entry.by)) append_item(servers, ", ", name(id));
  return servers;
}

std::string ballot_words(const ChosenLog::Entry& entry, const auto& name) {
  const bool has_owner = !entry.ballot.is_term && entry.ballot.owner != 0;
  return concat(" in ballot ", entry.ballot.number, has_owner ? "·" + name(entry.ballot.owner) : "");
}

}  // namespace

LogTheorems::LogTheorems(const ProtocolInfo& protocol, std::string (*name)(ServerId))
    : name_(name),
      checks_chosen_(invariant_applies(CheckId::chosen_kept, protocol)),
      checks_decided_(invariant_applies(CheckId::decided_chosen, protocol)),
      checks_terms_(invariant_applies(CheckId::log_matching, protocol)) {}

void LogTheorems::check_log(const World& world, const World::Host& host, std::vector<Failure>& failures) {
  if (!checks_terms_) return;
  if (ends_.size() < world.hosts().size()) ends_.resize(world.hosts().size());
  LogEnd& end = ends_[static_cast<size_t>(&host - world.hosts().data())];
  if (!host.server) {
    end = {};
    return;
  }
  if (host.scheduled_write != 0 && host.scheduled_write == end.write && host.facts.leads == end.leads) return;
  const Durable<Command>& log = host.storage();
  const LogIndex length = host.facts.length;
  const uint64_t at_old_end = log.identity(end.length);
  const bool keeps_end = length >= end.length && (at_old_end == end.identity || at_old_end == 0);
  const LogEnd before = std::exchange(end, {length, length == end.length ? at_old_end : log.identity(length),
                                            host.facts.leads, host.scheduled_write});
  if (before.leads && before.leads == end.leads && !keeps_end)
    failures.push_back(
        {CheckId::leader_append_only,
         concat("the leader, ", name_(host.id), ", deleted or overwrote its entry at index ", before.length),
         {world.event()},
         before.length});
  if (keeps_end && length == before.length) return;

  // All other logs with this index and term have been compared with each other, so one of them is enough.
  const Epoch term = log.created_in(length);
  const auto other = std::find_if(world.hosts().begin(), world.hosts().end(), [&](const World::Host& one) {
    return &one != &host && !contains(world.marked(), one.id) && one.storage().created_in(length) == term;
  });
  if (!term || other == world.hosts().end()) return;
  // The entry at the old end stands for those before it.
  const LogIndex first = std::max<LogIndex>(keeps_end ? before.length : 0, 1);
  for (LogIndex index = length; index >= first; --index) {
    const uint64_t own = log.identity(index), others = other->storage().identity(index);
    if (own == 0 || others == 0) return;  // The rest is compacted.
    if (own == others) continue;
    failures.push_back(
        {CheckId::log_matching,
         concat("servers ", name_(other->id), " and ", name_(host.id), " both have an entry of term ",
                term.number, " at index ", length, ", but their logs differ at index ", index),
         {world.event()},
         index});
    return;
  }
}

std::string LogTheorems::describe_choice(const World& world, const ChosenLog::Entry& entry,
                                         LogIndex index) const {
  return concat("a quorum (", holder_names(entry, name_), ") accepted ",
                chosen_words(world, index, entry.identity), place_words(world, index),
                ballot_words(entry, name_));
}

void LogTheorems::check_chosen(const World& world, const World::Host& host, const ChosenLog& chosen,
                               LogIndex first_decided, LogIndex last_decided,
                               std::vector<Failure>& failures) const {
  // Where messages are not signed, a liar's disk says nothing about what it has told the others.
  if (world.marked() != 0 && !world.traits().signs_messages) return;
  if (const ChosenLog::Breach* breach = chosen.breach();
      breach != nullptr && breach->event == world.event()) {
    const ChosenLog::Entry& first = chosen.at(breach->index);
    const ChosenLog::Entry& successor = breach->successor;
    const bool looks_the_same = chosen_words(world, breach->index, first.identity) ==
                                chosen_words(world, breach->index, successor.identity);
    failures.push_back(
        {CheckId::chosen_kept,
         concat(describe_choice(world, first, breach->index), ", but now ",
                successor.by != 0 ? concat(holder_names(successor, name_), " accepted ",
                                           chosen_words(world, breach->index, successor.identity),
                                           ballot_words(successor, name_))
                                  : "no disk has it",
                successor.by != 0 && looks_the_same ? " (another proposal)" : ""),
         {first.event, world.event()},
         breach->index});
  }
  // The initial logs may have been chosen in ballots that no disk shows.
  if (!checks_decided_ || world.event() == 0) return;
  for (LogIndex index = first_decided; index <= last_decided; ++index) {
    const Command* command = host.storage().at(index);
    const ChosenLog::Entry entry = index <= chosen.length() ? chosen.at(index) : ChosenLog::Entry{};
    if (command == nullptr || (entry.by == 0 && index <= chosen.uncounted_length()) ||
        (entry.by != 0 && (entry.identity == 0 || entry.identity == host.storage().identity(index))))
      continue;
    const std::string decision = concat("server ", name_(host.id), " regards ", entry_words(*command),
                                        place_words(world, index), " as decided, but ");
    if (entry.by != 0)
      failures.push_back({CheckId::chosen_kept,
                          decision + describe_choice(world, entry, index),
                          {entry.event, world.event()},
                          index});
    else
      failures.push_back({CheckId::decided_chosen,
                          decision + "no quorum has accepted it in one ballot",
                          {world.event()},
                          index});
    return;
  }
}

}  // namespace paxoscope
