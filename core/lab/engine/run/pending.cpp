#include "engine/run/pending.h"

#include <numeric>

#include "base/sort_indexes.h"
#include "base/text.h"
#include "view/lookup.h"
#include "world/describe.h"
#include "world/describe_names.h"
#include "world/signing_clients.h"

namespace paxoscope {

namespace {

using Items = std::vector<PendingItem>;

void add_messages(const Observation& seen, Items& items) {
  for (const MessageView& message : seen.messages) {
    PendingItem item{.id = concat("message ", message.id),
                     .text = concat(message.name, message.value.empty() ? "" : " " + message.value, " from ",
                                    server_name(seen, message.from), " to ", server_name(seen, message.to)),
                     .action = {.kind = ActionKind::deliver, .message_id = message.id},
                     .due_us = message.deliver_us};
    if (message.tray == TrayState::waiting || message.tray == TrayState::withheld) {
      item.action.kind = ActionKind::send_held;
      item.due_us = -1;
      item.reason = message.tray == TrayState::waiting ? "it waits in the tray" : server_name(seen, message.from) + " has withheld it";
    } else if (const ServerView* server = server_of(seen, message.to); server != nullptr && server->status != ServerStatus::up) {
      item.possible = server->status != ServerStatus::paused;
      item.reason = concat(server_name(seen, server->id), item.possible ? " is down, so the message will be lost" : " is paused, so this has to wait");
    }
    items.push_back(std::move(item));
  }
}

void add_timers(const Observation& seen, Items& items) {
  for (const ServerView& server : seen.servers)
    for (const TimerView& timer : server.timers)
      items.push_back({.id = concat("timer ", server_label(server.id), " ", timer.id),
                       .text = concat(server_name(seen, server.id), "'s ", timer.id, " timer"),
                       .action = {.kind = ActionKind::fire, .a = server.id, .text = timer.id},
                       .due_us = seen.time_us + timer.remaining_us});
}

/// What no person decides: it comes by itself.
PendingItem by_itself(std::string id, std::string text, TimeUs due_us, std::string reason) {
  return {.id = std::move(id), .text = std::move(text), .action = {}, .due_us = due_us, .possible = false, .reason = std::move(reason)};
}

void add_disks(const World& world, Items& items) {
  for (const auto& host : world.hosts()) {
    if (host.disk.queue().empty()) continue;
    const std::string name = server_label(host.id), shown = server_name(world.config().names, host.id);
    const bool full = host.disk.next() == nullptr, stands = host.status != ServerStatus::up;
    items.push_back(by_itself("disk " + name, concat(shown, "'s disk write completes"), host.disk.queue()[0].due_us,
                              full     ? "the disk is full"
                              : stands ? shown + " is paused, so this has to wait"
                                       : "happens automatically"));
  }
}

void add_clients(const World& world, Items& items) {
  for (size_t i = 0; i < world.clients().size(); ++i) {
    const auto& client = world.clients()[i];
    const std::string name = concat("k", i + 1);
    if (!client.open.empty() && world.traits().signs_messages) {
      const auto address = client_address(static_cast<uint32_t>(i + 1));
      items.push_back({.id = "client " + name,
                       .text = concat(name, "'s request times out"),
                       .action = {.kind = ActionKind::fire, .a = address, .text = SigningClients::kTimer},
                       .due_us = client.open[0].due_us,
                       .reason = "unless enough matching replies arrive first"});
    } else if (!client.open.empty()) {
      const auto& waiting = client.open[0];
      items.push_back(by_itself("client " + name, concat(name, "'s request to ", server_name(world.config().names, waiting.at), " times out"),
                                waiting.due_us, "unless a response arrives first"));
    } else if (client.next_us >= 0) {
      items.push_back(by_itself("client " + name, concat(name, " sends a request to ", server_name(world.config().names, client.at)), client.next_us,
                                "happens automatically"));
    }
  }
}

/// Servers that stand still and links that carry nothing, as of now.
void add_hindrances(const Observation& seen, Items& items) {
  for (const ServerView& server : seen.servers) {
    if (server.status == ServerStatus::up) continue;
    const std::string name = server_label(server.id);
    const bool paused = server.status == ServerStatus::paused;
    items.push_back(by_itself("server " + name, server_name(seen, server.id) + "'s timers", -1, paused ? "the server is paused" : "the server is down"));
  }
  for (const LinkView& link : seen.links)
    if (!link.up)
      items.push_back(by_itself(concat("link ", server_label(link.from), server_label(link.to)),
                                concat("Messages from ", server_name(seen, link.from), " to ", server_name(seen, link.to)), -1,
                                "the link is cut"));
}

}  // namespace

std::vector<PendingItem> pending_items(const World& world) {
  Items items;
  const Observation seen = describe_with_names(world, LogWindow{1, 0}, world.config().names);
  add_messages(seen, items);
  add_timers(seen, items);
  add_disks(world, items);
  add_clients(world, items);
  std::vector<uint32_t> order(items.size());
  std::iota(order.begin(), order.end(), 0u);
  sort_indexes(order, [&](uint32_t a, uint32_t b) {
    return items[a].due_us != items[b].due_us ? items[a].due_us < items[b].due_us : a < b;
  });
  Items sorted;
  for (uint32_t i : order) sorted.push_back(std::move(items[i]));
  add_hindrances(seen, sorted);
  return sorted;
}

}  // namespace paxoscope
