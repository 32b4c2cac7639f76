// Ballot leader election, a row per server: what its heartbeat replies carry, the replies of its last round,
// the ballot that it elects, and what Sequence Paxos has made of that.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct ElectionStyle {
  float zoom = 1;           ///< Multiplies every size; lessons and lectures draw larger than the lab.
  bool explanation = true;  ///< The lab's look: selectable rows, and the selected server's round in words.
};

/// Returns the height, in device pixels, that the view needs at this width.
float election_view_height(const Context& context, float width, const ElectionStyle& style);
/// Draws the view from the top of `area` down, whatever the area's height.
void draw_election_view(Context& context, const Rect& area, const ElectionStyle& style);
/// The lab's Election tab: the view, scrolling if it must.
void draw_election(Context& context, const Rect& area);

}  // namespace paxoscope::ui
