#include "notation/translator/shared_logs.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

/// Appends the names after the last of `names`, up to `last`. Returns false unless the two are of one series.
bool extend_range(std::vector<std::string>& names, std::string_view last) {
  const std::string first = names.back();
  const auto from = numbered_name(first), to = numbered_name(last);
  if (from && to && from->prefix == to->prefix && from->number < to->number &&
      to->number - from->number <= kMaxServers) {
    for (uint32_t number = from->number; number < to->number;)
      names.push_back(notation::series_name(first, ++number));
    return true;
  }
  if (lettered_server(first) == 0 || lettered_server(first) >= lettered_server(last)) return false;
  for (ServerId id = lettered_server(first); id < lettered_server(last); ++id)
    names.emplace_back(1, static_cast<char>('A' + id));
  return true;
}

/// Appends the names in a word such as "S1", "S1/S2" or "S1-S3".
bool add_names(std::vector<std::string>& names, std::string_view word, bool ends_range) {
  while (!word.empty()) {
    const std::string_view name = word.substr(0, word.find_first_of("/-."));
    if (!begins_with_letter(name) || keyword_of(name) != Keyword::none || is_reserved(name) ||
        !std::all_of(name.begin(), name.end(), is_name_character))
      return false;
    if (!ends_range)
      names.emplace_back(name);
    else if (!extend_range(names, name))
      return false;
    word.remove_prefix(name.size());
    ends_range = take_prefix(word, "-") || take_prefix(word, "..");
    if (!ends_range && !word.empty() && !take_prefix(word, "/")) return false;
  }
  return !ends_range;
}

bool are_of_one_series(std::string_view a, std::string_view b) {
  const auto first = numbered_name(a), second = numbered_name(b);
  return first && second ? first->prefix == second->prefix
                         : lettered_server(a) != 0 && lettered_server(b) != 0;
}

}  // namespace

SharedLog shared_log(std::span<const Word> words) {
  const auto word_at = [&](size_t at) -> const Word& { return WordCursor{words}.peek(at); };
  std::vector<std::string> names;
  size_t at = is_listed(words[0].text, "servers nodes replicas acceptors") && !words[0].has_colon ? 1 : 0;
  while (at < words.size() && names.size() <= kMaxServers) {
    const bool has_and = !names.empty() && is_listed(words[at].text, "and & /");
    const bool ends_range =
        !names.empty() && is_listed(words[at].text, "- .. to") && !word_at(at + 1).follows_comma;
    at += has_and || ends_range ? 1 : 0;
    const bool is_joined = has_and || ends_range || word_at(at).follows_comma || word_at(at).follows_equals;
    std::string name;
    if (word_at(at).keyword == Keyword::server && !word_at(at).has_colon) {
      if (whole_number(word_at(at + 1).text)) name = words[at].text;  // "Server 1" is Server1.
      ++at;
    }
    const Word &word = word_at(at), &next = word_at(at + 1);
    // Only commas and spaces stand within a list. Any other delimiter ends a log.
    if (!std::equal(word.cell.begin(), word.cell.begin() + kComma, words[0].cell.begin())) break;
    name += word.text;
    ++at;
    // Without punctuation, the second word may be a remark or a title's name, as in "Leader A".
    if (!names.empty() && !is_joined && (word.bracket != 0 || !are_of_one_series(names.back(), name))) break;
    if (name.empty() || !add_names(names, name, ends_range)) break;
    const bool is_chained = next.follows_equals && next.has_colon && are_of_one_series(name, next.text);
    const bool are_down = is_listed(next.text, "are have") && is_down_word(word_at(at + 1).text);
    // "Before and after:" is a title.
    const bool is_title = at == words.size() && !std::all_of(names.begin(), names.end(), is_short_name);
    if ((word.has_colon && !is_chained) || are_down)
      return names.size() > 1 && !is_title ? SharedLog{std::move(names), at} : SharedLog{};
  }
  return {};
}

}  // namespace paxoscope::log_syntax
