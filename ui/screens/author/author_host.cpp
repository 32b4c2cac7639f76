#include "ui/screens/author/author_host.h"

#include <utility>

#include "engine/file/writer.h"
#include "ui/chrome/navigation.h"
#include "ui/kit/widgets.h"
#include "ui/screens/author/field.h"
#include "ui/screens/author/story_votes.h"
#include "ui/screens/common/simulated_source.h"
#include "ui/screens/lesson/host/handout.h"

namespace paxoscope::ui {

void AuthorHost::start(std::unique_ptr<Run> run) {
  reset_views();
  player_.show(nullptr);
  run_ = std::move(run);
  player_.show(std::make_unique<SimulatedSource>(*run_));
  editor_.begin(*run_);
  history_.begin(draft());
}

void AuthorHost::resume(Draft draft) {
  history_.begin(draft);
  editor_.begin(std::move(draft));
}

std::unique_ptr<Run> AuthorHost::finish() {
  editor_.end();
  history_ = {};
  player_.show(nullptr);
  return std::move(run_);
}

Result<std::unique_ptr<LessonPlay>> AuthorHost::play_draft() const {
  auto lesson = editor_.draft().lesson(*run_);
  if (!lesson) return tl::unexpected<Error>(lesson.error());
  RunOptions options;
  options.seed = run_->options().seed;
  postpone_answers(*lesson, options);
  return LessonPlay::create(*lesson, options);
}

bool AuthorHost::draw() {
  bool animating = player_.advance(shell_.now_s);
  use_phone(false);
  player_.refresh([](const Observation& /*last*/) {
    return LogWindow{1, 0};
  });  // The editor reads the logs itself.
  const Frame frame = player_.frame(shell_);
  Context context = begin_frame(frame, animating);
  handle_transport_keys(context);
  if (key_pressed(ImGuiKey_Escape) && shell_.bar.menu == TopMenu::none) dismiss_cards();
  const AuthorScreen::Wish wish = editor_.draw(context, shell_.view, *run_, shell_.bar, saving_, history_);
  if (shell_.bar.menu == TopMenu::share) draw_share_menu(context);
  end_frame(context, {{shell_.view.min.x, shell_.view.min.y + px(48)}, shell_.view.max});
  if (wish == AuthorScreen::Wish::leave) send(cmd::LeaveScreen{});
  if (wish == AuthorScreen::Wish::try_it) send(cmd::TryLesson{});
  if (wish == AuthorScreen::Wish::add_step) add_step();
  history_.note_edit(draft(), focused_field_id());
  if (wish == AuthorScreen::Wish::redo) redo();
  return animating || wish != AuthorScreen::Wish::none;
}

void AuthorHost::add_step() {
  player_.play(false);
  shell_.notice.dismiss();
  bool is_step = false;
  uint64_t last = 0;
  for (const DraftCard& card : draft().cards) {
    if (!Draft::comes(card, *run_)) continue;
    is_step |= card.event == run_->event();
    last = card.event;
  }
  if (is_step) {
    run_->seek(last);
    run_->step(StepUnit::event);
    run_->seek_time(run_->now_us());  // Simultaneous events make one step.
  }
  player_.follow_run();  // The playhead may have been between two events, where students never stop.
  if (is_step && run_->event() == last)
    return shell_.notice.add_notice(
        "Nothing more happens in this run. Propose a value or cause a fault first.");
  editor_.capture(*run_);
}

void AuthorHost::draw_share_menu(Context& context) {
  constexpr ShareKind kKinds[] = {ShareKind::lesson_link, ShareKind::embed_code, ShareKind::handout,
                                  ShareKind::scenario_file};
  const std::vector<MenuEntry> entries = {
      {.label = "Copy a link for students"},
      share_entry(context, ShareKind::embed_code, {.label = "Copy embed code", .hint = "HTML"}),
      {.label = "Export a handout with its answer key", .hint = "HTML", .separator_above = true},
      {.label = "Save the lesson", .hint = "TOML"},
  };
  const ImVec2 corner{shell_.view.max.x - px(420), navigation_area(shell_.view).max.y - px(4)};
  const int chosen = popup_menu(context, "share", corner, shell_.view, "", entries);
  if (chosen == kMenuOpen) return;
  shell_.bar.menu = TopMenu::none;
  context.animating = true;
  if (chosen >= 0) export_draft(kKinds[chosen]);
}

void AuthorHost::run_to_next(StepUnit unit) {
  const bool wants_leader = unit == StepUnit::leader;
  const uint64_t event = run_->event();
  shell_.notice.dismiss_notice();
  player_.apply(cmd::Step{unit}, shell_);
  const bool arrived = run_->simulation().has_flag(run_->event(), wants_leader ? kFlagLeader : kFlagDecided);
  if (run_->violated() || (run_->event() > event && arrived)) return;
  // In an idle cluster, the step has gone to the end of the run, where nothing more can happen.
  player_.apply(cmd::SeekEvent{event}, shell_);
  shell_.notice.add_notice(wants_leader
                               ? "No further leader is elected. Crash the leader, or time out another server."
                               : "No further entry is decided. Propose a value once there is a leader.");
  shell_.notice.expire_after_reading(shell_.now_s);
}

void AuthorHost::perform_action(const cmd::Perform& command) {
  const std::pair before{run_->journal().size(), run_->branches().size()};
  player_.apply(command, shell_);
  if (before == std::pair{run_->journal().size(), run_->branches().size()}) return;  // It was refused.
  // The answers of a story's questions were taken from the run as it was.
  if (tells_story(run_->scenario())) editor_.unmark_answers(run_->journal().back().after_event);
  history_.note_action(draft());
}

void AuthorHost::undo() {
  if (history_.can_undo(*run_)) show_version(history_.undo(*run_));
}

void AuthorHost::redo() {
  if (!history_.can_redo()) return;
  Result<Draft> version = history_.redo(*run_);
  show_version(version.value_or(draft()));
  if (!version) shell_.notice.show_error("That is not possible: " + version.error().text);
}

void AuthorHost::show_version(Draft version) {
  release_focused_field();
  editor_.restore(std::move(version));
  shell_.notice.dismiss();
  player_.play(false);
  player_.follow_run();
}

void AuthorHost::apply(const Command& command) {
  const auto* step = command_if<cmd::Step>(command);
  if (step != nullptr && (step->until.unit == StepUnit::decided || step->until.unit == StepUnit::leader))
    return run_to_next(step->until.unit);
  if (const auto* action = command_if<cmd::Perform>(command)) return perform_action(*action);
  if (is_command<cmd::Undo>(command)) return shortcut_held() && ImGui::GetIO().KeyShift ? redo() : undo();
  if (const auto* own = std::get_if<PlayerCommand>(&command)) return player_.apply(*own, shell_);
  if (const auto* share = std::get_if<cmd::Share>(&command);
      share != nullptr && share->kind == ShareKind::scenario_file)
    return export_draft(share->kind);
  AppScreen::apply(command);
}

void AuthorHost::export_draft(ShareKind kind) {
  shell_.notice.dismiss();
  // An unfinished draft can be saved if the file can hold all of it, but it cannot be given to students.
  const std::optional<DraftGap> gap =
      kind == ShareKind::scenario_file ? draft().first_omission(*run_) : draft().first_gap(*run_);
  if (gap) {
    if (gap->card) send(cmd::SeekEvent{draft().cards[*gap->card].event});
    return shell_.notice.show_error(gap->advice);
  }
  auto lesson = editor_.draft().lesson(*run_);
  if (!lesson) return shell_.notice.show_error(lesson.error().text);
  RunOptions options;
  options.seed = run_->options().seed;
  postpone_answers(*lesson, options);
  auto text = kind == ShareKind::handout ? lesson_sheet(*lesson, options) : write_loadable_scenario(*lesson);
  if (!text) return shell_.notice.show_error(text.error().text);
  shell_.share({kind, std::move(*text), draft().title});
}

HelpWords AuthorHost::help(const Frame& /*frame*/) const {
  std::vector<KeyLine> keys = transport_key_lines();
  keys.push_back({"Enter", "add a step"});
  keys.push_back({shortcut_name("Enter"), "go to the next step"});
  keys.push_back({shortcut_name("Z"), "undo the last change"});
  keys.push_back({shortcut_name("Shift Z"), "redo it"});
  return {keys, "How to write a lesson",
          "Play the run and use the tools to act on it. Add a step at each moment that students should see, "
          "and give it a title, a sentence and, if you like, a question. Share then copies a link for "
          "students. The lesson is saved in My work as you go."};
}

}  // namespace paxoscope::ui
