// What a run is given and what it tells: options, journal, branches, steps of a lesson, what may happen next.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "engine/file/scenario.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {

class Run;  // run.h

enum class StepUnit : uint8_t { event, delivery, change, decided, leader, narration, settled, violation, message, line,
                               breakpoint, number, condition, watch };

/// What a step goes to, and what a run may be told to pause at.
struct Stop {
  Stop(StepUnit which, std::string name = {}) : unit(which), message(std::move(name)) {}
  StepUnit unit;
  std::string message;  ///< unit message: one of this name is sent; unit line: the pseudo-code line with this id runs;
                        ///< unit violation: the invariant with this id is violated (empty: any)
                        ///< unit number: the event's; unit condition: as `when` takes it; unit watch: see watchpoint.h
  ServerId server = 0;  ///< If not 0, only events at this server count. A watch always has one.
  std::string guard = {};  ///< If not empty, only events after which this condition holds count.
  bool operator==(const Stop&) const = default;
};
/// "event", "delivery", "change", "decided", "leader", "narration", "settled" (a future), "violation", "message Prepare",
/// "line vote.log-term", "invariant leader-complete", any of them followed by "at B"; "server B", "event 42", "when decided A 3",
/// "watch B promisedRnd", or "breakpoint" for any that is set. "if CONDITION" may follow.
Result<Stop> parse_stop(std::string_view text);
/// Returns what parse_stop() reads back, or the same with `names` for A, B, C….
std::string format_stop(const Stop& stop, const std::vector<std::string>& names = {});

struct RunOptions {
  std::string protocol;                   ///< "" = the scenario's first
  uint64_t seed = 1;
  std::vector<std::string> switches_off;  ///< names such as "P5.session"
  uint32_t servers = 0;                   ///< so many in place of the scenario's, 1..kMaxServers; 0: as it is written
  std::optional<RightSide> right = {};    ///< none: the scenario's, if it has one; kNobody: nothing stands beside the run
  Side plays = Side::left;                ///< the side whose actions of the script it does
  bool uses_names = true;                 ///< false: the servers keep their letters, whatever the scenario calls them
};
inline constexpr char kNobody[] = "none"; ///< in place of a protocol's id

/// A journal entry: after event `after_event`, a person did `action`.
struct JournalEntry {
  uint64_t after_event = 0;
  Action action;
  TimeUs at_us = -1;  ///< at this time, which lies before the next event; -1: at the time of that event
  bool operator==(const JournalEntry&) const = default;
};
/// In place of JournalEntry::at_us: one choice of the user made this action and the one before it. No event is earlier than
/// that time, so the entry plays as with -1, in every release.
inline constexpr TimeUs kWithPreviousAction = 0;
inline constexpr size_t kMaxJournalEntries = 2'000;  ///< of a run, and of a journal from outside

/// One way that a run may go. Acting in the past starts a new one; all are kept.
struct Branch {
  std::string name;           ///< "main", the action that started it, or as a person called it
  uint32_t parent = 0;        ///< position of the one it left
  uint64_t fork_event = 0;    ///< its own first action follows this event
  TimeUs fork_us = 0;
  // As it was left; stale for the present one.
  std::vector<JournalEntry> journal = {};
  size_t inherited = 0;       ///< so many entries of the journal are its parent's
  uint64_t event = 0;         ///< where it stood
  uint64_t last_event = 0;    ///< how far it was computed
  std::vector<std::string> switches_off = {};  ///< Its RunOptions::switches_off.
};
inline constexpr size_t kMaxBranches = 32;
inline constexpr size_t kMaxBranchName = 40;  ///< bytes

enum class LessonState : uint8_t { to_come, current, done };

struct LessonStep {
  std::string title;
  std::string text;         ///< **bold** server names and `code` ballots may occur; once a person has acted, only what still holds
  LessonState state = LessonState::to_come;
  uint64_t event = 0;       ///< the event that reached it, if it was reached in the computed run
  bool reached = false;     ///< in the computed run (it may lie after the present moment)
  const Question* question = nullptr;  ///< of the run's scenario; null: nothing is asked
  StepFocus focus = {};     ///< What is shown below the cluster during this step.
};

struct ExpectationResult {
  std::string text;
  bool held = false;
  bool known = false;  ///< false while the run has not come far enough
};

struct UnreachedStep {
  uint32_t number = 0;  ///< Its position in the script, from 1.
  std::string text;     ///< Its time, condition and first action.
};

struct RunSummary {
  std::string scenario, protocol;
  uint64_t seed = 0;
  uint64_t events = 0;
  TimeUs time_us = 0;
  uint64_t state_hash = 0;
  bool has_log = true;    ///< false: registers, where nothing is decided and nobody leads
  struct ServerDecided { ServerId id; LogIndex decided; uint32_t held = 0; };  ///< held: keys of registers with a value
  std::vector<ServerDecided> servers;
  uint32_t leader_changes = 0;          ///< How often entries were decided under a new ballot.
  uint32_t elected_leader_changes = 0;  ///< How often a server was elected after a different one.
  TimeUs longest_stall_us = 0;
  std::vector<Violation> violations;
  std::vector<ExpectationResult> expectations;
  struct Futures { uint64_t resolved = 0, cancelled = 0, pending = 0, unknown = 0; };
  Futures futures;        ///< of all proposals; unknown: their servers crashed
  bool cut_short = false;  ///< The limit on events ended the run, on either side of a comparison.
  std::vector<UnreachedStep> unreached_steps;  ///< So far. In a comparison, those of the side that has reached fewer.
};

/// Something that was done to the servers, by the script or by a person.
struct PerformedAction {
  uint64_t event = 0;                   ///< that did it
  TimeUs time_us = 0;
  std::optional<Action> action = {};    ///< none: a lesson's run only stood still there
};

/// A user's action in a form that applies to any seed or protocol: it has a time, and names a message by its type.
struct ScheduledAction {
  TimeUs time_us = 0;
  Action action;
  bool operator==(const ScheduledAction&) const = default;
};

/// A user action that could not be repeated in another run.
struct SkippedAction {
  TimeUs time_us = 0;
  Action action;
  std::string reason;
};

/// A possible next happening, for "what can happen next".
struct PendingItem {
  std::string id;       ///< "message 42", "timer A election"
  std::string text;     ///< "Prepare 5·A from A to B"
  Action action;        ///< what performs it now, if that is possible
  TimeUs due_us = 0;    ///< -1: never, as things are
  bool possible = true; ///< a person can make it happen now
  std::string reason = {};  ///< why not, or what will come of it
};

}  // namespace paxoscope
