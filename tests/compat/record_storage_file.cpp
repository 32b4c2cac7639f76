// Writes the fixture storage-reconfigured.bin with a release's own code: record_storage_file PATH.
// The file has a sealed configuration and an undecided stop-sign, which are the places where a record holds
// sets of servers.
#include <cstdlib>
#include <filesystem>

#include "node/storage_file/storage_file.h"
#include "omnipaxos/reconfiguration/service.h"

using namespace paxoscope;

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  std::filesystem::remove(argv[1]);
  auto file = native::StorageFile<char>::create(argv[1]);
  omnipaxos::Config config;
  config.pid = 2;
  config.peers = {};
  auto server = omnipaxos::Service<char>::with(config, true, file->storage());
  std::vector<omnipaxos::Message<char>> unsent;
  const auto run = [&] {
    for (int tick = 0; tick < 40; ++tick) {
      auto& state = server->storage().state;
      if (state.durable() != state.written() && !file->write(server->storage())) std::abort();
      state.set_durable(state.written());
      server->storage_progress();
      server->tick();
      server->take_outgoing(unsent);
    }
  };
  const auto check = [&](bool accepted) { accepted ? run() : std::abort(); };
  run();
  check(server->propose_normal('a').has_value());
  check(server->propose_normal('b').has_value());
  check(server->propose_reconfiguration('#', server_bit(2), 2).has_value());
  check(server->propose_normal('c').has_value());
  if (!server->propose_reconfiguration('!', server_bit(2) | server_bit(5) | server_bit(16), 5, "moving"))
    return 1;
  server->take_outgoing(unsent);
  return file->write(server->storage()) ? 0 : 1;
}
