// Everything that happened in one run of the program under test. Checks, schedules, reports and traces read
// only this.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/types.h"
#include "model/clerks.h"
#include "model/value.h"

namespace paxoscope::testing {

/// Counts the messages of a run from 1, in the order in which they were sent.
using MessageId = uint32_t;

/// Client commands are consecutive integers from here, so that they cannot be mistaken for terms or indexes.
inline constexpr int64_t kFirstCommand = 1'000'001;
inline constexpr int64_t kMaxCommands = 100'000;
constexpr bool is_command(int64_t number) {
  return number >= kFirstCommand && number < kFirstCommand + kMaxCommands;
}

/// How a test is connected to the program. The defaults describe a Go solution to the 6.5840 lab.
struct FrontEnd {
  /// True: messages are datagrams, which may be duplicated and need no reply. False: they are calls, each of
  /// which returns or fails.
  bool one_way = false;
  /// True: the program is a key-value store, and the test plays its clients. False: the test plays the
  /// service on top of the program's log.
  bool clients = false;
  bool restarts = true;  ///< Servers may be crashed and restarted.
  bool exact = true;     ///< Time is virtual. False: a run takes its full length, and does not repeat.
  /// Not `none`: the program is a service on top of its Raft, and the test calls its Clerks. `clients` is
  /// then false.
  ClerkInterface clerks = ClerkInterface::none;

  [[nodiscard]] bool has_clerks() const { return clerks != ClerkInterface::none; }
  bool operator==(const FrontEnd&) const = default;
};

/// Returns the front end of Maelstrom nodes.
constexpr FrontEnd node_front_end(bool restarts, bool exact) {
  return {.one_way = true, .clients = true, .restarts = restarts, .exact = exact};
}

enum class OperationKind : uint8_t { read, write, cas };

/// A client's request to the key-value store.
struct Operation {
  /// A command number of its own. It is the request's `msg_id`, a write's `value` and a cas's `to`, so that
  /// the operation can be found in the servers' messages.
  int64_t id = 0;
  uint32_t client = 0;  ///< From 1: "c1". A client has one open request, and stays with one server.
  ServerId server = 0;
  OperationKind kind = OperationKind::read;
  int64_t key = 0;
  int64_t from = 0;  ///< The value that a cas expects. It is lower than `id`.
};

/// A server's reply to a client.
struct Answer {
  enum class Kind : uint8_t {
    ok,
    missing_key,  ///< Error 20, or a read of null.
    mismatch,     ///< Error 22: a cas found another value.
    failed,       ///< An error that says that nothing happened, such as 11.
    unknown,      ///< Any other reply. The operation may take effect at any time, or never.
  };
  Kind kind = Kind::unknown;
  std::optional<int64_t> value = {};  ///< What a read returned, if that is an integer.
  std::optional<int64_t> code = {};   ///< An error's code.
  std::string text = {};  ///< An error's text, or the JSON of a value that is no integer. At most one line.
};

struct LogEntry {
  std::optional<int64_t> term = {};
  int64_t command = 0;           ///< 0 for an entry without a client command, such as a no-op or a dummy.
  bool unnumbered_read = false;  ///< It holds a client's read, without the number that would identify it.
  bool operator==(const LogEntry&) const = default;
};

enum class RaftType : uint8_t {
  other,
  vote_request,
  vote_reply,
  append,
  append_reply,
  snapshot,
  snapshot_reply
};

/// The members of RaftMessage that come from one field of the body.
enum class RaftField : uint8_t { term, log_index, log_term, leader_commit, accepted, entries };
inline constexpr size_t kRaftFieldCount = static_cast<size_t>(RaftField::entries) + 1;

/// What a message means in Raft. A field that the recognizer did not find is unset.
struct RaftMessage {
  RaftType type = RaftType::other;
  std::optional<int64_t> term = {};
  /// The last entry of a candidate's log, the entry before an append's entries, or a snapshot's last entry.
  std::optional<int64_t> log_index = {}, log_term = {};
  std::optional<int64_t> leader_commit = {};
  std::optional<bool> accepted = {};  ///< For a reply: the vote was granted, or the append succeeded.
  std::vector<LogEntry> entries = {};
  /// For each RaftField, the position from 1 of the body's top-level field that holds it, or 0.
  std::array<uint8_t, kRaftFieldCount> positions = {};
  std::vector<int64_t> commands = {};  ///< The client commands anywhere in the body, whatever its type.

