// A lesson as an animation: each step moves as it does on the screen, and rests while its caption is read.
#include <algorithm>

#include "base/text.h"
#include "ui/app/slides/animation.h"
#include "ui/app/slides/cluster_slide.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/screen.h"
#include "ui/views/cluster/shop_view.h"

namespace paxoscope::ui {
namespace {

constexpr double kReadCharactersPerSecond = 20, kMinStepSeconds = 2;
constexpr float kComparisonWidth = 1280;  ///< Two sides need this much to show their logs.

/// Returns a slide with the current step's texts, and no picture yet.
Slide lesson_captions(const LessonPlay& play) {
  Slide slide;
  slide.title = spoken(play.title());
  slide.caption = play.text();
  slide.caption_lines = 3;
  slide.footnote = concat("Step ", play.step() + 1, " of ", play.steps());
  return slide;
}

std::string lesson_slide_svg(const LessonScreen& screen, const LessonPlay& play, Slide slide,
                             const SlideStyle& style) {
  const bool compares = play.run().beside() != nullptr;
  slide.width = compares ? kComparisonWidth : kAnimationWidth;
  slide.draw = [&](Context& context, const Rect& area) {
    if (compares || uses_shop_view(play.scenario(), screen.seen()))
      return screen.figure().draw(context, area);
    LessonLook look = screen.look_in(LessonForm::low);
    if (const FocusStyle focus = focus_style_of(play, look); has_focus_view(look.seen, focus.focus))
      draw_focused_picture(context, area, 0, focus, look);
    else
      draw_cluster_beside_logs(context, area, look);
    return look.drawn;
  };
  const std::vector<LessonStep> no_steps;
  return slide_svg({{play.scenario(), no_steps, screen.shown_us()}, screen.seen(), play.run().timeline()},
                   slide, style);
}

}  // namespace

Result<Animation> animate_lesson(const Scenario& scenario, const RunOptions& options, SlideRange steps,
                                 double speed) {
  auto created = LessonPlay::create(scenario, options);
  if (!created) return tl::unexpected<Error>(created.error());
  const LessonPlay* play = created->get();
  const auto screen = std::make_shared<LessonScreen>();
  screen->start(std::move(*created));
  screen->drop_story();

  Animation animation;
  const auto first = static_cast<size_t>(steps.first);
  for (size_t step = first; step <= steps.last; ++step) {
    if (!screen->go_to(step))
      return fail(concat("This run never reaches step ", step, ". Choose an earlier last step."));
    const double reading_s = static_cast<double>(spoken(play->text()).size()) / kReadCharactersPerSecond;
    const auto added =
        animation.add_scene(screen->replay_step() / speed, std::max(reading_s, kMinStepSeconds) / speed);
    if (!added) return tl::unexpected<Error>(added.error());
  }
  animation.draw = [screen, play, first](const Shot& shot, const SlideStyle& style) {
    // A caption describes where its step ends, so the previous one stays until the movement is over.
    screen->go_to(first + shot.scene - (shot.progress < 1 ? 1 : 0));
    Slide slide = lesson_captions(*play);
    screen->go_to(first + shot.scene);
    if (shot.progress < 1) {
      const double length_s = screen->replay_step();
      screen->advance(0, false);  // The first call starts the movement's clock.
      screen->advance(length_s * shot.progress, false);
    }
    return lesson_slide_svg(*screen, *play, std::move(slide), style);
  };
  return animation;
}

}  // namespace paxoscope::ui
