// What is wrong with a run, in the form that the report and the lab both show.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

enum class FailureKind : uint8_t { violation, crash, hang, deadlock, stall, limit, output };
inline constexpr std::string_view kFailureKindNames[] = {"violation", "crash", "hang",  "deadlock",
                                                         "stall",     "limit", "output"};

/// One of the events that prove a failure.
struct StoryStep {
  EventIndex event = 0;
  std::string title = {};   ///< At most about 44 characters: "S1 acknowledges entries 7–9".
  std::string detail = {};  ///< One short sentence: "They came in a newer AppendEntries."
};

/// A remark on one top-level field of the offending message.
struct FieldRemark {
  std::string field = {};  ///< In the program's spelling.
  std::string text = {};   ///< "end at index 8"
  bool offending = false;
};

inline constexpr size_t kMaxStorySteps = 6;

struct Failure {
  FailureKind kind = FailureKind::violation;
  std::string check = {};  ///< A check's ID, such as "ack-kept"; otherwise the kind's name, such as "stall".
  std::string check_name = {};  ///< "acknowledged entries stay"
  std::string verdict = {};  ///< What happened, in one sentence that has the servers' names and the numbers.
  std::string rule =
      {};  ///< The rule that this breaks, in one sentence with its place in the paper. May be empty.
  std::string advice = {};            ///< Where such a bug usually is, in a sentence or two. May be empty.
  std::vector<StoryStep> story = {};  ///< Ascending by event. The last step is where the failure shows.
  ServerId server = 0;                ///< The server at fault, or 0.
  MessageId message = 0;              ///< The offending message, or 0.
  std::vector<FieldRemark> remarks = {};
  std::string location = {};  ///< A line of the program, such as "raft.go:412". May be empty.
  std::string stack = {};     ///< As Abort::stack. If the run has not aborted, where the threads wait.
  std::string lesson = {};    ///< The ID of the lesson on the rule. May be empty.
  std::string switch_id =
      {};  ///< The switch with the same bug in our Raft, if the evidence excludes the others.
  Layer layer = Layer::none;
  std::string bug =
      {};  ///< In the key/value lab, the ID of the kind of bug, such as "applied-twice". May be empty.
  std::string bug_name = {};  ///< "a retried write is applied twice"

  /// Returns the sentences that name the bug and the part at fault, or nothing outside the key/value lab.
  [[nodiscard]] std::string diagnosis() const;
};

}  // namespace paxoscope::testing
