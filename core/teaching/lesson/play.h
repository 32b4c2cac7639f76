// A lesson while somebody goes through it: where they are, what they may see, what they answered, and their
// task. It owns the run and plays it; a screen shows `run()` at event `moment()` and draws nothing that
// `hides()` says no to.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/run.h"

namespace paxoscope {

/// What stands in the way of the next step, or follows the last one.
enum class LessonPlace : uint8_t {
  step,      ///< a sentence, and Next
  question,  ///< open: Next is "Show what happens"
  task,  ///< tools and a budget; the run judges. Next is "Let it run", and afterwards goes back to the lesson
  rule_off,       ///< the same script without its rule, stopped where that shows
  last_question,  ///< about the idea, not about this run
  end,            ///< the lesson's question with its answer, and the next lesson
  hook,           ///< before the first step: what went wrong elsewhere, and Next
  hook_again,     ///< behind the last question: the same picture, and why it cannot come to that
  recall,         ///< the lesson's question alone: Next shows its answer
};

class LessonPlay {
 public:
  /// At the lesson's hook, or at its first step if it has none. Fails with a sentence where the scenario is
  /// no lesson.
  static Result<std::unique_ptr<LessonPlay>> create(const Scenario& scenario, const RunOptions& options);

  /// Another one at a hook, in a task and without the rule. A screen may move it about, as the lab does.
  Run& run() { return side_ ? *side_ : *lesson_; }
  const Run& run() const { return side_ ? *side_ : *lesson_; }
  /// Returns the run of the lesson's steps, also at a place that shows another one.
  const Run& script_run() const { return *lesson_; }
  /// The event of run() at which this place stands, also a task: whoever plays there on the screen ends here.
  /// What is asked of this class does not depend on where a screen has moved the run to.
  uint64_t moment() const { return std::min(moment_, run().timeline().last_event); }
  LessonPlace place() const;
  size_t step() const { return step_; }  ///< 0-based; at a hook the first, after the last step that one
  size_t steps() const { return told_.size(); }  ///< those that are told
  /// Whether there is nothing to go back to.
  bool is_at_start() const {
    return hook_screens_.empty() ? place_ == LessonPlace::step && step_ == 0
                                 : place_ == LessonPlace::hook && hook_screen_ == 0;
  }
  /// At a hook: whether this is its last screen, and the step of its script that is shown.
  bool ends_hook() const { return hook_screen_ + 1 == hook_screens_.size(); }
  const ScenarioStep& hook_step() const;
  /// Of a step, and what else stands there: a task has its name as title, a concept question and the end a
  /// question.
  std::string title() const;
  std::string text() const;
  /// Returns what the picture adds at this place.
  Topics draws() const;
  /// Returns what the picture emphasizes at this place, or null if no step of the lesson emphasizes anything.
  const Emphasis* emphasis() const;
  /// Whether a step up to `step` has introduced this protocol variant by name.
  bool has_introduced(std::string_view protocol, size_t step) const;
  /// Returns the lesson with the servers' names in its texts.
  const Lesson& lesson() const { return *named_.lesson; }
  const Scenario& scenario() const { return scenario_; }
  /// The options of the lesson's own run. Those of run() may differ in a task or with the rule disabled.
  const RunOptions& options() const { return lesson_->options(); }

  // --- going on. Each returns false where there is nothing to go to, or where the run never gets there.
  /// After the last step come the concept question, the answer to the hook, the lesson's question and the
  /// end. The task and the rule's switch are offered beside it.
  bool next();
  bool back();  ///< a question there that was passed over is open again
  /// From the step before, once more: `stretches()` are those on the way here again.
  bool again();
  bool go_to(size_t step);
  /// What a screen plays on the way to the present place: from where next() was pressed to `moment()`, at
  /// most 4 s of real time.
  struct Stretch {
    TimeUs from_us, to_us;
  };
  std::vector<Stretch> stretches()
      const;  ///< quiet times between them are left out; empty: there is no way to show
  /// A person has acted in the lesson's own run (in the lab): what the step says may no longer hold. Going
  /// anywhere returns to the script; what was done stays a branch.
  bool strayed() const {
    return !side_ && (lesson_->branches().current() != 0 || !lesson_->journal().empty());
  }

  // --- a question, of a step or at the end
  const Question* question() const;  ///< null: none is open here
  /// The question that given() and right() speak of: the one that is open or was answered here, or that this
  /// step reveals.
  const Question* asked() const;
  std::optional<size_t> given() const;  ///< what was picked
  std::optional<size_t> right() const;  ///< known only once it was answered or skipped
  /// What this step says of an earlier answer, also while it asks a question of its own; no question:
  /// nothing.
  struct Verdict {
    const Question* question = nullptr;
    std::optional<size_t> given, right;
  };
  Verdict verdict() const;
  void answer(size_t choice);  ///< the run stands still: next() shows what happens
  void skip();
  struct Score {
    size_t right = 0, questions = 0;
  };
  Score score() const;  ///< of all its questions, whether they were asked yet or not
  /// While a question is open: titles of later steps, expectations, checks, what is chosen, everything after
  /// this moment.
  bool hides() const { return question() != nullptr; }

