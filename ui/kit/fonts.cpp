// The atlas: four faces at the sizes of the type scale, at the current scale. Rasterizing every glyph at every size would
// dominate the page's start, so each font begins with ASCII and common signs, and gains other characters when text needs them.
#include "ui/kit/fonts.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "imgui_internal.h"
#include "ui/font_data.h"
#include "ui/kit/glyphs/glyph_cache.h"
#include "ui/kit/magnified.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {
namespace {

constexpr int kFaceCount = 4;
constexpr int kMaxSizes = 14;
constexpr float kLargeFrom = 14.5f;  ///< CSS pixels; below, other sizes than the atlas has would be blurred
constexpr float kDefaultSize = 13;
/// Unicode's planes 0 to 3 hold every script and emoji. ImGui keeps a dense table up to a font's highest character.
constexpr char32_t kLastCharacter = 0x3FFFF;

struct Face {
  float css_sizes[kMaxSizes];  ///< ascending; 0 ends the list
  float largest_standing;      ///< Larger sizes are built only on demand, even by `build_fonts`.
  uint32_t wanted;             ///< a bit per size that was asked for and missing
  ImFont* fonts[kMaxSizes];    ///< null: not in the atlas yet
};

// By Font: regular, semibold, mono, icon.
Face faces[kFaceCount] = {
    {{11, 12, 13, 14, 15, 16, 18, 20, 23, 30, 40}, 23, 0, {}},
    {{11, 12, 13, 14, 16, 18, 20, 22, 24, 28, 36, 40, 48, 64}, 36, 0, {}},
    {{11, 12, 13, 14, 16, 18, 22, 30, 40}, 30, 0, {}},
    {{11, 12, 13, 14, 16, 22, 32}, 22, 0, {}},
};

std::string whole_faces[kFaceCount];  ///< What `replace_face` was given.
FontData replaced_faces[kFaceCount];  ///< Point into `whole_faces`; without bytes for an embedded face.

const FontData& data_of(Font face) {
  if (const FontData& replaced = replaced_faces[static_cast<int>(face)]; replaced.bytes != nullptr) return replaced;
  switch (face) {
    case Font::regular: return inter_regular;
    case Font::semibold: return inter_semibold;
    case Font::mono: return jetbrains_mono;
    default:
      return font_awesome;
  }
}

// What every font has from the start, as pairs of first and last code point. Glyphs that a face lacks are skipped.
constexpr ImWchar kTextRanges[] = {0x20,   0x7E,   0xA0,   0xA0,   0xB7,   0xB7,   0xD7,   0xD7,   0x2013, 0x2026,
                                   0x2190, 0x2194, 0x2212, 0x2212, 0x2260, 0x2265, 0x2713, 0x2713, 0};
// ImGui makes the space invisible, and takes the last glyph for it if the font has none.
constexpr ImWchar kIconRanges[] = {0x20, 0x20, 0xF000, 0xF2E0, 0};

float built_scale = 0;
bool due = false;
GlyphCache glyph_cache;
GlyphRasterizer glyph_rasterizer = nullptr;
/// The ranges of each font in the atlas: from its own face, and from `second_choice`. ImGui keeps pointers to them.
struct FontRanges {
  std::vector<ImWchar> own, borrowed;
};
FontRanges font_ranges[kFaceCount * kMaxSizes];

/// The embedded face that fills the gaps of `face`.
Font second_choice(Font face) { return face == Font::mono ? Font::regular : Font::mono; }

/// Whether zero-terminated pairs of first and last code point contain `character`.
template <class Code>
bool in_ranges(const Code* ranges, char32_t character) {
  for (; *ranges != 0; ranges += 2)
    if (character >= ranges[0] && character <= ranges[1]) return true;
  return false;
}

float em_of(float css_size) { return std::round(css_size * built_scale); }

/// ImGui truncates a font's size to whole pixels, which ours are not. Fonts are therefore built in units of this fraction of a
/// pixel, with glyphs of the true size, and convert_to_pixels() finishes them.
constexpr float kUnitsPerPixel = 1024;

/// ImGui's size reaches from ascender to descender, CSS's is the em. It is a multiple of 1 / kUnitsPerPixel.
float imgui_size(Font face, float css_size) {
  const FontData& data = data_of(face);
  // Rounding down would take a pixel from each glyph whose advance is exactly half-way between two.
  return std::ceil(em_of(css_size) * (std::fabs(data.ascent) + std::fabs(data.descent)) / data.units_per_em * kUnitsPerPixel) / kUnitsPerPixel;
}

void convert_to_pixels(ImFont& font) {
  const float ascent = std::floor(font.Ascent / kUnitsPerPixel) + 1;
  const bool snaps = font.ConfigData->OversampleH == 1;
  for (ImFontGlyph& glyph : font.Glyphs) {
    for (float* x : {&glyph.X0, &glyph.X1, &glyph.AdvanceX}) *x /= kUnitsPerPixel;
    for (float* y : {&glyph.Y0, &glyph.Y1}) *y = (*y - font.Ascent) / kUnitsPerPixel + ascent;
    if (snaps) glyph.AdvanceX = std::round(glyph.AdvanceX);
  }
  font.FontSize /= kUnitsPerPixel;
  font.Ascent = ascent;
  font.Descent /= kUnitsPerPixel;
}

ImFont* add_font(ImFontAtlas& atlas, Font face, float css_size, const ImWchar* ranges, bool merge = false) {
  const FontData& data = data_of(face);
  ImFontConfig config;
  config.FontDataOwnedByAtlas = false;
  config.MergeMode = merge;
  // Spacing stays true when glyphs may start between pixels; in large type and from 1.5 on whole pixels are fine enough.
  const bool fine = face != Font::icon && scale() < 1.5f && css_size < 20;
  config.OversampleH = fine ? 2 : 1;
  config.OversampleV = 1;
  config.RasterizerDensity = 1 / kUnitsPerPixel;
  return atlas.AddFontFromMemoryTTF(const_cast<unsigned char*>(data.bytes), static_cast<int>(data.size),
                                    imgui_size(face, css_size) * kUnitsPerPixel, &config, ranges);
}

/// The font at this place of its face's sizes, or the nearest one that the atlas has by now.
ImFont* built(Face& face, int wanted) {
  if (face.fonts[wanted] != nullptr) return face.fonts[wanted];
  face.wanted |= 1u << wanted;
  due = true;
  for (int far = 1; far < kMaxSizes; ++far)
    for (const int i : {wanted + far, wanted - far})
      if (i >= 0 && i < kMaxSizes && face.fonts[i] != nullptr) return face.fonts[i];
  return ImGui::GetIO().Fonts->Fonts[0];
}

int nearest_size(const Face& face, float css_size) {
  int best = 0;
  const float* sizes = face.css_sizes;
  while (best + 1 < kMaxSizes && sizes[best + 1] > 0 && sizes[best + 1] - css_size < css_size - sizes[best]) ++best;
  return best;
}

/// Returns the size to take from the atlas, which is built without magnification. Magnified text prefers a
/// slightly smaller size that the atlas has, because a scaled font is blurred.
float magnified_size(const Face& face, float css_size) {
  if (magnification() == 1) return css_size;
  const float wanted = css_size * magnification();
  float size = wanted;
  for (const float exact : face.css_sizes)
    if (exact >= wanted * 0.92f && exact <= wanted) size = exact;
  return size;
}

/// The index of a text font, `face * kMaxSizes + size`, or -1 for an icon font.
int index_of_font(const ImFont* font) {
  for (int index = 0; index < static_cast<int>(Font::icon) * kMaxSizes; ++index)
    if (faces[index / kMaxSizes].fonts[index % kMaxSizes] == font) return index;
  return -1;
}

/// A glyph from the platform, and the rectangle that the atlas reserves for it.
struct PlatformGlyph {
  GlyphCache::Key key;
  const GlyphImage* image;
  int rectangle;
};

/// Adds each cached character to its font's ranges if an embedded face has it, and otherwise has the platform draw it.
std::vector<PlatformGlyph> request_cached_glyphs(ImFontAtlas& atlas) {
  const float area = glyph_cache.admit(built_scale);
  atlas.TexDesiredWidth = area > 1e6f ? 4096 : area > 2e5f ? 2048 : 0;  // ImGui's own choice ignores reserved rectangles
  for (FontRanges& ranges : font_ranges) ranges = {};
  std::vector<PlatformGlyph> glyphs;
  for (auto& [key, entry] : glyph_cache.entries()) {
    if (!entry.admitted) continue;
    const auto [index, character] = key;
    const auto face = static_cast<Font>(index / kMaxSizes);
    faces[index / kMaxSizes].wanted |= 1u << index % kMaxSizes;
    const bool own = in_ranges(data_of(face).ranges, character);
    if (own || in_ranges(data_of(second_choice(face)).ranges, character)) {
      std::vector<ImWchar>& ranges = own ? font_ranges[index].own : font_ranges[index].borrowed;
      ranges.insert(ranges.end(), 2, static_cast<ImWchar>(character));
    } else if (glyph_rasterizer != nullptr) {
      if (!entry.image) entry.image = glyph_rasterizer(character, face, em_of(entry.css_size));
      const GlyphImage& image = *entry.image;
      glyphs.push_back({key, &image, atlas.AddCustomRectRegular(std::max(image.width, 1), std::max(image.height, 1))});
    }
  }
  return glyphs;
}

/// Whether a pixel has a colour of its own. The colour of a faint pixel is unreliable.
bool is_coloured(uint32_t pixel) { return (pixel >> IM_COL32_A_SHIFT) > 128 && (pixel & 0xE0E0E0) != 0xE0E0E0; }

/// Copies a glyph's image into the built atlas and adds the glyph to its font.
void place_glyph(ImFontAtlas& atlas, const PlatformGlyph& glyph) {
  const GlyphImage& image = *glyph.image;
  const ImFontAtlasCustomRect& rectangle = *atlas.GetCustomRectByIndex(glyph.rectangle);
  if (!rectangle.IsPacked()) return;
  const bool coloured = std::any_of(image.pixels.begin(), image.pixels.end(), is_coloured);
  ImU32* const texture = atlas_pixels();
  auto pixel = image.pixels.begin();
  for (int y = 0; y < image.height; ++y)
    for (int x = 0; x < image.width; ++x, ++pixel)
      texture[(rectangle.Y + y) * atlas.TexWidth + rectangle.X + x] = coloured ? *pixel : *pixel | 0xFFFFFF;

  const auto [index, character] = glyph.key;
  ImFont& font = *faces[index / kMaxSizes].fonts[index % kMaxSizes];
  const ImVec2 min{static_cast<float>(image.left), std::round(font.Ascent) - static_cast<float>(image.top)};
  ImVec2 uv_min, uv_max;
  atlas.CalcCustomRectUV(&rectangle, &uv_min, &uv_max);
  font.AddGlyph(nullptr, static_cast<ImWchar>(character), min.x, min.y, min.x + static_cast<float>(image.width),
                min.y + static_cast<float>(image.height), uv_min.x, uv_min.y, uv_max.x, uv_max.y, image.advance);
  font.Glyphs.back().Colored = coloured;
}

void build_atlas(bool all_standing_sizes) {
  ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
  if (atlas.Fonts.empty()) {  // a new ImGui context
    glyph_cache = {};
    for (Face& face : faces) face.wanted = 0;
  }
  if (built_scale != scale()) glyph_cache.drop_images();
  built_scale = scale();
  due = false;
  atlas.Clear();
  atlas.Flags |= ImFontAtlasFlags_NoPowerOfTwoHeight;
  const std::vector<PlatformGlyph> platform_glyphs = request_cached_glyphs(atlas);
  for (int index = 0; index < kFaceCount * kMaxSizes; ++index) {
    const auto face = static_cast<Font>(index / kMaxSizes);
    Face& sizes = faces[index / kMaxSizes];
    const int at = index % kMaxSizes;
    const float css_size = sizes.css_sizes[at];
    const bool standing = all_standing_sizes ? css_size <= sizes.largest_standing : css_size == kDefaultSize;
    sizes.fonts[at] = nullptr;
    if (css_size == 0 || (!standing && (sizes.wanted >> at & 1) == 0)) continue;
    auto& [own, borrowed] = font_ranges[index];
    own.insert(own.end(), std::begin(kTextRanges), std::end(kTextRanges));
    sizes.fonts[at] = add_font(atlas, face, css_size, face == Font::icon ? kIconRanges : own.data());
    if (borrowed.empty()) continue;
    borrowed.push_back(0);
    add_font(atlas, second_choice(face), css_size, borrowed.data(), true);
  }
  // ImFontAtlas::Build() does the same, but also links ImGui's default font, which would add 10 KB to the page's download.
  ImFontAtlasGetBuilderForStbTruetype()->FontBuilder_Build(&atlas);
  for (ImFont* built_font : atlas.Fonts) convert_to_pixels(*built_font);
  for (const PlatformGlyph& glyph : platform_glyphs) place_glyph(atlas, glyph);
  for (ImFont* built_font : atlas.Fonts) built_font->BuildLookupTable();
  ImGui::GetIO().FontDefault = font(Font::regular, kDefaultSize);
}

}  // namespace

