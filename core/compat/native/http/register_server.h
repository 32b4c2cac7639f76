// The register server of release 0.0.1, as a wrapper that runs a RegisterNode on a thread of its own. It
// trusts whoever reaches its port, and so accepts only loopback addresses.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "native/http/register_options.h"

namespace paxoscope::native {

class RegisterServer {
 public:
  /// Opens the data and the port; requests are answered from start() on. If the disk fails later, the server
  /// stops serving and calls `failed` on its own thread.
  static Result<std::unique_ptr<RegisterServer>> open(const RegisterOptions& options,
                                                      std::function<void(const std::string& reason)> failed);
  ~RegisterServer();
  RegisterServer(const RegisterServer&) = delete;
  RegisterServer& operator=(const RegisterServer&) = delete;

  /// Returns a URL such as "http://127.0.0.1:7101".
  std::string address() const;
  void start();
  /// Answers the open requests, then releases the port and the data.
  void stop();

 private:
  struct State;
  RegisterServer();

  std::unique_ptr<State> state_;
};

}  // namespace paxoscope::native
