#include "notation/translator/log_words.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/typography.h"
#include "base/words.h"
#include "notation/normalizer.h"
#include "notation/tokens.h"

namespace paxoscope::log_syntax {
namespace {

using notation::Token;

constexpr size_t kMaxLines = 2000;

/// A token without text has been read already.
bool ends_word(const Token& token) {
  return token.text.empty() || token.is(": := = , ; | || ( ) [ ] { } < > \" '");
}

bool is_one_of(char c, std::string_view characters) {
  return characters.find(c) != std::string_view::npos;
}

/// The brackets of "<-1, ->" look like arrows.
void split_angle_brackets(std::vector<Token>& tokens) {
  std::vector<Token> split;
  size_t depth = 0;
  for (size_t at = 0; at < tokens.size(); ++at) {
    Token token = std::move(tokens[at]);
    const bool follows_mark = split.empty() || ends_word(split.back());
    const bool opens = token.is("<-") && depth == 0 && (token.is_spaced || follows_mark) &&
                       at + 1 < tokens.size() && !tokens[at + 1].is_spaced;
    const bool closes = token.is("->") && depth > 0 && !token.is_spaced && follows_mark;
    if ((opens || closes) && token.typed.find('-') != std::string::npos) {
      split.push_back(token);
      split.back().text = split.back().typed = opens ? "<" : "-";
      token.text = token.typed = opens ? "-" : ">";
      token.is_spaced = false;
      depth += opens ? 1 : 0;
    }
    depth += token.is("( [ { <") ? 1 : 0;
    depth -= depth > 0 && token.is(") ] } >") ? 1 : 0;
    split.push_back(std::move(token));
  }
  tokens = std::move(split);
}

class WordJoiner {
 public:
  WordJoiner(notation::Line line, Place place, TextPool& pool) : line_(std::move(line)), pool_(pool) {
    row_.place = place;
  }

  Row join() {
    for (size_t at = 1; at < line_.tokens.size(); ++at)
      if (line_[at].typed == "=>") line_.tokens[at].text = whole_number(line_[at - 1].text) ? "" : "=";
    split_angle_brackets(line_.tokens);
    size_t hashes = 0;
    while (line_[hashes + 1].is("#") && !line_[hashes + 1].is_spaced) ++hashes;
    row_.is_comment = line_[0].is("# /") && begins_comment(line_[0].is("#") ? hashes : 0);
    // A pipe at the start of a line is the table's border.
    row_.has_delimiter = row_.has_border = line_[0].is("| ||") && !has_tab_before(line_[0]);
    if (row_.has_border) line_.tokens[0].text.pop_back();
    // In a heading, "#" may stand for "number", so only a log can end with a comment.
    const auto is_log = [&] {
      return !row_.words.empty() && (row_.words[0].has_colon || is_short_name(row_.words[0].text));
    };
    while (at_ < line_.tokens.size() && !(is_log() && begins_comment(at_))) {
      read_spaces();
      if (!ends_word(line_[at_]))
        read_word();
      else
        for (const char mark : line_[at_++].text) read_mark(mark);
    }
    row_.has_delimiter |= at_ == line_.tokens.size() && !line_.tabs.empty();
    row_.pipes = cell_[0];
    if (row_.has_border) line_.tokens[0].text += '|';
    row_.text = pool_.emplace_front(line_.text(0, at_));
    row_.is_unfinished =
        depth_ > 0 || (row_.text.ends_with(',') && row_.text.find_first_of(": ") != std::string_view::npos);
    return std::move(row_);
  }

 private:
  [[nodiscard]] bool has_tab_before(const Token& token) const {
    return tabs_ < line_.tabs.size() && line_.tabs[tabs_] < token.begin;
  }
  [[nodiscard]] bool begins_comment(size_t at) const {
    const Token& next = line_[at + 1];
    return (line_[at].is_spaced || row_.words.empty()) &&
           (line_[at].is("#")
                ? next.is_spaced && !std::binary_search(line_.tabs.begin(), line_.tabs.end(), line_[at].end)
                : line_[at].is("/") && next.is("/") && !next.is_spaced);
  }

