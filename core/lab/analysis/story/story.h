// The single list of a run's steps. It knows no screen: the lab, the command line and JavaScript all read it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include "analysis/account/account.h"
#include "analysis/story/story_editor.h"

namespace paxoscope {

/// Returns the subjects that the run's story is told in, or null if its protocol has none.
const SubjectCatalogue* told_subjects(const Simulation& simulation);

/// It advances an account until the run has come to rest, which may be after the scenario's end. So it looks
/// ahead of the run, and never moves it.
class Story {
 public:
  /// The run and the catalogue must outlive the story.
  Story(ObservedRun run, const SubjectCatalogue& catalogue);

  /// Takes account of the run's latest actions and its position, and replays at most `max_events` events.
  /// Returns whether the story is complete.
  bool advance(uint64_t max_events = UINT64_MAX);

  [[nodiscard]] const ObservedRun& run() const { return account_.run(); }
  [[nodiscard]] const SubjectCatalogue& catalogue() const { return account_.catalogue(); }
  /// The steps are chosen from this. It reaches at least as far as they do.
  [[nodiscard]] const Account& account() const { return account_; }
  /// The last step is Stage::rest once the story is complete. Until then, the latest steps may still change.
  [[nodiscard]] std::span<const StoryStep> steps() const { return steps_; }
  [[nodiscard]] bool is_complete() const { return end_ != StoryEnd::Kind::open; }
  /// Returns whether the story has been worked out so far beyond `step` that it will keep it.
  [[nodiscard]] bool is_final(const StoryStep& step) const {
    return is_complete() || finder().now().time_us - step.time_us > 2 * finder().calm_us();
  }
  [[nodiscard]] bool has_violation() const;
  /// Changes whenever steps() does.
  [[nodiscard]] uint64_t revision() const { return revision_; }

 private:
  /// The end, the number of milestones and the event that the last step depends on.
  using EditorInputs = std::tuple<StoryEnd::Kind, size_t, uint64_t>;

  [[nodiscard]] const MilestoneFinder& finder() const { return account_.finder(); }
  /// Returns how the story ends if it can end at the finder's event.
  StoryEnd::Kind find_end();
  void edit();

  Account account_;
  std::vector<StoryStep> steps_;
  StoryEnd::Kind end_ = StoryEnd::Kind::open;
  std::optional<EditorInputs> edited_;
  uint64_t revision_ = 0;
};

/// Returns the event of the third step before the story's first violation, or 0 if there is no such step.
/// The story must be complete.
uint64_t lead_in_event(const Story& story);

}  // namespace paxoscope
