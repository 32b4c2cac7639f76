// Making a lesson of a run: the author's screen over the App's run, and trying what was made.
#include "scenarios/file/writer.h"
#include "ui/app/app.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// From here on the run is a copy, with all that was done, at the same moment: a lesson's own run stays as it is.
bool App::take_own_run(const RunOptions& options) {
  auto own = Run::create(run()->scenario(), options);
  if (!own) return show_error(own.error().text), false;
  if (const auto loaded = (*own)->load_journal(run()->journal()); !loaded) return show_error(loaded.error().text), false;
  (*own)->seek(run()->event());
  // The copy has only the current branch.
  if (own_run_ && (own_run_->branches().size() > 1 || own_run_->beside() != nullptr)) keep_run({});
  set_run(std::move(*own));
  return true;
}

void App::make_lesson() {
  RunOptions options = run()->options();
  options.right = RightSide{kNobody};
  if (take_own_run(options)) author_.begin(*own_run_);
}

bool App::draw_author(double now_s) {
  pass_time(now_s);
  use_phone(false);
  Layout layout = layout_here();
  refresh(layout);
  bool animating = playback_.gliding();
  const Frame frame = make_frame(now_s);
  selection_.hovered = selection_.hovering;
  selection_.hovering = {};
  selection_.path.clear();
  Context context{frame, selection_, timeline_view_, memory_, semantics_, commands_, animating};
  const bool letters = std::exchange(letter_keys_, false);  // those of the lab have nothing to open here
  handle_keys();
  letter_keys_ = letters;
  const AuthorScreen::Wish wish = author_.draw(context, layout.view, *run(), top_bar_);
  layout.top_bar = {layout.view.min, {layout.view.max.x, px(48)}};
  draw_error(context, layout);
  draw_help(context, layout);
  draw_tooltip(layout.view);
  follow(wish);
  return animating;
}

void App::follow(AuthorScreen::Wish wish) {
  if (wish == AuthorScreen::Wish::none) return;
  if (wish == AuthorScreen::Wish::leave) {
    timeline_view_ = {};
    memory_.forget();  // the lab folds nothing
    return author_.end();
  }
  const auto lesson = author_.draft().lesson(*run());
  if (!lesson) return show_error(lesson.error().text);
  if (wish == AuthorScreen::Wish::try_it) {
    RunOptions options;
    options.seed = run()->options().seed;
    auto play = LessonPlay::create(*lesson, options);
    if (!play) return show_error(play.error().text);
    next_lesson_.clear();
    return lesson_screen_.start(std::move(*play));
  }
  const auto text = write_scenario(*lesson);
  if (!text) return show_error(text.error().text);
  if (!on_share) return show_error("Copying and saving are not available in this window.");
  on_share(wish == AuthorScreen::Wish::share ? "lesson" : "toml", *text);
}

}  // namespace paxoscope::ui
