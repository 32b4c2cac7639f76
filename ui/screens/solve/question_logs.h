// Typed logs and acceptors, in the log view that the lab and the lessons use.
#pragma once

#include "solve/solution.h"
#include "ui/views/logs/log_view.h"

namespace paxoscope::ui {

/// Lives for one frame.
class QuestionLogs {
 public:
  /// `max_pitch` is the width up to which columns grow, in CSS pixels.
  QuestionLogs(const Context& context, const solve::Diagram& diagram, float max_pitch);

  /// Returns the width in which all columns have room for text of this size.
  [[nodiscard]] float width_at(float css_size) const;
  /// Lays out the rows in `area`, with as many columns as fit. `pan` skips that many pixels of the first
  /// ones. Returns the width of those that do not fit.
  float lay_out(const Rect& area, float pan);
  [[nodiscard]] const LogGrid& grid() const { return grid_; }
  [[nodiscard]] bool shows(uint32_t column) const {
    return column + 1 >= grid_.first && column + 1 <= grid_.last();
  }
  void draw();

 private:
  [[nodiscard]] float pitch_at(float css_size) const;

  const Context& context_;
  const solve::Diagram& diagram_;
  uint32_t columns_ = 1;
  Observation seen_;
  Timeline timeline_;
  Frame frame_;
  LogStyle style_;
  LogGrid grid_;
};

}  // namespace paxoscope::ui
