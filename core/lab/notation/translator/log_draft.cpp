#include "notation/translator/log_draft.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

constexpr std::string_view kShortLeaders = "l ld ldr lead";

/// Returns whether `name` is a word such as "Marks", rather than a letter, a numbered name or a role.
bool is_ordinary_word(std::string_view name) {
  return name.size() > 1 && !numbered_name(name) && !is_role(name) && !is_listed(name, kShortLeaders);
}

/// Returns whether two names belong to one series. The letters n and f also count servers and faults.
bool are_siblings(std::string_view a, std::string_view b) {
  const auto first = numbered_name(a), second = numbered_name(b);
  if (first && second) return first->prefix == second->prefix;
  const int distance = std::abs(ascii_lower(a[0]) - ascii_lower(b[0]));
  return a.size() == 1 && b.size() == 1 && distance <= (is_listed(a, "n f") ? 1 : 3);
}

bool is_one_number(const LogDraft& log) {
  return log.entries.size() == 1 && log.state.empty();
}

enum class Fit : uint8_t { fits, unusual, doubtful };

Fit fit_of(const LogDraft& log, std::span<const LogDraft> logs) {
  size_t words = 0, series = 0;
  bool has_followers = false, is_shortest = false, is_highest = is_one_number(log),
       only_one_with_equals = log.has_equals;
  for (const LogDraft& other : logs) {
    if (&other == &log) continue;
    if (are_siblings(log.name, other.name)) return Fit::fits;
    words += is_ordinary_word(other.name) ? 1 : 0;
    series += std::any_of(logs.begin(), logs.end(),
                          [&](const LogDraft& third) {
                            return &third != &other && are_siblings(other.name, third.name);
                          })
                  ? 1
                  : 0;
    has_followers |=
        is_listed(numbered_name(other.name).value_or(NumberedName()).prefix, "f follower backup");
    is_shortest |= other.entries.size() > 1;
    for (const DraftEntry& entry : other.entries) is_highest = is_highest && entry.term < log.entries[0].term;
    only_one_with_equals &= !other.has_equals || log.name == "f";
  }
  const size_t others = logs.size() - 1;
  const bool is_short = log.entries.size() <= 1 && log.state.empty(), is_word = is_ordinary_word(log.name);
  if (log.has_title || others == 0) return Fit::fits;
  if (log.has_details) return is_word && words == 0 && series > 0 ? Fit::unusual : Fit::fits;
  if (is_word && (log.follows_short_name || others - words > words + 1 || (words == 0 && is_one_number(log))))
    return Fit::doubtful;
  // Below the logs, OmniPaxos's "ld" may label a row with one decided index for each server.
  if (is_listed(log.name, "ld") && &log == &logs.back() && series > 0 && !has_followers &&
      log.entries.size() == others)
    return Fit::doubtful;
  // "Leader: 2" may say that S2 leads, but F2 is a follower.
  if (is_role(log.name) || is_listed(log.name, kShortLeaders))
    return series == 0 || !is_short || has_followers              ? Fit::fits
           : is_shortest && is_listed(log.name, "leader primary") ? Fit::doubtful
           : is_one_number(log)                                   ? Fit::unusual
                                                                  : Fit::fits;
  // These letters often stand for the numbers of servers and faults, a quorum or a term.
  const bool may_be_setting = log.name.size() > 1 || is_listed(log.name, "n f q t");
  if ((!is_word && series > 0 && is_short && may_be_setting) || (only_one_with_equals && is_one_number(log)))
    return Fit::doubtful;
  return (series > 0 && (!is_word || words == 0)) || (is_highest && is_shortest && is_word) ? Fit::unusual
                                                                                            : Fit::fits;
}

/// Returns false for a setting such as "f = 1", a variable in another server's line, and a heading's cell.
bool may_be_server(const LogDraft& log, std::span<const LogDraft> logs) {
  const bool is_bare = is_one_number(log) && !log.bare_terms.empty() && log.bare_terms[0].bracket == 0 &&
                       whole_number(log.bare_terms[0].text);
  const bool has_rare_equals = log.has_equals && !std::all_of(logs.begin(), logs.end(),
                                                              [](const auto& one) { return one.has_equals; });
  if (is_bare && (log.name == "f" || is_listed(log.name, has_rare_equals ? "n f q t" : "n"))) return false;
  if (log.follows_short_name && log.name.find('_') != std::string::npos) return false;
  return !log.entries.empty() || !log.state.empty() || log.has_colon;
}