float fonts_scale() { return built_scale; }
void build_fonts() { build_atlas(true); }
void build_needed_fonts() { build_atlas(false); }
bool fonts_due() { return due; }

ImU32* atlas_pixels() {
  ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
  if (atlas.TexPixelsRGBA32 == nullptr && atlas.TexPixelsAlpha8 != nullptr) {
    const size_t count = static_cast<size_t>(atlas.TexWidth) * static_cast<size_t>(atlas.TexHeight);
    atlas.TexPixelsRGBA32 = static_cast<ImU32*>(IM_ALLOC(count * sizeof(ImU32)));  // The atlas frees it.
    std::transform(atlas.TexPixelsAlpha8, atlas.TexPixelsAlpha8 + count, atlas.TexPixelsRGBA32,
                   [](unsigned char alpha) { return IM_COL32(255, 255, 255, alpha); });
  }
  return atlas.TexPixelsRGBA32;
}

void set_glyph_rasterizer(GlyphRasterizer rasterizer) {
  glyph_rasterizer = rasterizer;
  glyph_cache.drop_images();
}

void replace_face(Font face, std::string ranges_and_file) {
  glyph_cache.drop_images();
  due = true;
  FontData data = data_of(face);
  std::string& kept = whole_faces[static_cast<int>(face)];
  if (ranges_and_file.empty() || !kept.empty()) return;
  kept = std::move(ranges_and_file);
  data.ranges = reinterpret_cast<const unsigned short*>(kept.data());
  const unsigned short* last = data.ranges;
  while (*last != 0) ++last;
  data.bytes = reinterpret_cast<const unsigned char*>(last + 1);
  data.size = static_cast<unsigned>(kept.size() - sizeof *last * static_cast<size_t>(last + 1 - data.ranges));
  replaced_faces[static_cast<int>(face)] = data;
}

