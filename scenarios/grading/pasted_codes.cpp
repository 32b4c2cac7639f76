#include "scenarios/grading/pasted_codes.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::grading {
namespace {

constexpr std::string_view kCodeCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.~%+-";
/// No valid code is longer, and a row that is longer is not searched for a name.
constexpr size_t kMaxRowBytes = 1024;

std::vector<std::string_view> split_at_any(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    const size_t end = std::min(text.find_first_of(separators), text.size());
    parts.push_back(text.substr(0, end));
    text.remove_prefix(std::min(end + (text.substr(end, 2) == "\r\n" ? 2 : 1), text.size()));
  }
  return parts;
}

std::string_view trim_any(std::string_view text, std::string_view characters) {
  const size_t first = text.find_first_not_of(characters);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(characters) - first + 1);
}

/// Removes the next run of characters that a code may contain from `rest`, and returns it.
std::string_view take_word(std::string_view& rest) {
  rest.remove_prefix(std::min(rest.find_first_of(kCodeCharacters), rest.size()));
  const std::string_view word = rest.substr(0, rest.find_first_not_of(kCodeCharacters));
  rest.remove_prefix(word.size());
  return word;
}

/// Returns the part of `word` that is meant as a code, or nothing. A link to an exam has no tilde, and a URL
/// of a home directory has no more than one.
std::string_view code_in(std::string_view word) {
  const size_t tilde = word.find('~');
  if (tilde == std::string_view::npos) return {};
  const size_t start = std::min(
      {word.find(kCodeMark), word.find(kNumberedCodeMark), word.find("exam-"), word.find("practice-")});
  if (start < tilde) return word.substr(start);
  return tilde != word.rfind('~') ? word : std::string_view();
}

/// A full stop after a code ends the sentence around it.
Result<Submission> read_word(std::string_view word) {
  return read_submission(trim_any(word, "."));
}

/// Returns the other cells of `line` if `code` fills a cell of its own.
std::string name_from_row(std::string_view line, std::string_view code) {
  if (line.size() > kMaxRowBytes) return {};
  std::string name;
  bool has_code_cell = false;
  for (const std::string_view padded : split_at_any(line, "\t,;")) {
    const std::string_view cell = trim_any(padded, " \"");
    has_code_cell |= cell == code;
    if (cell.find('~') == std::string_view::npos) name += concat(" ", cell);
  }
  return has_code_cell ? clean_name(name) : std::string();
}

}  // namespace

PastedCodes find_codes(std::string_view text) {
  PastedCodes found;
  const std::vector<std::string_view> lines = split_at_any(text, "\r\n");
  size_t continued_bytes = 0;  // The start of this line that belongs to a code on the previous one.
  for (size_t i = 0; i < lines.size(); ++i) {
    bool has_code = continued_bytes > 0;
    std::string_view rest = lines[i].substr(std::exchange(continued_bytes, 0));
    while (!rest.empty()) {
      const std::string_view code = code_in(take_word(rest));
      if (code.empty()) continue;
      has_code = true;
      PastedCode pasted{i + 1, lines[i], read_word(code)};
      if (!pasted.submission && i + 1 < lines.size() &&
          rest.find_first_not_of(" =") == std::string_view::npos) {
        std::string_view next = lines[i + 1];
        if (auto joined = read_word(concat(code, take_word(next)))) {
          continued_bytes = lines[i + 1].size() - next.size();
          const auto start = static_cast<size_t>(lines[i].data() - text.data());
          const auto end = static_cast<size_t>(lines[i + 1].data() - text.data()) + lines[i + 1].size();
          pasted = {i + 1, text.substr(start, end - start), std::move(joined)};
        }
      }
      // Individual questions may depend on the name, which must then stay as it is.
      if (pasted.submission && pasted.submission->name.empty() && !pasted.submission->assignment.individual)
        pasted.submission->name = name_from_row(lines[i], code);
      found.codes.push_back(std::move(pasted));
    }
    if (!has_code && !trim_any(lines[i], " \t>").empty()) found.lines_without_code.push_back(i + 1);
  }
  return found;
}

}  // namespace paxoscope::grading
