// The shadow log and the lives of futures as plain data. Part of an Observation of OmniPaxos.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

/// Identifies one attempt to get an entry decided. It is replicated with its entry.
struct ShadowEntry {
  ServerId proposer = 0;     ///< 0: there is no shadow entry.
  uint32_t incarnation = 0;  ///< Counts the proposer's starts.
  uint64_t counter = 0;      ///< Counts the attempts of one incarnation, from 1.
  Epoch ballot;              ///< Only this ballot's leader may append it. None: it has not been sent.

  explicit operator bool() const { return proposer != 0; }
  /// Whether both name the same attempt. The ballot is ignored, because an attempt gets it later.
  bool same_attempt(const ShadowEntry& other) const {
    return proposer == other.proposer && incarnation == other.incarnation && counter == other.counter;
  }
};

/// Returns "D#4", or "D.2#4" from the second incarnation on.
std::string shadow_name(const ShadowEntry& entry);

/// An unsettled shadow entry that is not in its proposer's log, and so has no index.
struct PendingEntry {
  ShadowEntry entry;
  std::string label;        ///< The command: "x=2".
  std::string status;       ///< "forwarded to leader E"
  uint64_t attempt_id = 0;  ///< Equals LogCell::attempt_id once the entry is in a log.
};

/// What a server's decided log says about one proposer: it has seen every counter below `counter` settled.
struct LowWaterMark {
  ServerId proposer = 0;
  uint32_t incarnation = 0;  ///< The newest one with a decided entry.
  uint64_t counter = 0;
};

/// One server's shadow log, apart from the entries that are stored with its log cells.
struct ShadowLogView {
  static constexpr size_t kMaxPending = 16;

  std::vector<PendingEntry> pending;  ///< The oldest kMaxPending, by counter.
  uint64_t pending_count = 0;
  std::vector<LowWaterMark> marks;  ///< Ascending by proposer.
  uint64_t own_mark = 0;            ///< The mark that its next proposal carries. 0 while it is down.
  uint64_t next_counter = 0;        ///< 0 while it is down.
  bool synchronized = false;        ///< It holds the log of the ballot that it has promised.
  bool sync_decided = false;        ///< It knows that a quorum has accepted that log.
};

enum class LifeStageKind : uint8_t {
  pending,      ///< Not in the proposer's log: at first, and again after being overwritten.
  accepted,     ///< In the proposer's log, undecided.
  overwritten,  ///< Removed from the proposer's log by a later leader.
  resolved,
  cancelled,
  lost,  ///< The proposer crashed, so nobody learns the outcome.
};

/// Returns the enumerator's name, as scenario files and the JavaScript API spell it.
std::string_view stage_name(LifeStageKind kind);

/// One stage in the life of a shadow entry, as its proposer experienced it.
struct LifeStage {
  LifeStageKind kind = LifeStageKind::pending;
  uint64_t event = 0;  ///< The event that began the stage.
  TimeUs time_us = 0;
  LogIndex index = 0;  ///< For accepted, overwritten and resolved.
  std::string title;   ///< "Accepted at 7"
  std::string detail;  ///< "on A and D only: no majority"
  Epoch ballot = {};   ///< For overwritten and cancelled: the ballot that caused it, or none if a seal did.
  std::string rule = {};  ///< For cancelled: the rule that proves it, such as "F5".
};

/// One shadow entry of a future, with its stages in order. There is always at least one stage.
struct LifeAttempt {
  ShadowEntry entry;
  std::vector<LifeStage> stages;

  /// Returns the stage that says how the attempt stands. An entry that was cancelled while it was still in
  /// its proposer's log is overwritten afterwards, which changes nothing about that.
  const LifeStage& last_stage() const {
    return stages[stages.size() - (stages.back().kind == LifeStageKind::overwritten ? 2 : 1)];
  }
};

/// A future from its proposal until now.
struct FutureLife {
  std::string id;                     ///< The operation that it serves: "k1#12", "op#3".
  std::string command;                ///< "y=9"
  ServerId server = 0;                ///< The proposer.
  uint64_t attempt_id = 0;            ///< Equals LogCell::attempt_id of its entry.
  std::vector<LifeAttempt> attempts;  ///< Never empty. Each automatic retry adds one.
  bool certain = false;               ///< The future is resolved, or cancelled for a valid reason.
  std::string rule;                   ///< The rule that settled it, or that it waits for: "F5".
  std::string why;                    ///< Why the outcome is certain, or why it is not.
  std::string earlier;                ///< If certain: what the proposer could not rule out one step before.

  /// Returns the stage that says how the future stands.
  const LifeStage& last_stage() const { return attempts.back().last_stage(); }
  /// Whether the proposer still waits for the outcome.
  bool waiting() const { return last_stage().kind <= LifeStageKind::overwritten; }
};

}  // namespace paxoscope
