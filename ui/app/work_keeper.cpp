#include "ui/app/work_keeper.h"

#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "scenarios/work/saved_run.h"
#include "ui/chrome/lms_package.h"

namespace paxoscope::ui {

WorkKeeper::Extent WorkKeeper::extent_of(const Run& run) {
  return {&run, run.journal().size(), run.branches().size(), hash_of(run.scenario().edited_source)};
}

void WorkKeeper::begin_experiment() {
  lab_openings_ = lab_.openings();
  experiment_ = {};
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return;
  extent_ = extent_of(*run);
  if (const Result<WorkItem> item = save_run(*run, nullptr)) experiment_.begin(*item);
}

void WorkKeeper::begin_lesson() {
  lesson_ = {};
  if (const Result<WorkItem> item = save_run(*author_.run(), &author_.draft())) lesson_.begin(*item);
}

void WorkKeeper::save_experiment() {
  using Lineage = Autosave::Lineage;
  if (lab_openings_ != lab_.openings()) return begin_experiment();
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return;
  const Extent now = extent_of(*run), before = std::exchange(extent_, now);
  Result<WorkItem> item = save_run(*run, nullptr);
  if (!item) return report_unsavable(item.error());
  const Lineage lineage = now.run == before.run ? Lineage::edited
                          : now.actions >= before.actions && now.branches >= before.branches
                              ? Lineage::continued
                              : Lineage::replaced;
  // Trying another protocol or starting over is not work worth an item of its own.
  const bool has_item = lineage != Lineage::replaced && shell_.work.find(experiment_.key()) != nullptr;
  if (!has_item && !has_user_actions(*run) && now.setup == before.setup) return experiment_.begin(*item);
  experiment_.update(std::move(*item), lineage, shell_.now_ms(), shell_.work);
}

void WorkKeeper::save(bool controls_lab) {
  using Lineage = Autosave::Lineage;
  if (in_lms_package()) return;  // A package has no way to My work.
  if (controls_lab) save_experiment();
  if (author_.run() != nullptr) {
    if (Result<WorkItem> item = save_run(*author_.run(), &author_.draft()))
      lesson_.update(std::move(*item), Lineage::edited, shell_.now_ms(), shell_.work);
    else
      report_unsavable(item.error());
  }
  if (std::optional<AssignmentForm> form = designer_.designed_form()) {
    WorkItem item = save_assignment(std::move(*form));
    if (std::exchange(designer_openings_, designer_.openings()) != designer_.openings())
      assignment_.begin(item);
    else
      assignment_.update(std::move(item), Lineage::edited, shell_.now_ms(), shell_.work);
  }
}

Result<std::string> WorkKeeper::keep_experiment() {
  const Run* run = lab_.player().simulator();
  if (run == nullptr) return fail("Only a simulated run can be saved in My work.");
  Result<WorkItem> item = save_run(*run, nullptr);
  if (!item) return fail(item.error().text);
  experiment_.begin(*item);
  item->summary.changed_ms = shell_.now_ms();
  shell_.work.put(std::move(*item));
  return experiment_.key();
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
  const bool is_in_lab = old_key == experiment_.key() && lab_openings_ == lab_.openings();
  if (!is_in_lab && (old_key != lesson_.key() || author_.run() == nullptr)) return;
  Result<OpenedRun> opened = open_saved_run(*item);
  if (!opened) return;
  if (std::optional<Draft>& draft = opened->draft) {
    author_.start(std::move(opened->run));
    author_.resume(std::move(*draft));
    begin_lesson();
  } else {
    lab_.show(std::move(opened->run));
    begin_experiment();
  }
}

}  // namespace paxoscope::ui
