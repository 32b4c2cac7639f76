// Explains the reports that both protocols share: those of the clients' requests and of the disk.
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit {

void write_lines(const LineWriter& lines, const RequestReceived& request) {
  lines.run("request.on", "{}", {request.command});
  lines.test("request.role", request.is_forwarded);
}

void write_lines(const LineWriter& lines, const ForwardReceived& forward) {
  lines.run("request.forwarded", "{}", {forward.command});
}

void write_lines(const LineWriter& lines, const WriteCompleted& completed) {
  lines.run("disk.on", "write {}", {completed.write});
}

}  // namespace paxoscope::two_phase_commit
