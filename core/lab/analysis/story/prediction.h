// Questions about what will happen next in a story, for a class to vote on.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/story/comparison_outcome.h"
#include "analysis/story/story_player.h"

namespace paxoscope {

struct Prediction {
  enum class Topic : uint8_t { leader, entry, future, answering_sides, leader_changing_sides };
  struct Option {
    std::string words;
    ServerSet servers = 0;  ///< Those that it names.
  };

  Topic topic = Topic::leader;
  std::string question;
  std::vector<Option> options;
  size_t right = 0;
  /// The event of the step that shows the answer. It is empty if only rest does.
  std::optional<uint64_t> answering_event = {};
  std::string entry = {};  ///< The command that it is about, if any.
};

/// Returns a question about what follows `seen`, if nobody acts in the meantime. It prefers one that fits
/// `view`. There is none unless exactly one answer is right, and none while the story is incomplete.
std::optional<Prediction> predict(const Story& story, const Observation& seen, Subject view);
/// Does the same for a comparison at the run's present moment. `outcome` must be complete.
std::optional<Prediction> predict(const StoryPlayer& story, const ComparisonOutcome& outcome,
                                  const SideNames& names);

/// Works out the story of `run`, or of its two sides, and asks about it.
std::optional<Prediction> predict_afresh(const Run& run, const SideNames& names);

}  // namespace paxoscope