void use_letters(const ImFont* font, std::string_view text) {
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at < end;) {
    if (static_cast<unsigned char>(*at) < 0x80) {
      ++at;
      continue;
    }
    unsigned character = 0;
    at += std::max(ImTextCharFromUtf8(&character, at, end), 1);
    if (character > kLastCharacter) continue;
    const int index = index_of_font(font);
    if (index < 0) return;
    const FontData& data = data_of(static_cast<Font>(index / kMaxSizes));
    if (in_ranges(kTextRanges, character) && in_ranges(data.ranges, character)) continue;
    const float css_size = faces[index / kMaxSizes].css_sizes[index % kMaxSizes];
    due |= glyph_cache.use({index, character}, css_size, ImGui::GetFrameCount());
  }
}

void use_letters(std::string_view text) { use_letters(ImGui::GetFont(), text); }

ImFont* font(Font face, float css_size) {
  Face& sizes = faces[static_cast<int>(face)];
  return built(sizes, nearest_size(sizes, magnified_size(sizes, css_size)));
}

SizedFont sized_font(Font face, float css_size) {
  Face& sizes = faces[static_cast<int>(face)];
  css_size = magnified_size(sizes, css_size);
  int at = 0;
  float factor = 1;
  if (css_size < kLargeFrom) {
    at = nearest_size(sizes, css_size);
  } else {
    while (at + 1 < kMaxSizes && sizes.css_sizes[at + 1] > 0 && sizes.css_sizes[at] < css_size * 0.97f) ++at;
    factor = css_size / sizes.css_sizes[at];
  }
  // A font that stands in for a missing one is scaled to the right size, so the layout of that frame is nearly final.
  return {built(sizes, at), imgui_size(face, sizes.css_sizes[at]) * (std::fabs(factor - 1) < 0.03f ? 1 : factor)};
}

}  // namespace paxoscope::ui
