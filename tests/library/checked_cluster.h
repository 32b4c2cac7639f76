// Paxos replicas on asynchronous disks, whose applications check the manual's contract for decided entries
// and futures.
#pragma once

#include <doctest/doctest.h>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "library/encoding.h"
#include "tests/library/key_value.h"

namespace test_library {

/// Members 1, 2 and 3, of which 1 leads first, and the spares 4 and 5. Keys and the names of stop-signs
/// must be unique.
class CheckedCluster {
 public:
  using Replica = omnipaxos::Paxos<KeyValue>;
  using Message = Replica::MessageType;
  static constexpr ServerId kServers = 5;

  /// The state that an application persists after each entry.
  struct Application {
    LogIndex applied = 0;
    ConfigurationId configuration = 1;
    std::string state;
    bool has_gap = false;  ///< It has been told that it lacks trimmed entries.
  };

  explicit CheckedCluster(const omnipaxos::Options& options = {}) : options_(options) {
    options_.report_settled = true;
    for (ServerId pid = 1; pid <= kServers; ++pid) restart(pid);
  }

  Replica& at(ServerId pid) { return servers_.at(pid).replica.value(); }
  const Application& application(ServerId pid) { return servers_.at(pid).application; }
  /// Returns the server that leads the newest configuration and is not isolated, or 0.
  ServerId leader() {
    ServerId found = 0;
    for (ServerId pid = 1; pid <= kServers; ++pid)
      if (at(pid).is_leader() && !contains(isolated, pid) &&
          (found == 0 || at(pid).configuration() > at(found).configuration()))
        found = pid;
    return found;
  }

  /// Loses the writes that are not durable, and resumes after what the application has applied.
  void restart(ServerId pid) {
    Server& server = servers_[pid];
    Replica::StorageType storage = server.disk;
    storage.state = MemoryState(false);
    storage.state.edit() = server.disk.state.values();
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, pid);
    const bool member = pid <= 3;
    const auto config = omnipaxos::Config::with(1, pid, peers, member ? Ballot{1, 0, 1} : Ballot{}).value();
    server.replica.emplace(
        (member ? Replica::with(config, storage, options_) : Replica::spare(config, storage, options_))
            .value());
    at(pid).resume_after(server.application.applied);
    server.futures.clear();
    server.may_have_gap |=
        is_trimmed(at(pid).storage().snapshot) && server.application.applied < storage.log.trimmed_to();
  }

  bool propose(ServerId pid, const std::string& key) {
    return track(pid, key, at(pid).propose_normal({key, 1}));
  }
  /// `name` stands for the stop-sign in outcome(), and is the key of its placeholder entry. The members
  /// need not be reachable, because they can fail right after they have answered.
  bool reconfigure(ServerId pid, const std::vector<ServerId>& members, const std::string& name = "stop") {
    const ServerSet set = Replica::member_set(members).value();
    return track(pid, name, at(pid).Service::propose_reconfiguration(KeyValue{name, 0}, set, 0));
  }
  std::optional<omnipaxos::Settled> outcome(const std::string& key) const {
    const auto found = outcomes_.find(key);
    return found == outcomes_.end() ? std::nullopt : std::optional(found->second);
  }
  size_t open_futures(ServerId pid) const { return servers_.at(pid).futures.size(); }

  void run(int ticks = 150) {
    for (; ticks > 0; --ticks) {
      for (auto& [pid, server] : servers_) {
        at(pid).tick();
        if (!contains(stalled_disks, pid)) {
          server.disk = at(pid).storage();
          at(pid).completed(at(pid).written());
        }
        observe(pid);
        for (const Message& message : at(pid).get_outgoing_msgs()) {
          if (contains(isolated, pid) || contains(isolated, message.to)) continue;
          if (delays && delays(message))
            delayed.push_back(message);
          else
            deliver(message);
        }
      }
    }
  }
  void deliver(const Message& message) {
    at(message.to).handle(from_bytes<Message>(to_bytes(message)).value());
    observe(message.to);
  }
  void deliver_delayed() {
    for (const Message& message : std::exchange(delayed, {})) deliver(message);
  }

