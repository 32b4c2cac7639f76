// PBFT against every lie that its messages allow, and against bytes from outside.
#include <algorithm>
#include <iterator>
#include <vector>

#include "base/rng.h"
#include "base/text.h"
#include "tests/effort.h"
#include "tests/protocols/pbft/pbft_bench.h"
#include "world/key_authority.h"

namespace paxoscope::pbft_test {
namespace {

/// Plays a run that contains every type of message, with proofs in those that can carry some.
void send_every_message(Bench& bench) {
  bench.act({"isolate D"});
  bench.submit(6);
  bench.act({"heal all", "fire D resend", "fire B election", "fire C election"});
  bench.run_for(100 * kMs);
  REQUIRE(bench.newest.size() == protocol().info().message_names.size());
}

std::vector<Signature> signatures_of(const Envelope& message) {
  std::vector<Signature> signatures;
  protocol().byzantine()->signatures_in(message, signatures);
  return signatures;
}

bool is_genuine(const Signature& signature) {
  return signature.verifies(signature.digest());
}

constexpr const char* kStandingLies[] = {"request",
                                         "request z=9",
                                         "next-view",
                                         "previous-view",
                                         "next-index",
                                         "previous-index",
                                         "far-index",
                                         "wrong-reply",
                                         "omit-certificate",
                                         "invent-certificate",
                                         "invent-certificate z=9",
                                         "corrupt-snapshot",
                                         "forge D",
                                         "forge D z=9"};

/// A cluster under load whose first `liars` servers lie at random, while servers restart and links fail.
class LyingCluster {
 public:
  LyingCluster(uint64_t seed, uint32_t servers, uint32_t liars, const SwitchSet& switches)
      : bench(draw_config(seed, servers), switches, seed), rng_(seed), servers_(servers), liars_(liars) {
    for (ServerId liar = 1; liar <= liars; ++liar) bench.act({"byzantine " + server_label(liar)});
  }

  void run_with_faults() {
    bench.act({"loss all 10%", "duplication all 10%"});
    for (int round = 0; round < 30; ++round) {
      add_lie();
      add_fault();
      bench.run_for(rng_.between(1, 100) * kMs);
    }
  }

  /// Ends all faults but the lies. Returns whether every client then gets another result.
  bool recovers() {
    bench.act({"heal all", "loss all 0%"});
    for (ServerId id = 1; id <= servers_; ++id) bench.try_act("restart " + server_label(id));
    const std::vector<World::Client> before = bench.world.clients();
    const auto has_progressed = [](const World::Client& then, const World::Client& now) {
      return now.completed > then.completed + 1;
    };
    for (int round = 0; round < 300; ++round) {
      bench.run_for(200 * kMs);
      if (std::equal(before.begin(), before.end(), bench.world.clients().begin(), has_progressed))
        return true;
    }
    return false;
  }

  Bench bench;

 private:
  static WorldConfig draw_config(uint64_t seed, uint32_t servers) {
    WorldConfig config = cluster_of(servers);
    config.latency = {1 * kMs, 20 * kMs};
    config.datagram = seed % 2 == 0;
    config.resend_us = 100 * kMs;
    if (seed % 3 == 0) config.disk.max_us = 10 * kMs;
    ClientConfig client;
    client.server = 1;
    client.timeout_us = 200 * kMs;
    config.clients.assign(2, client);
    return config;
  }

  std::string any_server(uint32_t count) {
    return server_label(1 + static_cast<ServerId>(rng_.below(count)));
  }

  void add_lie() {
    const auto names = protocol().info().message_names;
    const std::string type = names[rng_.below(names.size())];
    const std::string liar = any_server(liars_);
    const std::string receiver = type == "Reply"      ? "clients"
                                 : rng_.below(3) == 0 ? "all"
                                                      : any_server(servers_);
    const std::string route = concat(" every ", type, " ", liar, ">", receiver);
    if (receiver == liar) return;
    if (rng_.below(5) == 0)
      bench.try_act("withhold" + route);
    else
      bench.try_act(concat("lie", route, " ", kStandingLies[rng_.below(std::size(kStandingLies))]));
  }

  void add_fault() {
    const std::string server = any_server(servers_);
    const std::string faults[] = {
        "crash " + server,   "restart " + server, "restart " + server, "restart " + server,
        "isolate " + server, "heal all",          "heal all",          concat("fire ", server, " election")};
    bench.try_act(faults[rng_.below(std::size(faults))]);
  }

