// The three outputs of the explainer: executed pseudo-code lines, notes, and lines for the logger.
#pragma once

#include <initializer_list>
#include <string_view>

#include "base/logger.h"
#include "base/rules.h"
#include "omnipaxos/rule_set.h"
#include "replica/line_tracer.h"

namespace paxoscope::omnipaxos::detail {

/// Records the lines of pseudo_code.cpp and textbook.cpp that one report stands for.
///
/// `id` names a line. Each "{}" in `format` stands for the next value, and a newline moves on to the
/// statement's next continuation line. Further values are not shown, but the sentences of step_narration.cpp
/// can quote them.
class LineWriter {
 public:
  using Values = LineTracer::Values;

  LineWriter(const LineTracer& tracer, const RuleSet& rules, ServerId pid, HookPlace place)
      : tracer_(tracer), rules_(rules), pid_(pid), place_(place) {}

  [[nodiscard]] const RuleSet& rules() const { return rules_; }
  [[nodiscard]] ServerId pid() const { return pid_; }

  /// Records a statement.
  void run(const char* id, const char* format = "", Values values = {}) const;
  /// Records a condition, and returns `holds`.
  bool test(const char* id, bool holds, const char* format = "", Values values = {}) const;
  /// Records a condition that belongs to `rule`. `holds` is its result with that rule enabled. Returns
  /// whether it took effect.
  bool guard(const char* id, Switch rule, bool holds, const char* format = "", Values values = {}) const;
  /// Records a statement that belongs to `rule`, and returns whether that is enabled. If it is not, `matters`
  /// says whether the statement would have changed the outcome.
  bool step(const char* id, Switch rule, bool matters, const char* format = "", Values values = {}) const;

 private:
  const LineTracer& tracer_;
  const RuleSet& rules_;
  ServerId pid_;
  HookPlace place_;
};

/// Records which rule has acted. A sentence names its values as {0}, {1}…, and the server as {s}.
class NoteWriter {
 public:
  NoteWriter(Notes& notes, const RuleSet& rules, ServerId pid) : notes_(notes), rules_(rules), pid_(pid) {}

  [[nodiscard]] const RuleSet& rules() const { return rules_; }
  void add(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) const;

 private:
  Notes& notes_;
  const RuleSet& rules_;
  ServerId pid_;
};

/// Writes to Config::logger.
class LogWriter {
 public:
  LogWriter(Logger& logger, const RuleSet& rules, ConfigurationId configuration, ServerId pid)
      : logger_(logger), rules_(rules), configuration_(configuration), pid_(pid) {}

  [[nodiscard]] const RuleSet& rules() const { return rules_; }
  /// Logs a sentence whose subject is this server.
  void info(std::string_view predicate) const;

 private:
  Logger& logger_;
  const RuleSet& rules_;
  ConfigurationId configuration_;
  ServerId pid_;
};

}  // namespace paxoscope::omnipaxos::detail
