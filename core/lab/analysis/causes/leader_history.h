// The elections of a run: what led to each, who supported it, and what it cost.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "analysis/account/account.h"
#include "analysis/causes/fault_history.h"

namespace paxoscope {

struct LeaderChange {
  enum class Cause : uint8_t {
    start,            ///< It is the first election.
    reconfiguration,  ///< The previous leader's configuration ended, or removed it.
    leader_stopped,   ///< The previous leader crashed or was paused.
    leader_cut_off,   ///< It lost its quorum.
    missed_message,   ///< `timeout` says what was missed.
    failed_election,  ///< The same, but that server's own election failed, and another one won.
    rejoined,         ///< A server could not hear the previous leader for a time, and then disturbed it.
    removed_server,   ///< A server that is no longer a member disturbed it.
    action,           ///< The user or the script started the election.
    messages_lost,    ///< In a recording: the previous leader's messages stopped reaching the new one.
    unknown,
  };

  Epoch epoch;
  ServerId leader = 0;
  ServerId previous = 0;  ///< The previous leader; 0 before the first.
  uint64_t elected_event = 0;
  TimeUs elected_us = 0;
  Cause cause = Cause::unknown;
  uint64_t cause_event = 0;  ///< The fault, or else the event at which the election began.
  std::optional<TimeoutCause> timeout = {};
  ServerId disturber = 0;    ///< With Cause::failed_election, Cause::rejoined and Cause::removed_server.
  Epoch failed_epoch = {};   ///< With Cause::failed_election.
  ServerSet supporters = 0;  ///< The leader, and the servers whose promises or votes had reached it.
  TimeUs gap_us = 0;         ///< For this long before the election, no leader could decide.
};

/// Where a new leader's log came from.
struct AdoptedLog {
  ServerSet donors = 0;  ///< The supporters that held it; none if the leader kept its own.
  LogIndex length = 0;
  LogIndex own_length = 0;  ///< The length of the leader's log when it began its campaign.
};

/// Finds the causes of the takeovers in a run's account. It follows the run's actions and computed events.
class LeaderHistory {
 public:
  explicit LeaderHistory(ObservedRun run) : run_(run) { forget(); }

  [[nodiscard]] const ObservedRun& run() const { return run_; }

  /// Returns the account of all computed events. Nothing is replayed before the first call.
  const Account& account();
  /// Returns all elections so far, oldest first.
  const std::vector<LeaderChange>& changes();
  /// Returns the log with which the leader at this position in changes() began.
  const AdoptedLog& adopted_log(size_t position);

 private:
  /// Requires a simulation.
  FaultHistory& faults() { return *faults_; }  // NOLINT(bugprone-unchecked-optional-access)
  void forget();
  void find_cause(LeaderChange& change, const LeaderTenure& previous);
  /// Returns whether `server` was no longer a member at `event`, and then blames the reconfiguration.
  bool blame_removal(LeaderChange& change, ServerId server, uint64_t event);
  /// Returns whether an election that nobody won lies between the two leaders, and a fault explains it.
  bool blame_failed_election(LeaderChange& change, const LeaderTenure& previous);

  ObservedRun run_;
  std::optional<Account> account_;
  std::optional<FaultHistory> faults_;  ///< Only a simulation knows its network.
  std::vector<LeaderChange> changes_;
  // Positions in Account::takeovers().
  std::vector<size_t> predecessors_;  ///< One for each change.
  size_t latest_ = 0;                 ///< The last change, or its resumption.
  size_t taken_ = 0;                  ///< The first that has not been looked at.
  std::map<size_t, AdoptedLog> adopted_logs_;
};

/// Returns the futures of `world` that were open during the gap or at the election. A simulator keeps only
/// the newest futures, so this returns nothing if some of them may have been forgotten.
std::optional<std::vector<FutureRecord>> futures_open_at(const LeaderChange& change, const World& world);

}  // namespace paxoscope
