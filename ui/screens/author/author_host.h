// The lesson editor as a screen of the App.
#pragma once

#include <memory>

#include "lesson/play.h"
#include "ui/screens/author/screen.h"
#include "ui/screens/common/run_player.h"

namespace paxoscope::ui {

/// Owns the run from which an AuthorScreen makes a lesson, and plays it.
class AuthorHost final : public AppScreen {
 public:
  using AppScreen::AppScreen;

  void start(std::unique_ptr<Run> run);
  /// Replaces the draft, after start(), by a saved one that has been reattached to the run.
  void resume(Draft draft);
  /// A lesson must be being written.
  [[nodiscard]] const Draft& draft() const { return editor_.draft(); }
  /// Closes the draft and returns the run, with everything that the author did in it.
  std::unique_ptr<Run> finish();
  /// Returns null unless a lesson is being written.
  [[nodiscard]] Run* run() const { return run_.get(); }
  RunPlayer& player() { return player_; }
  [[nodiscard]] const RunPlayer& player() const { return player_; }
  void show_saving(Saving saving) { saving_ = saving; }
  /// Returns the draft, ready to be played from its beginning.
  [[nodiscard]] Result<std::unique_ptr<LessonPlay>> play_draft() const;

  bool draw() override;
  void apply(const Command& command) override;
  void on_hidden() override { player_.play(false); }
  [[nodiscard]] Section section() const override { return Section::lab; }
  [[nodiscard]] bool wants_wheel(ImVec2 /*pointer*/) const override { return true; }

 private:
  [[nodiscard]] HelpWords help(const Frame& frame) const override;
  /// Captures the present moment. If that is a step already, it captures the next event after the last step.
  void add_step();
  /// Runs to the next decided entry or leader. If none follows, it stays where it is and says so.
  void run_to_next(StepUnit unit);
  /// Performs an action in the run, as one change for undo().
  void perform_action(const cmd::Perform& command);
  void undo();
  void redo();
  void show_version(Draft version);
  void draw_share_menu(Context& context);
  void export_draft(ShareKind kind);

  std::unique_ptr<Run> run_;
  RunPlayer player_;
  AuthorScreen editor_;
  EditHistory history_;
  Saving saving_ = Saving::not_needed;
};

}  // namespace paxoscope::ui
