// One register over HTTP, in JSON: GET and PUT /register, which is the key "register", and GET /status.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "node/store/register_requests.h"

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

  /// What /status reports beyond the node's own status.
  struct Details {
    uint32_t incarnation = 0;
    uint64_t timestamp = 0;                        ///< Of the value that this server holds.
    std::map<ServerId, uint64_t> json_peers = {};  ///< The messages delivered to each peer that is reached by POST /messages.
  };
  /// Both are optional.
  struct Hooks {
    std::function<Details()> details;
    std::function<Result<void>(std::string_view body)> post_messages;
  };

  RegisterPage(NodeCore& node, RegisterRequests& registers, Hooks hooks = {}) : node_(node), registers_(registers), hooks_(std::move(hooks)) {}
  static bool has(std::string_view path) { return path == "/register" || path == "/status" || path == "/messages"; }
  /// Returns the JSON body of an error response.
  static std::string error_body(const std::string& reason);
  /// Returns the value of the Allow header for a path that it has.
  static std::string_view allowed_methods(std::string_view path) {
    return path == "/status" ? "GET, HEAD" : path == "/messages" ? "POST" : "GET, HEAD, PUT";
  }
  /// A path that it has. `answer` is called once, perhaps before this returns.
  void take(const PageRequest& request, const Answer& answer) const;

 private:
  PageAnswer status() const;
  PageAnswer post_messages(const PageRequest& request) const;

  NodeCore& node_;
  RegisterRequests& registers_;
  Hooks hooks_;
};

}  // namespace paxoscope::native
