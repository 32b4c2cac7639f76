// A register that three servers share, without a leader or a log. They share one process here; normally each
// has its own. While they run, `curl http://127.0.0.1:7341/register` reads the register, too.
#include <paxoscope/node/register/register_node.h>

#include <iostream>
#include <thread>

using namespace paxoscope;

int main() {
  NodeOptions options;
  options.servers = {{1, "127.0.0.1", 7341}, {2, "127.0.0.1", 7342}, {3, "127.0.0.1", 7343}};
  options.patience_ms = 30'000;
  std::vector<std::unique_ptr<RegisterNode>> servers;
  for (options.id = 1; options.id <= 3; ++options.id) {
    options.data = "register-" + std::to_string(options.id);
    auto server = RegisterNode::open(options);
    if (!server) return std::cerr << server.error().text << '\n', 1;
    servers.push_back(std::move(*server));
  }
  std::vector<std::jthread> threads;
  threads.reserve(servers.size());
  for (const auto& server : servers) threads.emplace_back([&server] { (void)server->run(); });

  // Any server coordinates any request. A write ends once a quorum has stored the value.
  if (servers[0]->write("hello").get().kind == Ending::Kind::done) std::cout << "server 1 wrote hello\n";
  servers[0]->stop();
  std::cout << "server 3 reads " << servers[2]->read().get().text << '\n';

  for (const auto& server : servers) server->stop();
}
