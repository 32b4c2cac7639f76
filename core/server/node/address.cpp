#include "node/address.h"

#include <arpa/inet.h>
#include <strings.h>

#include "base/text.h"
#include "base/words.h"

namespace paxoscope::native {

Result<ServerAddress> parse_address(std::string_view text) {
  const auto wrong = [whole = text] { return fail(quote(whole) + " is not a valid address; use HOST:PORT or PORT, such as 127.0.0.1:7102 or 7102"); };
  ServerAddress address;
  if (const size_t colon = text.rfind(':'); colon != std::string_view::npos) {
    std::string_view host = text.substr(0, colon);
    if (host.size() > 2 && host.front() == '[' && host.back() == ']') host = host.substr(1, host.size() - 2);
    if (host.empty()) return wrong();
    address.host = host;
    text.remove_prefix(colon + 1);
  }
  address.port = parse_integer<uint16_t>(text).value_or(0);
  if (address.port == 0) return wrong();
  return address;
}

Result<std::vector<ServerAddress>> parse_addresses(std::string_view text) {
  std::vector<ServerAddress> addresses;
  for (bool more = true; more;) {
    const size_t comma = text.find(',');
    const std::string_view each = text.substr(0, comma);
    const size_t equals = each.find('=');
    const ServerId id = parse_integer<ServerId>(each.substr(0, equals)).value_or(0);
    if (equals == std::string_view::npos || id == 0)
      return fail(quote(each) + " is not of the form ID=HOST:PORT or ID=PORT, such as 2=127.0.0.1:7102 or 2=7102");
    if (id > kMaxServerId) return fail(concat("server IDs must be between 1 and ", kMaxServerId, ", not ", id));
    Result<ServerAddress> address = parse_address(each.substr(equals + 1));
    if (!address) return tl::unexpected<Error>(address.error());
    address->id = id;
    for (const ServerAddress& other : addresses) {
      if (other.id == id) return fail(concat("server ", id, " is listed twice"));
      if (other.host == address->host && other.port == address->port)
        return fail(concat("servers ", other.id, " and ", id, " have the same address"));
    }
    addresses.push_back(std::move(*address));
    more = comma != std::string_view::npos;
    if (more) text.remove_prefix(comma + 1);
  }
  return addresses;
}

std::string text_of(const ServerAddress& address) {
  const bool six = address.host.find(':') != std::string::npos;
  return concat(six ? "[" : "", address.host, six ? "]:" : ":", address.port);
}

/// No name is resolved: a name other than "localhost" can point anywhere, whatever it looks like.
bool is_loopback(const std::string& host) {
  constexpr uint8_t kLoopbackNet = 127;
  if (host.find('\0') != std::string::npos) return false;
  if (in_addr four{}; host.find_first_not_of("0123456789.") == std::string::npos)
    return ::inet_aton(host.c_str(), &four) != 0 && ntohl(four.s_addr) >> 24 == kLoopbackNet;
  if (in6_addr six{}; ::inet_pton(AF_INET6, host.c_str(), &six) == 1)
    return IN6_IS_ADDR_LOOPBACK(&six) || (IN6_IS_ADDR_V4MAPPED(&six) && six.s6_addr[12] == kLoopbackNet);
  return ::strcasecmp(host.c_str(), "localhost") == 0;
}

}  // namespace paxoscope::native
