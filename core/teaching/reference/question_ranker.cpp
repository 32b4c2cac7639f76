#include "reference/question_ranker.h"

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
constexpr int kCreditInHeading = 100, kCreditInSubject = 90, kCreditInOtherHeading = 45, kCreditInText = 30;
/// The credit for a term in the best passage, by PassageKind. A step's caption gets less than a conclusion.
constexpr int kCreditInPassage[] = {92, 62, 62}, kStepDiscount = 10;
/// Each passage that has the term adds to its credit, so that a lesson about it beats a passing mention.
constexpr int kCreditPerMention = 2, kMaxMentions = 5;
/// The bonuses, in percent, for a text that says nothing but what the question asks, and for one that has all
/// of the question's terms next to each other.
constexpr int kFocusBonus = 35, kOrderBonus = 12;
/// A document that earns a lower percentage of the question's weight is not a result. The lower limit applies
/// if no document reaches the higher one, although the course uses all of the question's words.
constexpr int kMinCredit = 56, kMinCreditOfLastResort = 30;
/// The percentage of its score that a document keeps if the question names only other protocols, and if it
/// lacks the question's rarest technical term.
constexpr int kOtherProtocolPercent = 70, kOffKeyPercent = 80;
/// A long question has incidental words, so only a third of its weight above this counts towards that
/// minimum.
constexpr int kShortQuestionWeight = 50;
/// The bonus, in percent, for a heading that asks for a reason or for instructions, if the question does too.
constexpr int kSameIntentBonus = 20;
/// In a comparison, the percentage of its score that a document keeps for each protocol that only its text
/// names, and for each that it never names.
constexpr int kProtocolInTextPercent = 85, kProtocolMissingPercent = 55;
/// The term for "differ", "versus" and "compare".
constexpr char kComparisonStem[] = "differ";
constexpr int kLessonsPerPercent = 5, kMaxLateness = 9;

bool has_term(const std::vector<size_t>& terms, size_t term) {
  return std::find(terms.begin(), terms.end(), term) != terms.end();
}

