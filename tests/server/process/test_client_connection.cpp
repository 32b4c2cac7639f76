// A client's connection without a socket or a clock: ordering, back-pressure, timeouts and shutdown.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "node/store/client_connection.h"
#include "node/store/command_entry.h"

namespace client_connection_tests {

using namespace paxoscope;
using namespace paxoscope::native;
using State = ClientConnection::State;
using Strings = std::vector<std::string>;

/// A connection whose commands stay in flight until the test answers them.
struct Bench final : Commands, ClientTransport {
  explicit Bench(const ClientLimits& limits = {}) : connection(*this, *this, 1, counts, limits) {}

  void take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) override {
    if (command.name == "PING" || command.name == "QUIT") {
      client.leaves = command.name == "QUIT";
      return answer("+OK\r\n");
    }
    started.push_back(std::string(command.name) + (words.size() > 1 ? " " + std::string(words[1]) : ""));
    answers.push_back(std::move(answer));
  }
  bool supports_transactions() const override { return true; }
  void execute(Client&, const Transaction& transaction, const Answer& answer) override {
    started.push_back("EXEC " + std::to_string(transaction.watched.size()));
    answers.push_back(answer);
  }
  void request_advance() override { ++advance_requests; }
  bool has_unread_input() override { return unread_input; }

  void send(const std::string& bytes) {
    connection.receive(bytes, now_ms);
    advance();
  }
  /// Answers the command that started as number `index`, counted from 0.
  void answer(size_t index, const std::string& reply) {
    answers.at(index)(reply);
    advance();
  }
  void advance() {
    while (std::exchange(advance_requests, 0) != 0) connection.advance(now_ms);
  }
  std::string read_replies() {
    std::string replies;
    for (advance(); !connection.output().empty(); advance()) {
      replies += connection.output();
      connection.sent(connection.output().size(), now_ms);
    }
    return replies;
  }
  void wait(int64_t ms) {
    connection.check_timeouts(now_ms += ms);
    advance();
  }

  std::shared_ptr<ClientCounts> counts = std::make_shared<ClientCounts>();
  Strings started;
  std::deque<Answer> answers;
  int advance_requests = 0;
  bool unread_input = false;
  int64_t now_ms = 5'000;
  ClientConnection connection;
};

