// Undo and redo in the lesson editor, for the draft and for the actions in its run.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "lesson/draft.h"

namespace paxoscope::ui {

class EditHistory {
 public:
  /// Forgets all changes, and takes `draft` as the starting point.
  void begin(const Draft& draft);
  /// Records a change if `draft` differs from the last one. `field` identifies the text field that has the
  /// keyboard, or is 0. Consecutive changes in one field count as one.
  void note_edit(const Draft& draft, uint32_t field);
  /// Records that an action has been performed in the run, together with its effect on `draft`.
  void note_action(const Draft& draft);

  [[nodiscard]] bool can_undo(const Run& run) const { return !past_.empty() || run.can_undo(); }
  [[nodiscard]] bool can_redo() const { return !future_.empty(); }
  /// Takes back the last change, or else an action that the run had when the editor was opened. Moves `run`
  /// to the affected step, and returns the draft to show. Requires can_undo().
  const Draft& undo(Run& run);
  /// Repeats the change that was undone last. Requires can_redo().
  Result<Draft> redo(Run& run);

 private:
  struct PastChange {
    Draft before;
    bool is_action = false;
  };
  struct UndoneChange {
    Draft after;
    std::vector<JournalEntry> actions = {};  ///< Those of one choice.
  };

  void record(const Draft& draft, bool is_action);

  Draft present_;
  uint32_t field_ = 0;  ///< The field in which the last change was typed, while it still has the keyboard.
  std::deque<PastChange> past_;
  std::vector<UndoneChange> future_;
};

}  // namespace paxoscope::ui
