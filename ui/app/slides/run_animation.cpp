// A stretch of a run as an animation. It is paced by state changes rather than by simulated time, because
// many can happen at one instant, and none for a long time.
#include <algorithm>

#include "base/text.h"
#include "ui/app/slides/animation.h"
#include "ui/app/slides/cluster_slide.h"
#include "ui/views/figures/figure.h"
#include "ui/views/logs/entry_focus.h"

namespace paxoscope::ui {
namespace {

constexpr double kAnimatedPerSecondUs = 12'500, kMaxMovingSeconds = 1.5, kRestingSeconds = 2;

/// Moves the run to `progress` of the way between two events, and returns the time there.
TimeUs seek_between(Run& run, const EventView& from, const EventView& to, double progress) {
  const TimeUs time_us =
      from.time_us + static_cast<TimeUs>(static_cast<double>(to.time_us - from.time_us) * progress);
  run.seek_time(time_us);
  run.seek(std::clamp(run.event(), from.number, to.number));
  return time_us;
}

std::string run_slide_svg(Run& run, const std::vector<EventView>& scenes, const Shot& shot,
                          const SlideStyle& style, const std::vector<std::string>& hidden) {
  // While the run moves on, the caption of the previous scene stays.
  const bool moving = shot.progress < 1;
  const EventView& told = scenes[shot.scene - (moving ? 1 : 0)];
  const TimeUs shown_us = seek_between(run, told, scenes[shot.scene], shot.progress);
  const Observation seen = observe_log_end(run);
  Slide slide;
  slide.width = kAnimationWidth;
  slide.caption = told.reasons.empty() ? told.subtitle : told.reasons;
  slide.caption_lines = 2;
  slide.draw = [&](Context& context, const Rect& area) {
    LessonLook look{seen,
                    run.timeline(),
                    shown_us,
                    false,
                    LessonForm::low,
                    sizes_of(LessonForm::low, seen.servers.size()),
                    entry_in_question(seen)};
    look.heartbeats = look.timers = look.news = true;
    look.rests = false;  // Messages stay where they are during a pause.
    draw_cluster_beside_logs(context, area, look);
    return look.drawn;
  };
  const std::vector<LessonStep> no_steps;
  Frame frame{{run.scenario(), no_steps, shown_us}, seen, run.timeline()};
  frame.hidden = &hidden;
  frame.run = &run;
  slide.title = told.title.empty() ? figure_title(frame) : told.title;
  slide.footnote = concat(protocol_on_slide(frame), ", ", time_label(shown_us));
  return slide_svg(frame, slide, style);
}

}  // namespace

Result<Animation> animate_run(Run& run, SlideRange events, double speed,
                              const std::vector<std::string>& hidden) {
  Animation animation;
  std::vector<EventView> scenes;
  run.seek(events.first);
  for (;;) {
    const TimeUs passed_us = scenes.empty() ? 0 : run.now_us() - scenes.back().time_us;
    const double moving_s =
        std::min(static_cast<double>(passed_us) / kAnimatedPerSecondUs, kMaxMovingSeconds);
    if (const auto added = animation.add_scene(moving_s / speed, kRestingSeconds / speed); !added)
      return tl::unexpected<Error>(added.error());
    scenes.push_back(run.observe({1, 1}).event);
    if (run.event() >= events.last) break;
    if (!run.step(StepUnit::change) || run.event() > events.last) run.seek(events.last);
  }
  animation.draw = [&run, scenes = std::move(scenes), hidden](const Shot& shot, const SlideStyle& style) {
    return run_slide_svg(run, scenes, shot, style, hidden);
  };
  return animation;
}

}  // namespace paxoscope::ui
