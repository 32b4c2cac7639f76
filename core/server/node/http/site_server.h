// A web server on loopback that serves the site and nothing else.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "node/site/static_site.h"

namespace paxoscope::native {

class SiteServer {
 public:
  /// Computes the response to a GET or HEAD request, usually by calling `StaticSite::get`.
  using Handler = std::function<SiteResponse(const SiteRequest&)>;

  /// From here on, SIGINT and SIGTERM end `run` instead of the process.
  explicit SiteServer(Handler handler);
  ~SiteServer();

  /// Listens on 127.0.0.1, on any free port if `port` is 0. After a failure it may be called with another
  /// port. Returns the site's URL, which ends in a slash.
  Result<std::string> listen(uint16_t port);

  /// Serves on the calling thread until the process receives SIGINT or SIGTERM. Requires a successful
  /// `listen`.
  void run();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace paxoscope::native
