// Keys over HTTP, for curl: GET, PUT and DELETE /keys/NAME. A value is the body, byte by byte. Registers have paths of their own
// (register_page.h).
#pragma once

#include <chrono>
#include <memory>

#include "node/address.h"
#include "node/http/register_page.h"
#include "node/monitoring/monitor.h"

namespace paxoscope::native {

class ClientMemory;
class LiveSite;

class Page {
 public:
  static constexpr size_t kMostConnections = 1'000;
  static constexpr std::chrono::milliseconds kPatience{10'000};

  /// `commands` and `registers` outlive this; null: there are none. A request must be whole within `patience`.
  Page(boost::asio::io_context& context, Commands& commands, const RegisterPage* registers, std::chrono::milliseconds patience = kPatience);
  /// Serves only the live view. `live` outlives this.
  Page(boost::asio::io_context& context, LiveSite& live);
  ~Page();

  /// Answers whoever asks for this address by its name: another site's page cannot reach the keys through a name of its own.
  Result<void> listen(const ServerAddress& at);
  /// Adds /health and /metrics. `monitor` outlives this.
  void set_monitor(const Monitor& monitor);
  /// Adds the live view: /, /live and the visualizer's files. `live` outlives this.
  void set_live_site(LiveSite& live);
  /// Refuses every path that reveals or changes keys and values. A server with TLS calls it, because this port checks no certificate.
  void withhold_data();
  /// Counts the responses toward the memory of other clients of the same thread (Clients::memory()). Call it before listen().
  void share_memory(std::shared_ptr<ClientMemory> memory);
  /// Like listen(), but serves only /health and /metrics, under any host name.
  Result<void> listen_for_monitoring(const ServerAddress& at);
  /// Instead of listen(): serves the connections that adopt() brings from the peer port `at`, without /keys.
  void share_peer_port(const ServerAddress& at);
  /// Takes over an open socket, from which `received` has been read.
  void adopt(int socket, std::string_view received);

 private:
  struct Parts;

  std::shared_ptr<Parts> parts_;
};

}  // namespace paxoscope::native