/// Returns whether the first line has several names and nothing else, and none is in a later server's series.
bool may_begin_with_heading(std::span<const LogDraft> logs) {
  const auto later = std::find_if(logs.begin(), logs.end(), [&](const LogDraft& log) {
    return log.place.text != logs[0].place.text || log.place.line != logs[0].place.line;
  });
  const auto may_be_label = [&](const LogDraft& log) {
    return !log.has_colon && !log.has_details && !log.is_among_lists && log.entries.empty() &&
           log.state.empty() && std::none_of(later, logs.end(), [&](const LogDraft& other) {
             return are_siblings(log.name, other.name);
           });
  };
  return later - logs.begin() > 1 && later != logs.end() && std::all_of(logs.begin(), later, may_be_label);
}

/// Returns what stands between two terms: a space, one of kDelimiters, '_' for a gap that is wider than
/// `spaces`, '[' for a bracket or a keyword, or 0 for the end of a line.
char separator_between(const Word& previous, const Word& term, uint32_t spaces) {
  if (previous.place.text != term.place.text || previous.place.line != term.place.line) return 0;
  if (previous.closes || term.bracket != 0 || term.follows_state) return '[';
  for (size_t i = 0; i < kDelimiters.size(); ++i)
    if (term.cell[i] != previous.cell[i] || (i == kComma && term.follows_comma)) return kDelimiters[i];
  return term.spaces > spaces + 1 ? '_' : ' ';
}

/// Returns the position of a term that brackets, a word or a different separator set apart from the others.
std::optional<size_t> term_set_apart(const LogDraft& log) {
  const std::vector<Word>& terms = log.bare_terms;
  if (std::all_of(terms.begin(), terms.end(),
                  [](const Word& term) { return term.bracket != 0 && term.closes; }))
    return std::nullopt;
  uint32_t spaces = UINT32_MAX - 1;
  for (size_t i = 1; i < terms.size(); ++i) spaces = std::min(spaces, terms[i].spaces);
  std::string marks;
  for (size_t i = 1; i < terms.size(); ++i)
    if (const char mark = separator_between(terms[i - 1], terms[i], spaces)) marks += mark;
  const auto stands_out = [&](char mark) {
    return mark == '[' ||
           (mark != ' ' && marks.size() > 1 && std::count(marks.begin(), marks.end(), mark) == 1);
  };
  if (marks.size() > 1 && stands_out(marks.front()) && marks.back() != '[') return 0;
  if (marks.find('[') != std::string::npos || (!marks.empty() && stands_out(marks.back())))
    return log.entries.size() - 1;
  return std::nullopt;
}

/// Returns whether the log's first entry stands under a later entry of a log whose name is as long.
bool is_indented(const LogDraft& log, std::span<const LogDraft> logs) {
  if (log.bare_terms.empty() || log.entries[0].term == 0 || log.bare_terms[0].spaces < 3) return false;
  return std::any_of(logs.begin(), logs.end(), [&](const LogDraft& other) {
    return other.name.size() == log.name.size() && other.bare_terms.size() > 1 &&
           other.bare_terms[1].column <= log.bare_terms[0].column;
  });
}

/// Returns whether the logs look as if their terms had been typed without spaces, as in "112".
bool may_lack_spaces(std::span<const LogDraft> logs) {
  uint32_t highest = 0;
  bool has_one_each = true, is_ascending = true;
  for (const LogDraft& log : logs) {
    std::string digits;
    for (const DraftEntry& entry : log.entries) {
      digits += concat(entry.term);
      highest = std::max(highest, entry.term);
    }
    if (digits.find('0') != std::string::npos || log.bare_terms.size() != log.entries.size()) return false;
    has_one_each &= log.entries.size() <= 1;
    is_ascending &= std::is_sorted(digits.begin(), digits.end());
  }
  return highest > 9 && (has_one_each || (is_ascending && highest > 99));
}

