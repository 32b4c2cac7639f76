#include "scenarios/engine/file/typed_text.h"

#include "base/words.h"

namespace paxoscope {

ParsedLogs parse_typed_state(std::string_view text, const ProtocolInfo& protocol, LogReading& reading) {
  std::vector<std::string_view> lines;
  while (!text.empty()) lines.push_back(take_until(text, '\n'));
  return parse_initial_lines(
      lines, {.single_value = protocol.supports.initial_acceptors, .is_new_text = true}, reading);
}

}  // namespace paxoscope
