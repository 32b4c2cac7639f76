// A glyph that does not come from the embedded fonts.
#pragma once

#include <cstdint>
#include <vector>

namespace paxoscope::ui {

/// One character as the platform draws it. All lengths are in device pixels.
struct GlyphImage {
  float advance = 0;
  int left = 0;  ///< From the pen position to the image's left edge.
  int top = 0;   ///< From the baseline up to the image's top edge.
  int width = 0, height = 0;
  std::vector<uint32_t>
      pixels;  ///< Rows of ImU32 colours: white with coverage as alpha, or an emoji's own colours.
};

}  // namespace paxoscope::ui
