// Changes a list of placed actions, and turns it into a scenario. To edit, vary or compare an experiment is
// to play that scenario.
#pragma once

#include <span>

#include "engine/run/placed_actions.h"

namespace paxoscope {

/// The topic of the lab's start and its demonstrations, which come with the program like built-in scenarios.
inline constexpr char kDemonstrationTopic[] = "Demonstrations";
/// The start's writes are complete by this time. They are no part of a demonstration's story.
inline constexpr TimeUs kDemonstrationStartUs = 900'000;

/// Returns whether the scenario's step at `position` only sets the stage, as the writes of the lab's start
/// do.
bool sets_stage(const Scenario& scenario, size_t position);
/// Returns when the stage has been set, or 0 if no step sets it.
TimeUs stage_end_us(const Scenario& scenario);
/// Returns whether any step has this author.
bool has_steps_by(const Scenario& scenario, StepAuthor author);
/// Returns whether the script treats two sides differently, which one list of places cannot.
bool has_sided_steps(const Scenario& scenario);
/// Returns whether its script has questions or expectations, or with `counts_remarks` any narration. Places
/// lose those.
bool is_narrated(const Scenario& scenario, bool counts_remarks);

/// Copies the timing and the condition.
void copy_place(const ScenarioStep& from, ScenarioStep& to);
/// The later actions keep their places. If the next one's was counted from this action, or from what became
/// of its write, it is now counted from where this one was.
void remove_action(PlacedActions& actions, size_t position);
/// Removes all actions for which `is_removed` holds, and returns how many.
size_t remove_actions(PlacedActions& actions, bool (*is_removed)(const PlacedAction&));
/// Makes the actions from `first` on name their messages, because an earlier change gives these other
/// numbers.
void name_messages(PlacedActions& actions, size_t first);
/// After an action has been added or removed: turns each partition that has healed no link, but now might,
/// into its cut.
void keep_links_cut(PlacedActions& actions);
/// Returns the middle of the range of latencies, but at least 1.
TimeUs usual_latency_us(const WorldConfig& world);
/// The range of latencies changes in proportion.
void set_usual_latency(WorldConfig& world, TimeUs latency_us);
/// The heartbeat interval and the servers' own timeouts change in proportion.
void set_election_timeout(WorldConfig& world, TimeUs timeout_us);
/// Prepares the actions for a run with the setup `after`. A delay of a few messages grows with the latency,
/// and any other with the election timeout. Actions lose the servers that are gone, unless nothing would be
/// left.
void adapt_actions(PlacedActions& actions, const WorldConfig& before, const WorldConfig& after);

/// Returns the steps of a script. Actions that follow each other at once share one.
std::vector<ScenarioStep> script_of(std::span<const PlacedAction> actions);
/// Returns `scenario` with that script, long enough to play it, and without its lesson and expectations. Its
/// `edited_source` has its text.
Result<Scenario> with_script(Scenario scenario, std::span<const PlacedAction> actions);

}  // namespace paxoscope
