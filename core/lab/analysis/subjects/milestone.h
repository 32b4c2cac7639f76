// One thing that a run's story may tell, as typed values.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "analysis/facts/cluster_facts.h"
#include "analysis/subjects/leaderless_details.h"
#include "analysis/subjects/subject_picture.h"
#include "base/assert.h"
#include "base/epoch.h"
#include "replica/subjects.h"

namespace paxoscope {

/// How a story ends.
enum class Rest : uint8_t {
  settled,
  elections_repeat,  ///< Elections keep failing, or ballots keep choosing nothing.
  leaders_repeat,    ///< The leader keeps changing.
  run_ends,          ///< The recording is over, or the simulation has reached a limit.
};

/// For Stage::action and Stage::remark.
struct ActionDetail {
  std::optional<Action> action = {};  ///< A remark and a recording's actions have none.
  bool is_scripted = false;           ///< It is not the user's.
};

/// For Stage::late_arrival.
struct ArrivalDetail {
  MessageFacts message;  ///< {m}
};

/// For Stage::campaign_failed.
struct DefeatDetail {
  ServerSet opponents = 0;  ///< The servers that have refused.
  bool is_poll = false;     ///< The campaign was only a poll.
};

/// For Stage::stepped_down.
struct StepDownDetail {
  bool has_led = false;  ///< {s} had taken over with {b}.
};

/// For Stage::caught_up.
struct RepairDetail {
  enum class Occasion : uint8_t {
    comeback,  ///< {s} was down, paused or cut off.
    new_server,
    new_leader,  ///< {o} has taken over, and found that it could not just append to {s}'s log.
  };

  Occasion occasion = Occasion::comeback;
  LogIndex index = 0;                         ///< {i}: how far {s} has decided.
  LogIndex missed = 0;                        ///< How many of those entries its log had lacked.
  std::optional<MessageFacts> snapshot = {};  ///< What it has installed.
  ServerId source = 0;                        ///< Who has sent it entries; 0 unless that is one known server.
  LogIndex sent = 0;  ///< How many it has stored since the repair began, besides the snapshot.
  LogIndex first_sent = 0;
  uint32_t refusals = 0;  ///< How many of {o}'s messages it has refused meanwhile.
};

/// For the stages of an entry's way to its decision, and for Stage::first_decision.
struct EntryDetail {
  EntryName name = {};      ///< {e}
  LogIndex index = 0;       ///< {i}
  bool is_routine = false;  ///< It is a background client's entry.
};

/// For Stage::entry_overwritten and Stage::entry_displaced.
struct LossDetail : EntryDetail {
  bool is_replaced = false;    ///< {s} has another entry in place of the lost one.
  bool has_successor = false;  ///< The entry changes the members, and so does the one that has its index now.
  uint64_t count = 1;          ///< How many entries {s} has lost at once, beginning with this one.
};

/// For Stage::proposed, the stages of a future, and a recording's Stage::read_answered.
struct FutureDetail : EntryDetail {
  const char* cause = "";     ///< Why {s} has cancelled {e}, as News::reason. "{0}" stands for {b}.
  bool is_premature = false;  ///< It has done so only because a rule is disabled.
};

/// For Stage::mark_replicated and Stage::shadow_cleaned.
struct MarkDetail : EntryDetail {
  uint64_t low_water_mark = 0;  ///< {n}
};

/// For what a simulation's client has sent or been told. It has no index.
struct RequestDetail : EntryDetail {
  HistoryEvent event = {};
  LogIndex decided_before = 0;  ///< The highest index that any server had decided when it was first sent.
  bool is_repeated = false;     ///< {s} has answered a retry at once, from the client's session.
};

/// For the stages of a change of members.
struct MembersDetail {
  ConfigurationId configuration = 0;          ///< {c}
  LogIndex index = 0;                         ///< {i}
  std::vector<LogMigration> migrations = {};  ///< With Stage::joined: where the servers {set} got the log.
};

/// For Stage::rest.
struct RestDetail {
  Rest kind = Rest::settled;
};

/// Stage says what the common members mean, by their placeholders, and which detail a milestone has.
struct Milestone {
  using Detail = std::variant<std::monostate, ActionDetail, ArrivalDetail, DefeatDetail, StepDownDetail,
                              RepairDetail, EntryDetail, LossDetail, FutureDetail, MarkDetail, RequestDetail,
                              MembersDetail, BallotDetail, OperationDetail, RestDetail>;

  Stage stage = Stage::action;
  ServerId server = 0;    ///< {s}
  ServerId other = 0;     ///< {o}. For an action: who was the leader just before it.
  ServerSet servers = 0;  ///< {set}
  Epoch epoch = {};       ///< {b}
  Detail detail = {};
  std::vector<ServerSet> alike = {};  ///< All servers, in groups that have the same role and log.
  /// Counts the elections. A new leader's first steps have its election's number, and all others the number
  /// of the election that is open or comes next.
  uint32_t election = 0;
  uint64_t event = 0;  ///< The milestone holds in the state after this event.
  TimeUs time_us = 0;

  /// Returns null unless the detail has exactly this type.
  template <class Kind>
  [[nodiscard]] const Kind* find() const {
    return std::get_if<Kind>(&detail);
  }
  /// The detail must have exactly this type.
  template <class Kind>
  [[nodiscard]] const Kind& as() const {
    PAXO_ASSERT(find<Kind>() != nullptr);
    return *find<Kind>();
  }

  // These apply to every stage, and return an empty value if its detail has no such member.
  [[nodiscard]] const EntryName& entry() const;
  [[nodiscard]] LogIndex index() const;
  [[nodiscard]] bool is_routine() const;
  [[nodiscard]] const Action* action() const;
  [[nodiscard]] bool is_scripted() const;
  [[nodiscard]] Rest rest() const;
};

using Milestones = std::vector<Milestone>;

}  // namespace paxoscope
