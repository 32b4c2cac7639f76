#include "node/store/key_values.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "node/store/command_entry.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace {

struct ValueRow {
  std::string key, value;
};
template <class A>
void fields(A& a, ValueRow& m) {
  a(m.key, m.value);
}

struct SessionRow {
  uint64_t id = 0;
  ClientSession session;
};
template <class A>
void fields(A& a, SessionRow& m) {
  a(m.id, m.session.number, m.session.answer, m.session.time_ms);
}

/// A part in this format is followed by a list of WatchedKey, which format 1 lacks.
constexpr uint32_t kFormatWithWatches = 2;

/// What a snapshot consists of. The sessions come first, in their order, which decides who ends.
struct Part {
  uint32_t format = kFormatWithWatches;
  LogIndex position = 0;
  uint64_t time_ms = 0;
  std::vector<SessionRow> sessions;
  std::vector<ValueRow> values;
};
template <class A>
void fields(A& a, Part& m) {
  a(m.format, m.position, m.time_ms, m.sessions, m.values);
}

/// Reads the state as it was when this began.
class StateParts final : public Parts {
 public:
  StateParts(std::shared_ptr<StoreState> state, size_t part_bytes)
      : state_(std::move(state)), part_bytes_(std::max<size_t>(part_bytes, 1)), position_(state_->position), time_ms_(state_->time_ms) {
    state_->sessions.start_reading();
    state_->values.start_reading();
    state_->watches.rows().start_reading();
  }
  ~StateParts() override {
    state_->sessions.stop_reading();
    state_->values.stop_reading();
    state_->watches.rows().stop_reading();
  }

  std::string next() override {
    Part part;
    part.position = position_;
    part.time_ms = time_ms_;
    size_t bytes = 0;
    const auto see_session = [&](uint64_t id, const ClientSession& session) {
      part.sessions.push_back({id, session});
      bytes += sizeof(SessionRow) + session.size();
    };
    const auto see_value = [&](const std::string& key, const std::string& value) {
      part.values.push_back({key, value});
      bytes += sizeof(ValueRow) + key.size() + value.size();
    };
    std::vector<WatchedKey> watches;
    const auto see_watch = [&](const std::string& key, LogIndex since) {
      watches.push_back({key, since});
      bytes += sizeof(WatchedKey) + key.size();
    };
    while (bytes < part_bytes_ && (state_->sessions.read_next(see_session) || state_->values.read_next(see_value) ||
                                   state_->watches.rows().read_next(see_watch))) {
    }
    if (bytes == 0 && began_) return "";
    began_ = true;
    ByteWriter out;
    out.value(part);
    out.value(watches);
    return out.take();
  }

 private:
  std::shared_ptr<StoreState> state_;
  size_t part_bytes_;
  LogIndex position_;
  uint64_t time_ms_;
  bool began_ = false;  ///< an empty state has a part, too
};

void end_old_sessions(StoreState& state) {
  const auto is_idle = [&](const ClientSession& session) { return state.time_ms - session.time_ms >= KeyValues::kMostRestMs; };
  state.sessions.expire({KeyValues::kMostSessions}, is_idle);
}

void apply_watch(StoreState& state, resp::Words keys, resp::Replies& out) {
  for (const std::string_view key : keys) state.watches.watch(key, state.position);
  out.number(static_cast<int64_t>(state.position));
}

void apply_command_entry(StoreState& state, const CommandEntry& entry, resp::Replies& out) {
  if (entry.words.empty()) return out.error("ERR the log entry does not contain a command");
  state.entry_version = entry.version;
  if (!state.watches.unchanged(entry.watched)) return out.null_list();
  if (!entry.transaction.empty()) return run_transaction(state, entry.transaction, out);
  const Result<const ClientCommand*> command = find_logged_command(entry.words, entry.version);
  if (!command) return out.error(command.error().text);
  if (entry.version == 3) return apply_watch(state, resp::Words(entry.words).subspan(1), out);
  if ((*command)->write == nullptr) return out.error("ERR the log entry contains a command that is not a write");
  (*command)->write(state, entry.words, out);
}

}  // namespace

std::string KeyValues::apply(LogIndex position, const Request& request) {
  Result<std::string> answer = try_apply(position, request);
  return answer ? std::move(*answer) : resp::error_reply("ERR " + answer.error().text);
}

bool KeyValues::is_well_formed(const Request& request) const { return decode_command_entry(request.command).has_value(); }

Result<std::string> KeyValues::try_apply(LogIndex position, const Request& request) {
  return try_apply_command(position, request.command, request.time_ms);
}

Result<std::string> KeyValues::try_apply_command(LogIndex position, std::string_view command, uint64_t time_ms) {
  PAXO_ASSERT(position > state_->position);
  if (const Result<void> decoded = decode_command_entry(command, entry_); !decoded) return fail(decoded.error().text);
  state_->position = position;
  state_->time_ms = std::max(state_->time_ms, time_ms);
  end_old_sessions(*state_);
  std::string answer;
  resp::Replies out(answer);
  apply_command_entry(*state_, entry_, out);
  return answer;
}

std::unique_ptr<Parts> KeyValues::snapshot() { return std::make_unique<StateParts>(state_, part_bytes_); }

Result<void> KeyValues::restore(Parts& parts) {
  auto state = std::make_shared<StoreState>();
  for (std::string bytes = parts.next(); !bytes.empty(); bytes = parts.next()) {
    Part part;
    Reader in(bytes);
    in.value(part);
    std::vector<WatchedKey> watches;
    if (part.format == kFormatWithWatches) in.value(watches);
    if (!in.done() || (part.format != 1 && part.format != kFormatWithWatches))
      return fail("the snapshot is not a key-value snapshot in a format that this version supports");
    state->position = part.position;
    state->time_ms = part.time_ms;
    for (SessionRow& row : part.sessions) state->sessions.put(row.id, std::move(row.session));
    for (ValueRow& row : part.values) state->values.put(row.key, std::move(row.value));
    for (const WatchedKey& row : watches) state->watches.rows().put(row.key, row.position);
  }
  state_ = std::move(state);
  return {};
}

}  // namespace paxoscope::native
