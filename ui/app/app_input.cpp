// Keys to commands, commands to the run.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "scenarios/export/diagrams.h"
#include "scenarios/export/trace.h"
#include "scenarios/file/writer.h"
#include "scenarios/reference/page_html.h"
#include "scenarios/run/played.h"
#include "scenarios/run/run_inputs.h"
#include "ui/app/app.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/steps.h"
#include "ui/views/menus/menus.h"
#include "ui/views/print/pictures.h"
#include "ui/views/print/sheet.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// What brings this run back from its beginning: what stands on the right now counts, whatever it began with.
RunOptions present_options(const Run& run) {
  RunOptions options = run.options();
  options.right.reset();
  if (const Run* right = run.beside()) options.right = RightSide{right->options().protocol, right->options().switches_off, right->options().seed};
  else if (run.scenario().right) options.right = RightSide{kNobody};
  return options;
}

/// The run's scenario with what a person did in it and has put beside it; empty where its own text says it all.
std::string changed_scenario(const Run& run) {
  return run.journal().empty() && right_inputs(run).protocol.empty() ? "" : write_scenario(scenario_as_played(run, told_moments(run))).value_or("");
}

/// A file cannot say this of two sides.
bool only_left_lacks_rule(const Run& run) {
  if (run.beside() == nullptr) return false;
  const std::vector<std::string>& there = run.beside()->options().switches_off;
  return std::any_of(run.options().switches_off.begin(), run.options().switches_off.end(),
                     [&](const std::string& rule) { return std::find(there.begin(), there.end(), rule) == there.end(); });
}

}  // namespace

void App::handle_keys() {
  const ImGuiIO& io = ImGui::GetIO();
  if (io.WantTextInput) return;
  const StepUnit unit = io.KeyShift ? StepUnit::leader : io.KeyCtrl ? StepUnit::event : StepUnit::change;
  const bool arrows = !std::exchange(selection_.slider, false);
  if (arrows && key_pressed(ImGuiKey_RightArrow, true)) commands_.push_back({.kind = Command::Kind::step, .unit = unit});
  if (arrows && key_pressed(ImGuiKey_LeftArrow, true)) commands_.push_back({.kind = Command::Kind::step_back, .unit = unit});
  if (arrows && key_pressed(ImGuiKey_Home)) ask(Command::Kind::to_start);
  if (arrows && key_pressed(ImGuiKey_End)) ask(Command::Kind::to_end);
  if (io.KeyCtrl && key_pressed(ImGuiKey_Z)) ask(Command::Kind::undo);
  if (key_pressed(ImGuiKey_Escape)) {
    // The topmost thing first: an open menu closes itself.
    if (selection_.gesture || selection_.menu.kind != Item::Kind::none || top_bar_.menu != TopMenu::none ||
        run_menu_.page != RunMenu::Page::closed || selection_.legend != 0)
      return;
    if (top_bar_.help_open || !error_.empty()) {
      top_bar_.help_open = false;
      error_.clear();
    } else if (phone_.up) {
      phone_.up = false;
    } else if (selection_.eyes != 0) {
      selection_.eyes = 0;
    } else if (marked_ && panel_ == panel_named("Compare")) {
      ask(Command::Kind::unmark);  // this frame is drawn from it
    } else {
      selection_.server = 0;
      selection_.chosen = {};
    }
  }
  if (io.KeyCtrl || io.KeyAlt || io.KeySuper) return;
  for (const ImWchar character : io.InputQueueCharacters)
    if (letter_keys_ || character == ' ') handle_character(character);
}

void App::handle_character(unsigned character) {
  const bool upper = character >= 'A' && character <= 'Z';
  const unsigned letter = upper ? character - 'A' + 'a' : character;
  const TimeUs end = std::max(end_us(), timeline().last_time_us);
  if (letter >= 'a' && letter <= 'i') return ask(Command::Kind::select_server, letter - 'a' + 1);
  switch (letter) {
    case ' ': return ask(playing() ? Command::Kind::pause : Command::Kind::play);
    case '[': return change_speed(-1);
    case ']': return change_speed(+1);
    case '+':
    case '=': return zoom_timeline(timeline_view_, 1.5f, shown_us(), end);
    case '-': return zoom_timeline(timeline_view_, 1 / 1.5f, shown_us(), end);
    case '0': return fit_timeline(timeline_view_, end);
    case 'o': return commands_.push_back({.kind = Command::Kind::share, .text = "text"});
    case 't': return ask(Command::Kind::toggle_theme);
    case '?': top_bar_.help_open = !top_bar_.help_open; return;
    case 'm': return run_menu_.open(RunMenu::Page::shown, {px(16), static_cast<float>(height_)});
    case 'r': return run_menu_.open(RunMenu::Page::until, {px(16), static_cast<float>(height_)});
    case 'j': return top_bar_.lesson_left ? ask(Command::Kind::return_to_lesson) : void();
    case 'l':
    case 'x': return commands_.push_back(faults_command(memory_, {static_cast<float>(width_) / 3, px(112)}, letter == 'l'));
    case 'n':
    case 'p': {
      const int step = present_step(lesson_) + (letter == 'n' ? 1 : -1);
      if (step >= 0 && step < static_cast<int>(lesson_.size())) ask(Command::Kind::lesson_step, static_cast<uint64_t>(step));
      return;
    }
    case 'u': return ask(Command::Kind::show_chosen);
    case 'v': return ask(marked_ ? Command::Kind::unmark : Command::Kind::mark_moment);
    case 'y': selection_.eyes = selection_.eyes != 0 ? 0 : selection_.server; return;
    case 'w':
      if (observation_.event.cause_event != 0) ask(Command::Kind::seek_event, observation_.event.cause_event);
      return;
    default: return show_panel_of(letter);
  }
}

