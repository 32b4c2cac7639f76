#include "analysis/facts/stored_values.h"

#include <algorithm>

#include "replica/subjects.h"
#include "world/world.h"

namespace paxoscope {

BallotFacts ballot_facts_of(const World& world, ServerId id) {
  const World::Host& host = *world.host(id);
  BallotFacts facts =
      world.protocol().info().subjects->ballot_facts(host.storage(), host.server ? &*host.server : nullptr);
  // A wiped disk has no roles.
  ServerSet members = 0;
  for (const World::Host& member : world.hosts()) members |= server_bit(identity_of(member.id));
  const Roles& roles = world.config().roles;
  facts.roles = {roles.proposers & members, roles.acceptors & members, roles.learners & members};
  return facts;
}

ServerSet holders_of_round(const World& world, std::string_view key, const RoundView& round, bool on_disk) {
  ServerSet holders = 0;
  std::vector<HeldValue> values;
  for (const World::Host& host : world.hosts()) {
    (on_disk ? world.disk_of(host) : host.storage()).registers(values);
    for (const HeldValue& held : values)
      if (!is_twin(host.id) && held.key.view() == key && stamp_epoch(held.stamp) == round.stamp &&
          held.value.view() == round.value)
        holders |= server_bit(host.id);
  }
  return holders;
}

bool expects_no_reply(const RunReplay& replay, ServerId id) {
  const World& world = *replay.facts().world();
  for (const MessageFacts& message : replay.in_flight())
    if (const World::Host* receiver = world.host(message.to);
        (message.from == id || message.to == id) && receiver->status == ServerStatus::up)
      return false;
  return std::none_of(world.hosts().begin(), world.hosts().end(), [](const World::Host& host) {
    return host.status == ServerStatus::up && host.disk.next() != nullptr &&
           host.disk.state() != DiskState::full;
  });
}

}  // namespace paxoscope
