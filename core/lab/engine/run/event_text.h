// One event in words: a headline, the reasons under it, what surrounds it and what caused it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "view/client_history.h"
#include "view/futures.h"
#include "view/line_recorder.h"
#include "view/observation.h"
#include "world/narration.h"
#include "world/recorder.h"

namespace paxoscope {

class World;  // world/world.h

/// What is said of an event that only lets time pass.
inline constexpr const char* kMomentWords = "Time passes";

/// All that was seen of one event.
struct EventParts {
  std::vector<std::string> names;      ///< What all of its text calls A, B, C…. Set them before the event is replayed.
  EventInfo info;
  bool moment = false;                 ///< it is only a moment of the script, at which nothing is done
  std::vector<NoteView> notes;
  std::vector<NoteView> change_notes;  ///< For the changes that `notes` do not cover. They never make the title.
  std::optional<MessageView> arrived;  ///< the message it delivers
  std::vector<MessageView> sent;       ///< Includes those that enter or leave a traitor's tray.
  uint64_t withheld = 0;               ///< The ID of an earlier message that the event withholds.
  std::vector<HistoryEvent> clients;   ///< what clients asked and heard
  std::vector<FutureRecord> settled;   ///< futures that ended
  bool chatter = false;                ///< nothing a person follows changed

  // Filled by explain_event().
  StepSentences sentences;        ///< The protocol's own account. Its headline is empty if it has none.
  std::vector<MessageView> lost;  ///< Those of `sent` that the network lost at once.
};

/// Lets the protocol explain the event that led from `before` to `after` by executing `lines`. Call it once the
/// other members of `parts` are filled.
void explain_event(EventParts& parts, const World& before, const World& after, const PseudoCode& code,
                   std::span<const ExecutedLine> lines);

/// Number, times, title, reasons, subtitle and notes. Servers and links are those after the event.
EventView describe_event(const EventParts& parts, const Observation& after);

/// "delivery", "timer"…: the same word in traces and in JavaScript.
const char* event_kind_name(EventKind kind);

}  // namespace paxoscope
