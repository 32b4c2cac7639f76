// Where servers are reached.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {

struct ServerAddress {
  ServerId id = 0;
  std::string host = "127.0.0.1";
  uint16_t port = 0;

  bool operator==(const ServerAddress&) const = default;
};
template <class A>
void fields(A& a, ServerAddress& m) {
  a.id(m.id)(m.host, m.port);
}

namespace native {

/// "HOST:PORT", "[HOST]:PORT" or "PORT" on the loopback.
Result<ServerAddress> parse_address(std::string_view text);
/// "ID=ADDRESS", several separated by commas, no two alike.
Result<std::vector<ServerAddress>> parse_addresses(std::string_view text);
/// "127.0.0.1:7101"
std::string text_of(const ServerAddress& address);
/// Only this machine reaches it.
bool is_loopback(const std::string& host);

}  // namespace native
}  // namespace paxoscope
