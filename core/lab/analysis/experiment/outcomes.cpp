#include "analysis/experiment/outcomes.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"
#include "base/text.h"
#include "engine/run/place_text.h"
#include "view/describe_text.h"

namespace paxoscope {
namespace {

bool is_kept_undecided(const StoryOutcome& outcome) {
  return outcome.topic == StoryOutcome::Topic::entry && outcome.answer == StoryOutcome::Answer::open &&
         outcome.value != 0;
}

/// The parts of "Does A's future resolve?" and "A's future resolves".
struct QuestionWords {
  std::string subject;
  bool is_named;          ///< The subject begins with a name or a command, which keeps its case.
  const char* verb;       ///< In the infinitive. It is null for "to be".
  std::string rest = {};  ///< It begins with a space.
};

QuestionWords question_words(const StoryOutcome& question, const Phrases& phrases) {
  const std::string subject = outcome_subject(question, phrases);
  switch (question.topic) {
    case StoryOutcome::Topic::safety:
      return {"safety", false, nullptr, " violated"};
    case StoryOutcome::Topic::entry:
      return {subject, true, "survive"};
    case StoryOutcome::Topic::request:
      return {subject, true, nullptr, " answered"};
    case StoryOutcome::Topic::future:
      return {subject, true, "resolve"};
    case StoryOutcome::Topic::change:
      return {"t" + subject.substr(1), false, "take", " effect"};
    case StoryOutcome::Topic::leader:
      return {phrases.name(static_cast<ServerId>(question.value)), true, "lead", " in the end"};
    case StoryOutcome::Topic::outage:
      break;
  }
  return {"the cluster", false, "recover"};
}

}  // namespace

const StoryOutcome* find_outcome(const Outcomes& outcomes, const StoryOutcome& wanted) {
  const auto found = std::find_if(outcomes.begin(), outcomes.end(),
                                  [&](const StoryOutcome& one) { return one.is_about_same(wanted); });
  return found != outcomes.end() ? &*found : nullptr;
}

std::string outcome_subject(const StoryOutcome& outcome, const Phrases& phrases) {
  const std::string again = outcome.ordinal == 0 ? "" : concat(" (number ", outcome.ordinal + 1, ")");
  switch (outcome.topic) {
    case StoryOutcome::Topic::safety:
      return "Safety";
    case StoryOutcome::Topic::entry:
    case StoryOutcome::Topic::request:
      return outcome.command + again;
    case StoryOutcome::Topic::future:
      return concat(phrases.list(outcome.servers), "'s future for ", outcome.command, again);
    case StoryOutcome::Topic::change:
      return concat("The change to ", phrases.list(outcome.servers), again);
    case StoryOutcome::Topic::leader:
      return concat("The ", phrases.words.leader, " at rest");
    case StoryOutcome::Topic::outage:
      return concat("The time without a working ", phrases.words.leader);
  }
  return {};
}

std::string outcome_text(const StoryOutcome& outcome, const Phrases& phrases) {
  // By topic, and then by answer.
  constexpr const char* kWords[][4] = {{"", "violated", "", ""},
                                       {"", "lost", "undecided", ""},
                                       {"resolved", "cancelled", "pending", "lost in a crash"},
                                       {"answered", "given up", "unanswered", ""},
                                       {"in effect", "abandoned", "unfinished", ""},
                                       {"", "nobody", "always changing", ""},
                                       {"", "", "endless", ""}};
  if (is_kept_undecided(outcome)) return concat("undecided, but kept at index ", outcome.value);
  if (outcome.answer == StoryOutcome::Answer::yes) {
    if (outcome.topic == StoryOutcome::Topic::entry)
      return concat(phrases.words.final, " at index ", outcome.value);
    if (outcome.topic == StoryOutcome::Topic::leader)
      return phrases.name(static_cast<ServerId>(outcome.value));
    if (outcome.topic == StoryOutcome::Topic::outage) return delay_text(outcome.value);
  }
  return kWords[static_cast<size_t>(outcome.topic)][static_cast<size_t>(outcome.answer)];
}

std::vector<std::string> describe_changes(const Outcomes& before, const Outcomes& now,
                                          const Phrases& phrases) {
  std::vector<std::string> sentences;
  for (const StoryOutcome& outcome : now)
    if (const StoryOutcome* earlier = find_outcome(before, outcome);
        earlier != nullptr ? *earlier != outcome : outcome.topic == StoryOutcome::Topic::safety)
      sentences.push_back(
          concat(outcome_subject(outcome, phrases), " is ", outcome_text(outcome, phrases), " now."));
  return sentences;
}

Outcomes questions_among(const Outcomes& outcomes) {
  using Topic = StoryOutcome::Topic;
  // After a violation, even a decided entry may be lost.
  if (const StoryOutcome* violation = find_outcome(outcomes, {.topic = Topic::safety})) return {*violation};
  Outcomes questions = outcomes;
  std::erase_if(questions, [](const StoryOutcome& one) {
    const bool is_yes = one.answer == StoryOutcome::Answer::yes;
    return (one.topic == Topic::leader && !is_yes) ||
           (one.topic == Topic::outage && is_yes && one.value == 0);
  });
  sort_items(questions,
             [](const StoryOutcome& one, const StoryOutcome& other) { return one.topic < other.topic; });
  return questions;
}

size_t first_question(const Outcomes& questions) {
  size_t position = 0;
  for (size_t i = 1; i < questions.size() && questions[i].topic == questions[0].topic; ++i)
    if (is_affirmed(questions[position]) || !is_affirmed(questions[i])) position = i;
  return position;
}

bool affirms(const Outcomes& outcomes, const StoryOutcome& question) {
  const StoryOutcome* found = find_outcome(outcomes, question);
  if (found == nullptr || question.topic == StoryOutcome::Topic::safety) return found != nullptr;
  if (is_kept_undecided(*found)) return true;
  return found->answer == StoryOutcome::Answer::yes &&
         (question.topic != StoryOutcome::Topic::leader || found->value == question.value);
}

std::string question_text(const StoryOutcome& question, const Phrases& phrases) {
  const QuestionWords words = question_words(question, phrases);
  return words.verb == nullptr ? concat("Is ", words.subject, words.rest, "?")
                               : concat("Does ", words.subject, " ", words.verb, words.rest, "?");
}

std::string answer_text(const StoryOutcome& question, bool is_yes, const Phrases& phrases) {
  const QuestionWords words = question_words(question, phrases);
  if (words.verb == nullptr) return concat(words.subject, is_yes ? " is" : " is not", words.rest);
  return concat(words.subject, is_yes ? " " : " does not ", words.verb, is_yes ? "s" : "", words.rest);
}

std::string answer_sentence(const StoryOutcome& question, bool is_yes, const Phrases& phrases) {
  std::string words = answer_text(question, is_yes, phrases);
  return question_words(question, phrases).is_named ? words : capital(std::move(words));
}

}  // namespace paxoscope
