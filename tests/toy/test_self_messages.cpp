// The simulator refuses a message that a server sends to itself, unless its protocol intends that.
#include <doctest/doctest.h>

#include <memory>

#include "check/checker.h"
#include "protocols.h"
#include "tests/toy/ring/token_ring.h"

namespace paxoscope::test_self_messages {

/// A single server that is passing the token on, and is its own successor.
class LoneRing final : public token_ring::RingProtocol {
 public:
  explicit LoneRing(bool intends_it) : info_(RingProtocol::info()) { info_.sends_to_itself = intends_it; }

  [[nodiscard]] const ProtocolInfo& info() const override { return info_; }
  [[nodiscard]] std::unique_ptr<Durable<Command>> empty() const override {
    return std::make_unique<token_ring::RingDurable>(token_ring::Ring{server_bit(1), 1, false, true});
  }

 private:
  ProtocolInfo info_;
};

TEST_CASE("a message to oneself is a failed assertion unless the protocol intends it") {
  for (const bool intends_it : {false, true}) {
    const LoneRing protocol(intends_it);
    WorldConfig config;
    config.servers = {1};
    World world(protocol, config, {}, 1);
    Checker checker(world);
    REQUIRE(world.step());
    checker.after_event(world);
    CHECK(checker.violated() == !intends_it);
    CHECK(world.flight_count() == (intends_it ? 1 : 0));
  }
}

}  // namespace paxoscope::test_self_messages
