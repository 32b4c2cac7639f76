#include "node/register/register_node.h"

#include <optional>
#include <utility>

#include "node/register/register_frontend.h"

namespace paxoscope {

/// A register has no log, so its node never calls the state machine.
class UnusedRegisterMachine final : public NodeCore::Machine {
 public:
  std::string apply(LogIndex, const std::string_view&) override { return {}; }
  std::unique_ptr<Parts> snapshot() override { return parts_of(std::string()); }
  Result<void> restore(Parts&) override { return fail("a register has no snapshots"); }
};

struct RegisterNode::State {
  std::future<Ending> ask(RegisterRequest request) {
    return node->submit([this, request = std::move(request)](const NodeCore::Done& done) {
      if (request.value.size() > native::RegisterRequests::kMostBytes)
        return done({Ending::Kind::refused, "value is too large: the limit for a register is 64 KiB"});
      frontend->requests().ask(request, [done](const Ending& ending, const RegisterAnswer& answer) {
        done({ending.kind, ending.kind == Ending::Kind::done ? answer.value : ending.text, ending.cause});
      });
    });
  }

  UnusedRegisterMachine machine;
  std::unique_ptr<native::ConfiguredRegister> protocol;
  std::unique_ptr<NodeCore> node;
  std::optional<native::Monitor> monitor;
  std::optional<native::RegisterFrontend> frontend;
};

RegisterNode::RegisterNode() : state_(std::make_unique<State>()) {}
RegisterNode::~RegisterNode() = default;

Result<std::unique_ptr<RegisterNode>, NodeFailure> RegisterNode::open(NodeOptions options,
                                                                      const RegisterSettings& settings) {
  std::unique_ptr<RegisterNode> opened(new RegisterNode);
  State& state = *opened->state_;
  auto protocol = native::ConfiguredRegister::open(settings, options.warn);
  if (!protocol) return tl::unexpected<NodeFailure>({protocol.error().text, false});
  state.protocol = std::move(*protocol);
  options.protocol = state.protocol->info().id;
  state.protocol->configure(options);
  const Protocol<Payload>* const only = state.protocol.get();
  auto node = NodeCore::open({&only, 1}, options, state.machine, nullptr);
  if (!node) return tl::unexpected<NodeFailure>(node.error());
  state.node = std::move(*node);
  native::RegisterFrontend& frontend = state.frontend.emplace(*state.node, *state.protocol);
  state.monitor.emplace(
      *state.node, [&frontend](NodeCore::Done done) { frontend.check_quorum(std::move(done)); }, nullptr);
  frontend.serve_peer_port(*state.monitor, settings.http_timeout);
  return opened;
}

Result<void, NodeFailure> RegisterNode::run() {
  return state_->node->run();
}

void RegisterNode::stop() {
  state_->node->stop();
}

std::future<Ending> RegisterNode::read() {
  return state_->ask({false, native::kRegisterKey, ""});
}

std::future<Ending> RegisterNode::write(std::string value, CommandId id) {
  return state_->ask({true, native::kRegisterKey, std::move(value), id.session, id.sequence});
}

}  // namespace paxoscope
