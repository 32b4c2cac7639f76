// One register over HTTP, in JSON: GET and PUT /register, which is the key "register", and GET /status.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "node/clients/register_requests.h"

namespace paxoscope::native {

struct PageRequest {
  std::string_view method, path, type, body;
};
struct PageAnswer {
  unsigned status = 200;
  std::string body;  ///< JSON
};

class RegisterPage {
 public:
  using Answer = std::function<void(const PageAnswer&)>;

  RegisterPage(NodeCore& node, RegisterRequests& registers) : node_(node), registers_(registers) {}
  static bool has(std::string_view path) { return path == "/register" || path == "/status"; }
  /// Returns the value of the Allow header for a path that it has.
  static std::string_view allowed_methods(std::string_view path) { return path == "/status" ? "GET, HEAD" : "GET, HEAD, PUT"; }
  /// A path that it has. `answer` is called once, perhaps before this returns.
  void take(const PageRequest& request, const Answer& answer) const;

 private:
  PageAnswer status() const;

  NodeCore& node_;
  RegisterRequests& registers_;
};

}  // namespace paxoscope::native
