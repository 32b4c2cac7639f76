// The memory that clients hold together: real connections and the real store, with small pools.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <cstdlib>
#include <list>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "node/http/page.h"
#include "node/http/shared_bodies.h"
#include "node/store/client_connection.h"
#include "node/store/store_service.h"
#include "serve_processes.h"

namespace client_memory_tests {

using namespace paxoscope;
using namespace paxoscope::native;
using State = ClientConnection::State;

constexpr size_t kMiB = size_t{1} << 20;
constexpr size_t kPoolBytes = 4 * kMiB;

std::string encode(const std::vector<std::string_view>& words) {
  return resp::command(words);
}

std::string repeated(const std::string& text, size_t times) {
  std::string all;
  while (times-- > 0) all += text;
  return all;
}

/// A node that finishes all open requests at once, as a round of a real one does.
struct BatchingNode final : NodeCore {
  explicit BatchingNode(Machine& applied_to) : machine(applied_to) {}

  void propose(std::string_view entry, Done done) override { open.emplace_back(entry, std::move(done)); }
  void read(Done done) override { open.emplace_back("", std::move(done)); }
  /// Returns whether there was a request.
  bool finish_round() {
    const auto round = std::exchange(open, {});
    std::vector<std::string> replies;
    replies.reserve(round.size());
    for (const auto& [entry, done] : round)
      replies.push_back(entry.empty() ? "" : machine.apply(++position, entry));
    for (size_t i = 0; i < round.size(); ++i) round[i].second({Ending::Kind::done, std::move(replies[i])});
    return !round.empty();
  }

  boost::asio::io_context& context() override { std::abort(); }
  Result<void, NodeFailure> run() override { return {}; }
  void stop() override {}
  void post(std::function<void()> /*job*/) override {}
  void change_members(const std::vector<ServerId>& /*members*/, Done /*done*/) override {}
  void hand_over(ServerId /*to*/, Done /*done*/) override {}
  void save_state(Done /*done*/) override {}
  void bring_state(std::shared_ptr<Parts> /*parts*/, Done /*done*/) override {}
  [[nodiscard]] NodeStatus status() const override { return {}; }

  Machine& machine;
  LogIndex position = 0;
  std::vector<std::pair<std::string, Done>> open;
};

struct TestClient final : ClientTransport {
  TestClient(Commands& commands, const std::shared_ptr<ClientMemory>& memory, std::string pipeline,
             bool reading)
      : unsent(std::move(pipeline)),
        reads(reading),
        connection(commands, *this, 1, std::make_shared<ClientCounts>(), {}, memory) {}

  void request_advance() override { wants_advance = true; }
  bool has_unread_input() override { return !unsent.empty(); }
  size_t unacknowledged_bytes() override { return unacknowledged; }
  void request_advance_after(int64_t /*delay_ms*/) override { polls_socket = true; }

  /// Does one piece of a transport's work. Returns false if there is none.
  bool step(int64_t now_ms) {
    if (std::exchange(wants_advance, false)) {
      connection.advance(now_ms);
    } else if (reads && !connection.output().empty()) {
      received += connection.output();
      connection.sent(connection.output().size(), now_ms);
    } else if (!unsent.empty() && connection.wants_input()) {
      const std::span<char> space = connection.input_space();
      const size_t bytes = unsent.copy(space.data(), space.size());
      unsent.erase(0, bytes);
      connection.received(bytes, now_ms);
    } else {
      return false;
    }
    return true;
  }
  [[nodiscard]] bool is_closed() const { return connection.state() == State::closed; }

  std::string unsent, received;
  bool reads;
  bool wants_advance = false;
  bool polls_socket = false;
  size_t unacknowledged = 0;
  ClientConnection connection;
};

/// A server with small pools. Key `v` has a value of 1 MiB.
struct Server {
  Server() { REQUIRE(ask(encode({"SET", "v", value})) == "+OK\r\n"); }