TEST_SUITE("client connection") {
  TEST_CASE("reads wait for writes, writes wait for reads, and an exclusive command runs alone") {
    Bench bench;
    bench.send("SET a 1\nSET b 2\nGET a\nGET b\nSET c 3\nSNAPSHOT\nPING\n");
    CHECK(bench.started == Strings{"SET a", "SET b"});
    CHECK(!bench.connection.wants_input());
    bench.answer(1, "+b\r\n");
    CHECK(bench.read_replies().empty());
    CHECK(bench.started.size() == 2);
    bench.answer(0, "+a\r\n");
    CHECK(bench.started == Strings{"SET a", "SET b", "GET a", "GET b"});
    bench.answer(2, ":1\r\n");
    CHECK(bench.started.size() == 4);
    bench.answer(3, ":2\r\n");
    CHECK(bench.started.back() == "SET c");
    bench.answer(4, "+c\r\n");
    CHECK(bench.started.back() == "SNAPSHOT");
    CHECK(bench.counts->commands == 6);
    bench.answer(5, "+path\r\n");
    CHECK(bench.read_replies() == "+a\r\n+b\r\n:1\r\n:2\r\n+c\r\n+path\r\n+OK\r\n");
    CHECK(bench.connection.wants_input());
    CHECK(bench.connection.buffered_bytes() == 0);
  }

  TEST_CASE("the replies of one round need one wake-up and one write") {
    Bench bench;
    bench.send("SET a 1\nSET b 2\nSET c 3\n");
    for (const Commands::Answer& answer : bench.answers) answer("+OK\r\n");
    CHECK(bench.advance_requests == 1);
    bench.advance();
    CHECK(bench.connection.output() == "+OK\r\n+OK\r\n+OK\r\n");
  }

  TEST_CASE("output that is being sent stays in place while more replies arrive") {
    Bench bench;
    bench.send("GET a\nGET b\n");
    bench.answer(0, "+a\r\n");
    const std::string_view output = bench.connection.output();
    bench.answer(1, std::string(1'000, 'b'));
    CHECK(static_cast<const void*>(bench.connection.output().data()) == output.data());
    CHECK(bench.connection.output() == "+a\r\n");
  }

  TEST_CASE("replies keep their order however commands, replies and writes are divided") {
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      Rng random(seed);
      Bench bench(
          {.max_waiting_commands = 1 + random.below(8), .max_reply_bytes = 1 + random.below(4 << 20)});
      std::string input, expected, output;
      Strings replies;
      for (int i = 0; i < 60; ++i) {
        input += resp::command(std::vector<std::string_view>{random.below(3) == 0 ? "GET" : "INCR", "x"});
        replies.push_back(std::to_string(i) + std::string(random.below(20) == 0 ? 300'000 : 3, '.'));
        expected += replies.back();
      }
      std::vector<size_t> open;
      for (size_t seen = 0, steps = 0; output.size() < expected.size() && steps < 100'000; ++steps) {
        const size_t bytes = bench.connection.wants_input() ? random.below(60) : 0;
        bench.send(input.substr(0, bytes));
        input.erase(0, bytes);
        while (seen < bench.answers.size()) open.push_back(seen++);
        if (!open.empty() && random.below(2) == 0) {
          std::swap(open[random.below(open.size())], open.back());
          bench.answer(open.back(), replies[open.back()]);
          open.pop_back();
        }
        const std::string_view sent = bench.connection.output().substr(0, size_t{1} << random.below(19));
        output += sent;
        bench.connection.sent(sent.size(), bench.now_ms);
      }
      CHECK((output == expected));
    }
  }

  TEST_CASE("a client that does not read its replies is slowed down, and disconnected only in a deadlock") {
    Bench bench({.max_reply_bytes = 10, .max_read_ahead_bytes = 20});
    bench.send("PING\nPING\nPING\n");
    CHECK(bench.counts->commands == 2);
    CHECK(!bench.connection.wants_input());
    bench.wait(60'000);
    CHECK(bench.connection.state() == State::open);
    CHECK(bench.connection.wants_input());
    SUBCASE("it reads at last") {
      CHECK(bench.read_replies() == "+OK\r\n+OK\r\n+OK\r\n");
    }
    SUBCASE("it only sends") {
      bench.send("PING\nPING\nPING\n");
      CHECK(!bench.connection.wants_input());
      bench.wait(1'000);
      CHECK(bench.connection.state() == State::closed);
    }
  }

  TEST_CASE("a half-sent command times out, but an idle connection does not") {
    Bench bench;
    bench.wait(60'000);
    bench.send("*2\r\n$3\r\nGET");
    bench.wait(ClientConnection::kPatienceMs);
    CHECK(bench.connection.state() == State::open);
    bench.wait(1);
    CHECK(bench.connection.state() == State::draining);
    CHECK(bench.read_replies().starts_with("-ERR Protocol error: timed out"));
    CHECK(bench.connection.state() == State::lingering);
    bench.wait(1'001);
    CHECK(bench.connection.state() == State::closed);
  }

  TEST_CASE("earlier commands are answered before a connection ends, and later ones do not run") {
    Bench bench;
    std::string last_reply;
    SUBCASE("QUIT") {
      bench.send("SET a 1\nQUIT\nSET b 2\n");
      last_reply = "+OK\r\n";
    }
    SUBCASE("a protocol error") {
      bench.send("SET a 1\n*x\r\nSET b 2\n");
      last_reply = "-ERR Protocol error: expected '*' and the number of arguments\r\n";
    }
    SUBCASE("the end of the input") {
      bench.send("SET a 1\nSET b");
    }
    bench.connection.end_input(bench.now_ms);
    CHECK(bench.connection.state() != State::closed);
    bench.answer(0, "+a\r\n");
    CHECK(bench.read_replies() == "+a\r\n" + last_reply);
    CHECK(bench.connection.state() == State::closed);
    CHECK(bench.started == Strings{"SET a"});
  }

  TEST_CASE("a closed connection drops late replies and starts nothing") {
    Bench bench;
    bench.send("SET a 1\nGET a\n");
    bench.connection.close();
    CHECK(bench.connection.commands_in_flight() == 1);
    bench.answer(0, "+OK\r\n");
    CHECK(bench.connection.commands_in_flight() == 0);
    CHECK(bench.connection.output().empty());
    CHECK(bench.started == Strings{"SET a"});
  }

  TEST_CASE("a failed WATCH aborts only a transaction that was sent before its reply") {
    Bench bench;
    bench.send("WATCH a\n");
    bench.unread_input = true;
    SUBCASE("the WATCH succeeds") {
      bench.answer(0, "+OK\r\n");
      bench.send("MULTI\nSET a 1\nEXEC\n");
      CHECK(bench.started.back() == "EXEC 1");
    }
    SUBCASE("the transaction is waiting in the socket") {
      bench.answer(0, "-TRYAGAIN\r\n");
      bench.read_replies();
      bench.send("MULTI\nSET a 1\nEXEC\n");
      CHECK(bench.read_replies().ends_with("-EXECABORT Transaction discarded because WATCH failed.\r\n"));
    }
    SUBCASE("the client has seen the error") {
      bench.unread_input = false;
      bench.answer(0, "-TRYAGAIN\r\n");
      bench.send("MULTI\nSET a 1\nEXEC\n");
      CHECK(bench.started.back() == "EXEC 0");
    }
  }

  TEST_CASE("TRYAGAIN is sent only if no later command could be repeated with it") {
    const std::string refusal = "-TRYAGAIN no leader\r\n";
    for (const char* later : {"INCR b\n", "GET b\nINCR b\n", "MULTI\nINCR b\nEXEC\n", "*2\r\n$4\r\nIN"}) {
      for (const char* first : {"GET a\n", "INCR a\n", "WATCH a\n"}) {
        INFO(std::string(first), std::string(later));
        Bench bench;
        bench.send(std::string(first) + later);
        bench.answer(0, refusal);
        CHECK(bench.read_replies().starts_with("-UNAVAILABLE no leader\r\n"));
      }
    }
    Bench bench;
    bench.send("INCR a\n");
    SUBCASE("the rest of the pipeline is waiting in the socket") {
      bench.unread_input = true;
      bench.answer(0, refusal);
      CHECK(bench.read_replies() == "-UNAVAILABLE no leader\r\n");
    }
    SUBCASE("the rest arrives before the reply leaves") {
      bench.answers[0](refusal);
      bench.send("INCR b\n");
      CHECK(bench.read_replies() == "-UNAVAILABLE no leader\r\n");
    }
    SUBCASE("the command is alone") {
      bench.answer(0, refusal);
      CHECK(bench.read_replies() == refusal);
    }
    SUBCASE("the command is the last one") {
      bench.send("INCR b\n");
      bench.answer(1, refusal);
      bench.answer(0, ":1\r\n");
      CHECK(bench.read_replies() == ":1\r\n" + refusal);
    }
  }

  TEST_CASE("a pipeline waits for one request timeout, not for one per command") {
    for (const char* failure : {"-TRYAGAIN no leader\r\n", "-UNKNOWN no quorum\r\n"}) {
      Bench bench;
      bench.send("INCR a\nGET a\nMULTI\nINCR b\nEXEC\nPING\n");
      bench.answer(0, failure);
      const std::string refusal = "-UNAVAILABLE not executed, because an earlier command has just failed\r\n";
      CHECK(bench.read_replies().ends_with(concat(refusal, "+OK\r\n+QUEUED\r\n", refusal, "+OK\r\n")));
      bench.send("INCR c\nGET c\n");
      bench.answer(1, "-ERR value is not an integer\r\n");
      CHECK(bench.started == Strings{"INCR a", "INCR c", "GET c"});
    }
  }

  TEST_CASE("the part of a pipeline that is still in the socket shares the failure, and so does WATCH") {
    for (const char* first : {"INCR a\n", "WATCH a\n", "MULTI\nPING\nINCR a\nEXEC\n"}) {
      CAPTURE(first);
      Bench bench;
      bench.send(first + std::string("GET a\n"));
      bench.unread_input = true;
      bench.answer(0, "-TRYAGAIN no leader\r\n");
      bench.send("INCR b\nMULTI\nPING\nINCR b\nEXEC\n");
      bench.unread_input = false;
      bench.send("GET b\nWATCH b\nMULTI\nINCR b\nEXEC\n");
      CHECK(bench.read_replies().ends_with("because WATCH failed.\r\n"));
      CHECK(bench.started.size() == 1);
      bench.send("INCR c\n");
      CHECK(bench.started.back() == "INCR c");
    }
  }

  TEST_CASE("a client whose input never ends is served again soon after a failure") {
    Bench bench;
    bench.send("INCR a\nGET a\n");
    bench.unread_input = true;
    bench.answer(0, "-TRYAGAIN no leader\r\n");
    bench.read_replies();
    for (const size_t started : {1, 2}) {
      bench.connection.check_timeouts(0);
      bench.send("INCR b\n");
      CHECK(bench.started.size() == started);
    }
  }

  TEST_CASE("a command that is encoded in place has the bytes of its Request") {
    std::string encoded = "left over from the previous command";
    for (const size_t size : {0, 9, 10, 99, 100, 70'000}) {
      const std::string value(size, 'v');
      const std::vector<std::string_view> words{"SET", "key", value};
      const std::string command =
          "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$" + std::to_string(size) + "\r\n" + value + "\r\n";
      ByteWriter expected;
      expected.value(Request{command + "#2\r\n", 0x0102030405060708});
      encode_command_request(words, 0x0102030405060708, encoded);
      CHECK((encoded == expected.bytes()));
    }
  }

  TEST_CASE("overwriting a value in place does not disturb a snapshot that is being read") {
    Rows<std::string, std::string> rows, replaced;
    for (const char* key : {"a", "b", "c"}) rows.assign(key, std::string(100, key[0]));
    std::string seen;
    const auto see = [&](const std::string& key, const std::string& value) {
      seen += key + value.substr(0, 1);
    };
    rows.start_reading();
    rows.read_next(see);
    for (const char* key : {"c", "a", "b", "c"}) {
      rows.assign(key, "x");
      replaced.put(key, "x");
    }
    while (rows.read_next(see)) {
    }
    CHECK(seen == "aabbcc");
    CHECK(rows.bytes() == replaced.bytes());
    CHECK(rows.find("a")->capacity() < 100);
    rows.start_reading();
    while (rows.read_next(see)) {
    }
    CHECK(seen == "aabbccaxbxcx");
  }
}

}  // namespace client_connection_tests

#endif
