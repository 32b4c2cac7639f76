// What every view is given and what it gives back. A view is a function of (Frame, Selection) that returns commands;
// it holds no simulation state. Hover and selection are shared: the same item lights up everywhere.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "explore/spread.h"
#include "engine/run/run_types.h"
#include "ui/kit/action_picker.h"
#include "ui/kit/command.h"
#include "ui/kit/memory.h"
#include "ui/kit/semantics.h"
#include "ui/kit/theme.h"
#include "view/timeline.h"

namespace paxoscope {
struct Exploration;  // explore/explorer.h
class Recording;     // engine/recording/recording.h
class LeaderHistory;  // analysis/causes/leader_history.h
}

namespace paxoscope::ui {

/// What two fingers did since the last frame, device pixels; or the wheel with Ctrl, around one point.
struct Pinch {
  bool active = false;
  ImVec2 start;      ///< between the fingers when the second came down: whose view is meant
  ImVec2 at;         ///< between the fingers now
  ImVec2 by;         ///< how far that moved
  float factor = 1;  ///< above 1: nearer
};

/// How near the stage is seen, and from where: the way to its field's corner in widths and heights of the field.
struct StageZoom {
  float factor = 1;
  ImVec2 shift;
  bool operator==(const StageZoom& o) const { return factor == o.factor && shift.x == o.shift.x && shift.y == o.shift.y; }
};

/// Shared by all views; `hovered` is what was hovered in the last frame, views set `hovering` for the next.
struct Selection {
  ServerId server = 0;  ///< shown by the inspector
  ServerId eyes = 0;    ///< the stage shows what this server can know; 0: everything
  Item hovered, hovering;
  Item menu;            ///< whose context menu is open; a server with id 0: the faults of the whole world
  bool gesture = false;        ///< a hand draws or drags on the stage: Escape ends that
  uint8_t legend = 0;          ///< the card of the whole legend: 1 opens in this frame, 2 is open
  bool nobody_knows = false;   ///< what is chosen is drawn above what servers hold
  bool one_way_lines = false;  ///< lines drawn over links cut one direction
  Pinch pinch;                 ///< of this frame
  StageZoom zoom;
  std::vector<uint64_t> path;  ///< messages of the chain of causes under the pointer: lit on the timeline
  Item chosen;          ///< a clicked message, which the inspector shows, or a proposal, until something else is clicked
  ServerId entry_server = 0;  ///< With `entry_index`, the entry whose journey is shown; 0 if none has been clicked.
  LogIndex entry_index = 0;
  ActionPicker picker;  ///< The lab's action that waits for a click.
  /// While Pending is open, the messages in its list. The cluster marks each with its position, counted from 1.
  std::vector<uint64_t> numbered_messages;

