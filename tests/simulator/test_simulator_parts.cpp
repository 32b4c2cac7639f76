// The values that the simulator is made of, each on its own.
#include <doctest/doctest.h>

#include <vector>

#include "protocols.h"
#include "world/event_queue.h"
#include "world/network.h"

namespace paxoscope::test_simulator_parts {
namespace {

/// Three servers whose links take exactly 10 ms.
WorldConfig three_servers() {
  WorldConfig config;
  config.servers = {1, 2, 3};
  config.latency = {10'000, 10'000};
  return config;
}

/// A network with one message from server 1 to server 2, which is due at 10 ms.
struct OneMessage {
  OneMessage() {
    Rng rng(1);
    const FlightInfo info = network.new_flight(1, 2, queue);
    REQUIRE(network.send(info, Envelope(), false, queue, rng, nullptr));
    slot = *network.find(info.id);
  }

  /// Parks the message as the simulator does when the receiver is paused.
  void park() {
    network.park(slot, queue.next().time_us);
    REQUIRE(network.is_stale(queue.next()));
    queue.discard_next();
  }

  EventQueue queue;
  SimNetwork network{*find_protocol("raft"), three_servers()};
  SimNetwork::Slot slot = 0;
};

}  // namespace

TEST_CASE("events with the same time keep the order in which they were scheduled, even when postponed") {
  EventQueue queue;
  for (uint32_t position = 0; position < 8; ++position)
    queue.schedule(position % 2 == 0 ? 6 : 5, ScheduledEvent::Kind::timer, position, 0);
  queue.postpone(100);
  std::vector<uint32_t> positions;
  while (!queue.empty()) positions.push_back(queue.begin_next().position);
  CHECK(positions == std::vector<uint32_t>{1, 3, 5, 7, 0, 2, 4, 6});
  CHECK(queue.now_us() == 106);
  CHECK(queue.event() == 8);
}

TEST_CASE_FIXTURE(OneMessage, "a parked message is postponed like any other, and stays parked") {
  park();
  queue.postpone(3'000);
  network.postpone(3'000);
  CHECK(network.flight(slot).info.is_parked());
  network.unpark(3, queue);
  CHECK(queue.empty());
  network.unpark(2, queue);
  REQUIRE_FALSE(queue.empty());
  CHECK_FALSE(network.is_stale(queue.next()));
  CHECK(queue.next().time_us == 13'000);
}

TEST_CASE_FIXTURE(OneMessage, "a receiver's crash loses a message only if it is parked") {
  std::vector<uint64_t> lost;
  const auto note_loss = [&](const FlightInfo& info) { lost.push_back(info.id); };
  network.drop_parked(2, note_loss);
  CHECK(network.flight_count() == 1);
  park();
  network.drop_parked(2, note_loss);
  CHECK(lost == std::vector<uint64_t>{1});
  CHECK(network.flight_count() == 0);
}

}  // namespace paxoscope::test_simulator_parts