  // Only one-way messages have the following.
  bool pre_vote = false;
  /// It passes on a client's request or the answer to one. It changes no log, so it has no `commands`.
  bool relays = false;
  /// For a reply without Message::reply_to, whose `type` is `other`: what it seems to be and to answer.
  /// These, and its `accepted`, steer schedules and explain stalls, but prove nothing.
  RaftType guessed_type = RaftType::other;
  MessageId guessed_request = 0;
};

struct Message {
  MessageId id = 0;
  /// The request that it answers, or 0. A one-way message has one only if its `in_reply_to` names exactly
  /// one message that its receiver sent and that was delivered to its sender.
  MessageId reply_to = 0;
  ServerId from = 0;
  ServerId to = 0;
  /// As the program spells it, such as "Raft.AppendEntries". The reply to a call has its request's name. A
  /// one-way message always has its own `type`.
  std::string name = {};
  Value body = {};
  LogIndex snapshot_index = 0;  ///< Not 0: it carries the snapshot that the service took at this index.
  RaftMessage raft = {};        ///< Filled in by the recognizer.
  EventIndex sent = 0;          ///< Filled in by the player.

  [[nodiscard]] RaftType likely_type() const {
    return raft.type != RaftType::other ? raft.type : raft.guessed_type;
  }
  [[nodiscard]] MessageId likely_request() const { return reply_to != 0 ? reply_to : raft.guessed_request; }
};

/// A server's true state, read from its memory while it is idle. A node may instead print its state. That is
/// drawn but proves nothing, because the node may print it late or in the middle of a change.
struct ServerState {
  std::optional<int64_t> term = {};
  std::optional<bool> leads = {};
  std::optional<std::vector<LogEntry>> log =
      {};  ///< As it is stored, with any dummy entry and without what was compacted.
  /// Fields that are known only by their names. They are drawn, but prove nothing.
  std::optional<int64_t> commit_index = {}, last_applied = {};
  std::optional<ServerId> voted_for = {};   ///< 0: nobody.
  std::optional<bool> campaigns = {};       ///< It is a candidate. Only a node says so.
  std::optional<int64_t> first_index = {};  ///< The index of the first element of `log`, if a node says so.
};

/// Why the program cannot continue.
struct Abort {
  enum class Kind : uint8_t {
    panic,         ///< It panicked, or its runtime reported a fatal error.
    exit,          ///< It ended the process.
    endless_loop,  ///< One step took too much real time, or events never let virtual time pass.
    output_limit,
    memory_limit,
    stray_output,  ///< A node wrote a line to standard output that is not a message. `text` is its beginning.
    protocol_error,  ///< `text` completes a sentence after the node's name: "did not answer init within 10
                     ///< s".
  };
  Kind kind = Kind::panic;
  std::string text =
      {};  ///< The runtime's message, such as "index out of range [-3]", or the limit that was exceeded.
  std::string location =
      {};  ///< The innermost line of the program's own code, such as "raft.go:412". May be empty.
  std::string stack = {};        ///< The calls that led there, one per line.
  Layer layer = Layer::unknown;  ///< Whose calls they are, in the key/value lab.
};

enum class EventType : uint8_t {
  // What the program did. A Cluster reports these.
  sent,               ///< `message`
  proposed,           ///< The result of Cluster::propose: `command`, and if `accepted`, `index` and `term`.
  applied,            ///< The service received entry `index`, with `command` (0 if it is none of ours).
  snapshot_taken,     ///< The service is about to hand the server a snapshot up to `index`.
  snapshot_restored,  ///< The service replaced its state by a snapshot that the server said ends at `index`;
                      ///< see `snapshot`.
  state,              ///< `state` differs from the last one reported for this server.
  print,              ///< One line, in `text`.
  aborted,            ///< `abort`. Nothing follows it. `server` is 0 if the culprit is not known.
  // What the test did.
  started,    ///< The server starts, for the first time or after a crash.
  crashed,    ///< It loses everything but its persisted state.
  delivered,  ///< `message` reaches its receiver, which is `server`.
  lost,       ///< `message` will never arrive.
  held,       ///< A schedule holds `message` back.
  link_cut,   ///< From `server` to `peer`.
  link_healed,
  // Clients. `command` is the operation's ID. A Cluster reports only `answered`.
  invoked,   ///< A client sends its request to `server`.
  answered,  ///< `server` sends the client `answer`. It may be late, or not the first.
  gave_up,   ///< The client stops waiting, so the outcome is unknown.
  /// The network copies `message`, which is therefore delivered or lost twice.
  duplicated,
  // The key/value lab. There, `applied` has the values in the student's command as `text`, and is `accepted`
  // if every server's copy must have the same. `snapshot_taken` has the snapshot as `text`.
  operation_began,  ///< `index` is a position in Transcript::clerk_operations, and `server` is 0.
  operation_returned,
  call_sent,  ///< `index` is a position in Transcript::clerk_calls, and `server` is the call's.
  call_delivered,
  call_answered,
  call_ended,
  sizes,  ///< The persister holds `index` bytes of Raft's state, and a snapshot of `term` bytes.
};

/// The contents of a snapshot that the service restores.
struct SnapshotContents {
  bool from_disk =
      false;  ///< The service read it when the server started, so Event::index is the snapshot's own.
  bool readable = true;  ///< False: its bytes are not a snapshot that the service took.
  std::vector<int64_t> commands =
      {};  ///< What the service had applied when it took the snapshot, from index 1.
};

struct Event {
  EventType type = EventType::print;
  TimeUs time_us = 0;
  ServerId server = 0;  ///< From 1. The program's server 0 is server 1 here.
  ServerId peer = 0;
  MessageId message = 0;
  bool accepted = false;
  bool is_uncertain =
      false;  ///< An `applied` that may be a snapshot, or may follow a message that we missed.
  int64_t index = 0;
  int64_t term = 0;
  int64_t command = 0;
  std::string text = {};
  std::shared_ptr<const ServerState> state = {};
  std::shared_ptr<const SnapshotContents> snapshot = {};
  std::shared_ptr<const Abort> abort = {};
  std::shared_ptr<const Answer> answer = {};
};

struct Transcript {
  uint32_t servers = 0;
  std::string name_prefix = "S";  ///< Precedes the program's own server numbers, which count from 0.
  std::vector<Event> events = {};
  std::vector<Message> messages = {};
  FrontEnd front_end = {};
  std::vector<Operation> operations = {};  ///< In the order of their IDs, which begin at kFirstCommand.
  std::vector<ClerkOperation> clerk_operations = {};
  std::vector<ClerkCall> clerk_calls = {};
  /// In the key/value lab, what each entry holds, such as "x v7.". EntryNumbers gives entries their commands,
  /// from kFirstCommand.
  std::vector<std::string> entry_labels = {};
  std::vector<std::string> busy_loops = {};  ///< The line of each loop that had to be paused.

  [[nodiscard]] const Operation& operation(int64_t id) const {
    return operations[static_cast<size_t>(id - kFirstCommand)];
  }
  [[nodiscard]] const Message& message(MessageId id) const { return messages[id - 1]; }
  /// Returns the name that the program's prints use: "S0" for server 1.
  [[nodiscard]] std::string name(ServerId server) const { return name_prefix + std::to_string(server - 1); }
};

}  // namespace paxoscope::testing