  bool lit(const Item& item) const { return hovered == item || chosen == item; }
};

/// What a person answered to a step's question.
struct GivenAnswer {
  size_t step = 0;               ///< position in the lesson
  size_t chosen = 0;
  std::optional<size_t> right;   ///< none: the run does not say
};

/// A moment that a person has marked to compare others with it.
struct Marked {
  Observation seen;
  std::string branch;
};

/// A search that the platform runs beside the screen, and ends when the last copy of this is gone. A call fills in how far the search has
/// come; false: the platform could not run it. The platform wakes the App when there is news.
using SearchApart = std::function<bool(Exploration& so_far)>;
/// Has the platform do what search_from() does.
using StartSearch = SearchApart (*)(const Run& run, const std::string& claim);

class CauseCache;  // ui/views/tools/causes/cause_cache.h
class ProgressWatch;  // ui/views/common/progress_watch.h
struct DebugState;  // ui/views/common/debug_state.h
struct LiveView;  // ui/views/recording/live/live_view.h
struct TaskView;  // ui/views/common/task_view.h

/// All of a frame but the moment: whoever shows another moment, or what one server knows of it, hands this on as it is.
struct FrameSetting {
  const Scenario& scenario;
  const std::vector<LessonStep>& lesson;
  TimeUs shown_us = 0;
  TimeUs end_us = 0;
  bool playing = false;
  bool reduced_motion = false;
  double now_s = 0;      ///< real time, for transitions only
  const std::vector<Violation>* violations = nullptr;            ///< null: not known
  const std::vector<ExpectationResult>* expectations = nullptr;  ///< null: not known
  const Run* run = nullptr;  ///< for what few views ask: branches, what can happen next; null: fixed values
  const std::vector<std::string>* hidden = nullptr;              ///< names of messages that are not drawn, or kHeartbeats
  const std::vector<GivenAnswer>* answers = nullptr;             ///< null: none can be given
  const Marked* marked = nullptr;        ///< null: nothing is compared
  const Observation* compared = nullptr; ///< with it: the present moment, of the same part of the logs
  StartSearch start_search = nullptr;    ///< null: a search gets a part of each frame…
  Spread spread = {};                    ///< …on these threads
  bool read_only = false;                ///< The run cannot be acted on, so views leave out the controls that would.
  const DebugState* debug = nullptr;     ///< Breakpoints and the search for a counterexample; null outside the lab.
  const Recording* recording = nullptr;  ///< The recorded run that is shown; null for a simulation.
  const LiveView* live = nullptr;        ///< Null unless the run is being recorded from a live cluster.
  const std::vector<LogIndex>* differing_indexes = nullptr;  ///< Ascending: where two logs conflict or one has a hole. Null if unknown.
  const TaskView* task = nullptr;        ///< Null unless the run is an attempt at an assignment.
  const ProgressWatch* progress = nullptr;  ///< Null outside a simulation in the lab, and while it could give away an answer.
  bool progress_is_hidden = false;          ///< `progress` is null only because a question is open.
  CauseCache* causes = nullptr;             ///< Null outside a simulation in the lab.
  const Emphasis* emphasis = nullptr;       ///< What a lesson step is about. May be null.
  LeaderHistory* leaders = nullptr;         ///< Null outside the lab.
};

/// Everything that a frame is drawn from. `shown_us` may lie between events while playing: messages move with it.
struct Frame : FrameSetting {
  const Observation& observation;
  const Timeline& timeline;
  /// The same but for the moment, or what is known of it.
  Frame with(const Observation& seen, const Timeline& of_it) const { return {*this, seen, of_it}; }
};

/// "omnipaxos" → "OmniPaxos".
std::string protocol_name(const std::string& id);
/// The same for where two protocols share the room: "VR".
std::string short_protocol_name(const std::string& id);

inline constexpr char kStartSweep[] = "Test on all protocols";
/// Returns whether the run can be tested on all protocols. That needs the verdict on progress, and could give away the same answers.
inline bool can_sweep(const Frame& frame) { return frame.progress != nullptr; }

inline constexpr char kHeartbeats[] = "Heartbeats";
/// A person does not want to see messages of this kind.
inline bool is_hidden(const Frame& frame, MessageFamily family, std::string_view name) {
  if (frame.hidden == nullptr) return false;
  for (const std::string& kind : *frame.hidden)
    if (kind == name || (family == MessageFamily::heartbeat && kind == kHeartbeats)) return true;
  return false;
}

struct TimelineView;  // ui/views/timeline/timeline.h: which part of the run is in sight

/// Handed to each view.
struct Context {
  const Frame& frame;
  Selection& selection;
  TimelineView& timeline_view;
  Memory& memory;
  Semantics& semantics;
  std::vector<Command>& commands;
  bool& animating;       ///< set true to get another frame
  std::span<const ShareKind> unavailable_shares = {};  ///< As in Platform.
  Context with(const Frame& other) const { return {other, selection, timeline_view, memory, semantics, commands, animating, unavailable_shares}; }
};

}  // namespace paxoscope::ui
