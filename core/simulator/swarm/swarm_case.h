// One case of the swarm as a value: everything that its seed drew — servers, timing, network, clients, and when which
// kind of fault strikes. Shrinking works on this value.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/rng.h"
#include "kinds/kinds.h"
#include "swarm/liar_count.h"
#include "swarm/message_fault.h"
#include "world/action.h"
#include "world/world_config.h"

namespace paxoscope {

struct TextbookInfo;  // replica/textbook.h

/// Position in the table of kinds (fault_info). A new kind is a row there and a branch in swarm_faults.h.
enum class FaultKind : uint8_t {
  cut_link,
  cut_one_way,
  isolate,
  only_hub,
  partition,
  crash,
  pause,
  clog,
  spike,
  lose,
  repeat,
  clock_rate,
  fire_timer,
  reconnect,
  propose,
  late_copy,
  hold_back,
  drop,
  snapshot,
  compact_all,
  // Kinds from here on draw from numbers of their own, so that a seed's older draws stay what they were.
  reconfigure,
  disk_full,
  disk_lies,  ///< only in a profile that says what may be lost then
  depose,
  split_change,
  contest,
  restart_followers,
  // These kinds schedule messages one by one (schedules.h).
  rival_proposers,
  replay_after_restart,
  orphan_messages,
  restart_quorum,
  rotate_leaders,
  isolate_slow_leader,  ///< Timed, like the kinds before the schedules.
  // What Byzantine servers do (liar_faults.h).
  standing_lie,
  single_lie,
  withhold,
  twin_partition,
  twin_links,
  liar_forgets,
  false_alarm,
  attack_views,  ///< A schedule (view_attack.h).
  // Compaction around a reconfiguration. Both are timed.
  remove_isolated,
  trim_and_add,
  count
};
inline constexpr size_t kFaultKindCount = static_cast<size_t>(FaultKind::count);

struct FaultInfo {
  const char* id;
  const char* text;         ///< one sentence
  uint32_t on_permille;     ///< in how many seeds it is on
  uint32_t shortest;        ///< mean time between two, in tenths of an election timeout: drawn from here…
  uint32_t longest;         ///< …to here
};

/// Position = FaultKind.
const FaultInfo& fault_info(FaultKind kind);

/// "At this time, something of this kind." What exactly comes from `draw` and the state it meets, so that a fault keeps
/// its sense when others around it are taken away.
struct Fault {
  TimeUs at_us = 0;
  FaultKind kind = FaultKind::cut_link;
  uint64_t draw = 0;
};

/// One action at a time: what a scenario's script can say.
struct TimedAction {
  TimeUs at_us = 0;
  Action action;
};

struct SwarmCase {
  uint64_t seed = 0;          ///< what drew it
  WorldConfig world;
  uint64_t world_seed = 1;    ///< of the world's own random numbers
  std::vector<Fault> faults;  ///< ascending by time
  std::vector<TimedAction> script;  ///< done as they stand, ascending by time; what does not fit is left out
  TimeUs faults_end_us = 0;   ///< end of the safety phase
  bool liveness = true;       ///< the liveness phase follows
  bool quiet = false;         ///< the clients come to an end, and what they left must settle without new proposals
  uint64_t heal_draw = 0;     ///< the liveness phase's random numbers
  bool stop_removed = false;  ///< a removed server that may stop (C5) stops for good
  uint32_t trim_permille = 300;  ///< of the times that all cut their logs short: without a snapshot
  bool byzantine = false;        ///< It was drawn by draw_byzantine_case().
  uint32_t min_servers = 3;      ///< Shrinking a Byzantine case keeps at least this many.
  bool names_messages = false;   ///< SwarmResult::actions names messages by type and link where it can.
  uint32_t servers_per_liar = 3;  ///< As in ProtocolKind.
  std::vector<MessageFault> message_faults = {};  ///< They apply in the safety phase. Only shrinking adds them.
  bool records_messages = false;  ///< SwarmResult::messages is filled. Requires that there are no `message_faults`.
};

/// A named bias of the draw.
struct SwarmProfile {
  const char* id;
  const char* text;
  bool sound = true;  ///< false: its faults break what the protocol assumes, and `text` says what may then be lost
};
std::vector<SwarmProfile> swarm_profiles();

/// From low to high (≥ 1), small values as likely as large ones: even within an evenly drawn power of two.
TimeUs draw_log(Rng& rng, TimeUs low, TimeUs high);

/// What some rules have to allow before it is drawn.
struct DrawOptions {
  bool elections_write = false;  ///< an election waits for disks, so its timeout must be longer than that (Raft §5.6)
  bool depositions = false;      ///< leaders lose the lead behind their back, and change members there (R7, R11, R12)
  bool short_messages = false;   ///< messages of few entries, and probes without any
  bool majorities = false;       ///< no quorums but majorities
  bool missing_quorums = false;  ///< read and write quorums that miss each other (a rule …intersect is off)
  bool fixed_members = false;    ///< all servers are members, for good
  bool roles = false;            ///< servers may have some of the roles only (Paxos)
  bool registers = false;        ///< clients read and write few keys, and all servers are members
  bool rival_proposers = false;  ///< Some seeds begin with a schedule of competing ballots for a single value.
  bool stale_messages = false;   ///< Some seeds schedule messages from before a restart to arrive after it.
  bool leader_changes = false;   ///< Some seeds schedule changes of leader message by message.
  bool server_timeouts = false;  ///< Servers may have election timeouts of their own.
  bool server_disks = false;     ///< Servers may have disk latencies of their own.
  bool server_pre_vote = false;  ///< Servers may differ in whether they use PreVote.
  bool learners = false;         ///< Members of the first configuration may be learners.
  bool heartbeats = false;       ///< The heartbeat interval may be independent of the election timeouts.
  const TextbookInfo* textbook = nullptr;  ///< The profile "optimizations" draws a subset of its optimizations.
  bool signs_messages = false;             ///< The protocol tolerates liars, so every seed is a Byzantine case.
  uint32_t servers = 0;                    ///< The number of servers, at most kMaxServers. 0: each seed draws one.
  std::optional<LiarCount> liars = {};     ///< Unset: up to f.
  bool trims = false;                      ///< Some seeds aim trims and snapshots at reconfigurations.
  const ProtocolKind* kind = &kByzantineLogKind;  ///< Shapes the cases of a protocol that signs its messages.
};

/// Everything from the seed. Errors: an unknown profile, or liars that leave no server correct.
Result<SwarmCase> draw_case(uint64_t seed, const std::string& profile = "default", const DrawOptions& options = {});

/// Every drawn option as (name, value), for people and for JSON.
std::vector<std::pair<std::string, std::string>> describe_case(const SwarmCase& drawn);

}  // namespace paxoscope
