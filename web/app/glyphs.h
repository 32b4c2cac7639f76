// Has the browser draw the characters that the embedded fonts lack.
#pragma once

#include "ui/kit/fonts.h"

namespace paxoscope::web {

/// A ui::GlyphRasterizer that calls the page's `Module.drawGlyph` (public/glyphs.js). Without that function
/// the glyph is blank.
ui::GlyphImage draw_glyph_in_browser(char32_t character, ui::Font face, float em);

}  // namespace paxoscope::web
