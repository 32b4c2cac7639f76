// One student's way through an exam or a round of practice: the questions so far, and the answers given.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "exam/exam.h"
#include "grading/submission.h"

namespace paxoscope::ui {

/// A question that has been put to the student.
struct PosedQuestion {
  exam::Question question;
  std::vector<bool> ticked;
  bool answered = false;

  /// Toggles `option`, or selects it if only one option can be right.
  void tick(size_t option);
  [[nodiscard]] bool has_tick() const;
  /// Returns the answer in which bit i stands for option i.
  [[nodiscard]] uint32_t ticked_bits() const;
  [[nodiscard]] bool is_right() const { return exam::is_correct(question, ticked_bits()); }
  /// Says why the key is right, and what is wrong with the answer that was given.
  [[nodiscard]] std::string reason() const;
};

/// Draws nothing, and knows nothing of what is on the screen. Only its last question can be unanswered.
class ExamAttempt {
 public:
  /// Poses the first question. With a pass mark, the attempt asks for the student's name first.
  void start(const grading::Assignment& assignment);
  void stop();
  /// Stores the question at this position, drawn ahead elsewhere. Without it, pose_next() may take a second.
  void take_question(size_t position, exam::Question question);
  void pose_next();
  void end_early() { ended_early_ = true; }

  /// The fields of the form that asks for the student's name.
  std::string& student_name() { return student_; }
  std::string& student_number() { return student_number_; }
  /// Ends that form. In an individual exam, this replaces the questions.
  void confirm_student();

  /// Returns what was answered so far, as a result code.
  [[nodiscard]] std::string memo() const;
  /// Continues after these answers, in an attempt that was just started. An LMS starts a new attempt with the
  /// memo "student:" followed by the student's ID. Returns false, and changes nothing, for another exam's
  /// code.
  bool recall(std::string_view memo);

  [[nodiscard]] const grading::Assignment& assignment() const { return assignment_; }
  /// Returns this student's plan.
  [[nodiscard]] const exam::Plan& plan() const { return plan_; }
  [[nodiscard]] const std::vector<PosedQuestion>& posed() const { return posed_; }
  PosedQuestion& latest() { return posed_.back(); }
  [[nodiscard]] bool asks_name() const { return asks_name_; }
  /// Returns whether plan() is provisional, because the questions depend on a student who is not known yet.
  [[nodiscard]] bool awaits_student() const { return assignment_.individual && plan_ == assignment_.plan; }
  [[nodiscard]] bool ended() const {
    return ended_early_ || (posed_.size() == plan_.count && posed_.back().answered);
  }
  /// Returns whether the correct answers stay secret even after the last question.
  [[nodiscard]] bool withholds_answers() const;
  /// Returns whether the student is part of the way through an exam that a teacher has set.
  [[nodiscard]] bool has_answers_to_hand_in() const;
  [[nodiscard]] size_t right_answers() const;
  /// Returns the kind of each question that was answered wrongly or not at all.
  [[nodiscard]] std::vector<uint32_t> missed_kinds() const;
  [[nodiscard]] grading::Submission submission() const;
  /// Returns "Leader election", "Byzantine faults" or "Mixed topics, hard".
  [[nodiscard]] std::string subject() const;

 private:
  /// Switches to the questions of the student who has just been identified.
  void use_student_plan();

  grading::Assignment assignment_;
  exam::Plan plan_;
  std::string student_, student_number_;
  bool asks_name_ = false, ended_early_ = false;
  std::vector<PosedQuestion> posed_;
  std::map<size_t, exam::Question> ahead_;  ///< By position.
};

}  // namespace paxoscope::ui
