// The simulated network behaves like TCP, and the event loop and clock like those of a process.
#include <doctest/doctest.h>

#include <string>

#include "fuzzing/assertion_trap.h"
#include "node_simulation/machine/network.h"
#include "node_simulation/machine/process_loop.h"

namespace test_simulated_network {

using namespace paxoscope;
using namespace paxoscope::native::sim;

struct End final : SocketHandler {
  void on_connected(SocketId /*socket*/) override { connected = true; }
  void on_received(SocketId /*socket*/, std::string_view bytes) override { received += bytes; }
  void on_writable(SocketId /*socket*/) override { ++writable; }
  void on_closed(SocketId /*socket*/) override { closed = true; }

  SocketId socket = 0;
  bool connected = false;
  bool closed = false;
  int writable = 0;
  std::string received;
};

void run_for(Simulation& simulation, TimeUs duration) {
  for (const TimeUs end = simulation.now() + duration; simulation.step(end);) {
  }
}

/// Machine 0 dials machine 1.
struct Rig {
  explicit Rig(uint64_t seed = 1, uint64_t bytes_per_second = 0)
      : simulation(seed), network(simulation, bytes_per_second) {
    listen();
  }

  void listen() {
    network.listen(port, [this](SocketId socket) {
      acceptor.socket = socket;
      return &acceptor;
    });
  }
  void dial() {
    dialer.socket = network.dial(0, port, dialer);
    run(kSecondUs / 2);
  }
  void run(TimeUs duration = kSecondUs) { run_for(simulation, duration); }

