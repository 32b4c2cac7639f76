// A scrolling column of text and controls, laid out from top to bottom.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "ui/chrome/search/page_scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

struct TextBoxOptions {
  size_t lines = 1;      ///< With more than one line, the box accepts line breaks and tabs.
  size_t max_bytes = 0;  ///< Longer input is not accepted; 0 means no limit.
  bool take_focus = false;
};

/// Who edits a text area. Both editors lie above the canvas, so under a menu there must be none.
enum class TextEditor : uint8_t { none, imgui, platform };

/// Draws one frame of a form. Choices and actions share a row and wrap; everything else starts a new row.
/// A control's accessible name is also its key, so it must be unique within the form.
class Form {
 public:
  /// Centres a column of at most `css_width` in `area`. `scroll` is the state that outlives the frame.
  Form(Context& context, PageScroll& scroll, const Rect& area, float css_width);
  ~Form();
  Form(const Form&) = delete;
  Form& operator=(const Form&) = delete;

  void title(std::string_view content);
  void heading(std::string_view content);
  /// Draws plain text, in which no character is a mark.
  void paragraph(std::string_view content, ImU32 colour = ink.body);
  /// Draws ASCII text in a monospaced font, breaking it wherever a line is full.
  void code(std::string_view label, std::string_view content);
  /// Draws lines in a monospaced font, and wraps each at its spaces.
  void listing(std::string_view label, std::span<const std::string> lines);

  /// These return true when the control is pressed. A choice shows `word`, and is named "`group`: `word`".
  bool choice(std::string_view group, std::string_view word, bool selected);
  bool tab(std::string_view word, bool selected);
  bool action(std::string_view word, ButtonStyle style = ButtonStyle::outline, bool enabled = true);
  /// Edits `value`. Returns true when Enter is pressed in a box of one line.
  bool text_box(std::string_view label, std::string& value, const TextBoxOptions& options = {});

  /// Edits the main text of a screen, in a larger font. `marked_lines` count from 1, and get a bar in the
  /// margin unless the text has more than `lines`, so that it can scroll.
  void text_area(std::string_view label, std::string& value, size_t lines, TextEditor editor,
                 std::span<const uint32_t> marked_lines);

  /// Scrolls to a control that the caller has drawn when it receives the keyboard focus.
  void follow_focus(std::string_view key, const Rect& rect) { scroll_.follow_focus(context_, key, rect); }
  /// Reserves a full row of `height` device pixels for the caller to draw in.
  Rect row(float height);
  void space(float css_height) { row(px(css_height)); }
  [[nodiscard]] bool visible(const Rect& rect) const { return scroll_.visible(rect.min.y, rect.max.y); }
  [[nodiscard]] float width() const { return right_ - left_; }

 private:
  void add_text(SemanticRole role, Font face, float css_size, ImU32 colour, std::string_view content);
  bool edit_in(const Rect& box, std::string_view label, std::string& value, const TextBoxOptions& options,
               ImFont* face);
  Rect place_control(float control_width);
  bool selectable(std::string_view label, std::string_view word, SemanticRole role, bool selected);

  Context& context_;
  PageScroll& scroll_;
  Rect area_;
  Within within_;
  float left_ = 0;
  float right_ = 0;
  float bottom_ = 0;   ///< Where the next row begins.
  Rect last_control_;  ///< Empty unless the current row holds controls.
  int texts_ = 0;
};

}  // namespace paxoscope::ui
