// Escaping of untrusted text for XML and HTML documents.
#pragma once

#include <string>
#include <string_view>

namespace paxoscope {

/// Returns `text` in a form that is well-formed XML 1.0 both between tags and in a double-quoted attribute.
///
/// Tabs and line breaks become spaces and other control characters are dropped. U+FFFE, U+FFFF and every byte
/// that is not part of a valid UTF-8 sequence become U+FFFD, so pass whole characters rather than single
/// bytes.
std::string xml_escaped(std::string_view text);

}  // namespace paxoscope
