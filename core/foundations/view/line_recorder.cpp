#include "view/line_recorder.h"

#include <utility>

namespace paxoscope {
namespace {

std::optional<CodePosition> position_in(const PseudoCode& code, uint32_t handler, std::string_view id) {
  const std::vector<CodeLine>& lines = code.handlers[handler].lines;
  for (uint32_t line = 0; line < lines.size(); ++line)
    if (lines[line].answers_to(id)) return CodePosition{handler, line};
  return std::nullopt;
}

/// Returns, for each reported line, its place in each handler that has one. It reads the listing only once.
std::vector<std::vector<CodePosition>> positions_of(const PseudoCode& code,
                                                    const std::vector<ExecutedLine>& reported) {
  std::vector<std::vector<CodePosition>> positions(reported.size());
  // Most statements are ruled out by the length of their id alone.
  const auto length_bit = [](const std::string& id) { return uint64_t{1} << (id.size() % 64); };
  uint64_t lengths = 0;
  for (const ExecutedLine& line : reported) lengths |= length_bit(line.id);
  for (uint32_t handler = 0; handler < code.handlers.size() && !reported.empty(); ++handler) {
    const std::vector<CodeLine>& lines = code.handlers[handler].lines;
    for (uint32_t line = 0; line < lines.size(); ++line) {
      const CodeLine& statement = lines[line];
      if (statement.kind != CodeLineKind::statement) continue;
      const bool is_plain = !statement.id.starts_with('!') && statement.id.find('|') == std::string::npos;
      if (is_plain && (lengths & length_bit(statement.id)) == 0) continue;
      for (size_t i = 0; i < reported.size(); ++i) {
        if (is_plain ? statement.id != reported[i].id : !statement.answers_to(reported[i].id)) continue;
        if (positions[i].empty() || positions[i].back().handler != handler)
          positions[i].push_back({handler, line});
      }
    }
  }
  return positions;
}

/// Chooses where the line at `index` ran. A hook that several handlers share belongs to the handler of the
/// nearest unshared line, looking back first. Returns nothing if none of its handlers ran.
std::optional<CodePosition> choose_position(const std::vector<std::vector<CodePosition>>& candidates,
                                            size_t index) {
  const std::vector<CodePosition>& own = candidates[index];
  if (own.size() == 1) return own.front();
  for (size_t step = 1; !own.empty() && step < candidates.size(); ++step) {
    const std::vector<CodePosition>& other = candidates[step <= index ? index - step : step];
    if (other.size() != 1) continue;
    for (const CodePosition position : own)
      if (position.handler == other.front().handler) return position;
  }
  return std::nullopt;
}

}  // namespace

std::vector<ExecutedLine> LineRecorder::take() {
  return std::exchange(lines_, {});
}

std::vector<ExecutedLine> locate_lines(const PseudoCode& code, std::vector<ExecutedLine> reported) {
  const std::vector<std::vector<CodePosition>> candidates = positions_of(code, reported);
  std::vector<ExecutedLine> located;
  located.reserve(reported.size());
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
    if (const auto taken = position_in(code, position->handler, branch.id)) {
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
