#include "reference/search_index.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "reference/search_topics.h"

namespace paxoscope::reference {
namespace {

// Scores. The hundreds are the tier, which picks the first group: 3 for a name, 2 for part of a title, 1 for
// the text.
constexpr int kScoresPerTier = 100;
constexpr int kExactTitle = 390, kExactAlias = 380;
constexpr int kWordsInTitle = 280, kPrefixInTitle = 260, kInAlias = 240, kSynonymInTitle = 230,
              kScatteredInTitle = 220;
constexpr int kInDescription = 180, kInPassage = 160, kSynonymInText = 140, kScattered = 120;

/// Words that questions are phrased with. They are ignored unless the query has no others.
constexpr std::string_view kStopWords[] = {"a",  "an", "and", "are", "do", "doe",  "how",
                                           "in", "is", "of",  "the", "to", "what", "why"};

struct Query {
  NormalizedText whole;
  NormalizedText topic;                  ///< Without the stop words.
  std::vector<NormalizedText> words;     ///< The words of `topic`.
  std::vector<NormalizedText> synonyms;  ///< The other names of the glossary term that the query names.
  bool is_identifier = false;            ///< The query is one name with underscores, such as n_prom.
};

bool names_exactly(const Query& query, const NormalizedText& name) {
  return name.letters() == query.whole.letters() || name.letters() == query.topic.letters();
}

Query parse_query(std::string_view text, const std::vector<SearchDocument>& documents) {
  Query query;
  query.whole = NormalizedText(text);
  std::string topic;
  for (const TextRange range : query.whole.word_ranges()) {
    const std::string_view source = text.substr(range.begin, range.end - range.begin);
    NormalizedText word(source);
    if (std::find(std::begin(kStopWords), std::end(kStopWords), word.letters()) != std::end(kStopWords))
      continue;
    topic.append(source).append(" ");
    query.words.push_back(std::move(word));
  }
  query.topic = topic.empty() ? query.whole : NormalizedText(topic);
  // An identifier is one word, so n_prom does not match "n, promised ballot".
  query.is_identifier = text.find('_') != std::string_view::npos && split_list(text, ' ').size() == 1;
  if (query.is_identifier) {
    query.topic = query.whole;
    query.words = {query.whole};
  }
  const auto is_query = [&](const NormalizedText& name) { return names_exactly(query, name); };
  for (const SearchDocument& document : documents) {
    if (document.group != ResultGroup::glossary ||
        std::none_of(document.names.begin(), document.names.end(), is_query))
      continue;
    for (const NormalizedText& name : document.names)
      if (!is_query(name)) query.synonyms.push_back(name);
  }
  return query;
}

std::vector<TextRange> find_phrase(const NormalizedText& text, const Query& query, bool allow_prefix = true) {
  std::vector<TextRange> found = text.find(query.whole, allow_prefix);
  return found.empty() ? text.find(query.topic, allow_prefix) : found;
}

std::vector<TextRange> find_any(const NormalizedText& text, const std::vector<NormalizedText>& phrases,
                                bool allow_prefix) {
  std::vector<TextRange> all;
  for (const NormalizedText& phrase : phrases)
    for (const TextRange range : text.find(phrase, allow_prefix)) all.push_back(range);
  return all;
}

/// Returns whether each of several words of the query occurs in `text` or in `other`.
bool has_all_words(const Query& query, const NormalizedText& text, const NormalizedText& other = {}) {
  return query.words.size() > 1 &&
         std::all_of(query.words.begin(), query.words.end(), [&](const NormalizedText& word) {
           return !text.find(word, true).empty() || !other.find(word, true).empty();
         });
}

/// Returns 0 if none of the document's names matches.
int name_score(const SearchDocument& document, const Query& query) {
  const NormalizedText& title = document.names.front();
  if (names_exactly(query, title)) return kExactTitle;
  const auto any_alias = [&](const auto& test) {
    return std::any_of(document.names.begin() + 1, document.names.end(), test);
  };
  if (any_alias([&](const NormalizedText& alias) { return names_exactly(query, alias); })) return kExactAlias;

  // Among partial matches, the title with the fewest other letters wins.
  const int brevity = static_cast<int>(19 * std::min(query.topic.letters().size(), title.letters().size()) /
                                       std::max<size_t>(title.letters().size(), 1));
  if (!find_phrase(title, query, false).empty()) return kWordsInTitle + brevity;
  if (!find_phrase(title, query).empty()) return kPrefixInTitle + brevity;
  // A rule's aliases are codes, and a fragment of a code such as "R5.term" says nothing about the rule.
  if (document.code.empty() &&
      any_alias([&](const NormalizedText& alias) { return !find_phrase(alias, query).empty(); }))
    return kInAlias;
  if (!find_any(title, query.synonyms, false).empty()) return kSynonymInTitle;
  return has_all_words(query, title) ? kScatteredInTitle : 0;
}

struct PassageMatch {
  size_t passage = 0;
  int score = 0;
};

/// Returns the best passage, or the description with score 0. Each further matching passage adds a point.
PassageMatch best_passage(const SearchDocument& document, const Query& query) {
  const NormalizedText heading(query.words.size() > 1 ? concat(document.title, " ", document.protocol) : "");
  PassageMatch best;
  int matching = 0, best_excerpt = 0;
  for (size_t i = 0; i < document.passages.size(); ++i) {
    const Passage& passage = document.passages[i];
    int score = 0;
    std::vector<TextRange> found = find_phrase(passage.normalized, query);
    // One word is not found in two: leaderCommit is not "the leader commits".
    if (query.words.size() == 1)
      std::erase_if(found,
                    [&](const TextRange& range) { return passage.text.find(' ', range.begin) < range.end; });
    if (!found.empty()) {
      score = i == 0 ? kInDescription : kInPassage;
    } else if (!find_any(passage.normalized, query.synonyms, false).empty()) {
      score = kSynonymInText;
    } else if (has_all_words(query, passage.normalized, heading)) {
      score = kScattered;
    }
    matching += score > 0 ? 1 : 0;
    best.score = std::max(best.score, score);
    const int excerpt = std::min(score, kInPassage) - static_cast<int>(passage.kind);
    if (excerpt <= best_excerpt) continue;
    best_excerpt = excerpt;
    best.passage = i;
  }
  best.score += std::min(matching, 19);
  return best;
}

/// With `single_words`, falls back to marking each word of the query separately.
HighlightedText highlight(std::string text, const Query& query, bool single_words) {
  const NormalizedText normalized(text);
  std::vector<TextRange> matches = find_phrase(normalized, query);
  if (matches.empty()) matches = find_any(normalized, query.synonyms, false);
  if (matches.empty() && single_words) matches = find_any(normalized, query.words, true);
  return {std::move(text), std::move(matches)};
}

/// Returns a result without its title and snippet. It opens the lesson at `step_number`, unless that is 0.
SearchResult result_for(const SearchDocument& document, size_t step_number, int score) {
  SearchResult result{
      {}, {}, document.is_about_protocol ? document.protocol : "", document.code, document.target, score};
  if (step_number != 0) {
    result.target.step = step_number - 1;
    result.context += concat(result.context.empty() ? "Step " : ", step ", step_number);
  }
  return result;
}

std::optional<SearchResult> match_document(const SearchDocument& document, const Query& query) {
  const int by_name = name_score(document, query);
  // A name is answered by the description, except that a feature's sentences are about different controls.
  const bool is_described = by_name > 0 && document.group != ResultGroup::features;
  PassageMatch match = is_described ? PassageMatch{} : best_passage(document, query);
  if (by_name > 0) match.score = by_name;
  if (match.score == 0) return std::nullopt;
  const bool scattered = by_name > 0 ? by_name == kScatteredInTitle : match.score < kSynonymInText;
  SearchResult result = result_for(document, document.passages[match.passage].step_number, match.score);
  result.title = highlight(document.title, query, scattered);
  result.snippet = highlight(quoted_passage(document.passages, match.passage).text, query, scattered);
  return result;
}

/// Inserts `item` after the last element whose rank is at least as high, which keeps ties in their original
/// order.
template <class Item, class Rank>
void insert_ranked(std::vector<Item>& items, Item item, const Rank& rank) {
  const auto lower =
      std::find_if(items.begin(), items.end(), [&](const Item& other) { return rank(other) < rank(item); });
  items.insert(lower, std::move(item));
}

/// One entry for each document, which is empty if the document is not a result.
using DocumentResults = std::vector<std::optional<SearchResult>>;

/// Groups the results. The first group is the one with the best score, compared in units of `score_unit`.
std::vector<SearchResultGroup> group_results(const std::vector<SearchDocument>& documents,
                                             DocumentResults results, int score_unit) {
  std::vector<std::vector<SearchResult>> by_group(static_cast<size_t>(ResultGroup::features) + 1);
  for (size_t i = 0; i < documents.size(); ++i) {
    if (results[i])
      insert_ranked(by_group[static_cast<size_t>(documents[i].group)], std::move(*results[i]),
                    [](const SearchResult& ranked) { return ranked.score; });
  }
  std::vector<SearchResultGroup> groups;
  for (size_t i = 0; i < by_group.size(); ++i) {
    if (!by_group[i].empty()) groups.push_back({static_cast<ResultGroup>(i), std::move(by_group[i])});
  }
  const auto best = std::max_element(
      groups.begin(), groups.end(), [&](const SearchResultGroup& a, const SearchResultGroup& b) {
        return a.results.front().score / score_unit < b.results.front().score / score_unit;
      });
  if (best != groups.end()) std::rotate(groups.begin(), best, best + 1);
  return groups;
}

HighlightedText highlight_terms(std::string text, const std::vector<SearchTerm>& question) {
  std::vector<TextRange> matches;
  for (const SearchTerm& term : search_terms(text)) {
    const auto is_same = [&](const SearchTerm& asked) { return asked.stem == term.stem; };
    if (!term.generic && std::any_of(question.begin(), question.end(), is_same))
      matches.push_back(term.source);
  }
  return {std::move(text), std::move(matches)};
}

SearchResult answer_result(const SearchDocument& document, const QuestionRanker::Match& match,
                           const std::vector<SearchTerm>& question) {
  SearchResult result =
      result_for(document, match.opens_step ? document.passages[match.passage].step_number : 0, match.score);
  result.title = highlight_terms(document.title, question);
  result.snippet = highlight_terms(quoted_passage(document.passages, match.passage).text, question);
  return result;
}

/// Returns the documents that answer `text` nearly as well as the best one.
DocumentResults answer_question(const std::vector<SearchDocument>& documents, const QuestionRanker& ranker,
                                std::string_view text) {
  constexpr int kMinPercentOfBest = 65;
  const std::vector<SearchTerm> question = ranker.interpret(text);
  const std::vector<QuestionRanker::Match> matches = ranker.rank(question, intent_of(text));
  int best = 1;
  for (const QuestionRanker::Match& match : matches) best = std::max(best, match.score);
  DocumentResults results(documents.size());
  for (size_t i = 0; i < documents.size(); ++i)
    if (100 * matches[i].score >= kMinPercentOfBest * best)
      results[i] = answer_result(documents[i], matches[i], question);
  return results;
}

/// Returns the lessons whose title is part of the query, or that are nearest to the topic `uncovered`.
DocumentResults nearest_lessons(const std::vector<SearchDocument>& documents, const Query& query,
                                std::string_view uncovered) {
  DocumentResults results(documents.size());
  for (size_t i = 0; i < documents.size(); ++i) {
    const SearchDocument& document = documents[i];
    if (document.group != ResultGroup::lessons) continue;
    bool is_near = false;
    for (const std::string_view topic : split_list(document.nearest_to, ',')) is_near |= topic == uncovered;
    if (!is_near && query.whole.find(document.names.front(), false).empty()) continue;
    SearchResult result = result_for(document, 0, kScattered);
    result.title.text = document.title;
    result.snippet.text =
        !is_near ? "This lesson matches part of your question."
                 : concat("The course does not cover ", uncovered, ", but this lesson is related.");
    results[i] = std::move(result);
  }
  return results;
}

std::vector<SearchDocument> all_search_documents(const std::vector<BuiltinScenario>& scenarios,
                                                 std::vector<SearchDocument> controls) {
  std::vector<SearchDocument> documents = reference_documents();
  for (const BuiltinScenario& entry : scenarios)
    documents.push_back(scenario_document(entry, {entry.toml, entry.size}));
  for (SearchDocument& control : controls) documents.push_back(std::move(control));
  return documents;
}

}  // namespace

SearchIndex::SearchIndex(const std::vector<BuiltinScenario>& scenarios, std::vector<SearchDocument> controls)
    : documents_(all_search_documents(scenarios, std::move(controls))), ranker_(documents_) {}

std::vector<SearchResultGroup> SearchIndex::search(std::string_view query) const {
  query = query.substr(0, kMaxQueryBytes);
  const Query parsed = parse_query(query, documents_);
  if (parsed.whole.empty()) return {};
  DocumentResults literal;
  int best = 0;
  for (const SearchDocument& document : documents_) {
    literal.push_back(match_document(document, parsed));
    if (literal.back()) best = std::max(best, literal.back()->score);
  }
  if (const std::string_view topic = uncovered_topic(query); best < kExactAlias && !topic.empty())
    return group_results(documents_, nearest_lessons(documents_, parsed, topic), 1);
  const bool is_one_word = parsed.is_identifier || parsed.whole.word_ranges().size() == 1;
  const bool is_lookup = best >= kExactAlias || (best > 0 && is_one_word);
  if (is_lookup) return group_results(documents_, std::move(literal), kScoresPerTier);

  // A document that has the very phrase is always a result. Its literal score is below that of any answer.
  DocumentResults answers = answer_question(documents_, ranker_, query);
  for (size_t i = 0; i < answers.size(); ++i)
    if (!answers[i] && literal[i] && literal[i]->score >= kInPassage) answers[i] = std::move(literal[i]);
  const bool is_answered =
      std::any_of(answers.begin(), answers.end(), [](const auto& answer) { return answer.has_value(); });
  return group_results(documents_, is_answered ? std::move(answers) : nearest_lessons(documents_, parsed, {}),
                       1);
}

std::vector<std::string> SearchIndex::nearest_terms(std::string_view query) const {
  constexpr size_t kMaxTerms = 3, kMaxTypos = 3;
  if (!uncovered_topic(query.substr(0, kMaxQueryBytes)).empty()) return {};
  const NormalizedText typed(query.substr(0, kMaxQueryBytes));
  using Candidate = std::pair<int, const SearchDocument*>;  // The negated distance, so that higher is better.
  std::vector<Candidate> candidates;
  for (const SearchDocument& document : documents_) {
    if (document.group != ResultGroup::glossary && document.group != ResultGroup::messages) continue;
    size_t distance = SIZE_MAX;
    for (const NormalizedText& name : document.names)
      distance = std::min(distance, edit_distance(typed.letters(), name.letters()));
    // A term that is more than a few typos away is unrelated.
    if (distance > kMaxTypos || 3 * distance > typed.letters().size()) continue;
    insert_ranked(candidates, Candidate{-static_cast<int>(distance), &document},
                  [](const Candidate& ranked) { return ranked.first; });
  }
  std::vector<std::string> terms;
  for (const Candidate& candidate : candidates) {
    const std::string& title = candidate.second->title;
    if (terms.size() < kMaxTerms && std::find(terms.begin(), terms.end(), title) == terms.end())
      terms.push_back(title);
  }
  return terms;
}

}  // namespace paxoscope::reference
