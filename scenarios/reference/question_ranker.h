// Ranks documents by how well they answer a question in plain English. All arithmetic is in integers, so
// every platform gives the same order.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/reference/search_documents.h"
#include "scenarios/reference/search_terms.h"

namespace paxoscope::reference {

class QuestionRanker {
 public:
  struct Match {
    int score = 0;       ///< Higher is better. 0 if the document has too little of the question.
    size_t passage = 0;  ///< The passage to show as the answer.
  };

  explicit QuestionRanker(const std::vector<SearchDocument>& documents);

  /// Returns the distinct terms of `question`. If it has several words, misspelled ones are corrected, and an
  /// unfinished last word is completed.
  [[nodiscard]] std::vector<SearchTerm> interpret(std::string_view question) const;
  /// Returns one match for each document, in the constructor's order. With `wants_definition`, a glossary
  /// entry for the question's subject comes first.
  [[nodiscard]] std::vector<Match> rank(const std::vector<SearchTerm>& question, bool wants_definition) const;

 private:
  /// Distinct positions in `statistics_`.
  using TermSet = std::vector<size_t>;

  struct TermStatistics {
    size_t documents = 0;  ///< How many documents contain the term.
    bool generic = false;
    bool in_heading = false;
    bool names_protocol = false;
    int weight = 0;
  };
  struct IndexedDocument {
    ResultGroup group = ResultGroup::glossary;
    int usefulness = 0;             ///< The percentage by which its score is scaled.
    TermSet subject;                ///< The title and the protocol, which every heading implies.
    std::vector<TermSet> headings;  ///< The names, and the questions that the document answers.
    std::vector<TermSet> passages;
    std::vector<bool> is_step;  ///< By passage.
  };

  TermSet add_terms(std::string_view text, bool is_heading, TermSet& of_document);
  [[nodiscard]] std::string nearest_stem(const std::string& stem, bool may_be_unfinished) const;
  /// Returns the total weight of the terms that are in both sets.
  [[nodiscard]] int shared_weight(const TermSet& a, const TermSet& b) const;
  /// `total_weight` includes the question's words that no document has.
  [[nodiscard]] int score(const IndexedDocument& document, const TermSet& question, int total_weight) const;
  [[nodiscard]] bool defines(const IndexedDocument& document, const TermSet& question) const;
  [[nodiscard]] size_t answering_passage(const IndexedDocument& document, const TermSet& question) const;

  std::map<std::string, size_t> term_ids_;
  /// The stems to which a typo may be corrected, each with the term that it stands for.
  std::vector<std::pair<std::string, std::string>> spellings_ = everyday_stems();
  std::vector<TermStatistics> statistics_;
  std::vector<IndexedDocument> documents_;
};

}  // namespace paxoscope::reference
