// The built-in invariants that read more of a disk than every protocol reports. A protocol asks for them in
// ProtocolInfo::further_invariants.
#pragma once

namespace paxoscope {

/// These rely on Durable::accepted() and Durable::accepted_in().
inline constexpr const char* kChosenInvariants[] = {"chosen-kept", "decided-chosen"};
/// These also rely on Durable::created_in().
inline constexpr const char* kTermLogInvariants[] = {"chosen-kept", "decided-chosen", "log-matching",
                                                     "leader-append-only"};

}  // namespace paxoscope
