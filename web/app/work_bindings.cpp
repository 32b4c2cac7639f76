// Bindings through which public/work-store.js stores My work, public/files.js imports it, and
// public/keep.js and public/address.js keep the rest of the user's work across a reload and Back.
#include <emscripten/bind.h>

#include "web/app/screen.h"
#include "work/work_file.h"

namespace paxoscope::web {
namespace {

WorkLibrary& work_library() {
  return Screen::instance().app().work();
}

void note_work_stored(const std::string& key, const std::string& text) {
  work_library().note_stored(key, text);
}

void note_work_removed(const std::string& key) {
  work_library().note_removed(key);
}

/// Returns an array of {key, text, obsolete}.
emscripten::val take_work_writes() {
  emscripten::val writes = emscripten::val::array();
  for (const WorkWrite& write : work_library().take_writes()) {
    emscripten::val value = emscripten::val::object(), obsolete = emscripten::val::array();
    for (const std::string& key : write.obsolete) obsolete.call<void>("push", key);
    value.set("key", write.key);
    value.set("text", write.text);
    value.set("obsolete", obsolete);
    writes.call<void>("push", value);
  }
  return writes;
}

/// Returns whether the screen has to change.
bool finish_work_write(const std::string& key, const std::string& error) {
  WorkLibrary& library = work_library();
  const bool was_failing = !library.error().empty();
  library.finish_write(key, error);
  return was_failing || !error.empty();
}

void save_work_now() {
  Screen::instance().app().save_work();
}

/// A reload has to restore this, or the run would take over the item that it equals.
bool works_on_copy() {
  return Screen::instance().app().autosave().works_on_copy();
}

void work_on_copy() {
  Screen::instance().app().autosave().work_on_copy();
}

bool at_my_work() {
  return Screen::instance().app().at_work();
}

void use_embedded_storage(bool on) {
  Screen::instance().app().platform().has_embedded_storage = on;
}

bool has_unsaved_work() {
  return Screen::instance().app().has_unsaved_work();
}

std::string solve_memo() {
  return Screen::instance().app().solve_memo();
}

void recall_solve(const std::string& memo) {
  Screen::instance().app().recall_solve(memo);
}

bool resume_screen() {
  return Screen::instance().app().resume();
}

bool reviews_hand_in() {
  const ui::AssignmentScreen* screen = Screen::instance().app().shown_assignment();
  return screen != nullptr && screen->mode() == ui::AssignmentMode::review;
}

bool names_work_file(const std::string& name, const std::string& head) {
  return is_work_file(name, head);
}

/// These return an error message, or "".
std::string check_work_file(double bytes) {
  const Result<void> fits = check_work_file_size(static_cast<uint64_t>(bytes));
  return fits ? "" : fits.error().text;
}

std::string import_work_file(const std::string& text) {
  const Result<void> imported = Screen::instance().app().import_work(text);
  return imported ? "" : imported.error().text;
}

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_my_work) {
  emscripten::function("useEmbeddedStorage", &use_embedded_storage);
  emscripten::function("noteWorkStored", &note_work_stored);
  emscripten::function("noteWorkRemoved", &note_work_removed);
  emscripten::function("takeWorkWrites", &take_work_writes);
  emscripten::function("finishWorkWrite", &finish_work_write);
  emscripten::function("saveWork", &save_work_now);
  emscripten::function("worksOnCopy", &works_on_copy);
  emscripten::function("workOnCopy", &work_on_copy);
  emscripten::function("atWork", &at_my_work);
  emscripten::function("hasUnsavedWork", &has_unsaved_work);
  emscripten::function("solveMemo", &solve_memo);
  emscripten::function("recallSolve", &recall_solve);
  emscripten::function("resumeScreen", &resume_screen);
  emscripten::function("reviewsHandIn", &reviews_hand_in);
  emscripten::function("isWorkFile", &names_work_file);
  emscripten::function("checkWorkFile", &check_work_file);
  emscripten::function("importWork", &import_work_file);
}

}  // namespace paxoscope::web
