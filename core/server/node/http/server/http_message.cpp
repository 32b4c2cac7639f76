#include "node/http/server/http_message.h"

#include <boost/beast/http/status.hpp>

#include "base/text.h"

namespace paxoscope::native {

std::string format_http_head(const HttpResponse& response) {
  const auto reason = boost::beast::http::obsolete_reason(boost::beast::http::int_to_status(response.status));
  std::string head =
      concat("HTTP/1.1 ", response.status, " ", std::string_view(reason.data(), reason.size()), "\r\n");
  for (const auto& [name, value] : response.headers) head += concat(name, ": ", value, "\r\n");
  return head + "\r\n";
}

void finish_http_response(HttpResponse& response, bool is_head) {
  constexpr unsigned kNotModified = 304;
  if (response.status != kNotModified)
    response.headers.emplace_back("Content-Length", std::to_string(response.body.size()));
  if (is_head) response.body.clear();
}

}  // namespace paxoscope::native
