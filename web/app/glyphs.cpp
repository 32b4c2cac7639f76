#include "web/app/glyphs.h"

#include <emscripten/emscripten.h>

#include <array>

// clang-format off
// Draws a glyph, keeps it for paxoscope_copy_glyph, and writes its advance, left, top, width and height to `metrics`.
EM_JS(void, paxoscope_draw_glyph, (unsigned character, int face, float em, int* metrics), {
  const glyph = Module['drawnGlyph'] = Module['drawGlyph'] && Module['drawGlyph'](character, face, em);
  if (glyph) HEAP32.set([glyph.advance, glyph.left, glyph.top, glyph.width, glyph.height], metrics >> 2);
});

EM_JS(void, paxoscope_copy_glyph, (uint32_t* pixels), {
  HEAPU8.set(Module['drawnGlyph'].pixels, pixels);
});
// clang-format on

namespace paxoscope::web {

ui::GlyphImage draw_glyph_in_browser(char32_t character, ui::Font face, float em) {
  std::array<int, 5> metrics{};
  paxoscope_draw_glyph(character, static_cast<int>(face), em, metrics.data());
  const auto [advance, left, top, width, height] = metrics;
  ui::GlyphImage image{static_cast<float>(advance), left, top, width, height, {}};
  image.pixels.resize(static_cast<size_t>(width) * static_cast<size_t>(height));
  if (!image.pixels.empty()) paxoscope_copy_glyph(image.pixels.data());
  return image;
}

}  // namespace paxoscope::web
