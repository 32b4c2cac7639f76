#include "scenarios/reference/question_ranker.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "base/text.h"
#include "base/words.h"

namespace paxoscope::reference {
namespace {

// A term's weight grows with the logarithm of its rarity, up to a limit.
constexpr int kGenericWeight = 4, kBaseWeight = 8, kMaxWeight = 20;
/// A word that no heading has is usually incidental, however rare it is.
constexpr int kMaxTextOnlyWeight = 14;

// The percentage of a term's weight that a document earns, by where it has the term.
constexpr int kCreditInHeading = 100, kCreditInSubject = 90, kCreditInOtherHeading = 60,
              kCreditInOnePassage = 65, kCreditInText = 35;
/// Each passage that has the term adds to its credit, so that a lesson about it beats a passing mention.
constexpr int kCreditPerMention = 3, kMaxMentions = 5;
/// The bonus, in percent, for a heading that says nothing but what the question asks.
constexpr int kFocusBonus = 35;
/// A document that earns a lower percentage of the question's weight is not a result.
constexpr int kMinCredit = 56;
/// A long question has incidental words, so only a third of its weight above this counts towards that
/// minimum.
constexpr int kShortQuestionWeight = 50;
constexpr int kLessonsPerPercent = 5, kMaxLateness = 9;

bool has_term(const std::vector<size_t>& terms, size_t term) {
  return std::find(terms.begin(), terms.end(), term) != terms.end();
}

int count_with_term(const std::vector<std::vector<size_t>>& sets, size_t term) {
  return static_cast<int>(
      std::count_if(sets.begin(), sets.end(), [&](const auto& set) { return has_term(set, term); }));
}

/// Returns how useful a group's documents are to somebody who asks a question, in percent.
int usefulness_of(ResultGroup group) {
  switch (group) {
    case ResultGroup::lessons:
    case ResultGroup::practice:
    case ResultGroup::features:
      return 100;
    case ResultGroup::glossary:
      return 90;
    case ResultGroup::experiments:
      return 80;
    case ResultGroup::rules:
    case ResultGroup::messages:
    case ResultGroup::sheets:
      break;
  }
  return 75;
}

/// Returns whether `typed` is `word` with two neighbouring letters swapped.
bool is_transposition(std::string typed, const std::string& word) {
  const auto first = std::mismatch(typed.begin(), typed.end(), word.begin(), word.end()).first;
  if (typed.end() - first < 2) return false;
  std::iter_swap(first, first + 1);
  return typed == word;
}

}  // namespace

QuestionRanker::QuestionRanker(const std::vector<SearchDocument>& documents) {
  int lessons = 0;
  for (const SearchDocument& document : documents) {
    IndexedDocument& indexed = documents_.emplace_back();
    TermSet all;
    indexed.group = document.group;
    indexed.usefulness = usefulness_of(document.group);
    // Of two lessons that fit equally well, the earlier one assumes less.
    if (document.group == ResultGroup::lessons)
      indexed.usefulness -= std::min(lessons++ / kLessonsPerPercent, kMaxLateness);
    for (const size_t term : add_terms(document.context, true, all)) statistics_[term].names_protocol = true;
    indexed.subject = add_terms(concat(document.title, ". ", document.context), true, all);
    indexed.headings.push_back(add_terms(document.title, true, all));
    for (const std::string& heading : document.headings)
      indexed.headings.push_back(add_terms(heading, true, all));
    for (const Passage& passage : document.passages) {
      indexed.passages.push_back(add_terms(passage.text, false, all));
      indexed.is_step.push_back(passage.step_number != 0);
    }
    for (const size_t term : all) ++statistics_[term].documents;
  }
  std::erase_if(spellings_, [&](const auto& spelling) { return !term_ids_.contains(spelling.second); });
  for (const auto& [stem, id] : term_ids_)
    if (statistics_[id].in_heading) spellings_.emplace_back(stem, stem);
  for (TermStatistics& term : statistics_) {
    const size_t rarity = documents.size() / term.documents;
    const int weight = kBaseWeight + static_cast<int>(std::bit_width(rarity * rarity));
    term.weight =
        term.generic ? kGenericWeight : std::min(weight, term.in_heading ? kMaxWeight : kMaxTextOnlyWeight);
  }
}

QuestionRanker::TermSet QuestionRanker::add_terms(std::string_view text, bool is_heading,
                                                  TermSet& of_document) {
  TermSet terms;
  for (const SearchTerm& term : search_terms(text)) {
    const size_t id = term_ids_.try_emplace(term.stem, statistics_.size()).first->second;
    if (id == statistics_.size()) statistics_.push_back({.generic = term.generic});
    statistics_[id].in_heading |= is_heading;
    if (!has_term(terms, id)) terms.push_back(id);
    if (!has_term(of_document, id)) of_document.push_back(id);
  }
  return terms;
}

std::string QuestionRanker::nearest_stem(const std::string& stem, bool may_be_unfinished) const {
  // Changing a letter of a short word usually gives another real word, so one of five letters may only lack a
  // letter.
  constexpr size_t kMinLength = 4, kLengthForOneTypo = 5, kLengthForTwoTypos = 9;
  if (stem.size() < kMinLength) return stem;
  std::string nearest = stem;
  size_t most_documents = 0;
  for (const auto& [known, meaning] : spellings_) {
    const TermStatistics& term = statistics_[term_ids_.find(meaning)->second];
    if (known.front() != stem.front() || term.documents <= most_documents) continue;
    const bool allows_one =
        known.size() > kLengthForOneTypo || (known.size() == kLengthForOneTypo && stem.size() < known.size());
    const size_t typos = stem.size() >= kLengthForTwoTypos ? 2 : allows_one ? 1 : 0;
    if ((may_be_unfinished && known.starts_with(stem)) || is_transposition(stem, known) ||
        edit_distance(stem, known) <= typos) {
      nearest = meaning;
      most_documents = term.documents;
    }
  }
  return nearest;
}

std::vector<SearchTerm> QuestionRanker::interpret(std::string_view question) const {
  const bool is_one_word = NormalizedText(question).word_ranges().size() == 1;
  std::vector<SearchTerm> terms;
  for (SearchTerm& term : search_terms(question)) {
    if (!is_one_word && !term.generic && !term_ids_.contains(term.stem))
      term.stem = nearest_stem(term.stem, term.source.end == question.size());
    if (std::none_of(terms.begin(), terms.end(),
                     [&](const SearchTerm& other) { return other.stem == term.stem; }))
      terms.push_back(std::move(term));
  }
  return terms;
}

int QuestionRanker::shared_weight(const TermSet& a, const TermSet& b) const {
  int weight = 0;
  for (const size_t term : a) weight += has_term(b, term) ? statistics_[term].weight : 0;
  return weight;
}

/// The document is judged by its best heading or passage. Terms that it has only elsewhere earn less.
int QuestionRanker::score(const IndexedDocument& document, const TermSet& question, int total_weight) const {
  std::vector<int> credit_elsewhere;
  int for_mentions = 0;
  bool on_topic = false;
  for (const size_t term : question) {
    const int mentions = std::min(count_with_term(document.passages, term), kMaxMentions);
    int credit = mentions > 0 ? kCreditInText : 0;
    if (count_with_term(document.headings, term) > 0) credit = kCreditInOtherHeading;
    if (has_term(document.subject, term)) credit = kCreditInSubject;
    credit_elsewhere.push_back(credit);
    for_mentions += statistics_[term].weight * mentions * kCreditPerMention;
    on_topic |= credit > 0 && !statistics_[term].generic;
  }
  const bool all_generic =
      std::all_of(question.begin(), question.end(), [&](size_t term) { return statistics_[term].generic; });
  if (!on_topic && !all_generic) return 0;

  const int required = kMinCredit * std::min(total_weight, (total_weight + 2 * kShortQuestionWeight) / 3);
  const auto earned_by = [&](const TermSet& terms, int credit) {
    int earned = for_mentions;
    for (size_t i = 0; i < question.size(); ++i)
      earned += statistics_[question[i]].weight *
                std::max(credit_elsewhere[i], has_term(terms, question[i]) ? credit : 0);
    return earned < required ? 0 : earned;
  };
  int best = 0;
  for (const TermSet& heading : document.headings) {
    const int focus =
        kFocusBonus * shared_weight(heading, question) / std::max(1, shared_weight(heading, heading));
    // Generic words alone, as in "where do I start", must match a whole heading.
    if (on_topic || focus == kFocusBonus)
      best = std::max(best, earned_by(heading, kCreditInHeading) * (100 + focus) / 100);
  }
  if (on_topic)
    for (const TermSet& passage : document.passages)
      best = std::max(best, earned_by(passage, kCreditInOnePassage));
  return best * document.usefulness / total_weight;
}

/// "What is a term in Raft?" asks for the entry "Term", so the name of a protocol may be left over.
bool QuestionRanker::defines(const IndexedDocument& document, const TermSet& question) const {
  if (document.group != ResultGroup::glossary) return false;
  const TermSet& name = document.headings.front();
  const auto is_asked = [&](size_t term) { return has_term(question, term); };
  const auto is_explained = [&](size_t term) {
    return has_term(name, term) || statistics_[term].generic || statistics_[term].names_protocol;
  };
  return std::all_of(name.begin(), name.end(), is_asked) &&
         std::all_of(question.begin(), question.end(), is_explained);
}

/// A lesson opens in the middle only if that step has more of the question than any of its headings.
size_t QuestionRanker::answering_passage(const IndexedDocument& document, const TermSet& question) const {
  if (document.group != ResultGroup::lessons && document.group != ResultGroup::experiments) return 0;
  TermSet topic = question;
  std::erase_if(topic, [&](size_t term) { return statistics_[term].generic; });
  int in_heading = 0, most = 0;
  for (const TermSet& heading : document.headings)
    in_heading = std::max(in_heading, shared_weight(topic, heading));
  size_t best = 0;
  for (size_t i = 0; i < document.passages.size(); ++i) {
    const int weight = shared_weight(topic, document.passages[i]);
    if (weight <= most || (document.is_step[i] && weight <= in_heading)) continue;
    most = weight;
    best = i;
  }
  return best;
}

std::vector<QuestionRanker::Match> QuestionRanker::rank(const std::vector<SearchTerm>& question,
                                                        bool wants_definition) const {
  TermSet known;
  int total_weight = 0, familiar = 0, unknown = 0;
  for (const SearchTerm& term : question) {
    if (const auto found = term_ids_.find(term.stem); found != term_ids_.end()) {
      known.push_back(found->second);
      familiar += term.generic ? 0 : 1;
      total_weight += statistics_[found->second].weight;
    } else if (!term.generic) {
      ++unknown;
      total_weight += kMaxWeight;  // An unknown word suggests that the question is about something else.
    }
  }
  std::vector<Match> matches(documents_.size());
  if (known.empty() || (unknown > 0 && unknown >= familiar)) return matches;
  for (size_t i = 0; i < documents_.size(); ++i) {
    int points = score(documents_[i], known, total_weight);
    if (wants_definition && defines(documents_[i], known)) points += points / 2;
    if (points > 0) matches[i] = {points, answering_passage(documents_[i], known)};
  }
  return matches;
}

}  // namespace paxoscope::reference
