// What servers say and what they keep goes through bytes and comes back the same; and bytes from anybody are no danger.
#include <doctest/doctest.h>

#include <algorithm>
#include <bit>
#include <string>

#include "base/rng.h"
#include "omnipaxos/adapter/omnipaxos_replica.h"
#include "protocols.h"
#include "raft/adapter/raft_replica.h"
#include "swarm/swarm.h"
#include "tests/effort.h"
#include "world/world.h"

namespace test_codec {

using namespace paxoscope;

namespace {

uint64_t content_hash(const Protocol<Command>& protocol, const Envelope& message) {
  Hasher hasher;
  protocol.add_to(message, hasher);
  return hasher.value();
}
uint64_t content_hash(const Durable<Command>& disk) {
  Hasher hasher;
  disk.add_to(hasher);
  return hasher.value();
}

/// Whether `copy` equals `original` but for cleared flags. A signature that is read from bytes is no longer genuine.
bool only_flags_cleared(const std::string& original, const std::string& copy) {
  return std::equal(original.begin(), original.end(), copy.begin(), copy.end(),
                    [](char before, char after) { return before == after || (before == 1 && after == 0); });
}

/// Sends every message through bytes.
struct Copyist final : Recorder {
  explicit Copyist(const Protocol<Command>& of) : protocol(of) {}
  void sent(const FlightInfo&, const Envelope& message) override {
    const std::string bytes = protocol.bytes(message);
    const Result<Envelope> again = protocol.read_message(bytes);
    REQUIRE(again.has_value());
    CHECK(again->from == message.from);
    CHECK(again->to == message.to);
    CHECK(again->kind == message.kind);
    if (protocol.info().traits.signs_messages)
      CHECK(only_flags_cleared(bytes, protocol.bytes(*again)));
    else
      CHECK(content_hash(protocol, *again) == content_hash(protocol, message));
    kinds |= uint64_t{1} << message.kind;
    if (bytes.size() > longest.size()) longest = bytes;
  }
  const Protocol<Command>& protocol;
  uint64_t kinds = 0;
  std::string longest;
  size_t spared = 0;  ///< bytes of disks that had not changed
};

template <class M>
bool can_read(const char* protocol, const M& message) {
  ByteWriter out;
  out.value(message);
  return find_protocol(protocol)->read_message(out.bytes()).has_value();
}

/// A world of the swarm, with its faults left out but for a few crashes and snapshots.
void play(const Protocol<Command>& protocol, Copyist& copyist, uint64_t seed, const char* profile) {
  const SwarmCase drawn = *draw_case(seed, profile, draw_options(protocol.info().traits));
  World world(protocol, drawn.world, {}, drawn.world_seed);
  Rng rng(seed);
  const bool is_signed = protocol.info().traits.signs_messages;
  std::vector<std::unique_ptr<Durable<Command>>> earlier;
  for (const auto& host : world.hosts()) earlier.push_back(host.storage().copy());
  INFO(std::string(protocol.info().id), ", seed ", seed, ", ", std::string(profile));
  for (int moment = 0; moment < 30; ++moment) {
    for (int event = 0; event < 60; ++event) world.step(&copyist);
    const std::string name = server_label(world.hosts()[rng.below(world.hosts().size())].id);
    for (const char* text : {"snapshot ", "crash ", "restart ", "isolate "})
      if (rng.chance_permille(300)) (void)world.perform(*parse_action(text + name), EventKind::action, &copyist);
    if (rng.chance_permille(300)) (void)world.perform(*parse_action("heal all"), EventKind::action, &copyist);
    if (rng.chance_permille(200)) (void)world.perform(*parse_action("reconfigure A,B,C"), EventKind::action, &copyist);
    for (const auto& host : world.hosts()) {
      const auto again = protocol.read(host.storage().bytes());
      REQUIRE(again.has_value());
      if (is_signed)
        REQUIRE(only_flags_cleared(host.storage().bytes(), (*again)->bytes()));
      else
        REQUIRE(content_hash(**again) == content_hash(host.storage()));
      CHECK((*again)->facts().length == host.storage().facts().length);
    }
    // Now and then a disk hears only what has changed since.
    for (size_t i = 0; i < earlier.size(); ++i) {
      if (rng.chance_permille(500)) continue;
      const Durable<Command>& now = world.hosts()[i].storage();
      const std::string changes = now.changes(*earlier[i]);
      const auto made = protocol.read(earlier[i]->bytes());
      REQUIRE((*made)->apply(changes).has_value());
      REQUIRE((*made)->bytes() == (is_signed ? (*protocol.read(now.bytes()))->bytes() : now.bytes()));
      CHECK_FALSE((*made)->apply(changes + "x").has_value());
      copyist.spared += now.bytes().size() - std::min(changes.size(), now.bytes().size());
      earlier[i] = now.copy();
    }
  }
}

}  // namespace

TEST_SUITE("codec") {
  TEST_CASE("messages and disks of every protocol are the same after they were bytes") {
    for (const Protocol<Command>* protocol : protocols()) {
      Copyist copyist(*protocol);
      for (uint64_t seed = 1; seed <= effort(200, 30, 8); ++seed)
        for (const char* profile : {"default", "reconfigurations", "compaction"}) play(*protocol, copyist, seed, profile);
      INFO(protocol->info().id);
      if (protocol->info().traits.has_log && !protocol->info().traits.decides_one_value) CHECK(copyist.spared > 10'000);
      CHECK(std::popcount(copyist.kinds) * 3 >= protocol->info().message_kinds * 2);
    }
  }
  TEST_CASE("bytes that were cut or changed are refused, or read as something else") {
    for (const Protocol<Command>* protocol : protocols()) {
      Copyist copyist(*protocol);
      for (uint64_t seed = 1; seed <= 3; ++seed) play(*protocol, copyist, seed, "compaction");
      const std::string& bytes = copyist.longest;
      for (size_t length = 0; length < bytes.size(); ++length)
        CHECK_FALSE(protocol->read_message(std::string_view(bytes).substr(0, length)).has_value());
      CHECK_FALSE(protocol->read_message(bytes + "x").has_value());
      Rng rng(1);
      uint64_t refused = 0;
      for (int i = 0; i < 2000; ++i) {
        std::string other = bytes;
        for (int64_t changes = rng.between(1, 4); changes > 0; --changes)
          other[rng.below(other.size())] = static_cast<char>(rng.below(256));
        const Result<Envelope> read = protocol->read_message(other);
        if (read) (void)content_hash(*protocol, *read);
        refused += read ? 0 : 1;
      }
      CHECK(refused > 100);
    }
  }
  TEST_CASE("a message that names a server that cannot be is refused") {
    for (const ServerId id : {kMaxServerId, kMaxServerId + 1, UINT32_MAX}) {
      CAPTURE(id);
      const bool can_be = id == kMaxServerId;
      const Origin origin{id, 1, 1};
      const auto members = std::make_shared<raft::Membership>(raft::Membership{.voters = {1, id}});
      raft::AppendEntries<Command> entries;
      entries.origins.head = {1, origin};
      raft::AppendEntries<Command> change;
      change.mark.membership = members;
      for (const RaftMessage& message : {RaftMessage{id, 1, 1, raft::Heartbeat()}, RaftMessage{1, id, 1, raft::Heartbeat()},
                                         RaftMessage{1, 2, 1, raft::Forward<Command>{{}, origin, 0}}, RaftMessage{1, 2, 1, entries},
                                         RaftMessage{1, 2, 1, change}, RaftMessage{1, 2, 1, raft::InstallSnapshot<Command>{1, 1, members, 0, 0, 1, {}}}})
        CHECK(can_read("raft", message) == can_be);

      using Message = omnipaxos::Message<Command>;
      const Ballot ballot{1, 0, id};
      omnipaxos::Forward<Command> forward;
      forward.proposer = id;
      omnipaxos::Report report;
      report.runs.head.start.proposer = id;
      for (const Message& message : {Message{id, 1, 1, omnipaxos::Compact()}, Message{1, id, 1, omnipaxos::Compact()},
                                     Message{1, 2, 1, omnipaxos::Decide{ballot}}, Message{1, 2, 1, forward},
                                     Message{1, 2, 1, omnipaxos::Relay<Command>{forward}}, Message{1, 2, 1, report}})
        CHECK(can_read("omnipaxos", message) == can_be);
    }
  }
  TEST_CASE("a message with more members than can be is refused") {
    for (const ServerSet members : {server_bit(kMaxServers + 1) - 1, server_bit(kMaxServers + 2) - 1}) {
      const bool can_be = count_of(members) == kMaxServers;
      omnipaxos::Forward<Command> forward;
      forward.stop = std::make_shared<StopSign>(StopSign{.members = members, .named = {}, .metadata = {}});
      CHECK(can_read("omnipaxos", omnipaxos::Message<Command>{1, 2, 1, forward}) == can_be);
      CHECK(can_read("omnipaxos", omnipaxos::Message<Command>{1, 2, 1, omnipaxos::NewConfiguration{.members = members, .named = {}, .sealed = {}}}) == can_be);
    }
  }
}

}  // namespace test_codec
