// Saves what the user does in the lab, the lesson editor and the assignment designer to My work.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "ui/screens/author/author_host.h"
#include "ui/screens/lab/lab_screen.h"
#include "ui/screens/teachers/assignment_setup.h"
#include "work/autosave.h"

namespace paxoscope::ui {

class WorkKeeper {
 public:
  WorkKeeper(Shell& shell, LabScreen& lab, AuthorHost& author, AssignmentSetup& designer)
      : shell_(shell), lab_(lab), author_(author), designer_(designer) {}

  /// Saves each editor's changes. The lab's run counts only if the user `controls_lab`, and not a lesson.
  void save(bool controls_lab);
  /// These take the present contents as what was opened, so that they are not saved until they change.
  void begin_experiment();
  void begin_lesson();
  /// Reports that the lab has opened an item. What happens in class must not change one that is `presented`.
  void open_experiment(bool presented);
  /// Saves the lab's run even if it has not changed, and returns its key.
  Result<std::string> keep_experiment();
  Result<std::string> keep_lesson();
  /// Returns the autosave of the lesson that is being written if `in_editor`, and otherwise the lab's.
  Autosave& autosave(bool in_editor) { return in_editor ? lesson_ : experiment_; }
  /// Shows an error, with an offer to download everything, once for each time that storing begins to fail.
  void report_failure();

  /// Returns whether the lesson that is being written is in the library.
  [[nodiscard]] bool has_saved_lesson() const { return shell_.work.find(lesson_.key()) != nullptr; }
  /// Loads the item `new_key` into whichever editor has the item `old_key` open.
  void follow_rename(const std::string& old_key, const std::string& new_key);

 private:
  /// What Undo can remove from a run. A branch counts even if it only disables a rule.
  struct Undoable {
    size_t actions = 0;
    size_t branches = 0;

    static Undoable of(const Run& run);
    [[nodiscard]] bool lacks_some_of(const Undoable& other) const {
      return actions < other.actions || branches < other.branches;
    }
  };
  /// A summary of the lab's run, from which save_experiment() learns whether a change drops some of the work.
  struct Extent {
    const Run* run = nullptr;  ///< Only compared, because it may be gone.
    Undoable undoable = {};
    std::string protocol = {};
    uint64_t setup = 0;  ///< A hash of the scenario, apart from its duration.
  };
  [[nodiscard]] Extent extent_of(const Run& run) const;
  [[nodiscard]] Autosave::Lineage lineage_of(const Extent& now) const;
  /// Makes sure that the library has `item`, and lets `autosave` follow it.
  Result<std::string> keep(Result<WorkItem> item, Autosave& autosave);
  void save_experiment();
  void save_lesson();
  void report_unsavable(const Error& error);

  Shell& shell_;
  LabScreen& lab_;
  AuthorHost& author_;
  AssignmentSetup& designer_;
  Autosave experiment_, lesson_, assignment_;
  Extent extent_;
  /// Set while the lab's changes go to an item that existed before it was opened: what that item had.
  std::optional<Undoable> prepared_;
  std::optional<Undoable> prepared_lesson_;  ///< The same for the editor.
  std::string presented_key_;
  /// Items that gave way to another setup, and that are saved again if Undo brings their run back.
  std::set<std::string> superseded_;
  uint32_t lab_openings_ = 0;
  uint32_t designer_openings_ = 0;
  bool reported_failure_ = false;
  bool reported_unsavable_ = false;
};

}  // namespace paxoscope::ui
