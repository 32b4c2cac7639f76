// How an experiment has ended, as typed values that two runs can be compared by.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/story/phrases.h"
#include "analysis/story/story.h"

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
  int64_t value =
      0;  ///< A decided entry's index, the leader, or all outages in microseconds, rounded to milliseconds.

  bool operator==(const StoryOutcome&) const = default;
  [[nodiscard]] bool is_about_same(const StoryOutcome& other) const {
    return topic == other.topic && command == other.command && servers == other.servers &&
           ordinal == other.ordinal;
  }
};

using Outcomes = std::vector<StoryOutcome>;

/// Returns what became of each proposal and change of members since the stage was set, who leads at rest, and
/// for how long no leader could decide. Safety is listed only if it is violated. The story must be a
/// simulation's, and complete.
Outcomes outcomes_of(const Story& story);
/// Returns the outcome that is about the same as `wanted`, or null.
const StoryOutcome* find_outcome(const Outcomes& outcomes, const StoryOutcome& wanted);

/// These two complete each other: "A's future for z=3" is "cancelled".
std::string outcome_subject(const StoryOutcome& outcome, const Phrases& phrases);
std::string outcome_text(const StoryOutcome& outcome, const Phrases& phrases);
/// Returns a sentence for each outcome that `before` has too, but with another answer or value.
std::vector<std::string> describe_changes(const Outcomes& before, const Outcomes& now,
                                          const Phrases& phrases);

}  // namespace paxoscope