  Simulation simulation;
  Network network;
  uint16_t port = network.add_port(1);
  End dialer;
  End acceptor;
};

TEST_CASE("simulated network: a link with a bandwidth delivers a long write bit by bit") {
  Rig rig(1, 100'000);
  rig.dial();
  rig.network.write(rig.dialer.socket, std::string(200'000, 'x'));
  rig.run();
  CHECK(rig.acceptor.received.size() > 80'000);
  CHECK(rig.acceptor.received.size() <= 100'000);
  rig.run(kSecondUs + kSecondUs / 5);
  CHECK(rig.acceptor.received.size() == 200'000);
}

TEST_CASE("simulated network: bytes arrive in order and before the close, despite loss and short cuts") {
  for (uint64_t seed = 0; seed < 20; ++seed) {
    Rig rig(seed);
    rig.dial();
    REQUIRE(rig.dialer.connected);
    rig.network.set_loss(1, 200);
    std::string sent;
    for (int i = 0; i < 200; ++i) {
      if (i == 50) rig.network.cut(0, 1);
      if (i == 90) rig.network.mend(0, 1);
      const std::string bytes = std::to_string(i) + " ";
      rig.network.write(rig.dialer.socket, bytes);
      sent += bytes;
      rig.run(kMillisecondUs);
      CHECK(sent.starts_with(rig.acceptor.received));
    }
    rig.network.close(rig.dialer.socket);
    rig.run(2 * kSecondUs);
    CHECK(rig.acceptor.received == sent);
    CHECK(rig.acceptor.closed);
    CHECK_FALSE(rig.dialer.closed);
  }
}

TEST_CASE("simulated network: a port without a listener refuses, and a cut one is dialed until it answers") {
  Rig refused;
  refused.network.end_process(1);
  refused.dial();
  CHECK(refused.dialer.closed);
  CHECK_FALSE(refused.dialer.connected);

  Rig cut;
  cut.network.cut(0, 1);
  cut.dial();
  cut.run(10 * kSecondUs);
  CHECK_FALSE(cut.dialer.closed);
  CHECK_FALSE(cut.dialer.connected);
  cut.network.mend(0, 1);
  cut.run(5 * kSecondUs);
  CHECK(cut.dialer.connected);
}

TEST_CASE("simulated network: a cut affects only the connections that one side opens") {
  Rig rig;
  rig.network.cut(1, 0);
  rig.dial();
  rig.network.write(rig.dialer.socket, "a");
  rig.network.write(rig.acceptor.socket, "b");
  rig.run();
  CHECK(rig.acceptor.received == "a");
  CHECK(rig.dialer.received == "b");
}

TEST_CASE("simulated network: a dead link times out at the sender and stays half open at the receiver") {
  Rig rig;
  rig.dial();
  rig.network.cut(0, 1);
  rig.run(10 * kSecondUs);
  rig.network.write(rig.dialer.socket, "lost");
  rig.run(Network::kDeadLinkUs);
  CHECK_FALSE(rig.dialer.closed);
  rig.run();
  CHECK(rig.dialer.closed);
  rig.network.mend(0, 1);
  rig.run(10 * kSecondUs);
  CHECK(rig.acceptor.received.empty());
  CHECK_FALSE(rig.acceptor.closed);
}

TEST_CASE("simulated network: peers notice a killed process at once, and a power loss only when they send") {
  Rig killed;
  killed.dial();
  killed.network.end_process(1);
  killed.run();
  CHECK(killed.dialer.closed);

  Rig rebooted;
  rebooted.dial();
  rebooted.network.power_off(1);
  rebooted.run();
  rebooted.network.power_on(1);
  rebooted.listen();
  rebooted.run();
  CHECK_FALSE(rebooted.dialer.closed);
  rebooted.network.write(rebooted.dialer.socket, "a");
  rebooted.run();
  CHECK(rebooted.dialer.closed);
  CHECK(rebooted.acceptor.received.empty());
  CHECK(rebooted.simulation.count_of(FaultEffect::half_open_reset) == 1);
}

TEST_CASE("simulated network: with keepalive, an idle dialer notices a reboot or a dead link") {
  Rig rig;
  rig.dial();
  rig.network.keep_alive(rig.dialer.socket);
  rig.network.set_paused(1, true);
  rig.run(10 * kSecondUs);
  rig.network.set_paused(1, false);
  CHECK_FALSE(rig.dialer.closed);
  SUBCASE("a reboot") {
    rig.network.power_off(1);
    rig.network.power_on(1);
    rig.run(2 * kSecondUs);
  }
  SUBCASE("a dead link") {
    rig.network.cut(0, 1);
    rig.run(Network::kDeadLinkUs);
  }
  CHECK(rig.dialer.closed);
}

TEST_CASE("simulated network: a reset loses what is in flight, and nothing arrives after the gap") {
  Rig rig;
  rig.dial();
  rig.network.write(rig.dialer.socket, "lost");
  for (Rng random(1); rig.network.reset_peers(1, random) == 0;) {
  }
  rig.network.write(rig.dialer.socket, "later");
  rig.run();
  CHECK(rig.dialer.closed);
  CHECK(rig.acceptor.closed);
  CHECK(rig.acceptor.received.empty());
}

TEST_CASE("simulated network: a paused receiver fills the send buffer, and gets everything when it resumes") {
  Rig rig;
  rig.network.set_paused(1, true);
  rig.dial();
  CHECK(rig.dialer.connected);
  size_t sent = 0;
  for (bool has_room = true; has_room; sent += 100) {
    has_room = rig.network.write(rig.dialer.socket, std::string(100, 'x'));
    rig.run(100 * kMillisecondUs);
  }
  CHECK(rig.acceptor.received.empty());
  CHECK(rig.dialer.writable == 0);
  rig.network.set_paused(1, false);
  rig.run();
  CHECK(rig.acceptor.received.size() == sent);
  CHECK(rig.dialer.writable == 1);
}

TEST_CASE("simulated network: a sender that waits for a paused receiver notices its power loss") {
  Rig rig;
  rig.network.set_paused(1, true);
  rig.dial();
  REQUIRE_FALSE(rig.network.write(rig.dialer.socket, std::string(100'000, 'x')));
  rig.run();
  rig.network.power_off(1);
  rig.run();
  REQUIRE(rig.dialer.writable == 1);
  rig.network.write(rig.dialer.socket, "a");
  rig.run(Network::kDeadLinkUs + kSecondUs);
  CHECK(rig.dialer.closed);
}

TEST_CASE("simulated process: posts keep their order across a pause, and none runs after the end") {
  Simulation simulation(1);
  const MachineClock clock(0, 0);
  ProcessLoop loop(simulation, clock, Rng(1));
  std::string order;
  loop.set_paused(true);
  for (const char c : std::string("abc")) loop.post([&order, c] { order += c; });
  run_for(simulation, kSecondUs);
  CHECK(order.empty());
  loop.set_paused(false);
  for (const char c : std::string("def")) loop.post([&order, c] { order += c; });
  loop.after_ms(2'000, [&order] { order += "late"; });
  run_for(simulation, kSecondUs);
  loop.end();
  run_for(simulation, 5 * kSecondUs);
  CHECK(order == "abcdef");
}

TEST_CASE("simulated clock: it drifts without jumping, and a timer never fires early") {
  MachineClock clock(5'000, 100'000);
  CHECK(clock.read_us(kSecondUs) == 1'105'000);
  clock.set_drift(-333'333, kSecondUs);
  CHECK(clock.read_us(kSecondUs) == 1'105'000);
  for (int64_t reading = 1'105'001; reading < 1'105'100; ++reading) {
    const TimeUs due = kSecondUs + clock.time_until(reading, kSecondUs);
    CHECK(clock.read_us(due) >= reading);
    CHECK(clock.read_us(due - 1) < reading);
  }
}

TEST_CASE("simulated process: a failed assertion becomes a result") {
  int steps = 0;
  const auto body = [&steps] {
    PAXO_ASSERT(++steps != 2);
    ++steps;
  };
  CHECK_FALSE(trap_assertion(body));
  steps = 1;
  const std::string text = trap_assertion(body).value_or("");
  CHECK(text.starts_with("test_simulated_network.cpp:"));
  CHECK(text.ends_with(": ++steps != 2"));
  CHECK(steps == 2);
}

}  // namespace test_simulated_network
