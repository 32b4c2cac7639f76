#include "node/host/session_table.h"

#include <utility>
#include <vector>

#include "replica/codec.h"

namespace paxoscope::native {

namespace {

/// Each part of the table starts with one of these marks, so that a reader knows where the table ends.
constexpr char kMoreTableParts = '+';
constexpr char kLastTablePart = '.';

class SessionParts final : public Parts {
 public:
  SessionParts(std::string table, std::unique_ptr<Parts> machine)
      : table_(std::move(table)), machine_(std::move(machine)) {}

  std::string next() override {
    if (offset_ == table_.size()) return machine_->next();
    const std::string piece = table_.substr(offset_, kMostBytes / 8);
    offset_ += piece.size();
    return (offset_ == table_.size() ? kLastTablePart : kMoreTableParts) + piece;
  }

 private:
  std::string table_;
  size_t offset_ = 0;
  std::unique_ptr<Parts> machine_;
};

}  // namespace

const SessionTable::Session* SessionTable::find(uint64_t id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : &*found->second;
}

void SessionTable::put(Session session) {
  const uint64_t id = session.id;
  erase(id);
  reply_bytes_ += session.reply.size();
  by_id_[id] = by_age_.insert(by_age_.end(), std::move(session));
  while (by_age_.size() > kMaxSessions || (reply_bytes_ > kMaxReplyBytes && by_age_.size() > 1))
    erase(by_age_.front().id);
}

void SessionTable::erase(uint64_t id) {
  const auto found = by_id_.find(id);
  if (found == by_id_.end()) return;
  reply_bytes_ -= found->second->reply.size();
  by_age_.erase(found->second);
  by_id_.erase(found);
}

std::unique_ptr<Parts> SessionTable::snapshot_before(std::unique_ptr<Parts> machine) const {
  ByteWriter table;
  table.value(std::vector<Session>(by_age_.begin(), by_age_.end()));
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
  *this = {};
  for (Session& session : sessions) put(std::move(session));
  return true;
}

}  // namespace paxoscope::native
