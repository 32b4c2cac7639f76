// Answers questions about one event of a run, from the simulator's global state alone.
#pragma once

#include <algorithm>
#include <vector>

#include "analysis/availability/repair_search.h"
#include "analysis/story/claim_kinds.h"
#include "engine/run/run.h"
#include "tests/lab/story/global_record.h"

namespace paxoscope::story_test {

/// Decides whether a claim is true. `w` is the witness, and `c` the claim.
#define PAXO_CHECK_THAT(...) \
  []([[maybe_unused]] const Witness& w, [[maybe_unused]] const StoryClaim& c) -> bool { return __VA_ARGS__; }
/// A predicate of the server `id`.
#define PAXO_SERVER(...) [&]([[maybe_unused]] ServerId id) -> bool { return __VA_ARGS__; }
/// A predicate of the message `m`.
#define PAXO_MESSAGE(...) [&](const GlobalRecord::Message& m) -> bool { return __VA_ARGS__; }
/// A predicate of the recorded state `s`.
#define PAXO_STATE(...) [&](const GlobalRecord::State& s) -> bool { return __VA_ARGS__; }

struct Witness {
  using State = GlobalRecord::State;

  /// `run` must stand at the step's event, which `seen` describes.
  Witness(const Run& run, const GlobalRecord& record, const Observation& seen)
      : run(run), record(record), seen(seen), world(run.world()), event(run.event()) {}

  const Run& run;
  const GlobalRecord& record;
  const Observation& seen;
  const World& world;
  uint64_t event;
  const Repair* repair = nullptr;  ///< What the step has been told to suggest.

  // --- Servers

  [[nodiscard]] const State& now(ServerId id) const { return record.at(id, event); }
  [[nodiscard]] const State& before(ServerId id) const { return record.at(id, event - 1); }
  [[nodiscard]] const Facts& facts(ServerId id) const { return now(id).facts; }
  [[nodiscard]] bool is_up(ServerId id) const { return now(id).status == ServerStatus::up; }
  [[nodiscard]] bool is_full(ServerId id) const { return world.host(id)->disk.state() == DiskState::full; }
  [[nodiscard]] bool is_joining(ServerId id) const { return facts(id).standing == Standing::joining; }
  template <class Predicate>
  [[nodiscard]] ServerSet where(const Predicate& holds) const {
    ServerSet found = 0;
    for (const World::Host& host : world.hosts())
      if (holds(host.id)) found |= server_bit(host.id);
    return found;
  }
  /// A sentence about no server is false.
  template <class Predicate>
  [[nodiscard]] bool all(ServerSet servers, const Predicate& holds) const {
    return servers != 0 && where(PAXO_SERVER(contains(servers, id) && holds(id))) == servers;
  }
  [[nodiscard]] ServerSet running() const { return where(PAXO_SERVER(is_up(id))); }
  [[nodiscard]] const ServerView& view(ServerId id) const {
    return *std::find_if(seen.servers.begin(), seen.servers.end(),
                         [&](const ServerView& one) { return one.id == id; });
  }

  // --- Links. A flapping one counts as working.

  static bool carries(const World& world, ServerId from, ServerId to) {
    return from == to || (world.link(from, to).up && world.link(from, to).loss_permille < 1000);
  }
  [[nodiscard]] ServerSet listeners(ServerId from) const {
    return where(PAXO_SERVER(is_up(id) && carries(world, from, id)));
  }
  [[nodiscard]] ServerSet peers(ServerId from) const {
    return listeners(from) & where(PAXO_SERVER(carries(world, id, from)));
  }
  template <class Predicate>
  [[nodiscard]] bool any_link(const Predicate& holds) const {
    return where([&](ServerId from) {
             return where(PAXO_SERVER(id != from && holds(world.link(from, id)))) != 0;
           }) != 0;
  }

  // --- Quorums, in the newest configuration that a server knows

