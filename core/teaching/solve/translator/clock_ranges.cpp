#include "solve/translator/clock_ranges.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/vocabulary.h"
#include "solve/translator/clock_translator.h"

namespace paxoscope::solve::clocks {
namespace {

using notation::Line;
using notation::Token;

/// Returns the names between two of a series. It is empty if there are none, or if they are of no series.
std::vector<std::string> names_between(const std::string& first, const std::string& last) {
  std::vector<std::string> names;
  if (first.size() == 1 && last.size() == 1 && is_ascii_letter(first[0]) && is_ascii_letter(last[0]) &&
      is_capitalized(first) == is_capitalized(last))
    for (char letter = first[0]; ++letter < last[0];) names.emplace_back(1, letter);
  const std::string stem = first.substr(0, first.find_last_not_of("0123456789") + 1);
  if (stem.empty() || !last.starts_with(stem)) return names;
  const auto from = read_number(first.substr(stem.size()), 9'999),
             to = read_number(last.substr(stem.size()), 9'999);
  // One name too many is enough for the limit's error.
  for (uint64_t number = from.value_or(0) + 1; from && number < to && names.size() <= kMaxEvents; ++number)
    names.push_back(notation::series_name(first, number));
  return names;
}

bool is_mentioned(const std::vector<Line>& lines, const std::string& name) {
  return std::any_of(lines.begin(), lines.end(), [&](const Line& line) {
    return std::any_of(line.tokens.begin(), line.tokens.end(),
                       [&](const Token& token) { return token.text == name; });
  });
}

}  // namespace

Result<void> expand_ranges(std::vector<Line>& lines) {
  size_t added = 0;
  for (Line& line : lines)
    for (size_t at = 1; at + 1 < line.tokens.size(); ++at) {
      const Token mark = line[at];
      if (!mark.is("- ..") || mark.end - mark.begin > 3) continue;
      const size_t first = at - (mark.is("..") && line[at - 1].is(",") ? 2 : 1);
      const size_t last = at + (mark.is("..") && line[at + 1].is(",") ? 2 : 1);
      // In "a - c - e", the marks only separate the events.
      if (line[first - 1].is("- -- --- ..") || line[last + 1].is("- -- --- .. ->")) continue;
      const std::vector<std::string> between = names_between(line[first].text, line[last].text);
      if (between.empty()) continue;
      if (mark.is("-")) {
        const bool lists_events = line[1].is(": =") || line[2].is(": =");
        if (!lists_events || std::all_of(between.begin(), between.end(),
                                         [&](const std::string& name) { return is_mentioned(lines, name); }))
          continue;
        return line.refuse(concat(quote(line.text(first, last + 1)),
                                  " could be a range or two events; write ", line[first].text, "..",
                                  line[last].text, " for a range, or leave out the dash"));
      }
      // A question may repeat a range.
      added += between.size();
      if (added > 8 * size_t{kMaxEvents}) return line.refuse("the ranges have too many events; shorten them");
      std::vector<Token> names;
      names.reserve(between.size());
      for (const std::string& name : between)
        names.push_back({notation::TokenKind::word, name, true, mark.begin, mark.begin + 1});
      line.tokens[last].is_spaced = true;
      line.tokens.insert(line.tokens.erase(line.tokens.begin() + static_cast<ptrdiff_t>(at)), names.begin(),
                         names.end());
    }
  return {};
}

}  // namespace paxoscope::solve::clocks
