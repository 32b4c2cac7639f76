// What the context menus offer for a server, a link, a message or the whole world.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

enum class Page : uint8_t { main, delay, propose, isolate, members, snapshot, disk, network, sides, clients, client_kind, proposers, pause, clock, one_way, play_as, byzantine, flap,
                            shapes, bridge, star, chain, send_only };

/// The menu of the shapes that Partition offers.
inline constexpr Item kShapesMenu{Item::Kind::server, 0, 0, 5};

/// A configuration while a person puts it together.
struct MenuDraft {
  ServerSet members = 0;
  ServerId lead = 0;  ///< who leads it first; 0: an election
  ServerId proposer = 0;  ///< On the page of proposers: the server for which a command can be typed.
  TimeUs flap_us = 0;     ///< The length of the outages of a link that is made to flap.
};

/// A row and what choosing it does: an action, another page, or a change of the configuration put together.
struct Choice {
  MenuEntry entry;
  Action action = {};
  Page next = Page::main;
  ServerId toggles = 0;     ///< takes this server into the configuration, or out of it
  ServerId eyes = 0;        ///< shows what this server can know
  bool moves_lead = false;  ///< the next member leads first
  bool stays_open = false;  ///< The menu stays open after `action`.
  ServerId about = 0;       ///< Not 0: `next` is a page of this server's menu.
};

using Choices = std::vector<Choice>;

/// The menu's title and rows; no rows: the item is gone.
Choices choices_of(const Observation& observation, const Item& item, Page page, const MenuDraft& draft,
                   std::string& title);
/// Returns whether the protocol neither changes its members nor takes snapshots on request.
bool manages_only_clients(const Observation& observation);
/// The member after `lead`; 0 after the last.
ServerId next_lead(ServerSet members, ServerId lead);

}  // namespace paxoscope::ui
