// Lays out a scrolling panel from top to bottom: text, headings, cards and controls, with their accessible
// text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/bar_button.h"
#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// A column's margins and width, and the space around its headings, in CSS pixels.
struct ColumnStyle {
  float left = 16, right = 16, top = 0, bottom = 12;
  float max_width = 10'000;
  float above_heading = 8, below_heading = 0;
};

/// Sizes are in CSS pixels.
struct ParagraphStyle {
  float size = 13, line_height = 18;
  ImU32 colour = ink.body;
  float gap = 0;  ///< The space below the paragraph.
  float indent = 0;
};

/// Draws one frame of a panel. While it exists, drawing, the pointer and accessible items are clipped to its
/// area. Columns cannot be nested. Rectangles are in device pixels.
class ScrollColumn {
 public:
  /// `name` is the key of the column's Scroll in `Context::memory`, and must outlive the column.
  ScrollColumn(Context& context, std::string_view name, const Rect& area, const ColumnStyle& style = {});
  ~ScrollColumn();
  ScrollColumn(const ScrollColumn&) = delete;
  ScrollColumn& operator=(const ScrollColumn&) = delete;

  /// Reserves a row of `height` device pixels for the caller to draw in.
  Rect row(float height);
  void space(float css_height);
  /// Draws a hairline across the column, which takes no height.
  void separator();
  /// Returns the part of the heading's row that the title leaves free.
  Rect heading(std::string_view title, std::string_view value = {});
  /// Draws and registers text in which no character is markup. Without a `label`, the text is its own label.
  void text(std::string_view content, const ParagraphStyle& style, std::string_view label = {});
  /// Draws text with **bold** and `code` spans, and returns its row. The caller registers it with describe().
  Rect paragraph(std::string_view markup, const ParagraphStyle& style);
  /// Registers accessible text. Labels may repeat.
  void describe(std::string_view label, std::string_view value, const Rect& rect,
                SemanticRole role = SemanticRole::text);

  /// These three return true when the control is pressed, and scroll to it when it receives the focus.
  bool button(std::string_view key, const Rect& rect, const BarButton& look);
  bool hot_area(std::string_view key, const Rect& rect, std::string_view label, std::string_view value = {},
                SemanticRole role = SemanticRole::button, bool selected = false);
  /// Draws the background of a card that can be pressed. The caller then draws its content.
  bool card(std::string_view key, const Rect& rect, std::string_view label, std::string_view value,
            bool highlighted = false);
  /// Does that scrolling for any other control.
  void follow_focus(std::string_view key, const Rect& rect);
  /// Scrolls as little as needed to show `rect` in the next frame.
  void reveal(const Rect& rect);

  [[nodiscard]] bool visible(const Rect& rect) const { return scroll_.visible(rect.min.y, rect.max.y); }
  [[nodiscard]] float left() const { return left_; }
  [[nodiscard]] float right() const { return right_; }
  [[nodiscard]] float width() const { return right_ - left_; }
  /// Returns where the next row begins.
  [[nodiscard]] float y() const { return y_; }
  /// Returns the rows that were added since y() was `top`.
  [[nodiscard]] Rect rows_since(float top) const { return {{left_, top}, {right_, y_}}; }

 private:
  Context& context_;
  std::string_view name_;
  ColumnStyle style_;
  Scroll& scroll_;
  std::string& focused_key_;  ///< The control that was last scrolled to, while it has the focus.
  Rect area_;                 ///< `within_` points to it.
  Within within_;
  std::vector<std::string> labels_;  ///< The labels that describe() has registered.
  float left_, right_;
  float top_ = 0, y_ = 0;
};

}  // namespace paxoscope::ui
