// The names and descriptions of the invariants, in each protocol's terminology.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "check/checker.h"
#include "replica/protocol_info.h"
#include "replica/protocol_kind.h"

namespace paxoscope {

/// How an invariant is presented to the user.
struct InvariantText {
  std::string title;  ///< The published name where there is one: "Election Safety".
  std::string
      label;  ///< The title and a short gloss, for lists: "Election Safety: at most one leader per term".
  std::string description;  ///< A complete sentence that states the invariant.
  std::string id = {};      ///< As in Violation::check.
};

/// Returns the text of invariant `id` as `protocol`'s literature would put it. `id` must not be
/// CheckId::count.
InvariantText invariant_text(CheckId id, const ProtocolInfo& protocol);
InvariantText invariant_text(const InvariantInfo& invariant);

/// Returns the protocol's invariants: the built-in ones that apply, then its kind's, then its own.
std::vector<InvariantText> invariants_of(const ProtocolInfo& protocol);
/// Looks for `id` among the invariants that the protocol adds and all built-in ones.
std::optional<InvariantText> find_invariant(std::string_view id, const ProtocolInfo& protocol);
/// Returns the wording that the protocol's kind has for a built-in invariant, or null.
const InvariantWording* own_wording(CheckId id, const ProtocolInfo& protocol);

}  // namespace paxoscope
