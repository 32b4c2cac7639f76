// A watcher's connection to one server.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node/live/record_stream.h"
#include "node/live/watch_protocol.h"
#include "node/watcher/clock_offset.h"

namespace paxoscope::native {

/// Connects, reconnects, and converts the server's times to the watcher's clock.
class ServerLink : public std::enable_shared_from_this<ServerLink> {
 public:
  /// None of these is called after close().
  struct Handlers {
    /// Returns why the server is not the expected one, or an empty string.
    std::function<std::string(ServerLink&, const WatchWelcome&)> welcomed;
    std::function<void(ServerLink&, ReportedEvent)> event;
    std::function<void(ServerLink&)> gap;   ///< The server has dropped events.
    std::function<void(ServerLink&)> lost;  ///< A connection that was welcomed has ended.
  };

  ServerLink(boost::asio::io_context& context, ServerAddress to, Tls tls, std::string origin,
             Handlers handlers)
      : address(std::move(to)),
        context_(context),
        resolver_(context),
        tls_(std::move(tls)),
        origin_(std::move(origin)),
        handlers_(std::move(handlers)) {}

  /// Connects, probes or gives up on an attempt, whichever is due. With `paused`, reads no more events.
  void poll(bool paused);
  void close();

  [[nodiscard]] bool connected() const { return connected_; }
  /// Returns whether the server may be reporting events, even if its welcome has not arrived yet.
  [[nodiscard]] bool requested() const { return stream_ != nullptr; }
  /// Returns what the server said when it last connected.
  [[nodiscard]] const std::optional<WatchWelcome>& welcome() const { return welcome_; }
  [[nodiscard]] const ServerSummary& summary() const { return summary_; }
  /// Returns why the last attempt failed; empty before the first failure and while connected.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  /// Returns when something last arrived, or when the present connection was requested.
  [[nodiscard]] int64_t heard_us() const { return heard_us_; }
  /// Returns the time up to which all of the server's events have arrived.
  [[nodiscard]] int64_t complete_us() const { return complete_us_; }

  ServerAddress address;  ///< A change takes effect at the next attempt. Its id is 0 until it is known.

 private:
  void connect();
  void request_events();
  void receive(const Record& record);
  bool receive_welcome(std::string_view payload);
  bool receive_events(std::string_view payload);
  bool receive_probe(std::string_view payload);
  void disconnect(std::string problem, int64_t retry_after_us);

  boost::asio::io_context& context_;
  boost::asio::ip::tcp::resolver resolver_;
  Tls tls_;
  std::string origin_;
  Handlers handlers_;
  std::shared_ptr<Channel> channel_;  ///< Null between attempts.
  std::shared_ptr<RecordStream> stream_;
  bool connected_ = false;
  std::optional<WatchWelcome> welcome_;
  ServerSummary summary_;
  std::string problem_;
  ClockOffset clock_;
  int64_t due_us_ = 0;  ///< When the next attempt begins, the present one fails, or the next probe is sent.
  int64_t requested_us_ = 0, heard_us_ = 0, complete_us_ = 0;
};

}  // namespace paxoscope::native