  Rng rng_;
  uint32_t servers_;
  uint32_t liars_;
};

}  // namespace

TEST_CASE("pbft: a server does not start without its own key") {
  Start start{.id = 1, .members = 0b1111};
  CHECK_FALSE(protocol().start(start, *protocol().empty()).has_value());
  const Signer other = KeyAuthority::key_of(2);
  start.signer = &other;
  CHECK_FALSE(protocol().start(start, *protocol().empty()).has_value());
}

TEST_CASE("pbft: bytes cannot create a signature") {
  Bench bench(cluster_of(4));
  send_every_message(bench);
  const Signer key = KeyAuthority::key_of(4);
  const auto fresh = protocol().start({.id = 4, .members = 0b1111, .signer = &key}, *protocol().empty());
  REQUIRE(fresh.has_value());
  const uint64_t empty_disk = hash_of((*fresh)->durable());
  for (const auto& [type, message] : bench.newest) {
    const std::vector<Signature> sent = signatures_of(message);
    CHECK(std::all_of(sent.begin(), sent.end(), is_genuine));
    const Result<Envelope> read = protocol().read_message(protocol().bytes(message));
    REQUIRE(read.has_value());
    const std::vector<Signature> copied = signatures_of(*read);
    CHECK(copied.size() == sent.size());
    CHECK(std::none_of(copied.begin(), copied.end(), is_genuine));
    (*fresh)->deliver(*read);
  }
  Output<Command> output;
  (*fresh)->take(output);
  CHECK(output.messages.empty());
  CHECK(hash_of((*fresh)->durable()) == empty_disk);
}

TEST_CASE("pbft: every listed lie changes its message, and creates no signature but the liar's") {
  Bench bench(cluster_of(4));
  send_every_message(bench);
  const ByzantineSupport& support = *protocol().byzantine();
  const Envelope requests[] = {bench.newest.at("Request")};
  for (const auto& sample : bench.newest) {
    const Envelope& message = sample.second;
    const Signer key = KeyAuthority::key_of(is_client(message.from) ? 1 : message.from);
    const LiarMeans means{key, 0b1111, support.bounds(0b1111, {}), requests};
    const std::vector<Signature> known = signatures_of(message);
    const std::vector<LieKind> listed = support.lies_for(message);
    CHECK(std::is_sorted(listed.begin(), listed.end()));
    for (int number = 0; number <= static_cast<int>(LieKind::forge); ++number) {
      INFO(sample.first, ", lie ", number);
      const Lie lie{static_cast<LieKind>(number), ShortText("z=9"), key.identity() % 4 + 1};
      const Result<Envelope> told = support.tell(message, lie, means);
      REQUIRE(told.has_value() == (std::count(listed.begin(), listed.end(), lie.kind) == 1));
      if (!told) continue;
      CHECK(protocol().bytes(*told) != protocol().bytes(message));
      if (lie.kind == LieKind::forge) CHECK(protocol().label(*told).slot.forged_name == lie.in_name_of);
      for (const Signature& signature : signatures_of(*told))
        if (is_genuine(signature) && signature.signer() != key.identity())
          CHECK(std::count(known.begin(), known.end(), signature) > 0);
    }
  }
}

TEST_CASE("pbft: it is safe and makes progress while f servers keep lying") {
  for (uint64_t seed = 1; seed <= effort(600, 60, 12); ++seed) {
    CAPTURE(seed);
    const uint32_t servers = seed % 5 == 0 ? 7 : seed % 5 == 1 ? 5 : 4;
    LyingCluster cluster(seed, servers, (servers - 1) / 3, {});
    cluster.run_with_faults();
    CHECK(cluster.recovers());
    CHECK(cluster.bench.violation() == "");
  }
}

TEST_CASE("pbft: with rules disabled and too many liars, a server's state stays bounded") {
  for (uint64_t seed = 1; seed <= effort(600, 60, 12); ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    SwitchSet switches;
    for (size_t position = 0; position < protocol().info().switches.size(); ++position)
      if (rng.chance_permille(300)) switches.turn_off(static_cast<uint8_t>(position));
    LyingCluster cluster(seed, 4, 3, switches);
    cluster.run_with_faults();
    for (const World::Host& host : cluster.bench.world.hosts()) {
      const DiskFacts disk = host.storage().facts();
      CHECK(disk.length <= disk.decided + 16);
      CHECK(host.storage().bytes().size() < 200'000);
    }
  }
}

}  // namespace paxoscope::pbft_test
