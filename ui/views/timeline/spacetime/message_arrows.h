// How a message looks in every diagram of a run: its arrow, its label and its description.
#pragma once

#include <string>

#include "ui/views/logs/request_colours.h"
#include "ui/views/timeline/spacetime/painter.h"

namespace paxoscope::ui {

enum class ArrowEmphasis : uint8_t {
  background,  ///< A thin line without a head.
  faint,
  normal,
  strong,
  current,  ///< It is selected, or has just arrived.
  offending,
};

inline bool never_arrives(MessageFate fate) {
  return fate == MessageFate::lost || fate == MessageFate::dropped;
}
/// Returns whether the pointer or the selection is on the message, in any view.
bool is_message_lit(const Selection& selection, const ArrowRecord& message);

/// Returns a message's arrow, whose ID is the message's. It is dashed while `fate` is flying, and ends in a
/// cross if the message never arrives.
SceneArrow message_arrow(const RequestColours& colours, const ArrowRecord& message, ImVec2 from, ImVec2 to,
                         MessageFate fate, ArrowEmphasis emphasis);
/// Returns a label for the arrow at position `arrow` of a scene, in the message's colours. A reply's is not
/// filled.
SceneLabel message_label(const RequestColours& colours, const ArrowRecord& message, size_t arrow,
                         std::string name, std::string value);
/// Returns whether two messages were sent together and say the same, so that one label can name both.
bool is_same_broadcast(const ArrowRecord& a, const ArrowRecord& b);

/// Returns "Accept (x=1) from A to B, delivered at event 7", or with the time if `by_time`.
std::string describe_message(const Observation& seen, const ArrowRecord& message, bool by_time);
/// Lights up the message under the pointer in all views, and describes it in a tooltip.
void show_pointed_message(Context& context, const PaintedScene& painted, bool by_time);

}  // namespace paxoscope::ui
