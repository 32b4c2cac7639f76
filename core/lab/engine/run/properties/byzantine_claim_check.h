// Decides the claims about certificates, clients' replies and a traitor's tray (file/byzantine_claim.h).
#pragma once

#include "engine/file/state_claim.h"
#include "world/world.h"

namespace paxoscope {

/// Returns whether the server holds a prepared certificate for the claim's request, from any view.
bool holds_certificate(const StateClaim& claim, const World& world, const World::Host& host);
/// Decides a `votes` claim for one server.
bool counts_votes(const StateClaim& claim, const ServerView& server);
/// Decides a `replies` or `result` claim.
bool holds_at_client(const StateClaim& claim, const World& world);
/// Decides a `held` claim.
bool waits_in_tray(const StateClaim& claim, const World& world);

}  // namespace paxoscope
