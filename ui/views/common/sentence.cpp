// Words of a lesson: as few lines as fit, all of them about as long.
#include "ui/views/common/sentence.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/emphasis.h"
#include "engine/file/lesson_text.h"
#include "ui/kit/glyphs/line_breaks.h"

namespace paxoscope::ui {
namespace {

struct SentencePiece {
  Font face;
  bool cell;  ///< drawn as a log cell
  std::string_view what;
  float width;
};
struct Word {
  std::vector<SentencePiece> pieces;
  float width = 0;
  bool spaced = true;  ///< False if it follows the previous word directly, as in Chinese.
};

float size_of(const SentencePiece& piece, const SentenceStyle& style) {
  return piece.cell ? style.css_size * 0.72f : piece.face == Font::mono ? style.css_size * 0.94f : style.css_size;
}

void add_piece(Word& word, Font face, std::string_view what, const SentenceStyle& style) {
  if (what.empty()) return;
  SentencePiece piece{face, style.title && face == Font::mono, what, 0};
  piece.width = text_width(face, size_of(piece, style), what) + (piece.cell ? px(style.css_size * 0.62f) : 0);
  word.width += piece.width;
  word.pieces.push_back(piece);
}

/// Returns where a step's printed values begin. From there on, only kOwnerMark is markup.
size_t start_of_values(std::string_view words) { return std::min(words.find(kOwnerMark[0]), words.size()); }

/// With quotation marks as they are set in print.
std::string typeset(std::string_view words) {
  std::string set;
  bool code = false;
  const size_t values = start_of_values(words);
  for (size_t i = 0; i < values; ++i) {
    const char c = words[i];
    if (c == '`') code = !code;
    const size_t before = words.substr(0, i).find_last_not_of('*');
    const bool opens = before == std::string_view::npos || words[before] == ' ' || words[before] == '(';
    if (c == '"' && !code) set += opens ? "\u201c" : "\u201d";
    else if (c == '\'' && !code) set += "\u2019";
    else set += c;
  }
  set += words.substr(values);
  return set;
}

/// Words between blanks; marks may change the face inside of one. "entry 2" stays together.
std::vector<Word> split(std::string_view words, const SentenceStyle& style) {
  std::vector<Word> all(1);
  const size_t values = start_of_values(words);
  bool bold = false, code = false;
  size_t from = 0;
  for (size_t i = 0; i <= words.size(); ++i) {
    const bool end = i == words.size();
    const std::string_view bold_mark = i < values ? "**" : kOwnerMark;
    const bool star = !code && words.substr(i).starts_with(bold_mark), tick = i < values && words[i] == '`';
    const bool number = i + 1 < words.size() && words[i + 1] >= '0' && words[i + 1] <= '9';
    const bool blank = !end && !code && words[i] == ' ' && !number;
    const bool joint = !star && !tick && !code && breaks_without_space(words, i);
    if (!end && !star && !tick && !blank && !joint) continue;
    add_piece(all.back(),
              code                  ? Font::mono
              : bold || style.title ? Font::semibold
                                    : Font::regular,
              words.substr(from, i - from), style);
    if (star) bold = !bold, i += bold_mark.size() - 1;
    if (tick) code = !code;
    if ((blank || joint) && !all.back().pieces.empty()) all.emplace_back().spaced = blank;
    from = joint ? i : i + 1;
  }
  if (all.back().pieces.empty()) all.pop_back();
  return all;
}

/// Where lines end, as positions behind their last word.
std::vector<size_t> broken(const std::vector<Word>& words, float space, float width) {
  std::vector<size_t> ends;
  float x = 0;
  for (size_t i = 0; i < words.size(); ++i) {
    const float gap = words[i].spaced ? space : 0;
    if (x > 0 && x + gap + words[i].width > width) ends.push_back(i), x = 0;
    x += (x > 0 ? gap : 0) + words[i].width;
  }
  ends.push_back(words.size());
  return ends;
}

/// Two lines that end where a sentence does, if they are not too uneven.
void break_at_sentence(const std::vector<Word>& words, float space, float width, std::vector<size_t>& ends) {
  float all = -space, before = 0, best = 0.42f;
  for (const Word& word : words) all += space + word.width;
  for (size_t i = 0; i + 1 < words.size(); ++i) {
    before += (i > 0 ? space : 0) + words[i].width;
    const std::string_view last = words[i].pieces.back().what;
    if (last.empty() || (last.back() != '.' && last.back() != '?')) continue;
    const float after = all - before - space, even = std::min(before, after) / std::max(before, after);
    if (std::max(before, after) > width || even < best) continue;
    best = even;
    ends = {i + 1, words.size()};
  }
}

void draw_piece(Canvas& list, float x, float middle, const SentencePiece& piece, const SentenceStyle& style) {
  const float shown = style.stale ? 0.4f : 1;
  if (!piece.cell) {
    const ImU32 colour = with_alpha(piece.face == Font::regular ? style.colour : ink.text, shown);
    text(list, {x, middle}, Align::left, piece.face, size_of(piece, style), colour, piece.what);
    return;
  }
  const float half = px(style.css_size * 0.55f), gap = px(style.css_size * 0.05f);
  rounded_rect(list, {x + gap, middle - half}, {x + piece.width - gap, middle + half}, px(style.css_size * 0.11f), ink.bg0,
               with_alpha(style.frame, shown), line_width(style.css_size * 0.05f));
  text(list, {x + piece.width / 2, middle}, Align::centre, Font::mono, size_of(piece, style), with_alpha(ink.text, shown),
       piece.what);
}

/// A plain word; commands and names of servers are none.
void note_spot(const Word& word, float x, float middle, const SentenceStyle& style, std::vector<WordSpot>& spots) {
  const SentencePiece& piece = word.pieces.front();
  const auto is_part = [](char c) { return is_ascii_letter(c) || c == '-'; };
  const auto end = std::find_if_not(piece.what.begin(), piece.what.end(), is_part);
  if (piece.face == Font::mono || end == piece.what.begin()) return;
  WordSpot spot;
  spot.word.assign(piece.what.begin(), end);
  const float half = px(style.css_size * 0.62f), width = text_width(piece.face, style.css_size, spot.word);
  spot.word = ascii_lowercase(spot.word);
  spot.rect = {{x, middle - half}, {x + width, middle + half}};
  spots.push_back(std::move(spot));
}

}  // namespace

float sentence(Canvas* list, ImVec2 top_left, float width, const SentenceStyle& style, std::string_view marked,
               std::vector<WordSpot>* spots) {
  const std::string words = typeset(marked);
  const std::vector<Word> all = split(words, style);
  if (all.empty()) return 0;
  const float space = text_width(style.title ? Font::semibold : Font::regular, style.css_size, " ");
  std::vector<size_t> ends = broken(all, space, width);
  const float line = px(style.css_line), height = line * static_cast<float>(ends.size());
  if (list == nullptr) return height;
  if (style.align == Align::centre && ends.size() > 1) {
    // The narrowest column with as many lines.
    float least = width / 2, most = width;
    while (most - least > 2) {
      const float half = (least + most) / 2;
      (broken(all, space, half).size() > ends.size() ? least : most) = half;
    }
    ends = broken(all, space, most);
    if (ends.size() == 2 && !style.title) break_at_sentence(all, space, width, ends);
  }
  float middle = top_left.y + line / 2;
  size_t at = 0;
  for (size_t end : ends) {
    float used = 0;
    for (size_t i = at; i < end; ++i) used += (i > at && all[i].spaced ? space : 0) + all[i].width;
    float x = top_left.x + (style.align == Align::centre ? (width - used) / 2 : 0);
    for (; at < end; ++at) {
      if (spots != nullptr) note_spot(all[at], x, middle, style, *spots);
      for (const SentencePiece& piece : all[at].pieces) {
        draw_piece(*list, x, middle, piece, style);
        x += piece.width;
      }
      if (at + 1 < end && all[at + 1].spaced) x += space;
    }
    middle += line;
  }
  return height;
}

SentenceStyle fitted(SentenceStyle style, float width, float max_height, std::string_view words) {
  for (int i = 0; i < 4 && sentence(nullptr, {0, 0}, width, style, words) > max_height; ++i) {
    style.css_size *= 0.91f;
    style.css_line *= 0.91f;
  }
  return style;
}

std::string spoken(std::string_view words) {
  const size_t values = start_of_values(words);
  std::string plain = concat(without_marks(std::string(words.substr(0, values))), words.substr(values));
  std::erase(plain, kOwnerMark[0]);
  return plain;
}

}  // namespace paxoscope::ui
