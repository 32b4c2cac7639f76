// The live view over HTTP: the visualizer's files, and the cluster's trace at /live.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"
#include "node/watcher/watcher.h"

namespace paxoscope::native {

/// A GET or HEAD request whose Host header has been checked. Absent headers are empty.
struct LiveRequest {
  std::string target;  ///< The path with its query.
  bool head = false;
  std::string host, origin, fetch_mode, accept_encoding, if_none_match;
};

/// Works on a thread of its own, which starts at the first request, so viewers never hold up a server's event
/// loop. Each request for /live has its own Watcher. No request changes the cluster.
///
/// If it watches with a certificate, it streams only to requests that bring the random token in url_query().
class LiveSite {
 public:
  static constexpr size_t kMaxViewers = 4;

  /// `directory` holds the built site, or an error that tells the user how to get one.
  LiveSite(Result<std::filesystem::path> directory, WatchOptions cluster);
  ~LiveSite();

  /// Returns whether `path`, which has no query, belongs to the live view.
  static bool serves(std::string_view path);
  /// Returns what follows "/" in the live view's URL: "?token=…", or "" for a cluster without TLS.
  [[nodiscard]] std::string url_query() const;
  /// Takes over the connection `socket`, answers `request` and closes it.
  void adopt(int socket, LiveRequest request);
  /// Lets the page at `origin` read /live, so that it can go on here when the server that served it stops.
  /// Origins that are not on loopback are ignored.
  void allow_origin(const std::string& origin);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace paxoscope::native
