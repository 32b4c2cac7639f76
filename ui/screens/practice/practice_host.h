// Practice and exams as a screen of the App.
#pragma once

#include "ui/screens/common/screen.h"
#include "ui/screens/practice/screen.h"

namespace paxoscope::ui {

/// Connects an ExamScreen to the keyboard, the review schedule and the other screens.
class PracticeHost final : public AppScreen {
 public:
  using AppScreen::AppScreen;

  void start(const grading::Assignment& assignment);
  ExamScreen& exam() { return exam_; }
  [[nodiscard]] const ExamScreen& exam() const { return exam_; }
  /// Returns whether an exam, as opposed to practice, has been started. It allows no search and no
  /// navigation.
  [[nodiscard]] bool is_graded() const { return graded_ && exam_.started(); }
  /// Tells the platform if an exam has begun or ended since the last call.
  void report_to_platform();

  bool draw() override;
  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override { return Section::practice; }

 private:
  [[nodiscard]] HelpWords help(const Frame& frame) const override;

  ExamScreen exam_;
  bool graded_ = false;
  std::string reported_id_;
};

}  // namespace paxoscope::ui
