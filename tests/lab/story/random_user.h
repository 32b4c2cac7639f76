// The clusters and the actions of a user who experiments at random.
#pragma once

#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "analysis/facts/simulated_facts.h"
#include "base/rng.h"
#include "base/text.h"
#include "engine/run/run.h"
#include "protocols.h"
#include "view/named_text.h"

namespace paxoscope::story_test {

inline constexpr const char* kVariants[] = {
    "omnipaxos",  "omnipaxos-calm",   "raft", "raft-prevote", "raft-checkquorum", "raft-both",
    "multipaxos", "multipaxos-quiet", "vr",   "vr-diskless"};

/// Returns the first and the last seed: 1 and `count`, unless PAXOSCOPE_SEEDS gives a range such as 101-200.
inline std::pair<uint64_t, uint64_t> seed_range(uint64_t count) {
  const char* range = std::getenv("PAXOSCOPE_SEEDS");
  if (range == nullptr) return {1, count};
  char* end = nullptr;
  const uint64_t first = std::strtoull(range, &end, 10);
  return {first, *end == '-' ? std::strtoull(end + 1, nullptr, 10) : first};
}

/// The scenario is short, so that most stories continue beyond its end.
inline std::string random_scenario(const char* protocol, Rng& rng, const char* client_settings = "") {
  const auto servers = 3 + rng.below(7);
  const bool is_flexible = rng.below(8) == 0 && find_protocol(protocol)->info().traits.flexible_quorums;
  return concat(
      "title = \"t\"\nprotocols = [\"", protocol, "\"]\nduration = \"3s\"\n[cluster]\nservers = ", servers,
      is_flexible ? "\nwrite_quorum = 2" : "",
      "\nfirst_leader = \"A\"\nelection_timeout = \"400ms\"\n[network]\nlatency = ",
      rng.below(2) == 0 ? "\"10ms\"" : "[\"2ms\", \"20ms\"]",
      rng.below(5) == 0 ? "\n[disk]\nlatency = \"3ms\"" : "",
      "\n[options]\nresubmit = ", rng.below(4) == 0 ? "true" : "false",
      "\ntextbook = ", rng.below(3) != 0 ? "true" : "false",
      rng.below(6) == 0 ? concat("\n[[client]]\nserver = \"B\"\nthink = \"200ms\"", client_settings) : "",
      "\n[[step]]\nat = \"500ms\"\ndo = \"propose A x=0\"\n");
}

/// Returns what the user does with one of the lab's buttons. It may be impossible.
inline std::vector<std::string> random_actions(const Run& run, Rng& rng, int number) {
  const World& world = run.world();
  const auto count = static_cast<uint32_t>(world.hosts().size());
  const auto any_server = [&] { return static_cast<ServerId>(1 + rng.below(count)); };
  ServerId target = any_server(), stopped = target;
  ServerSet members = 0;
  for (const World::Host& host : world.hosts()) {
    if (host.status != ServerStatus::up) stopped = host.id;
    if (host.status != ServerStatus::up || !host.facts.leads) continue;
    members = SimulatedFacts(world).newest_configuration(host.id).members;
    if (rng.below(2) == 0) target = host.id;
  }
  const std::string name = server_label(target), spare = server_label(count + 1);
  const auto change_to = [](ServerSet next) { return "reconfigure " + name_list({}, next, ","); };
  const ServerSet all = (server_bit(count) << 1) - server_bit(1),
                  side = (rng.next() | server_bit(target)) & all;
  const std::string other = server_label((target + rng.below(count - 1)) % count + 1);
  const auto one_of = [&](std::initializer_list<std::string> actions) {
    return actions.begin()[rng.below(actions.size())];
  };
  switch (rng.below(21)) {
    case 0:
    case 1:
      return {"crash " + name};
    case 2:
      return {"restart " + server_label(stopped)};
    case 3:
      return {"isolate " + name};
    case 4:
      if (side == all) return {};
      return {concat("partition ", name_list({}, side, ","), "|", name_list({}, all & ~side, ","))};
    case 5:
      return {concat("cut ", name, "-", server_label(target % count + 1))};
    case 6:
      return {"heal all"};
    case 7:
      return {(world.host(stopped)->status == ServerStatus::paused ? "resume " + server_label(stopped)
                                                                   : "pause " + name)};
    case 8:
      if (members == 0 || count == kMaxServers) return {};
      return {"spare " + spare,
              change_to((members & ~(rng.below(2) == 0 ? server_bit(target) : 0)) | server_bit(count + 1))};
    case 9:
      if (count_of(members) < 3) return {};
      return {change_to(members & ~server_bit(target))};
    case 10:
      if (const std::vector<MessageView> messages = run.observe({}).messages; !messages.empty())
        return {concat("drop ", messages[rng.below(messages.size())].id)};
      return {};
    case 11:
      return {concat("propose ", name, one_of({" get x", " get x", " get y", " cas x 0 1"}))};
    case 12:
      return {concat("cut ", name, ">", other)};
    case 13: {
      std::string links;
      for (const ServerId id : servers_in(side & ~server_bit(target)))
        append_item(links, ",", server_label(id), ">", name);
      if (links.empty()) return {};
      return {"cut " + links};
    }
    case 14:
      return {one_of({"loss all 10%", concat("loss ", name, "-", other, " 40%"),
                      concat("flap ", name, "-", other, " 700ms")})};
    case 15:
      return {concat("disk ", name, one_of({" full", " full", " slow 150ms", " ok"}))};
    case 16:
      return {"snapshot " + name};
    case 17:
      return {concat("client add ", name, " closed 300ms put 1, get 1")};
    default:
      return {concat("propose ", name, " u=", number)};
  }
}

}  // namespace paxoscope::story_test
