// Coroutines that await a Node's requests.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <filesystem>
#include <thread>

#include "node/files/state_files.h"
#include "node/node.h"
#include "protocols.h"
#include "tests/library/awaiting.h"
#include "tests/server/process/processes.h"

namespace test_library::node_coroutines {

using namespace paxoscope;
using Kind = Ending::Kind;
using Resumed = test_library::Resumed<Ending>;

class Total final : public StateMachine<uint64_t> {
 public:
  std::string apply(LogIndex, const uint64_t& amount) override { return std::to_string(total += amount); }
  std::unique_ptr<Parts> snapshot() override { return parts_of(total); }
  Result<void> restore(Parts& parts) override {
    return read_parts(parts, total) ? Result<void>() : fail("not a total");
  }
  uint64_t total = 0;
};

/// Server 1 of a cluster whose other members never start.
struct Server {
  explicit Server(size_t members, uint32_t patience_ms = 600'000) {
    NodeOptions options;
    options.data = scratch.file("data");
    options.id = 1;
    options.election_ms = 50;
    options.patience_ms = patience_ms;
    for (const int port : test::free_ports(members))
      options.servers.push_back(
          {static_cast<ServerId>(options.servers.size() + 1), "127.0.0.1", static_cast<uint16_t>(port)});
    node = Node<uint64_t>::open(server_protocols(), options, machine).value();
  }
  ~Server() { stop(); }

  std::thread::id run() {
    thread = std::thread([this] { (void)node->run(); });
    return thread.get_id();
  }
  void stop() {
    if (!thread.joinable()) return;
    node->stop();
    thread.join();
  }

  test::Scratch scratch;
  Total machine;
  std::unique_ptr<Node<uint64_t>> node;
  std::thread thread;
};

std::function<std::string()> total_of(const Server* server) {
  return [server] { return std::to_string(server->machine.total); };
}

Task use_session(Server* server, std::promise<std::string> replies) {
  const auto requests = server->node->async();
  std::string all = (co_await requests.propose_command(1)).text;
  const Ending session = co_await requests.open_session();
  const CommandId id{std::stoull(session.text), 1};
  for (int attempt = 0; attempt < 2; ++attempt) all += " " + (co_await requests.propose_command(id, 5)).text;
  const std::function<std::string()> total = total_of(server);
  all += " " + (co_await requests.query(total)).text;
  if ((co_await requests.read()).kind == Kind::done) all += " " + total();
  replies.set_value(all);
}

Task retry_once(Node<uint64_t>* node, std::vector<Ending>* endings) {
  for (int attempt = 0; attempt < 2; ++attempt) endings->push_back(co_await node->async().propose_command(1));
}

TEST_SUITE("library") {
  TEST_CASE("a coroutine awaits a node's commands, sessions and reads") {
    Server server(1);
    std::promise<std::string> promised;
    std::future<std::string> replies = promised.get_future();
    use_session(&server, std::move(promised));
    server.run();
    CHECK(replies.get() == "1 6 6 6 6");
  }

  TEST_CASE("a coroutine awaits a node's snapshot, and another node's restore") {
    Server first(1), second(1);
    const auto proposed = awaited(first.node->async().propose_command(7)).share();
    const std::thread::id thread = first.run();
    CHECK(proposed.get().thread == thread);
    const Ending saved = awaited(first.node->async().perform_snapshot()).get().result;
    REQUIRE(saved.kind == Kind::done);
    second.run();
    CHECK(awaited(second.node->async().bring_state(native::open_saved_state(saved.text).value()))
              .get()
              .result.kind == Kind::done);
    CHECK(awaited(second.node->async().propose_command(1)).get().result.text == "8");
  }

  TEST_CASE("an awaited membership request ends as the one with a callback does") {
    Server server(1);
    server.run();
    Node<uint64_t>& node = *server.node;
    REQUIRE(node.propose_command(1).get().kind == Kind::done);
    const auto same = [&](const Awaitable<Ending>& request, auto method, auto... arguments) {
      const Ending ending = awaited(request).get().result;
      const auto start = [&](const NodeCore::Done& done) { (node.core().*method)(arguments..., done); };
      const Ending expected = node.core().submit(start).get();
      CHECK(ending.kind == expected.kind);
      CHECK(ending.text == expected.text);
    };
    const std::vector<ServerId> alone = {1}, with_stranger = {1, 9};
    same(node.async().change_members(alone), &NodeCore::change_members, alone);
    same(node.async().force_change_members(with_stranger), &NodeCore::force_change_members, with_stranger);
    same(node.async().promote_learner(9), &NodeCore::promote_learner, 9U);
    same(node.async().force_promote_learner(9), &NodeCore::force_promote_learner, 9U);
    same(node.async().remove_learner(9), &NodeCore::remove_learner, 9U);
    same(node.async().cancel_join(9), &NodeCore::cancel_join, 9U);
    same(node.async().hand_over(1), &NodeCore::hand_over, 1U);
    same(node.async().resign(), &NodeCore::resign);
  }

  TEST_CASE("a request that a node gives up reaches the coroutine") {
    Server server(3, 100);
    server.run();
    CHECK(awaited(server.node->async().propose_command(1)).get().result.kind == Kind::no_leader);
  }

  TEST_CASE("a node's stop resumes waiting coroutines on its thread, but not a destroyed one") {
    Server server(3);
    const std::thread::id thread = server.run();
    const Awaitable<Ending> request = server.node->async().propose_command(1);
    std::promise<Resumed> resumed;
    std::future<Resumed> destroyed = resumed.get_future();
    await_one(request, std::move(resumed)).handle.destroy();
    std::future<Resumed> waiting = awaited(request);
    server.stop();
    const Resumed stopped = waiting.get(), late = awaited(server.node->async().open_session()).get();
    CHECK(stopped.result.kind != Kind::done);
    CHECK(stopped.thread == thread);
    CHECK(late.result.cause == Ending::Cause::stopped);
    CHECK(late.thread == std::this_thread::get_id());
    CHECK_THROWS_AS(destroyed.get(), std::future_error);
  }

  TEST_CASE("the destructor of a node that never ran resumes a coroutine, and refuses its retry") {
    Server server(1);
    std::vector<Ending> endings;
    retry_once(server.node.get(), &endings);
    server.node.reset();
    REQUIRE(endings.size() == 2);
    CHECK(endings[0].kind == Kind::never);
    CHECK(endings[1].cause == Ending::Cause::stopped);
  }
}

}  // namespace test_library::node_coroutines

#endif
