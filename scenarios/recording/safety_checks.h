// The invariants that servers' reports can refute. A report is trusted, but the absence of one proves
// nothing.
#pragma once

#include <array>
#include <map>
#include <unordered_map>

#include "scenarios/recording/recording.h"
#include "scenarios/recording/server_history.h"

namespace paxoscope::traces {

inline constexpr const char* kOneLeader = "one-leader";
inline constexpr const char* kPersistedFirst = "persisted-first";
inline constexpr const char* kDecidedAgree = "decided-agree";
inline constexpr const char* kLinearizable = "linearizable";

/// Each check returns a violation the first time that it fails, and nothing afterwards.
class SafetyChecks {
 public:
  SafetyChecks(const TextPool& texts, const ProtocolWords& words) : texts_(texts), words_(words) {}

  std::optional<Violation> check_leader(uint64_t event, ServerId server, const Epoch& leads);
  std::optional<Violation> check_decided(uint64_t event, ServerId server, LogIndex index,
                                         const ReportedEntry& entry);
  /// Follows a server's `state`, `write` and `durable` lines, and checks its `send` lines against them.
  std::optional<Violation> check_persistence(uint64_t event, const TraceLine& line);
  /// Called after a gap or restart, during which writes may have completed.
  void forget_disk(ServerId server);

  /// Returns what the three checks have covered. The outcome is `holds` or `skipped`.
  [[nodiscard]] std::vector<TraceVerdict> coverage() const;

 private:
  struct Witness {
    uint64_t event = 0;
    ServerId server = 0;
    TextId label = 0, id = 0;
  };
  /// Holds the highest values that were ever on disk, because a reply may leave after a later write has
  /// replaced them.
  struct Disk {
    Epoch promised;
    LogIndex length = 0;
    bool promise_known = false, length_known = false;
    std::optional<uint64_t> durable;
    uint64_t event = 0;  ///< The last report about it.
  };
  [[nodiscard]] std::string unpersisted(const TraceLine& line, const Disk& disk) const;

  const TextPool& texts_;
  const ProtocolWords& words_;
  std::map<Epoch, Witness> leaders_;
  std::unordered_map<LogIndex, Witness> decided_;
  std::array<Disk, kMaxServerId + 1> disks_;
  uint64_t claims_checked_ = 0;
  bool leader_failed_ = false, decided_failed_ = false, persistence_failed_ = false;
};

/// Returns "1 term" or "2 terms".
std::string counted(uint64_t count, std::string_view singular, std::string_view plural = {});

}  // namespace paxoscope::traces
