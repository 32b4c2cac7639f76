#include "ui/kit/svg/svg.h"

#include <cstdio>

#include "engine/export/xml_text.h"

namespace paxoscope::ui {

std::string svg_colour(ImU32 colour) {
  char text[8];
  std::snprintf(text, sizeof text, "#%02x%02x%02x", colour >> IM_COL32_R_SHIFT & 255, colour >> IM_COL32_G_SHIFT & 255,
                colour >> IM_COL32_B_SHIFT & 255);
  return text;
}

std::string svg_escaped(std::string_view text) { return xml_escaped(text); }

}  // namespace paxoscope::ui
