#include "engine/run/run.h"

#include "base/assert.h"
#include "base/text.h"
#include "protocols.h"
#include "engine/file/server_marks.h"
#include "engine/file/writer.h"
#include "engine/run/portable_action.h"
#include "engine/run/variable_conditions.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {

std::vector<std::string> known_protocols() {
  std::vector<std::string> ids;
  for (const Protocol<Command>* protocol : protocols()) ids.emplace_back(protocol->info().id);
  return ids;
}

Result<std::unique_ptr<Run>> Run::create(const Scenario& scenario, const RunOptions& options) {
  RunOptions chosen = options;
  if (chosen.protocol.empty()) chosen.protocol = scenario.protocols.empty() ? protocols()[0]->info().id : scenario.protocols[0];
  const Protocol<Command>* protocol = find_protocol(chosen.protocol);
  if (protocol == nullptr) return fail(concat("unknown protocol ", quote(chosen.protocol), "; expected one of: ",
                                               protocol_list()));
  const auto switches = disabled_rules(protocol->info(), scenario, chosen.switches_off);
  if (!switches) return tl::unexpected<Error>(switches.error());
  Scenario played = scenario;
  if (!chosen.uses_names) played.world.names.clear();
  if (chosen.servers > kMaxServers) return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
  if (chosen.servers != 0) resize_cluster(played.world, chosen.servers);
  ByzantineOptions& byzantine = played.world.byzantine;
  const auto size = static_cast<uint32_t>(played.world.servers.size());
  byzantine.tolerated = std::min(byzantine.tolerated, size - 1);
  byzantine.replies = std::min(byzantine.replies, size);
  if (const auto usable = check_initial_state(played.world, protocol->info()); !usable) return fail(usable.error().text);
  std::unique_ptr<Run> run(new Run(*protocol, std::move(played), chosen));
  std::vector<const Condition*> conditions;
  for (const ScenarioStep& step : scenario.steps) conditions.push_back(&step.when);
  if (const auto known = check_comparisons(conditions, run->simulation()); !known) return fail(known.error().text);
  std::optional<RightSide> right = chosen.right ? chosen.right : scenario.right;
  if (!right || right->protocol == kNobody) return run;
  // As on the left, a rule that the scenario names may belong to another protocol than the chosen one.
  if (!chosen.right && right->protocol.empty())
    std::erase_if(right->switches_off, [&](const std::string& id) { return !protocol->info().has_switch(id); });
  const auto beside = run->stand_beside(*right);
  if (!beside) return tl::unexpected<Error>(beside.error());
  return run;
}

Run::Run(const Protocol<Command>& protocol, Scenario scenario, RunOptions options)
    : simulation_(protocol, std::move(scenario), std::move(options)),
      code_(simulation_),
      stepper_(simulation_, code_),
      describer_(simulation_, code_),
      branches_(simulation_, [this] {
        if (comparison_) comparison_->sync_actions();
      }) {}

Run::~Run() = default;

bool Run::seek(uint64_t event) {
  const uint64_t from = simulation_.event();
  simulation_.seek(event);
  if (comparison_) comparison_->sync_clock();
  return simulation_.event() != from;
}

void Run::pause_at(std::vector<Stop> stops) {
  stepper_.set_breakpoints(std::move(stops));
  if (comparison_) comparison_->sync_breakpoints();
}

const Scenario& Run::named_scenario() const {
  if (!named_scenario_) named_scenario_ = with_named_texts(scenario(), narration_names(scenario()));
  return *named_scenario_;
}

std::vector<Violation> Run::violations(const std::vector<std::string>& names) const {
  std::vector<Violation> violations = simulation_.state().checker.named_violations(names);
  if (!comparison_) return violations;
  const std::vector<Violation> right = beside()->violations(names);
  violations.insert(violations.end(), right.begin(), right.end());
  return violations;
}

Result<void> Run::perform(const Action& action, TimeUs at_us) {
  const TimeUs time_us = std::max(at_us, now_us());
  return branches_.perform(action, time_us, time_us);
}

