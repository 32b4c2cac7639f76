// Identifies a thing that several views may show, so that it lights up in all of them.
#pragma once

#include <cstdint>

#include "base/types.h"

namespace paxoscope::ui {

struct Item {
  enum class Kind : uint8_t { none, server, link, message, entry, event, epoch, future } kind = Kind::none;
  ServerId a = 0;       ///< A server, or the end of a link that has the smaller ID.
  ServerId b = 0;       ///< A link's other end.
  uint64_t number = 0;  ///< A message's ID, an entry's attempt ID, or an event's number.
  bool operator==(const Item&) const = default;
};

}  // namespace paxoscope::ui
