#include "analysis/facts/observed_run.h"

#include "analysis/facts/recorded_facts.h"
#include "analysis/facts/simulated_replay.h"
#include "protocols.h"
#include "world/describe_lives.h"

namespace paxoscope {

const ProtocolInfo* ObservedRun::protocol() const {
  if (simulation_ != nullptr) return &simulation_->protocol().info();
  const Protocol<Command>* known = find_protocol(recording_->store().protocol());
  return known != nullptr ? &known->info() : nullptr;
}

const Timeline& ObservedRun::timeline() const {
  return simulation_ != nullptr ? simulation_->timeline() : recording_->timeline();
}

std::vector<std::string> ObservedRun::names() const {
  if (simulation_ != nullptr) return simulation_->state().world.config().names;
  return recording_->names();
}

std::string ObservedRun::beginning(uint64_t event) const {
  return simulation_ != nullptr ? timeline().beginning(event)
                                : traces::without_markup(recording_->title(event));
}

std::unique_ptr<ClusterFacts> ObservedRun::facts_at(uint64_t number) const {
  if (simulation_ == nullptr) return std::make_unique<RecordedFacts>(recording_->store(), number);
  if (number == event()) return std::make_unique<SimulatedFacts>(simulation_->state().world);
  return std::make_unique<SimulatedFacts>(std::make_unique<RunState>(simulation_->state_at(number)));
}

Observation ObservedRun::observe_at(uint64_t number, const LogWindow& window) const {
  const std::unique_ptr<ClusterFacts> facts = facts_at(number);
  Observation seen = facts->observe(window);
  if (facts->world() != nullptr) seen.lives = describe_lives(*facts->world(), seen);
  seen.event.number = number;
  return seen;
}

std::unique_ptr<RunReplay> ObservedRun::replay() const {
  if (simulation_ == nullptr) return std::make_unique<RecordedReplay>(recording_->store());
  return std::make_unique<SimulatedReplay>(*simulation_);
}

}  // namespace paxoscope
