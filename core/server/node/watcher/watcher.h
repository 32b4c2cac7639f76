// Collects the events of all servers of a cluster into one trace.
#pragma once

#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/watcher/event_merger.h"
#include "node/watcher/server_link.h"

namespace paxoscope::traces {
enum class LineKind : uint8_t;
}  // namespace paxoscope::traces

namespace paxoscope::native {

struct WatchOptions {
  std::vector<ServerAddress> servers;  ///< At least one member. An id may be 0. The members supply the rest.
  Tls tls = nullptr;
  bool require_tls = true;  ///< Without `tls`, connect only to loopback addresses.
  std::string origin = {};  ///< See WatchRequest.
  bool continues = false;   ///< The result follows another watcher's: it begins with gaps, not with a header.
};

/// Connects to every server itself, so a partition between the servers does not blind it. Times in the trace
/// are on this machine's clock. Memory is bounded: while nobody calls take(), the servers drop their events.
class Watcher {
 public:
  static constexpr std::chrono::milliseconds kPollInterval{20};

  Watcher(boost::asio::io_context& context, WatchOptions options);
  Watcher(const Watcher&) = delete;
  Watcher& operator=(const Watcher&) = delete;
  ~Watcher();

  /// Keeps the connections going. Call it every kPollInterval, on the context's thread.
  void poll();
  /// Appends the lines that are complete and in order to `out`, until that holds `max_bytes`.
  void take(size_t max_bytes, std::string& out);
  /// Appends all lines that have arrived, for the end of a trace.
  void take_rest(std::string& out);

  /// Returns whether some server has accepted this watcher.
  [[nodiscard]] bool started() const { return cluster_.has_value(); }
  /// Returns how many connections have been accepted.
  [[nodiscard]] uint64_t welcomes() const { return welcomes_; }
  /// Returns a sentence about each server that could not be watched at the last attempt.
  [[nodiscard]] std::vector<std::string> problems() const;
  /// Returns a line of JSON, which is not part of the trace, with each server's present condition.
  [[nodiscard]] std::string status_line() const;

 private:
  struct Watched {
    std::shared_ptr<ServerLink> link;
    bool given = false;          ///< Its address comes from the options, and is never replaced.
    bool reported_down = false;  ///< The trace says that it cannot be reached.
    bool replaced = false;       ///< It last answered with a different data directory.
  };

  void add_link(const ServerAddress& address, bool given);
  void follow_members();
  std::string welcome(Watched& watched, const WatchWelcome& said);
  void add_event(const ServerLink& link, traces::LineKind kind);
  void report_down(Watched& watched, int64_t time_us);
  [[nodiscard]] bool may_connect(const ServerAddress& address) const;
  [[nodiscard]] std::string problem_of(const ServerLink& link) const;
  [[nodiscard]] bool is_full(const ServerLink& link) const;
  [[nodiscard]] int64_t horizon_us() const;

  boost::asio::io_context& context_;
  WatchOptions options_;
  std::list<Watched> servers_;
  std::optional<WatchWelcome> cluster_;  ///< The first welcome.
  std::string header_;                   ///< Not yet taken.
  EventMerger merger_;
  uint64_t welcomes_ = 0;
};

}  // namespace paxoscope::native
