// Admission control for listening ports: how many connections each may hold, and how to accept them.
#pragma once

// clang-format off
#include <utility>  // Boost 1.74 needs it first
// clang-format on

#include <sys/resource.h>

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <string_view>

namespace paxoscope::native {

/// The maximum number of open connections on each port. Together they leave enough file descriptors
/// for the write-ahead log, snapshots and outgoing connections, so clients cannot starve the server.
struct ConnectionLimits {
  size_t clients = 10'000;  ///< On the Redis port.
  size_t http = 1'000;
  size_t peers = 256;  ///< Incoming connections on the peer port.
};

/// The number of file descriptors at which every port gets its full limit.
inline constexpr size_t kWantedDescriptors = 12'000;

/// Divides `descriptors` file descriptors among the ports. Every limit is at least 1.
inline ConnectionLimits divide_descriptors(size_t descriptors) {
  const ConnectionLimits full;
  const size_t internal = std::min<size_t>(descriptors / 2, 64);
  const size_t shared = descriptors - internal;
  ConnectionLimits limits;
  limits.peers = std::clamp<size_t>(shared / 6, 1, full.peers);
  limits.http = std::clamp<size_t>(shared / 6, 1, full.http);
  limits.clients = std::clamp<size_t>(shared - std::min(shared, limits.peers + limits.http), 1, full.clients);
  return limits;
}

/// Returns the limits for this process. Like Redis, it first raises the soft RLIMIT_NOFILE as far as it
/// needs to and the hard limit allows.
inline ConnectionLimits connection_limits() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return {};
  const rlimit raised{std::min<rlim_t>(limit.rlim_max, kWantedDescriptors), limit.rlim_max};
  if (limit.rlim_cur < raised.rlim_cur && ::setrlimit(RLIMIT_NOFILE, &raised) == 0) limit = raised;
  return divide_descriptors(std::min<rlim_t>(limit.rlim_cur, kWantedDescriptors));
}

/// Calls `retry` after a short pause. Use it when accept fails: the connection stays in the backlog, so
/// an immediate retry would fail again and spin. `retry` must check that its acceptor still exists.
template <class Retry>
void back_off(boost::asio::ip::tcp::acceptor& acceptor, Retry retry) {
  constexpr std::chrono::milliseconds kPause{100};
  const auto timer = std::make_shared<boost::asio::steady_timer>(acceptor.get_executor(), kPause);
  timer->async_wait([timer, retry = std::move(retry)](boost::system::error_code) { retry(); });
}

/// Sends `message` if that is possible without blocking, and closes the connection.
inline void reject_connection(boost::asio::ip::tcp::socket socket, std::string_view message) {
  boost::system::error_code ignored;
  socket.non_blocking(true, ignored);
  socket.write_some(boost::asio::buffer(message.data(), message.size()), ignored);
  socket.shutdown(boost::asio::ip::tcp::socket::shutdown_send, ignored);
}

}  // namespace paxoscope::native
