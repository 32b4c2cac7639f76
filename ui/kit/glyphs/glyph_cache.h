// Tracks the characters that enter the font atlas on demand, and keeps their total area bounded.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "ui/kit/glyphs/glyph_image.h"

namespace paxoscope::ui {

/// A least-recently-used set of glyphs. A scenario can hold more distinct characters than a texture can.
class GlyphCache {
 public:
  /// A font's index in the atlas's table, and a character.
  using Key = std::pair<int, char32_t>;
  struct Entry {
    uint64_t last_use = 0;  ///< Counts the frames that used the cache.
    float css_size = 0;     ///< The font's size.
    bool admitted = false;  ///< Whether the glyph belongs in the atlas.
    std::optional<GlyphImage>
        image;  ///< The platform's drawing, kept from one build of the atlas to the next.
  };

  /// Notes that frame number `frame` uses a glyph. Returns true if the atlas should be rebuilt for it. A
  /// glyph that was refused for lack of space does not ask again while it stays on screen, so rebuilding
  /// always ends.
  bool use(Key key, float css_size, int frame);
  /// Admits the most recently used glyphs that fit the budget at `scale`, and returns their estimated area in
  /// pixels.
  float admit(float scale);
  /// Discards the platform's drawings, which are valid for one scale and rasterizer only.
  void drop_images();

  std::map<Key, Entry>& entries() { return entries_; }

 private:
  std::map<Key, Entry> entries_;
  uint64_t now_ = 0;
  int frame_ = -1;
};

}  // namespace paxoscope::ui
