// Says how two encodings differ, for a report.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope::storage_model {

/// Returns a text such as `"a\x01" instead of "a\x02"`. Long encodings are shown around their first
/// difference.
std::string describe_difference(std::string_view found, std::string_view expected);

}  // namespace paxoscope::storage_model
