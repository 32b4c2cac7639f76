#include "node/host/peers/address_book.h"

#include <algorithm>
#include <utility>

#include "replica/codec.h"

namespace paxoscope::native {

namespace {

/// Version 0 marks a server that has never moved.
raft::Contact own_contact(const ServerAddress& own, bool moved, const std::vector<raft::Contact>& stored) {
  const auto found = std::ranges::find(stored, own.id, &raft::Contact::server);
  return {own.id, (found != stored.end() ? found->version : 0) + (moved ? 1 : 0), text_of(own)};
}

}  // namespace

AddressBook::AddressBook(const ServerAddress& own, bool moved, const std::vector<raft::Contact>& stored)
    : gossip_(own_contact(own, moved, stored), {}, 1, 0) {
  gossip_.handle({{}, {}, {stored}});
}

std::vector<raft::Contact> AddressBook::contacts() const {
  std::vector<raft::Contact> moved = gossip_.contacts();
  std::erase_if(moved, [](const raft::Contact& contact) { return contact.version == 0; });
  return moved;
}

std::string AddressBook::gossip() const {
  const std::vector<raft::Contact> moved = contacts();
  ByteWriter message;
  if (!moved.empty()) message.value(moved);
  return message.take();
}

bool AddressBook::receive(std::string_view message) {
  raft::GossipMessage received;
  Reader in(message);
  in.value(received.rumours.contacts);
  if (!in.done()) return false;
  const std::vector<raft::Contact> before = contacts();
  gossip_.handle(received);
  return contacts() != before;
}

std::optional<ServerAddress> AddressBook::reroute(const ServerAddress& current, bool reachable,
                                                  int64_t now_ms) {
  const auto [entry, added] = routes_.try_emplace(current.id);
  Route& route = entry->second;
  if (reachable || added) route = {now_ms + kGraceMs, std::nullopt};
  const std::string* text = gossip_.address_of(current.id);
  if (text == nullptr || now_ms < route.keep_until_ms) return std::nullopt;
  Result<ServerAddress> announced = parse_address(*text);
  if (!announced) return std::nullopt;
  announced->id = current.id;
  if (*announced == current && !route.fallback) return std::nullopt;
  route.keep_until_ms = now_ms + kTrialMs;
  if (*announced == current) return std::exchange(route.fallback, std::nullopt);
  route.fallback = current;
  return *announced;
}

}  // namespace paxoscope::native
