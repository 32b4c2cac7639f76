// Taking over a connection that another part of the program has accepted.
#pragma once

#include <sys/socket.h>
#include <unistd.h>

#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/ip/tcp.hpp>

namespace paxoscope::native {

/// Makes the closed `socket` own `descriptor`. On failure it closes the descriptor and returns false.
inline bool adopt_socket(boost::asio::ip::tcp::socket& socket, int descriptor) {
  using boost::asio::ip::tcp;
  sockaddr_storage local{};
  socklen_t length = sizeof local;
  ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&local), &length);
  boost::system::error_code error;
  socket.assign(local.ss_family == AF_INET6 ? tcp::v6() : tcp::v4(), descriptor, error);
  if (error) ::close(descriptor);
  return !error;
}

}  // namespace paxoscope::native
