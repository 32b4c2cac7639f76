// The facts that several checks draw from a transcript, kept up to date event by event.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "checks/command_tracker.h"
#include "checks/vote_kinds.h"
#include "checks/wire_log.h"
#include "model/transcript.h"

namespace paxoscope::testing::checks {

struct MessageFacts {
  EventIndex delivered = kNever;  ///< The first time.
  MessageId reply = 0;            ///< It may be a guess, if replies are unpaired.
};

struct OperationFacts {
  EventIndex invoked = kNever;
  EventIndex answered = kNever;  ///< The first answer. It counts even if the client had given up.
};

/// The first sign that a server leads a term.
struct Leadership {
  ServerId server = 0;
  EventIndex event = 0;
};

/// A follower's successful reply to a request that carried a client command.
struct Acknowledgement {
  MessageId reply = 0;
  std::optional<int64_t> index = {};  ///< As the request numbers it.
  std::optional<int64_t> entry_term = {};
};

struct ServerFacts {
  EventIndex started = 0;
  EventIndex crashed = kNever;  ///< The latest crash.
  std::optional<TermRange> true_terms = {};
  bool asked_for_votes = false;
  std::shared_ptr<const ServerState> logged_state = {};  ///< The latest state that had a log.
  EventIndex logged_at = kNever;
  EventIndex previously_logged_at = kNever;
  int64_t led_term = 0;           ///< The latest term that it has led.
  int64_t heard_leader_term = 0;  ///< The highest term of a delivered message that may have changed its log.
  int64_t heard_commit = -1;      ///< The highest leaderCommit that was delivered to it.
  /// How far any snapshot that it ever took or received reaches, by the service's indexes and by the
  /// messages'.
  int64_t snapshot_index = 0, snapshot_wire_index = -1;
  int64_t acknowledged_term = 0;
  std::map<int64_t, Acknowledgement> acknowledged = {};  ///< By command, in `acknowledged_term`.

  /// Whether it must still have what it acknowledged. Only the leader of a later term may replace that.
  [[nodiscard]] bool bound_by_acknowledgements() const { return heard_leader_term <= acknowledged_term; }
  [[nodiscard]] bool restarted_since(EventIndex event) const { return started > event; }
};

/// Wherever a fact is uncertain, it errs in the program's favor.
/// Events are added in order: a message is sent before it is delivered or answered, and an operation is
/// invoked once. A server's `led_term` is 0 or a term with a known leader.
class Evidence {
 public:
  explicit Evidence(uint32_t servers);

  void add(const Transcript& transcript, EventIndex index);

  [[nodiscard]] uint32_t server_count() const { return static_cast<uint32_t>(servers_.size()); }
  [[nodiscard]] bool is_majority(ServerSet servers) const { return count_of(servers) > server_count() / 2; }
  [[nodiscard]] ServerSet all_servers() const { return (ServerSet{1} << server_count()) - 1; }
  [[nodiscard]] const ServerFacts& server(ServerId id) const { return servers_[id - 1]; }
  [[nodiscard]] const MessageFacts& message(MessageId id) const { return messages_[id - 1]; }
  /// Returns blank facts for an operation that has not been invoked.
  [[nodiscard]] OperationFacts operation(int64_t id) const;
  [[nodiscard]] const CommandTracker& commands() const { return commands_; }
  [[nodiscard]] const WireLog& wire() const { return wire_; }
  [[nodiscard]] const VoteKinds& vote_kinds() const { return vote_kinds_; }