  [[nodiscard]] Configuration configuration(ServerId id) const {
    const std::vector<Configuration> known = configurations_in(*now(id).log);
    return known.empty() ? Configuration{} : known.back();
  }
  [[nodiscard]] ServerSet members(ServerId id) const {
    return configuration(id).members | configuration(id).outgoing;
  }
  [[nodiscard]] ServerSet other_members(ServerId id) const { return members(id) & ~server_bit(id); }
  [[nodiscard]] uint32_t write_size(ServerId id) const {
    const bool is_chosen = world.config().write_quorum != 0 && configuration(id).id <= 1;
    return is_chosen ? world.config().write_quorum : count_of(configuration(id).members) / 2 + 1;
  }
  [[nodiscard]] uint32_t read_size(ServerId id) const {
    const uint32_t count = count_of(configuration(id).members);
    return std::max(count / 2 + 1, count + 1 - write_size(id));
  }
  [[nodiscard]] bool is_quorum(ServerId id, ServerSet servers, uint32_t size) const {
    const Configuration known = configuration(id);
    return count_of(servers & known.members) >= size &&
           (known.outgoing == 0 || 2 * count_of(servers & known.outgoing) > count_of(known.outgoing));
  }
  [[nodiscard]] bool can_elect(ServerId id, ServerSet servers) const {
    return is_quorum(id, servers, read_size(id));
  }
  [[nodiscard]] bool can_accept(ServerId id, ServerSet servers) const {
    return is_quorum(id, servers, write_size(id));
  }
  /// Returns the leaders that could decide an entry.
  [[nodiscard]] ServerSet deciders() const {
    return where(PAXO_SERVER(can_decide(world, *world.host(id), carries)));
  }
  [[nodiscard]] bool follows(ServerId id, ServerId leader) const {
    return !facts(id).leads &&
           (now(id).aims.follows.owner == leader || is_equal(facts(id).promised, facts(leader).leads));
  }

  // --- Logs

  static bool is_entry(const Command* command, const EntryName& entry) {
    return command != nullptr && command->identity() == entry.identity;
  }
  static bool is_request(const Command& command, const EntryName& entry) {
    return (uint64_t{command.client} << 32U | command.number) == entry.request;
  }
  [[nodiscard]] bool has(ServerId id, LogIndex index, const EntryName& entry) const {
    // A no-op and a configuration entry have the same command.
    const std::vector<Configuration> known =
        entry.identity == 0 ? configurations_in(*now(id).log) : std::vector<Configuration>();
    const bool is_change = std::any_of(known.begin(), known.end(),
                                       [&](const Configuration& one) { return one.begins == index; });
    return is_entry(now(id).log->at(index), entry) &&
           (entry.kind != EntryName::Kind::change || entry.identity != 0 || is_change);
  }
  [[nodiscard]] ServerSet holders(const StoryClaim& c) const {
    return where(PAXO_SERVER(has(id, c.index, c.entry)));
  }
  [[nodiscard]] bool is_in_a_log(const EntryName& entry) const {
    return where([&](ServerId id) {
             for (LogIndex index = 1; index <= now(id).log->facts().length; ++index)
               if (has(id, index, entry)) return true;
             return false;
           }) != 0;
  }
  /// Returns the indexes at which the request has been decided up to event `last`.
  [[nodiscard]] std::vector<LogIndex> decided_indexes(const EntryName& entry, uint64_t last) const {
    std::vector<LogIndex> indexes;
    for (const auto& [index, decision] : record.decisions)
      if (decision.event <= last && is_request(decision.command, entry)) indexes.push_back(index);
    return indexes;
  }
  [[nodiscard]] bool is_decided(LogIndex index, const EntryName& entry, uint64_t last) const {
    const auto decision = record.decisions.find(index);
    return decision != record.decisions.end() && decision->second.event <= last &&
           is_entry(&decision->second.command, entry);
  }
  /// Returns whether every later leader has the entry, and nothing else is ever decided in its place.
  [[nodiscard]] bool survives(const StoryClaim& c) const {
    for (const auto& [id, states] : record.states)
      for (size_t i = 1; i < states.size(); ++i)
        if (const State& state = states[i];
            state.event > event && state.facts.leads && !states[i - 1].facts.leads &&
            state.log->facts().gone < c.index &&
            is_higher(state.facts.leads, now(first_of(holders(c))).facts.promised) &&
            !is_entry(state.log->at(c.index), c.entry))
          return false;
    return !record.decisions.contains(c.index) || is_decided(c.index, c.entry, UINT64_MAX);
  }
  /// Returns whether all of `servers` have only decided entries up to `last`, and know that.
  [[nodiscard]] bool agree(ServerSet servers, LogIndex last) const {
    return all(servers, [&](ServerId id) {
      for (LogIndex index = now(id).log->facts().gone + 1; index <= last; ++index)
        if (now(id).log->identity(index) != record.decisions.at(index).identity) return false;
      return facts(id).decided >= last;
    });
  }

