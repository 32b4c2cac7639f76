// The invariants that servers' reports can refute. A report is trusted, but the absence of one proves
// nothing.
#pragma once

#include <array>
#include <map>
#include <set>
#include <span>

#include "engine/recording/log_checks.h"
#include "engine/recording/promise_check.h"
#include "engine/recording/vote_check.h"

namespace paxoscope::traces {

inline constexpr const char* kOneLeader = "one-leader";
inline constexpr const char* kPersistedFirst = "persisted-first";
inline constexpr const char* kLinearizable = "linearizable";
inline constexpr const char* kTestVerdict = "test";

/// Each server's lines must come in their order. How the servers' lines are interleaved changes only the
/// event at which a violation shows.
class SafetyChecks {
 public:
  explicit SafetyChecks(const TextPool& texts) : texts_(texts) {}
  SafetyChecks(const SafetyChecks&) = delete;
  SafetyChecks& operator=(const SafetyChecks&) = delete;

  /// Takes the header of each part, in order. The first with a protocol selects the terminology and the
  /// rules.
  void add_header(const TraceHeader& header);
  /// Takes the next line; `part` identifies its header. Returns the violations that it proves, but only the
  /// first of each check.
  std::vector<Violation> add(uint64_t event, const TraceLine& line, size_t part);

  /// Returns the verdicts of these checks and of the `clients` check, counting `violations` up to `event`.
  [[nodiscard]] std::vector<TraceVerdict> verdicts(const TraceVerdict& clients,
                                                   std::span<const Violation> violations,
                                                   uint64_t event) const;
  /// Returns the warnings for a recording with `gaps` gaps and no events from the servers in `silent`.
  [[nodiscard]] std::vector<std::string> warnings(uint64_t gaps, ServerSet silent) const;
  [[nodiscard]] const ServerNames& names() const { return names_; }
  [[nodiscard]] const std::string& protocol() const { return protocol_; }
  [[nodiscard]] const ProtocolWords& words() const { return words_; }

 private:
  struct Witness {
    uint64_t event = 0;
    ServerId server = 0;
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
  struct Server {
    KnownState state;
    Disk disk;
    size_t part = 0;    ///< The part of its last line.
    bool down = false;  ///< Its state lines describe what a crash has left on disk.
  };

  /// Takes a `story`, `violation` or `passed` line, and returns the violation that it reports.
  std::optional<Violation> take_test_finding(uint64_t event, const TraceLine& line);
  [[nodiscard]] bool has_tested_part() const;
  void forget_what_may_have_changed(const TraceLine& line, size_t part);
  void forget(ServerId server);
  std::optional<Violation> check_leader(uint64_t event, ServerId server, const Epoch& leads);
  /// Follows a server's `state`, `write` and `durable` lines, and checks its `send` lines against them.
  std::optional<Violation> check_persistence(uint64_t event, const TraceLine& line);
  [[nodiscard]] std::string unpersisted(const TraceLine& line, const Disk& disk) const;

  const TextPool& texts_;
  std::string protocol_;
  ProtocolWords words_;
  TraceRules rules_;
  ServerNames names_;
  std::array<Server, kMaxServerId + 1> servers_;
  std::map<Epoch, Witness> leaders_;
  VoteCheck votes_{names_};
  PromiseCheck promises_{words_, names_};
  bool replies_bind_ = false;                             ///< See PromiseCheck::add().
  std::vector<std::pair<TimeUs, uint64_t>> part_starts_;  ///< Each part's `utc_us` and `incarnation`, or 0.
  LogChecks logs_{texts_, words_, rules_, names_};
  ServerSet byzantine_ = 0;  ///< Nothing that these servers or their twins report is checked.
  uint64_t claims_checked_ = 0;
  std::set<std::string> failed_;  ///< The ids of the checks that have had a violation.
  /// For each part: a test wrote it. Its state is partly guessed, so only the test's own verdict counts.
  std::vector<bool> tested_parts_;
  std::vector<uint64_t> story_;                  ///< The events of the story since the last violation.
  std::map<std::string, std::string> reported_;  ///< The names of the checks that a test saw fail, by id.
  bool passed_ = false;                          ///< A test says that the run passed.
};

}  // namespace paxoscope::traces
