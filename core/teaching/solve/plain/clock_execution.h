// The processes, events and messages of a typed question about clocks, and its plain notation.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "notation/doubt.h"
#include "notation/vocabulary.h"

namespace paxoscope::solve::clocks {

using notation::equal_ignoring_case;

inline constexpr uint32_t kMaxProcesses = 9;
inline constexpr uint32_t kMaxEvents = 60;     ///< A set of events fits into 64 bits.
inline constexpr uint32_t kMaxQuestions = 12;  ///< Comparisons, and also cuts and orders.
inline constexpr uint32_t kNone = UINT32_MAX;

struct Clock {
  uint32_t lamport = 0;
  std::vector<uint32_t> counters = {};  ///< One for each process.
};

struct Process {
  std::string name;
  uint32_t first = 0;  ///< The position of its first event.
  uint32_t count = 0;
  Clock start = {};  ///< Its clocks before its first event.
  bool has_start_time = false;
  bool has_start_vector = false;
  bool is_listed = false;  ///< One statement lists several of its events.
};

struct Event {
  std::string name = {};
  uint32_t process = 0;
  uint32_t line = 0;
  std::string action = {};  ///< "send m1", if the text gives the event no name of its own.
  uint32_t sender = kNone;  ///< The event whose message it receives.
  uint32_t sender_line = 0;
  std::string message = {};       ///< The name of the message that it receives.
  std::string lost_message = {};  ///< The name of a message that it sends, and that is never received.
  Clock clock = {};
  uint64_t past = 0;  ///< The events that happened before it.
};

struct Execution {
  std::vector<Process> processes;  ///< In the order of a vector's components.
  std::vector<Event> events;       ///< By process, as in Diagram::items.
  std::vector<uint32_t> order;     ///< The events in an order that respects happened-before.
  uint64_t unreceived = 0;         ///< The events that send a message which no event receives.
  /// Two events for each comparison. The second is kNone if the text names only one.
  std::vector<uint32_t> compared;
  std::vector<std::vector<uint32_t>> cuts;  ///< Each says how many of each process's events are inside.
  std::vector<std::vector<uint32_t>>
      orders;  ///< Each lists events in an order that may or may not be possible.
  bool asks_for_concurrent_pairs = false;
  /// The text gives the events' vectors instead of an execution. One process without a name has all of them.
  bool has_given_vectors = false;
  std::vector<notation::SkippedText> skipped;
  std::vector<notation::Doubt> doubts;
  std::string warning;

  /// Returns kNone if there is no such event. Case is ignored only on request.
  [[nodiscard]] uint32_t find_event(std::string_view name, bool ignores_case = false) const;
  /// Returns kNone if there is no such process. Case is ignored.
  [[nodiscard]] uint32_t find_process(std::string_view name) const;
  /// Returns the event before `event` in its process, or kNone.
  [[nodiscard]] uint32_t previous(uint32_t event) const {
    return event == processes[events[event].process].first ? kNone : event - 1;
  }
  [[nodiscard]] bool happened_before(uint32_t a, uint32_t b) const { return (events[b].past >> a & 1) != 0; }
  /// Returns "a, b and c", or "none", for a set of events.
  [[nodiscard]] std::string names_of(uint64_t set) const;
  /// Does nothing if the process exists.
  Result<void> add_process(const std::string& name, uint32_t line);
  Result<void> add_event(Event event);
  /// Fails if `to` already receives from another event.
  Result<void> add_message(uint32_t from, uint32_t to, const std::string& name, uint32_t line);
};

/// Reads the plain notation, and nothing else.
Result<Execution> parse_plain_execution(std::span<const std::string> lines);
/// Fills in the order, the timestamps and the events' pasts. Fails if the messages form a cycle.
Result<void> assign_timestamps(Execution& execution);

/// Returns the error "line 3: `cause`".
tl::unexpected<Error> refuse(uint32_t line, const std::string& cause);

/// Returns "[3,0,0]".
std::string vector_text(const Clock& clock);
/// Returns Solution::plain.
std::vector<std::string> plain_lines(const Execution& execution);

}  // namespace paxoscope::solve::clocks