/// Returns whether several logs begin with a number that could be their server's current term, as in "3 1 1".
bool may_begin_with_terms(std::span<const LogDraft> logs) {
  const auto is_lower = [](const DraftEntry& a, const DraftEntry& b) { return a.term < b.term; };
  size_t falling = 0;
  for (const LogDraft& log : logs) {
    const std::vector<DraftEntry>& entries = log.entries;
    if (log.bare_terms.size() != entries.size() ||
        std::max_element(entries.begin(), entries.end(), is_lower) != entries.begin())
      return false;
    falling += entries.size() > 2 && entries[0].term > entries[1].term ? 1 : 0;
  }
  return falling > 1;
}

}  // namespace

std::string plain_entries(std::span<const DraftEntry> entries) {
  std::string text;
  // A backslash directly before a bracket would be LaTeX's.
  for (const auto& [term, command] : entries)
    text += term == 0         ? " -"
            : command.empty() ? concat(" ", term)
                              : concat(" (", term, ", ", command, command.ends_with('\\') ? " )" : ")");
  return text;
}

std::string compare_shapes(std::span<const LogDraft> logs, std::vector<Finding>& doubts) {
  if (may_begin_with_heading(logs))
    doubts.push_back({logs[0].place, concat("this line could be a heading or servers with empty logs; write "
                                            "'Server,1,2,3' for a heading, or '",
                                            logs[0].name, ":' for an empty log")});
  std::string warning;
  const bool all_begin_with_dash = std::all_of(logs.begin(), logs.end(), [](const LogDraft& log) {
    return log.begins_with_dash || log.entries.empty();
  });
  for (const LogDraft& log : logs) {
    const std::span<const DraftEntry> entries = log.entries;
    const std::string line = concat(log.name, ":", plain_entries(entries));
    const auto doubt = [&](bool is_plausible, const auto&... parts) {
      doubts.push_back({log.place, concat(parts...), is_plausible});
    };
    const Fit fit = fit_of(log, logs);
    if (fit == Fit::doubtful || (fit == Fit::unusual && log.name.size() > 1 && !is_short_name(log.name))) {
      std::string state = log.state;
      std::erase(state, '"');
      doubt(fit == Fit::unusual || may_be_server(log, logs), quote(log.name),
            " could be a server or a label; write 'Server ", line, state,
            "' for a server, or put '# ' before a label");
    } else if (fit == Fit::unusual) {
      append_item(warning, "; ", quote(log.name), " was read as a server, although it is unlike the others");
    }
    if (is_indented(log, logs))
      doubt(true, "the spaces before ", log.name, "'s log could be padding or an empty slot; write ",
            quote(line), " or ", quote(concat(log.name, ": -", plain_entries(entries))));
    if (all_begin_with_dash && !entries.empty())
      doubt(false, "the hyphen after ", log.name, " could be an empty slot or punctuation; write ",
            quote(line), " or ", quote(concat(log.name, ":", plain_entries(entries.subspan(1)))));
    if (const std::optional<size_t> apart = term_set_apart(log))
      doubt(
          true, "the ", entries[*apart].term, " stands apart, so it could be an entry or ", log.name,
          "'s current term; write ", quote(line), " or ",
          quote(concat(log.name, ":", plain_entries(entries.subspan(*apart == 0 ? 1 : 0, entries.size() - 1)),
                       " term ", entries[*apart].term)));
  }
  if (may_begin_with_terms(logs))
    doubts.push_back({logs[0].place,
                      "each log's first number could be an entry or the current term; write every entry as "
                      "index.term, as in 'A: 1.3 2.1 3.1', or write 'A: 1 1 term 3'",
                      true});
  if (may_lack_spaces(logs))
    doubts.push_back({logs[0].place,
                      "a number such as 112 could be one entry or several; write every entry as index.term, "
                      "as in 'A: 1.112', or write 'A: 1 1 2'",
                      true});
  return warning;
}

}  // namespace paxoscope::log_syntax