  /// Returns the term that the latest event shows its server to lead.
  [[nodiscard]] std::optional<int64_t> claimed_term() const { return claimed_term_; }
  /// Returns the write or cas that the latest event is the first to call successful, or 0.
  [[nodiscard]] int64_t confirmed_operation() const { return confirmed_operation_; }
  /// Returns the command that the latest event is the first to show committed, or 0.
  [[nodiscard]] int64_t newly_committed() const { return newly_committed_; }
  /// Whether an AppendEntries has carried an entry with the number of an operation of this kind.
  [[nodiscard]] bool appears_in_entries(OperationKind kind) const {
    return (kinds_in_entries_ & (1U << static_cast<uint32_t>(kind))) != 0;
  }
  /// Returns the highest term that has had a leader, or 0.
  [[nodiscard]] int64_t latest_leader_term() const { return leaders_.empty() ? 0 : leaders_.rbegin()->first; }
  /// Returns the first known leader of `term`, or null.
  [[nodiscard]] const Leadership* leader_of(int64_t term) const;
  [[nodiscard]] bool leads(ServerId server, int64_t term) const;
  /// Whether a server has led the latest term that it is known to have reached, and has not restarted since.
  [[nodiscard]] bool acts_as_leader(ServerId id) const;
  [[nodiscard]] ServerSet past_leaders() const { return past_leaders_; }

  /// Whether WireLog is reliable and has seen every way in which entries travel.
  [[nodiscard]] bool wire_is_complete() const { return wire_.reliable() && !other_transfers_; }
  /// Whether a snapshot that the server took or received may include the command.
  [[nodiscard]] bool snapshot_covers(ServerId id, int64_t command) const;
  /// Returns the servers that created or received the entry, also within a snapshot.
  [[nodiscard]] ServerSet receivers(const WireEntry& entry) const;

 private:
  void add_sent(const Transcript& transcript, const Message& message, EventIndex index);
  void add_append(const Transcript& transcript, const Message& append);
  void add_acknowledgement(const Message& request, const Message& reply);
  void add_delivered(const Message& message, EventIndex index);
  void add_node_append(const Transcript& transcript, const Message& append, EventIndex index);
  void add_client_event(const Transcript& transcript, const Event& event, EventIndex index);
  void add_committed(const WireEntry* entry, EventIndex index);
  void add_state(const Event& event, EventIndex index);
  void add_leadership(ServerId id, int64_t term, EventIndex index);

  std::vector<ServerFacts> servers_;
  std::vector<MessageFacts> messages_;
  std::vector<OperationFacts> operations_;
  std::map<int64_t, Leadership> leaders_;
  CommandTracker commands_;
  WireLog wire_;
  VoteKinds vote_kinds_;
  std::optional<int64_t> claimed_term_;
  int64_t confirmed_operation_ = 0;
  int64_t newly_committed_ = 0;
  uint32_t kinds_in_entries_ = 0;
  ServerSet past_leaders_ = 0;
  int64_t highest_applied_index_ = 0;
  int64_t highest_wire_index_ = 0;
  bool other_transfers_ = false;
};

/// One event with everything that is known up to and including it.
struct Moment {
  const Transcript& transcript;
  const Evidence& evidence;
  EventIndex index;
  const Event& event;

  /// Returns the message that this event sends or delivers, if it is of this type; otherwise null.
  [[nodiscard]] const Message* sent(RaftType type) const { return message_if(EventType::sent, type); }
  [[nodiscard]] const Message* delivered(RaftType type) const {
    return message_if(EventType::delivered, type);
  }
  /// Returns the server that acts.
  [[nodiscard]] ServerId server() const {
    return event.type == EventType::sent ? transcript.message(event.message).from : event.server;
  }
  [[nodiscard]] const Message& request_of(const Message& reply) const {
    return transcript.message(reply.reply_to);
  }
  [[nodiscard]] EventIndex arrival(const Message& message) const {
    return evidence.message(message.id).delivered;
  }
  [[nodiscard]] std::string name(ServerId id) const { return transcript.name(id); }

 private:
  [[nodiscard]] const Message* message_if(EventType event_type, RaftType type) const {
    if (event.type != event_type) return nullptr;
    const Message& message = transcript.message(event.message);
    return message.raft.type == type ? &message : nullptr;
  }
};

}  // namespace paxoscope::testing::checks
