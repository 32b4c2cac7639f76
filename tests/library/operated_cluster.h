// Paxos replicas that an operator starts, stops and gives any storage, on slow disks and a lossy network.
#pragma once

#include <doctest/doctest.h>

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "library/encoding.h"
#include "omnipaxos/log/storage_changes.h"
#include "tests/library/key_value.h"

namespace test_library {

/// Fails the test if two replicas deliver different entries at one index. No server runs at first.
class OperatedCluster {
 public:
  using Replica = omnipaxos::Paxos<KeyValue>;
  using Disk = omnipaxos::Storage<KeyValue>;

  explicit OperatedCluster(uint64_t seed = 1) : random(seed) {}

  /// Returns the configuration of one of the founders 1, 2 and 3.
  static omnipaxos::Config founder(ServerId pid) {
    std::vector<ServerId> peers = {1, 2, 3};
    std::erase(peers, pid);
    return omnipaxos::Config::with(1, pid, peers).value();
  }

  /// Starts a replica from `disks[config.pid]`. Returns the error if that is refused.
  std::string start(const omnipaxos::Config& config, bool is_member = true) {
    stop(config.pid);
    Disk storage = disks[config.pid];
    storage.state.defer_writes();
    auto started = is_member ? Replica::with(config, storage) : Replica::spare(config, storage);
    if (!started) return started.error().text;
    replicas_.emplace(config.pid, std::move(*started));
    delivered_[config.pid].clear();
    return "";
  }
  void start_founders(std::initializer_list<ServerId> founders = {1, 2, 3}) {
    for (const ServerId pid : founders) REQUIRE(start(founder(pid)) == "");
  }
  /// Loses the writes that are not durable.
  void stop(ServerId pid) { replicas_.erase(pid); }
  /// Stops a server and gives it another storage. Returns the one that it had.
  Disk swap_disk(ServerId pid, Disk other = {}) {
    stop(pid);
    return std::exchange(disks[pid], std::move(other));
  }

  [[nodiscard]] bool is_running(ServerId pid) const { return replicas_.contains(pid); }
  Replica& at(ServerId pid) { return replicas_.at(pid); }
  /// Returns why a replica has stopped itself, or an empty string.
  std::string failure(ServerId pid) {
    const Result<void> identity = at(pid).check_identity();
    return identity ? "" : identity.error().text;
  }
  /// Returns the keys that a replica has delivered since its start.
  [[nodiscard]] const std::string& delivered(ServerId pid) const { return delivered_.at(pid); }
  /// Returns the keys that any replica has delivered.
  [[nodiscard]] std::string decided() const {
    std::string keys;
    for (const auto& [index, key] : decided_) keys += key;
    return keys;
  }

  void decide(ServerId pid, const std::string& key) {
    REQUIRE(at(pid).propose_normal({key, 1}));
    run();
  }

  void run(uint64_t ticks = 150) {
    for (; ticks > 0; --ticks) {
      for (auto& [pid, replica] : replicas_) {
        replica.tick();
        if (replica.storage().state.durable() < replica.written() && !is_faulty()) {
          const std::string record = to_bytes(omnipaxos::StorageChanges<KeyValue>::of(replica.storage()));
          disks[pid] = {};
          REQUIRE(from_bytes<omnipaxos::StorageChanges<KeyValue>>(record).value().apply_to(disks[pid]));
          replica.completed(replica.written());
        }
        for (const auto& message : replica.get_outgoing_msgs()) in_flight_.push_back(to_bytes(message));
        for (const auto& entry : replica.get_decided_entries()) record(pid, entry);
      }
      for (const std::string& bytes : std::exchange(in_flight_, {})) {
        if (is_faulty()) in_flight_.push_back(bytes);  // It is repeated, or delayed if it is lost now.
        const auto message = from_bytes<Replica::MessageType>(bytes).value();
        const bool is_cut = contains(isolated, message.from) || contains(isolated, message.to);
        if (is_running(message.to) && !is_cut && !is_faulty() && !(drops && drops(message)))
          at(message.to).handle(message);
      }
    }
  }

  std::map<ServerId, Disk> disks;
  ServerSet isolated = 0;
  std::function<bool(const Replica::MessageType&)> drops;
  uint32_t fault_permille = 0;  ///< How often a write is late, and a message is lost or repeated.
  Rng random;

 private:
  bool is_faulty() { return random.chance_permille(fault_permille); }

  void record(ServerId pid, const Decided<KeyValue>& entry) {
    const auto* normal = std::get_if<decided::Normal<KeyValue>>(&entry);
    const std::string key = normal != nullptr ? normal->data.key : "|";
    delivered_[pid] += key;
    REQUIRE(decided_.emplace(omnipaxos::decided_index_of(entry), key).first->second == key);
  }

  std::map<ServerId, Replica> replicas_;
  std::vector<std::string> in_flight_;
  std::map<ServerId, std::string> delivered_;
  std::map<LogIndex, std::string> decided_;
};

}  // namespace test_library
