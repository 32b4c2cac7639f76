// What to try next in a protocol that has no leader.
#include "analysis/facts/stored_values.h"
#include "analysis/story/suggestions.h"
#include "base/text.h"
#include "replica/subjects.h"
#include "world/world.h"

namespace paxoscope {
namespace {

Action proposal_at(ServerId id, const std::string& command) {
  return {.kind = ActionKind::propose, .a = id, .text = command};
}

std::vector<Suggestion> ballot_experiments(const Phrases& phrases, const World& world, ServerSet running,
                                           const std::string& write) {
  ServerSet idle = 0, unaware = 0;
  std::optional<Command> accepted;
  for (const ServerId id : servers_in(running)) {
    const BallotFacts server = ballot_facts_of(world, id);
    if (server.accepted) accepted = server.value;
    if (!contains(server.roles.proposers, id) || server.phase != BallotPhase::idle) continue;
    idle |= server_bit(id);
    if (!server.learned) unaware |= server_bit(id);
  }
  if (idle == 0) return {};
  // A proposer that has learned the value starts no ballot.
  const ServerId first = first_of(unaware != 0 ? unaware : idle),
                 second = first_of(unaware & ~server_bit(first));
  std::vector<Suggestion> found = {{concat("Propose ", write, " at ", phrases.name(first)),
                                    accepted ? "What is its client told?" : "Is it chosen?",
                                    {proposal_at(first, write)}}};
  if (!accepted && second != 0)
    found.push_back({concat("Propose at ", phrases.name(first), " and ", phrases.name(second), " at once"),
                     "Whose value is chosen?",
                     {proposal_at(first, write), proposal_at(second, write + "0")}});
  return found;
}

std::vector<Suggestion> register_experiments(const Phrases& phrases, const World& world, ServerSet running,
                                             const std::string& write) {
  // The server with the oldest copy makes for the better reader.
  ServerId reader = first_of(running);
  for (const ServerId id : servers_in(running))
    if (world.host(id)->facts.promised.number <= world.host(reader)->facts.promised.number) reader = id;
  std::vector<HeldValue> held;
  for (const World::Host& host : world.hosts())
    if (held.empty()) host.storage().registers(held);
  const ServerId writer = first_of(running);
  std::vector<Suggestion> found;
  std::string command = write;
  if (!held.empty()) {
    const std::string_view key = held.front().key.view();
    command = concat(key, "=", parse_operation(write).value);
    found.push_back({concat("Read ", key, " at ", phrases.name(reader)),
                     "Which value does it return?",
                     {proposal_at(reader, concat("get ", key))}});
  }
  found.push_back({concat("Write ", command, " at ", phrases.name(writer)),
                   "Which timestamp does it get?",
                   {proposal_at(writer, command)}});
  return found;
}

}  // namespace

std::vector<Suggestion> leaderless_experiments(const Phrases& phrases, const World& world, ServerSet running,
                                               const std::string& write) {
  if (running == 0) return {};
  return world.protocol().info().subjects->storyline == Storyline::one_value
             ? ballot_experiments(phrases, world, running, write)
             : register_experiments(phrases, world, running, write);
}

}  // namespace paxoscope
