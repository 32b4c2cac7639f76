// Compares text by Unicode's canonical equivalence, and without case. A library for this would add hundreds
// of kilobytes to the page.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope::grading {

/// Returns the same key for "Zoë", "ZOË", and "Zoe" with a combining diaeresis. It keeps only the letters,
/// the digits and whatever is beyond ASCII. The key is in UTF-8.
std::string folded(std::string_view text);

}  // namespace paxoscope::grading
