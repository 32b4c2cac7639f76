// HTTP requests and responses as plain values.
#pragma once

#include <string>
#include <string_view>

#include "node/site/static_site.h"

namespace paxoscope::native {

/// The parts of a request that some route reads. Absent headers are empty. The views are valid until the
/// request has been answered.
struct HttpRequest {
  std::string_view method;
  /// The host of a target in absolute form, or else the Host header (RFC 9112, section 3.2.2).
  std::string_view host;
  std::string_view path;   ///< Percent-encoded, and without the query.
  std::string_view query;  ///< Begins with its question mark.
  bool is_http_1_0 = false;
  bool has_length = false;  ///< It has a Content-Length header or chunked encoding.
  std::string_view content_type, expect, origin, fetch_mode, accept_encoding, if_none_match;
  std::string_view body;

  bool is_get_or_head() const { return method == "GET" || method == "HEAD"; }
};

using HttpResponse = SiteResponse;

/// Returns the status line and headers of `response`, with the blank line that ends them.
std::string format_http_head(const HttpResponse& response);

/// Adds the Content-Length header, unless the status forbids a body. The response to a HEAD request then
/// loses its body.
void finish_http_response(HttpResponse& response, bool is_head);

}  // namespace paxoscope::native
