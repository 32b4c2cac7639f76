#include "ui/desktop/live_request.h"

#ifdef PAXOSCOPE_HAS_BOOST

// clang-format off
#include <utility>  // Boost 1.74 needs it first
// clang-format on

#include <algorithm>
#include <array>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "base/plain_line.h"
#include "base/text.h"
#include "trace/limits.h"
#include "ui/desktop/live_url.h"

namespace paxoscope::ui {
namespace {

/// One GET request. The live view's responses are not chunked, and end when the connection does.
class LiveExchange {
 public:
  LiveExchange(ServerAddress server, LineSink& sink) : server_(std::move(server)), sink_(sink) {}

  /// Returns why the exchange has ended, as a sentence.
  std::string run(const LiveRequest& request) {
    if (const Result<void> sent = send(request); !sent) return sent.error().text;
    std::string stranger =
        concat(live_url(server_),
               " is not a live view. Use a server's HTTP port, which is its peer port plus "
               "2000 by default.");
    boost::beast::http::response_parser<boost::beast::http::empty_body> head;
    head.skip(true);
    while (!head.is_header_done()) {
      if (!receive()) return has_stalled_ ? stalled() : stranger;
      Code error;
      received_.erase(0, head.put(boost::asio::buffer(received_), error));
      if (error && error != boost::beast::http::error::need_more) return stranger;
    }
    const unsigned status = head.get().result_int();
    if (status == 403 || status == 503) return refusal(status);
    if (status != 200 || head.get()[boost::beast::http::field::content_type] != "application/jsonl")
      return stranger;
    has_streamed_ = true;
    return stream();
  }

  [[nodiscard]] bool has_streamed() const { return has_streamed_; }

 private:
  using Code = boost::system::error_code;
  /// A watcher sends four status lines a second.
  static constexpr std::chrono::seconds kMaxSilence{3};

  Result<void> send(const LiveRequest& request) {
    Code error;
    const auto endpoints =
        boost::asio::ip::tcp::resolver(context_).resolve(server_.host, std::to_string(server_.port), error);
    if (!error) {
      boost::asio::async_connect(socket_, endpoints, [&](Code result, const auto&) { error = result; });
      if (!finish_operation()) return fail(stalled());
    }
    const std::string head =
        concat("GET /live?status", request.continues ? "&continue" : "",
               request.token.empty() ? "" : "&token=", request.token,
               " HTTP/1.1\r\nHost: ", native::text_of(server_), "\r\nConnection: close\r\n\r\n");
    if (!error) boost::asio::write(socket_, boost::asio::buffer(head), error);
    if (error)
      return fail(concat("Cannot connect to ", live_url(server_), ": ", error.message(),
                         ". Check that the server is running."));
    return {};
  }

  std::string stream() {
    constexpr size_t kMaxBatchBytes = size_t{1} << 20U;
    for (bool is_open = true;;) {
      const size_t whole = received_.rfind('\n') + 1;
      sink_.add(std::string_view(received_).substr(0, whole));
      received_.erase(0, whole);
      if (received_.size() > traces::kMaxLineBytes)
        return concat(live_url(server_), " has sent a line that is too long.");
      if (!is_open)
        return has_stalled_ ? stalled() : concat(live_url(server_), " has closed the connection.");
      // This thread keeps reading during the interval, or the socket's buffer would limit the throughput.
      const auto due = std::chrono::steady_clock::now() + LineSink::kInterval;
      const size_t full = received_.size() + kMaxBatchBytes;
      do is_open = receive() && sink_.wait({});
      while (is_open && std::chrono::steady_clock::now() < due && received_.size() < full);
    }
  }

  std::string refusal(unsigned status) {
    constexpr size_t kMaxReasonBytes = 200;
    while (received_.size() < kMaxReasonBytes && received_.find('\n') == std::string::npos && receive())
      continue;
    const std::string reason =
        plain_line(received_.substr(0, std::min(received_.find('\n'), kMaxReasonBytes)));
    return concat(live_url(server_), " refused: ", reason.empty() ? concat("status ", status) : reason, ".");
  }

  /// Appends some bytes to `received_`. Returns false if the connection has ended or stalled.
  bool receive() {
    Code error;
    socket_.async_read_some(boost::asio::buffer(block_), [&](Code result, size_t count) {
      error = result;
      received_.append(block_.data(), count);
    });
    return finish_operation() && !error;
  }

  /// Runs the pending operation's handler. Returns false if the operation took too long, and was cancelled.
  bool finish_operation() {
    context_.restart();
    context_.run_for(kMaxSilence);
    if (context_.stopped()) return true;
    has_stalled_ = true;
    socket_ = boost::asio::ip::tcp::socket(context_);
    context_.run();
    return false;
  }

  [[nodiscard]] std::string stalled() const {
    return concat(live_url(server_), " has sent nothing for ", kMaxSilence.count(), " seconds.");
  }

  ServerAddress server_;
  LineSink& sink_;
  boost::asio::io_context context_;
  boost::asio::ip::tcp::socket socket_{context_};
  std::array<char, size_t{64} << 10U> block_{};
  std::string received_;
  bool has_streamed_ = false, has_stalled_ = false;
};

}  // namespace

std::string read_live_stream(const LiveRequest& request, LineSink& sink) {
  constexpr std::chrono::milliseconds kRetryInterval{500};
  std::string first_problem;
  while (sink.wait(request.keeps_trying ? kRetryInterval : std::chrono::milliseconds(0))) {
    for (const ServerAddress& server : request.servers) {
      LiveExchange exchange(server, sink);
      std::string problem = exchange.run(request);
      if (exchange.has_streamed() || !sink.wait({})) return problem;
      if (first_problem.empty()) first_problem = std::move(problem);
    }
    if (!request.keeps_trying) break;
  }
  return first_problem;
}

}  // namespace paxoscope::ui

#else

std::string paxoscope::ui::read_live_stream(const LiveRequest& /*request*/, LineSink& /*sink*/) {
  return "This build cannot open a live cluster, because Boost's headers were not found. Install "
         "libboost-dev and build again.";
}

#endif
