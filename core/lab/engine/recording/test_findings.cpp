#include "engine/recording/test_findings.h"

#include <algorithm>
#include <utility>

#include "base/hex.h"
#include "base/plain_line.h"
#include "base/words.h"

namespace paxoscope::traces {
namespace {

constexpr size_t kMaxStackLines = 64;

std::vector<std::string> stack_lines(std::string_view stack) {
  std::vector<std::string> lines;
  while (!stack.empty() && lines.size() < kMaxStackLines) {
    const std::string_view line = take_until(stack, '\n');
    if (!line.empty()) lines.push_back(visible_text(line));
  }
  return lines;
}

}  // namespace

std::string visible_text(std::string_view text) {
  size_t end = std::min(text.size(), TextPool::kMaxNoteBytes);
  while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80) --end;
  std::string spelled;
  bool is_ascii = true;
  for (const char character : text.substr(0, end)) {
    const auto byte = static_cast<unsigned char>(character);
    is_ascii = is_ascii && byte < 0x80;
    if (character == '\t')
      spelled += "  ";
    else if (byte < 0x20 || byte == 0x7f)
      spelled += "\\x" + to_hex(byte, 2);
    else
      spelled += character;
  }
  if (!is_ascii) spelled = plain_line(spelled);
  return end < text.size() ? spelled + "…" : spelled;
}

void TestFindings::add_header(const TraceHeader& header) {
  if (!header.test || std::exchange(from_test_, true)) return;
  run_.program = texts_.shown(header.test->program);
  run_.seed = texts_.shown(header.test->seed);
  run_.replay_command = sentence(header.test->replay);
  run_.provenance = texts_.shown(header.test->provenance);
}

void TestFindings::add(uint64_t event, const TraceLine& line, uint64_t message) {
  if (line.kind == LineKind::print) return prints_.push_back({event, line.server, line.text});
  if (!run_.passed()) return;
  if (line.kind == LineKind::story) {
    if (run_.story.size() == kMaxStoryEvents) run_.story.erase(run_.story.begin());
    run_.story.push_back({event, line.server, texts_.shown(line.title), sentence(line.text), message});
    return;
  }
  has_verdict_ = true;
  run_.event = event;
  run_.verdict = sentence(line.text);
  if (line.failure) add_failure(line, message);
}

void TestFindings::add_failure(const TraceLine& line, uint64_t message) {
  const FailureReport& failure = *line.failure;
  run_.outcome =
      failure.type == FailureType::violation ? TestedRun::Outcome::violated : TestedRun::Outcome::failed;
  run_.check_name = texts_.shown(failure.check_name != 0 ? failure.check_name : line.name);
  run_.rule = sentence(failure.rule);
  run_.advice = sentence(failure.advice);
  run_.location = texts_.shown(failure.location);
  run_.lesson = texts_.shown(failure.lesson);
  run_.switch_id = texts_.shown(failure.switch_id);
  run_.stack = stack_lines(texts_.raw(failure.stack));
  run_.server = line.server;
  run_.message = message;
  for (const FailureReport::Remark& remark : failure.remarks)
    run_.remarks.push_back({texts_.shown(remark.field), texts_.shown(remark.text), remark.offending});
  for (const auto& row : failure.states)
    run_.states.push_back({texts_.shown(row[0]), texts_.shown(row[1]), texts_.shown(row[2])});
}

}  // namespace paxoscope::traces
