// The text field of the search.
#pragma once

#include <array>
#include <string_view>

#include "reference/search_index.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

class SearchField {
 public:
  /// Replaces the text and takes the keyboard focus.
  void reset(std::string_view content = {});
  void request_focus() { wants_focus_ = true; }
  [[nodiscard]] std::string_view content() const { return buffer_.data(); }

  /// Draws the field as a button that invites a search. Returns whether it was pressed.
  static bool draw_idle(Context& context, const Rect& box);
  /// Draws the field and edits its text.
  void draw(Context& context, const Rect& box);

 private:
  void take_stray_characters();
  void edit(const Rect& line);

  std::array<char, reference::SearchIndex::kMaxQueryBytes + 1> buffer_{};
  bool wants_focus_ = false;
  bool active_ = false;  ///< ImGui was editing the text in the last frame.
  int generation_ =
      0;  ///< Part of the ImGui ID. ImGui ignores changes to the buffer of a field that it is editing.
};

}  // namespace paxoscope::ui
