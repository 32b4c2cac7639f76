// The ways in which a Byzantine server can change one of its own messages.
#pragma once

#include <cstdint>

#include "replica/command.h"

namespace paxoscope {

enum class LieKind : uint8_t {
  none,
  other_request,  ///< Names Lie::request instead of the message's own.
  next_view,
  previous_view,
  next_index,
  previous_index,
  far_index,           ///< Uses an index far above the high watermark.
  wrong_reply,         ///< Gives the client a false result.
  omit_certificate,    ///< Leaves out the newest certificate, or the proposal that follows from it.
  invent_certificate,  ///< Claims a certificate for Lie::request, with forged votes.
  corrupt_snapshot,    ///< Sends a false state, or announces its digest.
  forge,               ///< Claims to come from Lie::in_name_of, and names Lie::request if that is set.
};

struct Lie {
  LieKind kind = LieKind::none;
  /// A request's text, such as "y=2". If no client has signed it, the liar makes it up. If it is empty and
  /// the lie needs a request, the newest other request that a client has signed is used.
  ShortText request = {};
  ServerId in_name_of = 0;

  bool operator==(const Lie&) const = default;
};

}  // namespace paxoscope
