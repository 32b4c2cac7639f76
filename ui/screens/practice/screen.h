// Questions made from real runs, on the screen: asked, answered, and shown to be so by a run that plays. Practice explains each at once,
// an exam all at its end.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "exam/exam.h"
#include "grading/submission.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {

class ExamScreen {
 public:
  /// With a pass mark, the exam asks for the student's name first and withholds its answers.
  void start(const grading::Assignment& assignment);
  /// Returns whether plan() is provisional, because the questions depend on a student who is not known yet.
  bool awaits_student() const { return assignment_.individual && plan_ == assignment_.plan; }
  void stop() { all_.clear(), ahead_.clear(); }
  /// The question at this position, drawn ahead elsewhere. Without it the screen draws it when it is asked, which may take a second.
  void take_question(size_t at, exam::Question question);
  bool started() const { return !all_.empty(); }
  /// It fills the view.
  bool in_front() const { return started() && !away_; }
  /// Something else is shown; come_back() goes on where it was left.
  void leave() { away_ = true; }
  void come_back() { away_ = false; }
  /// As addresses name it.
  std::string id() const { return grading::assignment_id(assignment_); }
  const exam::Plan& plan() const { return plan_; }
  /// "Exam: Elections"
  std::string name() const;
  size_t questions() const { return plan_.count; }
  size_t right_answers() const;
  bool ended() const { return ended_early_ || (all_.size() == plan_.count && all_.back().answered); }
  /// What was answered so far, as a result's code.
  std::string memo() const;
  /// Returns whether the student is part of the way through an exam that a teacher has set.
  bool has_answers_to_hand_in() const;
  /// Goes on behind these answers, in an exam that was just started. A code of another exam changes nothing.
  /// An LMS starts a new attempt with the memo "student:" followed by the student's ID.
  void recall(std::string_view memo);

  /// Before anything is drawn. Returns whether something moves.
  bool advance(double now_s, bool still);
  const Run& run() const { return *run_; }
  const Observation& seen() const { return seen_; }
  TimeUs shown_us() const { return shown_us_; }
  /// The moment in view, for the lab.
  exam::Moment moment() const;

  enum class Wish : uint8_t { none, lab, end };
  /// `due`: kinds of questions that are to come again.
  Wish draw(Context& context, const Rect& view, TopBarView& bar, const std::vector<uint32_t>& due);
  /// Named keys of this frame, and characters. False: it does nothing here.
  void take_keys();
  bool take_character(unsigned character);
  struct Answered {
    uint32_t kind;
    bool right;
  };
  /// What a person has answered since the last call.
  std::vector<Answered> take_answered() { return std::exchange(answered_, {}); }
  /// What readers are told since the last call.
  std::string take_news() { return std::exchange(news_, {}); }

 private:
  enum class Place : uint8_t { asked, explained, result };
  struct Given {
    exam::Question question;
    std::vector<bool> ticked;
    bool answered = false;
    bool right() const;
  };

  /// Whether the correct answers stay secret even after the last question.
  bool withholds_answers() const;
  grading::Submission submission() const;
  /// Switches to the questions of the student who has just been identified.
  void use_student_plan();
  /// Returns the kind of each question that was answered wrongly or not at all.
  std::vector<uint32_t> missed_kinds() const;
  void end_early();
  Wish draw_end_menu(Context& context, const Rect& view, TopBarView& bar);
  Wish draw_assignment_form(Context& context, const Rect& view, const Rect& top, TopBarView& bar);
  Given& now() { return all_[at_]; }
  const Given& now() const { return all_[at_]; }
  void show(size_t question, Place place);
  void ask_next();
  void ask_next_or_end() { ended() ? show(at_, Place::result) : ask_next(); }
  void tick(size_t option);
  void answer();
  /// What the filled button does.
  void go_on();
  void play_proof(size_t proof);
  void calm_picture();
  void say_question();
  /// Why the answer is right, and what is wrong with the one that was given.
  std::string reason() const;
  FootWords foot() const;

  float draw_head(Context& context, const Rect& head, LessonForm form) const;
  void draw_question(Context& context, const Rect& view, LessonForm form, const Rect& foot);
  void draw_result(Context& context, const Rect& area, const std::vector<uint32_t>& due);
  void draw_code(Context& context, const Rect& row);
  void draw_proofs(Context& context, const Rect& row);
  Wish draw_bar(Context& context, const Rect& bar, TopBarView& view);

  grading::Assignment assignment_;
  exam::Plan plan_;  ///< This student's questions.
  std::string student_, student_number_;
  bool asks_name_ = false, ended_early_ = false;
  std::vector<Given> all_;
  std::map<size_t, exam::Question> ahead_;  ///< by position
  size_t at_ = 0;
  Place place_ = Place::asked;
  bool away_ = false, still_ = false;

  std::unique_ptr<Run> run_;   ///< of the question, or of what is shown to come of it
  Observation asked_of_;       ///< the question's moment
  Observation seen_;
  TimeUs shown_us_ = 0;
  size_t proof_ = SIZE_MAX;    ///< that plays or has played; none: the question's moment
  bool played_ = false;
  struct Movement {
    TimeUs from_us = 0, to_us = 0;
    double start_s = -1, length_s = 0;  ///< 0: nothing moves
  } movement_;
  std::vector<Answered> answered_;
  std::string news_;
};

}  // namespace paxoscope::ui
