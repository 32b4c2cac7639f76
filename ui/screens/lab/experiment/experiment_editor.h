// The lab's run as a list of actions that can be edited, with its outcome before and after the latest edit.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/experiment/action_track.h"
#include "analysis/story/comparison_outcome.h"
#include "analysis/story/step_text.h"
#include "ui/kit/command.h"
#include "ui/screens/lab/experiment/luck_tool.h"
#include "ui/screens/lab/experiment/vary_tool.h"

namespace paxoscope::ui {

/// It draws nothing, and changes no run: an edit returns the scenario that the lab should play instead.
class ExperimentEditor {
 public:
  enum class Tab : uint8_t { actions, luck, vary };
  struct Column {
    std::string heading;
    Outcomes outcomes;
    Phrases phrases;
  };

  /// Selects the action that `event` has performed, if there is one.
  void open(std::optional<uint64_t> event);
  void close();
  [[nodiscard]] bool is_open() const { return is_open_; }
  /// Forgets the run, because it has been replaced.
  void detach();
  /// Follows the run of `player`, while the list is open. `names` are those of a comparison's sides.
  void refresh(const StoryPlayer& player, const SideNames& names);

  [[nodiscard]] const PlacedActions& actions() const { return actions_; }
  [[nodiscard]] std::optional<size_t> selected() const { return selected_; }
  void select(std::optional<size_t> position);
  /// Returns null unless an action is selected.
  [[nodiscard]] const ActionTrack* track() const { return track_ ? &*track_ : nullptr; }
  /// Returns the outcomes before and after the edit, or those of two sides. It is empty until they are known.
  [[nodiscard]] const std::vector<Column>& columns() const { return columns_; }

  [[nodiscard]] Tab tab() const { return tab_; }
  void open_tab(Tab tab);
  /// Returns whether the story is complete, so that the two tools exist.
  [[nodiscard]] bool has_experiment() const { return luck_ != nullptr; }
  /// These three require has_experiment().
  [[nodiscard]] const Outcomes& outcomes() const { return experiment_->outcomes; }
  LuckTool& luck() { return *luck_; }
  VaryTool& vary() { return *vary_; }
  /// Chooses one of LuckTool::questions(), which later experiments are asked too.
  void ask(size_t question);

  /// Says what the latest edit has changed, or what the open tab has found. Returns null once the run has
  /// moved on.
  [[nodiscard]] const ToldStep* verdict() const { return verdict_ ? &*verdict_ : nullptr; }

  /// Makes the user's next action take the place of the selected one, or ends that.
  void set_replacing(bool is_replacing) { replaced_ = is_replacing ? selected_ : std::nullopt; }
  [[nodiscard]] bool is_replacing() const { return replaced_.has_value(); }

  // These require an open list, and refresh() since the run last changed.
  Result<Scenario> edited(const Run& run, const cmd::EditExperiment& edit);
  /// Requires is_replacing(). With `joins_previous`, it follows the action that has just replaced another.
  Result<Scenario> with_replacement(const Run& run, const Action& action, bool joins_previous);
  /// Call it once the lab has come to rest in the edited scenario. `before` are the earlier outcomes.
  void show_edit(Outcomes before) { before_ = std::move(before); }
  [[nodiscard]] Outcomes before() const { return before_.value_or(Outcomes()); }

 private:
  void describe_edit(const StoryPlayer& player);
  void describe_answer(const StoryPlayer& player);

  bool is_open_ = false;
  std::optional<uint64_t> wanted_event_;
  std::optional<size_t> selected_;
  std::optional<size_t> replaced_;
  bool has_replaced_ = false;  ///< `replaced_` lasts until the next frame, for the rest of the user's choice.

  std::optional<std::vector<JournalEntry>> journal_;  ///< The one for which the members below hold.
  PlacedActions actions_;
  std::optional<ActionTrack> track_;
  std::vector<Column> columns_;
  std::optional<Outcomes> before_;
  std::optional<ToldStep> verdict_;
  StoryPlayer::Events verdict_events_ = {};

  Tab tab_ = Tab::actions;
  std::optional<StoryPlayer::Events>
      asked_events_;  ///< Where the run stood when the tab's question was asked.
  std::optional<StoryOutcome> question_;
  std::unique_ptr<ScriptedExperiment> experiment_;
  std::unique_ptr<LuckTool> luck_;  ///< It refers to `experiment_`.
  std::unique_ptr<VaryTool> vary_;
};

}  // namespace paxoscope::ui
