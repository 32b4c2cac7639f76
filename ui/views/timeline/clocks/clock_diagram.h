// A space-time diagram of clock events, which shades the past and the future of the selected one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/run/properties/logical_clocks.h"
#include "ui/kit/view.h"
#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

enum class Timestamps : uint8_t { none, lamport, vector, both };

struct ClockDiagramStyle {
  Timestamps timestamps = Timestamps::none;
  float zoom = 1;
  bool selectable = true;
  uint64_t last_run_event = UINT64_MAX;  ///< A message that ends after this event is drawn in flight.
  bool shades = true;             ///< Otherwise nothing tells how an event relates to the selected one.
  bool hides_timestamps = false;  ///< They keep their room, so that nothing moves when they are shown.
  bool discs = false;             ///< Events are discs with their timestamps beside them, instead of boxes.
  bool captions = false;          ///< A few words beside each disc say what happens in it.
};

/// Returns the style with the largest discs that `rows` have room for in `area`, or else the one with boxes.
ClockDiagramStyle fitting_clock_style(const Rect& area, size_t rows);

/// The axis of logical clocks. Lives for one frame. Events stand from left to right in the order of the run,
/// on a row per process.
class ClockDiagram {
 public:
  ClockDiagram(Context& context, const LogicalClocks& clocks, const Rect& area,
               const ClockDiagramStyle& style);

  /// Lays out as many events as fit, up to and including `last`. Returns the first of them. Without
  /// `in_run_order`, only happened-before orders the events, so more of them fit.
  size_t place_up_to(size_t last, bool in_run_order = true);
  /// Draws the rows and the events that have been placed. Returns the event that the user pressed.
  std::optional<size_t> draw(std::optional<size_t> selected);
  [[nodiscard]] std::string name_of(size_t event) const;
  /// Returns the placed events that are concurrent with `selected`, as in "A2, B1–B3". It may be empty.
  [[nodiscard]] std::string concurrent_with(size_t selected) const;

 private:
  [[nodiscard]] float scaled(float css) const { return px(css * style_.zoom); }
  [[nodiscard]] float font_size() const { return std::round((style_.discs ? 18 : 12) * style_.zoom); }
  /// Returns how far the text beside a disc reaches from its row.
  [[nodiscard]] float text_reach() const;
  [[nodiscard]] float row_pitch() const;
  [[nodiscard]] size_t row_of(ServerId process) const;
  [[nodiscard]] float row_y(ServerId process) const;
  /// Returns whether an event's timestamp stands below its name. In low rows it replaces the name.
  [[nodiscard]] bool has_two_lines() const;
  /// Returns whether boxes stand close together and vectors lose their brackets, so that a phone shows six.
  [[nodiscard]] bool is_narrow() const { return !style_.discs && plot_.width() < scaled(540); }
  [[nodiscard]] std::string timestamp_of(size_t event) const;
  [[nodiscard]] std::string drawn_timestamp_of(size_t event) const;
  [[nodiscard]] std::string describe(size_t event, std::optional<CausalOrder> order) const;
  [[nodiscard]] const Rect* box_of(std::optional<size_t> event) const;
  [[nodiscard]] bool shows_receipt(const ArrowRecord& arrow) const;

  /// Returns half the width that an event needs for its box, and for the texts beside it if `with_texts`.
  [[nodiscard]] float half_width_of(size_t event, bool with_texts) const;
  [[nodiscard]] float half_height() const;

  void add_rows(Scene& scene) const;
  void add_shading(Scene& scene, size_t selected) const;
  void add_message(Scene& scene, size_t event, const MessageEnd& end) const;
  void add_texts_beside_disc(Scene& scene, size_t event, bool selected) const;
  void add_event(Scene& scene, size_t event, std::optional<CausalOrder> order) const;
  void add_markers(Scene& scene) const;

  Context& context_;
  const LogicalClocks& clocks_;
  ClockDiagramStyle style_;
  std::vector<ServerId> processes_;  ///< The rows, which are also the components of a vector.
  Rect area_;
  Rect plot_;  ///< The part of `area_` to the right of the rows' names.
  size_t first_ = 0;
  std::vector<float> centres_;  ///< One for each event from `first_` on.
  std::vector<Rect> boxes_;     ///< The same events, once they are being drawn.
};

/// Returns every server, followed by the other processes that have events.
std::vector<ServerId> clock_processes(const Observation& seen, const LogicalClocks& clocks);
/// Explains the shading around the event called `selected`, from the left of `row`. Returns its right edge.
float draw_causal_legend(Context& context, const Rect& row, const std::string& selected, float zoom);

}  // namespace paxoscope::ui
