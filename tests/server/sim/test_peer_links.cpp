// The decisions of the links between servers, on sockets that the test plays by hand.
#include <doctest/doctest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "node/links/peer_links.h"

namespace test_peer_links {

using namespace paxoscope;
using namespace paxoscope::native;

struct Outgoing final : OutgoingLink {
  using OutgoingLink::on_connected;
  using OutgoingLink::on_dialed;
  using OutgoingLink::on_received;
  using OutgoingLink::on_unreachable;
  using OutgoingLink::on_writable;
  using OutgoingLink::OutgoingLink;

  void dial() override {}
  void dial_after(int64_t delay_ms) override { delays.push_back(delay_ms); }
  bool transmit(std::string bytes) override {
    sent += bytes;
    return has_room;
  }
  void disconnect() override {}

  bool has_room = true;
  std::string sent;
  std::vector<int64_t> delays;
};

struct Incoming final : IncomingLink {
  using IncomingLink::on_hello_timeout;
  using IncomingLink::on_received;

  void transmit(std::string bytes) override { sent += bytes; }
  void disconnect() override {}

  std::string sent;
};

/// One PeerLinks plays both ends: it connects as server 1 to server 2, and accepts that connection.
struct Rig {
  Rig() {
    const Hello own{.protocol = "raft", .id = 1, .folder = 9, .address = {}};
    links.connect(own, {{1, "127.0.0.1", 1}, {2, "127.0.0.1", 2}});
  }

  LinkContext context() {
    LinkContext context;
    context.receive = [this](ServerId /*from*/, std::string_view message) { received += message; };
    context.connected = [](ServerId /*peer*/) {};
    context.refuse = [this](const Hello& /*hello*/) { return refusal; };
    context.refused = [this](ServerId /*by*/, const std::string& reason) { heard_refusal = reason; };
    context.now_ms = [this] { return now_ms; };
    context.draw_seed = [this] { return ++seeds; };
    context.max_queued_bytes = 100;
    return context;
  }
  /// Connects, and passes the answer to the hello back one byte at a time.
  std::shared_ptr<Incoming> shake_hands() {
    auto incoming = std::make_shared<Incoming>();
    REQUIRE(links.accept(incoming, 4));
    outgoing->on_connected();
    deliver(*incoming);
    for (const char byte : incoming->sent) outgoing->on_received({&byte, 1});
    return incoming;
  }
  void deliver(Incoming& incoming) const { outgoing->sent.erase(0, incoming.on_received(outgoing->sent)); }

