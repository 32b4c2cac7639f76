// Messages in the cluster view: which of them get a label, where they are, and how they are drawn.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

enum class CapsuleForm : uint8_t {
  full,       ///< A label with the message's name and details.
  name_only,  ///< A label in one line.
  dot,        ///< A dot, or a disc with the message's number.
  heartbeat,  ///< A small neutral dot.
};

/// One drawn message, in device pixels.
struct Capsule {
  uint32_t message = 0;  ///< Its position in Observation::messages.
  uint64_t id = 0;       ///< The message's id, by which the next frame finds its label.
  uint32_t count = 1;    ///< Dots that would cover each other on a link are drawn as one stack.
  uint32_t number = 0;   ///< Its row in the Pending tool, or 0.
  CapsuleForm form = CapsuleForm::dot;
  bool held = false;   ///< It takes longer than its link's latency explains.
  float progress = 0;  ///< 0 when sent, 1 when delivered.
  ImVec2 centre;
  ImVec2 unit;  ///< The direction of flight.
  float half_width = 0, half_height = 0;
  float behind = 0, ahead = 0;  ///< The lengths of link behind and ahead of it.
  float aside = 0;              ///< How far `centre` lies to the right of the link.
  Rect disc = {};               ///< A numbered message reacts to the pointer here, also while it has a label.
  std::string details;          ///< A label's second line.

  bool labelled() const { return form == CapsuleForm::full || form == CapsuleForm::name_only; }
  ImVec2 on_link() const { return along(centre, {unit.y, -unit.x}, aside); }
};

/// The messages that the user is attending to.
struct MessageFocus {
  uint64_t labelled = 0;  ///< This message gets a label before all others.
  /// If not empty, only these messages are drawn, as discs numbered from 1.
  std::vector<uint64_t> numbered = {};
};

/// Returns the subject with which a lesson step emphasizes the message, or null.
const StepSubject* emphasis_of(const Frame& frame, const MessageView& message);
/// Returns whether a cluster view in this style draws the message.
bool shows_message(const Frame& frame, const MessageView& message, const ClusterStyle& style);

/// Returns the share of its flight that a message has completed; always a half with reduced motion. A message
/// in the tray stays near its sender.
float flight_progress(const MessageView& message, TimeUs shown_us, bool reduced_motion);

/// Places the messages in flight, ordered by link. No label covers a server, an obstacle or another label.
/// On entry `capsules` holds the previous frame's result: while the run plays, a label stays with its message
/// and waits if its way is blocked. At rest the result does not depend on the previous frame.
void place_messages(const Frame& frame, const StageLayout& layout, std::vector<Capsule>& capsules,
                    const ClusterStyle& style = {}, const std::vector<Rect>& obstacles = {},
                    const MessageFocus& focus = {});
Rect capsule_rect(const Capsule& capsule);
/// Returns how far from `on_link()`, in direction `unit`, the link leaves a label; 0 if the label lies beside
/// it.
float exit_distance(const Capsule& capsule, ImVec2 unit);

/// Draws the capsules' tails and arrowheads.
void draw_trails(const Context& context, const std::vector<Capsule>& capsules, const ClusterStyle& style,
                 const RequestColours& colours);
/// Draws the capsules, and a cross for each message that was just lost.
void draw_messages(const Context& context, const StageLayout& layout, const std::vector<Capsule>& capsules,
                   const ClusterStyle& style, const RequestColours& colours, SymbolSet& symbols);
/// Registers the messages and handles the pointer. Returns whether it is on one. `taken`: it is on a server.
bool react_to_messages(Context& context, const std::vector<Capsule>& capsules, bool taken);

/// Returns a message's accessible name, such as "Prepare 5·A from A to B".
std::string message_name(const Observation& seen, const MessageView& message);

}  // namespace paxoscope::ui
