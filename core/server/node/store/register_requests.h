// GET and SET over servers that keep registers and no log.
#pragma once

#include <functional>
#include <optional>
#include <utility>

#include "node/store/requests.h"
#include "replica/register_request.h"

namespace paxoscope::native {

/// The key of the one register that the JSON routes read and write.
inline constexpr const char* kRegisterKey = "register";

class RegisterRequests final : public Commands {
 public:
  static constexpr size_t kMostBytes = 64u << 10;  ///< of a value: each write keeps all registers anew

  /// Returns the refusal of a write whose `client` and `number` this server does not accept.
  using RetryCheck = std::function<std::optional<Ending>(const RegisterRequest&)>;

  explicit RegisterRequests(NodeCore& node, RetryCheck check_retry = {}) : node_(node), check_retry_(std::move(check_retry)) {}
  void take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) override;
  size_t reply_reservation(const ClientCommand& command, resp::Words) const override { return command.name == "GET" ? kMostBytes : 0; }
  /// The answer counts where the ending is `done`.
  void ask(const RegisterRequest& request, std::function<void(const Ending&, const RegisterAnswer&)> done);
  /// Returns how many requests have ended since the start.
  uint64_t answered() const { return answered_; }

 private:
  /// Like ask(), but requests with the same non-zero `stream` take effect in the order of the calls.
  void ask_in_order(uint64_t stream, const RegisterRequest& request, std::function<void(const Ending&, const RegisterAnswer&)> done);

  NodeCore& node_;
  RetryCheck check_retry_;
  uint64_t answered_ = 0;
};

}  // namespace paxoscope::native
