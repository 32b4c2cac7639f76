#include "ui/screens/author/author_host.h"

#include <utility>

#include "scenarios/file/writer.h"
#include "ui/kit/widgets.h"
#include "ui/screens/common/simulated_source.h"

namespace paxoscope::ui {

void AuthorHost::start(std::unique_ptr<Run> run) {
  reset_views();
  run_ = std::move(run);
  player_.show(std::make_unique<SimulatedSource>(*run_));
  editor_.begin(*run_);
}

void AuthorHost::resume(Draft draft) {
  draft.reattach(*run_);
  editor_.begin(std::move(draft));
}

std::unique_ptr<Run> AuthorHost::finish() {
  editor_.end();
  player_.show(nullptr);
  return std::move(run_);
}

Result<std::unique_ptr<LessonPlay>> AuthorHost::play_draft() const {
  const auto lesson = editor_.draft().lesson(*run_);
  if (!lesson) return tl::unexpected<Error>(lesson.error());
  RunOptions options;
  options.seed = run_->options().seed;
  return LessonPlay::create(*lesson, options);
}

bool AuthorHost::draw() {
  bool animating = player_.advance(shell_.now_s);
  use_phone(false);
  editor_.hold_early_keystrokes();
  player_.refresh([](const Observation& /*last*/) {
    return LogWindow{1, 0};
  });  // The editor reads the logs itself.
  const Frame frame = player_.frame(shell_);
  Context context = begin_frame(frame, animating);
  handle_transport_keys(context);
  if (key_pressed(ImGuiKey_Escape) && shell_.bar.menu == TopMenu::none) dismiss_cards();
  const AuthorScreen::Wish wish = editor_.draw(context, shell_.view, *run_, shell_.bar);
  end_frame(context, {{shell_.view.min.x, shell_.view.min.y + px(48)}, shell_.view.max});
  if (wish == AuthorScreen::Wish::leave) send(cmd::LeaveScreen{});
  if (wish == AuthorScreen::Wish::try_it) send(cmd::TryLesson{});
  if (wish == AuthorScreen::Wish::share) export_draft(ShareKind::lesson_link);
  if (wish == AuthorScreen::Wish::save) export_draft(ShareKind::scenario_file);
  return animating;
}

void AuthorHost::apply(const Command& command) {
  if (const auto* own = std::get_if<PlayerCommand>(&command)) return player_.apply(*own, shell_);
  AppScreen::apply(command);
}

void AuthorHost::export_draft(ShareKind kind) {
  const auto lesson = editor_.draft().lesson(*run_);
  if (!lesson) return shell_.notice.show_error(lesson.error().text);
  auto text = write_scenario(*lesson);
  if (!text) return shell_.notice.show_error(text.error().text);
  send(cmd::Share{kind, std::move(*text)});
}

HelpWords AuthorHost::help(const Frame& /*frame*/) const {
  std::vector<KeyLine> keys = transport_key_lines();
  keys.push_back({"Enter", "capture this moment"});
  keys.push_back({"Ctrl Z", "undo the last action"});
  return {keys, "How to write a lesson",
          "Play the run and use the tools to act on it. Capture each moment that students should see, and "
          "give it a "
          "title, a sentence and, if you like, a question."};
}

}  // namespace paxoscope::ui
