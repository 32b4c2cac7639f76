// The tracing macros, which remain for protocols that were written against a release. Our own protocols
// report to an Observer (observer.h). Each macro's first argument is a LineTracer or a NoLineTracer.
#pragma once

#include <type_traits>

// In each hook, `id` names a line of the protocol's pseudo-code (view/pseudo_code.h). Each "{}" in `format`
// stands for the next value, and a newline moves on to the statement's next continuation line. Further values
// are not shown beside the line, but the step's sentences (world/narration.h) can quote them. Values are
// evaluated only while a recorder is attached, in no fixed order relative to the condition, so they must have
// no side effects.

/// True while lines are recorded. Guards work that only hooks need.
#define PAXO_TRACING(tracer) \
  (std::remove_cvref_t<decltype(tracer)>::kCompiled && __builtin_expect((tracer).attached(), 0))

/// Reports that a statement runs: PAXO_LINE(lines_, "vote.grant", "{} → {}", line_server(before),
/// line_server(after)).
#define PAXO_LINE(tracer, id, format, ...) \
  (PAXO_TRACING(tracer) ? (tracer).statement(id, format, {__VA_ARGS__}) : void())

/// Evaluates `holds` once, reports the result and yields it: if (PAXO_IF(lines_, "vote.stale", a < b, "{} <
/// {}", a, b)).
#define PAXO_IF(tracer, id, holds, format, ...)                                      \
  (PAXO_TRACING(tracer) ? (tracer).condition(id, true, holds, format, {__VA_ARGS__}) \
                        : static_cast<bool>(holds))

/// A condition that a switch can disable. Yields `enabled && holds`. A disabled condition is still evaluated
/// for the recorder, and if it holds, it is reported as one that would have changed the outcome.
#define PAXO_RULE(tracer, id, enabled, holds, format, ...)                              \
  (PAXO_TRACING(tracer) ? (tracer).condition(id, enabled, holds, format, {__VA_ARGS__}) \
                        : (enabled) && (holds))

/// Reports that a disabled line is reached. `matters`: running it would have changed the outcome of this
/// step.
#define PAXO_SKIPPED(tracer, id, matters, format, ...) \
  (PAXO_TRACING(tracer) ? (tracer).skipped(id, matters, format, {__VA_ARGS__}) : void())

/// A statement that a switch can disable. Yields `enabled`. `matters` is evaluated only for a disabled line.
#define PAXO_STEP(tracer, id, enabled, matters, format, ...)      \
  ((enabled) ? (PAXO_LINE(tracer, id, format, __VA_ARGS__), true) \
             : (PAXO_SKIPPED(tracer, id, matters, format, __VA_ARGS__), false))
