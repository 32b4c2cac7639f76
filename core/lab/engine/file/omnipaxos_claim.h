// Claims about OmniPaxos's shadow log, election and log migration: "cleaned B#2 at A", "heard A A,B,C".
#pragma once

#include <string_view>

#include "engine/file/claim.h"
#include "engine/file/state_claim.h"

namespace paxoscope {

class FutureLives;
struct ServerView;

inline bool is_omnipaxos_claim(StateKind kind) {
  return kind >= StateKind::shadow && kind <= StateKind::fetched;
}

/// Reads the ID of a future, such as "op#2", into a claim's `client` and `number`.
Result<Claim> parse_future_id(std::string_view id);
/// Reads "B#2", or "B.3#2" for a later incarnation.
Result<void> read_shadow_name(std::string_view name, StateClaim& claim);
/// Reads "op#2 pending,accepted,resolved".
Result<void> read_life(WordReader& words, StateClaim& claim);
/// Reads "F 4".
Result<void> read_fetched(WordReader& words, StateClaim& claim);

/// Whether a claim of kind shadow, cleaned, heard, elected or fetched holds for `server`.
bool holds_at_server(const StateClaim& claim, const ServerView& server);
/// Whether a claim of kind life holds for the newest future with the claim's ID.
bool life_matches(const StateClaim& claim, const FutureLives& lives);

}  // namespace paxoscope
