// The inputs of one run of the program under test, and how they are drawn from a seed.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// How much of Raft is tested. Each part includes the earlier ones that its front end has.
enum class Part : uint8_t { election, log, persist, snapshot, store };
inline constexpr std::string_view kPartNames[] = {"election", "log", "persist", "snapshot", "store"};

/// Returns election, log, persist and snapshot for a Raft lab, the last three for a key/value lab, and
/// election, log and store for nodes. A lab without a persister has only the first two.
std::span<const Part> parts_of(const FrontEnd& front_end);

inline constexpr uint32_t kMinTestServers = 3;
inline constexpr uint32_t kMaxTestServers = 9;
/// A case lists at most this many faults, and this many message faults.
inline constexpr size_t kMaxListedFaults = 1'000;

enum class FaultKind : uint8_t {
  isolate,       ///< Cuts all of the target's links.
  partition,     ///< Separates the largest minority around the target from the other servers.
  cut_incoming,  ///< The target can send, but receives nothing.
  cut_outgoing,
  cut_link,  ///< Cuts the link between the target and the next server.
  crash,
  crash_all,
};
inline constexpr std::string_view kFaultKindNames[] = {
    "isolate", "partition", "cut-incoming", "cut-outgoing", "cut-link", "crash", "crash-all"};

/// A fault that ends by itself. It names its target by role, so that it keeps its meaning when another fault
/// is removed and the elections turn out differently.
struct Fault {
  FaultKind kind = FaultKind::isolate;
  uint32_t after_leader =
      0;  ///< The target is this many servers after the latest leader; 0 is the leader itself.
  TimeUs at_us = 0;
  TimeUs lasts_us = 0;
  bool operator==(const Fault&) const = default;
};

/// One message that is lost, late or duplicated.
struct MessageFault {
  ServerId from = 0;
  ServerId to = 0;
  uint32_t number = 0;      ///< Counts the messages on this link from 1.
  TimeUs delay_us = 0;      ///< 0: it is lost.
  bool duplicated = false;  ///< It arrives on time, and again `delay_us` later.
  bool operator==(const MessageFault&) const = default;
};

/// With an exactly repeatable program, a case determines the whole run.
struct TestCase {
  uint64_t seed = 1;
  Part part = Part::snapshot;
  uint32_t servers = 3;
  TimeUs election_timeout_us =
      500'000;  ///< The program's typical timeout, which sets the pace of faults and schedules.
  TimeUs faults_until_us = 0;  ///< Then everything is repaired, and the program must make progress.

  TimeUs max_latency_us = 10'000;
  uint32_t loss_permille = 0;
  uint32_t late_permille = 0;  ///< The share of messages that take up to three election timeouts.

  TimeUs command_interval_us = 100'000;  ///< The mean pause between the client's bursts of commands.
  uint32_t max_commands = 0;             ///< Limits the client's commands before `faults_until_us`.
  uint32_t snapshot_every = 0;
  TimeUs service_delay_us = 0;

  std::string schedule = {};  ///< An aimed schedule's name, or empty.
  uint32_t strikes = 0;       ///< How often the schedule is attempted.
  std::vector<Fault> faults = {};
  std::vector<MessageFault> message_faults = {};
  uint32_t duplicate_permille = 0;  ///< The share of Raft's one-way messages that arrive twice.
  TimeUs init_delay_us = 0;         ///< As in ClusterOptions.
  bool speeds_up = false;           ///< The network becomes fast if the recovery after the faults takes long.
  bool operator==(const TestCase&) const = default;
};

/// What all the cases of one test have in common.
struct TestPlan {
  Part part = Part::snapshot;
  TimeUs election_timeout_us = 500'000;
  uint32_t servers = 0;       ///< 0: three or five, by seed.
  std::string schedule = {};  ///< Empty: some seeds have random faults, and the others one schedule each.
  FrontEnd front_end = {};
  bool speaks_raft = true;  ///< False: no schedule would find its trigger, so every seed has random faults.
};

/// Returns an error in terms of the command's flags if the front end lacks the plan's part, or if the plan's
/// schedule cannot be played in it.
Result<void> check_plan(const TestPlan& plan);

TestCase draw_case(uint64_t seed, const TestPlan& plan);
/// Draws a short case with a reliable network and either one schedule or at most three faults, for the
/// shrinker.
TestCase draw_small_case(uint64_t seed, const TestPlan& plan);

}  // namespace paxoscope::testing
