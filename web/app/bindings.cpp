// What the app module adds: an Engine over the run that is on screen, and the App's error card.
#include <emscripten/bind.h>

#include "lesson/play.h"
#include "solve/question_link.h"
#include "engine/run/run_inputs.h"
#include "ui/kit/fonts.h"
#include "web/app/screen.h"
#include "web/engine.h"

namespace paxoscope::web {
namespace {

class ShownRun : public RunPlace {
 public:
  Run* run() override { return Screen::instance().app().run(); }
  void put(std::unique_ptr<Run> run) override { Screen::instance().app().open(std::move(run)); }
  void changed() override { Screen::instance().app().run_changed(); }
  bool teaches() const override { return Screen::instance().app().lesson_screen().in_front(); }
  const Scenario* taught_scenario() const override { return teaches() ? &Screen::instance().app().lesson_screen().scenario() : nullptr; }
};

void replace_face(unsigned face, std::string ranges_and_file) {
  if (face < static_cast<unsigned>(ui::Font::icon)) ui::replace_face(static_cast<ui::Font>(face), std::move(ranges_and_file));
}

Engine* shown_engine() { return new Engine(std::make_unique<ShownRun>()); }
void show_error(const std::string& sentence) { Screen::instance().app().show_error(sentence); }
void play(bool on) { Screen::instance().app().play(on); }
/// Counted from 1; 0: no lesson is in front.
unsigned lesson_step() {
  const ui::LessonScreen& lesson = Screen::instance().app().lesson_screen();
  return lesson.in_front() ? static_cast<unsigned>(lesson.step()) + 1 : 0;
}
void go_to_step(unsigned step) { Screen::instance().app().lesson_screen().go_to(step); }
/// Returns the protocol of the run on screen if its lesson was written for it, or else nothing, which selects the default.
std::string lesson_protocol() {
  const Run* run = Screen::instance().app().run();
  return run != nullptr && has_narrated_protocols(*run) ? run->options().protocol : "";
}
/// Returns the Subject that the lab shows, or -1 for Everything and for other screens.
int lab_view() {
  const std::optional<Subject> view = Screen::instance().app().lab_view();
  return view ? static_cast<int>(*view) : -1;
}
/// Returns the value of a link's `follow`, which is empty for the default.
std::string lab_follows() {
  const std::optional<bool> follows = Screen::instance().app().lab_follows();
  return !follows ? "" : *follows ? "1" : "0";
}
void follow_story(bool follows) { Screen::instance().app().follow_story(follows); }
void show_lab_view(unsigned subject) { Screen::instance().app().show_lab_view(static_cast<Subject>(subject)); }
bool lecturing() { return Screen::instance().app().presenting(); }
void show_home() { Screen::instance().app().show_home(); }
/// `section` is a ui::Section.
void show_section(unsigned section) { Screen::instance().app().navigate_to(static_cast<ui::Section>(section)); }
/// Returns why the link cannot be opened, or nothing.
std::string open_question(const std::string& link) {
  const auto opened = Screen::instance().app().open_question(link);
  return opened ? "" : opened.error().text;
}
/// Returns the link to the question on the Solve screen, or nothing if another screen is shown.
std::string question_link() {
  const ui::SolveScreen* screen = Screen::instance().app().shown_solve_screen();
  if (screen == nullptr) return {};
  const solve::Question& question = screen->question();
  return solve::question_link(question.text.size() <= solve::kMaxQuestionBytes ? question : solve::Question{question.kind});
}
/// Returns why the link cannot be opened, or nothing.
std::string open_sweep(const std::string& link) {
  const auto opened = Screen::instance().app().open_sweep(link);
  return opened ? "" : opened.error().text;
}
/// Returns the link to the sweep on the screen, or nothing if another screen is shown.
std::string shown_sweep_link() {
  const ui::SweepScreen* screen = Screen::instance().app().shown_sweep_screen();
  return screen != nullptr ? sweep_link(screen->plan()) : "";
}
/// Opens a lecture at a part, counted from 1, or for 0 at its contents. Returns why it cannot, or nothing.
std::string open_lecture(const std::string& text, unsigned part, unsigned step) {
  const auto opened = Screen::instance().app().open_lecture(text, part != 0 ? std::optional(ui::LecturePlace{part - 1, step}) : std::nullopt);
  return opened ? "" : opened.error().text;
}
/// Returns the members of a link to the lecture that fills the view, or null. Its `step` is the part, and `at` that part's step.
emscripten::val lecture_link() {
  const ui::Lecturer& lecturer = Screen::instance().app().lecturer();
  if (lecturer.shown() == nullptr) return emscripten::val::null();
  const std::optional<ui::LecturePlace> place = lecturer.place();
  emscripten::val link = emscripten::val::object();
  link.set("protocol", std::string());
  link.set("source", lecturer.shown()->text());
  link.set("step", static_cast<unsigned>(place ? place->part + 1 : 0));
  link.set("at", static_cast<unsigned>(place ? place->step : 0));
  return link;
}
bool shows_lecture() { return Screen::instance().app().lecturer().shown() != nullptr; }
bool names_lecture(const std::string& text) { return is_lecture_text(text); }
/// Takes the content of the page's text area, which only the Solve screen has.
void edit_text(const std::string& text) {
  if (ui::SolveScreen* screen = Screen::instance().app().shown_solve_screen()) screen->set_text(text);
}
bool at_home() { return Screen::instance().app().at_home(); }
bool teaching() { return Screen::instance().app().lesson_screen().in_front(); }
/// {id, memo, ended, right, questions} of the lesson or exam that is in front; null: none is.
/// A lesson also has the {protocol, seed, off, servers} with which it was opened.
emscripten::val standing() {
  const auto standing = Screen::instance().app().standing();
  if (!standing) return emscripten::val::null();
  emscripten::val value = emscripten::val::object();
  value.set("id", standing->id);
  value.set("memo", standing->memo);
  value.set("ended", standing->ended);
  value.set("right", static_cast<unsigned>(standing->right));
  value.set("questions", static_cast<unsigned>(standing->questions));
  if (Screen::instance().app().exam_screen().in_front()) return value;
  const RunOptions& options = Screen::instance().app().lesson_screen().options();
  value.set("protocol", options.protocol);
  value.set("seed", std::to_string(options.seed));
  value.set("off", switches_text(options.switches_off));
  value.set("servers", static_cast<unsigned>(options.servers));
  return value;
}
std::string run_memo() { return Screen::instance().app().run_memo(); }
void recall_run(const std::string& memo) { Screen::instance().app().recall_run(memo); }
void recall(const std::string& memo) { Screen::instance().app().recall(memo); }
/// The keys of Next, or of Back, mean nothing at the lesson's end, or beginning.
bool lesson_leads(bool on) {
  const ui::LessonScreen& lesson = Screen::instance().app().lesson_screen();
  return !teaching() || shows_lecture() || lesson.in_what_if() || (on ? lesson.leads_on() : lesson.leads_back());
}
/// A sentence for a name that no exam has; empty: it is asked.
std::string open_exam(const std::string& id) {
  const auto opened = Screen::instance().app().open_exam(id);
  return opened ? "" : opened.error().text;
}
void take_question(unsigned at, const std::string& text) { Screen::instance().app().take_question(at, text); }
void add_scenario_text(const std::string& id, const std::string& toml) { Screen::instance().app().add_scenario_text(id, toml); }
/// Empty: none is in front.
std::string exam_id() {
  const ui::ExamScreen& exam = Screen::instance().app().exam_screen();
  return exam.in_front() ? exam.id() : "";
}
bool playing() { return Screen::instance().app().playing(); }

/// Returns the text to store, or nothing if `stored` is up to date. `stored` is empty if there is no record.
std::string sync_settings(const std::string& stored) {
  const auto merged = Screen::instance().app().sync_settings(stored.empty() ? std::nullopt : std::optional(ui::read_settings(stored)));
  return merged ? write_settings(*merged) : "";
}
void note_settings_stored() { Screen::instance().app().note_settings_stored(); }
unsigned take_progress(const std::string& link) { return static_cast<unsigned>(Screen::instance().app().take_progress(link)); }
void use_settings(const std::string& text) { Screen::instance().app().use(ui::read_settings(text)); }

}  // namespace

EMSCRIPTEN_BINDINGS(paxoscope_app) {
  emscripten::function("shownEngine", &shown_engine, emscripten::allow_raw_pointers());
  emscripten::function("showError", &show_error);
  emscripten::function("play", &play);
  emscripten::function("playing", &playing);
  emscripten::function("openExam", &open_exam);
  emscripten::function("examId", &exam_id);
  emscripten::function("takeQuestion", &take_question);
  emscripten::function("addScenarioText", &add_scenario_text);
  emscripten::function("replaceFace", &replace_face);
  emscripten::function("teaching", &teaching);
  emscripten::function("lessonStep", &lesson_step);
  emscripten::function("lessonProtocol", &lesson_protocol);
  emscripten::function("goToStep", &go_to_step);
  emscripten::function("standing", &standing);
  emscripten::function("recall", &recall);
  emscripten::function("runMemo", &run_memo);
  emscripten::function("recallRun", &recall_run);
  emscripten::function("lessonLeads", &lesson_leads);
  emscripten::function("lecturing", &lecturing);
  emscripten::function("labView", &lab_view);
  emscripten::function("labFollows", &lab_follows);
  emscripten::function("followStory", &follow_story);
  emscripten::function("showLabView", &show_lab_view);
  emscripten::function("showHome", &show_home);
  emscripten::function("showSection", &show_section);
  emscripten::function("openQuestion", &open_question);
  emscripten::function("questionLink", &question_link);
  emscripten::function("openSweep", &open_sweep);
  emscripten::function("sweepLink", &shown_sweep_link);
  emscripten::function("openLecture", &open_lecture);
  emscripten::function("lectureLink", &lecture_link);
  emscripten::function("showsLecture", &shows_lecture);
  emscripten::function("isLectureText", &names_lecture);
  emscripten::function("editText", &edit_text);
  emscripten::function("atHome", &at_home);
  emscripten::function("syncSettings", &sync_settings);
  emscripten::function("noteSettingsStored", &note_settings_stored);
  emscripten::function("useSettings", &use_settings);
  emscripten::function("takeProgress", &take_progress);
}

}  // namespace paxoscope::web
