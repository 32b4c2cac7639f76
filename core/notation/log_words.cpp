#include "notation/log_words.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/typography.h"
#include "base/words.h"
#include "notation/normalizer.h"
#include "world/action.h"

namespace paxoscope::log_syntax {
namespace {

using notation::kPunctuation;

constexpr size_t kMaxLines = 2000;
constexpr std::string_view kDigits = "0123456789";

bool is_one_of(char c, std::string_view characters) {
  return characters.find(c) != std::string_view::npos;
}

class LineTokenizer {
 public:
  LineTokenizer(std::string_view typed, Place place, TextPool& pool)
      : normal_(notation::normalize(typed)), text_(pool.emplace_front(normal_.text)), pool_(pool) {
    line_.place = place;
  }

  Line tokenize() {
    const size_t first = std::min(text_.find_first_not_of(' '), text_.size());
    const std::string_view start = text_.substr(first);
    const size_t hashes = start.find_first_not_of('#');
    line_.is_comment =
        start.starts_with("//") || (hashes != 0 && hashes < start.size() && start[hashes] == ' ');
    // A pipe at the start of a line is the table's border.
    line_.has_delimiter = line_.has_border = start.starts_with('|');
    for (at_ = line_.has_border ? first + 1 : 0; at_ < text_.size();) {
      if (begins_comment())
        text_ = text_.substr(0, at_);
      else if ((text_[at_] == '=' || is_one_of(text_[at_], kPunctuation)) &&
               (depth_ == 0 || !text_.substr(at_).starts_with("<-")))
        read_mark(text_[at_++]);
      else
        read_word();
    }
    const size_t last = text_.find_last_not_of(' ');
    line_.is_unfinished =
        depth_ > 0 || (last < text_.size() && text_[last] == ',' && text_.find_first_of(": ") < last);
    line_.pipes = cell_[0];
    line_.text = trim_blanks(text_);
    return std::move(line_);
  }

 private:
  /// In a heading, "#" may stand for "number", so only a log can end with a comment.
  [[nodiscard]] bool begins_comment() const {
    const std::string_view rest = text_.substr(at_);
    return (rest.starts_with("# ") || rest.starts_with("//")) && !line_.tokens.empty() &&
           is_one_of(text_[at_ - 1], " \t") &&
           (line_.tokens[0].has_colon || is_short_name(line_.tokens[0].text));
  }

  void read_mark(char mark) {
    std::vector<Token>& tokens = line_.tokens;
    ++column_;
    next_.spaces = mark == ' ' ? next_.spaces + 1 : 0;
    is_quoted_ ^= mark == '"';
    next_.follows_equals = mark == '=' || (mark == ' ' && next_.follows_equals);
    next_.is_quoted = mark == '"' || mark == '\'';
    if (is_one_of(mark, "([{<")) {
      next_.is_nested = next_.bracket != 0 && (mark == '(' || (mark == '[' && next_.bracket == '['));
      next_.bracket = mark;
      // The '<' of "x <- 3" is never closed.
      if (mark != '<' || !text_.substr(at_).starts_with('-')) ++depth_;
    } else if (is_one_of(mark, ")]}>")) {
      if (!tokens.empty() && next_.bracket == 0) tokens.back().closes = true;
      next_.bracket = 0;
      if (depth_ > 0) --depth_;
    } else if (mark == ':' || mark == '=') {
      if (!tokens.empty()) tokens.back().has_colon = true;
    } else if (const size_t delimiter = kDelimiters.find(mark); delimiter != std::string_view::npos) {
      line_.has_delimiter = true;
      // The list "[, 2]" begins with an empty cell.
      gap_[delimiter] += next_.bracket != 0 && gap_[delimiter] == 0 && mark == ',' ? 2 : 1;
      if (delimiter <= kTab || (depth_ == 0 && !is_quoted_)) ++cell_[delimiter];
    }
  }

  void read_word() {
    std::string_view word = text_.substr(at_, word_end() - at_);
    // "term=3" and "S1=[1 1]" have two parts, but the value "x=1" has one.
    const size_t equals = word.find('=');
    if (equals < word.size() &&
        (equals + 1 == word.size() || keyword_of(word.substr(0, equals)) != Keyword::none))
      word = word.substr(0, equals);
    Token token = std::exchange(next_, {});
    token.typed = pool_.emplace_front(normal_.as_typed(at_, at_ + word.size()));
    token.text = word;
    token.keyword = keyword_of(token.text);
    token.closes = std::exchange(ends_bare_pair_, false);
    token.column = column_;
    token.cell = cell_;
    token.place = line_.place;
    token.tabs = gap_[kTab];
    token.follows_comma = gap_[kComma] > 0;
    // Tabs beside another delimiter are padding.
    for (const size_t delimiter : {kTab, kComma, kSemicolon, size_t{0}})
      if (gap_[delimiter] > 0) token.empty_cells = gap_[delimiter] - 1;
    gap_ = {};
    if (token.bracket == 0 && begins_bare_pair(word)) {
      token.bracket = ',';
      ends_bare_pair_ = true;
    }
    line_.tokens.push_back(token);
    for (const size_t end = at_ + word.size(); at_ < end; ++at_)
      column_ += normal_.spellings[at_].empty() ? 0 : 1;
  }

