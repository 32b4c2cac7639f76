// The connections of clients, which speak the Redis protocol.
#pragma once

#include <memory>

#include "node/address.h"
#include "node/socket/channel.h"
#include "node/store/requests.h"

namespace paxoscope::native {

class ClientMemory;  // node/store/client_memory.h

class Clients {
 public:
  static constexpr size_t kMostClients = 10'000;         ///< or fewer, if file descriptors are short (admission.h); more get an error
  static constexpr size_t kMostWaiting = 1'024;          ///< requests of one client; then it is not read until it has answers
  static constexpr size_t kMostAnswerBytes = 64u << 20;  ///< that one client has not taken; then its next commands wait
  static constexpr int64_t kPatienceMs = 10'000;         ///< for a TLS handshake, a half-sent request, or a stalled client that must go

  /// `commands` outlives this. `tls` null: in plain text.
  Clients(boost::asio::io_context& context, Commands& commands, Tls tls);
  ~Clients();

  /// Clients may connect from now on.
  Result<void> listen(const ServerAddress& at);
  const ClientCounts& counts() const;
  /// Returns the memory that these clients share. Page::share_memory() adds the clients of an HTTP port.
  const std::shared_ptr<ClientMemory>& memory() const;

 private:
  class Connection;
  struct Parts;
  static void accept(const std::shared_ptr<Parts>& parts);
  static void look_for_idlers(const std::shared_ptr<Parts>& parts);

  std::shared_ptr<Parts> parts_;
};

}  // namespace paxoscope::native
