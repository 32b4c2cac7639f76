// One thing that a run's story may tell, as typed values.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/facts/cluster_facts.h"
#include "analysis/subjects/subject_picture.h"
#include "base/epoch.h"
#include "replica/subjects.h"

namespace paxoscope {

/// How a story ends.
enum class Rest : uint8_t {
  settled,
  elections_repeat,  ///< Elections keep failing.
  leaders_repeat,    ///< The leader keeps changing.
  run_ends,          ///< The recording is over, or the simulation has reached a limit.
};

/// Stage says which members a milestone has, by their placeholders.
struct Milestone {
  Stage stage = Stage::action;
  ServerId server = 0;                ///< {s}
  ServerId other = 0;                 ///< {o}. For an action: who was the leader just before it.
  ServerSet servers = 0;              ///< {set}
  Epoch epoch = {};                   ///< {b}
  LogIndex index = 0;                 ///< {i}
  EntryName entry = {};               ///< {e}
  ConfigurationId configuration = 0;  ///< {c}
  uint64_t count = 0;  ///< {n}: a low-water mark, how many entries {s} has lost or missed, or how many were
                       ///< decided when a request was first sent.
  ServerSet opponents = 0;     ///< With Stage::campaign_failed: the servers that have refused.
  bool is_poll = false;        ///< That campaign was only a poll.
  bool is_replaced = false;    ///< {s} has another entry in place of the lost one.
  bool has_successor = false;  ///< The entry changes the members, and so does the one that has its index now.
  bool has_led = false;        ///< With Stage::stepped_down: {s} had taken over with {b}.
  bool is_repeated = false;    ///< {s} has answered a retry at once, from the client's session.
  bool is_routine = false;     ///< It is about a background client's entry.
  bool is_scripted = false;    ///< The action is not the user's.
  std::optional<Action> action = {};         ///< A recording's actions have none.
  std::optional<HistoryEvent> request = {};  ///< What a client has sent or been told. A recording has none.
  std::optional<MessageFacts> message =
      {};                  ///< {m}. With Stage::caught_up: the snapshot that {s} has installed.
  const char* cause = "";  ///< Why {s} has cancelled {e}, as News::reason. "{0}" stands for {b}.
  std::vector<LogMigration> migrations = {};  ///< With Stage::joined: where the servers {set} got the log.
  std::vector<ServerSet> alike = {};          ///< All servers, in groups that have the same role and log.
  Rest rest = Rest::settled;
  /// Counts the elections. A new leader's first steps have its election's number, and all others the number
  /// of the election that is open or comes next.
  uint32_t election = 0;
  uint64_t event = 0;  ///< The milestone holds in the state after this event.
  TimeUs time_us = 0;
};

using Milestones = std::vector<Milestone>;

}  // namespace paxoscope
