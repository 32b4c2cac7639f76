#include "view/line_recorder.h"

#include <utility>

namespace paxoscope {

std::vector<ExecutedLine> LineRecorder::take() {
  return std::exchange(lines_, {});
}

std::vector<ExecutedLine> locate_lines(const PseudoCode& code, std::vector<ExecutedLine> reported) {
  std::vector<ExecutedLine> located;
  for (ExecutedLine& line : reported) {
    if (code.find(line.id, &line.position) == nullptr) continue;
    ExecutedLine branch;
    branch.server = line.server;
    if (line.condition) branch.id = line.id + (*line.condition && !line.disabled ? ".then" : ".else");
    located.push_back(std::move(line));
    if (!branch.id.empty() && code.find(branch.id, &branch.position) != nullptr)
      located.push_back(std::move(branch));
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
