// What a test says about the run in a recording: its verdict, the events that prove it, and what the program
// printed. Every string is one line of valid UTF-8.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "trace/text_pool.h"
#include "view/observation.h"

namespace paxoscope {

/// One of the events that prove a failure.
struct StoryEvent {
  uint64_t event = 0;
  ServerId server = 0;
  std::string title = {}, detail = {};
  uint64_t message = 0;  ///< The MessageView::id of the message that it is about, or 0.
};

/// A remark on one field of the offending message.
struct MessageRemark {
  std::string field = {}, text = {};
  bool offending = false;
};

struct TestedRun {
  enum class Outcome : uint8_t {
    passed,
    violated,  ///< The program broke a rule.
    failed,    ///< It crashed, hung, stalled or exceeded a limit.
  };
  Outcome outcome = Outcome::passed;
  uint64_t event = 0;  ///< The event at which the test gave its verdict.
  std::string program = {}, seed = {}, replay_command = {}, provenance = {};
  std::string verdict = {}, check_name = {}, rule = {}, advice = {}, location = {};
  std::string lesson = {}, switch_id = {};  ///< As the trace spells them, so they may not exist.
  std::vector<std::string> stack = {};
  std::vector<StoryEvent> story = {};  ///< Ascending by event.
  ServerId server = 0;                 ///< The server at fault, or 0.
  uint64_t message = 0;                ///< The offending message, or 0.
  std::vector<MessageRemark> remarks = {};
  std::vector<std::array<std::string, 3>> states = {};  ///< As in traces::FailureReport.

  [[nodiscard]] bool passed() const { return outcome == Outcome::passed; }
  /// Returns the part of the story at `number`, or null.
  [[nodiscard]] const StoryEvent* story_at(uint64_t number) const {
    for (auto step = story.rbegin(); step != story.rend(); ++step)
      if (step->event == number) return &*step;
    return nullptr;
  }
  /// Returns whether the story or the verdict is about this message.
  [[nodiscard]] bool mentions(uint64_t message_id) const {
    for (const StoryEvent& step : story)
      if (step.message == message_id) return true;
    return message == message_id;
  }
};

/// A line that a server printed. Recording::print_text() returns its text.
struct RecordedPrint {
  uint64_t event = 0;
  ServerId server = 0;
  traces::TextId text = 0;
};

/// What a recorded message contains, as far as its trace says.
struct MessageContents {
  std::string method = {};
  uint64_t reply_to = 0;
  std::vector<Field> fields = {};
  LogIndex first = 0;   ///< The index of the first of `entries`; 0 if the message has no place in the log.
  Epoch previous = {};  ///< The term that it expects at the index before `first`.
  std::vector<LogCell> entries = {};
};

}  // namespace paxoscope
