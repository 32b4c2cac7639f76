// A place to type in, with the type of what it becomes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct FieldLook {
  Font face = Font::regular;
  float css_size = 14;
  std::string_view hint = {};  ///< while nothing is typed
  size_t most_bytes = 120;
  bool wraps = false;          ///< over several lines; there are no line ends of one's own
  bool takes_focus = false;    ///< Gives the field the keyboard, as a click on it would.
};

/// `key` names it in the semantic layer, `label` for readers. Returns whether Enter or Tab was pressed in it.
bool text_field(Context& context, std::string_view key, const Rect& rect, std::string_view label, std::string& value, const FieldLook& look);
/// Identifies the field that has the keyboard. Returns 0 if none has.
uint32_t focused_field_id();
/// Takes the keyboard from the field that has it. Call it before replacing a field's value, or the field would restore its own copy.
void release_focused_field();

}  // namespace paxoscope::ui
