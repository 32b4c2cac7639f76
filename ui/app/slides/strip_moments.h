// The moments from which a figure strip is made, on all branches of a run.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope::ui {

/// The state after one event of one branch, and what a strip says about it.
struct StripMoment {
  size_t branch = 0;  ///< A position in StripMoments::branches().
  uint64_t event = 0;
  std::string heading = {};  ///< Without its letter, which follows from its place in the strip.
  std::string caption = {};  ///< May contain **bold** and `code`.
};

/// Replays copies of a run's branches, of its scenario's script and of the solution to its lesson's task.
/// Its labels, headings and captions mark the servers (engine/file/server_marks.h), so that a slide
/// can give them any names.
class StripMoments {
 public:
  /// How strongly a moment is suggested. A strip starts with the best ones.
  enum class Merit : uint8_t { none, filler, outline, essential };

  struct Choice {
    StripMoment moment;  ///< Its heading and caption are empty unless an author wrote them.
    std::string label;
    Merit merit = Merit::none;
  };

  struct Source {
    std::string name;
    Scenario scenario;
    RunOptions options;
    std::vector<JournalEntry> journal = {};
    uint64_t first_event = 0;  ///< Earlier events belong to another branch.
    uint64_t last_event = 0;
    size_t parent = SIZE_MAX;  ///< The branch that it leaves after `first_event`, if that is known.
    std::optional<RightSide> right = {};  ///< As in RunOptions.
    bool is_paper_panel = false;  ///< It leads to a panel of a paper's figure that the script passes by.
    std::unique_ptr<Run> run = nullptr;  ///< Exists only while it is needed, because a run can be large.
  };

  /// `script` and `options` are those of the open lesson, or else of `run`. Without `looks_ahead`, there are
  /// no moments that the user has not reached.
  StripMoments(const Run& run, const Scenario& script, const RunOptions& options, bool looks_ahead);

  /// Lists the choices on one more branch. Call it until it returns false, before anything else.
  bool prepare();
  [[nodiscard]] const std::vector<Source>& branches() const { return branches_; }
  /// Returns the notable moments, by branch and then by event.
  [[nodiscard]] const std::vector<Choice>& choices() const { return choices_; }
  /// Returns the moment that the user is looking at.
  [[nodiscard]] const StripMoment& current() const { return current_; }
  /// Returns the moments with which a strip starts, without their texts.
  [[nodiscard]] std::vector<StripMoment> suggestion() const;

  [[nodiscard]] bool has(const StripMoment& moment) const {
    return moment.branch < branches_.size() && moment.event <= branches_[moment.branch].last_event;
  }
  /// Returns the run of a branch, moved to `event` or to its last event.
  Run& run_at(size_t branch, uint64_t event);
  /// Frees the runs of the branches on which none of `moments` lies.
  void keep_only(const std::vector<StripMoment>& moments);
  /// Returns a moment's observation, in which every copy of a committed entry has CellState::decided.
  Observation observe(const StripMoment& moment, const std::vector<std::string>& names = {});
  /// Does the same for the right side of a comparison, at the same time. Other runs have none.
  std::optional<Observation> observe_right(const StripMoment& moment,
                                           const std::vector<std::string>& names = {});
  /// Identifies a moment's state and rules. Unlike its branch's position, this outlasts new and deleted
  /// branches.
  uint64_t fingerprint(const StripMoment& moment);
  /// Returns `moment`, whose texts must be empty, with its default heading and caption.
  StripMoment described(StripMoment moment);

 private:
  void add_branch(std::string name, const Run& run);
  void add_choice(uint64_t event, std::string label, Merit merit);
  void list_steps(Run& run);
  bool list_story_steps(Run& run);
  void list_notable_events(const Run& run, bool may_suggest);
  void add_paper_panels();
  void add_solution();

  std::vector<Source> branches_;
  std::vector<Choice> choices_;
  size_t listed_ = 0;  ///< The number of branches whose choices are known.
  bool looks_ahead_;
  bool has_script_ = false;  ///< Branch 0 is the script as it is written.
  bool needs_room_ = false;  ///< The logs are long, or there is a state table.
  size_t solution_ = SIZE_MAX;
  StripMoment current_;
};

}  // namespace paxoscope::ui
