#include "grading/pasted_codes.h"

#include <algorithm>

#include "base/ascii.h"
#include "grading/escaped_text.h"

namespace paxoscope::grading {
namespace {

/// A link inside a mail filter's redirection is escaped twice.
constexpr int kMaxPercentLevels = 2;
/// A word of this length after a damaged code is taken for the code's next line.
constexpr size_t kMinWrappedLineBytes = 20;

/// A code has a mark, a number of separators, and then a last separator with the checksum after it.
struct CodeSyntax {
  std::string_view mark;  ///< '#' stands for any digit.
  CodeKind kind;
  char separator;
  size_t separators;
  char last_separator;
  size_t checksum_digits;
  size_t max_bytes;
};

/// The first match applies. Any version is recognized, so that a later one gets its own error message.
constexpr CodeSyntax kCodeSyntaxes[] = {{"PXA#.", CodeKind::hand_in, '.', 1, '.', 8, SIZE_MAX},
                                        {"PX3~", CodeKind::result, '~', 4, '-', 6, 1200},
                                        {"PX#~", CodeKind::result, '~', 3, '-', 6, 1200},
                                        {"exam-", CodeKind::result, '~', 1, '-', 4, 300},
                                        {"practice-", CodeKind::result, '~', 1, '-', 4, 300}};

const CodeSyntax* syntax_at_start(std::string_view text) {
  const auto matches = [](char wanted, char c) { return wanted == '#' ? is_ascii_digit(c) : wanted == c; };
  for (const CodeSyntax& syntax : kCodeSyntaxes)
    if (text.size() >= syntax.mark.size() &&
        std::equal(syntax.mark.begin(), syntax.mark.end(), text.begin(), matches))
      return &syntax;
  return nullptr;
}

/// Returns the start of `text` up to where a code's checksum would end, or nothing if it has no such place.
std::string_view up_to_checksum(std::string_view text, const CodeSyntax& syntax) {
  text = text.substr(0, syntax.max_bytes);
  size_t at = 0;
  for (size_t i = 0; i <= syntax.separators && at != std::string_view::npos; ++i)
    at = text.find(i < syntax.separators ? syntax.separator : syntax.last_separator, at + 1);
  if (at == std::string_view::npos || at + syntax.checksum_digits >= text.size()) return {};
  return text.substr(0, at + syntax.checksum_digits + 1);
}

std::string_view without_full_stops(std::string_view text) {
  return text.substr(0, text.find_last_not_of('.') + 1);
}

bool ends_with_checksum(std::string_view text, const CodeSyntax& syntax) {
  text = without_full_stops(text.substr(text.size() - std::min(text.size(), 2 * syntax.checksum_digits)));
  const size_t last = text.find_last_not_of("0123456789abcdefABCDEF");
  return last != std::string_view::npos && text[last] == syntax.last_separator &&
         text.size() - last - 1 == syntax.checksum_digits;
}

/// Searches one decoding of the source. It looks only at the characters that codes consist of, so it does not
/// matter what else was inserted into a code. A *word* is a run of them that nothing interrupts.
class CodeScanner {
 public:
  CodeScanner(std::string_view source, const MappedText& decoded) : source_(source), decoded_(decoded) {
    for (uint32_t i = 0; i < decoded.text.size(); ++i) {
      const char c = decoded.text[i];
      if (!is_ascii_alphanumeric(c) && std::string_view(".~%+-_").find(c) == std::string_view::npos) continue;
      characters_ += c;
      indexes_.push_back(i);
    }
  }

  /// Appends the intact and the damaged codes to `found`, and then the words that only end like a code.
  void scan(CodeCheck is_intact, std::vector<PastedCode>& found) const {
    for (size_t at = 0; at < characters_.size();) {
      const CodeSyntax* syntax = syntax_at_start(rest(at));
      size_t end = syntax == nullptr ? at : intact_end(at, *syntax, is_intact);
      const bool intact = end > at;
      if (!intact && begins_code(at)) end = damaged_end(at, *syntax);
      if (end > at && !is_mention(at, end, *syntax)) found.push_back(code(at, end, syntax->kind, intact));
      at = std::max(end, at + 1);
    }
    for (size_t begin = 0, end = 0; begin < characters_.size(); begin = end) {
      for (end = begin + 1; !begins_word(end);) ++end;
      for (const CodeSyntax& syntax : kCodeSyntaxes)
        if (is_tail(begin, end, syntax)) found.push_back(code(begin, end, syntax.kind, false));
    }
  }

 private:
  [[nodiscard]] std::string_view rest(size_t at) const { return std::string_view(characters_).substr(at); }
  [[nodiscard]] std::string_view part(size_t begin, size_t end) const {
    return rest(begin).substr(0, end - begin);
  }
  [[nodiscard]] bool in_one_word(size_t first, size_t last) const {
    return indexes_[last] - indexes_[first] == last - first;
  }
  [[nodiscard]] bool begins_word(size_t at) const {
    return at == 0 || at == characters_.size() || !in_one_word(at - 1, at);
  }

  /// Returns `at` unless an intact code begins there.
  [[nodiscard]] size_t intact_end(size_t at, const CodeSyntax& syntax, CodeCheck is_intact) const {
    const std::string_view text = up_to_checksum(rest(at), syntax);
    if (text.empty() || !is_intact(text)) return at;
    const size_t end = at + text.size();
    // The number that begins the next row may happen to complete a checksum that lacks a digit.
    const bool takes_part_of_word = !in_one_word(end - syntax.checksum_digits, end - 1) &&
                                    !begins_word(end) && is_ascii_digit(characters_[end]);
    return takes_part_of_word ? at : end;
  }

