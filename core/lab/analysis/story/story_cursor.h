// Where the user stands in a run's story, and where Next and Back lead from there.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/story/story.h"

namespace paxoscope {

/// It never moves the run. The caller goes to the place that it is given.
class StoryCursor {
 public:
  struct Place {
    RunMoment moment;
    /// The last step is told here. That has no event of its own if every server has stopped, and it also
    /// holds for all later events.
    bool is_rest = false;
    Subject view = Subject::logs;  ///< The view that was open when the user left it. Only Back knows one.
    bool has_view = false;
  };

  /// Steps before `first_us` only set the stage, and are left out.
  StoryCursor(ObservedRun run, const SubjectCatalogue& catalogue, TimeUs first_us)
      : story_(run, catalogue), first_us_(first_us) {}

  /// Works on the story for at most `max_events` events. Returns whether it is complete.
  bool advance(uint64_t max_events);

  [[nodiscard]] const Story& story() const { return story_; }
  /// Returns the step that is told at the run's current event, or null.
  [[nodiscard]] const StoryStep* current() const;
  /// Returns every step at which Next stops.
  [[nodiscard]] std::vector<const StoryStep*> stops(std::optional<Subject> subject) const;
  /// Returns the steps up to the current event, and after it. With a `subject`, only those that concern it.
  [[nodiscard]] std::vector<const StoryStep*> passed(std::optional<Subject> subject) const;
  [[nodiscard]] size_t count_ahead(std::optional<Subject> subject) const;
  /// Returns the groups of servers that have the same role and log at every step. A server that is missing
  /// from one of the steps is in no group.
  [[nodiscard]] std::vector<ServerSet> alike_servers() const;

  /// Returns nothing while the story has not been worked out far enough.
  [[nodiscard]] std::optional<Place> next(std::optional<Subject> subject) const;
  /// Notes that Next leads from the current event, where `view` is open, to `place`.
  void go_forward(const Place& place, Subject view);
  /// Returns where the latest Next began, or else the previous step.
  Place go_back(std::optional<Subject> subject);
  void forget_moves() { moves_.clear(); }

 private:
  struct Move {
    Place from;
    Place to;
  };

  [[nodiscard]] bool is_at_rest() const;
  /// Returns how many of the story's steps are passed.
  [[nodiscard]] size_t position() const;
  [[nodiscard]] bool stops_at(const StoryStep& step, std::optional<Subject> subject) const;

  Story story_;
  TimeUs first_us_;
  uint64_t run_revision_ = 0;
  std::optional<uint64_t> rest_event_;  ///< Where Next has last led to the last step.
  std::vector<Move> moves_;  ///< Back retraces these, because the first may have begun between steps.
};

}  // namespace paxoscope
