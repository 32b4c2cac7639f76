// The shell of a real server. It runs a Host (host/host.h) on one thread, with Asio's sockets and timers and
// the system's clock. A second thread only writes to the disk, so that a slow disk delays no heartbeat.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <thread>

#include "node/host/hosted_node.h"
#include "node/node.h"

namespace paxoscope::native {

class Loop final : public HostedNode {
 public:
  Loop(const NodeOptions& options, Machine& machine, std::unique_ptr<Storage> storage);
  ~Loop() override;

  /// Replaces the calendar clock, in milliseconds since 1970, by which the server reports the expiry of its
  /// certificates. Handshakes always use the system's clock. Call it before start().
  void set_calendar_clock(std::function<uint64_t()> clock);
  /// Loads the data directory, joins the cluster if the options say so, and listens for peers. It must
  /// succeed before any request is made.
  Result<void, NodeFailure> start(Protocols protocols);

  boost::asio::io_context& context() override;
  Result<void, NodeFailure> run() override;
  void stop() override;
  void post(std::function<void()> job) override;
  void submit_then(std::function<void(Done)> start, Done done) override;
  void serve_http_on_peer_port(const HttpHandler& handler) override;
  Reporter* reporter() override;
  void label_entries(const std::function<std::string(std::string_view)>& label) override;
  [[nodiscard]] NodeMetrics metrics() const override;

 private:
  class Shell;

  void check_caller() const override;

  std::atomic<std::thread::id> thread_ = std::thread::id();  ///< The thread that is in run(), if any.
  std::unique_ptr<Shell> shell_;
};

}  // namespace paxoscope::native
