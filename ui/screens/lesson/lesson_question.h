// The question at a lesson's present place: its options, a lecture's votes, and the verdict on the last
// answer.
#pragma once

#include <string>

#include "lesson/play.h"
#include "ui/views/common/question.h"

namespace paxoscope::ui {

/// The student's answer to an earlier question, which this step judges.
struct JudgedAnswer {
  std::string words = {};  ///< Empty if this step judges none.
  std::string because = {};
  bool right = false;
};

class LessonQuestion {
 public:
  /// Reads the question at `play`'s place. Each question keeps its votes.
  ///
  /// A lecture presents each step of a lesson from the editor as it was written. A step's question then waits
  /// for pose(), and is answered before the next step, unless only a later one shows its answer.
  void read(const LessonPlay& play, bool lecture);
  /// Returns whether the step has a question that is not shown yet.
  [[nodiscard]] bool is_waiting() const { return waiting_ != nullptr; }
  /// Lets the next read() show the waiting question.
  void pose() { posed_ = waiting_; }

  /// It has no options if nothing is asked or revealed.
  [[nodiscard]] const Asked& asked() const { return poll_.present.asked; }
  Asked& asked() { return poll_.present.asked; }
  [[nodiscard]] const JudgedAnswer& judged() const { return judged_; }
  /// Returns whether no later step can show the answer, so that a lecture shows it here.
  [[nodiscard]] bool reveals_here() const { return reveals_here_; }
  [[nodiscard]] bool accepts(size_t option) const { return asked().open && option < asked().options.size(); }

  [[nodiscard]] bool has_votes() const { return asked().all_hands() > 0 || !poll_.others.empty(); }

 private:
  /// Sets the present question's votes aside, and takes up those of `question`, which may be null.
  void switch_votes_to(const Question* question, bool may_be_copy);

  Poll<const Question*> poll_;
  JudgedAnswer judged_;
  const Question* waiting_ = nullptr;
  const Question* posed_ = nullptr;
  bool reveals_here_ = false;
};

}  // namespace paxoscope::ui
