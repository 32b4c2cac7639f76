// Ranked search over the lessons, the experiments and the reference. It has no dependency on the UI.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/question_ranker.h"
#include "reference/search_documents.h"

namespace paxoscope::reference {

/// A text and the parts of it that match the query.
struct HighlightedText {
  std::string text;
  std::vector<TextRange> matches = {};
};

struct SearchResult {
  HighlightedText title;
  HighlightedText snippet;  ///< The definition, or the sentences that answer the query best.
  std::string context;      ///< The protocol that it is about, and the step: "Raft, step 3". May be empty.
  std::string code;         ///< A rule's code. Empty for other results.
  SearchTarget target;
  int score = 0;  ///< Higher is better.
};

struct SearchResultGroup {
  ResultGroup group = ResultGroup::glossary;
  std::vector<SearchResult> results;  ///< Best first. Never empty.
};

class SearchIndex {
 public:
  /// Longer queries are cut to this many bytes.
  static constexpr size_t kMaxQueryBytes = 200;

  /// Indexes the reference and `scenarios`. A scenario whose `toml` is empty is indexed without its captions.
  /// `controls` describes the parts of the user interface that only the caller knows.
  explicit SearchIndex(const std::vector<BuiltinScenario>& scenarios,
                       std::vector<SearchDocument> controls = {});

  /// Returns the results for `query`. Groups keep their default order, except that the one with the best
  /// match comes first. A name or a single word is looked up: an exact name beats part of a title, which
  /// beats a match in the text. Anything else is ranked as a question. An uncovered_topic(), or a question
  /// without an answer, gets only the nearest lessons, if there are any.
  [[nodiscard]] std::vector<SearchResultGroup> search(std::string_view query) const;

  /// Returns up to three terms whose spelling is closest to `query`, the closest first.
  [[nodiscard]] std::vector<std::string> nearest_terms(std::string_view query) const;

 private:
  std::vector<SearchDocument> documents_;
  QuestionRanker ranker_;
};

}  // namespace paxoscope::reference
