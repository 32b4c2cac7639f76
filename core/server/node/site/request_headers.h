// The headers that choose the version of a file: Accept-Encoding and If-None-Match.
#pragma once

#include <string_view>

namespace paxoscope::native {

/// Returns the weight that an Accept-Encoding header gives `coding`, which is in lower case, in thousandths.
/// It is 0 if the header refuses the coding, does not cover it, or gives it a malformed weight.
int encoding_weight(std::string_view header, std::string_view coding);

/// Returns whether an If-None-Match header names `etag`, by weak comparison (RFC 9110).
bool matches_etag(std::string_view header, std::string_view etag);

}  // namespace paxoscope::native
