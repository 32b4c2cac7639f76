// Reads the facts of a recording from what its servers have reported.
#pragma once

#include <array>

#include "analysis/facts/cluster_facts.h"
#include "engine/recording/event_store.h"
#include "replica/subjects.h"

namespace paxoscope {

class RecordedFacts final : public ClusterFacts {
 public:
  RecordedFacts(const traces::EventStore& store, uint64_t event);

  [[nodiscard]] uint64_t event() const override { return event_; }
  [[nodiscard]] TimeUs now_us() const override { return store_.timeline().timeline().event_times_us[event_]; }
  [[nodiscard]] ServerSet servers() const override;
  [[nodiscard]] ServerFacts server(ServerId id) const override;
  [[nodiscard]] uint64_t identity(ServerId id, LogIndex index) const override;
  [[nodiscard]] bool may_lack_entries() const override { return true; }
  [[nodiscard]] EntryName entry(ServerId id, LogIndex index) const override;
  [[nodiscard]] ServerView describe(ServerId id) const override;
  [[nodiscard]] std::vector<Configuration> configurations(ServerId id) const override;
  [[nodiscard]] QuorumSizes quorums(ServerId id, ConfigurationId configuration,
                                    ServerSet members) const override;
  [[nodiscard]] Observation observe(const LogWindow& window) const override;

 private:
  friend class RecordedReplay;

  [[nodiscard]] traces::ServerState state(ServerId id) const;
  [[nodiscard]] traces::ReportedEntry reported_entry(ServerId id, LogIndex index) const;

  const traces::EventStore& store_;
  uint64_t event_;
  LogOrder log_order_ = LogOrder::last_entry;
  /// Without a ballot election, only the messages that a replay has seen tell which leader a server knows.
  std::array<Epoch, kMaxServerId + 1> follows_ = {};
};

/// An entry counts as chosen once a quorum has reported it in its leader's epoch, and on disk if it reports
/// its disk.
class RecordedReplay final : public RunReplay {
 public:
  explicit RecordedReplay(const traces::EventStore& store) : store_(store), facts_(store, 0) {}

  [[nodiscard]] std::unique_ptr<RunReplay> copy() const override;
  [[nodiscard]] const ClusterFacts& facts() const override { return facts_; }
  std::optional<FactsStep> advance() override;
  [[nodiscard]] std::optional<ChosenEntry> chosen_at(LogIndex index) const override;
  /// A recording is read to its end.
  [[nodiscard]] bool awaits_input() const override { return true; }

 private:
  /// Returns the server that has just heard from a leader that is new to it, or 0.
  ServerId follow_leader(const ArrowRecord& message);
  std::optional<ChosenEntry> newly_chosen();
  /// Returns the entry at `index` in the log of `leader_`, with the quorum that has accepted it, or none.
  [[nodiscard]] ChosenEntry leader_entry(LogIndex index) const;

  const traces::EventStore& store_;
  RecordedFacts facts_;
  ServerSet known_ = facts_.servers();
  Epoch leader_;         ///< The highest epoch that a server has led.
  LogIndex chosen_ = 0;  ///< Every index up to here is chosen.
};

}  // namespace paxoscope