  TestClient& connect(std::string pipeline, bool reads) {
    return clients.emplace_back(commands, memory, std::move(pipeline), reads);
  }
  /// Returns the replies that arrive without any time passing.
  std::string ask(std::string pipeline) {
    const TestClient& client = connect(std::move(pipeline), true);
    run();
    return client.received;
  }
  /// Runs until nothing more happens. Like a transport, it destroys a connection that has ended.
  void run() {
    for (bool busy = true; busy;) {
      busy = false;
      for (TestClient& client : clients) busy = client.step(now_ms) || busy;
      if (!busy) busy = node.finish_round();
      size_t buffered = 0;
      for (const TestClient& client : clients) buffered += client.connection.buffered_bytes();
      peak_bytes = std::max(peak_bytes, buffered);
      const auto has_ended = [](const TestClient& client) {
        return client.is_closed() && client.connection.commands_in_flight() == 0;
      };
      if (const size_t removed = clients.remove_if(has_ended); removed != 0) {
        disconnected += removed;
        busy = true;
      }
    }
  }
  void wait_seconds(int seconds) {
    for (run(); seconds-- > 0; run()) {
      now_ms += 1'000;
      for (TestClient& client : clients) client.connection.check_timeouts(now_ms);
    }
  }
  /// Fills both pools of replies with those of clients that do not read.
  void fill_pools() {
    for (int i = 0; i < 12; ++i) connect("GET v\n", false);
    run();
  }

