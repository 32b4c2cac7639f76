// A program against the C++ interface of release 9676fd3. Built with that release, it printed program.txt,
// and tests/library.sh requires the same of the installed package. Change it only as an upgrade step says. It
// creates files in the working directory.
#include <fstream>
#include <iostream>

#include "check/linearizability.h"
#include "native/file_logger.h"
#include "native/hocon.h"
#include "native/storage_file.h"
#include "omnipaxos/async.h"
#include "omnipaxos/service.h"
#include "quorum_register/quorum_register.h"
#include "raft/gossip.h"
#include "raft/marks.h"
#include "raft/service.h"
#include "raft/state_machine.h"
#include "raft/steps.h"
#include "raft/storage.h"
#include "sim/key_value.h"

using namespace paxoscope;

struct Amount {
  uint32_t value = 0;
  bool operator==(const Amount&) const = default;
};
template <class A>
void fields(A& a, Amount& amount) {
  a(amount.value);
}
void add_to_hash(Hasher& hasher, const Amount& amount) {
  hasher.add(amount.value);
}

template <>
struct paxoscope::StateOf<Amount> {
  using Type = uint64_t;
  static constexpr bool exists = true;
  static void apply(Type& sum, LogIndex, const Amount& amount) { sum += amount.value; }
  template <class Visit>
  static Type changes(const Type&, Visit&& visit) {
    Type sum = 0;
    visit([&](LogIndex index, const Amount& amount) { apply(sum, index, amount); });
    return sum;
  }
  static void merge(Type& sum, const Type& more) { sum += more; }
  static void add_to(const Type& sum, Hasher& hasher) { hasher.add(sum); }
};

/// A log of the program's own, which counts single appends.
struct CountingLog : MemorySequence<Amount> {
  using MemorySequence<Amount>::append;
  void append(const Amount& amount) {
    ++appends;
    MemorySequence<Amount>::append(amount);
  }
  int appends = 0;
};
static_assert(Sequence<CountingLog, Amount>);
static_assert(raft::RaftState<raft::MemoryRaftState> && ValueState<MemoryState, PaxosValues>);

/// Lets a cluster of one run for a few election timeouts.
template <class Server>
void settle(Server& server) {
  std::vector<typename Server::MessageType> unsent;
  for (int tick = 0; tick < 50; ++tick) {
    server.tick();
    server.take_outgoing(unsent);
  }
}

void omnipaxos_with_own_log() {
  using Server = omnipaxos::Service<Amount, CountingLog, MemoryState, Notes>;
  omnipaxos::Config config;
  config.pid = 1;
  config.peers = {};
  Result<Server> server =
      Server::with(config, true, omnipaxos::Storage<CountingLog, MemoryState>{{}, {}, MemoryState(), {}},
                   {.report_settled = true});
  settle(*server);
  for (const uint32_t value : {10, 20, 30}) server->propose_normal({value});
  settle(*server);
  std::cout << "settled " << server->take_settled().size() << ", notes " << !server->take_notes().empty()
            << '\n';
  server->snapshot(2, true);
  server->propose_reconfiguration({0}, server_bit(1), 0);
  settle(*server);
  for (const omnipaxos::LogEntry<Amount>& entry : server->instance()->read_decided_suffix(1)) {
    std::cout << "index " << entry.index << ": ";
    if (entry.standing == omnipaxos::Standing::snapshotted) std::cout << "snapshot " << entry.snapshot->state;
    if (entry.standing == omnipaxos::Standing::decided) std::cout << "entry " << entry.entry.value;
    if (entry.standing == omnipaxos::Standing::stop_sign) std::cout << "stop-sign";
    std::cout << '\n';
  }
  std::cout << "past the end " << server->instance()->read(5).has_value() << ", appends "
            << server->storage().log.appends << '\n';
  Hasher hasher;
  server->add_to(hasher);
}

void omnipaxos_with_files() {
  using Server = omnipaxos::OmniPaxos<Amount, MemorySequence<Amount>, MemoryState, NoNotes>;
  std::ofstream("program.conf")
      << "config_id: 1, pid: 1, peers: [], max_waiting: 1, log_file_path: program.log";
  Result<omnipaxos::Config> config = native::with_hocon("program.conf");
  const auto logger = native::open_file_logger(config->log_file_path);
  config->logger = logger->get();
  auto file = native::StorageFile<Amount>::create("program.storage");
  const omnipaxos::Storage<MemorySequence<Amount>, MemoryState> storage = file->storage();
  Result<Server> server = Server::with(*config, storage);
  server->propose_normal({1});
  const Result<uint64_t, omnipaxos::ProposeError<Amount>> refused = server->propose_normal({2});
  std::cout << "refused " << refused.error().entry.value << ", with a reason "
            << !refused.error().reason.text.empty() << '\n';
  for (int round = 0; round < 5; ++round) {
    settle(*server);
    file->write(server->storage());
    server->storage().state.set_durable(server->storage().state.written());
    server->storage_progress();
  }
  std::cout << "in the file " << file->storage().log.at(1).value << ", decided " << server->read(1)->decided
            << '\n';
}

void raft_with_own_log() {
  using Server = raft::Service<Amount, CountingLog, raft::MemoryRaftState, raft::Steps>;
  raft::Config config;
  config.id = 1;
  config.initial.voters = {1};
  config.reads = raft::ReadMode::read_index;
  Result<Server> service = Server::with(
      config, raft::Storage<CountingLog, raft::MemoryRaftState>{{}, {}, raft::MemoryRaftState(), {}});
  settle(*service);
  service->propose_command({7});
  const Result<raft::Placed, raft::ProposeError<Amount>> placed = service->server().propose({8});
  std::cout << "placed at " << placed->index << ", new id " << service->server().propose_id()->index << '\n';
  service->read_command();
  settle(*service);
  std::vector<raft::Settled> settled;
  service->take_settled(settled);
  for (const raft::Settled& one : settled)
    std::cout << (one.outcome == raft::Outcome::committed ? "committed" : "readable") << " number "
              << one.number << " in term " << one.term << " of " << one.proposed << '\n';

  raft::StateMachine<Amount> machine, copy;
  machine.follow(service->server());
  copy.restore(machine.snapshot());
  std::cout << "sum " << copy.state() << " at " << copy.applied() << ", committed "
            << service->server().get_committed_entries(2).size() << ", steps "
            << service->server().observer().steps().size() << ", appends "
            << service->server().storage().log.appends << '\n';
  service->server().perform_snapshot(0);
  settle(*service);
  std::cout << "snapshot " << service->server().snapshot()->state << ", switch "
            << (raft::find_switch("R5.noop") == raft::Switch::R5_noop) << '\n';
}

void single_register() {
  using Server = quorum_register::QuorumRegister<int>;
  quorum_register::Config config;
  config.id = 1;
  config.members = server_bit(1);
  config.max_running = 1;
  config.max_waiting = 0;
  Result<Server> server = Server::with(config, MemoryValues<Server::Values>());
  server->request(Server::RequestType::write(42));
  const Result<uint64_t, quorum_register::Refusal> refused = server->request(Server::RequestType::read());
  std::cout << "register busy " << (refused.error().kind == quorum_register::RefusalKind::busy) << '\n';
}

int main() {
  omnipaxos_with_own_log();
  omnipaxos_with_files();
  raft_with_own_log();
  single_register();
}
