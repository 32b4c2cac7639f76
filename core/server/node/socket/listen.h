// Opening a port.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/ip/tcp.hpp>

#include "node/address.h"

namespace paxoscope::native {

/// Fails with a sentence where the port is in use or the address is not of this machine.
inline Result<void> listen(boost::asio::ip::tcp::acceptor& acceptor, const ServerAddress& at) {
  using boost::asio::ip::tcp;
  boost::system::error_code error;
  tcp::endpoint endpoint(boost::asio::ip::make_address(at.host, error), at.port);
  if (error) {
    const auto found = tcp::resolver(acceptor.get_executor()).resolve(at.host, std::to_string(at.port), error);
    if (error || found.empty()) return fail("cannot listen on " + text_of(at) + ": the host name does not resolve");
    endpoint = *found.begin();
  }
  acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  if (!error) acceptor.listen(boost::asio::socket_base::max_listen_connections, error);
  if (error == boost::asio::error::address_in_use) return fail(text_of(at) + " is in use by another program");
  if (error) return fail("cannot listen on " + text_of(at) + ": " + error.message());
  return {};
}

}  // namespace paxoscope::native