void App::show_panel_of(unsigned key) {
  const Frame frame = make_frame(playback_.now_s());
  for (const Panel& panel : panels())
    if (static_cast<unsigned char>(panel.key) == key && panel.is_there(frame)) ask(Command::Kind::show_panel, position_of(panel));
}

void App::change_speed(int direction) {
  const auto at = static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, playback_.speed) - kSpeeds);
  playback_.speed = kSpeeds[std::clamp(at + direction, 0, kSpeedCount - 1)];
}

void App::share(const std::string& kind) {
  if (!on_share) return show_error("Copying and saving are not available in this window.");
  if (kind.starts_with(reference::kSharePrefix)) {
    const reference::Page* page = reference::find_page(std::string_view(kind).substr(reference::kSharePrefix.size()));
    return page != nullptr ? on_share(kind, reference::page_html(*page)) : void();
  }
  if (kind == "sheet") {
    RunOptions options;
    options.seed = run()->options().seed;
    // A lesson's hook and its task have runs of their own.
    const auto sheet = lesson_sheet(!own_run_ && lesson_screen_.started() ? lesson_screen_.scenario() : run()->scenario(), options);
    return sheet ? on_share(kind, *sheet) : show_error(sheet.error().text);
  }
  if (kind == "toml" && only_left_lacks_rule(*run()))
    return show_error("This comparison cannot be saved: a scenario file can disable a rule on both sides or on the right only, but not on the left only. Swap the sides, or copy a link instead.");
  const TimelineView& sight = timeline_view_;
  if (top_bar_.on_white) use_theme(ThemeName::light);  // the next frame has its own again
  on_share(kind, kind == "mermaid"  ? mermaid_diagram(*run(), sight.from_us, sight.to_us)
                 : kind == "shiviz" ? shiviz_log(*run())
                 : kind == "trace"  ? latest_trace(*run())
                 : kind == "report" ? problem_report(*run())
                 : kind == "stage"  ? stage_svg(make_frame(playback_.now_s()))
                 : kind == "logs"   ? logs_svg(make_frame(playback_.now_s()))
                 : kind == "progress" ? progress_link(progress_)
                 : kind == "scorm"  ? exam_screen_.in_front() ? exam_screen_.name() : run()->scenario().title
                 : kind == "svg"    ? timeline_svg(observation_, run()->timeline(), run()->scenario().title, sight)
                 : kind == "toml"   ? changed_scenario(*run())
                                    : std::string());
}

void App::play(bool on) {
  if (on && run() && shown_us() >= run()->end_us()) {
    run()->seek(0);
    show_moment(false);
  }
  on && run() && !lesson_screen_.in_front() ? playback_.play(*run()) : playback_.stop();
  wake();
}

void App::show_moment(bool glide) {
  stale_ = true;
  if (!run()) return;
  if (glide && !reduced_motion_ && run()->beside() == nullptr && playback_.glide_to(run()->now_us())) {
    before_ = std::move(observation_);
    observation_ = run()->observe(window_);
    return;
  }
  playback_.show(run()->now_us());
  if (!author_.started()) follow_playhead(timeline_view_, shown_us(), end_us());  // an author sees the whole run
}

void App::go_to_lesson_step(uint64_t step) {
  // Steps that were not reached yet are computed, at most as many as there are.
  for (size_t tries = 0; tries <= lesson_.size(); ++tries) {
    const std::vector<LessonStep> lesson = run()->lesson();
    if (step >= lesson.size()) return;
    if (lesson[step].reached) return void(run()->seek(lesson[step].event));
    if (!run()->step(StepUnit::narration)) return;
  }
}

void App::answer(size_t step, size_t choice) {
  const auto same = [&](const GivenAnswer& given) { return given.step == step; };
  if (std::any_of(answers_.begin(), answers_.end(), same)) return;
  const std::optional<size_t> right = run()->right_answer(step);
  answers_.push_back({step, choice, right});
  judged_journal_ = run()->journal();
  const LessonStep& asked = lesson_[step];
  const std::vector<Answer>& all = asked.question->answers;
  const std::string words = right ? all[*right].words : std::string();
  semantics_.say(!right              ? "This run does not settle the question."
                 : *right == choice ? "Correct. " + all[choice].because
                                    : concat("Not quite. The answer is ", words, ". ", all[*right].because));
}