  /// Returns the end of the word at `at_`. An arrow is a word of its own, except in a command such as "x<-3".
  [[nodiscard]] size_t word_end() const {
    const std::string_view rest = text_.substr(at_);
    if (rest.starts_with(notation::kBullet)) return at_ + notation::kBullet.size();
    const bool is_spaced = at_ == 0 || is_one_of(text_[at_ - 1], " \t");
    if (rest.starts_with("->") && (is_spaced || normal_.spellings[at_] != "-")) return at_ + 2;
    size_t end = std::min(text_.find_first_of(kPunctuation, at_), text_.size());
    while (end < text_.size() && (text_.substr(end).starts_with("<-") ||
                                  (end > at_ + 1 && text_.substr(end - 1).starts_with("->"))))
      end = std::min(text_.find_first_of(kPunctuation, end + 1), text_.size());
    // The values v and v' differ. Other apostrophes close a quotation or belong to "A's".
    const size_t primed = std::min(text_.find_first_not_of('\'', end), text_.size());
    return (at_ > 0 && text_[at_ - 1] == '\'') || begins_with_letter(text_.substr(primed)) ? end : primed;
  }

  /// Returns whether `word` is the first number of "3,2", with no other number attached to either.
  [[nodiscard]] bool begins_bare_pair(std::string_view word) const {
    constexpr std::string_view kAround = " \t;|\"";
    const std::string_view rest = text_.substr(at_ + word.size());
    if (line_.tokens.empty() || depth_ > 0 || !is_one_of(text_[at_ - 1], kAround) || !whole_number(word) ||
        rest.size() < 2 || rest[0] != ',' || !begins_with_digit(rest.substr(1)))
      return false;
    const size_t end = rest.find_first_not_of(kDigits, 1);
    return end == std::string_view::npos || is_one_of(rest[end], kAround);
  }

