// Which messages the phase diagram shows: those about one index in one view. It draws nothing.
#pragma once

#include <cstdint>
#include <vector>

#include "view/timeline.h"

namespace paxoscope::ui {

/// One index in one view. Index 0 stands for the requests that no primary has proposed yet.
struct PhaseSlot {
  uint64_t view = 0;
  LogIndex index = 0;
  bool operator==(const PhaseSlot&) const = default;
};

struct PhaseArrow {
  const ArrowRecord* record = nullptr;
  TrayState state = TrayState::sent;  ///< At the playhead.
  uint64_t last_event = 0;            ///< The last event up to the playhead that concerned it.
};

struct PhaseColumn {
  uint8_t phase = 0;  ///< As in MessageSlot.
  std::vector<PhaseArrow> arrows = {};
};

struct PhasePlan {
  PhaseSlot slot;
  uint64_t new_view = 0;  ///< The view that the view change's columns lead to; 0 if there are none.
  std::vector<PhaseColumn> columns;
  std::vector<PhaseSlot> slots;  ///< Those that the user can choose from, oldest first.
};

/// Plans the diagram as of the observed event. It shows `pinned` if that has messages, and otherwise what the
/// latest message was about. A message that was sent several times gets one arrow. A pinned view of 0 means
/// the index's newest.
PhasePlan plan_phases(const Observation& seen, const Timeline& timeline, const PhaseSlot& pinned);

}  // namespace paxoscope::ui
