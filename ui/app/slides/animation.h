// Animations as sequences of slides. A picture depends only on its index, and never on real time.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/run/run.h"
#include "ui/app/slides/diagram_slide.h"
#include "ui/screens/slide/slide.h"

namespace paxoscope::ui {

/// A frame then lasts 40 ms, which a GIF's hundredths of a second represent exactly.
inline constexpr uint32_t kAnimationFrameRate = 25;
inline constexpr uint32_t kMaxAnimationMinutes = 5;

/// One picture of an animation.
struct Shot {
  size_t scene = 0;
  double progress = 1;  ///< How far the scene's movement has come. At 1, the scene rests.
  uint32_t frames = 1;  ///< How long the picture is shown.
};

struct Animation {
  std::vector<Shot> shots;
  std::function<std::string(const Shot&, const SlideStyle&)> draw;  ///< Returns an SVG document.
  std::string title = {};                                           ///< The default title of a still figure.

  /// Appends a scene that moves and then rests. Fails if the animation gets too long.
  Result<void> add_scene(double moving_s, double resting_s);
};

/// Animates a lesson's steps, counted from 1, in a run of its own. A `speed` of 2 halves the length.
Result<Animation> animate_lesson(const Scenario& scenario, const RunOptions& options, SlideRange steps,
                                 double speed);
/// Animates some events of `run`, and rests at each state change. It moves `run`, which must outlive the
/// result. `hidden` names the messages to leave out.
Result<Animation> animate_run(Run& run, SlideRange events, double speed,
                              const std::vector<std::string>& hidden);

}  // namespace paxoscope::ui