  int64_t now_ms = 0;
  uint64_t seeds = 0;
  std::string refusal, heard_refusal, received;
  std::shared_ptr<Outgoing> outgoing;
  PeerLinks links{context(), [this](const LinkContext& context, const Hello& own, const ServerAddress& to) {
                    return outgoing = std::make_shared<Outgoing>(context, own, to);
                  }};
};

TEST_CASE("peer links: a welcome or a refusal counts even if it arrives in pieces") {
  Rig welcomed;
  welcomed.shake_hands();
  CHECK(welcomed.links.accepted(2));
  CHECK(welcomed.links.hears(1));
  CHECK(welcomed.outgoing->delays.empty());

  Rig refused;
  refused.refusal = "go away";
  refused.shake_hands();
  CHECK(refused.heard_refusal == "go away");
  CHECK(refused.links.problem(2) == "go away");
  CHECK_FALSE(refused.links.connected(2));
  CHECK_FALSE(refused.links.hears(1));
}

TEST_CASE("peer links: a connection is replaced only if nothing on it is acknowledged") {
  Rig rig;
  const auto incoming = rig.shake_hands();
  const auto check_for = [&](uint32_t checks, bool is_forwarded) {
    ServerSet replaced = 0;
    for (; checks > 0; --checks) {
      rig.now_ms += PeerNetwork::kSilenceCheckMs;
      replaced |= rig.links.replace_silent();
      if (!is_forwarded) continue;
      incoming->sent.clear();
      rig.deliver(*incoming);
      if (!incoming->sent.empty()) rig.outgoing->on_received(incoming->sent);
    }
    return replaced;
  };
  CHECK(check_for(3 * OutgoingLink::kMaxSilentChecks, true) == 0);
  CHECK(rig.received == "");
  CHECK(check_for(OutgoingLink::kMaxSilentChecks, false) == 0);
  CHECK(check_for(1, false) == server_bit(2));
  CHECK_FALSE(rig.links.connected(2));
  CHECK(rig.outgoing->delays.size() == 1);

  // Dialing may take long, because it tries several addresses. A TLS handshake may not.
  check_for(OutgoingLink::kMaxSilentChecks + 1, false);
  CHECK(rig.outgoing->delays.size() == 1);
  rig.outgoing->on_dialed();
  check_for(OutgoingLink::kMaxSilentChecks + 1, false);
  CHECK(rig.outgoing->delays.size() == 2);
}

TEST_CASE("peer links: a connection can be refused after its welcome") {
  Rig rig;
  const auto incoming = rig.shake_hands();
  incoming->sent.clear();
  rig.links.turn_away(1, "go away");
  rig.links.send(2, "late");
  rig.links.flush();
  rig.deliver(*incoming);
  CHECK(rig.received == "");
  rig.outgoing->on_received(incoming->sent);
  CHECK(rig.heard_refusal == "go away");
  rig.links.turn_away(1, "go away");
  CHECK_FALSE(rig.links.hears(1));
}

TEST_CASE("peer links: a server that is slow to repeat its refusal does not count as connected") {
  Rig rig;
  rig.refusal = "go away";
  rig.shake_hands();
  rig.outgoing->on_connected();
  rig.now_ms += 60'000;
  CHECK_FALSE(rig.links.accepted(2));
  CHECK(rig.links.problem(2) == "go away");
}

TEST_CASE("peer links: the back-off doubles up to a limit, and starts again after a welcome") {
  Rig rig;
  for (int i = 0; i < 7; ++i) rig.outgoing->on_unreachable();
  rig.shake_hands();
  rig.outgoing->on_received(std::string(kRecordHeadBytes, 'x'));
  CHECK(rig.outgoing->delays == std::vector<int64_t>{20, 40, 80, 160, 320, 640, 640, 20});
}

TEST_CASE("peer links: messages beyond the queue limit are dropped, and the others keep their order") {
  Rig rig;
  const auto incoming = rig.shake_hands();
  rig.outgoing->has_room = false;
  for (const char* message : {"a", "b", "c", "d", "e", "f", "g"}) {
    rig.links.send(2, message);
    rig.links.flush();
  }
  rig.outgoing->on_writable();
  rig.deliver(*incoming);
  CHECK(rig.received == "abcde");
  CHECK(rig.links.traffic(2).dropped == 2);
}

TEST_CASE("peer links: one message larger than the queue does not starve those sent with it") {
  Rig rig;
  const auto incoming = rig.shake_hands();
  const std::string large(150, 'x');
  for (const std::string& message : {large, std::string("a"), large, std::string("b")})
    rig.links.send(2, message);
  rig.links.flush();
  rig.deliver(*incoming);
  CHECK(rig.received == large + "a" + large);
  CHECK(rig.links.traffic(2).dropped == 1);
}

TEST_CASE("peer links: a server's new connection ends its old one, whose bytes are ignored") {
  Rig rig;
  const auto old = rig.shake_hands();
  rig.links.send(2, "stale");
  rig.links.flush();
  const std::string late = std::exchange(rig.outgoing->sent, {});
  rig.outgoing->on_unreachable();
  const auto current = rig.shake_hands();
  old->on_received(late);
  CHECK(rig.received.empty());
  CHECK_FALSE(old->is_open());
  CHECK(current->is_open());
}

TEST_CASE("peer links: silent connections give way to new ones and time out, but admitted ones stay") {
  Rig rig;
  const auto admitted = rig.shake_hands();
  const auto first = std::make_shared<Incoming>();
  const auto second = std::make_shared<Incoming>();
  CHECK_FALSE(rig.links.accept(first, 1));
  CHECK(rig.links.accept(first, 2));
  CHECK(rig.links.accept(second, 2));
  CHECK_FALSE(first->is_open());
  second->on_hello_timeout();
  admitted->on_hello_timeout();
  CHECK_FALSE(second->is_open());
  CHECK(admitted->is_open());
}

}  // namespace test_peer_links