  const std::string value = std::string(kMiB, 'v');
  const std::string value_reply = concat("$", kMiB, "\r\n", value, "\r\n");
  StoreService store{[] { return uint64_t{1}; }};
  BatchingNode node{store.machine()};
  Commands& commands = store.attach(node);
  std::shared_ptr<ClientMemory> memory = std::make_shared<ClientMemory>(
      ClientMemoryLimits{.pools = {kPoolBytes, kPoolBytes, kPoolBytes, kPoolBytes}});
  std::list<TestClient> clients;
  int64_t now_ms = 0;
  size_t peak_bytes = 0;  ///< The most unsent replies and unprocessed input that there have been.
  size_t disconnected = 0;
};

TEST_SUITE("client memory") {
  TEST_CASE("no kind of command lets clients that do not read exceed the pools") {
    const std::string key(1'000, 'k'), get = "GET v\n";
    std::string documented = "COMMAND DOCS";
    for (int i = 0; i < 1'000; ++i) documented += " set";
    const std::vector<std::pair<std::string, std::string>> pipelines = {
        {"", get},
        {"READONLY\n", get},
        {"HELLO 3\n", "MGET v v v\n"},
        {"", "KEYS *\n"},
        {"", "SCAN 0 COUNT 10000\n"},
        {"", "SET v x NX GET\n"},
        {"", "ONCE 2 1 SET v x NX GET\n"},
        {"", "MULTI\nGET v\nGET v\nEXEC\n"},
        {"READONLY\n", "MULTI\nGET v\nEXEC\n"},
        {"", "MULTI\nINCR n\nGET v\nEXEC\n"},
        {"", "MULTI\nINCR n\nKEYS *\nSCAN 0 COUNT 10000\nEXEC\n"},
        {"", "MULTI\nPING\nGET v\nEXEC\n"},
        {"", "MULTI\n" + repeated("COMMAND DOCS\n", 200) + "EXEC\n"},
        {"", repeated(documented + "\n", 4)},
        {"", get + encode({"ECHO", std::string(kMiB / 8, 'e')})},
    };
    for (const auto& [first, command] : pipelines) {
      const std::string beginning = first + command.substr(0, 40);
      CAPTURE(beginning);
      Server server;
      REQUIRE(server.ask("SESSION\nONCE 2 1 SET v x NX GET\n").size() > kMiB);
      const bool lists_keys = command.find("KEYS") != std::string::npos || command.starts_with("SCAN");
      for (int i = 0; i < 500 && lists_keys; ++i) server.connect(concat("SET ", key, i, " 1\n"), true);
      server.run();
      for (int i = 0; i < 16; ++i) server.connect(first + repeated(command, 8), false);
      server.wait_seconds(1);
      CHECK(server.peak_bytes > kPoolBytes);
      CHECK(server.peak_bytes < 5 * kPoolBytes);
      CHECK(server.ask("PING\nSET a 1\nGET a\n") == "+PONG\r\n+OK\r\n$1\r\n1\r\n");
    }
  }

  TEST_CASE("clients that read get every reply, however much they ask for together") {
    Server server;
    std::vector<const TestClient*> readers;
    readers.reserve(6);
    for (int i = 0; i < 6; ++i)
      readers.push_back(&server.connect(repeated("GET v\nPING\nMGET v v v\nSET v x NX GET\n", 2), true));
    server.run();
    const std::string expected =
        repeated(server.value_reply + "+PONG\r\n*3\r\n" + repeated(server.value_reply, 4), 2);
    for (const TestClient* reader : readers) CHECK((reader->received == expected));
    CHECK(server.peak_bytes < 4 * kPoolBytes);
    CHECK(server.memory->used_bytes() < kPoolBytes / 2);
  }

  TEST_CASE("full pools of replies do not shorten a pipeline of writes or small reads") {
    Server server;
    server.fill_pools();
    for (const std::string command : {"SET a 1\n", "EXISTS a\n"}) {
      TestClient& client = server.connect(repeated(command, 1'000), true);
      while (client.step(server.now_ms)) {
      }
      CHECK(server.node.open.size() == 1'000);
      server.run();
      CHECK(std::ranges::count(client.received, '\n') == 1'000);
    }
  }

  TEST_CASE("writes that return short values all start at once, and evict nobody") {
    for (const std::string& command : std::vector<std::string>{
             "SET a 1 GET\n", "ONCE 2 1 INCR n\n", "ONCE 2 1 SET a 1 GET\n", "MULTI\nINCR n\nKEYS a*\nEXEC\n",
             "MULTI\nINCR n\nMGET" + repeated(" a", 64) + "\nEXEC\n"}) {
      CAPTURE(command);
      Server server;
      server.ask("SESSION\nSET a 1\n");
      TestClient& paused = server.connect("MGET v v\n", false);
      server.run();
      for (int i = 0; i < 32; ++i) {
        TestClient& client = server.connect(command, true);
        while (client.step(server.now_ms)) {
        }
      }
      CHECK(server.node.open.size() == 32);
      paused.connection.check_timeouts(60'000);
      CHECK(!paused.is_closed());
    }
  }

  TEST_CASE("a repeated ONCE reserves the stored reply, whichever command it wraps") {
    Server server;
    REQUIRE(server.ask("SESSION\nONCE 2 1 SET v x NX GET\n").size() > kMiB);
    for (int i = 0; i < 4; ++i) server.connect(repeated("ONCE 2 1 INCR n\n", 20), false);
    server.run();
    CHECK(server.peak_bytes < 3 * kPoolBytes);
    server.fill_pools();
    const TestClient& reader = server.connect("ONCE 2 1 INCR n\n", true);
    server.wait_seconds(6);
    CHECK((reader.received == server.value_reply));
  }

  TEST_CASE("values that grow after a write has started are returned as long as memory allows") {
    Server server;
    size_t writes_per_client = 10, max_bytes = 0;
    SUBCASE("they fit") {}
    SUBCASE("they exceed the pools") {
      writes_per_client = 50;
      max_bytes = 2 * kPoolBytes + resp::kMaxReplyBytes + kMiB;
    }
    SUBCASE("they exceed what one round may build") {
      server.store.set_max_excess_reply_bytes(kPoolBytes);
      max_bytes = kPoolBytes + kMiB;
    }
    server.connect(encode({"SET", "w", server.value}), true);
    server.connect(repeated("SET w x NX GET\n", writes_per_client) + "INCR n\n", false);
    server.connect(repeated("MULTI\nINCR n\nGET w\nEXEC\n", writes_per_client), false);
    for (TestClient& client : server.clients) {
      while (client.step(server.now_ms)) {
      }
    }
    server.run();
    size_t values = 0, errors = 0;
    for (TestClient& client : server.clients) client.reads = true;
    server.run();
    for (const TestClient& client : server.clients) {
      values += client.received.size() / kMiB;
      for (size_t at = 0; (at = client.received.find("-UNKNOWN ", at)) != std::string::npos; ++at) ++errors;
    }
    CHECK(values + errors == 2 * writes_per_client);
    CHECK((errors != 0) == (max_bytes != 0));
    if (max_bytes != 0) CHECK(server.peak_bytes < max_bytes);
    CHECK(server.ask("GET n\n").ends_with(concat("\n", writes_per_client + 1, "\r\n")));
    CHECK((server.ask("SET w x GET\n") == server.value_reply));
  }

  TEST_CASE("the replies to other servers' writes do not displace the reply to a lone write") {
    Server server;
    server.store.set_max_excess_reply_bytes(kPoolBytes);
    TestClient& client = server.connect("SET v x NX GET\n", true);
    while (client.step(server.now_ms)) {
    }
    const std::string entry = server.node.open.at(0).first;
    for (int i = 0; i < 8; ++i) server.node.machine.apply(++server.node.position, entry);
    server.run();
    CHECK((client.received == server.value_reply));
  }

  TEST_CASE("a client that waits for memory gets it from those that do not read") {
    Server server;
    server.fill_pools();
    TestClient& reader = server.connect("GET v\nSET v new\n", true);
    TestClient& half_closed = server.connect("MULTI\nSET w 1\nGET v\nEXEC\n", true);
    server.wait_seconds(1);
    half_closed.connection.end_input(server.now_ms);
    CHECK(!half_closed.is_closed());
    CHECK(reader.received.empty());
    CHECK(server.disconnected == 0);
    server.wait_seconds(1);
    CHECK((reader.received == server.value_reply + "+OK\r\n"));
    CHECK(server.memory->evictions() != 0);
    CHECK(server.ask("GET w\n") == "$1\r\n1\r\n");
  }

  TEST_CASE("a small reply does not wait behind a long queue for large ones") {
    Server server;
    for (int i = 0; i < 40; ++i) server.connect("MGET v v v v v v v v\n", false);
    server.wait_seconds(3);
    CHECK((server.ask("GET v\n") == server.value_reply));
    const TestClient& reader = server.connect("MGET v v v\n", true);
    server.wait_seconds(2);
    CHECK(reader.received.size() > 3 * kMiB);
  }

  TEST_CASE("a single command does not wait behind a long queue of pipelines") {
    for (const std::string command : {"GET v\n", "SET v x NX GET\n"}) {
      Server server;
      for (int i = 0; i < 60; ++i) server.connect(repeated(command, 20), false);
      server.run();
      const TestClient& reader = server.connect(command, true);
      server.wait_seconds(2);
      CHECK((reader.received == server.value_reply));
    }
  }

  TEST_CASE("clients whose replies are still in their sockets leave room for one that has read its own") {
    Server server;
    std::vector<TestClient*> idle;
    for (int i = 0; i < 20; ++i) {
      idle.push_back(&server.connect("GET v\n", true));
      server.run();
    }
    for (TestClient* client : idle) {
      client->reads = false;
      client->unacknowledged = kMiB;
      client->unsent = "GET v\n";
    }
    server.run();
    CHECK((server.ask("GET v\nGET v\n") == repeated(server.value_reply, 2)));
    TestClient& last = *idle.back();
    REQUIRE(last.polls_socket);
    last.unacknowledged = 0;
    last.reads = last.wants_advance = true;
    server.run();
    CHECK((last.received == repeated(server.value_reply, 2)));
  }

  TEST_CASE("the responses of an HTTP port count toward the same pools") {
    Server server;
    boost::asio::io_context context;
    Page page(context, server.commands, nullptr, test::kBound);
    page.share_memory(server.memory);
    const int port = test::free_ports(1).front();
    REQUIRE(page.listen({0, "127.0.0.1", static_cast<uint16_t>(port)}));
    server.fill_pools();
    const size_t used = server.memory->used_bytes();
    const int socket = test::connected_to(port);
    REQUIRE(test::send_all(socket, "GET /keys/v HTTP/1.0\r\n\r\n"));
    while (!server.node.finish_round()) context.run_one();
    CHECK(server.memory->used_bytes() == used);
    for (TestClient& client : server.clients) client.connection.close();
    server.clients.clear();
    while (server.memory->used_bytes() == 0) context.run_one();
    CHECK(server.memory->used_bytes() > kMiB / 2);
    ::close(socket);
    while (server.memory->used_bytes() != 0) context.run_one();
  }

  TEST_CASE("a client is kept while its socket drains, or while nobody needs its memory") {
    Server server;
    SUBCASE("it reads slowly") {
      TestClient& slow = server.connect("MGET v v v v v\n", false);
      const TestClient& waiting = server.connect("MGET v v v v v\n", true);
      for (slow.unacknowledged = 30; slow.unacknowledged > 0; --slow.unacknowledged) server.wait_seconds(1);
      REQUIRE(server.disconnected == 0);
      slow.reads = true;
      server.run();
      CHECK(slow.received.size() > 5 * kMiB);
      CHECK((waiting.received == slow.received));
    }
    SUBCASE("the pool has room") {
      server.connect("GET v\nGET v\n", false);
      server.wait_seconds(60);
      CHECK(server.disconnected == 0);
    }
    SUBCASE("the pool is full, but nobody waits") {
      server.connect("MGET v v v v v\n", false);
      server.wait_seconds(9);
      CHECK(server.disconnected == 0);
      server.wait_seconds(1);
      CHECK(server.disconnected == 1);
    }
  }

  TEST_CASE("clients that send without reading are read ahead only while the pool of input has room") {
    Server server;
    for (int i = 0; i < 8; ++i)
      server.connect(repeated("GET v\n", 8) + repeated(std::string(60'000, ' ') + "\n", 100), false);
    server.wait_seconds(1);
    CHECK(server.peak_bytes > 2 * kPoolBytes);
    CHECK(server.peak_bytes < 4 * kPoolBytes);
  }

  TEST_CASE("browsers that wait for the same file share it, and it is freed after the last") {
    SharedBodies bodies;
    auto first = bodies.share("app"), second = bodies.share("app");
    CHECK(first.get() == second.get());
    CHECK(*bodies.share("page") == "page");
    const std::weak_ptr<const std::string> kept = first;
    first = second = nullptr;
    CHECK(kept.expired());
  }

  TEST_CASE("under any mix of clients, readers finish and all memory is returned") {
    const std::vector<std::pair<std::string, size_t>> commands = {
        {"GET m\n", 1},
        {"MGET m m m m m m\n", 6},
        {"SET m x NX GET\n", 1},
        {"MULTI\nGET m\nGET m\nEXEC\n", 2},
        {"MULTI\nDEL a\nGET m\nEXEC\n", 1},
        {"READONLY\n", 0},
        {encode({"ECHO", std::string(3'000, 'e')}), 0},
        {encode({"SET", "a", std::string(20'000, 'a')}), 0},
        {encode({"EXISTS", std::string(1'000, 'k'), std::string(1'000, 'l')}), 0},
    };
    for (uint64_t seed = 1; seed <= 30; ++seed) {
      CAPTURE(seed);
      Rng random(seed);
      Server server;
      server.ask(encode({"SET", "m", std::string(9'999, '.') + "#"}));
      server.clients.clear();
      server.memory = std::make_shared<ClientMemory>(ClientMemoryLimits{
          .allowance = 500, .max_small_bytes = 25'000, .pools = {200'000, 30'000, 120'000, 120'000}});
      std::vector<std::pair<const TestClient*, size_t>> readers;
      std::vector<TestClient*> quitters;
      for (int i = 0; i < 20; ++i) {
        std::string pipeline;
        size_t values = 0;
        for (uint64_t left = 1 + random.below(20); left > 0; --left) {
          const auto& [command, returned] = commands[random.below(commands.size())];
          pipeline += command;
          values += returned;
        }
        TestClient& client = server.connect(pipeline + "ECHO end\n", random.below(2) == 0);
        if (client.reads) readers.emplace_back(&client, values);
        if (!client.reads && random.below(3) == 0) quitters.push_back(&client);
        for (TestClient& other : server.clients) other.step(server.now_ms);
        if (random.below(3) == 0) server.node.finish_round();
      }
      for (TestClient* client : quitters) client->connection.close();
      server.wait_seconds(40);
      for (const auto& [reader, values] : readers) {
        CHECK(reader->received.ends_with("end\r\n"));
        CHECK(std::ranges::count(reader->received, '#') == values);
      }
      server.clients.clear();
      CHECK(server.memory->used_bytes() == 0);
    }
  }
}

}  // namespace client_memory_tests

#endif
