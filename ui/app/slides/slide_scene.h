// The scene of a space-time diagram on a slide.
#pragma once

#include <vector>

#include "ui/views/timeline/clocks/clock_diagram.h"
#include "ui/views/timeline/spacetime/run_scene.h"

namespace paxoscope::ui {

/// A diagram with more messages is crowded.
inline constexpr size_t kMaxLegibleMessages = 40;

struct SlideContent {
  std::vector<const ArrowRecord*> messages;
  Timestamps timestamps = Timestamps::none;  ///< They take the place of the leaders' bars.
  bool actions = true;
};

/// Returns the slide's scene. Messages are labelled with their names, and with their values too if no label
/// is lost as a result. A broadcast is labelled once. In a crowded diagram, so are all messages of one type
/// that a server sends in one term. The lanes' names begin at `left`.
Scene slide_scene(const Context& context, const RunAxis& axis, float left, const SlideContent& content);

}  // namespace paxoscope::ui
