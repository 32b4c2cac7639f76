#include "ui/app/app.h"

#include <algorithm>
#include <cmath>

#include "base/overloaded.h"
#include "exam/question_text.h"
#include "solve/question_link.h"
#include "ui/chrome/blank_screen.h"
#include "ui/kit/field_window.h"
#include "ui/kit/widgets.h"
#include "ui/screens/sweep/sweep_slide.h"

namespace paxoscope::ui {

App::App() = default;
App::~App() = default;

// --- Frames

void App::set_size(int width_px, int height_px, float scale) {
  const ImVec2 size{static_cast<float>(std::max(width_px, 1)), static_cast<float>(std::max(height_px, 1))};
  // The desktop says it before each frame: what stays the same wants no frame.
  if (size.x != shell_.view.max.x || size.y != shell_.view.max.y || scale != display_.device_scale) wake();
  shell_.view.max = size;
  display_.device_scale = scale;
  set_scale(drawn_scale());
}

float App::drawn_scale() const { return presenting() ? navigator_.screen().presentation_scale() : display_.scale_for(shell_.view); }

bool App::frame(double now_s) {
  set_scale(drawn_scale());
  display_.apply_theme(presenting());
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = shell_.view.max;
  input_.begin_frame();
  const bool activated = semantics().activation_waiting();
  frames_.wake_on_input();
  if (input_.is_busy() || activated) wake();
  if (frames_.take_change()) save_work();
  keeper_.report_failure();
  bool edited = input_may_edit() || activated;
  if (io.KeyCtrl && io.MouseWheel != 0) {
    fingers_.zoom(io.MousePos, std::pow(1.25f, io.MouseWheel));
    io.MouseWheel = 0;
  }
  AppScreen& last_shown = navigator_.screen();  // The search may replace it.
  search_overlay_.handle_shortcut();

  shell_.now_s = now_s;
  shell_.pinch = fingers_.take();
  shell_.searching = search_.is_open();
  shell_.can_go_back = navigator_.history().resume_target().has_value();
  shell_.bar.section = navigator_.screen().section();
  shell_.bar.lesson_left = lesson_screen().started() || exam_screen().started();
  begin_pointer_frame();
  semantics().begin_frame();
  bool animating = false;
  PageScreen& home = screens_.page(ScreenId::home);
  const Frame frame = home.page_frame();
  if (shell_.searching) end_blanking(last_shown.context_for(frame, animating).memory);
  if (Context front = navigator_.screen().context_for(frame, animating); !draw_blank_screen(front, shell_.view))
    animating = shell_.searching ? search_overlay_.draw() : navigator_.screen().draw();
  if (platform().draw_controls) {
    Context context = home.context_for(frame, animating);
    platform().draw_controls(context);
  }
  semantics().end_frame();
  input_.end_frame(activated);
  ImGui::Render();

  search_overlay_.follow_choice();
  edited |= apply_commands();
  screens_.practice.report_to_platform();
  const bool settling = frames_.finish_frame();
  const bool more = playing() || animating || runs_.player().playback().gliding() || settling || semantics().activation_waiting();
  if (edited || !more) save_work();
  return more || !shell_.commands.empty();
}

void App::activate(uint32_t item_id) {
  input_.add_press([this, item_id] { semantics().activate(item_id); });
}

void App::paste(char32_t character) {
  input_.add_text([this, character] {
    if (ImGui::GetIO().WantTextInput || searching()) paste_into_field(character);
  });
}

void App::report(const Result<void>& result) {
  if (!result) show_error(result.error().text);
}

void App::show_error(std::string sentence) {
  shell_.notice.show_error(std::move(sentence));
  wake();
}

// --- Commands

bool App::apply_commands() {
  bool edited = false;
  for (const Command& command : std::exchange(shell_.commands, {})) {
    const auto* own = std::get_if<AppCommand>(&command);
    if (own != nullptr && (!is_assignment(location().screen) || AssignmentScreen::lets_app_handle(command))) apply(*own);
    else navigator_.screen().apply(command);
    edited |= !is_command<cmd::SeekTime, cmd::SeekEvent, cmd::Step, cmd::StepBack>(command);  // These come in every frame of a drag.
    wake();
  }
  return edited;
}

void App::apply(const AppCommand& command) {
  std::visit(Overloaded{
                 [&](const cmd::Navigate& to) { router_.go_to_section(to.section); },
                 [&](const cmd::LeaveScreen&) { router_.leave_screen(); },
                 [&](const cmd::OpenLab&) { router_.continue_in_lab(); },
                 [&](const cmd::ReturnToLesson&) { router_.return_to_lesson(); },
                 [&](const cmd::ChooseLecture&) { router_.choose_lecture(); },
                 [&](const cmd::OpenRule& rule) { router_.go_to_rule(rule.code); },
                 [&](const cmd::OpenReference& open) {
                   screens_.reference.open(open.page_id, "");
                   navigator_.go_to(ScreenId::reference);
                 },
                 [&](const cmd::OpenSearch&) { search_overlay_.open(); },

                 [&](const cmd::LoadScenario& scenario) { report(opener_.choose(scenario)); },
                 [&](const cmd::TryAssignment& task) { report(open_assignment(task.text, {}, AssignmentMode::preview)); },
                 [&](const cmd::ReviewHandIn& review) { report(open_assignment(review.assignment, review.code, AssignmentMode::review)); },
                 [&](const cmd::ShowSolutionRun& run) { opener_.load_solution_run(run.claim); },
                 [&](const cmd::WatchSweepRun& run) { opener_.load_sweep_run(run); },
                 [&](const cmd::StartSweep&) { report(show_sweep(plan_sweep(run()->simulation()))); },
                 [&](const cmd::ReturnToSweep&) { navigator_.go_to(ScreenId::sweep); },
                 [&](const cmd::ExportSweepSlide& slide) { shell_.share({slide.kind, sweep_slide_svg(screens_.sweep)}); },

                 [&](const cmd::MakeLesson&) { navigator_.is_at_page() ? navigator_.go_to(ScreenId::new_lesson) : report(authoring_.edit_lab_run()); },
                 [&](const cmd::StartLesson& lesson) { report(authoring_.edit_new_lesson(lesson)); },
                 [&](const cmd::EditLesson&) { report(authoring_.edit_shown_lesson()); },
                 [&](const cmd::TryLesson&) { report(authoring_.start_preview()); },
                 [&](const cmd::NewAssignment&) {
                   screens_.teachers.design_assignment(blank_assignment_form());
                   navigator_.go_to(ScreenId::teachers);
                 },

                 [&](const cmd::OpenWork& item) { report(saved_work_.open(item)); },
                 [&](const cmd::NameExperiment& named) { report(saved_work_.name_experiment(named.name)); },
                 [&](const cmd::KeepWhatIf& keep) { runs_.lesson_host().keep_what_if(keep.as_link); },
                 [&](const cmd::FollowRename& keys) {
                   keeper_.follow_rename(keys.old_key, keys.new_key);
                   lecturer_.follow_rename(keys.old_key, keys.new_key);
                 },
                 [&](const cmd::ExportWork&) { shell_.share_work(shell_.work.list()); },

                 [&](const cmd::OpenReadyLecture& ready) { report(lecturer_.open_ready(ready.position)); },
                 [&](const cmd::NewLecture& lecture) { report(lecturer_.create(lecture)); },
                 [&](const cmd::UseLecture& use) { report(lecturer_.apply(use)); },

                 [&](const cmd::ToggleTheme&) { display_.cycle_theme(presenting()); },
                 [&](const cmd::ChooseFiles&) {
                   if (platform().choose_files) platform().choose_files();
                 },
             },
             command);
}

// --- Unsaved work

bool App::has_unsaved_work() {
  // A reload restores an exam only if it is in front.
  const bool has_hidden_exam = !exam_screen().in_front() && exam_screen().has_answers_to_hand_in();
  return shell_.work.failed_count() > 0 || screens_.teachers.has_unsaved_work() || runs_.lab().model().has_unsaved_work() ||
         lesson_screen().has_votes() || has_hidden_exam;
}

// --- Opening things

bool App::resume() {
  const std::optional<ScreenId> target = navigator_.history().resume_target();
  if (!navigator_.is_at_page() || !target) return false;
  navigator_.go_to(*target);
  return true;
}

bool App::load_scenario_by_id(std::string_view id) {
  const Result<void> loaded = opener_.load_builtin(id);
  report(loaded);
  return loaded.has_value();
}

Result<void> App::open_history(const std::string& name, std::string_view text) {
  Result<void> opened = screens_.recorded_history.open(name, text);
  if (opened) navigator_.go_to(ScreenId::recorded_history);
  return opened;
}

Result<void> App::open_question(std::string_view link) {
  const Result<solve::Question> question = solve::read_question_link(link);
  if (!question) return tl::unexpected<Error>(question.error());
  screens_.solve.open(*question);
  navigator_.go_to(ScreenId::solve);
  return {};
}

Result<void> App::show_sweep(Result<SweepPlan> plan) {
  if (!plan) return fail(plan.error().text);
  screens_.sweep.open(std::move(*plan));
  navigator_.go_to(ScreenId::sweep);
  return {};
}

// --- The search and the reference

void App::add_scenario_text(std::string_view id, std::string toml) {
  search_.model().add_scenario_text(id, std::move(toml));
  wake();
}

void App::set_reference_failure(const std::string& reason) {
  screens_.reference.set_failure(reason);
  search_.set_failure(reason);
  wake();
}

// --- The open run

void App::run_changed() {
  frames_.note_change();
  if (runs_.holder() != ScreenId::lesson) return runs_.player().follow_run();
  if (!lesson_screen().at_its_moment()) open_lab();  // a lesson has no other moments
}

void App::show_lab_view(Subject view) {
  if (runs_.holder() == ScreenId::lesson) open_lab();
  if (runs_.holder() == ScreenId::lab) runs_.lab().model().show_linked_view(view);
  wake();
}

void App::follow_story(bool follows) {
  if (runs_.holder() == ScreenId::lab) runs_.lab().model().subjects.set_follows(follows);
  wake();
}

void App::play(bool on) {
  runs_.player().play(on && navigator_.is_at(runs_.holder()) && !navigator_.is_at(ScreenId::lesson));
  wake();
}

// --- Lessons and exams

std::optional<App::Standing> App::standing() const {
  if (const ExamScreen& exam = exam_screen(); exam.in_front()) return Standing{exam.id(), exam.memo(), exam.ended(), exam.right_answers(), exam.questions()};
  const LessonScreen& lesson = lesson_screen();
  if (!lesson.in_front()) return {};
  const LessonPlay::Score score = lesson.score();
  return Standing{lesson.scenario().id, lesson.memo(), !lesson.leads_on(), score.right, score.questions};
}

void App::recall(std::string_view memo) {
  if (exam_screen().in_front()) screens_.practice.exam().recall(memo);
  else if (lesson_screen().in_front()) lesson_screen().recall(memo);
  wake();
}

void App::recall_run(std::string_view memo) {
  saved_work_.restore_memo(memo);
  frames_.note_change();
}

void App::take_question(size_t at, std::string_view text) {
  if (auto question = exam::read_question(text); question && exam_screen().started()) screens_.practice.exam().take_question(at, std::move(*question));
}

// --- Preferences

void App::set_theme(ThemeName name) {
  display_.theme = name;
  wake();
}

Settings App::settings() const {
  Settings settings;
  settings.theme = display_.chosen_theme;
  settings.letter_keys = shell_.letter_keys;
  settings.speed = runs_.lab().player().playback().speed;
  settings.lab = opener_.prefers_lab();
  settings.hidden = runs_.lab().model().run_menu.hidden;
  settings.progress = shell_.progress;
  settings.lectures = shell_.lecture_places;
  return settings;
}

void App::use(const Settings& settings) {
  display_.chosen_theme = settings.theme;
  if (settings.theme) set_theme(*settings.theme);
  shell_.letter_keys = settings.letter_keys;
  runs_.lab().player().playback().speed = settings.speed;
  opener_.set_prefers_lab(settings.lab);
  runs_.lab().model().run_menu.hidden = settings.hidden;
  shell_.progress = settings.progress;
  shell_.lecture_places = settings.lectures;
  synced_ = settings;
  wake();
}

std::optional<Settings> App::sync_settings(const std::optional<Settings>& stored) {
  const Settings before = stored.value_or(synced_);
  Settings merged = merge_settings(synced_, settings(), before);
  if (std::exchange(shell_.progress, merged.progress) != merged.progress) wake();
  synced_.progress = before.progress;
  if (write_settings(merged) != write_settings(before)) return merged;
  note_settings_stored();
  return std::nullopt;
}

size_t App::take_progress(std::string_view link) {
  shell_.progress.join(read_progress_link(link));
  wake();
  return shell_.progress.done.size();
}

}  // namespace paxoscope::ui
