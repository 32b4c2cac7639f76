// The present condition of a live cluster, and the lab's controls for it.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// One server as of now, whichever moment the playhead shows.
struct LiveServer {
  /// A server whose last report is older than this counts as silent.
  static constexpr TimeUs kSilentAfterUs = 1'000'000;

  ServerId id = 0;
  std::string address;
  std::string role;
  TimeUs lag_us = 0;  ///< The age of its last report.
  TimeUs disk_write_us = 0;
  std::string problem = {};  ///< Why it cannot be watched; empty if it can.

  [[nodiscard]] bool answers() const { return problem.empty() && lag_us <= kSilentAfterUs; }
};

enum class LiveState : uint8_t {
  live,
  reconnecting,
  detached,  ///< The user has stopped the recording, and can continue it.
  ended,     ///< The recording cannot be continued, for example because it is full.
};

struct LiveView {
  LiveState state = LiveState::live;
  bool following = true;  ///< The playhead stays at the newest event.
  std::string clock;      ///< The time of day of the last report.
  std::string problem;    ///< Why it is reconnecting or has ended.
  std::vector<LiveServer> servers;
  std::string trace;  ///< Everything that has been recorded.
  const char* headline =
      "Connecting";  ///< It is shown while live, if no server reports its present condition.
};

/// The least width of draw_live_bar(), in CSS pixels.
inline constexpr float kLiveBarWidth = 216;

// These require `context.frame.live`.

/// Draws the badge and the buttons to detach and to save, in a row that is 32 CSS pixels high.
void draw_live_bar(Context& context, const Rect& area);
/// Draws the Back to live button, unless the playhead follows the cluster.
void draw_back_to_live(Context& context, const Rect& rect);
/// The Servers panel: each server's present condition.
void draw_live_servers(Context& context, const Rect& area);

}  // namespace paxoscope::ui
