// The outputs of a protocol's explainer: executed pseudo-code lines, and notes.
#pragma once

#include <initializer_list>

#include "base/rules.h"
#include "replica/line_tracer.h"

namespace paxoscope::detail {

/// Records the lines of the protocol's listings that one report stands for.
///
/// `id` names a line. Each "{}" in `format` stands for the next value, and a newline moves on to the
/// statement's next continuation line. Further values are not shown, but the step's sentences can quote them.
template <class Rules>
class LineWriter {
 public:
  using Values = LineTracer::Values;

  LineWriter(const LineTracer& tracer, const Rules& rules, ServerId self, HookPlace place)
      : tracer_(tracer), rules_(rules), self_(self), place_(place) {}

  [[nodiscard]] const LineTracer& tracer() const { return tracer_; }
  [[nodiscard]] const Rules& rules() const { return rules_; }
  [[nodiscard]] ServerId self() const { return self_; }

  /// Records a statement.
  void run(const char* id, const char* format = "", Values values = {}) const {
    tracer_.statement(id, format, values, place_);
  }
  /// Records a condition, and returns `holds`.
  bool test(const char* id, bool holds, const char* format = "", Values values = {}) const {
    return tracer_.condition(id, true, holds, format, values, place_);
  }
  /// Records a condition that belongs to `rule`. `holds` is its result with that rule enabled. Returns
  /// whether it took effect.
  template <class Switch>
  bool guard(const char* id, Switch rule, bool holds, const char* format = "", Values values = {}) const {
    return tracer_.condition(id, rules_.has(rule), holds, format, values, place_);
  }
  /// Records a statement that belongs to `rule`, and returns whether that is enabled. If it is not, `matters`
  /// says whether the statement would have changed the outcome.
  template <class Switch>
  bool step(const char* id, Switch rule, bool matters, const char* format = "", Values values = {}) const {
    if (rules_.has(rule))
      run(id, format, values);
    else
      tracer_.skipped(id, matters, format, values, place_);
    return rules_.has(rule);
  }

 private:
  const LineTracer& tracer_;
  const Rules& rules_;
  ServerId self_;
  HookPlace place_;
};

/// Records which rule has acted. A sentence names its values as {0}, {1}…, and the server as {s}.
template <class Rules>
class NoteWriter {
 public:
  NoteWriter(Notes& notes, const Rules& rules, ServerId self) : notes_(notes), rules_(rules), self_(self) {}

  [[nodiscard]] const Rules& rules() const { return rules_; }
  template <class Rule>
  void add(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) const {
    notes_.add(static_cast<uint8_t>(rule), self_, sentence, values);
  }

 private:
  Notes& notes_;
  const Rules& rules_;
  ServerId self_;
};

}  // namespace paxoscope::detail