void App::mark_answers() {
  if (answers_.empty() || judged_journal_ == run()->journal()) return;
  judged_journal_ = run()->journal();
  for (GivenAnswer& given : answers_) given.right = run()->right_answer(given.step);
}

void App::apply(const Command& command) {
  switch (command.kind) {
    case Command::Kind::select_server: {
      const auto id = static_cast<ServerId>(command.number);
      if (id != 0 && server_of(fixed_ ? fixed_->observation : observation_, id) == nullptr) return;
      selection_.server = id;
      selection_.chosen = {};
      return;
    }
    case Command::Kind::open_menu: selection_.menu = command.item; return;
    case Command::Kind::toggle_theme:
      if (lesson_screen_.lecture()) return void(lecture_theme_ = next_theme(lecture_theme_));
      chosen_theme_ = next_theme(theme_name_);
      return set_theme(*chosen_theme_);
    case Command::Kind::set_speed: playback_.speed = command.speed; return;
    case Command::Kind::play:
      if (error_is_notice_) error_.clear();
      return play(true);
    case Command::Kind::pause: return play(false);
    case Command::Kind::show_chosen: selection_.nobody_knows = !selection_.nobody_knows; return;
    case Command::Kind::scroll_log: log_first_ = command.number; return;
    case Command::Kind::return_to_lesson: return return_to_lesson();
    case Command::Kind::load_scenario:
      go_on_at_ = command.number;
      skips_hook_ = command.choice != 0;
      prefers_lab_ = false;  // who chooses a lesson wants to see it
      if (exam::names_plan(command.text)) {
        if (const auto opened = open_exam(command.text); !opened) show_error(opened.error().text);
        return;
      }
      if (on_load_scenario && on_load_scenario(command.text)) return;
      if (auto run = builtin_run(command.text)) open(std::move(run));
      return;
    case Command::Kind::open_search: return open_search();
    case Command::Kind::open_rule: return open_rule(command.text);
    case Command::Kind::share: return share(command.text);
    case Command::Kind::make_lesson: return run() ? make_lesson() : void();
    case Command::Kind::show_stage: phone_.page = PhonePage::stage; return;
    case Command::Kind::show_panel:
      panel_ = command.number;
      phone_.page = panels()[panel_].page;
      phone_.panels[static_cast<size_t>(phone_.page)] = panel_;
      return;
    default: break;
  }
  if (run()) apply_to_run(command);
}

void App::apply_to_run(const Command& command) {
  if (error_is_notice_) error_.clear();
  const bool stepping = command.kind == Command::Kind::step || command.kind == Command::Kind::step_back;
  switch (command.kind) {
    case Command::Kind::step: run()->step(Stop(command.unit, command.text)); break;
    case Command::Kind::step_back: run()->step_back(Stop(command.unit, command.text)); break;
    case Command::Kind::to_start: run()->seek(0); break;
    case Command::Kind::to_end: run()->run_to_end(); break;
    case Command::Kind::seek_event: run()->seek(command.number); break;
    case Command::Kind::seek_time: run()->seek_time(command.time_us); break;
    case Command::Kind::lesson_step: go_to_lesson_step(command.number); break;
    case Command::Kind::undo: return undo();
    case Command::Kind::restore_run: return restore_previous_run();
    case Command::Kind::go_to_branch: run()->go_to_branch(command.number); break;
    case Command::Kind::delete_branch: run()->delete_branch(command.number); break;
    case Command::Kind::answer: return answer(command.number, command.choice);
    case Command::Kind::name_branch: run()->name_branch(run()->branch(), command.text); break;
    case Command::Kind::mark_moment: return mark(run()->branch());
    case Command::Kind::mark_branch: return mark(command.number);
    case Command::Kind::unmark: return unmark();
    case Command::Kind::set_pauses: return run()->pause_at(run_menu_.pauses);
    case Command::Kind::set_protocol:
    case Command::Kind::set_servers:
    case Command::Kind::start_over: {
      RunOptions options = present_options(*run());
      if (command.kind == Command::Kind::set_protocol) options.protocol = command.text;
      if (command.kind == Command::Kind::set_servers) options.servers = static_cast<uint32_t>(command.number);
      return start_over(options, command.kind != Command::Kind::start_over);
    }
    case Command::Kind::perform: {
      const auto done = run()->perform(command.action);
      if (!done) show_error(done.error().text);
      stale_ = true;
      if (!playing()) show_moment(false);
      return;
    }
    default: return;
  }
  playback_.stop();
  show_moment(stepping);
  if (command.kind != Command::Kind::seek_time) return;
  // The playhead stays under the pointer, also between events.
  playback_.show(std::clamp<TimeUs>(command.time_us, run()->now_us(), std::max(run()->now_us(), run()->end_us())));
}

}  // namespace paxoscope::ui