  /// Applies what the replica delivers, and returns its description. After `limit` entries, the server
  /// crashes and restarts.
  std::string fetch(ServerId pid, size_t limit = SIZE_MAX) {
    std::string text;
    for (const Decided<KeyValue>& entry : at(pid).get_decided_entries()) {
      if (limit == 0) break;
      --limit;
      text += (text.empty() ? "" : " ") + describe(entry);
      apply(servers_.at(pid), entry);
    }
    if (!at(pid).check_delivery() && !std::exchange(servers_.at(pid).application.has_gap, true)) {
      REQUIRE(servers_.at(pid).may_have_gap);
      text += text.empty() ? "gap" : " gap";
    }
    if (limit == 0) restart(pid);
    return text;
  }

  /// Returns the state after the decided entries up to `index`.
  std::string state_at(LogIndex index) const {
    std::string state;
    for (LogIndex position = 0; position < index; ++position) state += decided_.at(position);
    return state;
  }
  LogIndex decided_length() const { return decided_.size(); }

  /// Checks that each resolved key or stop-sign was decided once, at its index, and that no cancelled one
  /// was decided.
  void check_outcomes() const {
    for (const auto& [key, settled] : outcomes_) {
      const bool resolved = settled.outcome == omnipaxos::Outcome::resolved;
      CHECK(std::count(names_.begin(), names_.end(), key) == (resolved ? 1 : 0));
      if (resolved) CHECK(names_.at(settled.index - 1) == key);
    }
  }

  ServerSet isolated = 0;
  ServerSet stalled_disks = 0;
  std::function<bool(const Message&)> delays;  ///< Selects the messages that wait in `delayed`.
  std::vector<Message> delayed;

 private:
  struct Server {
    std::optional<Replica> replica;
    Replica::StorageType disk;
    Application application;
    std::map<uint64_t, std::string> futures;  ///< The keys of the open futures, by number.
    bool may_have_gap = false;  ///< It was removed, or crashed before it had applied trimmed entries.
  };

  template <class Proposed>
  bool track(ServerId pid, const std::string& key, const Proposed& proposed) {
    REQUIRE_FALSE(outcomes_.contains(key));
    if (proposed) servers_.at(pid).futures[*proposed] = key;
    return proposed.has_value();
  }

  /// Records what a replica has decided or settled, before it can compact it.
  void observe(ServerId pid) {
    Server& server = servers_.at(pid);
    server.may_have_gap |= at(pid).instance() == nullptr && !at(pid).values().sealed.empty();
    for (const auto& found : at(pid).read_entries(decided_.size() + 1, at(pid).decided_index() + 1)) {
      decided_.push_back(found.stop ? "" : "[" + found.entry.key + "]");
      names_.push_back(found.entry.key);
    }
    for (const omnipaxos::Settled& settled : at(pid).take_settled()) {
      if (!settled.ends || !server.futures.contains(settled.future)) continue;
      outcomes_[server.futures.at(settled.future)] = settled;
      server.futures.erase(settled.future);
    }
  }

  void apply(Server& server, const Decided<KeyValue>& entry) const {
    Application& application = server.application;
    const LogIndex index = omnipaxos::decided_index_of(entry);
    REQUIRE(index > application.applied);
    if (const auto* normal = std::get_if<decided::Normal<KeyValue>>(&entry)) {
      REQUIRE(index == application.applied + 1);
      StateOf<KeyValue>::apply(application.state, index, normal->data);
    } else if (const auto* snapshot = std::get_if<decided::Snapshot<KeyValue>>(&entry)) {
      REQUIRE(snapshot->state);
      application.has_gap = false;
      application.state = *snapshot->state;
    } else {
      REQUIRE(std::get<decided::StopSign>(entry).config_id == ++application.configuration);
    }
    application.applied = index;
    if (!application.has_gap && !std::holds_alternative<decided::StopSign>(entry))
      REQUIRE(application.state == state_at(index));
  }

  omnipaxos::Options options_;
  std::map<ServerId, Server> servers_;
  std::vector<std::string> decided_;  ///< What each decided entry adds to the state.
  std::vector<std::string> names_;    ///< Each decided entry's key, or its name if it is a stop-sign.
  std::map<std::string, omnipaxos::Settled> outcomes_;
};

}  // namespace test_library
