// The grammar of the claims about Byzantine faults, certificates and clients' replies:
//
//   entry B,C 2 x=1       executed B,C 4      byzantine A,B        held PrePrepare A>B    held nothing
//   pre-prepared B,C x=1  prepared B,C x=1    stable B,C 4         votes B Commit 2 at 1
//   replies k1 A,B        replies k1 none     result k1 1          result k1 ok           result k1 none
#pragma once

#include "engine/file/state_claim.h"

namespace paxoscope {

/// The names of the certificates in `votes`, by CertificateKind.
inline constexpr std::string_view kCertificateNames[] = {"Prepare", "Commit", "Checkpoint", "ViewChange"};
/// In `result`: the client has accepted any result.
inline constexpr std::string_view kAnyResult = "ok";
/// In `result`, the client has accepted none. In a list of servers, the list is empty.
inline constexpr std::string_view kNoneClaimed = "none";

/// Returns whether claims of this kind apply only to protocols that sign their messages.
bool needs_signatures(StateKind kind);

/// Reads a list such as "A,B'" into the claim's `servers` and `twins`.
Result<void> read_claimed_servers(std::string_view text, StateClaim& claim);
/// Reads what follows the first word of a claim whose kind is set, and is one of those above except `held`.
Result<void> read_byzantine_claim(WordReader& words, StateClaim& claim);

}  // namespace paxoscope
