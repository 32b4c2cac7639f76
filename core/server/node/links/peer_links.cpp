#include "node/links/peer_links.h"

#include <algorithm>

namespace paxoscope::native {

bool PeerLinks::accept(const std::shared_ptr<IncomingLink>& link, size_t limit) {
  // Connections that have not identified themselves must not lock the servers out.
  if (const auto silent = incoming_from(0); silent && incoming_.size() >= limit) silent->close();
  if (incoming_.size() >= limit) return false;
  link->links_ = this;
  incoming_.push_back(link);
  return true;
}

void PeerLinks::forget(const IncomingLink& link) {
  std::erase_if(incoming_, [&](const auto& other) { return other.get() == &link; });
}

void PeerLinks::connect(const Hello& own, const std::vector<ServerAddress>& servers) {
  std::erase_if(outgoing_, [&](const auto& link) {
    if (std::ranges::find(servers, link->to()) != servers.end()) return false;
    link->close();
    return true;
  });
  for (const ServerAddress& server : servers) {
    const auto leads_there = [&](const auto& link) { return link->to() == server; };
    if (server.id == own.id || std::ranges::any_of(outgoing_, leads_there)) continue;
    outgoing_.push_back(make_link_(context_, own, server));
    outgoing_.back()->open();
  }
}

void PeerLinks::send(ServerId to, std::string_view message) {
  if (OutgoingLink* link = outgoing_to(to)) link->send(message);
}

void PeerLinks::flush() {
  for (const auto& link : outgoing_) link->flush();
}

void PeerLinks::send_apart(ServerId to, RecordKind kind, std::string_view payload) {
  if (OutgoingLink* link = outgoing_to(to)) link->send_apart(kind, payload);
}

void PeerLinks::hang_up(ServerId from) {
  while (const auto link = incoming_from(from)) link->close();
}

void PeerLinks::turn_away(ServerId from, std::string_view reason) {
  const auto link = incoming_from(from);
  if (link) link->answered_ ? link->close() : link->answer(link->seed_, RecordKind::refusal, reason);
}

ServerSet PeerLinks::replace_silent() {
  ServerSet replaced = 0;
  for (const auto& link : outgoing_)
    if (link->replace_if_silent()) replaced |= server_bit(link->to().id);
  return replaced;
}

void PeerLinks::close() {
  for (const auto& link : std::exchange(outgoing_, {})) link->close();
  for (const auto& link : std::exchange(incoming_, {})) link->close();
}

bool PeerLinks::connected(ServerId to) const {
  const OutgoingLink* link = outgoing_to(to);
  return link != nullptr && link->connected();
}

bool PeerLinks::accepted(ServerId to) const {
  const OutgoingLink* link = outgoing_to(to);
  return link != nullptr && link->accepted();
}

std::string PeerLinks::problem(ServerId to) const {
  const OutgoingLink* link = outgoing_to(to);
  return link != nullptr ? link->problem() : std::string();
}

PeerTraffic PeerLinks::traffic(ServerId to) const {
  const OutgoingLink* link = outgoing_to(to);
  return link != nullptr ? link->traffic() : PeerTraffic();
}

OutgoingLink* PeerLinks::outgoing_to(ServerId server) const {
  for (const auto& link : outgoing_)
    if (link->to().id == server) return link.get();
  return nullptr;
}

std::shared_ptr<IncomingLink> PeerLinks::incoming_from(ServerId server) const {
  for (const auto& link : incoming_)
    if (link->from() == server) return link;
  return nullptr;
}

}  // namespace paxoscope::native