  notation::NormalLine normal_;
  std::string_view text_;
  TextPool& pool_;
  Line line_;
  Token next_;  ///< What the punctuation so far says about the next word.
  size_t at_ = 0;
  uint32_t column_ = 0;
  uint32_t depth_ = 0;  ///< The number of open brackets.
  std::array<uint32_t, kDelimiters.size()> cell_ = {};
  std::array<uint32_t, kDelimiters.size()> gap_ = {};  ///< The delimiters since the previous word.
  bool is_quoted_ = false;
  bool ends_bare_pair_ = false;
};

/// In a table without outer borders, a pipe at the start of a line ends an empty cell.
void restore_first_cells(std::span<Line> lines) {
  uint32_t pipes = 0;
  for (const Line& line : lines)
    if (!line.has_border && !line.is_comment && !line.tokens.empty() && !line.tokens[0].has_colon)
      pipes = std::max(pipes, line.pipes);
  // A longer row that begins with a pipe shows that the rows have borders, even if the heading has none.
  for (const Line& line : lines)
    if (line.has_border && line.pipes >= pipes) return;
  for (Line& line : lines)
    if (line.has_border && line.pipes < pipes)
      for (Token& token : line.tokens) ++token.cell[0];
}

}  // namespace

std::vector<Line> tokenize(std::span<const std::string_view> texts, TextPool& pool) {
  std::vector<Line> lines;
  uint32_t words = 0;
  for (size_t i = 0; i < texts.size(); ++i) {
    std::string_view rest = texts[i];
    for (size_t number = 1; !rest.empty(); ++number) {
      const std::string_view text = take_line(rest);
      const Place place{i, number == 1 && rest.empty() ? 0 : number};
      if (notation::is_file_syntax(text)) continue;
      Line line = LineTokenizer(text, place, pool).tokenize();
      if (line.tokens.empty() && !line.has_delimiter) continue;
      for (Token& token : line.tokens) token.id = ++words;
      if (lines.size() == kMaxLines)
        line = {.place = place, .error = concat("initial logs can have at most ", kMaxLines, " lines")};
      lines.push_back(std::move(line));
      if (lines.size() > kMaxLines) return lines;
    }
  }
  restore_first_cells(lines);
  return lines;
}

bool is_question(const Line& line) {
  const std::vector<Token>& tokens = line.tokens;
  if (tokens.empty()) return false;
  const auto asks = [](const Token& token) {
    return is_listed(token.text, notation::kQuestionWords) ||
           is_listed(token.text, notation::kAuxiliaryVerbs);
  };
  // In "Q1: Who can win?", the colon follows a label rather than a server.
  const bool has_label = tokens[0].has_colon && !is_listed(tokens[0].text, notation::kQuestionLabels);
  if (has_label && (tokens.size() == 1 || !asks(tokens[1]))) return false;
  // A server's remark or a table's cell may hold a question too. In "Q1 (Who can win?)", no log follows.
  const auto numbered = numbered_name(tokens[0].text);
  const bool is_numbered_question =
      numbered && is_listed(numbered->prefix, "q") && !tokens.back().has_colon &&
      std::none_of(tokens.begin(), tokens.end() - 1, [](const Token& token) { return token.closes; });
  if (tokens.size() > 1 && !asks(tokens[0]) && !tokens[0].has_colon &&
      !is_listed(tokens[0].text, notation::kQuestionLabels) &&
      (is_entry(tokens[1].text) || (tokens[1].bracket != 0 && !is_numbered_question) ||
       (tokens[1].cell != tokens[0].cell && !(tokens[1].follows_comma && tokens[1].spaces > 0))))
    return false;
  if (is_listed(tokens[tokens[0].has_colon && tokens.size() > 1 ? 1 : 0].text, notation::kQuestionWords))
    return true;
  return line.text.find('?') != std::string_view::npos &&
         (tokens[0].has_colon || std::any_of(tokens.begin(), tokens.end(), asks));
}

Keyword keyword_of(std::string_view word) {
  using enum Keyword;
  static constexpr std::pair<std::string_view, Keyword> kKeywords[] = {
      {"log current last", filler},
      {"empty none null nil nobody n/a - ∅ ⊥ _ .", nothing},
      {"server node replica acceptor", server},
      {"term currentterm view ballot promised promise minproposal np", term},
      {"voted votedfor vote", vote},
      {"accepted acceptedproposal na normal lastnormal", accepted},
      {"value acceptedvalue va", value},
      {"commit commitindex", commit}};
  if (word == "->") return filler;
  std::string key(word);
  if (key.size() > 1) std::erase_if(key, [](char c) { return c == '_' || c == '-'; });
  for (const auto& [words, keyword] : kKeywords)
    if (is_listed(key, words)) return keyword;
  return none;
}

std::optional<uint32_t> whole_number(std::string_view text) {
  return parse_integer<uint32_t>(text);
}

bool is_name_character(char c) {
  return is_ascii_alphanumeric(c) || c == '_';
}

bool begins_with_letter(std::string_view text) {
  return !text.empty() && is_ascii_letter(text[0]);
}

bool begins_with_digit(std::string_view text) {
  return !text.empty() && text[0] >= '0' && text[0] <= '9';
}

ServerId lettered_server(std::string_view name) {
  if (name.size() != 1 || !begins_with_letter(name)) return 0;
  const auto id = static_cast<ServerId>(ascii_lowercase(name)[0] - 'a' + 1);
  return id <= kMaxServers ? id : 0;
}

std::optional<NumberedName> numbered_name(std::string_view name) {
  const size_t digits = std::min(name.find_first_of(kDigits), name.size());
  const auto number = whole_number(name.substr(digits));
  if (!number) return std::nullopt;
  return NumberedName{ascii_lowercase(name.substr(0, digits)), *number};
}

bool is_short_name(std::string_view word) {
  return lettered_server(word) != 0 || (begins_with_letter(word) && numbered_name(word));
}

bool is_entry(std::string_view word) {
  return begins_with_digit(word) ||
         (word.size() > 1 && is_one_of(word[0], "tT") && whole_number(word.substr(1)));
}

bool is_acceptor_step(std::string_view word) {
  return word.size() > 1 && begins_with_digit(word.substr(1)) &&
         is_one_of(word[0], whole_number(word.substr(1)) ? "pP" : "aA");
}

bool is_down_word(std::string_view word) {
  return is_listed(word.substr(0, word.find_last_not_of('.') + 1), notation::kDownWords);
}

bool is_reserved(std::string_view word) {
  return is_down_word(word) || is_listed(word, notation::kOutcomeWords) || word.ends_with('?') ||
         is_listed(
             word,
             "at in with by for from to of under and or but then is was has not nothing round proposal");
}

bool is_rule(std::string_view word) {
  return word.find_first_not_of("-+_*~") == std::string_view::npos;
}

}  // namespace paxoscope::log_syntax
