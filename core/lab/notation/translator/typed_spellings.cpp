#include "notation/translator/typed_spellings.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

/// Returns the 3 of "N = 3" or "Servers: 3", unless N may be one of the servers in `logs`.
std::optional<uint32_t> cluster_size_in(const Row& row, std::span<const Row> logs) {
  if (row.words.empty() || row.words.size() > 2 || row.words.back().bracket != 0 || logs.size() == 1)
    return std::nullopt;
  std::string_view number = row.words[0].text;
  const std::string_view name = take_until(number, '=');
  if (!is_listed(name, "n size servers nodes replicas") || (row.words.size() == 2) != row.words[0].has_colon)
    return std::nullopt;
  const bool has_equals = !number.empty() || row.words.back().follows_equals;
  for (const Row& other : logs)
    if (name.size() == 1 && &other != &row && !other.words.empty() && other.words[0].text.size() == 1 &&
        (!has_equals || is_listed(other.words[0].text, "m o")))
      return std::nullopt;
  return whole_number(number.empty() ? row.words.back().text : number);
}

}  // namespace

void apply_typed_spellings(Layout& layout) {
  for (Row& row : layout.logs)
    for (size_t at = 1; at < row.words.size(); ++at) {
      Word &word = row.words[at], &previous = row.words[at - 1];
      if (word.index == 0) word.index = word.index_above;
      const bool is_remark =
          word.remark_words == 1 || (word.bracket != 0 && word.closes && previous.keyword == Keyword::none);
      const bool follows_ballot = at > 1 && row.words[at - 2].keyword == Keyword::accepted &&
                                  previous.keyword == Keyword::none && !word.is_quoted;
      if (!is_down_word(word.text) || !(is_remark || follows_ballot || previous.keyword == Keyword::accepted))
        continue;
      previous.has_colon |= word.has_colon;
      word = {.text = word.text, .keyword = Keyword::down, .cell = word.cell, .place = word.place};
    }
  for (size_t row = 0; row < layout.logs.size() && row <= kMaxServers; ++row)
    if (const std::optional<uint32_t> size = cluster_size_in(layout.logs[row], layout.logs)) {
      layout.size = {*size, layout.logs[row].place};
      layout.logs.erase(layout.logs.begin() + static_cast<ptrdiff_t>(row));
      return;
    }
}

}  // namespace paxoscope::log_syntax
