#include "ui/screens/assignment/assignment_screen.h"

#include "base/text.h"
#include "grading/submission.h"
#include "trace/text_pool.h"
#include "ui/chrome/action_keys.h"
#include "ui/kit/open_menu.h"
#include "ui/screens/assignment/attempt_source.h"
#include "ui/screens/assignment/goal_bar.h"
#include "ui/screens/lab/lab_export.h"
#include "ui/screens/lab/lab_keys.h"
#include "ui/views/common/server_following.h"
#include "ui/views/common/task_view.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/logs/legend/lab_legend.h"
#include "ui/views/menus/menus.h"

namespace paxoscope::ui {

bool names_assignment(std::string_view name) {
  constexpr std::string_view kMark = "task";
  const size_t dot = name.find_first_not_of("0123456789", kMark.size());
  return name.starts_with(kMark) && dot != std::string_view::npos && dot > kMark.size() && name[dot] == '.';
}

// --- Opening and handing in

Result<void> AssignmentScreen::open(std::string_view text, std::string_view code, AssignmentMode mode) {
  const auto task = assignment::parse_assignment(text);
  if (!task) return fail(task.error().text);
  auto trial = StudentAttempt::create(*task, {.name = "Preview"}, {});
  if (!trial) return fail("This assignment cannot be started. " + trial.error().text);
  auto resumed = StudentAttempt::from_code(*task, code);
  if (!resumed && mode == AssignmentMode::review) return fail(resumed.error().text);

  player_.show(nullptr);
  if (*task != assignment_ || mode != mode_) attempt_.reset();
  assignment_ = *task;
  text_ = text;
  mode_ = mode;
  stage_ = Stage::sign_in;
  signed_in_ = false;
  sign_in_form_ = {};
  handed_in_ = {};
  dismiss_cards();
  if (resumed)
    begin(std::move(*resumed));
  else if (mode == AssignmentMode::preview)
    begin(std::move(*trial));
  else if (lms_student_ && !grading::clean_name(lms_student_->name).empty())
    sign_in(*lms_student_);
  if (!resumed && !code.empty())
    shell_.notice.show_error("Your earlier moves could not be restored. " + resumed.error().text);
  return {};
}

void AssignmentScreen::sign_in(const assignment::Student& typed) {
  const assignment::Student student{grading::clean_name(typed.name), grading::clean_name(typed.number)};
  // The moves stay with a student who corrects their name within the same variant, or who returns.
  const bool continues =
      attempt_ &&
      (signed_in_ ? assignment::variant_number(assignment_, student) == attempt_->variant().number
                  : assignment::student_key(student) == assignment::student_key(attempt_->student()));
  auto attempt = StudentAttempt::create(
      assignment_, student, continues ? assignment::moves_of(attempt_->run()) : std::vector<Action>());
  if (!attempt) return shell_.notice.show_error(attempt.error().text);
  begin(std::move(*attempt));
  // Pending is open, so the instructions would otherwise go unread.
  const assignment::Variant& variant = attempt_->variant();
  // A phone's goal bar has no room for the goal or the limits.
  const std::string briefing =
      phone() ? concat(variant.goal_text, " ", describe_limits(variant.assignment)) : variant.description;
  if (!continues && !briefing.empty())
    shell_.notice.add_notice(traces::without_markup(briefing) + " The Task tool has the details.");
}

void AssignmentScreen::begin(StudentAttempt attempt) {
  attempt_ = std::make_unique<StudentAttempt>(std::move(attempt));
  player_.show(std::make_unique<AttemptSource>(*attempt_));
  signed_in_ = true;
  stage_ = Stage::work;
  dismiss_cards();
  reset_views();
  selection_.server = player_.observation().servers.front().id;
  timeline_view_.order_chosen = timeline_view_.event_order = true;
  run_menu_ = {};
  listing_ = {};
  listing_.breakpoints = &run_menu_.pauses;
  listing_.choices.breaking = false;
  workspace_ = {};
  workspace_.choose_panel(mode_ == AssignmentMode::review ? PanelId::task : PanelId::pending);
  workspace_.sheet = PhoneSheet::tools;  // Only a phone keeps it.
  announced_event_ = attempt_->run().event();
  shell_.semantics.say(concat(attempt_->variant().title, ". ", attempt_->variant().goal_text));
}

void AssignmentScreen::hand_in() {
  player_.play(false);
  dismiss_cards();
  stage_ = Stage::hand_in;
  hand_in_form_ = {};
  handed_in_ = {attempt_->code(), attempt_->status().reached};
  shell_.semantics.say(handed_in_.reached ? "You reached the goal." : "You have not reached the goal.");
}

std::string AssignmentScreen::link_path() const {
  return signed_in_ ? concat(text_, "/", attempt_->code()) : text_;
}

// --- Drawing

float AssignmentScreen::presentation_scale() const {
  return presenting_ ? scale_to_fill(shell_.view, {1280, 720}) : 0;
}

bool AssignmentScreen::draw() {
  bool animating = player_.advance(shell_.now_s);
  const Layout layout = workspace_.layout(shell_.view, false);
  use_phone(layout.phone);
  player_.refresh([&](const Observation& last) { return log_area_window(memory_, last); });

  TaskView task{.assignment = assignment_, .draw_task_tool = [this](Context& context, const Rect& area) {
                  draw_task_wording(context, area, *attempt_);
                }};
  if (signed_in_) {
    task.move = attempt_->moves_before_playhead();
    task.moves = attempt_->status().used.moves;
    task.at_last_action = attempt_->run().event() == attempt_->last_event();
    task.can_undo = attempt_->can_undo();
  }
  Frame frame = player_.frame(shell_);
  frame.task = &task;
  frame.hidden = &run_menu_.hidden;
  frame.debug = &listing_;
  frame.read_only = mode_ == AssignmentMode::review;
  Context context = begin_frame(frame, animating);

  const Stage drawn = stage_;
  const std::string caption = frame.read_only ? attempt_->student().name : "Assignment";
  const bool hands_in = draw_goal_bar(context, layout.top_bar,
                                      {.caption = caption,
                                       .attempt = drawn == Stage::sign_in ? nullptr : attempt(),
                                       .returns_to_teacher = mode_ != AssignmentMode::student,
                                       .offers_hand_in = drawn == Stage::work && !frame.read_only});
  if (drawn == Stage::work)
    draw_work(context, layout);
  else
    draw_form(context, {{layout.view.min.x, layout.top_bar.max.y}, layout.view.max});
  if (hands_in) hand_in();
  return animating || stage_ != drawn;
}

void AssignmentScreen::draw_work(Context& context, const Layout& layout) {
  announce_event();
  const TimeUs shown_us = context.frame.shown_us;
  if (std::exchange(followed_us_, shown_us) != shown_us || timeline_view_.length_us() <= 0)
    follow_playhead(timeline_view_, shown_us, player_.end_us());
  follow_acting_server(context);
  handle_keys(context);
  const float notice = shell_.notice.foot_height(layout.notice_area());
  workspace_.draw(context, layout,
                  {player_.cluster_observation(), nullptr, player_.playback().speed, run_menu_,
                   layout.tool.height() - notice >= px(240) ? notice : 0});
  draw_legend_card(context, layout.view);
  if (context.frame.read_only) selection_.menu = {};
  draw_menus(context);
  draw_run_menu(context, layout.view, run_menu_);
  end_frame(context, layout.notice_area(), NoticePlace::foot);
}

void AssignmentScreen::draw_form(Context& context, const Rect& area) {
  bool signs_in = false;
  if (stage_ == Stage::sign_in) {
    signs_in =
        sign_in_form_.draw(context, area, assignment_, signed_in_ && attempt_->status().used.actions > 0);
  } else if (const auto choice = hand_in_form_.draw(context, area, *attempt_, lms_student_.has_value());
             choice == HandInForm::Choice::keep_working) {
    stage_ = Stage::work;
  } else if (choice == HandInForm::Choice::change_name) {
    stage_ = Stage::sign_in;
    sign_in_form_ = {};
    sign_in_form_.student = attempt_->student();
  }
  if (key_pressed(ImGuiKey_Escape) && !dismiss_cards() && signed_in_) stage_ = Stage::work;
  for (const unsigned character : typed_shortcuts()) handle_common_key(character);
  end_frame(context, area, NoticePlace::foot);
  if (signs_in) sign_in(sign_in_form_.student);  // This comes last, because it replaces the frame's run.
}

void AssignmentScreen::announce_event() {
  const EventView& event = player_.observation().event;
  if (std::exchange(announced_event_, event.number) != event.number && !event.title.empty())
    shell_.semantics.say(event.title);
}

// --- Input

bool AssignmentScreen::wants_zoom(ImVec2 pointer) const {
  const Layout layout = workspace_.layout(shell_.view, false);
  return stage_ == Stage::work && (layout.run.cluster.contains(pointer) || layout.timeline.contains(pointer));
}

HelpWords AssignmentScreen::help(const Frame& /*frame*/) const {
  std::vector<KeyLine> keys;
  if (mode_ != AssignmentMode::review) keys = action_key_lines();
  keys.insert(keys.end(), {{"↑  ↓", "choose a pending message"},
                           {"Enter  Delete", "deliver or drop it"},
                           {shortcut_name("Z"), "undo the last action"},
                           {"→  ←", "step through your moves"},
                           {presenting_ ? "G" : "Space", "replay or pause"},
                           {"Home  End", "jump to the start or end"},
                           {"Shift A–I", "select a server"},
                           {"1  6", "state, pending"},
                           {"Z", "maximize a panel, or restore it"}});
  if (mode_ != AssignmentMode::student) keys.push_back({"Q", "lecture mode"});
  if (presenting_)
    keys.insert(keys.end(),
                {{"Space", "step (also PageDown)"}, {"I", "QR code"}, {".  B", "blank the screen"}});
  keys.push_back({"Esc", "close or deselect"});
  return {keys, "How assignments work",
          "Nothing happens until you make a move. The Task tool lists the goal and the permitted actions, "
          "whose keys alone work. You can hand in at any time, and keep working afterwards."};
}

void AssignmentScreen::handle_keys(Context& context) {
  take_action_keys(context, shell_.letter_keys);
  if (presenting_) {
    take_lecture_keys(context, shell_.letter_keys);
    take_clicker_keys(context);
  }
  handle_transport_keys(context);
  if (key_pressed(ImGuiKey_Escape)) handle_escape();
  if (!shell_.letter_keys) return;
  for (const unsigned character : typed_shortcuts()) {
    if (character == 'z' || character == 'Z')
      workspace_.toggle_maximized(workspace_.layout(shell_.view, false));
    else if (!handle_common_key(character))
      handle_lab_key(context, character, player_.playback().speed, run_menu_);
  }
}

/// Closes the topmost thing. Menus, the legend and gestures handle the key themselves.
void AssignmentScreen::handle_escape() {
  if (menu_is_open() || selection_.gesture || selection_.menu.kind != Item::Kind::none ||
      run_menu_.page != RunMenu::Page::closed || selection_.legend != 0 || dismiss_cards())
    return;
  if (selection_.picker.cancel() || workspace_.restore_one_level() || std::exchange(presenting_, false))
    return;
  workspace_.sheet = PhoneSheet::none;
  selection_.eyes = 0;
  selection_.chosen = {};
}

// --- Commands

bool AssignmentScreen::lets_app_handle(const Command& command) {
  return is_command<cmd::Navigate, cmd::LeaveScreen, cmd::ToggleTheme, cmd::ExportWork>(command);
}

void AssignmentScreen::apply(const Command& command) {
  if (const auto* request = std::get_if<cmd::Share>(&command)) return share(*request);
  if (!signed_in_) return;
  if (is_command<cmd::Perform, cmd::Undo, cmd::StartOver>(command)) return change_moves(command);
  if (is_command<cmd::Play>(command) && attempt_->run().event() == attempt_->last_event()) return;
  if (is_command<cmd::Play, cmd::Pause, cmd::SetSpeed, cmd::Step, cmd::StepBack, cmd::ToStart, cmd::ToEnd,
                 cmd::SeekEvent, cmd::SeekTime>(command))
    return player_.apply(std::get<PlayerCommand>(command), shell_);
  apply_to_view(command);
}

void AssignmentScreen::change_moves(const Command& command) {
  if (mode_ == AssignmentMode::review) return;
  player_.play(false);
  shell_.notice.dismiss();
  const bool was_reached = attempt_->status().reached;
  if (const auto* move = command_if<cmd::Perform>(command)) {
    const bool replaces = attempt_->run().event() < attempt_->last_event();
    if (const auto played = attempt_->play(move->action); !played)
      return shell_.notice.show_error(played.error().text);
    if (replaces) shell_.notice.add_notice("This move replaced your later moves. Undo brings them back.");
  } else if (is_command<cmd::Undo>(command)) {
    attempt_->undo();
  } else {
    attempt_->start_over();
    shell_.notice.add_notice("You are back at the start. Undo brings your moves back.");
  }
  player_.follow_run();
  if (attempt_->status().reached && !was_reached)
    shell_.notice.add_notice(concat("Goal reached. ", traces::without_markup(attempt_->status().sentence),
                                    " Press Hand in to get your code."));
  // The event's title must not replace the announcement of a notice.
  if (shell_.notice.visible()) announced_event_ = attempt_->run().event();
}

void AssignmentScreen::apply_to_view(const Command& command) {
  if (const auto* select = command_if<cmd::SelectServer>(command)) {
    selection_.server = select->server;
    selection_.chosen = {};
    stop_following_servers(memory_);
  } else if (const auto* panel = command_if<cmd::ShowPanel>(command)) {
    if (!panel_of(panel->id).in_assignments) return;
    workspace_.show_panel(panel->id);
    stage_ = Stage::work;
  } else if (const auto* menu = command_if<cmd::OpenMenu>(command)) {
    selection_.menu = menu->item;
  } else if (const auto* filter = command_if<cmd::OpenMessageFilter>(command)) {
    run_menu_.open(RunMenu::Page::shown, filter->at);
  } else if (const auto* line = command_if<cmd::ShowCodeLine>(command)) {
    show_rule(line->id);
  } else if (const auto* rule = command_if<cmd::OpenRule>(command)) {
    show_rule(rule->code);
  } else if (is_command<cmd::ToggleChosen>(command)) {
    selection_.nobody_knows = !selection_.nobody_knows;
  } else if (is_command<cmd::TogglePresenter>(command)) {
    presenting_ = !presenting_ && mode_ != AssignmentMode::student;
  } else if (is_command<cmd::ShowStage>(command)) {
    workspace_.show_stage();
  }
}

void AssignmentScreen::show_rule(const std::string& id) {
  const Run& run = attempt_->run();
  const CodeLine* line = find_code_line(run, listing_.listing(run), id);
  if (line == nullptr) return shell_.notice.add_notice(concat("The pseudo-code has no line for ", id, "."));
  listing_.requested_line = line->id;
  ++listing_.line_requests;
  workspace_.show_panel(PanelId::algorithm);
}

void AssignmentScreen::share(const cmd::Share& command) {
  if (command.kind == ShareKind::link) return shell_.share({ShareKind::task_link, link_path()});
  // Students begin without the lecturer's moves.
  if (command.kind == ShareKind::qr_code) return shell_.share({command.kind, text_});
  if (command.kind != ShareKind::timeline_svg) return AppScreen::apply(command);
  const Frame frame = player_.frame(shell_);
  if (const auto figure =
          export_text(command.kind, frame, player_.simulator(), timeline_view_, frame.scenario))
    shell_.share({command.kind, *figure});
  else
    shell_.notice.show_error(figure.error().text);
}

}  // namespace paxoscope::ui
