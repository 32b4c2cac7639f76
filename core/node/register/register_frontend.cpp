#include "node/register/register_frontend.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::native {

RegisterFrontend::RegisterFrontend(NodeCore& node, const ConfiguredRegister& protocol)
    : node_(node),
      protocol_(protocol),
      requests_(node, [this](const RegisterRequest& request) { return check_retry(request); }),
      page_(node, requests_,
            {[this] { return details(); }, [this](std::string_view body) { return receive_batch(body); }}) {}

void RegisterFrontend::check_quorum(NodeCore::Done done) {
  const quorum_register::Config& config = protocol_.server().config();
  if (config.reads != quorum_register::Reads::local) {
    ByteWriter read;
    read.value(RegisterRequest{false, kRegisterKey, ""});
    return node_.propose(read.bytes(), std::move(done));
  }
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
  node_.set_gateway(this);
}

void RegisterFrontend::send(const ServerAddress& to, const Envelope& message) {
  std::optional<std::string> json = format_json_message(message.letter.as<PayloadRegisterMessage>());
  if (!json) return;
  std::shared_ptr<JsonPeer>& peer = json_peers_[to.id];
  if (!peer) peer = std::make_shared<JsonPeer>(node_.context(), message.from);
  peer->send(to, std::move(*json));
}

Result<void> RegisterFrontend::receive_batch(std::string_view body) {
  auto messages = parse_json_batch(body, protocol_.server().config().id);
  if (!messages) return fail(messages.error().text);
  Letters<PayloadRegisterMessage> letters;
  letters.open() = std::move(*messages);
  std::vector<Envelope> envelopes;
  letters.hand_out(envelopes);
  for (const Envelope& envelope : envelopes)
    if (!node_.deliver_from_gateway(envelope))
      return fail(concat("server ", envelope.from,
                         " is not a member, or is not one of the older servers (version 0.0.1) that send "
                         "peer messages over HTTP"));
  return {};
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
  RegisterPage::Details details{server.values().incarnation, server.held(kRegisterKey).stamp.number};
  for (const auto& [id, peer] : json_peers_)
    if (peer->reachable()) details.json_peers[id] = peer->delivered();
  return details;
}

}  // namespace paxoscope::native
