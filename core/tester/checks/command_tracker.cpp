#include "checks/command_tracker.h"

#include "base/assert.h"

namespace paxoscope::testing::checks {

void CommandTracker::add_sent(const Message& message) {
  for (const int64_t command : message.raft.commands) {
    add_holder(command, message.from);
    visible_in_messages_ = true;
  }
}

void CommandTracker::add_delivered(const Message& message) {
  for (const int64_t command : message.raft.commands) {
    CommandFacts& known = edit(command);
    known.received |= server_bit(message.to);
    ++known.unrefused[message.to - 1];
  }
}

void CommandTracker::add_refused(const Message& request) {
  for (const int64_t command : request.raft.commands)
    if (uint32_t& count = edit(command).unrefused[request.to - 1]; count > 0) --count;
}

void CommandTracker::add_proposed(const Event& event, EventIndex index) {
  if (!is_command(event.command)) return;
  // A server that says no may still keep the command, or forward it.
  CommandFacts& known = add_holder(event.command, event.server);
  if (event.accepted && known.proposed == kNever) known.proposed = index;
}

void CommandTracker::add_applied(const Event& event, EventIndex index, int64_t highest_leader_term) {
  if (!is_command(event.command)) return;
  add_holder(event.command, event.server).applied_by |= server_bit(event.server);
  add_committed(event.command, event.index, index, highest_leader_term);
}

bool CommandTracker::add_committed(int64_t command, int64_t wire_index, EventIndex index,
                                   int64_t highest_leader_term) {
  CommandFacts& known = edit(command);
  if (known.applied != kNever) return false;
  known.applied = index;
  known.applied_index = wire_index;
  known.applied_term = highest_leader_term;
  applied_.push_back(command);
  return true;
}

void CommandTracker::add_true_log(ServerId server, const std::vector<LogEntry>* before,
                                  const std::vector<LogEntry>& log) {
  dropped_.clear();
  if (before != nullptr)
    for (const LogEntry& entry : *before) {
      if (!is_command(entry.command)) continue;
      edit(entry.command).stored &= ~server_bit(server);
      dropped_.push_back(entry.command);
    }
  for (const LogEntry& entry : log) {
    if (!is_command(entry.command)) continue;
    CommandFacts& known = add_holder(entry.command, server);
    known.stored |= server_bit(server);
    logs_readable_ = true;
    logs_keep_applied_ |= contains(known.applied_by, server);
  }
  std::erase_if(dropped_, [&](int64_t command) { return contains(facts(command).stored, server); });
}

const CommandFacts& CommandTracker::facts(int64_t command) const {
  static constexpr CommandFacts kBlank;
  const bool known = is_command(command) && static_cast<size_t>(command - kFirstCommand) < facts_.size();
  return known ? facts_[command - kFirstCommand] : kBlank;
}

ServerSet CommandTracker::holders(int64_t command) const {
  const CommandFacts& known = facts(command);
  PAXO_ASSERT(((known.stored | known.applied_by) & ~known.had) == 0 && (known.had & ~known.received) == 0);
  // Only the true log can confirm that a refusal stored nothing.
  if (!logs_readable_) return known.received;
  ServerSet servers = known.had;
  for (const ServerId server : servers_in(known.received))
    if (known.unrefused[server - 1] > 0) servers |= server_bit(server);
  return servers;
}

CommandFacts& CommandTracker::edit(int64_t command) {
  PAXO_ASSERT(is_command(command));
  const auto position = static_cast<size_t>(command - kFirstCommand);
  if (position >= facts_.size()) facts_.resize(position + 1);
  return facts_[position];
}

CommandFacts& CommandTracker::add_holder(int64_t command, ServerId server) {
  CommandFacts& known = edit(command);
  known.received |= server_bit(server);
  known.had |= server_bit(server);
  return known;
}

}  // namespace paxoscope::testing::checks
