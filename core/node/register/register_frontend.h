// Connects a running register server to its clients, over HTTP on the peer port if that is wanted.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>

#include "node/http/page.h"
#include "node/register/configured_register.h"
#include "node/register/json_peer.h"

namespace paxoscope::native {

class RegisterFrontend final : private PeerGateway {
 public:
  /// `node` runs `protocol`. Both outlive the frontend, which is used on the node's thread.
  RegisterFrontend(NodeCore& node, const ConfiguredRegister& protocol);

  RegisterRequests& requests() { return requests_; }
  const RegisterPage& page() const { return page_; }
  /// A Monitor::QuorumCheck.
  void check_quorum(NodeCore::Done done);
  /// Answers HTTP on the peer port and talks to servers of release 0.0.1. It has no effect with TLS.
  void serve_peer_port(const Monitor& monitor, std::chrono::milliseconds http_timeout);

 private:
  void adopt(int socket, std::string_view received) override { peer_port_->adopt(socket, received); }
  void send(const ServerAddress& to, const Envelope& message) override;
  Result<void> receive_batch(std::string_view body);
  std::optional<Ending> check_retry(const RegisterRequest& request) const;
  RegisterPage::Details details() const;

  NodeCore& node_;
  const ConfiguredRegister& protocol_;
  RegisterRequests requests_;
  RegisterPage page_;
  std::optional<Page> peer_port_;
  std::map<ServerId, std::shared_ptr<JsonPeer>> json_peers_;
};

}  // namespace paxoscope::native
