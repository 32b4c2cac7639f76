// libFuzzer target: any bytes from a client. What can be read is written again the same, and carried out; a snapshot on the way
// gives the same state.
// Seeds: tests/fuzz/corpus/resp. Run: fuzz-resp -max_len=4096 tests/fuzz/corpus/resp
#include <cstdint>
#include <cstdlib>

#include "node/store/command_entry.h"
#include "node/store/inline_command.h"
#include "node/store/key_values.h"
#include "node/store/transaction.h"

namespace {

using namespace paxoscope;
using namespace paxoscope::native;
using resp::Parsed;

void require(bool holds) {
  if (!holds) std::abort();
}

/// A command that is cut waits for no more than is missing.
void try_cuts(std::string_view whole) {
  std::vector<std::string_view> words;
  std::vector<std::string> storage;
  for (size_t length = 0; length < whole.size(); length += 1 + whole.size() / 16) {
    const Parsed parsed = resp::read_request(whole.substr(0, length), words, storage);
    require(parsed.state == Parsed::State::partial && parsed.bytes > length && parsed.bytes <= whole.size());
  }
}

void move_to_another(KeyValues& machine) {
  const std::unique_ptr<Parts> parts = machine.snapshot();
  KeyValues other;
  require(other.restore(*parts).has_value());
  require(other.state().values.size() == machine.state().values.size() && other.bytes() == machine.bytes());
}

/// Checks that `reply` is exactly one RESP reply.
void require_one_reply(std::string_view reply) {
  require(reply.ends_with("\r\n"));
  resp::take_reply(reply);
  require(reply.empty());
}

/// Runs a command as a connection would: queued in a transaction, read from the state, or applied as a log entry.
void run_as_connection(TransactionQueue& queue, KeyValues& machine, LogIndex position, resp::Words words) {
  const Result<const ClientCommand*> command = find_client_command(words);
  if (!command) return require_one_reply(queue.reject(words, command.error().text));
  if (queue.ready(**command) != nullptr) {
    const Transaction transaction = queue.finish();
    if (transaction.store_commands.empty()) return;
    const std::string reply = machine.apply(position, {encode_watched_transaction_entry(transaction.store_commands, transaction.watched), position});
    require(reply.starts_with('*'));
    return require_one_reply(reply);
  }
  if (const auto reply = queue.intercept(**command, words)) return require_one_reply(*reply);
  if ((*command)->name == "WATCH") {
    require(machine.apply(position, {encode_watch_entry(words), position}).starts_with(':'));
    return queue.watch(words, position);
  }
  if ((*command)->read == nullptr) return require_one_reply(machine.apply(position, {encode_command_entry(words), position}));
  std::string reply;
  resp::Replies out(reply);
  (*command)->read(machine.state(), words, out);
  require_one_reply(reply);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  std::string_view bytes(reinterpret_cast<const char*>(data), size);
  std::vector<std::string_view> words;
  std::vector<std::string> storage;
  KeyValues machine, current;
  TransactionQueue queue(true);
  for (LogIndex position = 1;; ++position) {
    const Parsed parsed = resp::read_request(bytes, words, storage);
    if (parsed.state == Parsed::State::partial) require(parsed.bytes > bytes.size());
    if (parsed.state == Parsed::State::wrong) require(parsed.reason[0] != '\0');
    if (parsed.state != Parsed::State::whole) break;
    require(parsed.bytes != 0 && parsed.bytes <= bytes.size());
    const std::string again = resp::command(words);
    const std::vector<std::string_view> first = words;
    require(resp::read_command(again, words).bytes == again.size() && words == first);
    try_cuts(bytes.substr(0, parsed.bytes));
    const std::string answer = machine.apply(position, {again, position});
    require(answer.size() >= 3 && answer.substr(answer.size() - 2) == "\r\n");
    if (!words.empty()) run_as_connection(queue, current, position, words);
    bytes.remove_prefix(parsed.bytes);
  }
  move_to_another(machine);
  move_to_another(current);
  return 0;
}
