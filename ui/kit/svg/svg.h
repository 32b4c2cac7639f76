// Colours and text as SVG writes them.
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/theme.h"

namespace paxoscope::ui {

std::string svg_colour(ImU32 colour);
/// Text between tags or in an attribute; see xml_escaped().
std::string svg_escaped(std::string_view text);

}  // namespace paxoscope::ui
