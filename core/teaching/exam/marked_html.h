// Conversion of lesson and question text to HTML.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope {

/// Returns `text` as escaped HTML, with **bold** and `code` marks turned into elements. The elements are
/// properly nested and closed even if the marks are not.
std::string marked_html(std::string_view text);

}  // namespace paxoscope
