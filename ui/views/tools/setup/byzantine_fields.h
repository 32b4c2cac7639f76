// The Setup panel's fields for a protocol that tolerates Byzantine faults.
#pragma once

#include "replica/options.h"
#include "replica/protocol_kind.h"
#include "ui/views/common/fields.h"

namespace paxoscope::ui {

/// Draws a field for each key of a scenario's `[byzantine]` table. Returns true if the user has changed
/// `options`.
bool edit_byzantine_options(Fields& fields, const ProtocolKind& kind, uint32_t servers,
                            ByzantineOptions& options);

}  // namespace paxoscope::ui
