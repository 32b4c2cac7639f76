#include "view/server_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "view/observation.h"

namespace paxoscope {

std::string name_continuing(const std::vector<std::string>& names, size_t index) {
  if (names.empty()) return {};
  const std::string_view first = names.front();
  const std::string_view prefix = first.substr(0, first.find_first_of("0123456789"));
  const auto start = read_number(first.substr(prefix.size()), 999);
  if (!start) return {};
  for (size_t i = 0; i < names.size(); ++i)
    if (names[i] != concat(prefix, *start + i)) return {};
  return concat(prefix, *start + index);
}

Result<std::vector<std::string>> parse_server_names(std::string_view typed, size_t servers) {
  std::vector<std::string> names;
  for (std::string_view name; !(name = take_field(typed, " ,\t")).empty();) names.emplace_back(name);
  if (names.empty()) return names;
  const size_t given = names.size();
  while (names.size() < servers && !name_continuing(names, 0).empty())
    names.push_back(name_continuing(names, names.size()));
  if (given <= servers)
    if (const Result<void> valid = check_server_names(names); !valid) return fail(valid.error().text);
  if (names.size() != servers)
    return fail(concat("give ", servers, " names, one for each server, or begin a series such as S1"));
  return names;
}

std::string format_server_names(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) append_item(text, " ", name);
  return text;
}

Result<void> check_server_names(const std::vector<std::string>& names) {
  for (size_t i = 0; i < names.size(); ++i) {
    const std::string& name = names[i];
    if (name.empty() || name.size() > kMaxServerNameLength ||
        !std::all_of(name.begin(), name.end(), is_ascii_alphanumeric))
      return fail(concat("the name ", quote(name), " must be one to three letters or digits, such as S1"));
    const std::string lower = ascii_lowercase(name);
    if (lower[0] == 'k' && read_number(lower.substr(1), 99))
      return fail(concat(quote(name), " is a client's name; choose another, such as S1"));
    for (size_t other = 0; other < names.size(); ++other) {
      if (other == i) continue;
      if (lower == ascii_lowercase(names[other]))
        return fail(concat("two servers are called ", quote(name), "; give each its own name"));
      const std::string letter = server_label(static_cast<ServerId>(other + 1));
      if (lower == ascii_lowercase(letter) || lower == concat(other + 1))
        return fail(
            concat(quote(name), " already stands for server ", letter, "; choose another name, such as S1"));
    }
  }
  return {};
}

std::vector<std::string> resize_server_names(std::vector<std::string> names, size_t servers) {
  if (names.empty()) return names;
  while (names.size() < servers) {
    const std::string next = name_continuing(names, names.size());
    const bool fits = !next.empty() && next.size() <= kMaxServerNameLength;
    names.push_back(fits ? next : server_label(static_cast<ServerId>(names.size() + 1)));
  }
  names.resize(servers);
  // A name such as "F" was free in the smaller cluster, and may now be a new server's letter.
  if (!check_server_names(names)) names.clear();
  return names;
}

}  // namespace paxoscope
