#include "ui/app/work_keeper.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "engine/file/writer.h"
#include "ui/chrome/lms_package.h"
#include "work/saved_run.h"

namespace paxoscope::ui {

WorkKeeper::Undoable WorkKeeper::Undoable::of(const Run& run) {
  Undoable undoable{.branches = run.branches().size()};
  for (const Branch& branch : run.branches().up_to_date())
    undoable.actions += branch.journal.size() - std::min(branch.inherited, branch.journal.size());
  // An edit turns the journal into steps of the script.
  for (const ScenarioStep& step : run.scenario().steps)
    if (step.author == StepAuthor::user) undoable.actions += step.actions.size();
  return undoable;
}

WorkKeeper::Extent WorkKeeper::extent_of(const Run& run) const {
  Extent extent{&run, Undoable::of(run), run.options().protocol, extent_.setup};
  if (&run == extent_.run) return extent;
  Scenario scenario = run.scenario();
  scenario.duration_us = 0;  // Playing past the end extends it.
  extent.setup = hash_of(write_scenario(scenario).value_or(""));
  return extent;
}

Autosave::Lineage WorkKeeper::lineage_of(const Extent& now) const {
  const bool is_replaced = now.run != extent_.run;
  const bool drops_work =
      is_replaced && (now.undoable.lacks_some_of(extent_.undoable) || now.protocol != extent_.protocol);
  // Undo has no redo, so it never takes from an item what that had when it was opened.
  const bool alters_prepared =
      prepared_ && (now.undoable.lacks_some_of(*prepared_) || now.setup != extent_.setup);
  return drops_work || alters_prepared ? Autosave::Lineage::derived : Autosave::Lineage::edited;
}

void WorkKeeper::begin_experiment() {
  lab_openings_ = lab_.model().runs.openings();
  experiment_ = {};
  extent_ = {};
  prepared_.reset();
  reported_unsavable_ = false;
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return;
  extent_ = extent_of(*run);
  if (const Result<WorkItem> item = save_run(*run, nullptr)) experiment_.begin(*item);
  if (shell_.work.find(experiment_.key()) != nullptr) {
    prepared_ = extent_.undoable;
  } else if (superseded_.erase(experiment_.key()) > 0) {
    (void)keep_experiment();
  }
  if (experiment_.key() == presented_key_) experiment_.work_on_copy();
}

void WorkKeeper::open_experiment(bool presented) {
  presented_key_.clear();
  begin_experiment();
  if (!presented) return;
  presented_key_ = experiment_.key();
  experiment_.work_on_copy();
}

void WorkKeeper::begin_lesson() {
  lesson_ = {};
  reported_unsavable_ = false;
  if (const Result<WorkItem> item = save_run(*author_.run(), &author_.draft())) lesson_.begin(*item);
  prepared_lesson_.reset();
  if (has_saved_lesson()) prepared_lesson_ = Undoable::of(*author_.run());
}

void WorkKeeper::save_experiment() {
  if (lab_openings_ != lab_.model().runs.openings()) return begin_experiment();
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return;
  Result<WorkItem> item = save_run(*run, nullptr);
  if (!item) return report_unsavable(item.error());
  const Extent now = extent_of(*run);
  const Autosave::Lineage lineage = lineage_of(now);
  const bool has_item =
      lineage == Autosave::Lineage::edited && shell_.work.find(experiment_.key()) != nullptr;
  const bool has_new_setup = now.setup != extent_.setup && !run->scenario().edited_source.empty();
  // An untouched run gets no item, for example after starting over or choosing another protocol.
  if (!has_item && !has_user_actions(*run) && !has_new_setup && item->summary.key != experiment_.key())
    return begin_experiment();
  if (lineage == Autosave::Lineage::derived) prepared_.reset();
  if (has_item && now.run != extent_.run) superseded_.insert(experiment_.key());
  extent_ = now;
  experiment_.update(std::move(*item), lineage, shell_.now_ms(), shell_.work);
}

void WorkKeeper::save_lesson() {
  Result<WorkItem> item = save_run(*author_.run(), &author_.draft());
  if (!item) {
    author_.show_saving(Saving::failed);
    return report_unsavable(item.error());
  }
  // Undoing an earlier action drops the steps after it.
  const bool alters_prepared =
      prepared_lesson_ && Undoable::of(*author_.run()).lacks_some_of(*prepared_lesson_);
  if (alters_prepared) prepared_lesson_.reset();
  lesson_.update(std::move(*item), alters_prepared ? Autosave::Lineage::derived : Autosave::Lineage::edited,
                 shell_.now_ms(), shell_.work);
  author_.show_saving(!has_saved_lesson()           ? Saving::not_needed
                      : shell_.work.error().empty() ? Saving::done
                                                    : Saving::failed);
}

void WorkKeeper::save(bool controls_lab) {
  using Lineage = Autosave::Lineage;
  if (in_lms_package()) return;  // A package has no way to My work.
  if (controls_lab) save_experiment();
  if (author_.run() != nullptr) save_lesson();
  if (std::optional<AssignmentForm> form = designer_.designed_form()) {
    WorkItem item = save_assignment(std::move(*form));
    // Marking needs exactly what the students got.
    const WorkLibrary::Entry* entry = shell_.work.find(assignment_.key());
    const bool is_handed_out = entry != nullptr && entry->summary && entry->summary->is_handed_out;
    if (std::exchange(designer_openings_, designer_.openings()) != designer_.openings())
      assignment_.begin(item);
    else
      assignment_.update(std::move(item), is_handed_out ? Lineage::derived : Lineage::edited, shell_.now_ms(),
                         shell_.work);
  }
}

Result<std::string> WorkKeeper::keep(Result<WorkItem> item, Autosave& autosave) {
  if (!item) return fail(item.error().text);
  autosave.begin(*item);
  item->summary.changed_ms = shell_.now_ms();
  item->summary.namesakes = shell_.work.namesakes_for(item->summary.name, autosave.key());
  shell_.work.put(std::move(*item));
  return autosave.key();
}

Result<std::string> WorkKeeper::keep_experiment() {
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return fail("Only a simulated run can be saved in My work.");
  return keep(save_run(*run, nullptr), experiment_);
}

Result<std::string> WorkKeeper::keep_lesson() {
  return keep(save_run(*author_.run(), &author_.draft()), lesson_);
}

void WorkKeeper::report_unsavable(const Error& error) {
  if (!std::exchange(reported_unsavable_, true))
    shell_.notice.show_error(concat("This run cannot be saved in My work: ", error.text, "."));
}

void WorkKeeper::report_failure() {
  const bool fails = shell_.work.failed_count() > 0;
  if (shell_.work.error().empty()) reported_failure_ = false;
  if (!fails || std::exchange(reported_failure_, true)) return;
  shell_.notice.show_error(concat("Your work could not be saved. ", shell_.work.error(),
                                  " It stays in My work until you close this window, so download a copy."));
  shell_.notice.offer("Download my work", cmd::ExportWork{});
}

void WorkKeeper::follow_rename(const std::string& old_key, const std::string& new_key) {
  const Result<WorkItem> item = shell_.work.read(new_key);
  if (!item) return;
  if (old_key == assignment_.key()) {
    if (Result<AssignmentForm> form = open_saved_assignment(*item)) designer_.design(std::move(*form));
    return;
  }
  const bool is_in_lab = old_key == experiment_.key() && lab_openings_ == lab_.model().runs.openings();
  if (!is_in_lab && (old_key != lesson_.key() || author_.run() == nullptr)) return;
  Result<OpenedRun> opened = open_saved_run(*item);
  if (!opened) return;
  if (std::optional<Draft>& draft = opened->draft) {
    author_.start(std::move(opened->run));
    author_.resume(std::move(*draft));
    begin_lesson();
  } else {
    lab_.loader().show_renamed(std::move(opened->run));
    begin_experiment();
  }
}

}  // namespace paxoscope::ui
