#include "world/describe_byzantine.h"

#include <algorithm>
#include <utility>

#include "replica/byzantine_support.h"
#include "world/describe.h"
#include "world/describe_names.h"
#include "world/signing_clients.h"
#include "world/traitors.h"

namespace paxoscope {

namespace {

TrayEntry describe_tray_entry(const Protocol<Command>& protocol, const TrayMessage& held) {
  const MessageLabel label = protocol.label(held.message);
  TrayEntry entry{held.info.id, held.info.from, held.info.to, label.type, label.name,
                  label.epoch,  label.slot,     held.state,   held.told};
  if (const ByzantineSupport* support = protocol.byzantine()) entry.lies = support->lies_for(held.message);
  entry.held_event = held.info.sent_event;
  entry.sent_event = held.sent_event;
  return entry;
}

void describe_traitors(const World& world, const Traitors& traitors, Observation& seen) {
  ByzantineView& view = seen.byzantine;
  view.played = traitors.played();
  view.standing_lies.assign(traitors.standing_lies().begin(), traitors.standing_lies().end());
  for (const TrayMessage& held : traitors.tray()) {
    view.tray.push_back(describe_tray_entry(world.protocol(), held));
    if (!held.is_held()) continue;
    MessageView message = describe_with_names(world.protocol(), held.info, held.message, seen.names);
    message.tray = held.state;
    message.deliver_us = world.now_us();
    const auto later = std::find_if(seen.messages.begin(), seen.messages.end(),
                                    [&](const MessageView& other) { return other.id > message.id; });
    seen.messages.insert(later, std::move(message));
  }
}

void describe_signing_clients(const World& world, const SigningClients& clients, Observation& seen) {
  ByzantineView& view = seen.byzantine;
  const ByzantineSupport& support = *world.protocol().byzantine();
  view.is_signed = true;
  view.phases.assign(support.phases().begin(), support.phases().end());
  view.normal_phases = support.normal_phases();
  for (const Command& command : clients.recent_commands())
    view.requests.push_back({command.identity(), command.client, std::string(command.label())});
  for (size_t position = 0; position < seen.clients.size(); ++position) {
    ClientView& client = seen.clients[position];
    clients.machine(position).describe(client.progress);
    if (!world.clients()[position].on_demand) continue;
    client.every_us = 0;
    client.mix.clear();
    client.weights = {};
  }
}

}  // namespace

void describe_byzantine(const World& world, Observation& seen) {
  seen.byzantine.marked = world.marked();
  seen.byzantine.tolerated = world.fault_bounds().tolerated;
  if (const Traitors* traitors = world.traitors()) describe_traitors(world, *traitors, seen);
  if (const SigningClients* clients = world.signing_clients())
    describe_signing_clients(world, *clients, seen);
}

}  // namespace paxoscope
