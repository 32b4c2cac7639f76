// The history view: client operations as bars from invocation to response, in lanes. The lab's History panel
// and practice questions use it with different styles.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "ui/kit/scroll.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

struct SequentialVerdict;

/// Sizes are in CSS pixels. The defaults are the lab's.
struct HistoryStyle {
  float row_pitch = 24;
  float bar_height = 18;
  float text_size = 11;
  /// Shows the history as a question does: one lane per server, a letter in each bar, and what it read or
  /// wrote beside it. Otherwise there is one lane per client, and the bars can be selected.
  bool lettered = false;
  bool shows_violations = true;  ///< Otherwise no linearization point is shown either.
  bool names_keys = false;       ///< Lettered captions say "write x=1" rather than "writes 1".
  /// If set, selectable bars show this verdict's order or conflict instead of linearizability.
  const SequentialVerdict* sequential = nullptr;
  size_t lettered_rows = 1;    ///< The most rows that a server's overlapping operations may take.
  bool hides_letters = false;  ///< Lettered bars have no letter, where no text refers to one.
  bool captions = false;       ///< A selectable bar that is too short for its label has it below or above.
};

/// The horizontal layout, in device pixels.
struct HistoryAxis {
  float heads_left = 0;  ///< The left edge of the lanes' names.
  float left = 0;
  float right = 0;
  /// Returns the position of a moment, which is given both as a time and as an event number.
  std::function<float(TimeUs, uint64_t)> x_of;
};

/// Arranges the operations of `context.frame` in lanes, and draws them.
class HistoryView {
 public:
  HistoryView(Context& context, const HistoryStyle& style);

  /// Returns the height of all lanes.
  float height() const { return height_; }
  /// Draws the lanes from `top` down. `scroll` is null if they are all visible. Returns whether any operation
  /// lies within the axis.
  bool draw(const HistoryAxis& axis, float top, Scroll* scroll);
  /// Returns the bar of an operation, by its position in the observation.
  Rect bar_of(size_t operation, const HistoryAxis& axis, float top) const;

 private:
  struct Lane {
    uint32_t owner = 0;              ///< A client's number or a server's id.
    std::vector<TimeUs> busy_until;  ///< For each row of the lane.
    float top = 0;
  };
  struct Slot {
    size_t lane = 0;
    size_t row = 0;
  };

  void draw_client_head(const Lane& lane, const HistoryAxis& axis, const Rect& head, const Scroll* scroll);
  void draw_server_head(const Lane& lane, const HistoryAxis& axis, const Rect& head) const;
  void draw_selectable(size_t number, const Rect& bar, const HistoryAxis& axis, Scroll* scroll);
  void draw_caption(const std::string& label, const Rect& bar, const HistoryAxis& axis);
  void draw_lettered(size_t number, const Rect& bar, const HistoryAxis& axis);

  Context& context_;
  HistoryStyle style_;
  std::vector<Lane> lanes_;
  std::vector<Slot> slots_;  ///< One for each operation.
  std::vector<Rect> captions_;
  float height_ = 0;
  size_t offered_ = 0;
};

/// Draws an operation's bar, whose shape says how the operation ended.
void draw_operation_bar(const Rect& bar, OperationEnd end, bool violates, bool lit, ImU32 fill);
/// Draws a linearization point as a pin in the upper edge of a bar.
void draw_linearization_point(ImVec2 top, float size = 1);
/// Returns an operation's command and result, as in "get x → 3".
std::string operation_label(const OperationView& operation);

}  // namespace paxoscope::ui