  // --- the task
  struct ToolLeft {
    ToolKind kind;
    uint32_t left, of;
  };
  bool has_task() const { return lesson().task.has_value(); }
  bool begin_task();  ///< at its step, in a run of its own; again: from its beginning
  std::vector<ToolLeft> tools() const;
  struct Station {
    std::string words;
    bool passed;
  };
  std::vector<Station> stations() const;   ///< on the way to the goal; empty: none are told
  uint32_t budget_left() const;            ///< uses of all tools together
  Result<void> use(const Action& action);  ///< at moment(); healing, restarting and waiting cost nothing
  bool wait();                             ///< the run goes on until something happens
  /// Takes back what was done last: an action, which gives its tool back, or that the run was let go on.
  bool undo();
  bool can_undo() const { return !done_.empty(); }
  enum class Judged : uint8_t { open, reached, missed };
  Judged judged() const;  ///< by the run, played on
  /// What the run lacked, as the task says it; empty where it does not say, or is not missed.
  std::string lacked() const;
  void show_one_way();
  /// The same with these moves: from the task's beginning, then the run is let go on.
  void play_moves(const std::vector<TaskMove>& moves);
  void leave_task();  ///< back to the lesson, where it was left

  // --- coming back to it
  /// Where somebody is, and what they answered, in a few characters; of a task, where it was begun.
  std::string memo() const;
  /// Goes there again, in a lesson that was just created. What does not fit this lesson is left out.
  void recall(std::string_view memo);

  // --- the rule that it is about
  const std::string& rule_switch() const { return lesson().rule_switch; }  ///< "R5.term"; empty: none
  bool without_rule();  ///< place() is rule_off then; next() goes back and on

 private:
  /// What became of a question.
  struct Given {
    bool done = false;
    std::optional<size_t> picked, right;
  };
  /// Where a task or a run without the rule was begun.
  struct Left {
    LessonPlace place;
    uint64_t moment;
    TimeUs from_us;
  };

  LessonPlay(const Scenario& scenario, const RunOptions& options, std::unique_ptr<Run> run);
  const ScenarioStep& told(size_t step) const { return named_.steps[told_[step]]; }
  /// The question here, and what became of it: of the steps, then of the concept question.
  size_t asked_slot() const;
  size_t revealed_slot() const;  ///< asked before, and answered by this step; SIZE_MAX: none
  const Question* question_of(size_t slot) const;
  void settle(size_t slot, std::optional<size_t> picked);
  /// How one side is played alone.
  RunOptions alone(Side side) const;
  void return_to_script();
  bool play_to(size_t step);
  TimeUs time_of(uint64_t event) const;
  bool begin_hook(LessonPlace place, size_t screen = SIZE_MAX);
  void stand(LessonPlace place, TimeUs from_us);
  /// The editor closes a lesson with its last question, so one without questions has none.
  bool has_closing_question() const;
  bool stand_at_end(LessonPlace place);
  void leave_side();
  void let_run(TimeUs until_us);
  /// Returns when the student, who may play a server, has to choose next: when a new message reaches the
  /// tray, or when nothing is in flight any more while an older one waits there. Otherwise it is the task's
  /// end.
  TimeUs next_choice_us();
  std::optional<uint64_t> goal_event() const;

  const Scenario scenario_;
  const Scenario named_;  ///< The same, for display.
  const RunOptions options_;
  std::vector<size_t> told_;  ///< positions in the scenario's steps
  std::vector<size_t>
      hook_screens_;  ///< Positions in the hook's steps: those with `say` and `text`, and the last.
  size_t hook_screen_ = 0;
  std::unique_ptr<Run> lesson_;            ///< the script, as it is written
  std::unique_ptr<Run> side_;              ///< a hook, a task, the script without the rule
  LessonPlace place_ = LessonPlace::step;  ///< `step` also where its question is open
  size_t step_ = 0;
  uint64_t moment_ = 0;
  TimeUs from_us_ = 0;
  std::vector<Given> given_;  ///< by told step; the last one is of the concept question
  std::optional<Left> left_;
  bool led_to_task_ = false;  ///< next() has, behind the last step
  /// What a person did in the task, and where it stood before.
  struct Done {
    uint64_t moment;
    bool acted;
  };
  std::vector<Done> done_;
  uint64_t task_event_ = 0;             ///< where the task began…
  TimeUs task_end_us_ = 0;              ///< …and until when its goal counts
  uint64_t silent_event_ = UINT64_MAX;  ///< the run was let go on from here, and nothing happened
  struct Looked {
    uint64_t moment;
    std::vector<JournalEntry> journal;
    std::optional<uint64_t> goal;
  };
  mutable std::optional<Looked> looked_;  ///< screens ask in every frame
};

/// Returns whether a message waits in the tray for the student's choice, and no other is in flight. A task is
/// not lost then: Next sends the waiting messages honestly before it lets the run continue.
bool is_stalled_on_tray(const Observation& seen);

/// Plays on past violations to `until_us`, or up to one of this name; true: there is one.
bool play_past(Run& run, TimeUs until_us, const std::string& check = {});
/// Likewise up to a told step, from the last event that was computed on; false: it never comes.
bool play_to_step(Run& run, size_t step);

/// Returns whether the run has the protocols that its scenario narrates. With others, a lesson's sentences
/// and answers would be false. A comparison needs both sides, so this is false for its task and its opening
/// example.
bool has_narrated_protocols(const Run& run);

}  // namespace paxoscope
