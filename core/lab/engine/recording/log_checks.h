// The checks on committed entries: they agree, they stay, and every later leader has them (Raft §5.4).
#pragma once

#include <map>
#include <unordered_map>

#include "engine/recording/commit_terms.h"
#include "engine/recording/known_state.h"
#include "engine/recording/recording.h"
#include "engine/recording/server_names.h"

namespace paxoscope::traces {

inline constexpr const char* kDecidedAgree = "decided-agree";
inline constexpr const char* kLeaderComplete = "leader-complete";

class LogChecks {
 public:
  LogChecks(const TextPool& texts, const ProtocolWords& words, const TraceRules& rules,
            const ServerNames& names)
      : texts_(texts), words_(words), rules_(rules), names_(names) {}

  /// Takes a state line, with what it changed and its server's state after it. Returns the violations that
  /// it proves, which may repeat earlier ones.
  std::vector<Violation> add(uint64_t event, const TraceLine& line, const CommittedChanges& changes,
                             const KnownState& state);

  [[nodiscard]] uint64_t entries_checked() const { return committed_.size(); }
  [[nodiscard]] uint64_t leaders_checked() const { return leaders_checked_; }

 private:
  // These bound the work and memory that a line can cost. Beyond them, a violation may go unnoticed.
  static constexpr size_t kMaxComparedEntries = 1024, kMaxKeptLeaders = 256, kMaxLaterLeaders = 16;

  /// An entry as a server reported it.
  struct Witness {
    uint64_t event = 0;
    uint64_t term = 0;
    TextId label = 0, id = 0;
    ServerId server = 0;
  };
  /// A leader's log when it was first known. It is kept because a commit in an earlier term can be reported
  /// after the election.
  struct Leader {
    uint64_t event = 0;
    ServerId server = 0;
    LogIndex last_index = 0;
    std::vector<std::pair<LogIndex, Witness>> uncommitted;  ///< In order of index.
  };

  static Witness witness(uint64_t event, ServerId server, const ReportedEntry& entry);
  [[nodiscard]] bool differ(const Witness& a, const Witness& b) const;
  /// Returns what to call `entry` so that the reader can tell it from `other`.
  [[nodiscard]] std::string entry_name(const Witness& entry, const Witness& other) const;
  void check_committed(LogIndex index, const Witness& entry);
  void check_uncommitted(LogIndex index, const Witness& entry);
  void add_leader(uint64_t event, ServerId server, const KnownState& state);
  void check_later_leaders(uint64_t event, uint64_t term, const CommittedChanges& changes);
  void check_leader_length(uint64_t event, uint64_t term, const Leader& leader);
  void check_leader_entry(uint64_t event, uint64_t term, LogIndex index, const Witness& entry);
  void report(const char* check, std::string text, std::vector<uint64_t> events);

  const TextPool& texts_;
  const ProtocolWords& words_;
  const TraceRules& rules_;
  const ServerNames& names_;
  std::unordered_map<LogIndex, Witness> committed_;
  CommitTerms commit_terms_;
  std::map<uint64_t, Leader> leaders_;  ///< By term.
  uint64_t leaders_checked_ = 0;
  std::vector<Violation> found_;  ///< In the present line: at most one for each check.
};

}  // namespace paxoscope::traces
