// A protocol's pseudo-code as plain data, and the text format in which it is written.
//
//     == Elections / RequestVote handler
//     on RequestVote(term, candidateId,     @ vote.on
//             lastLogIndex, lastLogTerm):
//     # Compare terms
//     if term < currentTerm:                @ vote.stale R1
//       refuse and return                   @ then
//     if lastLogTerm < log.last.term:       @ vote.log-term R2.uptodate "would have refused"
//       refuse and return                   @ then
//
// "== " starts a handler, optionally with its phase before " / ", and "# " is a comment. After " @ " come the
// line's id, then optionally a rule code or a switch id, and for a switch what the line would have done. A
// line without "@" continues the statement above it.
//
// An id names the hook (replica/line_tracer.h) that executes the line. With "a|b", either hook does, and "!a"
// is a condition that holds when the hook's condition does not. Several handlers may share a hook; its line
// then runs in the handler that is running. The id "then" or "else" needs no hook: such a line runs whenever
// the nearest condition above it with less indentation is true or false ("else" may also have the same
// indentation).
//
// Any line may end with "?feature" or "?!feature", or several of them, which keep it (with its continuation
// lines, or its whole handler) only where each feature is present or absent. The features are those of the
// protocol's variant, and the IDs of the optimizations that are on (replica/textbook.h).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/rules.h"

namespace paxoscope {

struct ProtocolInfo;  // replica/protocol_info.h

/// The widest line, in characters and with its indentation, that fits the Algorithm panel.
inline constexpr size_t kMaxCodeColumns = 44;
/// The size of a textbook handler that fits a slide.
inline constexpr size_t kMaxTextbookColumns = 40, kMaxTextbookLines = 16;

/// The two listings of a protocol. They describe the same replica, and are highlighted by the same hooks.
enum class Listing : uint8_t { implementation, textbook };

enum class CodeLineKind : uint8_t { comment, statement, continuation };

struct CodeLine {
  CodeLineKind kind = CodeLineKind::statement;
  uint32_t number = 0;  ///< From 1 within its handler; 0 for a comment.
  uint32_t indent = 0;  ///< In spaces.
  std::string text;     ///< Without indentation.
  std::string
      id;  ///< "vote.log-term", or "vote.log-term.then". Continuation lines share it; comments have none.
  std::string rule;  ///< "R2", or empty.
  std::string
      switch_id;  ///< The switch that disables this line, or empty. Continuation and "then" lines inherit it.
  bool checkbox = false;  ///< This line names the switch itself, so it shows the checkbox.
  std::string effect;     ///< With a checkbox: "would have refused".

  /// Returns the hooks that execute this statement: "a" and "b" for the id "a|!b". A branch has none.
  [[nodiscard]] std::vector<std::string_view> hooks() const;
  /// Returns whether `name` is this statement's id or one of its hooks.
  [[nodiscard]] bool answers_to(std::string_view name) const;
  /// Returns whether this statement's condition is the opposite of the one that `hook` reports.
  [[nodiscard]] bool negates(std::string_view hook) const;
};

struct CodeHandler {
  std::string title;  ///< "RequestVote handler"
  std::vector<CodeLine> lines;
  std::string phase = {};  ///< Its group in the handler menu: "Elections". May be empty.
};

/// A line's place: `handlers[handler].lines[line]`.
struct CodePosition {
  uint32_t handler = 0;
  uint32_t line = 0;
  bool operator==(const CodePosition&) const = default;
};

/// A statement under its id, or under one of its hooks.
struct NamedPosition {
  std::string name;
  CodePosition position;
};

struct PseudoCode {
  std::vector<CodeHandler> handlers;
  std::vector<NamedPosition> index;  ///< Sorted by name, then by position. parse_pseudo_code() fills it.

  /// Returns the statements with this id or hook, of which each handler has at most one.
  std::span<const NamedPosition> statements_named(std::string_view name) const;
  const CodeLine& at(CodePosition position) const { return handlers[position.handler].lines[position.line]; }
  /// Returns the first line of the first statement with this id or hook, or null. Sets `*position` if it is
  /// given.
  const CodeLine* find(std::string_view id, CodePosition* position = nullptr) const;
};

/// Parses the format above. `features` is a space-separated list. An error names the offending line.
Result<PseudoCode> parse_pseudo_code(std::string_view text, std::string_view features = {});
/// Returns the protocol's pseudo-code with every optimization on. It is empty if the protocol has none. Each
/// call parses it again.
PseudoCode pseudo_code_of(const ProtocolInfo& protocol);
/// The same, with the lines of further features that single servers have turned on.
PseudoCode pseudo_code_of(const ProtocolInfo& protocol, std::string_view more_features);
/// The same, with only these optimizations on.
PseudoCode pseudo_code_of(const ProtocolInfo& protocol, std::string_view more_features,
                          SwitchSet optimizations);

/// Returns the protocol's textbook listing with every optimization off. It is empty if the protocol has none.
/// A line that names no rule takes the rule and the switch of its hook's line in the implementation.
PseudoCode textbook_code_of(const ProtocolInfo& protocol);
/// The same, with further features and with these optimizations on.
PseudoCode textbook_code_of(const ProtocolInfo& protocol, std::string_view more_features,
                            SwitchSet optimizations);
/// Returns the set in which every optimization is off.
SwitchSet no_optimizations();

}  // namespace paxoscope
