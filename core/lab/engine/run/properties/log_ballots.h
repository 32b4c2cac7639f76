// In Sequence Paxos a server accepts its whole log in one ballot, so pictures show that one and none per
// entry.
#pragma once

#include <algorithm>

#include "view/fields.h"

namespace paxoscope {

/// Returns whether an entry comes from a log that was typed into the scenario, and so has no real command.
inline bool is_typed(const LogCell& cell) {
  return cell.content == CellContent::placeholder;
}

/// Returns the ballot in which the server has accepted its whole log, or null if it reports no such ballot.
inline const Epoch* accepted_ballot(const ServerView& server) {
  const Field* field = find_field(server.fields, field_id::kAcceptedBallot);
  return field != nullptr ? &field->value.epoch : nullptr;
}

/// Returns whether ballots belong to whole logs. An entry's own ballot then decides nothing about adoption.
inline bool accepts_whole_logs(const Observation& seen) {
  return seen.has_log && !seen.decides_one_value &&
         std::any_of(seen.servers.begin(), seen.servers.end(),
                     [](const ServerView& server) { return accepted_ballot(server) != nullptr; });
}

}  // namespace paxoscope