  void read_spaces() {
    const Token& token = line_[at_];
    uint32_t column = at_ == 0 ? 0 : line_[at_ - 1].end;
    for (; has_tab_before(token); ++tabs_) {
      column = (line_.tabs[tabs_] | 7) + 1;
      tab_padding_ += column - line_.tabs[tabs_] - 1;
      read_mark('\t');
    }
    if (next_.bracket == 0) next_.spaces = token.is_spaced && token.begin > column ? token.begin - column : 0;
    next_.is_quoted &= !token.is_spaced;
  }

  void read_mark(char mark) {
    std::vector<Word>& words = row_.words;
    is_quoted_ ^= mark == '"';
    next_.follows_equals = mark == '=';
    next_.is_quoted = mark == '"' || mark == '\'';
    if (is_one_of(mark, "([{<")) {
      next_.is_nested = next_.bracket != 0 && (mark == '(' || (mark == '[' && next_.bracket == '['));
      next_.bracket = mark;
      ++depth_;
    } else if (is_one_of(mark, ")]}") || (mark == '>' && depth_ > 0)) {
      if (!words.empty() && next_.bracket == 0) words.back().closes = true;
      next_.bracket = 0;
      if (depth_ > 0) --depth_;
    } else if (mark == ':' || mark == '=') {
      if (!words.empty()) words.back().has_colon = true;
    } else if (const size_t delimiter = kDelimiters.find(mark); delimiter != std::string_view::npos) {
      row_.has_delimiter = true;
      // The list "[, 2]" begins with an empty cell.
      gap_[delimiter] += next_.bracket != 0 && gap_[delimiter] == 0 && mark == ',' ? 2 : 1;
      if (delimiter <= kTab || (depth_ == 0 && !is_quoted_)) ++cell_[delimiter];
    }
  }

  /// "term=3" and "S1=[1 1]" have two words, but the value "x=1" has one.
  [[nodiscard]] bool continues(const std::string& text, bool is_quoted) const {
    const Token &token = line_[at_], &next = line_[at_ + 1];
    if (token.is_spaced || text == "->" || text == notation::kBullet) return false;
    if (token.is("'")) return !is_quoted && !begins_with_letter(next.is_spaced ? "" : next.text);  // A prime.
    return token.is("=") ? keyword_of(text) == Keyword::none && !next.is_spaced && !ends_word(next)
                         : !ends_word(token);
  }

  void read_word() {
    Word word = std::exchange(next_, {});
    word.closes = std::exchange(ends_bare_pair_, false);
    if (word.bracket == 0 && begins_bare_pair()) {
      word.bracket = ',';
      ends_bare_pair_ = true;
    }
    word.column = line_[at_].begin - tab_padding_;
    std::string &text = pool_.emplace_front(), &typed = pool_.emplace_front();
    do {
      const Token& token = line_[at_++];
      // A name keeps its underscores.
      const bool is_simplified =
          token.kind == notation::TokenKind::word && token.typed.find('{') == std::string::npos;
      text += is_simplified ? notation::normalize(token.typed).text : token.text;
      typed += token.typed;
    } while (continues(text, word.is_quoted));
    word.text = text;
    word.typed = typed;
    word.keyword = keyword_of(text);
    word.cell = cell_;
    word.place = row_.place;
    word.tabs = gap_[kTab];
    word.follows_comma = gap_[kComma] > 0;
    // Tabs beside another delimiter are padding.
    for (const size_t delimiter : {kTab, kComma, kSemicolon, size_t{0}})
      if (gap_[delimiter] > 0) word.empty_cells = gap_[delimiter] - 1;
    gap_ = {};
    row_.words.push_back(word);
  }

  /// Returns whether the next tokens are like "3,2", with no other number attached to either.
  [[nodiscard]] bool begins_bare_pair() const {
    constexpr std::string_view kAround = "; | \"";
    const auto token = [&](size_t ahead) -> const Token& { return line_[at_ + ahead]; };
    return !row_.words.empty() && depth_ == 0 && (token(0).is_spaced || line_[at_ - 1].is(kAround)) &&
           whole_number(token(0).text) && token(1).is(",") && !token(1).is_spaced && !token(2).is_spaced &&
           whole_number(token(2).text) && (token(3).is_spaced || token(3).is(kAround));
  }

