#include "native/http/register_server.h"

#include <thread>
#include <utility>

#include "base/text.h"
#include "node/register/register_node.h"

namespace paxoscope::native {

Result<std::vector<RegisterAddress>> register_options::parse_addresses(std::string_view text) {
  // The pointer's type selects the function of node/address.h.
  Result<std::vector<ServerAddress>> (*const parse)(std::string_view) = native::parse_addresses;
  const Result<std::vector<ServerAddress>> parsed = parse(text);
  if (!parsed) return fail(parsed.error().text);
  std::vector<RegisterAddress> addresses;
  for (const ServerAddress& address : *parsed) addresses.push_back({address.id, address.host, address.port});
  return addresses;
}

const RegisterAddress* own_address(const RegisterOptions& options) {
  for (const RegisterAddress& address : options.servers)
    if (address.id == options.id) return &address;
  return nullptr;
}

Result<quorum_register::Config> core_config(const RegisterOptions& options) {
  if (options.timeout_ms == 0 || options.io_timeout_ms == 0 || options.resend_ms == 0)
    return fail("timeouts must be at least 1 ms");
  if (own_address(options) == nullptr) return fail(concat("the list of servers lacks server ", options.id));
  quorum_register::Config config;
  config.id = options.id;
  for (const RegisterAddress& address : options.servers) {
    if (address.id == 0 || address.id > kMaxServerId || address.port < 1 || address.port > UINT16_MAX)
      return fail(
          concat("server ", address.id, " needs an id from 1 to ", kMaxServerId, " and a valid port"));
    config.members |= server_bit(address.id);
  }
  config.read_quorum = options.read_quorum;
  config.write_quorum = options.write_quorum;
  if (options.read_local) config.reads = quorum_register::Reads::local;
  config.drop_repeats = options.drop_repeats;
  config.resend_ticks = (options.resend_ms - 1) / kTickMs + 1;
  config.give_up_ticks = (options.timeout_ms - 1) / kTickMs + 1;
  config.max_running = options.one_at_a_time ? 1 : 256;
  config.max_registers = 1;
  if (const Result<void> valid = validate(config); !valid) return fail(valid.error().text);
  return config;
}

struct RegisterServer::State {
  std::string address;
  std::function<void(const std::string&)> failed;
  std::unique_ptr<RegisterNode> node;
  std::thread thread;
};

RegisterServer::RegisterServer() : state_(std::make_unique<State>()) {}
RegisterServer::~RegisterServer() {
  stop();
}

Result<std::unique_ptr<RegisterServer>> RegisterServer::open(const RegisterOptions& options,
                                                             std::function<void(const std::string&)> failed) {
  if (const auto config = core_config(options); !config) return fail(config.error().text);
  std::unique_ptr<RegisterServer> server(new RegisterServer);
  NodeOptions node_options;
  node_options.id = options.id;
  node_options.data = register_directory_for(options.file);
  node_options.patience_ms = options.timeout_ms;
  node_options.election_ms = options.resend_ms;
  for (const RegisterAddress& address : options.servers) {
    node_options.servers.push_back({address.id, address.host, static_cast<uint16_t>(address.port)});
    if (address.id == options.id) server->state_->address = "http://" + text_of(node_options.servers.back());
  }
  auto node = RegisterNode::open(
      node_options, {options.read_quorum, options.write_quorum, options.read_local, options.one_at_a_time,
                     std::chrono::milliseconds(options.io_timeout_ms), options.file});
  if (!node) return fail(node.error().text);
  server->state_->node = std::move(*node);
  server->state_->failed = std::move(failed);
  return server;
}

std::string RegisterServer::address() const {
  return state_->address;
}

void RegisterServer::start() {
  if (!state_->node || state_->thread.joinable()) return;
  state_->thread = std::thread([state = state_.get()] {
    const auto ended = state->node->run();
    if (!ended && state->failed) state->failed(ended.error().text);
  });
}

void RegisterServer::stop() {
  if (!state_->thread.joinable()) return;
  state_->node->stop();
  state_->thread.join();
  state_->node.reset();
}

}  // namespace paxoscope::native
