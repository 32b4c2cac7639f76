#include "notation/doubt.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/harmless_words.h"
#include "notation/tokens.h"
#include "notation/vocabulary.h"

namespace paxoscope::notation {
namespace {

constexpr std::string_view kCountWords =
    "two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen";
constexpr std::string_view kCountedNouns =
    "server servers node nodes replica replicas acceptor acceptors follower followers machine machines "
    "member "
    "members peer peers process processes client clients site sites";
constexpr std::string_view kFaultWords =
    "crash crashing fail fails failure partition partitioned isolated disconnected unreachable unavailable "
    "byzantine";
constexpr std::string_view kConditionWords = "if unless assume assuming suppose supposing";
/// Outside a question, these words make a sentence a statement.
constexpr std::string_view kStatementWords =
    "not no never only all every none cannot had already quorum majority lost dropped -> <- =";
constexpr std::string_view kInstructionWords =
    "consider give list show draw compute calculate determine find state describe justify label assign write "
    "identify name answer mark indicate decide discuss argue fill complete please";
constexpr std::string_view kCaptionWords = "figure fig table example history execution";

/// One sentence of a skipped text.
class SkippedSentence {
 public:
  SkippedSentence(const Line& line, size_t first, size_t last) : line_(line), first_(first), last_(last) {}

  [[nodiscard]] bool states_fact(const std::vector<std::string>& names) const {
    for (size_t at = first_; at < last_; ++at)
      if (begins_count(at) || is_fault(at) || is_condition(at)) return true;
    const size_t start = after_label();
    const size_t end = line_[last_ - 1].is(")") ? last_ - 2 : last_ - 1;
    const bool begins_in_english = line_[start].is(kQuestionWords) || line_[start].is(kInstructionWords);
    // An unknown word could say anything. In a question, it matters if it may be about a server.
    if (begins_in_english || line_[end].is("?"))
      return has_unknown_word(names) &&
             (has_name(start, names) || !(begins_in_english || has_english_verb()));
    size_t words = 0;
    for (size_t at = start; at < last_; ++at) {
      const Token& token = line_[at];
      if (token.is(kAuxiliaryVerbs) || token.is(kStatementWords) || is_subject(at, names) || gives_number(at))
        return true;
      words += token.kind == TokenKind::word ? 1 : 0;
    }
    // One word before a colon is a label.
    if (last_ - first_ == 2 && line_[last_ - 1].is(":")) return false;
    // A title has no full stop, unless it is a caption.
    if (words > 2 && line_[last_ - 1].is(". !") && !line_[first_].is(kCaptionWords)) return true;
    return !all_words([&](size_t at) {
      // "Part B" is a heading, but "Cluster of D and E" adds servers.
      if (is_short_name(at)) return at == first_ || !is_upper_case(at) || is_heading_word(line_[at - 1].text);
      return is_title_word(line_[at].text) || is_among(names, line_[at].text) || is_code(at);
    });
  }

 private:
  template <class Predicate>
  [[nodiscard]] bool all_words(const Predicate& holds) const {
    for (size_t at = first_; at < last_; ++at)
      if (line_[at].kind == TokenKind::word && !holds(at)) return false;
    return true;
  }

  [[nodiscard]] bool has_unknown_word(const std::vector<std::string>& names) const {
    return !all_words([&](size_t at) {
      return is_question_word(line_[at].text) || is_among(names, line_[at].text) || is_short_name(at) ||
             (at == after_label() && line_[at].is(kInstructionWords));
    });
  }

  [[nodiscard]] bool has_name(size_t start, const std::vector<std::string>& names) const {
    return !all_words([&](size_t at) { return at < start || !is_subject(at, names); });
  }

  /// "Was" and "will" are also German, and "is" is also Dutch.
  [[nodiscard]] bool has_english_verb() const {
    return !all_words([&](size_t at) {
      return !line_[at].is(kQuestionWords) && (!line_[at].is(kAuxiliaryVerbs) || line_[at].is("was will is"));
    }) || line_[after_label()].is("is will");
  }

  [[nodiscard]] bool is_upper_case(size_t at) const {
    return line_[at].text[0] != ascii_lower(line_[at].text[0]);
  }

  /// Matches "x", "B" and "S12".
  [[nodiscard]] bool is_short_name(size_t at) const {
    return std::all_of(line_[at].text.begin() + 1, line_[at].text.end(), is_ascii_digit);
  }

