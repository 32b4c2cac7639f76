// Which checks the runs gave evidence for, and which oddities they showed.
#pragma once

#include <bitset>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace paxoscope::testing {

/// In the order of all_checks(). Those that the simulator checks too take their names from its table
/// (check/checker.h).
enum class RaftCheck : uint8_t {
  one_leader,
  one_vote,
  stale_term,
  leader_majority,
  vote_restriction,
  log_matching,
  ack_kept,
  commit_majority,
  commit_term,
  leader_complete,
  decided_agree,
  apply_order,
  snapshots_agree,
  linearizable,
};
inline constexpr size_t kRaftCheckCount = static_cast<size_t>(RaftCheck::linearizable) + 1;
using CheckSet = std::bitset<kRaftCheckCount>;

struct RaftCheckInfo {
  const char* id;    ///< "ack-kept"
  std::string name;  ///< "acknowledged entries stay"
};

std::span<const RaftCheckInfo> all_checks();
const RaftCheckInfo& check_info(RaftCheck check);

struct SkippedCheck {
  std::string id = {};
  std::string name = {};
  std::string reason = {};  ///< A clause without a full stop: "the lab has no clients".
};

/// Something unusual that proves no violation.
enum class Oddity : uint8_t {
  reply_term_zero,
  hidden_entries,
  unflagged_pre_vote,
  unpaired_replies,
  later_value_in_snapshot
};
inline constexpr size_t kOddityCount = static_cast<size_t>(Oddity::later_value_in_snapshot) + 1;

class Coverage {
 public:
  /// Records that a run had the fields that `check` needs.
  void add_evidence(RaftCheck check) { evidence_.set(static_cast<size_t>(check)); }
  /// Records that the user has turned `check` off.
  void disable(RaftCheck check) { disabled_.set(static_cast<size_t>(check)); }
  void add_oddity(Oddity oddity) { oddities_.set(static_cast<size_t>(oddity)); }
  void add_busy_loop(const std::string& line) { busy_loops_.insert(line); }
  void set_snapshots(bool snapshots) { snapshots_ = snapshots; }
  /// Records that a run submitted a command.
  void add_commands() { commands_ = true; }
  void add_raft_message() { raft_messages_ = true; }
  /// Records that the program is a Maelstrom node, and whether its answers to clients were judged.
  void set_nodes(bool store) {
    nodes_ = true;
    store_ = store;
  }
  /// Records that the program is a key/value lab.
  void set_clerks() { clerks_ = true; }
  [[nodiscard]] bool of_clerks() const { return clerks_; }
  [[nodiscard]] bool of_nodes() const { return nodes_; }

  void merge(const Coverage& other);

  /// Lists the checks that were turned off, or for which no run had the fields.
  [[nodiscard]] std::vector<SkippedCheck> skipped() const;
  /// Returns a sentence or two for each oddity and each busy loop.
  [[nodiscard]] std::vector<std::string> remarks() const;

 private:
  /// Returns why a node gave no evidence for `check`, or null if the reason is the same as for any program.
  [[nodiscard]] const char* reason_for_nodes(RaftCheck check) const;

  CheckSet evidence_;
  CheckSet disabled_;
  std::bitset<kOddityCount> oddities_;
  std::set<std::string> busy_loops_;
  bool snapshots_ = false;
  bool commands_ = false;
  bool raft_messages_ = false;
  bool nodes_ = false;
  bool store_ = false;
  bool clerks_ = false;
};

}  // namespace paxoscope::testing
