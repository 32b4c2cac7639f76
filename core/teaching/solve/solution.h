// A typed exam question and its answers as plain data, which the Solve screen draws and `paxoscope solve`
// prints.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/answers/answer_tone.h"
#include "notation/doubt.h"

namespace paxoscope::solve {

/// Longer text is refused before it is read.
inline constexpr size_t kMaxQuestionBytes = 8'192;

enum class QuestionKind : uint8_t { logs, paxos, history, clocks };

struct Question {
  QuestionKind kind = QuestionKind::logs;
  std::string text = {};
  std::string protocol = {};  ///< For logs: a protocol's ID. If it is empty, the logs are Raft's.
  // For clocks: what the user has picked in the diagram, as positions in Diagram::items. Either list replaces
  // the text's first question of its kind, unless it is empty.
  std::vector<uint32_t> compared = {};  ///< Two events.
  std::vector<uint32_t> cut = {};       ///< The last event inside the cut, for each process that has one.
  /// It comes from a link, which keeps its reading. Its doubts are warnings instead of errors.
  bool is_stored = false;
};

/// A server, an acceptor or a process.
struct DiagramRow {
  std::string name;
  bool is_down = false;
};

/// A log entry, a part of an acceptor's state, an operation or an event.
struct DiagramItem {
  uint32_t row = 0;
  uint32_t begin = 0;  ///< Its left edge, in columns.
  uint32_t end = 0;    ///< Its right edge, which is after `begin`. The items of a row do not overlap.
  std::string label = {};
  uint32_t colour = 0;  ///< A term, or a value's number from 1. Zero is neutral.
};

/// Leads from one position in Diagram::items to another.
struct DiagramArrow {
  uint32_t from = 0;
  uint32_t to = 0;
  std::string label = {};
};

/// What the text says. It gives no answer away.
struct Diagram {
  std::vector<DiagramRow> rows = {};
  std::vector<DiagramItem> items = {};      ///< By row, and then from left to right.
  std::vector<DiagramArrow> messages = {};  ///< Only for clocks.
  std::string axis_title = {};              ///< "index", "time", or empty.
  /// The label of each column, or for a history that of each column's left edge. A label may be empty.
  std::vector<std::string> axis = {};
};

/// A remark beside a row: "2 votes", "S1, S2".
struct RowNote {
  AnswerTone tone = AnswerTone::maybe;
  std::string verdict = {};  ///< Empty for a remark without a verdict.
  std::string detail = {};
};

struct ItemMark {
  uint32_t item = 0;
  AnswerTone tone = AnswerTone::maybe;
};

struct Timestamp {
  std::string lamport;  ///< "3"
  std::string vector;   ///< "[3,0,0]"
};

/// What an answer draws on the diagram. Any part may be empty.
struct Evidence {
  std::string notes_title = {};     ///< "Votes it can get (3 needed)"
  std::vector<RowNote> notes = {};  ///< One for each row.
  std::vector<ItemMark> marks = {};
  std::vector<DiagramArrow> arrows = {};   ///< Numbered from 1. Each means "must come before".
  std::vector<uint32_t> order = {};        ///< Items in an order that explains the history.
  std::vector<Timestamp> timestamps = {};  ///< One for each item.
  std::vector<uint32_t> cut = {};          ///< For each row, how many of its items are inside the cut.
};

/// A run that find_run() can produce.
struct RunOffer {
  std::string claim;  ///< What find_run() takes.
  std::string label;  ///< "S4 wins"
};

enum class Topic : uint8_t {
  occurs,
  winners,
  safe_entries,
  chosen_values,
  next_proposal,
  linearizable,
  sequential,
  causal,
  timestamps,
  happened_before,
  cut,
  replies,
  concurrent_pairs,
  event_order,
  adopted_log,
};

struct Answer {
  Topic topic = Topic::occurs;
  std::string question = {};  ///< "Who can win an election?"
  /// For the topics happened_before, cut and event_order: the items that the question is about.
  std::vector<uint32_t> subjects = {};

  // The rest is filled only at Depth::answers.
  std::string verdict = {};  ///< A few words without a full stop: "Yes", "Unknown", "S3 or S4".
  AnswerTone tone = AnswerTone::maybe;
  std::string reason = {};  ///< Up to three sentences, which are complete without the evidence's drawing.
  std::vector<std::string> details = {};  ///< Further lines, such as each process's order.
  Evidence evidence = {};
  std::vector<RunOffer> runs = {};
};

struct Solution {
  std::string understood = {};  ///< "5 servers, terms 1 to 4, S5 is down"
  std::string warning = {};     ///< What the answers assume. It has no full stop.
  Diagram diagram = {};
  std::vector<Answer> answers = {};
  /// The question in the plain notation, line by line. The answers depend on nothing else, and reading these
  /// lines gives them again, unless an unusual name needs "Server" before it.
  std::vector<std::string> plain = {};
  std::vector<notation::SkippedText> skipped = {};  ///< By line.
  std::vector<notation::Doubt> doubts = {};  ///< solve_question() returns some only for a stored question.
};

/// The screen reads the text after every key, and searches only when the user reveals an answer.
enum class Depth : uint8_t { questions, answers };

}  // namespace paxoscope::solve
