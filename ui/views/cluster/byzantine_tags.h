// The words "Byzantine" and "Traitor (you)" that the lab adds to a server's label.
#pragma once

#include <vector>

#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

struct ByzantineTag {
  const char* words = "";
  Rect rect;
};

/// Places a tag under or over the label of each Byzantine server, and adds it to `obstacles`. A tag that has
/// no room is left out: the horns remain.
std::vector<ByzantineTag> place_byzantine_tags(const Observation& seen, const StageLayout& layout,
                                               std::vector<Rect>& obstacles);
void draw_byzantine_tag(const ByzantineTag& tag);

}  // namespace paxoscope::ui
