// One server, told message by message: what its state hash covers, and which rules it names.
#include <doctest/doctest.h>

#include <functional>

#include "omnipaxos/omnipaxos.h"
#include "replica/key_value.h"

namespace test_omnipaxos_state {

using namespace paxoscope;
using namespace paxoscope::omnipaxos;

namespace {

constexpr ServerId A = 1, B = 2, C = 3;
constexpr Ballot kFirst{1, 0, A}, kSecond{2, 0, A};

Command command(const char* text) {
  return Command::make(0, 1, text);
}
template <class... Texts>
Entries<Command> entries(Texts... texts) {
  const std::vector<Command> all{command(texts)...};
  return Entries<Command>::copy_of(all.begin(), all.end());
}
/// Entries from index `from` on have attempts behind them; whose does not matter here.
AttemptRuns runs(LogIndex from, const Entries<Command>& run) {
  return {{from, run.size(), {}}, {}};
}

/// B among three, with a disk that writes when it is told to.
struct Told {
  using Server = OmniPaxos<Command>;

  Told() : server(*Server::with(config(), {{}, {}, MemoryState(false)}, {.elect = false})) { write(); }

  template <class BodyType>
  void hear(ServerId from, const BodyType& body) {
    server.handle({from, B, 1, body});
  }
  void write() {
    MemoryState& state = server.paxos().storage().state;
    state.set_durable(state.written());
    server.storage_progress();
    server.get_outgoing_msgs();
  }
  /// In line with A's first ballot: "x" and "y" are decided, and all is written.
  void follow() {
    hear(A, Prepare{kFirst, {}});
    write();
    const Entries<Command> log = entries("x", "y");
    hear(A, AcceptSync<Command>{kFirst, server.paxos().session(), 0, log, runs(1, log), 0, false, {}, {}});
    write();
    hear(A, Decide{kFirst, 2, true});
    write();
  }
  /// One entry each time, as A's first ballot has it.
  void accept(LogIndex from, const Entries<Command>& run) { hear(A, Accept<Command>{kFirst, from, run, runs(from, run), 0, false, {}}); }
  uint64_t hash() const {
    Hasher hasher;
    hasher.add(server, server.storage());
    return hasher.value();
  }

  Server server;

 private:
  static Config config() {
    Config config;
    config.pid = B;
    config.peers = {A, C};
    return config;
  }
};

/// Both servers follow A and then go different ways.
bool differ(const std::function<void(Told&)>& one, const std::function<void(Told&)>& other) {
  Told a, b;
  for (Told* told : {&a, &b}) told->follow();
  CHECK(a.hash() == b.hash());
  one(a);
  other(b);
  return a.hash() != b.hash();
}

}  // namespace

TEST_SUITE("the state of an OmniPaxos server") {
  TEST_CASE("its hash covers the Prepare that it has yet to answer") {
    CHECK(differ([](Told& b) { b.hear(A, Prepare{kSecond, kFirst, 1, 0}); },
                 [](Told& b) { b.hear(A, Prepare{kSecond, kFirst, 2, 0}); }));
  }
  TEST_CASE("its hash covers the write that its promise waits for") {
    const auto promise = [](Told& b) { b.hear(A, Prepare{kSecond, kFirst, 2, 2}); };
    const auto snapshot = [](Told& b) { REQUIRE(b.server.snapshot(1, true)); };
    CHECK(differ([&](Told& b) { promise(b), promise(b), snapshot(b); },
                 [&](Told& b) { promise(b), snapshot(b), promise(b); }));
  }
  TEST_CASE("its hash covers how far each write brings its log") {
    CHECK(differ([](Told& b) { b.accept(3, entries("p")), b.accept(4, entries("q", "r")); },
                 [](Told& b) { b.accept(3, entries("p", "q")), b.accept(5, entries("r")); }));
  }
  TEST_CASE("its hash covers the proposals that wait until it has a log to lead with") {
    const auto lead_and_hear = [](const char* text) {
      return [text](Told& b) {
        b.server.handle_leader({3, 0, B});
        b.hear(C, Forward<Command>{{3, 0, B}, C, 1, 1, 0, entries(text), {}});
      };
    };
    CHECK(differ(lead_and_hear("p"), lead_and_hear("q")));
  }
  TEST_CASE("F5 is named when what waited for an older ballot is proposed anew") {
    Told b;
    b.hear(A, Prepare{kFirst, {}});
    b.write();
    REQUIRE(b.server.propose_normal(command("x")));
    b.write();  // sent with the first ballot's tag
    b.hear(A, Prepare{kSecond, {}});
    b.write();
    b.server.paxos().notes().take();
    b.hear(A, AcceptSync<Command>{kSecond, b.server.paxos().session(), 0, {}, {}, 0, false, {}, {}});
    b.write();
    b.hear(A, Decide{kSecond, 0, true});
    bool named = false;
    for (const Note& note : b.server.paxos().notes().take()) named |= note.rule == static_cast<uint8_t>(Rule::F5);
    CHECK(named);
    CHECK(b.server.proposer().unsettled() == 1);
  }
}

}  // namespace test_omnipaxos_state
