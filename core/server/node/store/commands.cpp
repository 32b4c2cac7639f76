#include "node/store/commands.h"

#include <algorithm>
#include <optional>
#include <type_traits>
#include <vector>

#include "base/text.h"
#include "base/words.h"
#include "node/store/glob.h"

namespace paxoscope::native {

namespace {

using resp::Replies;
using resp::Words;

constexpr uint16_t kMany = resp::kMostWords;

constexpr std::string_view kNotAnInteger = "ERR value is not an integer or out of range";
constexpr const char* kValueTooLarge = "ERR value is too large: the limit is 1 MiB";
constexpr const char* kNoExpiry = "ERR key expiry (EX, PX, EXAT, PXAT, KEEPTTL) is not supported";
constexpr std::string_view kSetUsage = "key value [NX|XX|IFEQ old] [GET]";
constexpr std::string_view kScanUsage = "cursor [MATCH pattern] [COUNT count] [TYPE type]";
constexpr size_t kDefaultScanCount = 10;
constexpr size_t kFramingBytes = 16;  ///< An upper bound on what RESP adds to one string.

bool same_word(std::string_view word, std::string_view in_capitals) { return resp::equals_keyword(word, in_capitals); }

/// A subcommand is named like "client|setname".
std::string arity_error(std::string_view name) { return concat("ERR wrong number of arguments for '", resp::lower_case(name), "' command"); }

std::string syntax_error_near(std::string_view word, std::string_view name, std::string_view usage) {
  return concat("ERR syntax error near ", quote(word), "; usage: ", name, " ", usage);
}

/// Parses an integer as Redis does: only the canonical spelling counts, so "007" and "-0" are not integers.
std::optional<int64_t> canonical_integer(std::string_view word) {
  if (word.starts_with("-0") || (word.starts_with('0') && word.size() > 1)) return std::nullopt;
  return parse_integer<int64_t>(word);
}

/// Parses a counter or an increment by the rules of the entry being applied.
std::optional<int64_t> counter_of(const StoreState& state, std::string_view word) {
  return state.entry_version == 1 ? parse_integer<int64_t>(word) : canonical_integer(word);
}

void tell(Replies& out, const std::string* value) {
  if (value == nullptr) return out.null();
  out.fits(value->size() + kFramingBytes) ? out.text(*value) : out.error(resp::kReplyTooLarge);
}

// --- reading

void get(const StoreState& state, Words words, Replies& out) { tell(out, state.values.find(words[1])); }

void mget(const StoreState& state, Words words, Replies& out) {
  std::vector<const std::string*> values;
  size_t bytes = kFramingBytes;
  for (const std::string_view key : words.subspan(1)) {
    const std::string* value = values.emplace_back(state.values.find(key));
    bytes += kFramingBytes + (value == nullptr ? 0 : value->size());
  }
  if (!out.fits(bytes)) return out.error(resp::kReplyTooLarge);
  out.list(values.size());
  for (const std::string* value : values) tell(out, value);
}

void exists(const StoreState& state, Words words, Replies& out) {
  out.number(std::count_if(words.begin() + 1, words.end(), [&](auto key) { return state.values.find(key) != nullptr; }));
}

void strlen(const StoreState& state, Words words, Replies& out) {
  const std::string* value = state.values.find(words[1]);
  out.number(value == nullptr ? 0 : static_cast<int64_t>(value->size()));
}

void type_of_key(const StoreState& state, Words words, Replies& out) { out.status(state.values.find(words[1]) == nullptr ? "none" : "string"); }

void dbsize(const StoreState& state, Words, Replies& out) { out.number(static_cast<int64_t>(state.values.size())); }

struct KeyBatch {
  std::vector<const std::string*> keys;
  uint64_t next_cursor = 0;
};

/// Examines about `count` keys from `cursor` on, and returns those that match. Fails if they do not fit into `out`.
Result<KeyBatch> find_keys(const StoreState& state, uint64_t cursor, size_t count, std::string_view pattern, const Replies& out) {
  if (pattern.size() > kMaxPatternBytes) return fail("ERR pattern is too long: the limit is 4 KiB");
  KeyBatch batch;
  size_t bytes = 4 * kFramingBytes;
  batch.next_cursor = state.values.scan(cursor, count, [&](const std::string& key) {
    if (!out.fits(bytes) || !glob_matches(pattern, key)) return;
    batch.keys.push_back(&key);
    bytes += kFramingBytes + key.size();
  });
  if (!out.fits(bytes)) return fail(std::string(resp::kReplyTooLarge));
  return batch;
}

void write_keys(const KeyBatch& batch, Replies& out) {
  out.list(batch.keys.size());
  for (const std::string* key : batch.keys) out.text(*key);
}

void list_keys(const StoreState& state, Words words, Replies& out) {
  const Result<KeyBatch> batch = find_keys(state, 0, SIZE_MAX, words[1], out);
  batch ? write_keys(*batch, out) : out.error(batch.error().text);
}

void scan_keys(const StoreState& state, Words words, Replies& out) {
  const std::optional<uint64_t> cursor = parse_integer<uint64_t>(words[1]);
  if (!cursor) return out.error("ERR invalid cursor");
  std::string_view pattern = "*";
  size_t count = kDefaultScanCount;
  bool wants_strings = true;
  for (size_t i = 2; i < words.size(); i += 2) {
    const bool has_value = i + 1 < words.size();
    if (has_value && same_word(words[i], "MATCH")) {
      pattern = words[i + 1];
    } else if (has_value && same_word(words[i], "TYPE")) {
      wants_strings = same_word(words[i + 1], "STRING");
    } else if (has_value && same_word(words[i], "COUNT")) {
      const std::optional<int64_t> given = canonical_integer(words[i + 1]);
      if (!given) return out.error(kNotAnInteger);
      if (*given < 1) return out.error("ERR syntax error: COUNT must be at least 1");
      count = static_cast<size_t>(*given);
    } else {
      return out.error(syntax_error_near(words[i], "SCAN", kScanUsage));
    }
  }
  const Result<KeyBatch> batch = wants_strings ? find_keys(state, *cursor, count, pattern, out) : Result<KeyBatch>(KeyBatch{});
  if (!batch) return out.error(batch.error().text);
  out.list(2);
  out.text(std::to_string(batch->next_cursor));
  write_keys(*batch, out);
}

// --- writing

/// Every change to a key goes through this function or the next, so that WATCH notices it.
void put_value(StoreState& state, std::string_view key, std::string_view value) {
  state.watches.record_write(key);
  state.values.assign(key, value);
}

bool erase_value(StoreState& state, std::string_view key) {
  const bool existed = state.values.erase(key);
  if (existed) state.watches.record_write(key);
  return existed;
}

/// SET key value [NX|XX|IFEQ old] [GET]
void set(StoreState& state, Words words, Replies& out) {
  if (words.size() == 3) {
    put_value(state, words[1], words[2]);
    return out.status("OK");
  }
  if (const Result<void> supported = check_supported(words); !supported) return out.error(supported.error().text);
  const std::string* old = state.values.find(words[1]);
  const bool may_repeat = state.entry_version > 1;
  bool acts = true, tells_old = false;
  std::string_view condition;
  for (size_t i = 3; i < words.size(); ++i) {
    const std::string_view option = words[i];
    const bool on_existence = same_word(option, "NX") || same_word(option, "XX");
    if (same_word(option, "GET") && (!tells_old || may_repeat)) {
      tells_old = true;
    } else if (same_word(option, "IFEQ") && i + 1 < words.size() && condition.empty()) {
      condition = option;
      const std::string_view expected = words[++i];
      acts = old != nullptr && *old == expected;
    } else if (on_existence && (condition.empty() || (may_repeat && same_word(option, condition)))) {
      condition = option;
      acts = (old != nullptr) == same_word(option, "XX");
    } else {
      return out.error(syntax_error_near(option, "SET", kSetUsage));
    }
  }
  if (tells_old)
    tell(out, old);
  else if (acts)
    out.status("OK");
  else
    out.null();
  if (acts) put_value(state, words[1], words[2]);
}

void setnx(StoreState& state, Words words, Replies& out) {
  const bool absent = state.values.find(words[1]) == nullptr;
  if (absent) put_value(state, words[1], words[2]);
  out.number(absent ? 1 : 0);
}

void mset(StoreState& state, Words words, Replies& out) {
  if (words.size() % 2 == 0) return out.error(arity_error("MSET"));
  for (size_t i = 1; i < words.size(); i += 2) put_value(state, words[i], words[i + 1]);
  out.status("OK");
}

void del(StoreState& state, Words words, Replies& out) {
  out.number(std::count_if(words.begin() + 1, words.end(), [&](auto key) { return erase_value(state, key); }));
}

void append(StoreState& state, Words words, Replies& out) {
  const std::string* old = state.values.find(words[1]);
  std::string value = old == nullptr ? "" : *old;
  if (value.size() + words[2].size() > kMostValueBytes) return out.error("ERR string exceeds maximum allowed size (1 MiB)");
  value += words[2];
  out.number(static_cast<int64_t>(value.size()));
  put_value(state, words[1], value);
}

void add(StoreState& state, std::string_view key, std::optional<int64_t> change, bool subtract, Replies& out) {
  const std::string* old = state.values.find(key);
  const std::optional<int64_t> value = old == nullptr ? 0 : counter_of(state, *old);
  int64_t sum = 0;
  if (!value || !change) return out.error(kNotAnInteger);
  if (subtract && *change == INT64_MIN && state.entry_version > 1) return out.error("ERR decrement would overflow");
  if (subtract ? __builtin_sub_overflow(*value, *change, &sum) : __builtin_add_overflow(*value, *change, &sum))
    return out.error("ERR increment or decrement would overflow");
  put_value(state, key, std::to_string(sum));
  out.number(sum);
}
void incr(StoreState& state, Words words, Replies& out) { add(state, words[1], 1, false, out); }
void decr(StoreState& state, Words words, Replies& out) { add(state, words[1], 1, true, out); }
void incrby(StoreState& state, Words words, Replies& out) { add(state, words[1], counter_of(state, words[2]), false, out); }
void decrby(StoreState& state, Words words, Replies& out) { add(state, words[1], counter_of(state, words[2]), true, out); }

// --- sessions

/// No other entry has its position, so the number never comes again.
void session(StoreState& state, Words, Replies& out) {
  state.sessions.put(state.position, {0, "", state.time_ms});
  out.number(static_cast<int64_t>(state.position));
}

/// ONCE session n command…
void once(StoreState& state, Words words, Replies& out) {
  const auto id = parse_integer<uint64_t>(words[1]), number = parse_integer<uint64_t>(words[2]);
  const Result<const ClientCommand*> command = find_logged_command(words.subspan(3), state.entry_version);
  if (!id || !number || *number == 0) return out.error("ERR ONCE requires a session ID from SESSION and a sequence number of at least 1");
  if (!command) return out.error(command.error().text);
  if ((*command)->write == nullptr || (*command)->write == once || (*command)->write == session)
    return out.error(concat("ERR ONCE applies only to commands that write keys, not to ", (*command)->name));
  const SequenceCheck check = state.sessions.check(*id, *number);
  if (check == SequenceCheck::no_session) return out.error("NOSESSION the session has expired or does not exist; start a new one with SESSION");
  const ClientSession* known = state.sessions.find(*id);
  if (check == SequenceCheck::stale)
    return out.error(concat("ERR sequence number ", *number, " is stale: the session has already executed number ", known->number));
  std::string answer;
  if (check == SequenceCheck::repeat) {
    answer = known->answer;
  } else {
    PAXO_ASSERT(*number > known->number);  // A command takes effect at most once.
    Replies kept(answer);
    (*command)->write(state, words.subspan(3), kept);
  }
  out.fits(answer.size()) ? out.copy(answer) : out.error(resp::kReplyTooLarge);
  state.sessions.put(*id, {*number, std::move(answer), state.time_ms});
}

// --- the table

constexpr ClientCommand kCommands[] = {
    {"GET", "key", 2, 2, 1, 1, 1, get, nullptr, "Returns the value of a key"},
    {"SET", kSetUsage, 3, kMany, 1, 1, 1, nullptr, set, "Sets a key, with an optional condition"},
    {"DEL", "key [key ...]", 2, kMany, 1, -1, 1, nullptr, del, "Deletes keys"},
    {"EXISTS", "key [key ...]", 2, kMany, 1, -1, 1, exists, nullptr, "Counts the given keys that exist"},
    {"APPEND", "key value", 3, 3, 1, 1, 1, nullptr, append, "Appends to a value"},
    {"STRLEN", "key", 2, 2, 1, 1, 1, strlen, nullptr, "Returns the length of a value"},
    {"INCR", "key", 2, 2, 1, 1, 1, nullptr, incr, "Adds 1 to an integer value"},
    {"DECR", "key", 2, 2, 1, 1, 1, nullptr, decr, "Subtracts 1 from an integer value"},
    {"INCRBY", "key increment", 3, 3, 1, 1, 1, nullptr, incrby, "Adds to an integer value"},
    {"DECRBY", "key decrement", 3, 3, 1, 1, 1, nullptr, decrby, "Subtracts from an integer value"},
    {"MGET", "key [key ...]", 2, kMany, 1, -1, 1, mget, nullptr, "Reads several keys atomically"},
    {"MSET", "key value [key value ...]", 3, kMany, 1, -1, 2, nullptr, mset, "Sets several keys atomically"},
    {"SESSION", "", 1, 1, 0, 0, 0, nullptr, session, "Starts a session for exactly-once writes"},
    {"ONCE", "session sequence command [argument ...]", 4, kMany, 0, 0, 0, nullptr, once, "Runs a write at most once"},
    {"PING", "[message]", 1, 2, 0, 0, 0, nullptr, nullptr, "Tests the connection"},
    {"ECHO", "message", 2, 2, 0, 0, 0, nullptr, nullptr, "Returns the message"},
    {"HELLO", "[2|3 [SETNAME name]]", 1, kMany, 0, 0, 0, nullptr, nullptr, "Selects the RESP version"},
    {"SELECT", "0", 2, 2, 0, 0, 0, nullptr, nullptr, "Selects the only database"},
    {"CLIENT", "ID|GETNAME|SETNAME name|SETINFO attribute value", 2, kMany, 0, 0, 0, nullptr, nullptr, "Identifies the connection"},
    {"COMMAND", "[COUNT|LIST|INFO [name ...]|DOCS [name ...]]", 1, kMany, 0, 0, 0, nullptr, nullptr, "Describes the commands"},
    {"CONFIG", "GET pattern [pattern ...]", 2, kMany, 0, 0, 0, nullptr, nullptr, "Returns settings"},
    {"QUIT", "", 1, kMany, 0, 0, 0, nullptr, nullptr, "Closes the connection"},
    {"READONLY", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Allows stale local reads on this connection"},
    {"READWRITE", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Restores linearizable reads on this connection"},
    {"INFO", "[section ...]", 1, kMany, 0, 0, 0, nullptr, nullptr, "Returns the server's status"},
    {"MEMBERS", "[ADD|REMOVE|PROMOTE id [FORCE]]", 1, 4, 0, 0, 0, nullptr, nullptr, "Lists or changes the cluster's members"},
    {"LEAD", "id", 2, 2, 0, 0, 0, nullptr, nullptr, "Transfers leadership"},
    {"SNAPSHOT", "[LOCAL]", 1, 2, 0, 0, 0, nullptr, nullptr, "Writes a backup and returns its path"},
    {"SETNX", "key value", 3, 3, 1, 1, 1, nullptr, setnx, "Sets a key unless it exists"},
    {"TYPE", "key", 2, 2, 1, 1, 1, type_of_key, nullptr, "Returns the type of a key"},
    {"DBSIZE", "", 1, 1, 0, 0, 0, dbsize, nullptr, "Returns the number of keys"},
    {"KEYS", "pattern", 2, 2, 0, 0, 0, list_keys, nullptr, "Returns all keys that match a pattern"},
    {"SCAN", kScanUsage, 2, kMany, 0, 0, 0, scan_keys, nullptr, "Iterates over the keys"},
    {"MULTI", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Starts a transaction"},
    {"EXEC", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Runs the queued commands atomically"},
    {"DISCARD", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Abandons the transaction"},
    {"WATCH", "key [key ...]", 2, kMany, 1, -1, 1, nullptr, nullptr, "Makes the next transaction run only if these keys stay unchanged"},
    {"UNWATCH", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Forgets the watched keys"},
    {"RESET", "", 1, 1, 0, 0, 0, nullptr, nullptr, "Resets the connection's state"},
};

struct Subcommand {
  std::string_view command, name;
  uint16_t min_words, max_words;  ///< Including both names.
};

constexpr Subcommand kSubcommands[] = {
    {"CLIENT", "ID", 2, 2},       {"CLIENT", "GETNAME", 2, 2}, {"CLIENT", "SETNAME", 3, 3},   {"CLIENT", "SETINFO", 4, 4},
    {"COMMAND", "COUNT", 2, 2},   {"COMMAND", "LIST", 2, 2},   {"COMMAND", "INFO", 2, kMany}, {"COMMAND", "DOCS", 2, kMany},
    {"CONFIG", "GET", 3, kMany},  {"MEMBERS", "ADD", 3, 4},    {"MEMBERS", "REMOVE", 3, 4},
    {"MEMBERS", "PROMOTE", 3, 4}, {"SNAPSHOT", "LOCAL", 2, 2},
};

/// Fails with an error line if `command` has subcommands and `words` do not name one with the right number of arguments.
Result<void> check_subcommand(const ClientCommand& command, Words words) {
  if (command.read != nullptr || command.write != nullptr || words.size() == 1) return {};
  bool has_subcommands = false;
  for (const Subcommand& each : kSubcommands) {
    if (each.command != command.name) continue;
    has_subcommands = true;
    if (!same_word(words[1], each.name)) continue;
    if (words.size() < each.min_words || words.size() > each.max_words) return fail(arity_error(concat(command.name, "|", each.name)));
    return {};
  }
  if (!has_subcommands) return {};
  return fail(concat("ERR unknown subcommand ", quote(words[1]), "; usage: ", command.name, " ", command.arguments));
}

/// `State` is const for a read-only transaction.
template <class State>
void run_each_command(State& state, std::string_view commands, Replies& out) {
  constexpr bool kMayWrite = !std::is_const_v<State>;
  std::vector<std::string_view> words;
  std::vector<const ClientCommand*> found;
  for (std::string_view rest = commands; !rest.empty();) {
    const resp::Parsed parsed = resp::read_command(rest, words);
    if (parsed.state != resp::Parsed::State::whole || words.empty()) return out.error("EXECABORT the transaction is malformed");
    const ClientCommand* command = find_client_command(words).value_or(nullptr);
    if (command == nullptr || (command->read == nullptr && (!kMayWrite || command->write == nullptr || command->write == session)))
      return out.error(concat("EXECABORT the transaction cannot run ", quote(words[0])));
    found.push_back(command);
    rest.remove_prefix(parsed.bytes);
  }
  out.list(found.size());
  for (const ClientCommand* command : found) {
    commands.remove_prefix(resp::read_command(commands, words).bytes);
    if (command->read != nullptr)
      command->read(state, words, out);
    else if constexpr (kMayWrite)
      command->write(state, words, out);
  }
}

/// Returns the command that ONCE wraps, or `words` itself for any other command.
Words without_once(Words words) { return words.size() > 3 && same_word(words[0], "ONCE") ? words.subspan(3) : words; }

}  // namespace

std::span<const ClientCommand> client_commands() { return kCommands; }

Result<const ClientCommand*> find_client_command(Words words) {
  PAXO_ASSERT(!words.empty());
  const ClientCommand* command = client_command_named(words[0]);
  if (command == nullptr) return fail(concat("ERR unknown command ", quote(words[0]), "; COMMAND LIST shows the supported commands"));
  if (words.size() < command->least_words || words.size() > command->most_words) return fail(arity_error(command->name));
  if (const Result<void> valid = check_subcommand(*command, words); !valid) return fail(valid.error().text);
  for (const std::string_view word : words)
    if (word.size() > kMostValueBytes) return fail(kValueTooLarge);
  const size_t last = command->last_key < 0 ? words.size() - 1 : static_cast<size_t>(command->last_key);
  for (size_t i = command->first_key; i != 0 && i <= last; i += command->key_step)
    if (words[i].size() > kMostKeyBytes) return fail("ERR key is too long: the limit is 1 KiB");
  return command;
}

Result<const ClientCommand*> find_logged_command(Words words, uint8_t entry_version) {
  // ONCE puts any command into the log, valid or not. What version 1 rejected there must stay without effect.
  if (entry_version == 1 && same_word(words[0], "SETNX")) return fail(concat("ERR unknown command ", quote(words[0])));
  if (entry_version == 1 && same_word(words[0], "SET") && words.size() > 6) return fail(arity_error("SET"));
  return find_client_command(words);
}

const ClientCommand* client_command_named(std::string_view name) {
  for (const ClientCommand& command : kCommands)
    if (same_word(name, command.name)) return &command;
  return nullptr;
}

Result<void> check_supported(Words words) {
  words = without_once(words);
  if (!same_word(words[0], "SET")) return {};
  for (size_t i = 3; i < words.size(); i += same_word(words[i], "IFEQ") ? 2 : 1)
    for (const std::string_view option : {"EX", "PX", "EXAT", "PXAT", "KEEPTTL"})
      if (same_word(words[i], option)) return fail(kNoExpiry);
  return {};
}

bool is_cluster_command(const ClientCommand& command, Words words) {
  return command.name == "LEAD" || command.name == "SNAPSHOT" || (command.name == "MEMBERS" && words.size() > 1);
}

/// Returns whether the command is a SET that replies with the previous value.
static bool is_set_with_get(Words words) {
  const auto is_get = [](std::string_view word) { return same_word(word, "GET"); };
  return words.size() > 3 && same_word(words[0], "SET") && std::ranges::any_of(words.subspan(3), is_get);
}

size_t reply_bound(const ClientCommand& command, Words words) {
  if (command.read == list_keys || command.read == scan_keys) return resp::kMaxReplyBytes;
  if (command.read == get || command.read == mget) return std::min((words.size() - 1) * kMostValueBytes, resp::kMaxReplyBytes);
  // A repeated ONCE returns the stored reply, whichever command it wraps.
  if (command.write == once) return kMostValueBytes;
  return is_set_with_get(words) ? kMostValueBytes : 0;
}

size_t expected_reply_bytes(const StoreState& state, const ClientCommand& command, Words words) {
  if (command.read == list_keys || command.read == scan_keys) {
    size_t count = command.read == list_keys ? SIZE_MAX : kDefaultScanCount;
    for (size_t i = 2; i + 1 < words.size(); i += 2)
      if (same_word(words[i], "COUNT")) count = parse_integer<size_t>(words[i + 1]).value_or(0);
    return std::min(std::min(count, state.values.size()) * (kMostKeyBytes + kFramingBytes), state.values.bytes());
  }
  const auto size_at = [&](std::string_view key) {
    const std::string* value = state.values.find(key);
    return value == nullptr ? 0 : value->size();
  };
  if (command.read == get || command.read == mget) {
    size_t bytes = 0;
    for (const std::string_view key : words.subspan(1)) bytes += size_at(key);
    return bytes;
  }
  if (command.write == once) {
    const uint64_t id = parse_integer<uint64_t>(words[1]).value_or(0), number = parse_integer<uint64_t>(words[2]).value_or(0);
    if (state.sessions.check(id, number) == SequenceCheck::repeat) return state.sessions.find(id)->size();
    words = words.subspan(3);
  }
  return is_set_with_get(words) ? size_at(words[1]) : 0;
}

size_t reply_overhead_bound(const ClientCommand& command, Words words) {
  constexpr size_t kLineBytes = 256;  // the description of one command
  constexpr size_t kStatusBytes = 8u << 10;
  if (command.read != nullptr || command.write != nullptr) return words.size() * kFramingBytes;
  if (command.name == "PING" || command.name == "ECHO") return kFramingBytes + words.back().size();
  return command.name == "COMMAND" ? kLineBytes * std::max(words.size(), std::size(kCommands)) : kStatusBytes;
}

void run_transaction(StoreState& state, std::string_view commands, Replies& out) { run_each_command(state, commands, out); }

void run_read_only_transaction(const StoreState& state, std::string_view commands, Replies& out) { run_each_command(state, commands, out); }

}  // namespace paxoscope::native
