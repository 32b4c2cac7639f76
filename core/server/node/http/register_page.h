// One register over HTTP, in JSON: GET and PUT /register, which is the key "register", and GET /status.
#pragma once

#include <functional>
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
    uint64_t timestamp = 0;  ///< Of the value that this server holds.
  };

  RegisterPage(NodeCore& node, RegisterRequests& registers, std::function<Details()> details)
      : node_(node), registers_(registers), details_(std::move(details)) {}
  static bool has(std::string_view path) { return path == "/register" || path == "/status"; }
  /// Returns the JSON body of an error response.
  static std::string error_body(const std::string& reason);
  /// Returns the value of the Allow header for a path that it has.
  static std::string_view allowed_methods(std::string_view path) {
    return path == "/status" ? "GET, HEAD" : "GET, HEAD, PUT";
  }
  /// A path that it has. `answer` is called once, perhaps before this returns.
  void take(const PageRequest& request, const Answer& answer) const;

 private:
  PageAnswer status() const;

  NodeCore& node_;
  RegisterRequests& registers_;
  std::function<Details()> details_;
};

}  // namespace paxoscope::native
