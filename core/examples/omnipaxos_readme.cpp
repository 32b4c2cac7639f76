// A replica's life in one class: an external election, a proposal and a reconfiguration. Replica 2 is shown;
// its peers run in the same process.
#include <paxoscope/library/paxos.h>

#include <iostream>
#include <map>

using namespace paxoscope;
using namespace paxoscope::omnipaxos;

using Bytes = std::vector<uint8_t>;
using S = MemorySequence<Bytes>;
using P = MemoryState;

/// Stands in for the network and the other servers.
class Network {
 public:
  Network() {
    replicas_.emplace(1, Paxos<Bytes>::with(1, 1, {2, 3}, {}).value());
    replicas_.emplace(3, Paxos<Bytes>::with(1, 3, {1, 2}, {}).value());
    replicas_.emplace(4, Paxos<Bytes>::spare(4, {}).value());
  }

  void send(ServerId receiver, const Message<Bytes>& message) {
    if (replicas_.contains(receiver)) replicas_.at(receiver).handle(message);
  }

  /// Delivers what the other replicas send, including to `paxos`.
  void deliver_to(Paxos<Bytes>& paxos) {
    for (auto& [pid, replica] : replicas_)
      for (const auto& message : replica.get_outgoing_msgs())
        message.to == paxos.config().pid ? paxos.handle(message) : send(message.to, message);
  }

  LogIndex decided_at(ServerId pid) const { return replicas_.at(pid).decided_index(); }

 private:
  std::map<ServerId, Paxos<Bytes>> replicas_;
};

void run() {
  Network network;

  const ConfigurationId configuration_id = 1;
  const ServerId my_pid = 2;
  const std::vector<ServerId> my_peers = {1, 3};

  const S sequence;     // Any type that satisfies Sequence<Bytes>.
  const P paxos_state;  // Any type that satisfies PaxosState.
  const auto storage = omnipaxos::Storage<S, P>::with(sequence, paxos_state);
  auto paxos = Paxos<Bytes, S, P>::with(configuration_id, my_pid, my_peers, storage).value();

  // An external election has chosen this replica.
  paxos.handle_leader({.n = 1, .server = my_pid});

  const Bytes data = {'h', 'e', 'l', 'l', 'o'};
  if (!paxos.propose_normal(data)) std::cerr << "the proposal was refused\n";

  // Replace replica 3 by replica 4.
  const std::vector<ServerId> new_cluster = {1, 2, 4};
  if (!paxos.propose_reconfiguration(new_cluster)) std::cerr << "the reconfiguration was refused\n";

  for (int round = 0; round < 20; ++round) {
    for (const auto& out_msg : paxos.get_outgoing_msgs()) network.send(out_msg.to, out_msg);
    network.deliver_to(paxos);

    for (const auto& entry : paxos.get_decided_entries()) {
      if (const auto* normal = std::get_if<decided::Normal<Bytes>>(&entry)) {
        std::cout << "decided: " << std::string(normal->data.begin(), normal->data.end()) << '\n';
      } else if (const auto* ss = std::get_if<decided::StopSign>(&entry)) {
        std::cout << "configuration " << ss->config_id << ':';
        for (const ServerId node : ss->nodes) std::cout << ' ' << node;
        std::cout << '\n';
      }
    }
  }
  std::cout << "replica 4 has caught up to index " << network.decided_at(4) << '\n';
}

int main() try { run(); } catch (const std::exception& failure) {
  std::cerr << failure.what() << '\n';
  return 1;
}
