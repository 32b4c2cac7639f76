// The controls of the Setup panel: labelled fields in rows, in a column that scrolls.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/scroll.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// A decimal number that is stored as an integer, such as milliseconds in microseconds.
struct NumberFormat {
  const char* unit = "";
  int64_t scale = 1;  ///< The stored value of a typed 1; a power of ten.
  int64_t min = 0;
  int64_t max = 0;
  /// If set, the field may be empty. It then shows this text and has the value kUnsetNumber.
  const char* unset = nullptr;
};
inline constexpr int64_t kUnsetNumber = -1;

/// Returns the stored value, or a message that begins with "must".
Result<int64_t> parse_decimal(std::string_view typed, const NumberFormat& format);

/// What the fields keep between frames. Fields are identified by their accessible names.
struct FieldState {
  struct Invalid {
    std::string typed;
    std::string message;
  };

  Scroll scroll;
  std::string editing;  ///< The field that has the keyboard; empty if none has.
  std::string typed;
  int frames_to_focus = 0;  ///< Above 0 while the field waits for ImGui to give it the keyboard.
  std::map<std::string, Invalid> invalid;
  std::string open_menu;
  std::optional<size_t> menu_choice;
  std::string focused;
};

/// Draws one frame of fields. Each method that takes a `name` returns a new value in the frame in which the
/// user has changed it.
class Fields {
 public:
  Fields(Context& context, FieldState& state, const Rect& area, float css_max_width = 480);
  /// Ends the scrolling column and draws the open menu. Call it once, after the last field.
  void finish();

  void section(std::string_view title, std::string_view hint = {});
  /// Starts a row of equally wide fields with a caption above each.
  void columns(int count);
  /// Reserves a full row of `height` device pixels for the caller to draw in.
  Rect row(float height);
  /// Scrolls until all of `rect` can be seen. If the column is too low for that, it shows the top and returns
  /// false.
  bool keep_visible(const Rect& rect);
  [[nodiscard]] float width() const { return right_ - left_; }

  /// `caption` is drawn above the field; if it is empty, `name` is.
  std::optional<int64_t> number(const std::string& name, int64_t value, const NumberFormat& format,
                                std::string_view caption = {});
  /// A number between a minus and a plus button. `noun` names these: "Add a spare".
  std::optional<int64_t> stepper(const std::string& name, std::string_view noun, int64_t value,
                                 const NumberFormat& format);
  /// Edits one line of text, and shows `example` while it is empty. Returns true if `value` has changed.
  bool line(const std::string& name, std::string& value, std::string_view example, bool is_valid);
  std::optional<size_t> select(const std::string& name, const std::vector<std::string>& options,
                               size_t current, std::string_view caption = {});
  /// A field that does not apply, and shows `reason` instead of a value.
  void unavailable(const std::string& name, std::string_view reason, std::string_view caption = {});
  /// Edits several lines of monospaced text in `box`, without a frame. Returns true if `value` has changed.
  bool lines(const std::string& name, const Rect& box, std::string& value, std::string_view example);
  /// A control that the caller draws. Returns true when it is pressed.
  bool press(const std::string& name, const Rect& rect, std::string_view value = {},
             SemanticRole role = SemanticRole::button, bool selected = false);

  /// Returns the height in which this many rows of fields need no scrolling.
  static float columns_height(int rows);
  /// The height of one line in lines(), and the padding around them, in device pixels.
  static float line_height();
  static float lines_padding() { return px(8); }

 private:
  Rect next_field(std::string_view caption);
  std::optional<int64_t> edit_number(const std::string& name, const Rect& box, int64_t value,
                                     const NumberFormat& format, Align align);
  void offer_edit(const std::string& name, const Rect& box, std::string_view value, std::string typed);
  bool run_input(const Rect& box, bool multiline, size_t max_bytes);
  void draw_frame(const std::string& name, const Rect& box) const;

  Context& context_;
  FieldState& state_;
  Rect area_;
  std::optional<Within> within_;
  float left_ = 0;
  float right_ = 0;
  float bottom_ = 0;
  Rect cell_;  ///< The next field of the current row, with its caption.
  bool has_section_ = false;
  std::map<std::string, FieldState::Invalid> still_invalid_;
  ImVec2 menu_corner_;
  std::vector<MenuEntry> menu_entries_;
};

}  // namespace paxoscope::ui
