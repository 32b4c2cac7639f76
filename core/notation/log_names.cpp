#include "notation/log_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope {
namespace log_syntax {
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

SharedLine shared_line(std::span<const Token> tokens) {
  static constexpr Token kEnd;
  const auto token_at = [&](size_t at) -> const Token& { return at < tokens.size() ? tokens[at] : kEnd; };
  std::vector<std::string> names;
  size_t at = is_listed(tokens[0].text, "servers nodes replicas acceptors") && !tokens[0].has_colon ? 1 : 0;
  while (at < tokens.size() && names.size() <= kMaxServers) {
    const bool has_and = !names.empty() && is_listed(tokens[at].text, "and & /");
    const bool ends_range =
        !names.empty() && is_listed(tokens[at].text, "- .. to") && !token_at(at + 1).follows_comma;
    at += has_and || ends_range ? 1 : 0;
    const bool is_joined = has_and || ends_range || token_at(at).follows_comma || token_at(at).follows_equals;
    std::string word;
    if (token_at(at).keyword == Keyword::server && !token_at(at).has_colon) {
      if (whole_number(token_at(at + 1).text)) word = tokens[at].text;  // "Server 1" is Server1.
      ++at;
    }
    const Token &token = token_at(at), &next = token_at(at + 1);
    // Only commas and spaces stand within a list. Any other delimiter ends a log.
    if (!std::equal(token.cell.begin(), token.cell.begin() + kComma, tokens[0].cell.begin())) break;
    word += token.text;
    ++at;
    // Without punctuation, the second word may be a remark or a title's name, as in "Leader A".
    if (!names.empty() && !is_joined && (token.bracket != 0 || !are_of_one_series(names.back(), word))) break;
    if (word.empty() || !add_names(names, word, ends_range)) break;
    const bool is_chained = next.follows_equals && next.has_colon && are_of_one_series(word, next.text);
    const bool are_down = is_listed(next.text, "are have") && is_down_word(token_at(at + 1).text);
    // "Before and after:" is a title.
    const bool is_title = at == tokens.size() && !std::all_of(names.begin(), names.end(), is_short_name);
    if ((token.has_colon && !is_chained) || are_down)
      return names.size() > 1 && !is_title ? SharedLine{std::move(names), at} : SharedLine{};
  }
  return {};
}

}  // namespace log_syntax

void log_syntax::assign_letters(std::vector<InitialLog>& logs) {
  std::vector<uint32_t> numbers;
  ServerSet taken = 0;
  for (const InitialLog& log : logs) {
    taken |= server_bit(log.server);
    const auto name = numbered_name(log.name), first = numbered_name(logs.front().name);
    if (name && first && name->prefix == first->prefix && name->number <= kMaxServers &&
        std::find(numbers.begin(), numbers.end(), name->number) == numbers.end())
      numbers.push_back(name->number);
  }
  const uint32_t shift = std::find(numbers.begin(), numbers.end(), 0U) != numbers.end() ? 1 : 0;
  const bool is_series =
      numbers.size() == logs.size() &&
      std::all_of(numbers.begin(), numbers.end(), [&](uint32_t n) { return n + shift <= kMaxServers; });
  for (size_t i = 0; i < logs.size(); ++i) {
    if (logs[i].server == 0) logs[i].server = is_series ? numbers[i] + shift : first_of(~taken);
    taken |= server_bit(logs[i].server);
  }
}

std::string name_in_series(std::span<const InitialLog> logs, ServerId id) {
  const auto first = logs.empty() ? std::nullopt : log_syntax::numbered_name(logs.front().name);
  if (!first) return {};
  const auto offset_of = [&](const InitialLog& log) {
    const auto name = log_syntax::numbered_name(log.name);
    return name && name->prefix == first->prefix ? int64_t{log.server} - name->number : -1;
  };
  const int64_t offset = offset_of(logs.front());
  const bool is_series =
      (offset == 0 || offset == 1) &&
      std::all_of(logs.begin(), logs.end(), [&](const InitialLog& log) { return offset_of(log) == offset; });
  return is_series ? concat(logs.front().name.substr(0, first->prefix.size()), id - offset) : "";
}

std::optional<ServerId> find_named_server(std::span<const InitialLog> logs, std::string_view name) {
  for (const InitialLog& log : logs)
    if (!log.name.empty() && ascii_lowercase(log.name) == ascii_lowercase(name)) return log.server;
  if (const ServerId letter = log_syntax::lettered_server(name); letter != 0) return letter;
  const auto wanted = log_syntax::numbered_name(name);
  if (!wanted) return std::nullopt;
  std::optional<int64_t> id;
  for (const InitialLog& log : logs) {
    const auto known = log_syntax::numbered_name(log.name);
    if (!known || (!wanted->prefix.empty() && wanted->prefix != known->prefix)) continue;
    if (known->number == wanted->number) return log.server;
    id = int64_t{log.server} + wanted->number - known->number;
  }
  if (!id && wanted->prefix.empty()) id = wanted->number;
  return id >= 1 && id <= kMaxServers ? std::optional(static_cast<ServerId>(*id)) : std::nullopt;
}

}  // namespace paxoscope
