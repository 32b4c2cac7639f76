// Text on a canvas: single lines centred on their capitals, and wrapped paragraphs with **bold** and
// `code`.
#include <cmath>

#include "ui/kit/draw.h"
#include "ui/kit/fonts.h"
#include "ui/kit/glyphs/line_breaks.h"

namespace paxoscope::ui {
namespace {

constexpr std::string_view kEllipsis = "\xe2\x80\xa6";

float width_of(const SizedFont& font, std::string_view what) {
  if (what.empty()) return 0;
  use_letters(font.face, what);
  return font.face->CalcTextSizeA(font.size, 1e9f, 0, what.data(), what.data() + what.size()).x;
}

/// Capitals are 0.726 em high: half of that below the middle is the baseline, on a whole pixel.
float baseline_of(float middle_y, float css_size) { return std::round(middle_y + 0.363f * css_size * scale()); }

/// A part of a word in one face.
struct Piece {
  Font face;
  std::string_view what;
  float width;
};

/// Lays words out from left to right; draws unless `list` is null.
class Setter {
 public:
  Setter(Canvas* list, ImVec2 top_left, float width, float css_size, float css_line, ImU32 colour)
      : list_(list),
        top_left_(top_left),
        width_(width),
        css_size_(css_size),
        line_(px(css_line)),
        colour_(colour),
        space_(text_width(Font::regular, css_size, " ")) {}

  void add(Font face, std::string_view what) {
    if (what.empty()) return;
    const float width = text_width(face, size_of(face), what);
    word_.push_back({face, what, width});
    word_width_ += width;
  }
  void end_word() {
    if (word_.empty()) return;
    const float gap = spaced_ ? space_ : 0;
    if (x_ > 0 && x_ + gap + word_width_ > width_) new_line();
    if (x_ > 0) x_ += gap;
    spaced_ = false;
    for (const Piece& piece : word_) {
      if (list_ != nullptr) {
        const ImU32 colour = piece.face == Font::regular ? colour_ : ink.text;
        list_->AddText({piece.what, piece.face, size_of(piece.face), colour, top_left_.x + x_,
                        baseline_of(top_left_.y + y_ + line_ / 2, css_size_), piece.width});
      }
      x_ += piece.width;
    }
    word_.clear();
    word_width_ = 0;
  }
  void add_space() { spaced_ = true; }
  void new_line() {
    x_ = 0;
    y_ += line_;
  }
  float height() const { return y_ + line_; }

 private:
  float size_of(Font face) const { return face == Font::mono ? css_size_ - 0.5f : css_size_; }

  Canvas* list_;
  ImVec2 top_left_;
  float width_, css_size_, line_;
  ImU32 colour_;
  float space_, x_ = 0, y_ = 0, word_width_ = 0;
  bool spaced_ = false;  ///< whether a space precedes the word
  std::vector<Piece> word_;
};

}  // namespace

float Canvas::TextWidth(Font face, float css_size, std::string_view text) {
  return width_of(sized_font(face, css_size), text);
}

std::string shortened(Font face, float css_size, std::string_view what, float max_width) {
  const SizedFont glyphs = sized_font(face, css_size);
  if (width_of(glyphs, what) <= max_width) return std::string(what);
  const float room = max_width - width_of(glyphs, kEllipsis);
  size_t length = what.size();
  while (length > 0 && width_of(glyphs, what.substr(0, length)) > room) {
    do --length;  // never inside a character
    while (length > 0 && (static_cast<unsigned char>(what[length]) & 0xC0) == 0x80);
  }
  while (length > 0 && what[length - 1] == ' ') --length;
  return std::string(what.substr(0, length)) + std::string(kEllipsis);
}

float fitting_size(Font face, float css_size, float min_css_size, std::string_view what, float max_width) {
  float size = css_size;
  while (size > min_css_size && text_width(face, size, what) > max_width) size = std::max(min_css_size, std::ceil(size) - 1);
  return size;
}

float text(Canvas& list, ImVec2 at_x_middle_y, Align align, Font face, float css_size, ImU32 colour,
           std::string_view what, float max_width) {
  if (what.empty()) return 0;
  const SizedFont glyphs = sized_font(face, css_size);
  float width = width_of(glyphs, what);
  std::string cut;
  if (max_width > 0 && width > max_width) {
    cut = shortened(face, css_size, what, max_width);
    what = cut;
    width = width_of(glyphs, what);
  }
  float x = at_x_middle_y.x;
  if (align == Align::centre) x -= width / 2;
  if (align == Align::right) x -= width;
  list.AddText({what, face, css_size, colour, x, baseline_of(at_x_middle_y.y, css_size), width, align, !cut.empty()});
  return width;
}

float paragraph(Canvas* list, ImVec2 top_left, float width, float css_size, float css_line, ImU32 colour,
                std::string_view what) {
  if (what.empty()) return 0;
  Setter setter(list, top_left, width, css_size, css_line, colour);
  bool bold = false, code = false;
  size_t from = 0;
  const auto face = [&] { return code ? Font::mono : bold ? Font::semibold : Font::regular; };
  for (size_t i = 0; i <= what.size(); ++i) {
    const bool end = i == what.size();
    const bool star = !end && !code && what.substr(i, 2) == "**";
    const bool tick = !end && what[i] == '`';
    if (!star && !tick && breaks_without_space(what, i)) {
      setter.add(face(), what.substr(from, i - from));
      setter.end_word();
      from = i;
    }
    if (!end && !star && !tick && what[i] != ' ' && what[i] != '\n') continue;
    setter.add(face(), what.substr(from, i - from));
    if (star) bold = !bold;
    if (tick) code = !code;
    if (!star && !tick) setter.end_word(), setter.add_space();
    if (!end && what[i] == '\n') setter.new_line();
    if (star) ++i;
    from = i + 1;
  }
  return setter.height();
}

}  // namespace paxoscope::ui
