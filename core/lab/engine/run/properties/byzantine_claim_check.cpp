#include "engine/run/properties/byzantine_claim_check.h"

#include <algorithm>

#include "engine/file/byzantine_claim.h"
#include "replica/byzantine_support.h"
#include "world/describe.h"

namespace paxoscope {

bool holds_certificate(const StateClaim& claim, const World& world, const World::Host& host) {
  const ByzantineSupport* support = world.protocol().byzantine();
  if (support == nullptr) return false;
  std::vector<HeldCertificate> held;
  support->certificates(host.storage(), held);
  return std::any_of(held.begin(), held.end(), [&](const HeldCertificate& certificate) {
    const Command& request = certificate.request;
    return request.client == 0 ? claim.text == "null" || claim.text == "no-op"
                               : request.label() == claim.text;
  });
}

bool counts_votes(const StateClaim& claim, const ServerView& server) {
  const CertificateView* newest = nullptr;
  for (const CertificateView& certificate : server.certificates) {
    if (kCertificateNames[static_cast<size_t>(certificate.kind)] != claim.text) continue;
    if (claim.index != 0 && certificate.index != claim.index) continue;
    if (newest == nullptr || std::pair(certificate.index, certificate.epoch.number) >=
                                 std::pair(newest->index, newest->epoch.number))
      newest = &certificate;
  }
  return (newest == nullptr ? 0 : newest->counted) == claim.number;
}

bool holds_at_client(const StateClaim& claim, const World& world) {
  const Observation seen = describe(world, LogWindow{1, 0});
  const size_t number = client_number(claim.from);
  const ClientProgress progress =
      number <= seen.clients.size() ? seen.clients[number - 1].progress : ClientProgress{};
  if (claim.kind == StateKind::result) {
    if (claim.result == kNoneClaimed) return !progress.accepted;
    return progress.accepted && (claim.result == kAnyResult || claim.result == progress.result);
  }
  ServerSet replied = 0;
  for (const ClientProgress::Reply& reply : progress.replies) replied |= server_bit(reply.server);
  return replied == claim.servers;
}

bool waits_in_tray(const StateClaim& claim, const World& world) {
  const std::vector<TrayEntry> tray = describe(world, LogWindow{1, 0}).byzantine.tray;
  const bool found = std::any_of(tray.begin(), tray.end(), [&](const TrayEntry& entry) {
    if (entry.state != TrayState::waiting) return false;
    if (claim.text.empty()) return true;
    return type_of(entry) == claim.text &&
           (claim.from == 0 || (claim.from == entry.from && claim.to == entry.to));
  });
  return claim.text.empty() ? !found : found;
}

}  // namespace paxoscope