  /// Returns whether a word has a mark and its first separator at `at`. An exam's link has only the mark.
  [[nodiscard]] bool begins_code(size_t at) const {
    const CodeSyntax* syntax = syntax_at_start(rest(at));
    if (syntax == nullptr) return false;
    const size_t separator = rest(at).substr(0, syntax->max_bytes).find(syntax->separator);
    return separator != std::string_view::npos && in_one_word(at, at + separator);
  }

  /// Returns the end of the word at `at`, or the start of the next code if that comes first.
  [[nodiscard]] size_t word_end(size_t at) const {
    for (++at; !begins_word(at) && !begins_code(at);) ++at;
    return at;
  }

  /// A damaged code is its first word, and the following words that look like its wrapped lines.
  [[nodiscard]] size_t damaged_end(size_t at, const CodeSyntax& syntax) const {
    // The exam's ID after "PX2~" looks like the start of a code of format 1.
    const size_t after_mark = at + syntax.mark.size();
    size_t end = begins_word(after_mark) ? after_mark : word_end(after_mark);
    while (end < characters_.size() && !begins_code(end) && !ends_with_checksum(part(at, end), syntax)) {
      const size_t next = word_end(end);
      const bool wrapped = decoded_.text.find_first_not_of(" \r\n>=", indexes_[end - 1] + 1) == indexes_[end];
      if (!wrapped || (next - end < kMinWrappedLineBytes && !ends_with_checksum(part(at, next), syntax)))
        break;
      end = next;
    }
    return end;
  }

  /// Returns whether the range is a bare mark in a sentence, as in "Your code begins with PXA1."
  [[nodiscard]] bool is_mention(size_t begin, size_t end, const CodeSyntax& syntax) const {
    return without_full_stops(part(begin, end)).size() <= syntax.mark.size() && begin > 0 &&
           decoded_.text[indexes_[begin] - 1] != '\n';
  }

  /// Returns whether the word is what remains of a code that has lost its mark.
  [[nodiscard]] bool is_tail(size_t begin, size_t end, const CodeSyntax& syntax) const {
    const std::string_view word = without_full_stops(part(begin, end));
    if (!ends_with_checksum(word, syntax)) return false;
    if (syntax.kind == CodeKind::result) return word.find(syntax.separator) != std::string_view::npos;
    if (word.size() < kMinWrappedLineBytes + syntax.checksum_digits) return false;
    // An assignment's link ends in the same way, and begins with "task1.".
    const std::string_view before = part(0, begin + word.size() - syntax.checksum_digits - 1);
    return !before.substr(0, before.rfind('.')).ends_with("task1");
  }

  [[nodiscard]] PastedCode code(size_t begin, size_t end, CodeKind kind, bool intact) const {
    const uint32_t last = indexes_[end - 1];
    const bool last_is_literal = source_[decoded_.offsets[last]] == decoded_.text[last];
    return {decoded_.offsets[indexes_[begin]],
            last_is_literal ? decoded_.offsets[last] + 1 : decoded_.offsets[last + 1],
            std::string(without_full_stops(part(begin, end))), kind, intact};
  }

  std::string_view source_;
  const MappedText& decoded_;
  std::string characters_;
  std::vector<uint32_t> indexes_;  ///< Where each of `characters_` is in the decoded text.
};

/// Returns one code for each place in the source. Intact codes take precedence, and then earlier candidates.
std::vector<PastedCode> without_overlaps(std::vector<PastedCode> candidates, size_t source_size) {
  std::vector<PastedCode*> chosen(source_size);  // For each byte, the code that covers it.
  for (const bool intact : {true, false}) {
    for (PastedCode& code : candidates) {
      if (code.intact != intact) continue;
      size_t end = code.begin;
      while (end < code.end && chosen[end] == nullptr) ++end;
      if (end < code.end && syntax_at_start(code.text) == nullptr) continue;
      code.end = end;
      for (size_t at = code.begin; at < end; ++at) chosen[at] = &code;
    }
  }
  std::vector<PastedCode> codes;
  for (size_t at = 0; at < source_size; ++at)
    if (chosen[at] != nullptr && chosen[at]->begin == at) codes.push_back(*chosen[at]);
  return codes;
}

}  // namespace

const char* code_noun(CodeKind kind) {
  return kind == CodeKind::result ? "result code" : "hand-in code";
}

std::vector<PastedCode> find_codes(std::string_view text, CodeCheck is_intact) {
  std::vector<PastedCode> candidates;
  const auto scan = [&](const MappedText& decoded) {
    CodeScanner(text, decoded).scan(is_intact, candidates);
  };
  const MappedText original(text);
  MappedText decoded = decode_escapes(original);
  const bool has_escapes = decoded.text != text;
  for (int level = 0;; ++level) {
    const MappedText visible = strip_tags(decoded);
    scan(visible);
    if (visible.text != decoded.text) scan(decoded);  // A code may be the target of a link.
    if (level == kMaxPercentLevels) break;
    MappedText next = decode_percent_escapes(decoded);
    if (next.text == decoded.text) break;
    decoded = decode_escapes(std::move(next));
  }
  if (has_escapes) scan(original);  // What looks like an escape may be none.
  return without_overlaps(std::move(candidates), text.size());
}

}  // namespace paxoscope::grading