  notation::Line line_;
  TextPool& pool_;
  Row row_;
  Word next_;  ///< What the punctuation so far says about the next word.
  size_t at_ = 0;
  size_t tabs_ = 0;           ///< The number of tabs so far.
  uint32_t tab_padding_ = 0;  ///< The columns that they fill beyond one each.
  uint32_t depth_ = 0;        ///< The number of open brackets.
  std::array<uint32_t, kDelimiters.size()> cell_ = {};
  std::array<uint32_t, kDelimiters.size()> gap_ = {};  ///< The delimiters since the previous word.
  bool is_quoted_ = false;
  bool ends_bare_pair_ = false;
};

bool is_ld(const Word& word) {
  return word.keyword == Keyword::decided && !is_listed(word.text, "decidedidx decided_idx");
}

/// Returns whether the next word stands where a leader's name, a value or a command does.
bool is_in_place_of_name(const WordCursor& words) {
  const Word &word = words.peek(), &previous = words.previous();
  const bool is_name = words.at == 0 && word.has_colon && !whole_number(words.peek(1).text);
  const bool is_value = previous.keyword == Keyword::value && previous.has_colon && !word.has_colon;
  const bool is_command = (word.closes && !word.has_colon) || (previous.has_colon && is_entry(previous.text));
  return is_name || is_value || is_command;
}

/// Returns whether the next word, an "ld", follows a semicolon or is written like a server's name.
bool may_begin_server(const WordCursor& words) {
  const bool is_assigned_unlike_name = words.peek(1).follows_equals && !words.words[1].follows_equals;
  return words.peek().cell[kSemicolon] != words.previous().cell[kSemicolon] ||
         (words.peek().text != "ld" && words.peek().has_colon && !is_assigned_unlike_name);
}

/// Returns whether a row has OmniPaxos's accepted ballot, or both "accepted" and an "ld" with one number.
bool has_omnipaxos_state(const Row& row) {
  bool has_accepted = false, has_index = false;
  for (WordCursor words{row.words}; !words.done(); ++words.at) {
    if (is_accepted_round(words.peek())) return true;
    has_accepted |= words.peek().keyword == Keyword::accepted;
    has_index |= words.at > 0 && is_ld(words.peek()) && !may_begin_server(words) &&
                 !is_in_place_of_name(words) && whole_number(words.peek(1).text) &&
                 !is_entry(words.peek(2).text);
  }
  return has_accepted && has_index;
}

/// "ld" is the decided index only in a text that has OmniPaxos's state.
void keep_ld_as_word(std::span<Row> rows) {
  const bool has_state = std::any_of(rows.begin(), rows.end(), has_omnipaxos_state);
  for (Row& row : rows)
    for (WordCursor words{row.words}; !words.done(); ++words.at)
      if (is_ld(words.peek()) && (!has_state || is_in_place_of_name(words)))
        row.words[words.at].keyword = Keyword::none;
}

/// In a table without outer borders, a pipe at the start of a line ends an empty cell.
void restore_first_cells(std::span<Row> lines) {
  uint32_t pipes = 0;
  for (const Row& line : lines)
    if (!line.has_border && !line.is_comment && !line.words.empty() && !line.words[0].has_colon)
      pipes = std::max(pipes, line.pipes);
  // A longer row that begins with a pipe shows that the rows have borders, even if the heading has none.
  for (const Row& line : lines)
    if (line.has_border && line.pipes >= pipes) return;
  for (Row& line : lines)
    if (line.has_border && line.pipes < pipes)
      for (Word& word : line.words) ++word.cell[0];
}

}  // namespace

const Word& WordCursor::peek(size_t ahead) const {
  static constexpr Word kEnd;
  return at + ahead < words.size() ? words[at + ahead] : kEnd;
}

const Word& WordCursor::take() {
  return done() ? peek() : words[at++];
}

bool WordCursor::skip(std::string_view listed) {
  const size_t start = at;
  while (is_listed(peek().text, listed)) ++at;
  return at != start;
}

std::vector<Row> split_into_rows(std::span<const std::string_view> texts, TextPool& pool) {
  std::vector<Row> lines;
  uint32_t count = 0;
  for (size_t i = 0; i < texts.size(); ++i) {
    std::string_view rest = texts[i];
    for (size_t number = 1; !rest.empty(); ++number) {
      const std::string_view text = take_line(rest);
      const Place place{i, number == 1 && rest.empty() ? 0 : number};
      if (notation::is_file_syntax(text)) continue;
      Row line = WordJoiner(notation::tokenize_line(text), place, pool).join();
      if (line.words.empty() && !line.has_delimiter) continue;
      for (Word& word : line.words) word.id = ++count;
      if (lines.size() == kMaxLines)
        line = {.place = place, .error = concat("initial logs can have at most ", kMaxLines, " lines")};
      lines.push_back(std::move(line));
      if (lines.size() > kMaxLines) return lines;
    }
  }
  restore_first_cells(lines);
  keep_ld_as_word(lines);
  return lines;
}

bool is_question(const Row& line) {
  const std::vector<Word>& words = line.words;
  if (words.empty()) return false;
  const auto asks = [](const Word& word) {
    return is_listed(word.text, notation::kQuestionWords) || is_listed(word.text, notation::kAuxiliaryVerbs);
  };
  // In "Q1: Who can win?", the colon follows a label rather than a server.
  const bool has_label = words[0].has_colon && !is_listed(words[0].text, notation::kQuestionLabels);
  if (has_label && (words.size() == 1 || !asks(words[1]))) return false;
  // A server's remark or a table's cell may hold a question too. In "Q1 (Who can win?)", no log follows.
  const auto numbered = numbered_name(words[0].text);
  const bool is_numbered_question =
      numbered && is_listed(numbered->prefix, "q") && !words.back().has_colon &&
      std::none_of(words.begin(), words.end() - 1, [](const Word& word) { return word.closes; });
  if (words.size() > 1 && !asks(words[0]) && !words[0].has_colon &&
      !is_listed(words[0].text, notation::kQuestionLabels) &&
      (is_entry(words[1].text) || (words[1].bracket != 0 && !is_numbered_question) ||
       (words[1].cell != words[0].cell && !(words[1].follows_comma && words[1].spaces > 0))))
    return false;
  if (is_listed(words[words[0].has_colon && words.size() > 1 ? 1 : 0].text, notation::kQuestionWords))
    return true;
  return line.text.find('?') != std::string_view::npos &&
         (words[0].has_colon || std::any_of(words.begin(), words.end(), asks));
}

Keyword keyword_of(std::string_view word) {
  using enum Keyword;
  static constexpr std::pair<std::string_view, Keyword> kKeywords[] = {
      {"log current last", filler},
      {"empty none null nil nobody n/a - ∅ ⊥ _ .", nothing},
      {"server node replica acceptor", server},
      {"term currentterm view ballot promised promise minproposal np promisedrnd nprom", term},
      {"voted votedfor vote", vote},
      {"accepted acceptedproposal acceptedrnd na normal lastnormal", accepted},
      {"value acceptedvalue va", value},
      {"commit commitindex", commit},
      {"decidedidx ld", decided}};
  if (word == "->") return filler;
  std::string key(word);
  if (key.size() > 1) std::erase_if(key, [](char c) { return c == '_' || c == '-'; });
  for (const auto& [words, keyword] : kKeywords)
    if (is_listed(key, words)) return keyword;
  return none;
}

bool begins_with_digit(std::string_view text) {
  return !text.empty() && text[0] >= '0' && text[0] <= '9';
}

bool is_plain_word(const Word& word) {
  return begins_with_letter(word.text) && word.keyword == Keyword::none && !is_entry(word.text);
}

bool is_entry(std::string_view word) {
  return begins_with_digit(word) ||
         (word.size() > 1 && is_one_of(word[0], "tT") && whole_number(word.substr(1)));
}

bool is_accepted_round(const Word& word) {
  return word.keyword == Keyword::accepted && is_listed(word.text, "na n_a acceptedrnd accepted_rnd");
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

bool is_role(std::string_view name) {
  const std::string lower = ascii_lowercase(name);
  for (std::string_view roles = kRoleWords; !roles.empty();)
    if (lower.find(take_until(roles, ' ')) != std::string::npos) return !lower.ends_with('s');
  return false;
}

bool is_rule(std::string_view word) {
  return word.find_first_not_of("-+_*~") == std::string_view::npos;
}

}  // namespace paxoscope::log_syntax
