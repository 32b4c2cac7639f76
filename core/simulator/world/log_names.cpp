#include "world/log_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope {
namespace log_syntax {

std::optional<uint32_t> whole_number(std::string_view text) {
  return parse_integer<uint32_t>(text);
}

bool is_name_character(char c) {
  return is_ascii_alphanumeric(c) || c == '_';
}

bool begins_with_letter(std::string_view text) {
  return !text.empty() && is_ascii_letter(text[0]);
}

ServerId lettered_server(std::string_view name) {
  if (name.size() != 1 || !begins_with_letter(name)) return 0;
  const auto id = static_cast<ServerId>(ascii_lower(name[0]) - 'a' + 1);
  return id <= kMaxServers ? id : 0;
}

std::optional<NumberedName> numbered_name(std::string_view name) {
  const size_t digits = std::min(name.find_first_of("0123456789"), name.size());
  const auto number = whole_number(name.substr(digits));
  if (!number) return std::nullopt;
  return NumberedName{ascii_lowercase(name.substr(0, digits)), *number};
}

bool is_short_name(std::string_view word) {
  return lettered_server(word) != 0 || (begins_with_letter(word) && numbered_name(word));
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
