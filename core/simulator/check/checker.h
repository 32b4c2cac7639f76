// The built-in invariants of logs and registers, and those that a protocol or its kind adds, checked after every event and only where
// something changed. A value: copy it with the world it watches.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/shared_map.h"
#include "base/text.h"
#include "check/added_invariants.h"
#include "check/byzantine_checks.h"
#include "check/log_theorems.h"
#include "check/register_checks.h"
#include "history/live_history.h"
#include "replica/key_value.h"
#include "storage/memory_sequence.h"
#include "view/observation.h"
#include "world/world.h"

namespace paxoscope {

enum class CheckId : uint8_t {
  decided_agree,
  decided_grow,
  decided_once,
  decided_proposed,
  decided_durable,
  one_leader,
  leader_complete,
  promises_grow,
  facts_hold,
  sealed_kept,
  snapshots_agree,
  resolved_decided,
  cancelled_never,
  applied_once,
  failed_never,
  stores_agree,
  reads_fresh,
  stamps_unique,
  stamps_grow,
  acknowledged_held,
  stamps_ordered,
  linearizable,
  one_certificate,
  reply_correct,
  no_forgery,
  chosen_kept,
  decided_chosen,
  log_matching,
  leader_append_only,
  count
};

struct EntryEvidence;  // replica/protocol_kind.h

struct CheckInfo {
  const char* id;
  const char* name;  ///< for a person, once ProtocolWords::say has read it
  const char* description = "";      ///< A complete sentence, in OmniPaxos's terms like `name`.
  const char* raft_title = nullptr;  ///< Set if the Raft paper has a title of its own for it.

  /// Returns the part of `name` before its summary: "Election Safety".
  std::string_view title() const { return {name, std::string_view(name).find(':')}; }
};

/// Position = CheckId.
const CheckInfo& check_info(CheckId id);
/// The command, or what is said of an entry that is not a client's.
std::string entry_words(const Command& command);
inline constexpr size_t kCheckCount = static_cast<size_t>(CheckId::count);
/// Whether the check has a sense for such a protocol.
bool applies(CheckId id, const ProtocolTraits& traits);
/// Returns whether the invariant is a lemma of the proof of agreement, so that it usually fails some time before agreement does.
bool is_early_warning(std::string_view check_id);

/// Watches one world. Call after_event after every event, in order. The invariants cover correct servers only: a server is
/// exempt from the event that marks it as Byzantine, and what it decided before then still counts.
class Checker {
 public:
  static constexpr size_t kMaxViolations = 16;

  /// `live`: the history is looked at after every event; otherwise only by at_end.
  explicit Checker(const World& world, bool live = true);

  void after_event(const World& world);
  /// For a caller that follows what is chosen anyway, which saves doing that twice. `chosen` has seen the event.
  void after_event(const World& world, const ChosenLog& chosen);
  /// Looks at the whole history at once.
  void at_end(const World& world, const LinearizabilityBudget& budget) {
    if (checks_history_ && history_.look_back(world.history(), applied_, budget)) report(CheckId::linearizable, history_.text(), history_.events());
  }
  const LiveHistory& history() const { return history_; }
  /// Where each client's operation took effect, by operation_key.
  const SharedMap& applied() const { return applied_; }

  bool violated() const { return !violations_.empty(); }
  const std::vector<Violation>& violations() const { return violations_; }
  /// Returns violations() with these names for A, B, C… in their texts.
  std::vector<Violation> named_violations(const std::vector<std::string>& names) const;
  /// The decided log, as far as anybody has learned it: what no server needs to know.
  LogIndex chosen_length() const { return chosen_.length(); }
  const Command& chosen_command(LogIndex index) const { return chosen_.at(index).command; }
  uint32_t leader_changes() const { return leaders_.empty() ? 0 : static_cast<uint32_t>(leaders_.size()) - 1; }
  std::vector<CheckView> describe() const { return describe_with_names({}); }
  std::vector<CheckView> describe_with_names(const std::vector<std::string>& names) const;
  /// What the checker remembers, without times: of two that went different ways after `since_event` and add the same, both will
  /// judge the same future alike. `history` is that of its world.
  void add_to(Hasher& hasher, const History& history, uint64_t since_event) const;

 private:
  /// What a violation is about, as in CheckView.
  struct ViolatedEntry {
    LogIndex index;
    uint64_t attempt_id;
  };
  struct Chosen {
    Command command;
    uint64_t identity;  ///< of the entry; 0: nobody held it when it was called decided
    uint64_t event;  ///< when somebody first decided it
    uint64_t digest; ///< of the state that the entries up to this one add up to
    Epoch ballot;    ///< what that server had promised then: the entry was chosen in it or before
  };
  struct Seen {
    Epoch promised = {0, 0, 0, 0};
    uint64_t promised_event = 0;
    LogIndex decided = 0;        ///< durable
    LogIndex compared = 0;       ///< decided entries compared with the chosen log
    LogIndex snapshot = 0;       ///< snapshots compared with what their entries add up to
    LogIndex applied = 0;        ///< stores compared likewise
    uint64_t decided_event = 0;
    Epoch leads;
    ConfigurationId left = 0;    ///< Facts::left
  };
  /// An entry that a Byzantine server has decided before any correct one. It matters only if the correct servers receive it
  /// inside a snapshot, and so never hold it themselves.
  struct Unconfirmed {
    Command command;
    uint64_t identity;
  };
  struct Led {
    ServerId server;
    uint64_t event;
  };