  // --- Messages

  /// Returns the servers from which a message that fulfils `holds` has reached `to`.
  template <class Predicate>
  [[nodiscard]] ServerSet heard(ServerId to, const Predicate& holds) const {
    ServerSet senders = 0;
    for (const auto& [id, message] : record.messages)
      if (message.to == to && message.arrived_event <= event && holds(message))
        senders |= server_bit(message.from);
    return senders;
  }
  /// Returns whether `from` sends such a message now, or would once its disk has finished writing.
  template <class Predicate>
  [[nodiscard]] bool sends(ServerId from, const Predicate& holds) const {
    return world.host(from)->disk.next() != nullptr || is_full(from) ||
           record.any_message(PAXO_MESSAGE(m.from == from && m.sent_event == event && holds(m)));
  }
  /// Returns `candidate` and the servers whose promises or votes for `epoch` have reached it.
  [[nodiscard]] ServerSet supporters(ServerId candidate, const Epoch& epoch) const {
    const char* type = world.protocol().info().subjects->support_type;
    return server_bit(candidate) |
           heard(candidate, PAXO_MESSAGE(m.is(type) && is_equal(m.label.epoch, epoch) &&
                                         m.label.traits.reply != ReplyKind::negative));
  }

  // --- Requests

  /// Returns the newest history event of this kind up to now, or null.
  [[nodiscard]] const HistoryEvent* latest(const EntryName& request, HistoryEventKind kind) const {
    for (uint64_t at = world.history().length(); at > 0; --at)
      if (const HistoryEvent& one = world.history().at(at);
          one.kind == kind && is_request(one.command, request))
        return &one;
    return nullptr;
  }
  /// Returns whether that has happened in this event, at the claim's server.
  [[nodiscard]] bool happens(const StoryClaim& c, HistoryEventKind kind) const {
    const HistoryEvent* one = latest(c.entry, kind);
    return one != nullptr && one->event == event && one->server == c.server &&
           one->command.client == c.count && one->command.label() == c.entry.label;
  }
  [[nodiscard]] bool awaits(ServerId id, const EntryName& entry) const {
    const std::vector<OpenFuture>& open = world.host(id)->futures;
    return std::any_of(open.begin(), open.end(),
                       [&](const OpenFuture& one) { return is_entry(&one.command, entry); });
  }
  /// Returns the future that server `id` has made for the entry, or null.
  [[nodiscard]] const FutureRecord* future(ServerId id, const EntryName& entry) const {
    const FutureTable& futures = world.futures();
    for (uint64_t number = futures.made(); number > 0 && number + FutureTable::kKept > futures.made();
         --number)
      if (futures.at(number).server == id && is_entry(&futures.at(number).command, entry))
        return &futures.at(number);
    return nullptr;
  }

  // --- The future

  /// Returns how often server `id` takes over after `first`.
  [[nodiscard]] size_t takeovers(ServerId id, uint64_t first) const {
    const std::vector<State>& states = record.states.at(id);
    size_t count = 0;
    for (size_t i = 1; i < states.size(); ++i)
      if (states[i].event > first && states[i].facts.leads &&
          states[i].facts.leads != states[i - 1].facts.leads)
        ++count;
    return count;
  }
  /// Returns whether server `id` starts or joins an election after `first`.
  [[nodiscard]] bool campaigns(ServerId id, uint64_t first) const {
    const SubjectCatalogue& catalogue = *world.protocol().info().subjects;
    return record.ever(id, first, UINT64_MAX,
                       PAXO_STATE(is_higher(s.facts.promised, record.at(id, first).facts.promised))) ||
           record.any_message(
               PAXO_MESSAGE(m.from == id && m.sent_event > first && m.is(catalogue.poll_type)));
  }
};

using ClaimCheck = bool (*)(const Witness&, const StoryClaim&);

}  // namespace paxoscope::story_test
