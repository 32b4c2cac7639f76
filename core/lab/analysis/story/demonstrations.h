// The settled cluster with which the lab starts, and a thing to try in it for each subject.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "engine/run/experiment_script.h"
#include "engine/run/run.h"
#include "replica/subjects.h"

namespace paxoscope {

/// An ordinary scenario, which the user can interfere with. It exists for every size of cluster.
struct Demonstration {
  struct Script {
    std::string steps;              ///< In TOML. They follow the start's writes.
    std::string introduction = {};  ///< Explains the moment at which it opens. It may be empty.
    std::string follow_up =
        {};  ///< Further steps, for a run in which an entry would otherwise wait for ever.
  };

  const char* title;
  const char* invitation;
  Subject subject;  ///< The view that shows it.
  TimeUs opens_us;  ///< The lab opens it at this time.
  Script (*script)(uint32_t servers);
  TimeUs story_begins_us = kDemonstrationStartUs;  ///< Earlier steps only set the stage.
  Storyline storyline = Storyline::led_log;        ///< It is for the protocols that have this one.
};

/// Returns the start, followed by the things to try.
std::span<const Demonstration> demonstrations(Storyline storyline = Storyline::led_log);
/// Returns null unless `scenario` is one of them, unchanged.
const Demonstration* find_demonstration(const Scenario& scenario);
/// Returns the scenario for a run with `options`. It has `options.servers` servers, or five if that is 0, and
/// so needs no resizing. For a protocol with another storyline, it is that storyline's start.
Scenario demonstration_scenario(const Demonstration& demonstration, const RunOptions& options);
/// The story of a scenario with this topic begins at its first step.
inline constexpr char kComparisonTopic[] = "Two protocols, step by step";

/// A built-in scenario with two sides, which the start offers too.
struct ReadyMadeComparison {
  const char* id;
  const char* title;
  const char* invitation;
};
std::span<const ReadyMadeComparison> ready_made_comparisons();
/// Returns whether `run` is one of them, in which the user has not acted.
bool is_ready_made_comparison(const Run& run);

/// Returns when the story of `scenario` begins. Earlier steps only set the stage. `demonstration` is null
/// unless it is one.
TimeUs story_start_us(const Scenario& scenario, const Demonstration* demonstration);

/// Creates the run at the moment at which it opens.
std::unique_ptr<Run> start_demonstration(const Demonstration& demonstration, RunOptions options);

}  // namespace paxoscope
