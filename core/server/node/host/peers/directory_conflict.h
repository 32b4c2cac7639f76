// Decides which server is at fault when a peer's data directory is not the one that was recorded for its ID.
//
// A cluster is named after its protocol and its founding IDs, so a cluster that was restored or rebuilt has
// the name of its predecessor. Only the data directories tell the two apart. A mismatch therefore means
// either that one server has lost its data, or that two clusters have met, and the two need opposite
// remedies.
#pragma once

#include <cstdint>
#include <string>

#include "base/types.h"

namespace paxoscope::native {

/// What is known about one of two servers that refuse each other.
struct ConflictParty {
  ServerId id = 0;
  bool unrecognized = false;  ///< The other server has recorded another data directory for this ID.
  bool has_commits = false;   ///< It holds committed entries, which a server that lost its data never gets.
  bool has_majority = false;  ///< Its cluster is founded, and a majority of it currently accepts it.
};

/// Returns the reason for the refusal, with its remedy. At least one party must be unrecognized. The text
/// does not depend on the order of the parties, so both servers log the same one. It advises replacing a
/// server only if a running majority has outlived that server's data, and never advises discarding a
/// directory, because the one that looks wrong may hold the only copy of the data.
std::string explain_directory_conflict(ConflictParty first, ConflictParty second, bool can_replace);

}  // namespace paxoscope::native
