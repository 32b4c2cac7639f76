// Where the user stands in the story of a run or a comparison, and where Next and Back lead from there.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "analysis/story/story.h"
#include "engine/run/run.h"

namespace paxoscope {

/// Returns the subjects that can be told of `run`, which may be null, or else null. A comparison is about its
/// leaders, so it has those of its left side if both sides have one.
const SubjectCatalogue* subjects_of(const Run* run);

/// Returns the left side for 0, and the right side for 1.
inline const Run& side_of(const Run& run, size_t side) {
  return side == 0 ? run : *run.beside();
}

/// Moves a run, or both sides of a comparison, to `moment`.
void seek_moment(Run& run, const ComparedMoment& moment);

/// Returns the view that follows a story from the view `open` to `step`, which `best` tells best. An action
/// leaves the user in a view that has something to say about it.
Subject view_at_step(const SubjectCatalogue& catalogue, const StoryStep& step, std::optional<Subject> best,
                     Subject open);

/// Says which of a story's steps Next stops at.
struct StepChoice {
  TimeUs first_us = 0;                  ///< Earlier steps only set the stage.
  std::optional<Subject> subject = {};  ///< If there is one, the steps of other subjects are passed over.
  bool is_brief = false;                ///< The steps that only confirm an earlier one are passed over.
  std::vector<uint64_t> events =
      {};  ///< If there are any, an author has kept only the steps at these events.

  bool operator==(const StepChoice&) const = default;
};

/// A cursor over the steps of one or two sides, which are merged by time. Its position is that of the run,
/// so anything else may move the run too.
class StoryPlayer {
 public:
  struct Stop {
    ComparedMoment moment;
    std::array<const StoryStep*, 2> steps = {};  ///< Null for a side that has no step then.
    bool is_rest = false;  ///< It has the last step of each side, whose event may be earlier.
  };
  /// The current event of each side. It is 0 for a side that does not exist.
  using Events = std::array<uint64_t, 2>;
  /// Moves the run.
  using Seek = std::function<void(const ComparedMoment&)>;

  /// The run must have subjects, and must outlive the player.
  explicit StoryPlayer(const Run& run, const StepChoice& choice = {});
  StoryPlayer(const Recording& recording, const SubjectCatalogue& catalogue);
  StoryPlayer(const StoryPlayer&) = delete;
  StoryPlayer& operator=(const StoryPlayer&) = delete;

  /// Takes account of the run's actions and position, and works on each side's story for at most `max_events`
  /// events. Returns whether all are complete. This and choose() invalidate earlier stops and steps.
  bool advance(uint64_t max_events = UINT64_MAX);
  void choose(const StepChoice& choice);

  /// Returns null for a recording.
  [[nodiscard]] const Run* run() const { return run_; }
  [[nodiscard]] size_t sides() const { return stories_.size(); }
  [[nodiscard]] const Story& story(size_t side = 0) const { return stories_[side]; }
  [[nodiscard]] const StepChoice& choice() const { return choice_; }
  [[nodiscard]] bool is_complete() const;
  /// Changes whenever the stops do.
  [[nodiscard]] uint64_t revision() const { return revision_; }
  /// Changes whenever a story does.
  [[nodiscard]] uint64_t stories_revision() const { return stories_revision_; }
  [[nodiscard]] Events events() const;

  /// The last stop is rest once the stories are complete.
  [[nodiscard]] std::span<const Stop> stops() const { return stops_; }
  /// Returns the stops that the run has reached.
  [[nodiscard]] std::span<const Stop> passed() const;
  [[nodiscard]] bool is_at_rest() const;
  /// Returns the step at the side's current event, or null. In a single run, that may be one at which Next
  /// does not stop.
  [[nodiscard]] const StoryStep* current(size_t side = 0) const;
  /// Returns the side's step in the latest of the passed stops that has one, or null.
  [[nodiscard]] const StoryStep* latest(size_t side) const;
  /// Returns the event since which the picture of `step` marks what has changed.
  [[nodiscard]] uint64_t event_before(size_t side, const StoryStep& step) const;
  /// Returns the groups of servers that have the same role and log at every step. A server that is missing
  /// from one of the steps is in no group.
  [[nodiscard]] std::vector<ServerSet> alike_servers(size_t side) const;

  /// Returns where Next leads, or nothing while that is not known yet. At rest, it leads nowhere else.
  [[nodiscard]] std::optional<Stop> next_stop() const;
  /// Goes to `stop`, which next_stop() has returned, and remembers that the user has left `view` here.
  void go_forward(const Stop& stop, Subject view, const Seek& seek);
  /// Goes to where the latest Next began, and returns the view that was open there. Without such a move, it
  /// goes to the previous stop, and returns nothing.
  std::optional<Subject> go_back(const Seek& seek);
  void forget_moves() { moves_.clear(); }

 private:
  struct Move {
    Events from;
    Events to;
    Subject view;
  };

  [[nodiscard]] bool sets_stage(const Story& story, const StoryStep& step) const;
  [[nodiscard]] std::vector<const StoryStep*> chosen_steps(size_t side) const;
  void list_stops();
  [[nodiscard]] bool has_reached(const Stop& stop) const;
  [[nodiscard]] bool stands_at(const Stop& stop) const;
  /// Returns the moment at which the user chose the action of `stop`.
  [[nodiscard]] ComparedMoment moment_before(const Stop& stop) const;

  const Run* run_ = nullptr;
  std::vector<Story> stories_;
  StepChoice choice_;
  std::vector<Stop> stops_;
  uint64_t revision_ = 0;
  uint64_t stories_revision_ = 0;  ///< The sum of the stories' revisions, for which `stops_` holds.
  uint64_t run_revision_ = 0;
  /// Where Next has last led to rest. That has no event of its own if every server has stopped.
  std::optional<Events> rest_events_;
  std::vector<Move> moves_;  ///< Back retraces these, because the first may have begun between stops.
};

}  // namespace paxoscope
