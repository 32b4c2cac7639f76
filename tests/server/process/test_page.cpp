// Who speaks HTTP slowly, without end, or about another length than it sends: each gets its answer, and then its place is free.
#ifdef PAXOSCOPE_SERVERS

#include <thread>
#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/io_context.hpp>

#include "node/http/page.h"
#include "processes.h"

using namespace paxoscope;
using namespace paxoscope::test;

namespace {

struct AlwaysOk final : native::Commands {
  void take(native::Client&, const native::ClientCommand&, resp::Words, Answer answer) override { answer("+OK\r\n"); }
};

/// A page that runs, on a thread of its own, only while a request waits for its answer.
class OwnPage {
 public:
  explicit OwnPage(std::chrono::milliseconds patience) : page_(context_, commands_, nullptr, patience) {
    REQUIRE(page_.listen({0, "127.0.0.1", static_cast<uint16_t>(port_)}));
  }
  /// The first line of what it answers to these bytes, and to so many more, sent one by one until an answer comes. The page
  /// accepts the connection, but does not run during `stall` or before the first bytes have arrived.
  std::string ask(std::string bytes, size_t more = 0, std::chrono::milliseconds stall = {}) {
    const int socket = connected_to(port_);
    context_.restart();
    context_.poll();
    bytes = "PUT /keys/x HTTP/1.1\r\nHost: 127.0.0.1:" + std::to_string(port_) + "\r\n" + bytes;
    const size_t at_once = std::min<size_t>(bytes.size(), 4'096);
    ::send(socket, bytes.data(), at_once, MSG_NOSIGNAL);
    std::this_thread::sleep_for(stall);
    std::thread thread([this] { context_.run(); });
    ::send(socket, bytes.data() + at_once, bytes.size() - at_once, MSG_NOSIGNAL);
    char first;
    while (more-- > 0 && ::recv(socket, &first, 1, MSG_PEEK | MSG_DONTWAIT) < 0 && ::send(socket, "x", 1, MSG_NOSIGNAL) == 1) {
    }
    const std::string answer = read_from(socket, std::string(1, '\0'));  // to the end
    ::close(socket);
    context_.stop();
    thread.join();
    return answer.substr(0, answer.find('\r'));
  }

 private:
  int port_ = free_ports(1)[0];
  boost::asio::io_context context_{1};
  AlwaysOk commands_;
  native::Page page_;
};

}  // namespace

TEST_SUITE("page") {
  TEST_CASE("a request that does not come whole in time is told so") {
    OwnPage page(std::chrono::milliseconds(50));
    const char* const kLate = "HTTP/1.1 408 Request Timeout";
    CHECK(page.ask("X-Unfinished: ") == kLate);
    CHECK(page.ask("Content-Length: 5\r\n\r\n1234") == kLate);
    CHECK(page.ask("Content-Length: 1000000\r\n\r\n", SIZE_MAX) == kLate);
    CHECK(page.ask("Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n") == kLate);
  }

  TEST_CASE("a request that arrives while the server is stalled is served, although its time is over") {
    constexpr std::chrono::milliseconds kTimeout{50};
    OwnPage page(kTimeout);
    CHECK(page.ask("Connection: close\r\nContent-Length: 1\r\n\r\n1", 0, 2 * kTimeout) == "HTTP/1.1 200 OK");
    CHECK(page.ask("X-Unfinished: ", 0, 2 * kTimeout) == "HTTP/1.1 408 Request Timeout");
  }

  TEST_CASE("who sends too much, or not what it said, is told so at once") {
    OwnPage page(kBound);
    const std::string close = "Connection: close\r\n";
    CHECK(page.ask(close + "Content-Length: 1\r\n\r\n1") == "HTTP/1.1 200 OK");
    CHECK(page.ask(close + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n") == "HTTP/1.1 200 OK");
    CHECK(page.ask("\r\n") == "HTTP/1.1 411 Length Required");
    CHECK(page.ask("Content-Length: 1048577\r\n\r\n", 100'000) == "HTTP/1.1 413 Payload Too Large");
    CHECK(page.ask("Transfer-Encoding: chunked\r\n\r\n100001\r\n" + std::string(0x100001, 'x')) == "HTTP/1.1 413 Payload Too Large");
    CHECK(page.ask("X-Long: " + std::string(10'000, 'x')) == "HTTP/1.1 431 Request Header Fields Too Large");
    for (const char* length : {"-1", "x", "1\r\nContent-Length: 2", "99999999999999999999"}) {
      CAPTURE(std::string(length));
      CHECK(page.ask("Content-Length: " + std::string(length) + "\r\n\r\n1") == "HTTP/1.1 400 Bad Request");
    }
  }
}

#endif
