// A lesson in the making: moments of a run that a person captured, and what is said and asked at each. The
// run is theirs, acted upon by hand; the lesson that comes of it plays all that was done.
#pragma once

#include <string>
#include <vector>

#include "engine/file/bare_letters.h"
#include "engine/file/lesson_text.h"
#include "engine/run/run.h"

namespace paxoscope {

inline constexpr size_t kMostDraftWords = kMaxLessonTextWords, kMostDraftTitleWords = kMaxLessonTitleWords,
                        kMostDraftQuestionWords = kMaxLessonQuestionWords;

/// What an answer may claim: "x=1 is committed", and the same as an expectation.
struct Meaning {
  std::string words, claim;  ///< no claim: right where no other answer is
  bool operator==(const Meaning&) const = default;
};

struct DraftAnswer {
  std::string words, because;
  Meaning meaning;
  bool marked = false;  ///< The author says that it is correct. This counts only if its card `marks_answer`.
  bool operator==(const DraftAnswer&) const = default;
};

struct DraftCard {
  uint64_t event = 0;
  std::vector<JournalEntry> past;  ///< what had been done by hand when it was captured
  Observation seen;
  std::vector<std::string> logs;  ///< what can be claimed of them: "log A 11|1"
  std::string title, text;        ///< as they were typed
  std::string question;           ///< empty: nothing is asked
  std::vector<DraftAnswer> answers;
  bool marks_answer =
      false;  ///< The author marks the correct answer, instead of the run checking their meanings.
};

/// Something that the author must add before students get the lesson.
struct DraftGap {
  std::optional<size_t> card;  ///< The step to show the author, if one can be shown.
  std::string advice;
};

class Draft {
 public:
  std::string title;
  std::vector<DraftCard> cards;           ///< by event
  std::vector<std::string> summary = {};  ///< Of the lesson that the draft was opened from; saved unchanged.
  std::optional<LessonTask> task =
      {};  ///< That lesson's task. It is saved only while the step it starts from is still a card.
  uint64_t task_event = 0;  ///< The event of that step. Unused if the task starts a new run.

  /// Each narrated step that the run reaches, now or later, becomes a card. It is left where it stands.
  static Draft of(Run& run);

  /// Completes a draft that was stored as text: takes the cards' pictures and the task from `run`, which is
  /// left where it stands.
  void reattach(Run& run);

  /// The present moment; one that was captured before stays as it is. Returns its position.
  size_t capture(const Run& run);
  /// False: the run has been changed since, before this moment.
  static bool comes(const DraftCard& card, const Run& run);

  /// What answers to the question of this card may mean: about servers and entries that are in sight there or
  /// at the next card.
  std::vector<Meaning> meanings(size_t card) const;
  /// The answers that the run finds right, at the next card. One must be.
  std::vector<size_t> right(size_t card, const Run& run) const;

  /// Returns the first part of the draft that lesson() would leave out, if there is one.
  std::optional<DraftGap> first_omission(const Run& run) const;
  /// Returns the first omission, or else the first step that is not ready for students.
  std::optional<DraftGap> first_gap(const Run& run) const;

  /// As a student gets it. Cards without a title, and those whose moment no longer comes, are left out; fails
  /// if none is left.
  Result<Scenario> lesson(const Run& run) const;

 private:
  /// Returns lesson() without its closing answer, which right() finds by playing this.
  Result<Scenario> script(const Run& run) const;
};

/// Returns the [lesson] table of a lesson from the editor.
Lesson custom_lesson(const std::string& title, size_t steps);
/// Returns whether the scenario is a lesson that was made from a story.
inline bool tells_story(const Scenario& scenario) {
  return scenario.lesson && scenario.lesson->tells_story;
}
/// Returns whether the editor has written this scenario. Its link is meant for students, so only the editor
/// exports its answer key.
bool is_from_editor(const Scenario& scenario);

/// Words as they are counted for the limits above.
size_t count_draft_words(std::string_view text);
/// Marks the servers in text that the author has typed about the moment `seen`.
MarkedText mark_typed_servers(std::string_view text, const Observation& seen);
/// The marks that lessons use: **A** for servers, `x=1` for what is in logs.
std::string with_marks(std::string_view text, const Observation& seen);

}  // namespace paxoscope
