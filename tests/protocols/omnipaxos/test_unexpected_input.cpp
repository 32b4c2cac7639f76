// What the simulator never does to a server: messages from another history, and calls in an unusual order.
#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/rng.h"
#include "omnipaxos/omnipaxos.h"
#include "omnipaxos/reconfiguration/joiner.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"
#include "world/world.h"

namespace paxoscope::omnipaxos::test_unexpected_input {
namespace {

/// The messages of one fuzzer case, and copies of its servers at various moments.
struct Recording : Recorder {
  struct Server {
    ServerId id;
    size_t messages_before;
    std::unique_ptr<Replica<Command>> replica;
  };
  std::vector<Envelope> messages;
  std::vector<Server> servers;

  Recording(const Protocol<Command>& protocol, const SwarmCase& drawn) {
    constexpr uint64_t kMaxEvents = 3000;
    World world(protocol, drawn.world, {}, drawn.world_seed);
    for (const TimedAction& timed : play_case(protocol, drawn, {}).actions) {
      while (world.event() < kMaxEvents && world.next_event_us() <= timed.at_us && world.step(this)) {
        const World::Host* host = world.host(world.touched());
        if (world.event() % 32 == 0 && host != nullptr && host->server)
          servers.push_back({host->id, messages.size(), host->server->copy()});
      }
      if (world.event() >= kMaxEvents) break;
      (void)world.perform(timed.action, EventKind::script, this);
    }
  }

  void sent(const FlightInfo&, const Envelope& message) override { messages.push_back(message); }
};

const Protocol<Command>& omnipaxos_protocol() {
  return *find_protocol("omnipaxos");
}

/// Gives servers of one run stretches of messages from a similar run, each passed through `alter`. Returns
/// how many servers then report a broken invariant.
uint64_t deliver_foreign_messages(const std::function<Envelope(const Envelope&, Rng&)>& alter) {
  const Protocol<Command>& protocol = omnipaxos_protocol();
  uint64_t contradictions = 0;
  for (uint64_t seed = 1; seed <= effort(3000, 200, 30); ++seed) {
    CAPTURE(seed);
    SwarmCase drawn =
        *draw_case(seed, seed % 2 == 0 ? "compaction" : "reconfigurations", draw_options(protocol.info()));
    Recording own(protocol, drawn);
    drawn.world_seed += seed % 3;  // Every third run gets its own messages, at the wrong time.
    const Recording other(protocol, drawn);
    Rng rng(seed);
    for (Recording::Server& server : own.servers) {
      // Most stretches begin where the server stands, so that it does not just ignore them.
      const size_t first = rng.below(4) == 0 ? rng.below(other.messages.size() + 1) : server.messages_before;
      for (size_t i = first; i < std::min(first + 400, other.messages.size()); ++i) {
        if (other.messages[i].to != server.id) continue;
        server.replica->deliver(alter(other.messages[i], rng));
        if (rng.below(32) == 0) server.replica->fire(rng.below(2) == 0 ? "election" : "resend");
        if (rng.below(4) == 0) continue;
        Output<Command> output;
        server.replica->take(output);
        server.replica->completed(output.write);
      }
      contradictions += server.replica->facts().broken != nullptr ? 1 : 0;
    }
  }
  return contradictions;
}

}  // namespace

TEST_CASE("messages from another history may contradict an invariant, but never abort a server") {
  CHECK(deliver_foreign_messages([](const Envelope& message, Rng&) { return message; }) > 0);
}

TEST_CASE("no message aborts a server, whichever of its bytes is wrong") {
  uint64_t altered = 0;
  deliver_foreign_messages([&](const Envelope& message, Rng& rng) {
    if (rng.below(4) != 0) return message;
    std::string bytes = omnipaxos_protocol().bytes(message);
    char& byte = bytes[rng.below(bytes.size())];
    byte = static_cast<char>(rng.below(2) == 0 ? byte + rng.below(5) - 2 : rng.below(256));
    const Result<Envelope> decoded = omnipaxos_protocol().read_message(bytes);
    altered += decoded ? 1 : 0;
    return decoded ? *decoded : message;
  });
  CHECK(altered > 1000);
}

TEST_CASE("a fetched segment without shadow entries leaves no gap in the shadow log") {
  const NewConfiguration next{2, 0b110, 2, 0b001, {}, {}};
  detail::Joiner<char> joiner(2, next, next, 1);
  const Entries<char> entry = [] {
    const std::string text = "x";
    return Entries<char>::copy_of(text.begin(), text.end());
  }();
  const Attempt proposed{1, 1, 7, {}, 0};
  joiner.handle_segment(1, {2, 1, entry, {}, {}}, omnipaxos::detail::SilentDonors::wait);
  joiner.handle_segment(1, {2, 2, entry, {{2, 1, proposed}, {}}, {}}, omnipaxos::detail::SilentDonors::wait);
  REQUIRE(joiner.has_whole_log());

  auto storage = OmniPaxos<char>::with(*Config::with(1, 2, {1}), {})->storage();
  ShadowLog<char> shadow_log(2, 1, true, true);
  joiner.append_to(storage, shadow_log, {});
  REQUIRE(storage.attempts.length() == 2);
  CHECK(storage.attempts.at(1).proposer == 0);
  CHECK(storage.attempts.at(2).counter == 7);
}

TEST_CASE("a ballot with the highest number does not abort the election") {
  auto server = *OmniPaxos<char>::with(*Config::with(1, 1, {2, 3}), {});
  server.handle({2, 1, 1, NotAccepted{{UINT32_MAX, 0, 2}, false}});
  server.handle({3, 1, 1, HeartbeatReply{0, {1, 0, 3}, true, {}}});
  server.fire_election();
  CHECK(server.election().round() == 1);
}

TEST_CASE("a proposal waits if the leader's resubmitted stop-sign is appended just before it") {
  constexpr Ballot kOld{1, 0, 2}, kOwn{2, 0, 1};
  auto server = *OmniPaxos<char>::with(*Config::with(1, 1, {2, 3}), {}, {.elect = false});
  server.handle({2, 1, 1, Prepare{kOld, {}}});
  REQUIRE(server.propose_stop('|', std::make_shared<const StopSign>(StopSign{2, 0b111, {}, {}})));
  server.get_outgoing_msgs();

  server.handle_leader(kOwn);
  server.handle({3, 1, 1, Promise<char>{kOwn, {1, 1}, {}, 0, 0, 1, {}, {}, {}, {}}});
  server.get_outgoing_msgs();
  server.handle({3, 1, 1, Accepted{kOwn, {1, 1}}});  // This cancels the stop-sign's first shadow entry.
  REQUIRE(server.propose_normal('x'));
  CHECK(server.log_length() == 1);
  CHECK(server.storage().log.at(1) == '|');
  CHECK(server.proposer().unsettled() == 2);
}

}  // namespace paxoscope::omnipaxos::test_unexpected_input
