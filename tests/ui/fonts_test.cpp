// Every glyph of the subset faces leaves ink in the atlas, in the box that its outline asks for.
#include <doctest/doctest.h>

#include <string>

#include "imgui_internal.h"
#include "screen.h"
#include "ui/kit/draw.h"
#include "ui/kit/fonts.h"
#include "ui/screens/lesson/look.h"

using namespace paxoscope::ui;

namespace {

constexpr Font kFaces[] = {Font::regular, Font::semibold, Font::mono};

/// The characters from `first` to `last`, as UTF-8.
std::string characters(unsigned first, unsigned last) {
  std::string text;
  char encoded[5];
  for (unsigned character = first; character <= last; ++character) text += ImTextCharToUtf8(encoded, character);
  return text;
}

const std::string kEuropeanText = characters(0xA1, 0x17F) + characters(0x384, 0x3CE) + characters(0x400, 0x45F);

/// Stands in for the browser while it exists. Every glyph is a square of one em, red for an emoji and white otherwise.
struct SquareGlyphs {
  SquareGlyphs() {
    set_glyph_rasterizer([](char32_t character, Font, float em) {
      const int side = static_cast<int>(em);
      const ImU32 colour = character == U'😀' ? IM_COL32(255, 0, 0, 255) : IM_COL32_WHITE;
      return GlyphImage{em, 0, side, side, side, std::vector<uint32_t>(static_cast<size_t>(side * side), colour)};
    });
  }
  ~SquareGlyphs() { set_glyph_rasterizer(nullptr); }
};

/// Measures `text` in a frame of its own, and returns whether the atlas lacked anything for it.
bool lacks(Font face, float css_size, std::string_view text) {
  ImGui::NewFrame();
  text_width(face, css_size, text);
  ImGui::EndFrame();
  return fonts_due();
}

/// The colour of the atlas in the middle of the glyph.
ImU32 colour_of(const ImFontGlyph& glyph) {
  const ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
  const auto x = static_cast<int>((glyph.U0 + glyph.U1) / 2 * static_cast<float>(atlas.TexWidth));
  const auto y = static_cast<int>((glyph.V0 + glyph.V1) / 2 * static_cast<float>(atlas.TexHeight));
  return atlas.TexPixelsRGBA32[y * atlas.TexWidth + x];
}

/// The sum of the atlas under the glyph.
uint64_t ink_of(const ImFontGlyph& glyph) {
  unsigned char* pixels = nullptr;
  int width = 0, height = 0;
  ImGui::GetIO().Fonts->GetTexDataAsAlpha8(&pixels, &width, &height);
  const auto x0 = static_cast<int>(glyph.U0 * static_cast<float>(width) + 0.5f);
  const auto x1 = static_cast<int>(glyph.U1 * static_cast<float>(width) + 0.5f);
  const auto y0 = static_cast<int>(glyph.V0 * static_cast<float>(height) + 0.5f);
  const auto y1 = static_cast<int>(glyph.V1 * static_cast<float>(height) + 0.5f);
  uint64_t sum = 0;
  for (int y = y0; y < y1; ++y)
    for (int x = x0; x < x1; ++x) sum += pixels[y * width + x];
  return sum;
}

}  // namespace

TEST_CASE("every icon is visible") {
  const Screen screen(1, Screen::Atlas::fresh);
  sized_font(Font::icon, 13);
  build_fonts();
  for (const ImFontGlyph& glyph : sized_font(Font::icon, 13).face->Glyphs)
    if (glyph.Codepoint > ' ') CHECK_MESSAGE(static_cast<bool>(glyph.Visible), static_cast<unsigned>(glyph.Codepoint));
}