  /// Matches "HW3" and "VC1".
  [[nodiscard]] bool is_code(size_t at) const {
    const std::string& word = line_[at].text;
    return is_ascii_digit(word.back()) && std::all_of(word.begin(), word.end(), [](char c) {
             return is_ascii_digit(c) || c != ascii_lower(c);
           });
  }

  /// Matches "term 5", "Servers 5" and "from 1".
  [[nodiscard]] bool gives_number(size_t at) const {
    const bool is_plural =
        line_[at].is(kCountedNouns) && line_[at].text.back() == 's' && !line_[at].is("process");
    return (is_plural || line_[at].is("term ballot view value from")) &&
           line_[at + 1].kind == TokenKind::number;
  }

  /// Returns the position after "(a)", "2." or "Question 2:".
  [[nodiscard]] size_t after_label() const {
    for (size_t at = first_; at < std::min(first_ + 3, last_ - 1); ++at)
      if (line_[at].is(") :")) return at + 1;
    return first_;
  }

  /// Matches "five servers", "5-node" and "two other replicas", but not "which two servers".
  [[nodiscard]] bool begins_count(size_t at) const {
    const bool is_number = line_[at].kind == TokenKind::number && !line_[at - 1].is(kCaptionWords) &&
                           !line_[at - 1].is(kQuestionLabels);
    if (line_[at].is("cluster size") && line_[at + 1].is("of : ="))
      return line_[at + 2].kind == TokenKind::number || line_[at + 2].is(kCountWords);
    if (line_[at].is(kCountedNouns) && line_[at + 1].is(": =")) return line_[at + 2].is(kCountWords);
    if ((!is_number && !line_[at].is(kCountWords)) || line_[at - 1].is("which any")) return false;
    if (line_[at + 1].is("more others")) return true;
    const bool has_adjective = line_[at + 1].is("-") || line_[at + 1].kind == TokenKind::word;
    return line_[at + 1].is(kCountedNouns) || (has_adjective && line_[at + 2].is(kCountedNouns));
  }

  [[nodiscard]] bool is_fault(size_t at) const {
    if (line_[at].is("down")) return !line_[at - 1].is("write note it");
    return line_[at].is(kDownWords) || line_[at].is(kFaultWords);
  }

  /// A condition states a fact even inside a question or an instruction.
  [[nodiscard]] bool is_condition(size_t at) const {
    if (line_[at].is("given consider note knowing provided now") && line_[at + 1].is("that")) return true;
    if (line_[at].is("with") && (line_[at + 1].kind == TokenKind::number || line_[at + 1].is(kCountWords)))
      return true;
    return line_[at].is(kConditionWords) && !line_[at + 1].is("any so not yes no it they");
  }

  /// Returns whether a name is followed by something that the sentence says about it.
  [[nodiscard]] bool is_subject(size_t at, const std::vector<std::string>& names) const {
    const std::string& word = line_[at].text;
    if (std::find(names.begin(), names.end(), word) != names.end() && last_ - first_ > 1)
      return is_upper_case(at) || is_ascii_digit(word.back());
    // A letter or a numbered name that has no line of its own is still a server. "A" and "I" are also words.
    const bool is_short =
        !word.empty() && is_upper_case(at) && !line_[at].is("a i") && word[0] != 'Q' && is_short_name(at);
    return at == first_ && is_short && at + 1 < last_ && line_[at + 1].kind == TokenKind::word;
  }

  const Line& line_;
  size_t first_;
  size_t last_;
};

bool has_stated_fact(const Line& line, const std::vector<std::string>& names) {
  for (size_t first = 0, last = 1; last <= line.tokens.size(); ++last) {
    if (last < line.tokens.size() && !(line[last - 1].is(". ? !") && line[last].is_spaced)) continue;
    if (SkippedSentence(line, first, last).states_fact(names)) return true;
    first = last;
  }
  return false;
}

}  // namespace

void doubt_skipped_facts(std::span<const SkippedText> skipped, const std::vector<std::string>& names,
                         std::string_view advice, std::vector<Doubt>& doubts) {
  for (const SkippedText& part : skipped)
    for (const Line& line : tokenize(part.text))
      if (has_stated_fact(line, names))
        doubts.push_back({part.line, concat(quote(part.text), " may state a fact, but is not read; ", advice,
                                            ", and then remove this text or put '# ' before it")});
}

const Doubt& first_doubt(std::span<const Doubt> doubts) {
  return *std::min_element(doubts.begin(), doubts.end(),
                           [](const Doubt& a, const Doubt& b) { return a.line < b.line; });
}

}  // namespace paxoscope::notation
