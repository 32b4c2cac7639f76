// One question on the screen: its text, its picture, its table and its options.
#pragma once

#include <optional>

#include "ui/screens/practice/exam_attempt.h"
#include "ui/screens/practice/parts.h"
#include "ui/screens/practice/question_player.h"

namespace paxoscope::ui {

/// Lasts for one frame, and changes nothing but the screen.
class QuestionPage {
 public:
  /// What the user has pressed.
  struct Pressed {
    std::optional<size_t> option, proof;
  };

  /// An `open` question can still be answered. Any other is shown with its explanation.
  QuestionPage(Context& context, const PosedQuestion& posed, const QuestionPlayer& player, bool open,
               LessonForm form);

  /// Draws into `view`, down to `foot_top`.
  Pressed draw(const Rect& view, float foot_top);

 private:
  /// Draws the question and, once it is answered, the answer. Returns where the text ends.
  [[nodiscard]] float draw_head(const Rect& head, LessonForm form) const;
  /// Places the picture on the left and the rest on the right, or below each other on a narrow screen.
  void lay_out(const Rect& view, float top, float bottom);
  void make_room_for_outcome(float bottom);
  void draw_picture(LessonLook& look) const;
  /// Returns the pressed row, if rows are the options.
  std::optional<size_t> draw_table(LessonLook& look);
  std::optional<size_t> draw_choices(const Rect& view);
  /// Draws a button for each proof.
  [[nodiscard]] std::optional<size_t> draw_proofs(const Rect& row) const;
  [[nodiscard]] LessonLook look_at(const Observation& seen, LessonForm form, const LessonSizes& sizes) const {
    return {seen, player_.run().timeline(), player_.shown_us(), true, form, sizes, {}};
  }

  Context& context_;
  const PosedQuestion& posed_;
  const exam::Question& question_;
  const QuestionPlayer& player_;
  const Sheet sheet_;
  const LessonForm form_;
  const bool is_wide_, has_history_, has_table_;
  Rect picture_ = {};
  Rect side_ = {};  ///< What is still free of the column for the table and the options.
  float proofs_height_ = 0;
  float outcome_height_ = 0;  ///< 0 unless a proof's outcome takes the table's place.
  bool has_room_for_options_ = true;
};

}  // namespace paxoscope::ui
