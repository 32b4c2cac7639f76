// The single list of a run's steps. It knows no screen: the lab, the command line and JavaScript all read it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/story/story_editor.h"

namespace paxoscope {

/// It replays a copy of the run until that has come to rest, which may be after the scenario's end. So it
/// looks ahead of the run, and never moves it.
class Story {
 public:
  /// The run and the catalogue must outlive the story.
  Story(ObservedRun run, const SubjectCatalogue& catalogue);

  /// Takes account of the run's latest actions and its position, and replays at most `max_events` events.
  /// Returns whether the story is complete.
  bool advance(uint64_t max_events = UINT64_MAX);

  [[nodiscard]] const ObservedRun& run() const { return run_; }
  [[nodiscard]] const SubjectCatalogue& catalogue() const { return *catalogue_; }
  /// The last step is Stage::rest once the story is complete. Until then, the latest steps may still change.
  [[nodiscard]] std::span<const StoryStep> steps() const { return steps_; }
  [[nodiscard]] bool is_complete() const { return end_ != StoryEnd::Kind::open; }
  /// Returns whether the story has been worked out so far beyond `step` that it will keep it.
  [[nodiscard]] bool is_final(const StoryStep& step) const {
    return is_complete() || finder_.now().time_us - step.time_us > 2 * finder_.calm_us();
  }
  [[nodiscard]] bool has_violation() const;
  /// Changes whenever steps() does.
  [[nodiscard]] uint64_t revision() const { return revision_; }
  /// Returns how many steps are at or before `event`. A last step that shares its event counts as after it.
  [[nodiscard]] size_t count_until(uint64_t event) const;

 private:
  struct Checkpoint {
    MilestoneFinder finder;
    size_t milestones = 0;
  };

  /// The end, the number of milestones and the event that the last step depends on.
  using EditorInputs = std::tuple<StoryEnd::Kind, size_t, uint64_t>;

  /// Goes back to the last checkpoint that the run's inputs still lead to.
  void follow_inputs();
  /// Returns how the story ends if it can end at the finder's event.
  StoryEnd::Kind find_end();
  void edit();

  ObservedRun run_;
  const SubjectCatalogue* catalogue_;
  MilestoneFinder finder_;
  Milestones milestones_;
  std::vector<Checkpoint> checkpoints_;
  std::vector<StoryStep> steps_;
  StoryEnd::Kind end_ = StoryEnd::Kind::open;
  RunMoment deadline_;  ///< The story is restless if it has no new step by then.
  std::optional<EditorInputs> edited_;
  uint64_t revision_ = 0;
  // The inputs for which all of the above holds.
  uint64_t run_revision_ = 0;
  std::vector<JournalEntry> journal_;
  std::vector<std::string> switches_off_;
  TimeUs duration_us_ = 0;
};

/// Returns the event of the third step before the story's first violation, or 0 if there is no such step.
/// The story must be complete.
uint64_t lead_in_event(const Story& story);

}  // namespace paxoscope
