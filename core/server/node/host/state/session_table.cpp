#include "node/host/state/session_table.h"

#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/text.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace {

/// Each part of the table starts with one of these marks, so that a reader knows where the table ends.
constexpr char kMoreTableParts = '+';
constexpr char kLastTablePart = '.';

class SessionParts final : public Parts {
 public:
  SessionParts(std::string table, std::unique_ptr<Parts> machine)
      : table_(std::move(table)), machine_(std::move(machine)) {
    PAXO_ASSERT(!table_.empty());  // Even a table without sessions needs its last part.
  }

  std::string next() override {
    if (offset_ == table_.size()) return machine_->next();
    const std::string piece = table_.substr(offset_, kMostBytes / 8);
    offset_ += piece.size();
    return (offset_ == table_.size() ? kLastTablePart : kMoreTableParts) + piece;
  }
  bool broke_off() const override { return machine_->broke_off(); }

 private:
  std::string table_;
  size_t offset_ = 0;
  std::unique_ptr<Parts> machine_;
};

}  // namespace

SessionTable& SessionTable::operator=(const SessionTable& other) {
  if (this != &other) assign(other.sessions());
  PAXO_ASSERT(rows_->size() == other.rows_->size());
  return *this;
}

void SessionTable::put(Session session) {
  const uint64_t id = session.id;
  rows_->put(id, std::move(session));
  rows_->expire({kMaxSessions, kMaxReplyBytes}, [](const Session&) { return false; });
  PAXO_ASSERT(find(id) != nullptr);
}

Result<SessionTable::Outcome> SessionTable::apply_once(
    uint64_t id, uint64_t sequence, const std::function<Result<std::string>()>& apply_command) {
  const SequenceCheck found = check(id, sequence);
  if (found == SequenceCheck::no_session)
    return Outcome{found, concat("session ", id, " has expired or does not exist; open a new one")};
  const Session& session = *find(id);
  PAXO_ASSERT(session.id == id);
  if (found == SequenceCheck::stale)
    return Outcome{found, concat("sequence number ", sequence,
                                 " is stale: the session has already applied number ", session.sequence)};
  // Exactly once: only a higher number reaches the state machine, and only the same one gets the old reply.
  PAXO_ASSERT(found == SequenceCheck::repeat ? sequence == session.sequence : sequence > session.sequence);
  Result<std::string> reply =
      found == SequenceCheck::repeat ? Result<std::string>(session.reply) : apply_command();
  if (!reply) return tl::unexpected<Error>(reply.error());
  put({id, sequence, *reply});
  return Outcome{found, std::move(*reply)};
}

std::vector<SessionTable::Session> SessionTable::sessions() const {
  std::vector<Session> sessions;
  rows_->start_reading();
  while (rows_->read_next([&](uint64_t, const Session& session) { sessions.push_back(session); })) {
  }
  PAXO_ASSERT(sessions.size() == rows_->size());
  return sessions;
}

void SessionTable::assign(std::vector<Session> sessions) {
  rows_ = std::make_unique<Table>();
  for (Session& session : sessions) put(std::move(session));
}

std::unique_ptr<Parts> SessionTable::snapshot_before(std::unique_ptr<Parts> machine) const {
  ByteWriter table;
  table.value(sessions());
  return std::make_unique<SessionParts>(table.take(), std::move(machine));
}

bool SessionTable::restore(Parts& parts) {
  std::string table;
  for (char mark = kMoreTableParts; mark != kLastTablePart;) {
    const std::string part = parts.next();
    if (!part.starts_with(kMoreTableParts) && !part.starts_with(kLastTablePart)) return false;
    mark = part.front();
    table.append(part, 1);
  }
  std::vector<Session> sessions;
  Reader in(table);
  in.value(sessions);
  if (!in.done()) return false;
  assign(std::move(sessions));
  return true;
}

}  // namespace paxoscope::native
