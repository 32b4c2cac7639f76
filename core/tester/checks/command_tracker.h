// Where each client command has been.
#pragma once

#include <array>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing::checks {

/// Stands for an event that has not happened. It compares as later than every event.
inline constexpr EventIndex kNever = UINT32_MAX;

struct CommandFacts {
  ServerSet received = 0;  ///< It was delivered to them, or they had it.
  ServerSet had = 0;       ///< They were given it by a client, or sent, applied or stored it.
  ServerSet stored = 0;    ///< It is in their last known true log.
  ServerSet applied_by = 0;
  /// For each server, how many messages with the command it has received and not refused.
  std::array<uint32_t, kMaxServers> unrefused = {};
  EventIndex proposed = kNever;  ///< When a leader first accepted it.
  /// When a server first applied it. For a node: when one first told a client or a peer that it is committed.
  EventIndex applied = kNever;
  int64_t applied_index = 0;
  int64_t applied_term = 0;  ///< No leader had a later term when it was first applied.
};

/// Commands are unique, so they identify entries whatever indexes the program uses.
/// A server that stores or has applied a command has had it, and one that has had it has received it.
class CommandTracker {
 public:
  void add_sent(const Message& message);
  void add_delivered(const Message& message);
  void add_refused(const Message& request);
  void add_proposed(const Event& event, EventIndex index);
  void add_applied(const Event& event, EventIndex index, int64_t highest_leader_term);
  /// Records that a node has shown the command to be committed at `wire_index`. Returns false if one had
  /// before.
  bool add_committed(int64_t command, int64_t wire_index, EventIndex index, int64_t highest_leader_term);
  /// `before` is the server's previous true log, which may be null.
  void add_true_log(ServerId server, const std::vector<LogEntry>* before, const std::vector<LogEntry>& log);

  /// Returns blank facts for a command that has not occurred.
  [[nodiscard]] const CommandFacts& facts(int64_t command) const;
  /// Returns the servers that may ever have stored the command.
  [[nodiscard]] ServerSet holders(int64_t command) const;
  /// Returns the applied commands, in the order of their first application.
  [[nodiscard]] const std::vector<int64_t>& applied() const { return applied_; }
  /// Returns the commands that the latest add_true_log() no longer found.
  [[nodiscard]] const std::vector<int64_t>& dropped() const { return dropped_; }

  /// Whether a message has shown a command. If not, the program may encode its entries as bytes.
  [[nodiscard]] bool visible_in_messages() const { return visible_in_messages_; }
  [[nodiscard]] bool logs_readable() const { return logs_readable_; }
  /// Whether a true log has kept an applied entry. If not, it may be only a queue or the log's uncommitted
  /// part.
  [[nodiscard]] bool logs_keep_applied() const { return logs_keep_applied_; }

 private:
  CommandFacts& edit(int64_t command);
  CommandFacts& add_holder(int64_t command, ServerId server);

  std::vector<CommandFacts> facts_;
  std::vector<int64_t> applied_;
  std::vector<int64_t> dropped_;
  bool visible_in_messages_ = false;
  bool logs_readable_ = false;
  bool logs_keep_applied_ = false;
};

}  // namespace paxoscope::testing::checks
