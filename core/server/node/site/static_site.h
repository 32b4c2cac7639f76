// The files of the built site as HTTP responses, independent of any server.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace paxoscope::native {

/// The parts of a GET or HEAD request that select a response.
struct SiteRequest {
  std::string_view path;                  ///< Percent-encoded, with a leading slash. A query is ignored.
  std::string_view accept_encoding = {};  ///< The Accept-Encoding header.
  std::string_view if_none_match = {};    ///< The If-None-Match header.
};

struct SiteResponse {
  unsigned status = 404;  ///< 200, 304 or 404.
  /// Every header except Content-Length, which the server derives from `body`.
  std::vector<std::pair<std::string, std::string>> headers;
  std::string body;
};

/// Serves a directory as web/serve.mjs does: with media types, the site's content security policy, ETags and
/// precompressed files. Only files of the site's media types are served, and none outside the directory.
class StaticSite {
 public:
  explicit StaticSite(std::filesystem::path root) : root_(std::move(root)) {}

  /// Reads the whole file before it returns; the site's largest file has a few megabytes.
  SiteResponse get(const SiteRequest& request) const;

 private:
  std::filesystem::path root_;
};

}  // namespace paxoscope::native
