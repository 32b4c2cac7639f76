#include "ui/screens/lesson/host/lesson_host.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/file/writer.h"
#include "scenarios/builtin.h"
#include "ui/chrome/action_keys.h"
#include "ui/chrome/blank_screen.h"
#include "ui/chrome/lms_package.h"
#include "ui/screens/common/revision.h"
#include "ui/screens/lesson/host/figure_menu.h"
#include "ui/screens/lesson/host/handout.h"
#include "ui/screens/lesson/what_if_screen.h"
#include "work/saved_run.h"

namespace paxoscope::ui {

void LessonHost::start(std::unique_ptr<LessonPlay> play, bool draft) {
  reset_views();
  lesson_.start(std::move(play));
  draft_ = draft;
  next_part_.reset();
  noted_step_.reset();
}

void LessonHost::choose_next() {
  const BuiltinScenario* current = draft_ || next_part_ ? nullptr : find_builtin(lesson_.scenario().id);
  const bool has_next = current != nullptr && current != &all_builtins().back() && current[1].minutes != 0;
  next_ = has_next ? current + 1 : nullptr;
  finished_route_ = nullptr;
  if (current != nullptr && shell_.route != nullptr) {
    const std::span<const std::string_view> stops = shell_.route->lessons;
    if (stops.back() == current->id) {
      finished_route_ = shell_.route;
    } else if (const auto stop = std::find(stops.begin(), stops.end(), current->id); stop != stops.end()) {
      next_ = find_builtin(stop[1]);
    }
  }
  lesson_.set_ends_route(finished_route_ != nullptr);
  lesson_.set_lecture_part(is_lecture_part());
}

float LessonHost::presentation_scale() const {
  return lesson_.lecture() ? lecture_scale(shell_.view.width(), shell_.view.height()) : 0;
}

bool LessonHost::draw() {
  choose_next();  // The route can change on the course map while this lesson stays open.
  const bool is_own = find_builtin(lesson_.scenario().id) == nullptr && !in_lms_package() && !next_part_;
  shell_.bar.editing = draft_ ? LessonEditing::draft : is_own ? LessonEditing::own : LessonEditing::none;
  handle_keys();
  bool animating = lesson_.advance(shell_.now_s, shell_.reduced_motion);
  use_phone(shell_.view.width() < px(600));
  const std::vector<LessonStep> no_steps;
  const FrameSetting setting{
      .scenario = lesson_.scenario(), .lesson = no_steps, .shown_us = lesson_.shown_us()};
  const Frame frame{setting, lesson_.seen(), lesson_.run()->timeline()};
  Context context = begin_frame(frame, animating);
  const LessonScreen::Wish wish = lesson_.draw(context, shell_.view, shell_.bar,
                                               next_part_.value_or(next_ != nullptr ? next_->title : ""));
  if (shell_.bar.menu == TopMenu::share)
    draw_figure_menu(context, shell_.view, shell_.bar, lesson_, figure_options_);
  end_frame(context, shell_.view);
  // An error is announced instead of the lesson's text, which stays on the screen.
  if (const std::string news = lesson_.take_news(); !news.empty() && !shell_.notice.visible())
    shell_.semantics.say(news);
  // Only a move is recorded. Otherwise, two windows that show lessons would overwrite each other endlessly.
  const size_t step = lesson_.leads_on() ? lesson_.step() : lesson_.steps();
  if (const std::string& id = lesson_.scenario().id; !id.empty() && std::exchange(noted_step_, step) != step)
    shell_.progress.note(id, step, lesson_.steps());
  follow(wish);
  return animating;
}

void LessonHost::handle_keys() {
  if (ImGui::GetIO().WantTextInput || shell_.bar.menu != TopMenu::none) return;
  LessonScreen::Wish wish = lesson_.take_keys(shell_.bar);
  for (const unsigned character : typed_shortcuts()) {
    if (lesson_.take_character(character, ImGui::GetIO().KeyShift, shell_.letter_keys, wish)) continue;
    if (is_blanking_key(character, lesson_.lecture())) {
      blank_screen(memory_);
    } else if (key_cap(character) == 'K' && shell_.letter_keys && lesson_.lecture()) {
      shell_.notice.dismiss_notice();
      shell_.notice.add_notice("There is no question to ask at this step.");
      shell_.notice.expire_after_reading(shell_.now_s);
    } else {
      handle_common_key(character);
    }
  }
  follow(wish);
}

void LessonHost::follow(LessonScreen::Wish wish) {
  using Wish = LessonScreen::Wish;
  using Use = cmd::UseLecture::Kind;
  if (wish == Wish::none) return;
  if (wish == Wish::next_part || (wish == Wish::next_lesson && next_part_))
    return send(cmd::UseLecture{Use::next});
  if (wish == Wish::previous_part) return send(cmd::UseLecture{Use::previous});
  if (wish == Wish::contents) return send(cmd::UseLecture{Use::contents});
  if (draft_) return send(cmd::LeaveScreen{});
  if (wish == Wish::next_lesson && finished_route_ != nullptr)
    return send(practise_lessons(finished_route_->lessons, shell_.now_s));
  if (wish == Wish::next_lesson && next_ != nullptr) return send(cmd::LoadScenario{next_->id});
  if (wish == Wish::sheet) return export_handout();
  if (wish == Wish::code) return send(cmd::Share{ShareKind::qr_code});
  if (wish == Wish::scorm) return send(cmd::Share{ShareKind::lms_package, lesson_.scenario().title});
  send(cmd::OpenLab{});
}

void LessonHost::export_handout() {
  RunOptions options;
  options.seed = lesson_.run()->options().seed;
  auto sheet = lesson_sheet(lesson_.scenario(), options);
  if (!sheet) return shell_.notice.show_error(sheet.error().text);
  send(cmd::Share{ShareKind::handout, std::move(*sheet)});
}

void LessonHost::keep_what_if(bool as_link) {
  WhatIfScreen* screen = lesson_.what_if_screen();
  if (screen == nullptr) return;
  shell_.notice.dismiss();
  const Result<std::unique_ptr<Run>> run = screen->what_if().as_experiment(lesson_.scenario().title);
  if (!run) return shell_.notice.show_error(run.error().text);
  if (as_link) {
    const Result<std::string> text = write_scenario((*run)->scenario());
    if (!text) return shell_.notice.show_error(text.error().text);
    return shell_.share({.kind = ShareKind::lesson_link, .text = *text, .event = (*run)->event()});
  }
  Result<WorkItem> item = save_run(**run, nullptr);
  if (!item) return shell_.notice.show_error(item.error().text);
  item->summary.changed_ms = shell_.now_ms();
  shell_.work.put(std::move(*item));
  screen->set_status("Kept in My work as an experiment.", false);
}

HelpWords LessonHost::help(const Frame& /*frame*/) const {
  if (lesson_.in_what_if()) {
    std::vector<KeyLine> keys = action_key_lines();
    keys.insert(keys.end(), {{"Space", "step (also PageDown, →)"},
                             {"PageUp", "take back a step or a change (also ←)"},
                             {"G", "play or pause"},
                             {"S", "keep it in My work"},
                             {"Shift S", "copy a link to it"},
                             {"Esc", "back to the lesson (also W)"}});
    return {keys, "What if…",
            "You are acting on a copy of the run, without the script. Going back discards your changes, "
            "unless you keep them."};
  }
  return {{{"Space", "continue, or skip the animation"},
           {"PageDown", "continue (also →)"},
           {"PageUp", "go back (also ←)"},
           {"Shift Space", "replay the last step"},
           {"1–6", "answer; in lecture mode, add a vote"},
           {"Shift 1–6", "remove a vote"},
           {"J", "switch between lesson and lab"},
           {"Q", "lecture mode"},
           {"C", "contents of a lecture with several parts"},
           {"W", "what if… (lecture mode)"},
           {"K", "ask the step's question (lecture mode)"},
           {"I", "QR code for this step (lecture mode)"},
           {".", "blank the screen until a key is pressed"},
           {"/", "search"},
           {"Esc", "leave lecture mode, deselect a tool"}},
          "How lessons work",
          "The simulation pauses at each step until you continue. Choose an answer, and the run shows "
          "whether you were "
          "right. Open the lab to experiment with the same run: your changes go on a separate branch and "
          "never alter "
          "the lesson."};
}

}  // namespace paxoscope::ui
