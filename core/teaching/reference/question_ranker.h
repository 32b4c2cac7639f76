// Ranks documents by how well they answer a question in plain English. All arithmetic is in integers, so
// every platform gives the same order.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/search_documents.h"
#include "reference/search_terms.h"

namespace paxoscope::reference {

class QuestionRanker {
 public:
  struct Match {
    int score = 0;            ///< Higher is better. 0 if the document has too little of the question.
    size_t passage = 0;       ///< The passage to show as the answer.
    bool opens_step = false;  ///< The passage has more of the question than any of the document's headings.
  };

  explicit QuestionRanker(const std::vector<SearchDocument>& documents);

  /// Returns the distinct terms of `question`. If it has several words, misspelled ones are corrected, and an
  /// unfinished last word is completed.
  [[nodiscard]] std::vector<SearchTerm> interpret(std::string_view question) const;
  /// Returns one match for each document, in the constructor's order. A question for a definition favours the
  /// entry for its subject, and one for instructions favours the app's features. One that names several
  /// protocols favours the documents that discuss all of them.
  [[nodiscard]] std::vector<Match> rank(const std::vector<SearchTerm>& question, QuestionIntent intent) const;

 private:
  /// Distinct positions in `statistics_`, in the order of the text.
  using TermSet = std::vector<size_t>;

  struct TermStatistics {
    size_t documents = 0;  ///< How many documents contain the term.
    bool generic = false;
    bool in_heading = false;
    bool in_headword = false;  ///< It is part of a glossary entry's name.
    bool names_protocol = false;
    size_t protocol = 0;  ///< If it names a protocol: the first term of that name, which may have several.
    int weight = 0;
  };
  struct IndexedPassage {
    TermSet terms;
    int quality = 0;  ///< How well it serves as an answer, in percent.
    bool is_label = false;
    bool is_step = false;
  };
  struct IndexedDocument {
    ResultGroup group = ResultGroup::glossary;
    int usefulness = 0;  ///< The percentage by which its score is scaled.
    bool has_protocol = false;
    TermSet subject;                      ///< The title and the protocol, which every heading implies.
    std::vector<TermSet> headings;        ///< The names, and the questions that the document answers.
    std::vector<QuestionIntent> intents;  ///< By heading: what it asks for.
    std::vector<size_t> answers;          ///< By heading: the passage that answers it, or 0.
    std::vector<IndexedPassage> passages;
  };

  TermSet add_terms(std::string_view text, bool is_heading, TermSet& of_document);
  [[nodiscard]] std::string nearest_stem(const std::string& stem, bool may_be_unfinished) const;
  /// Returns the total weight of the terms that are in both sets.
  [[nodiscard]] int shared_weight(const TermSet& a, const TermSet& b) const;
  /// Returns the bonus, in percent, for a text that says little else, and keeps the question's terms
  /// together.
  [[nodiscard]] int closeness(const TermSet& text, const TermSet& question) const;
  /// `total_weight` includes the question's words that no document has. A document that earns less than
  /// `min_credit` percent of it scores 0.
  [[nodiscard]] int score(const IndexedDocument& document, const TermSet& question, QuestionIntent intent,
                          int total_weight, int min_credit) const;
  /// Returns the percentage of its score that a document keeps in a comparison of `protocols`.
  [[nodiscard]] static int comparison_percent(const IndexedDocument& document, const TermSet& protocols);
  [[nodiscard]] bool defines(const IndexedDocument& document, const TermSet& question) const;
  [[nodiscard]] Match answering_passage(const IndexedDocument& document, const TermSet& question) const;

  std::map<std::string, size_t> term_ids_;
  /// The stems to which a typo may be corrected, each with the term that it stands for.
  std::vector<std::pair<std::string, std::string>> spellings_ = everyday_stems();
  std::vector<TermStatistics> statistics_;
  std::vector<IndexedDocument> documents_;
};

}  // namespace paxoscope::reference
