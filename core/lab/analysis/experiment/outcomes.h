// How an experiment has ended, as typed values that two runs can be compared by.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/story/phrases.h"

namespace paxoscope {

struct StoryOutcome {
  enum class Topic : uint8_t { safety, entry, future, request, change, leader, outage };
  /// `open` stands for whatever still waits at rest.
  enum class Answer : uint8_t { yes, no, open, unknown };

  Topic topic = Topic::entry;
  // These name what it is about, and are the same in other runs of the experiment.
  std::string command = {};  ///< For an entry, a future or a request.
  ServerSet servers = 0;     ///< For a change: the new members. For a future: its proposer.
  uint32_t ordinal = 0;      ///< Counts the earlier outcomes with the same topic, command and servers.

  Answer answer = Answer::open;
  /// The leader, all outages in microseconds rounded to milliseconds, or an entry's index. An undecided entry
  /// has one if it is kept: the leader has it, or without a leader, a server of every election quorum does.
  int64_t value = 0;

  bool operator==(const StoryOutcome&) const = default;
  [[nodiscard]] bool is_about_same(const StoryOutcome& other) const {
    return topic == other.topic && command == other.command && servers == other.servers &&
           ordinal == other.ordinal;
  }
};

using Outcomes = std::vector<StoryOutcome>;

/// Returns the outcome that is about the same as `wanted`, or null.
const StoryOutcome* find_outcome(const Outcomes& outcomes, const StoryOutcome& wanted);

/// These two complete each other: "A's future for z=3" is "cancelled".
std::string outcome_subject(const StoryOutcome& outcome, const Phrases& phrases);
std::string outcome_text(const StoryOutcome& outcome, const Phrases& phrases);
/// Returns a sentence for each outcome that `before` has too, but with another answer or value.
std::vector<std::string> describe_changes(const Outcomes& before, const Outcomes& now,
                                          const Phrases& phrases);

// An outcome of the user's run is also a question that any other run answers with yes or no.

/// Returns the outcomes that are worth asking about, the most telling first.
Outcomes questions_among(const Outcomes& outcomes);
/// Returns the position of the one to ask first: the latest of the first topic. There must be one.
size_t first_question(const Outcomes& questions);
/// Returns whether a run that has ended with `outcomes` answers `question` with yes.
bool affirms(const Outcomes& outcomes, const StoryOutcome& question);
inline bool is_affirmed(const StoryOutcome& question) {
  return affirms({question}, question);
}
/// Returns "Does z=3 survive?"
std::string question_text(const StoryOutcome& question, const Phrases& phrases);
/// Returns "z=3 survives" or "z=3 does not survive". Only a name or a command begins with a capital.
std::string answer_text(const StoryOutcome& question, bool is_yes, const Phrases& phrases);
/// Returns the same as the start of a sentence.
std::string answer_sentence(const StoryOutcome& question, bool is_yes, const Phrases& phrases);

}  // namespace paxoscope
