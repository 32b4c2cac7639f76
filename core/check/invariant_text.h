// The names and descriptions of the invariants, in each protocol's terminology.
#pragma once

#include <string>

#include "check/checker.h"
#include "replica/protocol_info.h"

namespace paxoscope {

/// How an invariant is presented to the user.
struct InvariantText {
  std::string title;  ///< The published name where there is one: "Election Safety".
  std::string
      label;  ///< The title and a short gloss, for lists: "Election Safety: at most one leader per term".
  std::string description;  ///< A complete sentence that states the invariant.
};

/// Returns the text of invariant `id` as `protocol`'s literature would put it. `id` must not be
/// CheckId::count.
InvariantText invariant_text(CheckId id, const ProtocolInfo& protocol);

}  // namespace paxoscope