Result<void> Run::load_journal(std::vector<JournalEntry> journal, JournalMismatch mismatch) {
  if (Result<void> loaded = simulation_.load_journal(std::move(journal), mismatch); !loaded) return loaded;
  branches_.reset();
  if (!comparison_) return {};
  // The right side repeats the actions at the same times, which are known once the left has played them.
  if (!simulation_.journal().empty()) seek(simulation_.journal().back().after_event);
  comparison_->sync_actions();
  seek(0);
  return {};
}

std::vector<SkippedAction> Run::replay_actions_of(Run& source) {
  PAXO_ASSERT(&source != this);
  std::vector<SkippedAction> skipped;
  for (const auto& [time_us, portable] : portable_actions(source.simulation_)) {
    stepper_.catch_up(time_us);
    const Action action = resolve_portable(world(), portable);
    if (const auto performed = branches_.perform(action, time_us, std::max(now_us(), time_us)); !performed)
      skipped.push_back({time_us, action, performed.error().text});
  }
  stepper_.catch_up(source.now_us());
  if (comparison_) comparison_->sync_clock();
  return skipped;
}

Result<std::vector<SkippedAction>> Run::branch_with_rules(std::vector<std::string> switches_off, std::string_view name) {
  if (const Result<void> room = branches_.check_room(); !room) return tl::unexpected<Error>(room.error());
  RunOptions changed = options();
  changed.switches_off = std::move(switches_off);
  changed.servers = 0;  // scenario() has that size already.
  changed.right = RightSide{kNobody};
  const auto replay = create(scenario(), changed);
  if (!replay) return tl::unexpected<Error>(replay.error());
  std::vector<SkippedAction> skipped = (*replay)->replay_actions_of(*this);
  branches_.fork_from((*replay)->simulation(), name);
  return skipped;
}

Result<void> Run::extend() {
  if (end_us() >= kMaxScenarioDurationUs) return fail("the run has reached the longest duration");
  Scenario longer = scenario();
  longer.duration_us = std::min(2 * longer.duration_us, kMaxScenarioDurationUs);
  const Result<std::string> source = write_scenario(longer);
  if (!source) return tl::unexpected<Error>(source.error());
  for (Run* side : {this, comparison_ ? &comparison_->right() : nullptr}) {
    if (side == nullptr) continue;
    side->simulation_.extend_to(longer.duration_us, *source);
    side->named_scenario_.reset();
  }
  return {};
}

std::vector<SkippedAction> Run::skipped_actions(bool on_right) const {
  std::vector<SkippedAction> skipped;
  const Simulation& side = on_right ? beside()->simulation_ : simulation_;
  const std::vector<ScenarioStep>& steps = scenario().steps;
  // Passing over a step is no event, so a story may be at rest before an experiment's last one.
  RunState state = side.last_state();
  const auto is_placing = [&] {
    const size_t next = state.director.reached().size();
    return next < steps.size() && steps[next].author != StepAuthor::none;
  };
  while (is_placing() && side.replay(state)) continue;
  for (const SkippedStepAction& one : state.director.skipped())
    if (!one.reason.empty()) skipped.push_back({one.time_us, steps[one.step].actions[one.action], one.reason});
  if (on_right) skipped.insert(skipped.end(), comparison_->skipped().begin(), comparison_->skipped().end());
  return skipped;
}

Result<void> Run::stand_beside(const RightSide& right) {
  RunOptions changed = options();
  if (!right.protocol.empty()) changed.protocol = right.protocol;
  changed.seed = right.seed.value_or(changed.seed);
  changed.switches_off = right.switches_off;
  changed.plays = Side::right;
  changed.right = RightSide{kNobody};
  auto run = create(scenario(), changed);
  if (!run) return tl::unexpected<Error>(run.error());
  comparison_.emplace(simulation_, stepper_, std::move(*run));
  return {};
}

}  // namespace paxoscope
