// Leads through questions that are made from real runs. Practice explains each answer at once, and an exam
// explains them all at its end.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "exam/exam.h"
#include "grading/submission.h"
#include "ui/screens/practice/exam_attempt.h"
#include "ui/screens/practice/exam_bar.h"
#include "ui/screens/practice/parts.h"
#include "ui/screens/practice/question_player.h"

namespace paxoscope::ui {

/// Decides which page of an ExamAttempt is shown, and where each button and key leads.
class ExamScreen {
 public:
  // ExamAttempt documents these.
  void start(const grading::Assignment& assignment);
  void stop() { attempt_.stop(); }
  void take_question(size_t at, exam::Question question) { attempt_.take_question(at, std::move(question)); }
  void recall(std::string_view memo);
  std::string memo() const { return attempt_.memo(); }
  const exam::Plan& plan() const { return attempt_.plan(); }
  bool awaits_student() const { return attempt_.awaits_student(); }
  size_t right_answers() const { return attempt_.right_answers(); }
  bool ended() const { return attempt_.ended(); }
  bool has_answers_to_hand_in() const { return attempt_.has_answers_to_hand_in(); }

  bool started() const { return !attempt_.posed().empty(); }
  /// Returns whether it fills the view.
  bool in_front() const { return started() && !away_; }
  /// Lets another screen be shown. come_back() continues where the user left.
  void leave() { away_ = true; }
  void come_back() { away_ = false; }
  /// Returns the ID that links use.
  std::string id() const { return grading::assignment_id(attempt_.assignment()); }
  /// Returns "Exam: Elections".
  std::string name() const;
  size_t questions() const { return plan().count; }

  // QuestionPlayer documents these.
  bool advance(double now_s, bool still) { return player_.advance(now_s, still); }
  const Run& run() const { return player_.run(); }
  const Observation& seen() const { return player_.seen(); }
  TimeUs shown_us() const { return player_.shown_us(); }
  exam::Moment moment() const { return player_.moment(); }

  /// `due` has the kinds of question that are due for review. Returns the choice that leads to another
  /// screen, if any.
  ExamBarChoice draw(Context& context, const Rect& view, TopBarView& bar, const std::vector<uint32_t>& due);
  /// Handles this frame's named keys.
  void take_keys();
  /// Returns false if the character does nothing here.
  bool take_character(unsigned character);
  struct Answered {
    uint32_t kind;
    bool right;
  };
  /// Returns what the user has answered since the last call.
  std::vector<Answered> take_answered() { return std::exchange(answered_, {}); }
  /// Returns what to announce to a screen reader since the last call.
  std::string take_news() { return std::exchange(news_, {}); }

 private:
  enum class Place : uint8_t { asked, explained, result };

  const PosedQuestion& now() const { return attempt_.posed()[at_]; }
  void show(size_t question, Place place);
  /// Shows the open question, or the result if there is none.
  void show_latest();
  void ask_next_or_end();
  void tick(size_t option);
  void answer();
  /// Does what the filled button says.
  void go_on();
  void say_question();
  FootWords foot() const;
  std::vector<ExamMark> marks() const;
  void draw_page(Context& context, const Rect& view, const Rect& area, LessonForm form,
                 const std::vector<uint32_t>& due);
  void draw_assignment_form(Context& context, const Rect& area);

  ExamAttempt attempt_;
  QuestionPlayer player_;
  size_t at_ = 0;
  Place place_ = Place::asked;
  bool away_ = false;
  std::vector<Answered> answered_;
  std::string news_;
};

}  // namespace paxoscope::ui
