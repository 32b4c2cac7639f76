// The font atlas grows on demand: a size or a character enters it after a frame has used it. A back end therefore checks
// `fonts_due` after each frame. `font`, `sized_font` and `build_fonts` are declared in theme.h.
#pragma once

#include <string>
#include <string_view>

#include "ui/kit/glyphs/glyph_image.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

/// Like `build_fonts`, but starts with one size per face, for back ends that must start quickly.
void build_needed_fonts();
/// Whether a frame used a size or a character that the atlas lacks. If so, rebuild the atlas and draw the frame again.
bool fonts_due();
/// The built atlas's RGBA pixels, which stay valid until it is rebuilt. The page uses this instead of
/// ImFontAtlas::GetTexDataAsRGBA32(), which returns the same pixels but links ImGui's default font.
ImU32* atlas_pixels();
/// Notes that `text` is measured or drawn in `font`. Without this call, only ASCII and common signs are certain to show.
void use_letters(const ImFont* font, std::string_view text);
/// The same for ImGui's current font. Call it for text that ImGui draws itself, such as the content of an input field.
void use_letters(std::string_view text);

/// Draws a character at a font size of `em` device pixels.
using GlyphRasterizer = GlyphImage (*)(char32_t character, Font face, float em);
/// Sets the source of characters that the embedded fonts lack. Without one, they show as "?".
void set_glyph_rasterizer(GlyphRasterizer rasterizer);
/// Replaces an embedded face with one that has more letters, in the form of the build's fonts.json. The
/// rasterizer is asked again for what is still missing, even if `ranges_and_file` is empty.
void replace_face(Font face, std::string ranges_and_file);

}  // namespace paxoscope::ui
