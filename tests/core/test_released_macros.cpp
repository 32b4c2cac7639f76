// A protocol that was written against a release records its lines with the tracing macros.
#include <doctest/doctest.h>

#include "base/text.h"
#include "replica/line_tracer.h"
#include "view/line_recorder.h"

namespace paxoscope::released_macros_test {

/// Returns the IDs of the branches that a handler takes.
template <class Tracer>
std::string handle(const Tracer& lines) {
  std::string taken = PAXO_TRACING(lines) ? "traced" : "untraced";
  PAXO_LINE(lines, "line", "{} from {}", 7, line_server(2));
  if (PAXO_IF(lines, "if", 1 < 2, "{} < {}", 1, 2)) taken += " if";
  if (PAXO_RULE(lines, "rule", false, true, "")) taken += " rule";
  if (PAXO_STEP(lines, "step", true, false, "{}", 3)) taken += " step";
  PAXO_SKIPPED(lines, "skipped", false, "");
  return taken;
}

TEST_CASE("the released tracing macros record lines, and decide the same without a recorder") {
  LineRecorder recorder;
  CHECK(handle(LineTracer(&recorder, 1)) == "traced if step");
  CHECK(handle(LineTracer()) == "untraced if step");
  CHECK(handle(NoLineTracer()) == "untraced if step");
  std::string recorded;
  for (const ExecutedLine& line : recorder.take())
    recorded += concat(line.id, "[", line.values, "]", line.disabled ? " disabled" : "",
                       line.would_change ? " matters" : "", "; ");
  CHECK(recorded == "line[7 from B]; if[1 < 2]; rule[] disabled matters; step[3]; skipped[] disabled; ");
}

}  // namespace paxoscope::released_macros_test