/// Returns how useful a group's documents are to somebody who asks a question, in percent.
int usefulness_of(ResultGroup group) {
  switch (group) {
    case ResultGroup::lessons:
    case ResultGroup::practice:
      return 100;
    case ResultGroup::glossary:
      return 93;
    case ResultGroup::features:
    case ResultGroup::rules:
    case ResultGroup::messages:
      return 85;
    case ResultGroup::experiments:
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
    // The comparison is listed among the features, but answers a question as well as a lesson does.
    const bool teaches = document.target.screen == TargetScreen::comparison;
    indexed.usefulness = usefulness_of(teaches ? ResultGroup::lessons : document.group);
    // Of two lessons that fit equally well, the earlier one assumes less.
    if (document.group == ResultGroup::lessons)
      indexed.usefulness -= std::min(lessons++ / kLessonsPerPercent, kMaxLateness);
    const TermSet protocol = add_terms(document.protocol, true, all);
    for (const size_t term : protocol) {
      statistics_[term].names_protocol = true;
      statistics_[term].protocol = protocol.front();
    }
    indexed.has_protocol = !document.protocol.empty();
    indexed.subject = add_terms(concat(document.title, ". ", document.protocol), true, all);
    indexed.headings.push_back(add_terms(document.title, true, all));
    indexed.intents.push_back(intent_of(document.title));
    for (const std::string& heading : document.headings) {
      indexed.headings.push_back(add_terms(heading, true, all));
      indexed.intents.push_back(intent_of(heading));
    }
    indexed.answers = document.answers;
    indexed.answers.insert(indexed.answers.begin(), 0);  // For the title.
    indexed.answers.resize(indexed.headings.size());
    if (document.group == ResultGroup::glossary)
      for (const size_t term : indexed.subject) statistics_[term].in_headword = true;
    for (const Passage& passage : document.passages) {
      const bool is_step = passage.step_number != 0;
      const int quality = kCreditInPassage[static_cast<size_t>(passage.kind)] - (is_step ? kStepDiscount : 0);
      indexed.passages.push_back(
          {add_terms(passage.text, false, all), quality, passage.kind == PassageKind::label, is_step});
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
    // "How do X and Y differ?" is not answered by a sentence that happens to say "different".
    if (!is_heading && term.stem == kComparisonStem) continue;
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

int QuestionRanker::closeness(const TermSet& text, const TermSet& question) const {
  int neighbours = 0;
  for (size_t i = 1; i < question.size(); ++i)
    for (size_t j = 1; j < text.size(); ++j)
      if (std::minmax(text[j - 1], text[j]) == std::minmax(question[i - 1], question[i])) ++neighbours;
  return kFocusBonus * shared_weight(text, question) / std::max(1, shared_weight(text, text)) +
         kOrderBonus * neighbours / std::max(1, static_cast<int>(question.size()) - 1);
}

/// The document is judged by its best heading and its best passage. Terms that it has only elsewhere earn
/// less.
int QuestionRanker::score(const IndexedDocument& document, const TermSet& question, QuestionIntent intent,
                          int total_weight, int min_credit) const {
  std::vector<int> credit_elsewhere;
  int for_mentions = 0, key_weight = 0;
  bool on_topic = false, names_protocol = false, names_own_protocol = false, has_key = true,
       in_headings = false;
  for (const size_t term : question) {
    int mentions = 0;
    for (const IndexedPassage& passage : document.passages)
      if (mentions < kMaxMentions && has_term(passage.terms, term)) ++mentions;
    int credit = mentions > 0 ? kCreditInText : 0;
    for (const TermSet& heading : document.headings)
      if (has_term(heading, term)) credit = kCreditInOtherHeading;
    if (has_term(document.subject, term)) credit = kCreditInSubject;
    in_headings |= credit > kCreditInText && !statistics_[term].generic && !statistics_[term].names_protocol;
    on_topic |= credit > 0 && !statistics_[term].generic;
    // A glossary entry holds for every protocol, so it need not name the one that is asked about.
    if (statistics_[term].names_protocol && document.group == ResultGroup::glossary)
      credit = std::max(credit, kCreditInOtherHeading);
    credit_elsewhere.push_back(credit);
    for_mentions += statistics_[term].weight * mentions * kCreditPerMention;
    if (statistics_[term].in_headword && statistics_[term].weight > key_weight) {
      key_weight = statistics_[term].weight;
      has_key = credit > 0;
    }
    names_protocol |= statistics_[term].names_protocol;
    names_own_protocol |= statistics_[term].names_protocol && credit > kCreditInText;
  }
  const bool all_generic =
      std::all_of(question.begin(), question.end(), [&](size_t term) { return statistics_[term].generic; });
  if (!on_topic && !all_generic) return 0;

  int most_earned = 0;
  const auto points_for = [&](const TermSet& terms, int credit) {
    int earned = for_mentions;
    for (size_t i = 0; i < question.size(); ++i)
      earned += statistics_[question[i]].weight *
                std::max(credit_elsewhere[i], has_term(terms, question[i]) ? credit : 0);
    most_earned = std::max(most_earned, earned);
    return earned * (100 + closeness(terms, question)) / 100;
  };
  int by_heading = 0, by_passage = 0;
  const bool intent_counts = intent == QuestionIntent::reason || intent == QuestionIntent::instructions;
  for (size_t i = 0; i < document.headings.size(); ++i) {
    const TermSet& heading = document.headings[i];
    const int shared = shared_weight(heading, question), whole = shared_weight(heading, heading);
    // Generic words alone, as in "where do I start", must match a whole heading.
    if (heading.empty() || (!on_topic && shared < whole)) continue;
    // The terms omit "why" and "how do I", which tell apart two questions on the same subject.
    const int bonus = intent_counts && document.intents[i] == intent ? kSameIntentBonus * shared / whole : 0;
    by_heading = std::max(by_heading, points_for(heading, kCreditInHeading) * (100 + bonus) / 100);
  }
  for (const IndexedPassage& passage : document.passages)
    if (on_topic) by_passage = std::max(by_passage, points_for(passage.terms, passage.quality));
  if (!in_headings) by_passage = by_passage * kOffKeyPercent / 100;  // It is a passing mention.
  if (most_earned < min_credit * std::min(total_weight, (total_weight + 2 * kShortQuestionWeight) / 3))
    return 0;
  int points = (7 * std::max(by_heading, by_passage) + std::min(by_heading, by_passage)) / 8;
  if (names_protocol && document.has_protocol && !names_own_protocol)
    points = points * kOtherProtocolPercent / 100;
  if (!has_key) points = points * kOffKeyPercent / 100;
  return points * document.usefulness / total_weight;
}

int QuestionRanker::comparison_percent(const IndexedDocument& document, const TermSet& protocols) {
  int percent = 100;
  for (const size_t protocol : protocols) {
    int kept = kProtocolMissingPercent;
    for (const IndexedPassage& passage : document.passages)
      if (has_term(passage.terms, protocol)) kept = kProtocolInTextPercent;
    for (const TermSet& heading : document.headings)
      if (has_term(heading, protocol)) kept = 100;
    if (!has_term(document.subject, protocol)) percent = percent * kept / 100;
  }
  return percent;
}

/// "What is a term in Raft?" asks for the entry "Term", so the name of a protocol may be left over.
bool QuestionRanker::defines(const IndexedDocument& document, const TermSet& question) const {
  if (document.group != ResultGroup::glossary && document.group != ResultGroup::messages) return false;
  return std::any_of(document.headings.begin(), document.headings.end(), [&](const TermSet& name) {
    const auto is_explained = [&](size_t term) {
      return has_term(name, term) || statistics_[term].generic || statistics_[term].names_protocol;
    };
    return !name.empty() && shared_weight(name, question) == shared_weight(name, name) &&
           std::all_of(question.begin(), question.end(), is_explained);
  });
}

/// The excerpt is the best general statement. A lesson opens in the middle only if a step has more of the
/// question than that statement and than any heading.
QuestionRanker::Match QuestionRanker::answering_passage(const IndexedDocument& document,
                                                        const TermSet& question) const {
  TermSet topic = question;
  std::erase_if(topic,
                [&](size_t term) { return statistics_[term].generic || statistics_[term].names_protocol; });
  int covered = 0, most = 0;
  size_t nearest = 0;
  for (size_t i = 0; i < document.headings.size(); ++i) {
    const TermSet& heading = document.headings[i];
    covered = std::max(covered, shared_weight(topic, heading));
    const int points = shared_weight(question, heading) * (100 + closeness(heading, question));
    if (points <= most) continue;
    most = points;
    nearest = i;
  }
  const TermSet& heading = document.headings[nearest];
  Match match;
  most = 0;
  for (size_t i = 0; i < document.passages.size(); ++i) {
    const IndexedPassage& passage = document.passages[i];
    // What the question adds to the document's subject counts most. The heading supplies related words.
    int weight = kBaseWeight + shared_weight(passage.terms, question) + shared_weight(passage.terms, heading);
    for (const size_t term : topic)
      if (has_term(passage.terms, term))
        weight += statistics_[term].weight * (has_term(document.subject, term) ? 1 : 3);
    const int points =
        weight * passage.quality * passage.quality / 100 * (200 + closeness(passage.terms, question));
    if (points <= most || passage.is_label) continue;
    most = points;
    match.passage = i;
  }
  const int in_excerpt = shared_weight(topic, document.passages[match.passage].terms);
  // A common question brings its own answer, if the two questions have most of their terms in common.
  const int in_both = shared_weight(heading, question);
  if (document.answers[nearest] != 0 && 2 * in_both >= shared_weight(heading, heading) &&
      (shared_weight(topic, heading) >= in_excerpt || 3 * in_both >= 2 * shared_weight(question, question)))
    return {0, document.answers[nearest]};
  match.opens_step = in_excerpt > covered;
  covered = std::max(covered, in_excerpt);
  for (size_t i = 0; i < document.passages.size(); ++i) {
    const int weight = shared_weight(topic, document.passages[i].terms);
    if (!document.passages[i].is_step || weight <= covered || weight < shared_weight(topic, topic)) continue;
    covered = weight;
    match = {0, i, true};
  }
  return match;
}

std::vector<QuestionRanker::Match> QuestionRanker::rank(const std::vector<SearchTerm>& question,
                                                        QuestionIntent intent) const {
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
  if (known.empty() || unknown > familiar) return matches;
  TermSet protocols;
  for (const size_t term : known)
    if (statistics_[term].names_protocol && !has_term(protocols, statistics_[term].protocol))
      protocols.push_back(statistics_[term].protocol);
  const bool compares = protocols.size() > 1;
  // A question about nothing but several protocols asks how they differ.
  const auto is_topic = [&](size_t term) {
    return !statistics_[term].generic && !statistics_[term].names_protocol;
  };
  if (const auto differ = term_ids_.find(kComparisonStem);
      compares && differ != term_ids_.end() && std::none_of(known.begin(), known.end(), is_topic)) {
    known.push_back(differ->second);
    total_weight += statistics_[differ->second].weight;
  }
  bool found = false;
  for (const int min_credit : {kMinCredit, kMinCreditOfLastResort}) {
    for (size_t i = 0; i < documents_.size(); ++i) {
      const IndexedDocument& document = documents_[i];
      const bool is_subject = !compares && defines(document, known);
      // With an unknown word, only the entry for all the others is safe to offer: "quorum formula".
      if (unknown > 0 && (unknown == familiar || min_credit < kMinCredit) && !is_subject) continue;
      int points = score(document, known, intent, total_weight, min_credit);
      if (compares) points = points * comparison_percent(document, protocols) / 100;
      if (points == 0) continue;
      if (is_subject && (intent == QuestionIntent::definition || intent == QuestionIntent::explanation)) {
        // A message or a variable may share its name with a term, whose entry explains more.
        const int bonus = points / (intent == QuestionIntent::definition ? 2 : 6);
        points += document.group == ResultGroup::glossary ? bonus : bonus / 2;
      }
      if (intent == QuestionIntent::instructions && document.group == ResultGroup::features)
        points += points / 3;
      matches[i] = answering_passage(document, known);
      matches[i].score = points;
      found = true;
    }
    // A document on one protocol may have more of a comparison's words than the one that answers it.
    if (found && !compares) break;
  }
  return matches;
}

}  // namespace paxoscope::reference