  /// `chosen` is null if no invariant needs it.
  void check_event(const World& world, const ChosenLog* chosen);
  void check_theorems(const World& world, const World::Host& host, const ChosenLog* chosen, LogIndex decided_before);
  void check_server(const World& world, const World::Host& host, Seen& seen);
  /// Takes note of a mark, a twin or a spare server that was added.
  void count_servers(const World& world);
  void note_unconfirmed(const World::Host& host, Seen& seen);
  void check_signed(const World& world);
  void check_decided(const World& world, const World::Host& host, LogIndex decided,
                     Seen& seen);
  void check_snapshot(const World& world, const World::Host& host, Seen& seen);
  void choose(const World& world, const World::Host& host, LogIndex index);
  void check_told(const World& world);
  void check_failed(const World& world);
  void report_failed(const Command& command, LogIndex index, uint64_t told_event, uint64_t chosen_event) {
    report(CheckId::failed_never,
           concat(operation_id(command.client, command.number), " (", command.label(),
                  ") is applied at index ", index, ", but its client was told that it had failed"),
           {told_event, chosen_event}, {index, command.identity()});
  }
  void check_chosen(const World& world, const World::Host& host, LogIndex index,
                    const Command& command);
  void check_store(const World& world, const World::Host& host, Seen& seen);
  void check_leader(const World& world, const World::Host& host, const Epoch& ballot);
  void check_leaving(const World& world, const World::Host& host);
  void check_kept(const World& world, const World::Host& host, ServerSet members, LogIndex index, uint64_t identity);
  uint32_t durable_holders(const World& world, ServerSet members, LogIndex index, uint64_t identity) const;
  void check_reads(const World& world);
  void check_added(const World& world);
  /// Describes a violation in the kind's own words, or else as the decision followed by `standard_ending`.
  std::string explain(CheckId check, EntryEvidence evidence, const std::string& standard_ending) const;
  void check_registers(const World& world, const World::Host& host);
  void check_ends(const World& world);
  void check_facts(const World& world, const World::Host& host) {
    if (const char* broken = host.facts.broken)
      report(CheckId::facts_hold, concat("an assertion failed at ", name_slot(host.id), ": ", broken), {world.event()});
  }
  void report_registers() {
    for (RegisterChecks::Problem& problem : registers_.take())
      report(static_cast<CheckId>(static_cast<size_t>(CheckId::stamps_unique) + static_cast<size_t>(problem.check)),
             std::move(problem.text), std::move(problem.events));
  }
  void report(CheckId check, const std::string& text, std::vector<uint64_t> events, ViolatedEntry entry = {0, 0}) {
    if (violations_.size() < kMaxViolations) record(check_info(check).id, protocol_->words.say(text), std::move(events), entry);
  }
  /// Keeps a violation, unless the limit is reached. `text` has a name_slot() for each server.
  void record(const char* check, std::string text, std::vector<uint64_t> events, ViolatedEntry entry = {0, 0});
  /// Stands for a server in a violation's text. The names are filled in later, because one violation is shown
  /// with the scenario's names on screen, with others on a slide, and with letters in a trace.
  static std::string name_slot(ServerId id);

  std::vector<Seen> seen_;
  RegisterChecks registers_;     ///< where there is no log
  MemorySequence<Chosen> chosen_;
  std::map<Epoch, Led> leaders_;
  KeyValues state_;              ///< what the chosen commands add up to
  SharedMap decided_;            ///< by Command::identity: index
  SharedMap decided_attempts_;   ///< by AttemptName::key: index
  SharedMap cancelled_attempts_; ///< by AttemptName::key: event
  uint64_t cancelled_sum_ = 0;   ///< of the hashes of those keys
  SharedMap applied_;            ///< by operation_key: AppliedAt
  SharedMap failed_;             ///< by operation_key: event at which its client was told so
  uint64_t looked_at_ = 0;       ///< positions of the history up to here are in failed_
  uint64_t resolved_ = 0;
  const ProtocolInfo* protocol_;
  AddedInvariants added_;
  ByzantineChecks byzantine_;
  LogTheorems theorems_;
  std::optional<ChosenLog> own_chosen_;  ///< Only while the caller passes none.
  std::map<LogIndex, Unconfirmed> unconfirmed_;
  ServerSet exempt_ = 0;         ///< The servers that are marked as Byzantine.
  uint32_t correct_servers_ = 0;
  bool is_signed_;               ///< The protocol signs its messages.
  bool checks_history_;          ///< The protocol promises linearizability.
  bool live_;
  LiveHistory history_;
  std::vector<Violation> violations_;
  std::vector<std::string> slotted_texts_;  ///< The text of each violation, as record() got it.
  std::vector<ViolatedEntry> violated_entries_;  ///< For each violation.
};

}  // namespace paxoscope
