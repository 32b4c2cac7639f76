// Connects a running register server to its clients, over HTTP on the peer port if that is wanted.
#pragma once

#include <chrono>
#include <optional>

#include "node/http/page.h"
#include "node/register/configured_register.h"

namespace paxoscope::native {

class RegisterFrontend {
 public:
  /// `node` runs `protocol`. Both outlive the frontend, which is used on the node's thread.
  RegisterFrontend(NodeCore& node, const ConfiguredRegister& protocol);

  RegisterRequests& requests() { return requests_; }
  const RegisterPage& page() const { return page_; }
  /// A Monitor::QuorumCheck.
  void check_quorum(NodeCore::Done done);
  /// Answers HTTP on the peer port. It has no effect with TLS.
  void serve_peer_port(const Monitor& monitor, std::chrono::milliseconds http_timeout);

 private:
  std::optional<Ending> check_retry(const RegisterRequest& request) const;
  RegisterPage::Details details() const;

  NodeCore& node_;
  const ConfiguredRegister& protocol_;
  RegisterRequests requests_;
  RegisterPage page_;
  std::optional<Page> peer_port_;
};

}  // namespace paxoscope::native
