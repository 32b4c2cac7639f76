#include "view/server_names.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "view/observation.h"

namespace paxoscope {
namespace {

/// `list` begins and ends with a space.
bool is_word_in(std::string_view word, std::string_view list) {
  return list.find(concat(" ", word, " ")) != std::string_view::npos;
}

/// Removes the leading letters and hyphens from `text`, and a space after them, and returns them.
std::string_view take_plain_word(std::string_view& text) {
  size_t end = 0;
  while (end < text.size() && (is_ascii_letter(text[end]) || text[end] == '-')) ++end;
  const std::string_view word = text.substr(0, end);
  text.remove_prefix(end);
  take_prefix(text, " ");
  return word;
}

/// Returns whether the UTF-8 sequence that begins with `lead` continues a word. C3 to D5 begin the accented
/// Latin, Greek and Cyrillic letters.
bool continues_word(char lead) {
  const auto byte = static_cast<unsigned char>(lead);
  return is_ascii_alphanumeric(lead) || lead == '_' || lead == '=' || (byte >= 0xc3 && byte <= 0xd5);
}

/// Returns whether a symbol makes the letter `text[at]` part of a longer word, as in "Q&A", "C++" and
/// "B.Sc.". A symbol may join it to a number or to another of the `servers`, as in "B#2" and "A/B".
bool is_part_of_symbolic_word(std::string_view text, size_t at, size_t servers) {
  const auto neighbour = [&](int offset) {
    const size_t position = at + static_cast<size_t>(offset);  // Wraps around before the text's start.
    return position < text.size() ? text[position] : ' ';
  };
  for (const int side : {-1, 1}) {
    const char joined = neighbour(2 * side);
    const bool is_server =
        static_cast<size_t>(joined - 'A') < servers && !is_ascii_alphanumeric(neighbour(3 * side));
    if (std::string_view("&+#/.").find(neighbour(side)) != std::string_view::npos &&
        is_ascii_letter(joined) && !is_server)
      return true;
  }
  return (neighbour(1) == '+' || neighbour(1) == '#') && !is_ascii_alphanumeric(neighbour(2));
}

/// Returns whether the capital letter between `before` and `after` stands for a server.
bool is_server_letter(std::string_view before, char letter, std::string_view after, bool may_be_value) {
  if (!after.empty() && continues_word(after[0])) return false;
  if (before.ends_with("·") || (before.ends_with("**") && after.starts_with("**"))) return true;
  const bool is_owner = after.starts_with("'s") || after.starts_with('#') || before.ends_with("erver ");
  if (may_be_value && !is_owner) return false;
  size_t last = before.size();
  while (last > 0 && (static_cast<unsigned char>(before[--last]) & 0xc0) == 0x80) continue;
  if (!before.empty() && continues_word(before[last])) return false;
  if (after.size() > 1 && after[0] == '-' && after[1] >= 'a' && after[1] <= 'z') return false;  // "B-tree"
  if (!take_prefix(after, " ")) return true;
  const bool is_quoted = before.ends_with("“") || before.ends_with('"');
  if (letter != 'A') return letter != 'I' || !is_quoted;
  const size_t previous = before.find_last_not_of(" *(");
  const bool begins_sentence = is_quoted || previous == std::string_view::npos ||
                               std::string_view(".?!:\n").find(before[previous]) != std::string_view::npos;
  return !begins_sentence || !is_article_before(after);
}

}  // namespace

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

bool is_article_before(std::string_view rest) {
  if (rest.empty()) return false;
  if (rest[0] == '`' || rest[0] == '*') return true;
  if (is_ascii_digit(rest[0]))
    return rest.substr(0, rest.find(' ')).find('-') != std::string_view::npos;  // "A 3-node"
  const std::string_view word = take_plain_word(rest);
  if (word.size() < 2 ||
      is_word_in(
          word,
          " and or to in at as by on for from with of then now still also alone again already never no not "
          "only first itself just finally down up can cannot could may might must will would should did "
          "had got sent won led kept took began became knew saw told held went gave wrote chose heard "))
    return false;
  if (word.ends_with('s')) return word.ends_with("ss") || word.ends_with("us") || word == "Paxos";
  if (!word.ends_with("ed") && !is_word_in(word, " lost read ")) return true;
  // A participle may be a verb or an adjective: "A committed entry 3", but "A committed entry is never lost".
  const std::string_view noun = take_plain_word(rest);
  if (!rest.empty() && is_ascii_digit(rest[0])) return false;
  return word == "read"
             ? !noun.empty() && rest.substr(0, 1) != "=" && noun.size() > 1
             : is_word_in(noun,
                          " server leader follower primary backup replica proposer acceptor participant "
                          "coordinator entry value log prefix configuration future proposal request "
                          "message reply write rule shadow certificate cluster majority ");
}

std::string with_server_names(std::string_view text, const std::vector<std::string>& names,
                              ServerSet values) {
  if (names.empty()) return std::string(text);
  std::string named;
  bool in_code = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    in_code ^= c == '`';
    const auto index = static_cast<size_t>(c - 'A');
    const bool is_server = c >= 'A' && c <= 'Z' && index < names.size() && !names[index].empty() &&
                           !is_part_of_symbolic_word(text, i, names.size()) &&
                           is_server_letter(text.substr(0, i), c, text.substr(i + 1),
                                            contains(values, static_cast<ServerId>(index + 1)) ||
                                                (in_code && text[i - 1] != '['));
    if (!is_server) {
      named += c;
      continue;
    }
    named += names[index];
    const std::string repeated = concat(" (", names[index], ")");  // "A (S1)" becomes "S1".
    if (text.substr(i + 1).starts_with(repeated)) i += repeated.size();
  }
  return named;
}

}  // namespace paxoscope
