#include "ui/desktop/live_url.h"

#include <algorithm>

#include "base/plain_line.h"
#include "base/text.h"

namespace paxoscope::ui {

bool names_live_view(std::string_view text) {
  return (text.starts_with("http://") || text.starts_with("https://")) &&
         text.find('#') == std::string_view::npos;
}

Result<LiveUrl> parse_live_url(std::string_view text) {
  constexpr std::string_view kScheme = "http://", kTokenQuery = "?token=";
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  text = text.substr(0, text.find_last_not_of(' ') + 1);
  std::string_view token;
  if (const size_t query = text.find(kTokenQuery); query != std::string_view::npos) {
    token = text.substr(query + kTokenQuery.size());
    text = text.substr(0, query);
  }
  if (token.find_first_not_of("0123456789abcdef") != std::string_view::npos)
    return fail("The URL's token is damaged. Copy the URL that paxoscope watch prints.");
  const std::string_view rest = text.substr(text.starts_with(kScheme) ? kScheme.size() : 0);
  const std::string_view authority = rest.substr(0, rest.find('/')), path = rest.substr(authority.size());
  const Result<ServerAddress> address = native::parse_address(authority);
  if (!address || authority.find(':') == std::string_view::npos ||
      !(path.empty() || path == "/" || path == "/live" || path == "/index.html"))
    return fail(concat(quote(plain_line(text)),
                       " is not the URL of a live view. Use the one that paxoscope serve, cluster or watch "
                       "prints, such as http://127.0.0.1:9101/."));
  if (!native::is_loopback(address->host))
    return fail(
        concat(plain_line(address->host),
               " is not a loopback address, and a live view is on loopback only. For a cluster on other "
               "machines, run paxoscope watch here, and open the URL that it prints."));
  return LiveUrl{*address, std::string(token)};
}

std::string live_url(const ServerAddress& address) {
  return concat("http://", native::text_of(address), "/");
}

}  // namespace paxoscope::ui
