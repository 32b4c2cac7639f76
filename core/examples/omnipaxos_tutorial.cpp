// A key-value store's replicated log on three replicas in one process. Run it in a directory that contains
// server2.conf. Replica 2 writes its diagnostics to omnipaxos/logs. To watch the run afterwards:
// paxoscope open omnipaxos/trace-?.jsonl
#include <paxoscope/library/encoding.h>
#include <paxoscope/library/paxos.h>

#include <iostream>
#include <map>

using namespace paxoscope;
using namespace paxoscope::omnipaxos;

struct KeyValue {
  std::string key;
  uint64_t value = 0;
};
template <class A>
void fields(A& a, KeyValue& m) {
  a(m.key, m.value);
}

using KeyValueReplica = Paxos<KeyValue, MemorySequence<KeyValue>, MemoryState>;

KeyValueReplica create(ServerId my_pid, const std::vector<ServerId>& my_peers) {
  const ConfigurationId configuration_id = 1;
  const auto storage = omnipaxos::Storage<KeyValue>::with(MemorySequence<KeyValue>(), MemoryState());
  const std::string log_file_path = "omnipaxos/logs-" + std::to_string(my_pid);
  return KeyValueReplica::with(configuration_id, my_pid, my_peers, storage, std::nullopt, nullptr,
                               log_file_path)
      .value();
}

KeyValueReplica create_from_file(const std::vector<ServerId>& my_peers) {
  const auto cfg = native::HoconConfig::load_file("server2.conf").value();
  const auto storage = omnipaxos::Storage<KeyValue>::with(MemorySequence<KeyValue>(), MemoryState());
  return KeyValueReplica::with_hocon(cfg, my_peers, storage, std::nullopt, nullptr).value();
}

std::string label(const KeyValue& entry) {
  return entry.key + "=" + std::to_string(entry.value);
}

/// Plays the part of the clock and the network, which loses all messages to and from `isolated`.
void exchange_messages(std::vector<KeyValueReplica>& cluster, ServerId isolated = 0) {
  for (int round = 0; round < 100; ++round) {
    for (KeyValueReplica& replica : cluster) {
      replica.tick();
      for (const auto& message : replica.get_outgoing_msgs()) {
        if (message.from == isolated || message.to == isolated) continue;
        const std::string bytes = to_bytes(message);  // What a real network would carry.
        cluster[message.to - 1].handle(from_bytes<Message<KeyValue>>(bytes).value());
      }
    }
  }
}

void run() {
  std::vector<KeyValueReplica> cluster = {create(1, {2, 3}), create_from_file({1, 3}), create(3, {1, 2})};
  for (KeyValueReplica& replica : cluster) {
    const std::string path = "omnipaxos/trace-" + std::to_string(replica.config().pid) + ".jsonl";
    if (const auto traced = replica.trace_to(path, label); !traced) std::cerr << traced.error().text << '\n';
  }
  cluster[1].propose_normal({"apples", 3}).value();
  cluster[1].propose_normal({"pears", 5}).value();
  exchange_messages(cluster);

  // An isolated leader's proposal is cancelled once the leader learns what the others have decided.
  const ServerId leader = cluster[0].leader().ballot.server;
  cluster[leader - 1].set_resubmit(false);
  cluster[leader - 1].propose_normal({"plums", 7}).value();
  exchange_messages(cluster, leader);
  exchange_messages(cluster);

  cluster[0].propose_reconfiguration({1, 2}).value();
  exchange_messages(cluster);

  for (KeyValueReplica& replica : cluster) {
    std::map<std::string, uint64_t> store;
    for (const auto& entry : replica.get_decided_entries())
      if (const auto* write = std::get_if<decided::Normal<KeyValue>>(&entry))
        store[write->data.key] = write->data.value;
    std::cout << "replica " << replica.config().pid << ':';
    for (const auto& [key, value] : store) std::cout << ' ' << key << '=' << value;
    std::cout << '\n';
  }
}

int main() try { run(); } catch (const std::exception& failure) {
  std::cerr << failure.what() << '\n';
  return 1;
}
