// The stages that translate a typed question about clocks.
#pragma once

#include "solve/translator/clock_statements.h"

namespace paxoscope::solve::clocks {

/// A send or a receive whose other end is still to be found.
struct Endpoint {
  uint32_t event = 0;
  uint32_t line = 0;
  bool is_send = false;
  bool is_broadcast = false;
  std::string message = {};
  std::vector<std::string> peers = {};  ///< The processes or events after "to" or "from".
};

/// The readings that a warning reports, each only for its first case.
enum class Reading : uint8_t {
  name_before_verb,
  implied_receipt,
  numbered_pairs,
  fifo,
  never_received,
  within_process,
  receives_and_sends,
  start_clocks,
};

/// An execution for plain_lines() to write. Its events are in the order of the text until arrange_events().
struct Draft : Execution {
  std::vector<Endpoint> endpoints;
  uint32_t warned = 0;  ///< A bit for each Reading in `warning`.

  /// Reports the words of a question that play no part in it.
  void skip_unknown_words(const Statement& statement);
  void warn(Reading reading, const std::string& text);
};

Result<Draft> translate_execution(std::string_view text);

// The stages, in their order.

/// Reads the statements that list a process's events, and empties them.
Result<void> read_events(std::vector<Statement>& statements, Draft& execution);
/// Takes the place of the stages that find and order the events, if the text has vectors but no events. It
/// reads the statements that give vectors, and empties them.
Result<void> read_given_vectors(std::vector<Statement>& statements, Draft& execution);
/// Sorts the events by process. No process or event is added after it.
Result<void> arrange_events(const std::vector<Statement>& statements, Draft& execution);
/// Reads the other statements: messages, starting clocks, questions, and prose that states nothing.
Result<void> read_facts(std::vector<Statement>& statements, Draft& execution);
/// Finds the send of each receive.
Result<void> match_endpoints(Draft& execution);

}  // namespace paxoscope::solve::clocks
