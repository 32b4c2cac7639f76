// The fuzzer survives a failed assertion in a protocol, so that it can name the seed and shrink the run.
#include <doctest/doctest.h>

#include <memory>

#include "base/assert.h"
#include "swarm/shrink.h"
#include "swarm/trapped_case.h"
#include "tests/toy/ring/token_ring.h"

namespace paxoscope::test_failed_assertions {

/// Its servers cannot restart once they have had the token.
class FragileRing final : public token_ring::RingProtocol {
 public:
  [[nodiscard]] Result<std::unique_ptr<Replica<Command>>> start(
      const Start& start, const Durable<Command>& durable) const override {
    const bool had_token = static_cast<const token_ring::RingDurable&>(durable).storage().token != 0;
    PAXO_ASSERT(!had_token);
    return RingProtocol::start(start, durable);
  }
};

TEST_CASE("a failed assertion is a failure of the seed, whose run shrinks to the actions that cause it") {
  const FragileRing protocol;
  const PlayCase play = [&](const SwarmCase& drawn) { return play_trapped_case(protocol, drawn, {}); };
  SwarmCase drawn;
  SwarmResult result;
  for (uint64_t seed = 1; seed <= 20 && !result.failure; ++seed) {
    drawn = *draw_case(seed, "default", draw_options(protocol.info().traits));
    result = play(drawn);
  }
  const SwarmFailure failure = result.failure.value_or(SwarmFailure{});
  CHECK(failure.check == "assertion");
  CHECK(failure.text.starts_with("an assertion failed at test_failed_assertions.cpp:"));
  CHECK(failure.text.ends_with(": !had_token"));

  const SwarmResult shrunk = shrink_case(drawn, result, play, {}).result;
  REQUIRE(shrunk.actions.size() == 2);
  CHECK(shrunk.actions[0].action.kind == ActionKind::crash);
  CHECK(shrunk.actions[1].action.kind == ActionKind::restart);
}

/// Its servers never start.
class DeadRing final : public token_ring::RingProtocol {
 public:
  [[nodiscard]] Result<std::unique_ptr<Replica<Command>>> start(
      const Start& start, const Durable<Command>& durable) const override {
    PAXO_ASSERT(start.id == 0);
    return RingProtocol::start(start, durable);
  }
};

TEST_CASE("an assertion that fails before the first event is a failure of the seed too") {
  const DeadRing protocol;
  const SwarmCase drawn = *draw_case(1, "default", draw_options(protocol.info().traits));
  CHECK(play_trapped_case(protocol, drawn, {})
            .failure.value_or(SwarmFailure{})
            .text.ends_with(": start.id == 0"));
}

}  // namespace paxoscope::test_failed_assertions