TEST_SUITE("fonts") {
  TEST_CASE("every glyph has ink, blanks and the soft hyphen aside") {
    for (const float scale : {1.0f, 2.0f}) {
      Screen screen(scale, Screen::Atlas::fresh);
      for (const Font face : kFaces) use_letters(font(face, 13), kEuropeanText);
      build_fonts();
      for (const Font face : kFaces) {
        const ImFont* font_of_face = font(face, 13);
        CHECK(font_of_face->Glyphs.Size > 230);
        for (const ImFontGlyph& glyph : font_of_face->Glyphs) {
          const unsigned code = glyph.Codepoint;
          if (code == ' ' || code == '\t' || code == 0xa0 || code == 0xad || !glyph.Visible) continue;
          CHECK_MESSAGE(ink_of(glyph) > 0, static_cast<int>(face), " U+", code);
        }
        for (const ImWchar sign : {0x41, 0x69, 0xb7, 0xd7, 0xe9, 0x2013, 0x2022, 0x2192, 0x2265}) {
          const ImFontGlyph* glyph = font_of_face->FindGlyphNoFallback(sign);
          REQUIRE(glyph != nullptr);
          CHECK(glyph->Visible);
        }
      }
    }
  }

  TEST_CASE("composite glyphs: a small i is as high as its stem and dot, a middle dot is small") {
    Screen screen(2, Screen::Atlas::fresh);
    for (const Font face : kFaces) use_letters(font(face, 13), "é");
    build_fonts();
    for (const Font face : kFaces) {
      const ImFont* font_of_face = font(face, 13);
      const auto height = [&](ImWchar code) {
        const ImFontGlyph* glyph = font_of_face->FindGlyphNoFallback(code);
        return glyph->Y1 - glyph->Y0;
      };
      CHECK(height('i') < 1.4f * height('H'));
      CHECK(height(0xb7) < 0.5f * height('H'));
      CHECK(height(0xe9) > height('e'));
    }
  }

  TEST_CASE("European scripts come from the embedded fonts, once a text needs them") {
    Screen screen(1, Screen::Atlas::fresh);
    const std::u32string_view kExpected = U"Ομοφωνία Согласие ЇґђЍ ⊥ „Größe“ 5€ Žluťoučký Șțăîőłėāħ";
    const std::string_view kText = "Ομοφωνία Согласие ЇґђЍ ⊥ „Größe“ 5€ Žluťoučký Șțăîőłėāħ";
    for (const Font face : kFaces) {
      CHECK_FALSE(lacks(face, 14, "A → B: 2 × 3"));
      CHECK(lacks(face, 14, kText));
      build_fonts();
      CHECK_FALSE(lacks(face, 14, kText));
      for (const char32_t character : kExpected) {
        const ImFontGlyph* glyph = font(face, 14)->FindGlyphNoFallback(character);
        REQUIRE_MESSAGE(glyph != nullptr, static_cast<int>(face), " lacks ", static_cast<unsigned>(character));
        CHECK((character == ' ' || ink_of(*glyph) > 0));
      }
    }
  }

  TEST_CASE("other characters come from the platform, also beyond U+FFFF and at a new scale") {
    const SquareGlyphs platform;
    Screen screen(1, Screen::Atlas::fresh);
    for (const float scale : {1.0f, 2.0f}) {
      set_scale(scale);
      lacks(Font::mono, 12, "共识𠮷😀");
      build_fonts();
      CHECK_FALSE(lacks(Font::mono, 12, "共识𠮷😀"));
      CHECK(text_width(Font::mono, 12, "共识𠮷😀") == 4 * 12 * scale);
      const ImFont& mono = *font(Font::mono, 12);
      for (const char32_t character : {U'共', U'𠮷', U'😀'}) {
        const ImFontGlyph* glyph = mono.FindGlyphNoFallback(character);
        REQUIRE(glyph != nullptr);
        CHECK(glyph->Y1 == mono.Ascent);  // it stands on the baseline
        CHECK(static_cast<bool>(glyph->Colored) == (character == U'😀'));
        CHECK(colour_of(*glyph) == (character == U'😀' ? IM_COL32(255, 0, 0, 255) : IM_COL32_WHITE));
      }
    }
  }

  TEST_CASE("Chinese wraps between characters, but not before closing punctuation") {
    const SquareGlyphs platform;
    Screen screen(1, Screen::Atlas::fresh);
    lacks(Font::regular, 16, "一二三四五六七八。");
    build_fonts();
    const SentenceStyle style{.css_size = 16, .css_line = 20, .colour = 0};
    const auto check_lines = [&](std::string_view text, float lines) {
      CAPTURE(text);
      CHECK(paragraph(nullptr, {0, 0}, 4 * 16, 16, 20, 0, text) == lines * 20);
      CHECK(sentence(nullptr, {0, 0}, 4 * 16, style, text) == lines * 20);
    };
    check_lines("一二三四", 1);
    check_lines("一二 三四", 2);
    check_lines("一二三四五六七八", 2);
    check_lines("一二三四。五六七", 3);
    check_lines("unbreakable-word", 1);
  }

  TEST_CASE("characters that nothing can draw, and invalid UTF-8, cause one rebuild at most") {
    Screen screen(1, Screen::Atlas::fresh);
    const std::string_view kText = "ก \xff\xc3 \xf4\x8f\xbf\xbf \xed\xa0\x80 \xe2\x82";
    lacks(Font::regular, 13, kText);
    build_fonts();
    CHECK_FALSE(lacks(Font::regular, 13, kText));
    CHECK(text_width(Font::regular, 13, "ก") == text_width(Font::regular, 13, "?"));
  }

  TEST_CASE("more characters than the atlas holds: it stays bounded, rebuilding ends, and later text gets its glyphs") {
    const SquareGlyphs platform;
    Screen screen(3, Screen::Atlas::fresh);
    const std::string many = characters(0x5000, 0x9000);
    CHECK(lacks(Font::semibold, 36, many));
    build_fonts();
    CHECK_FALSE(lacks(Font::semibold, 36, many));
    CHECK(ImGui::GetIO().Fonts->TexWidth <= 4096);
    CHECK(ImGui::GetIO().Fonts->TexHeight <= 4096);
    CHECK(lacks(Font::semibold, 36, "한"));
    build_fonts();
    CHECK(font(Font::semibold, 36)->FindGlyphNoFallback(U'한') != nullptr);
  }

  TEST_CASE("the page's atlas starts small and gains each size that a frame uses") {
    Screen screen(1, Screen::Atlas::fresh);
    const int standing_fonts = ImGui::GetIO().Fonts->Fonts.Size;
    build_needed_fonts();
    CHECK(ImGui::GetIO().Fonts->Fonts.Size < standing_fonts);
    const float stand_in_width = text_width(Font::mono, 40, "term 2");
    CHECK(fonts_due());
    build_needed_fonts();
    CHECK_FALSE(lacks(Font::mono, 40, "term 2"));
    CHECK(stand_in_width == doctest::Approx(text_width(Font::mono, 40, "term 2")).epsilon(0.05));
  }
}
