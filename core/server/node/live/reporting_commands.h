// Describes the key-value store's operations and log entries in a trace.
#pragma once

#include <string>
#include <string_view>

#include "node/live/reporter.h"
#include "node/live/request_labels.h"
#include "node/store/requests.h"

namespace paxoscope::native {

/// Passes commands on to `inner`, and reports those that read or write keys as `ask` and `answer` events.
class ReportingCommands final : public Commands {
 public:
  /// Both outlive this. `is_register`: the store is the quorum register.
  ReportingCommands(Commands& inner, Reporter& reporter, bool is_register)
      : inner_(inner), reporter_(reporter), is_register_(is_register) {}

  void take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) override;
  [[nodiscard]] bool supports_transactions() const override { return inner_.supports_transactions(); }
  void execute(Client& client, const Transaction& transaction, const Answer& answer) override;
  [[nodiscard]] size_t reply_reservation(const ClientCommand& command, resp::Words words) const override {
    return inner_.reply_reservation(command, words);
  }
  [[nodiscard]] size_t transaction_reservation(const Transaction& transaction) const override {
    return inner_.transaction_reservation(transaction);
  }

 private:
  /// Reports the request, and returns a callback that reports the reply before it calls `answer`.
  Answer report(const Client& client, traces::ClientRequest request, Answer answer);

  Commands& inner_;
  Reporter& reporter_;
  bool is_register_;
};

}  // namespace paxoscope::native
