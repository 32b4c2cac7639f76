// Goes through a simulation on a copy, so the run itself records nothing for the analyses.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "analysis/facts/simulated_facts.h"

namespace paxoscope {

/// It reads the simulation's journal as it goes, so it stays valid while the actions before its event do.
class SimulatedReplay final : public RunReplay, private Recorder {
 public:
  explicit SimulatedReplay(const Simulation& simulation);

  [[nodiscard]] std::unique_ptr<RunReplay> copy() const override;
  [[nodiscard]] const ClusterFacts& facts() const override { return facts_; }
  std::optional<FactsStep> advance() override;
  [[nodiscard]] std::optional<ChosenEntry> chosen_at(LogIndex index) const override;
  [[nodiscard]] std::span<const MessageFacts> in_flight() const override { return memory_.in_flight; }
  [[nodiscard]] bool awaits_input() const override;
  [[nodiscard]] bool is_disturbed() const override { return state_.progress.is_disturbed(); }

 private:
  struct OpenRequest {
    ServerId server = 0;
    uint64_t number = 0;  ///< As its server counts; 0 if it was settled in the event that made it.
    EntryName name;
  };
  /// What the replay remembers besides the state.
  struct Memory {
    LogIndex chosen = 0;  ///< Every index up to here is chosen.
    size_t violations = 0;
    std::vector<MessageFacts> in_flight;
    std::vector<OpenRequest> requests;
    std::vector<uint64_t>
        late;  ///< The IDs of the messages in flight that an action has delayed or duplicated.
  };

  SimulatedReplay(const Simulation& simulation, RunState state, Memory memory);

  void event_begins(const EventInfo& info) override;
  void sent(const FlightInfo& flight, const Envelope& message) override;
  void released(const FlightInfo& flight, const Envelope& message) override;
  void delivered(const FlightInfo& flight) override { step_.delivered = land(flight); }
  void lost(const FlightInfo& flight, bool /*by_person*/) override { land(flight); }
  void withheld(const FlightInfo& flight) override { land(flight); }

  /// Removes a message from those in flight, and returns it.
  MessageFacts land(const FlightInfo& flight);
  std::optional<ChosenEntry> newly_chosen();
  bool has_new_violation();
  void note_delayed_message();
  void add_proposal();
  void add_outcomes();
  void add_overwritten_futures();

  const Simulation& simulation_;
  RunState state_;
  SimulatedFacts facts_{state_.world};
  Memory memory_;
  FactsStep step_;                     ///< Of the event that is being played.
  std::map<uint64_t, TimeUs> due_us_;  ///< During an action that delays a message: when each was due before.
};

}  // namespace paxoscope
