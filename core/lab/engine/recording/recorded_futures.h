// The lives of the futures that the servers of a recording have reported.
#pragma once

#include <array>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "engine/recording/server_history.h"
#include "world/future_lives.h"

namespace paxoscope::traces {

/// Keeps every stage with its event, so that any moment can be shown without replaying.
class RecordedFutures {
 public:
  /// A future has been made (LifeStageKind::pending), overwritten, resolved or cancelled.
  struct Change {
    uint64_t event = 0;
    LifeStageKind kind = LifeStageKind::pending;
    ServerId server = 0;
    LogIndex index = 0;
    TextId label = 0;
    uint64_t id = 0;  ///< Its FutureLife::attempt_id.
  };

  RecordedFutures(const TextPool& texts, const std::map<ServerId, ServerHistory>& servers)
      : texts_(texts), servers_(servers) {}

  /// Applies a report, after the rest of its state event. Returns the future's label.
  std::string add(uint64_t event, TimeUs time_us, ServerId server, const FutureReport& report);
  /// Ends the server's open futures. If it is only unreachable, their outcomes may have been missed, so they
  /// are no longer shown.
  void end_all(uint64_t event, TimeUs time_us, ServerId server, StopReason why);
  /// Adds the latest futures to `seen`, whose event and servers must be described, and ties its log cells to
  /// them.
  void describe(Observation& seen) const;
  [[nodiscard]] std::span<const Change> changes_at(uint64_t event) const;
  [[nodiscard]] uint64_t count_open(ServerId server) const { return open_counts_[server]; }

 private:
  /// One stage, or a later report that only gives the attempt its ballot.
  struct Step {
    ShadowEntry entry;
    StageRecord stage;
  };
  struct Life {
    ServerId server = 0;
    TextId label = 0;
    uint64_t settled_event = UINT64_MAX;
    uint64_t hidden_event = UINT64_MAX;
    bool is_notable = false;  ///< It was not resolved at the first attempt.
    std::vector<Step> steps = {};
  };

  [[nodiscard]] bool holds(ServerId server, LogIndex index, const ShadowEntry& entry, uint64_t event) const;
  [[nodiscard]] LifeRecord record_at(const Life& life, uint64_t event) const;

  const TextPool& texts_;
  const std::map<ServerId, ServerHistory>& servers_;
  std::vector<Life> lives_;            ///< In the order of their first reports.
  std::map<uint64_t, uint64_t> open_;  ///< Positions in `lives_`, by the server and the future's number.
  std::array<uint64_t, kMaxTraceAddress + 1> open_counts_ = {};
  std::vector<Change> changes_;  ///< Ascending by event.
};

}  // namespace paxoscope::traces
