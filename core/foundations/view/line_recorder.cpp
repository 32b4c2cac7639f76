#include "view/line_recorder.h"

#include <span>
#include <utility>

namespace paxoscope {
namespace {

using Candidates = std::span<const NamedPosition>;

std::optional<CodePosition> position_in(Candidates candidates, uint32_t handler) {
  for (const NamedPosition& candidate : candidates)
    if (candidate.position.handler == handler) return candidate.position;
  return std::nullopt;
}

/// Chooses where the line at `index` ran. A hook that several handlers share belongs to the handler of the
/// nearest unshared line, looking back first. Returns nothing if none of its handlers ran.
std::optional<CodePosition> choose_position(const std::vector<Candidates>& candidates, size_t index) {
  const Candidates own = candidates[index];
  if (own.size() == 1) return own.front().position;
  for (size_t step = 1; !own.empty() && step < candidates.size(); ++step) {
    const Candidates other = candidates[step <= index ? index - step : step];
    if (other.size() != 1) continue;
    if (const auto position = position_in(own, other.front().position.handler)) return position;
  }
  return std::nullopt;
}

}  // namespace

std::vector<ExecutedLine> LineRecorder::take() {
  return std::exchange(lines_, {});
}

std::vector<ExecutedLine> locate_lines(const PseudoCode& code, std::vector<ExecutedLine> reported) {
  std::vector<Candidates> candidates(reported.size());
  for (size_t i = 0; i < reported.size(); ++i) candidates[i] = code.statements_named(reported[i].id);
  std::vector<ExecutedLine> located;
  located.reserve(2 * reported.size());
  for (size_t i = 0; i < reported.size(); ++i) {
    const std::optional<CodePosition> position = choose_position(candidates, i);
    if (!position) continue;
    ExecutedLine& line = reported[i];
    line.position = *position;
    const CodeLine& statement = code.at(*position);
    ExecutedLine branch;
    branch.server = line.server;
    if (line.condition) {
      const bool negated = statement.negates(line.id);
      branch.id = statement.id + ((*line.condition && !line.disabled) != negated ? ".then" : ".else");
      if (negated) line.condition = !*line.condition;
    }
    located.push_back(std::move(line));
    if (branch.id.empty()) continue;
    if (const auto taken = position_in(code.statements_named(branch.id), position->handler)) {
      branch.position = *taken;
      located.push_back(std::move(branch));
    }
  }
  return located;
}

std::optional<uint32_t> main_handler(const std::vector<ExecutedLine>& lines) {
  if (lines.empty()) return std::nullopt;
  for (const ExecutedLine& line : lines)
    if (line.would_change) return line.position.handler;
  return lines.front().position.handler;
}

}  // namespace paxoscope
