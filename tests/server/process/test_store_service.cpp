// The store's commands on a node whose requests finish when, and in the order in which, the test says.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <cstdlib>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/store/client_connection.h"
#include "node/store/command_entry.h"
#include "node/store/store_service.h"

namespace store_service_tests {

using namespace paxoscope;
using namespace paxoscope::native;

struct ManualNode final : NodeCore {
  boost::asio::io_context& context() override { std::abort(); }
  Result<void, NodeFailure> run() override { return {}; }
  void stop() override {}
  void post(std::function<void()>) override {}
  void propose(std::string_view entry, Done done) override {
    entries.emplace_back(entry);
    writes.push_back(std::move(done));
  }
  void read(Done done) override { reads.push_back(std::move(done)); }
  void change_members(const std::vector<ServerId>&, Done) override {}
  void hand_over(ServerId, Done) override {}
  void save_state(Done) override {}
  void bring_state(std::shared_ptr<Parts>, Done done) override { writes.push_back(std::move(done)); }
  NodeStatus status() const override { return {}; }

  std::vector<std::string> entries;
  std::vector<Done> writes, reads;
};

struct OneClient final : ClientTransport {
  void request_advance() override {}
  bool has_unread_input() override { return false; }

  /// Applies a write that another server has proposed.
  void set_elsewhere(std::string_view value) {
    std::string entry;
    encode_command_request(std::vector<std::string_view>{"SET", "x", value}, 0, entry);
    REQUIRE(store.machine().try_apply(++index, entry));
  }
  std::string replies() {
    connection.advance(0);
    std::string output(connection.output());
    connection.sent(output.size(), 0);
    return output;
  }

  StoreService store{[] { return uint64_t{1'234}; }};
  ManualNode node;
  LogIndex index = 0;
  ClientConnection connection{store.attach(node), *this, 1, std::make_shared<ClientCounts>()};
};

TEST_SUITE("store service") {
  TEST_CASE("a write carries the injected time, and its reply is in the client's RESP version") {
    OneClient client;
    client.connection.receive("HELLO 3\nSET x 1 XX\n", 0);
    REQUIRE(client.node.entries.size() == 1);
    client.replies();
    client.node.writes[0]({Ending::Kind::done, client.store.machine().apply(1, client.node.entries[0])});
    CHECK(client.replies() == "_\r\n");
    CHECK(client.store.values().state().time_ms == 1'234);
    CHECK(!client.store.machine().try_apply(2, "not a request"));
  }

  TEST_CASE("a restore whose outcome is unknown is not reported as a plain failure") {
    ManualNode node;
    std::string error;
    restore_once(node, "backup", nullptr, [&](const auto& outcome) { error = outcome.error().text; });
    node.writes.at(0)({Ending::Kind::unknown, "the server is shutting down"});
    CHECK(error.find("may still complete") != std::string::npos);
  }

  TEST_CASE("pipelined reads do not go back in time when the node retries the earlier one") {
    OneClient client;
    std::string earlier_reply;
    SUBCASE("a command") {
      client.connection.receive("GET x\nGET x\n", 0);
      earlier_reply = "$3\r\nold\r\n";
    }
    SUBCASE("a transaction") {
      client.connection.receive("MULTI\nGET x\nEXEC\nGET x\n", 0);
      earlier_reply = "+OK\r\n+QUEUED\r\n*1\r\n$3\r\nold\r\n";
    }
    REQUIRE(client.node.reads.size() == 2);
    client.set_elsewhere("old");
    client.node.reads[1]({});
    client.set_elsewhere("new");
    client.node.reads[0]({});
    CHECK(client.replies() == earlier_reply + "$3\r\nold\r\n");
  }

  TEST_CASE("a read that fails affects no other read") {
    OneClient client;
    client.set_elsewhere("old");
    client.connection.receive("GET x\nGET x\nGET x\nGET x\n", 0);
    REQUIRE(client.node.reads.size() == 4);
    client.node.reads[1]({Ending::Kind::never, "timed out"});
    CHECK(client.replies().empty());
    client.node.reads[2]({});
    client.node.reads[0]({Ending::Kind::never, "timed out"});
    client.set_elsewhere("new");
    client.node.reads[3]({});
    CHECK(client.replies() == "$3\r\nold\r\n-UNAVAILABLE timed out\r\n$3\r\nold\r\n$3\r\nnew\r\n");
  }
}

}  // namespace store_service_tests

#endif
