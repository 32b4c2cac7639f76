#include "reference/passages.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "engine/file/lesson_text.h"

namespace paxoscope::reference {
namespace {

/// Returns whether `sentence` needs the one before it.
bool refers_back(std::string_view sentence) {
  constexpr std::string_view kOpenings =
      " It Its They Their This That These Those Such So Then But And Or Yet Otherwise Instead Both Either "
      "Neither Among Here Now Meanwhile ";
  constexpr std::string_view kLinks = " then therefore thus also instead this that these such it they them ";
  constexpr size_t kLinkingWords = 4;
  const std::vector<TextRange> words = NormalizedText(sentence).word_ranges();
  for (size_t i = 0; i < std::min(words.size(), kLinkingWords); ++i) {
    const std::string word = concat(" ", sentence.substr(words[i].begin, words[i].end - words[i].begin), " ");
    // As the third word, "that" begins a relative clause: "A server that …".
    if ((i == 0 ? kOpenings : kLinks).find(word) != std::string_view::npos && (i < 2 || word != " that "))
      return true;
  }
  return false;
}

/// Returns whether the text is about one run or its picture: it names a server, an event, a command such as
/// x=1, or an index or term by its number.
bool is_about_one_run(std::string_view marked) {
  for (const std::string_view sign : {"**A**", "=", "on the left", "on the right", " here", " now"})
    if (marked.find(sign) != std::string_view::npos) return true;
  constexpr std::string_view kNumbered = " index term view ballot ";
  std::string_view previous;
  for (const TextRange range : NormalizedText(marked).word_ranges()) {
    const std::string_view word = marked.substr(range.begin, range.end - range.begin);
    if (word[0] >= 'B' && word[0] <= 'G' && (word.size() == 1 || is_ascii_digit(word[1]))) return true;
    if (is_ascii_digit(word[0]) && kNumbered.find(concat(" ", previous, " ")) != std::string_view::npos)
      return true;
    previous = word;
  }
  return false;
}

}  // namespace

void add_passage(std::vector<Passage>& passages, std::string_view marked, PassageKind kind,
                 size_t step_number) {
  std::string text = without_marks(std::string(marked));
  std::replace(text.begin(), text.end(), '\n', ' ');
  NormalizedText normalized(text);
  passages.push_back({std::move(text), std::move(normalized), step_number, kind});
}

void add_sentences(std::vector<Passage>& passages, std::string_view marked, size_t step_number) {
  size_t begin = 0;
  for (size_t end = 1; end <= marked.size(); ++end) {
    const char last = marked[end - 1];
    if (end < marked.size()) {
      const bool ends_sentence = (last == '.' || last == '?') &&
                                 (marked[end] == ' ' || marked[end] == '\n') && end > 1 &&
                                 marked[end - 2] != ' ';
      if (!ends_sentence || refers_back(marked.substr(end + 1))) continue;
    }
    const std::string_view sentences = marked.substr(begin, end - begin);
    constexpr size_t kMinCaptionBytes = 45;
    const bool is_remark = step_number != 0 && sentences.size() < kMinCaptionBytes;  // "First, a normal run."
    const PassageKind kind = last == '?' || refers_back(sentences)      ? PassageKind::label
                             : is_remark || is_about_one_run(sentences) ? PassageKind::example
                                                                        : PassageKind::statement;
    add_passage(passages, sentences, kind, step_number);
    begin = end + 1;
  }
}

void add_points(std::vector<Passage>& passages, const std::vector<std::string>& points) {
  for (size_t i = 0; i < points.size(); ++i)
    add_passage(passages,
                i > 0 && refers_back(points[i]) ? concat(passages.back().text, " ", points[i]) : points[i]);
}

const Passage& quoted_passage(const std::vector<Passage>& passages, size_t matched) {
  for (size_t i = matched; i < passages.size() && passages[i].step_number == passages[matched].step_number;
       ++i)
    if (passages[i].kind != PassageKind::label) return passages[i];
  for (const Passage& passage : passages)
    if (passage.kind != PassageKind::label) return passage;
  return passages[matched];
}

}  // namespace paxoscope::reference
