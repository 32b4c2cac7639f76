#include "node/clients/command_entry.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kVersion2Marker = "#2\r\n";

}  // namespace

std::string encode_command_entry(resp::Words words) {
  std::string bytes = resp::command(words);
  bytes += kVersion2Marker;
  return bytes;
}

std::string encode_transaction_entry(std::string_view commands) {
  constexpr std::string_view kExec[] = {"EXEC"};
  std::string bytes = encode_command_entry(kExec);
  bytes += commands;
  return bytes;
}

Result<CommandEntry> decode_command_entry(std::string_view bytes) {
  CommandEntry entry;
  const resp::Parsed parsed = resp::read_command(bytes, entry.words);
  if (parsed.state != resp::Parsed::State::whole || entry.words.empty()) return CommandEntry{};
  const std::string_view trailer = bytes.substr(parsed.bytes);
  if (trailer.starts_with(kVersion2Marker)) {
    entry.version = 2;
    if (entry.words.front() == "EXEC") entry.transaction = trailer.substr(kVersion2Marker.size());
  } else if (trailer.starts_with('#')) {
    return fail("the entry was written by a newer version of Paxoscope; upgrade this server");
  }
  return entry;
}

}  // namespace paxoscope::native
