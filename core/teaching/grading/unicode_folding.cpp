#include "grading/unicode_folding.h"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/ascii.h"
#include "base/typography.h"
#include "base/utf8.h"

namespace paxoscope::grading {
namespace {

#include "grading/unicode_tables.h"

void append_decomposed(std::vector<uint32_t>& codes, uint32_t code) {
  constexpr uint32_t kFirstSyllable = 0xac00, kSyllables = 11'172, kVowels = 21, kFinals = 28;
  const auto* row = std::lower_bound(std::begin(kReplaced), std::end(kReplaced), code);
  if (row != std::end(kReplaced) && *row == code) {
    for (const uint32_t part : {kFirstReplacements[row - kReplaced], kSecondReplacements[row - kReplaced]})
      if (part != 0) append_decomposed(codes, part);
  } else if (const uint32_t syllable = code - kFirstSyllable; syllable < kSyllables) {
    // Hangul is decomposed by arithmetic.
    codes.insert(codes.end(),
                 {0x1100 + syllable / (kVowels * kFinals), 0x1161 + syllable / kFinals % kVowels});
    if (syllable % kFinals != 0) codes.push_back(0x11a7 + syllable % kFinals);
  } else if (code >= 0x80) {
    codes.push_back(code);
  } else if (is_ascii_alphanumeric(static_cast<char>(code))) {
    codes.push_back(static_cast<unsigned char>(ascii_lower(static_cast<char>(code))));
  }
}

bool is_combining_mark(uint32_t code) {
  return std::binary_search(std::begin(kCombiningMarks), std::end(kCombiningMarks), code);
}

}  // namespace

std::string folded(std::string_view text) {
  std::vector<uint32_t> codes;
  for (uint32_t code = 0; !text.empty(); append_decomposed(codes, code)) take_character(text, code);
  // The accents of one letter may come in any order.
  for (auto marks = codes.begin(); marks != codes.end();) {
    marks = std::find_if(marks, codes.end(), is_combining_mark);
    const auto end = std::find_if_not(marks, codes.end(), is_combining_mark);
    std::sort(marks, end);
    marks = end;
  }
  std::string key;
  for (char bytes[4]; const uint32_t code : codes) key.append(bytes, encode_utf8(code, bytes));
  return key;
}

}  // namespace paxoscope::grading
