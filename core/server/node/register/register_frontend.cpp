#include "node/register/register_frontend.h"

#include <algorithm>
#include <utility>

namespace paxoscope::native {

RegisterFrontend::RegisterFrontend(NodeCore& node, const ConfiguredRegister& protocol)
    : node_(node),
      protocol_(protocol),
      requests_(node, [this](const RegisterRequest& request) { return check_retry(request); }),
      page_(node, requests_, [this] { return details(); }) {}

void RegisterFrontend::check_quorum(NodeCore::Done done) {
  const quorum_register::Config& config = protocol_.server().config();
  if (config.reads != quorum_register::Reads::local) {
    ByteWriter read;
    read.value(RegisterRequest{false, kRegisterKey, ""});
    return node_.propose(read.bytes(), std::move(done));
  }
  if (const std::optional<Ending> refusal = node_.restore_refusal()) return done(*refusal);
  // A local read would succeed without a quorum, so connections are counted instead.
  const NodeStatus status = node_.status();
  const auto connected = std::ranges::count_if(status.members, [&](const NodeStatus::Member& member) {
    return member.connected || member.address.id == status.id;
  });
  if (connected >= std::max(config.to_read(), config.to_write())) return done({});
  done({Ending::Kind::never, "too few servers are connected to form a quorum"});
}

void RegisterFrontend::serve_peer_port(const Monitor& monitor, std::chrono::milliseconds http_timeout) {
  peer_port_.emplace(node_.context(), requests_, &page_, http_timeout);
  peer_port_->set_monitor(monitor);
  peer_port_->share_peer_port(node_.status().own);
  node_.serve_http_on_peer_port(
      [this](int socket, std::string_view received) { peer_port_->adopt(socket, received); });
}

std::optional<Ending> RegisterFrontend::check_retry(const RegisterRequest& request) const {
  using quorum_register::RefusalKind;
  if (!request.writes) return std::nullopt;
  const auto refusal = protocol_.server().check_retry(PayloadRegisterReplica::Register::RequestType::write(
      {}, request.key, {request.client, request.number}));
  if (!refusal) return std::nullopt;
  Ending ending{Ending::Kind::refused, refusal->text};
  if (refusal->kind == RefusalKind::client_expired) ending.cause = Ending::Cause::session_expired;
  if (refusal->kind == RefusalKind::stale_number) ending.cause = Ending::Cause::stale_sequence;
  return ending;
}

RegisterPage::Details RegisterFrontend::details() const {
  const auto& server = protocol_.server();
  return {server.values().incarnation, server.held(kRegisterKey).stamp.number};
}

}  // namespace paxoscope::native
