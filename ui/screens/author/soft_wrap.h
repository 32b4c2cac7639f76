// Line wrapping for ImGui's multi-line text field, which breaks lines only at line feeds.
//
// In a text with spaces between its words, a line feed replaces a space, so that positions, and with them
// ImGui's undo history, stay valid. In other scripts, such as Chinese, line feeds are inserted.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace paxoscope::ui {

/// Returns whether wrapping `text` inserts line feeds. The result is the same for the wrapped text.
bool wraps_by_insertion(std::string_view text);

/// Breaks `text`, which has no line feeds, into lines for which `fits` holds.
std::string soft_wrap(std::string_view text, const std::function<bool(std::string_view)>& fits);
/// Reverses soft_wrap(). `inserted` is what wraps_by_insertion() returned when the text was wrapped.
std::string soft_unwrap(std::string_view wrapped, bool inserted);
/// Returns the position in `wrapped` of the byte at `position` in the unwrapped text.
size_t wrapped_position(std::string_view wrapped, size_t position);

}  // namespace paxoscope::ui
