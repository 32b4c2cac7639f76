// The stories of a comparison's two sides, merged by time.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/story/story_cursor.h"
#include "engine/run/run.h"

namespace paxoscope {

/// Returns the subjects that can be told of `run`, which may be null, or else null. A comparison is about its
/// leaders, so it has those of its left side if both sides have one.
const SubjectCatalogue* subjects_of(const Run* run);

/// Says which of a story's steps Next stops at.
struct StepChoice {
  TimeUs first_us = 0;                  ///< Earlier steps only set the stage.
  std::optional<Subject> subject = {};  ///< If there is one, the steps of other subjects are passed over.
  bool is_brief = false;  ///< A comparison passes over the steps that only confirm an earlier one.
};

/// Returns the left side for 0, and the right side for 1.
inline const Run& side_of(const Run& run, size_t side) {
  return side == 0 ? run : *run.beside();
}

/// Like StoryCursor, it never moves the run.
class ComparisonStory {
 public:
  struct Stop {
    ComparedMoment moment;
    std::array<const StoryStep*, 2> steps = {};  ///< Null for a side that has no step then.
    bool is_rest = false;  ///< It has the last step of both sides, whose events may be earlier.
  };

  /// Both protocols must have subjects, and `run` must outlive the story.
  ComparisonStory(const Run& run, TimeUs first_us);

  /// Works on each side's story for at most `max_events` events. Returns whether both are complete.
  bool advance(uint64_t max_events = UINT64_MAX);
  [[nodiscard]] bool is_complete() const { return story(0).is_complete() && story(1).is_complete(); }
  /// Changes whenever the steps of either side do.
  [[nodiscard]] uint64_t revision() const { return story(0).revision() + story(1).revision(); }
  [[nodiscard]] const Run& run() const { return run_; }
  [[nodiscard]] const StoryCursor& cursor(size_t side) const { return cursors_[side]; }
  [[nodiscard]] const Story& story(size_t side) const { return cursors_[side].story(); }

  /// Returns the stops, which are valid until advance(). Steps of both sides at one time share a stop.
  [[nodiscard]] std::vector<Stop> stops(const StepChoice& choice) const;
  /// Returns how many of `stops` the run has reached.
  [[nodiscard]] size_t count_passed(const std::vector<Stop>& stops) const;
  /// Returns whether the sides that have a step in `stop` stand at its event.
  [[nodiscard]] bool stands_at(const Stop& stop) const;
  /// Notes whether the run's present moment is told as rest, because that may share it with the stop before.
  void set_at_rest(bool is_at_rest);

 private:
  using Events = std::array<uint64_t, 2>;

  [[nodiscard]] Events events() const { return {run_.event(), run_.beside()->event()}; }
  [[nodiscard]] std::vector<const StoryStep*> steps_of(size_t side, const StepChoice& choice) const;

  const Run& run_;
  std::array<StoryCursor, 2> cursors_;
  std::optional<Events> rest_events_;
};

}  // namespace paxoscope
