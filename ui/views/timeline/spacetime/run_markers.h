// The markers of a run: what happens at one moment and deserves a glyph. Every diagram of a run gets them
// from run_markers(), so a new kind is added there alone.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

/// A moment of a run, by both of its coordinates.
struct RunMoment {
  uint64_t event = 0;
  TimeUs time_us = 0;
};

/// Says which diagrams show a marker, and where.
enum class MarkerScope : uint8_t {
  server,   ///< It stands on its server's lane in every diagram.
  run,      ///< It stands in the timeline's header, if there is one. The clock diagram leaves it out.
  screen,   ///< The same, but slides leave it out too.
  implied,  ///< An arrow or a span shows it already, so only the header and slides name it.
};

struct RunMarker {
  RunMoment at = {};
  ServerId server = 0;  ///< 0 if it concerns no single server.
  Glyph glyph = {};
  std::string label =
      {};  ///< The text for its tooltip and for screen readers, and beside it if there is room.
  MarkerScope scope = MarkerScope::server;
  std::string short_label = {};  ///< Stands beside it if `label` has no room.
  std::string button_name = {};  ///< If set, the keyboard reaches it on its lane, as a button with this name.
  bool named_on_lane = true;     ///< If false, only the header shows the label.
  bool is_action = false;        ///< The user or the script did it.
  bool always_shown =
      false;          ///< It keeps its line and its button in a header that has no room for its label.
  size_t branch = 0;  ///< Unless this is 0, pressing it shows this branch instead of its event.
};

/// Returns the markers from `first` to `last` by both coordinates, the most important first. `renames` words
/// them with the frame's server names, which takes longer.
std::vector<RunMarker> run_markers(const Frame& frame, RunMoment first, RunMoment last, bool renames = false);

/// Adds a marker at `at`, with its label beside it if that is at most `max_width` wide. `when` is its moment
/// in words. The markers of one `group` share a label. Pressing it goes to that moment if it is `pressable`.
void add_marker(Scene& scene, const RunMarker& marker, ImVec2 at, const std::string& when, float max_width,
                uint32_t group, bool pressable = true);
/// Adds a marker to the row `header`, with a line down to `bottom`. Without room, it is left out unless it is
/// `always_shown`.
void add_header_marker(Scene& scene, const RunMarker& marker, float x, const Rect& header, float bottom,
                       const std::string& when);

}  // namespace paxoscope::ui
