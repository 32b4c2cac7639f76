#include "node/store/command_entry.h"

#include "replica/codec.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kVersion2Marker = "#2\r\n";
constexpr std::string_view kVersion3Marker = "#3\r\n";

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

std::string encode_watched_transaction_entry(std::string_view commands,
                                             const std::vector<WatchedKey>& watched) {
  if (watched.empty()) return encode_transaction_entry(commands);
  constexpr std::string_view kExec[] = {"EXEC"};
  ByteWriter body;
  body(watched, commands);
  return resp::command(kExec).append(kVersion3Marker).append(body.bytes());
}

std::string encode_watch_entry(resp::Words words) {
  return resp::command(words).append(kVersion3Marker);
}

Result<CommandEntry> decode_command_entry(std::string_view bytes) {
  CommandEntry entry;
  if (const Result<void> decoded = decode_command_entry(bytes, entry); !decoded)
    return fail(decoded.error().text);
  return entry;
}

Result<void> decode_command_entry(std::string_view bytes, CommandEntry& entry) {
  entry.version = 1;
  entry.transaction = {};
  entry.watched.clear();
  const resp::Parsed parsed = resp::read_command(bytes, entry.words);
  if (parsed.state != resp::Parsed::State::whole) entry.words.clear();
  if (entry.words.empty()) return {};
  const std::string_view trailer = bytes.substr(parsed.bytes);
  if (trailer.starts_with(kVersion2Marker)) {
    entry.version = 2;
    if (entry.words.front() == "EXEC") entry.transaction = trailer.substr(kVersion2Marker.size());
  } else if (trailer == kVersion3Marker && resp::equals_keyword(entry.words.front(), "WATCH")) {
    entry.version = 3;
  } else if (trailer.starts_with(kVersion3Marker) && entry.words.front() == "EXEC") {
    entry.version = 3;
    Reader body(trailer.substr(kVersion3Marker.size()));
    body(entry.watched, entry.transaction);
    if (!body.done() || entry.transaction.empty()) return fail("the transaction is malformed");
  } else if (trailer.starts_with('#')) {
    return fail("the entry was written by a newer version of Paxoscope; upgrade this server");
  }
  return {};
}

void encode_command_request(resp::Words words, uint64_t time_ms, std::string& out) {
  constexpr size_t kLengthBytes = 4;
  out.resize(kLengthBytes);
  resp::append_command(words, out);
  out += kVersion2Marker;
  // Both numbers fit into a string's inline storage.
  ByteWriter numbers;
  numbers.number(out.size() - kLengthBytes, kLengthBytes);
  numbers.value(time_ms);
  numbers.bytes().copy(out.data(), kLengthBytes);
  out.append(numbers.bytes(), kLengthBytes);
}

}  // namespace paxoscope::native
