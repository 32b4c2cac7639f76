// The code that a student hands in. It holds moves and no verdict, so marking has to replay it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "assignment/variant.h"

namespace paxoscope::assignment {

/// Every code begins with this, followed by the format's version and a dot.
inline constexpr std::string_view kHandInMark = "PXA";
inline constexpr size_t kMaxHandInBytes = 32'000;

struct HandIn {
  std::string assignment_id = {};
  Student student = {};  ///< Determines the variant.
  std::vector<Action> moves = {};
  bool operator==(const HandIn&) const = default;
};

/// Returns "PXA1.<base64url>.<checksum>", which needs no escaping in a URL, so it can also keep an unfinished
/// attempt there. The student's name and number pass through grading::clean_name().
std::string format_hand_in(const HandIn& hand_in);
Result<HandIn> parse_hand_in(std::string_view code);

}  // namespace paxoscope::assignment
