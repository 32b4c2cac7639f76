// The simulated clients: their workloads, timeouts and retries, and the history of what they observed.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/hash_members.h"
#include "base/rng.h"
#include "replica/codec.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/protocol_kind.h"
#include "replica/replica.h"
#include "view/client_history.h"
#include "world/event_queue.h"
#include "world/world_config.h"

namespace paxoscope {

/// An operation that a client has invoked and that has not ended.
struct SimOperation {
  Command command;      ///< Its newest attempt.
  ServerId at = 0;      ///< The server to which that attempt went.
  TimeUs due_us = 0;    ///< When the attempt times out or, if `again` is set, when the next one begins.
  bool asked = false;   ///< The server has accepted the attempt, and has not crashed since.
  bool again = false;   ///< The attempt was cancelled.
  bool certain = true;  ///< No earlier attempt can still take effect.
  /// The timestamp that a register's coordinator has given this write. Every retry carries it.
  WriteStamp stamp = {};

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(command, stamp), add_clock(at, due_us, asked, again, certain));
  }
};

struct SimClient {
  ClientConfig config;
  ServerId at = 0;      ///< The server that gets its next attempt.
  uint32_t number = 0;  ///< The number of its newest operation.
  uint32_t completed = 0;
  uint32_t given_up = 0;           ///< How many operations failed or ended with an unknown outcome.
  std::vector<SimOperation> open;  ///< In ascending order of number.
  TimeUs next_us = 0;              ///< When it invokes its next operation. Negative if none is planned.
  uint32_t generation = 0;         ///< Client events of earlier generations are stale.
  bool gone = false;               ///< It was removed, and sends nothing any more.
  bool on_demand = false;          ///< It is a signing client that sends only what `propose` actions give it.
  std::array<ShortText, ClientConfig::kMaxKeys> seen;  ///< The last value that it knew of each key.

  bool waiting() const { return !open.empty(); }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(number, open, gone, on_demand),
                      add_clock(at, completed, given_up, next_us, seen), skip(config, generation));
    hasher.add_clock(config.start_us, config.think_us, config.every_us, config.mix);
  }
};

/// All clients of a simulation. They decide what to send, when and to whom, and the caller carries the
/// requests to the servers.
///
/// Functions name a client by its position, which is Command::client - 1 and never changes, and an operation
/// by its index in SimClient::open. The user's own proposals have client number 0 and occur only in the
/// history. Each client has at most one current event in the queue, at its earliest deadline.
class SimClients {
 public:
  static constexpr TimeUs kRetryUs = 1'000;  ///< The time from a cancellation to the next attempt.
  /// The limit for a client that is configured to have none.
  static constexpr uint32_t kMaxAttempts = 60'000;

  const std::vector<SimClient>& all() const { return clients_; }
  uint32_t size() const { return static_cast<uint32_t>(clients_.size()); }
  const SimClient& operator[](uint32_t position) const { return clients_[position]; }
  const History& history() const { return history_; }
  /// Returns how often a client's timeout has expired before its request was answered.
  uint64_t timeouts() const { return timeouts_; }
  /// Returns a hash of all that keep_timestamp() has been given, in any order.
  uint64_t timestamps_hash() const { return timestamps_hash_; }
  /// Adds an entry to the history, in the current event.
  void record(HistoryEventKind kind, ServerId server, const Command& command, const EventQueue& queue,
              const ShortText& text = {}) {
    history_.add({kind, server, command, text, queue.now_us(), queue.event()});
  }

  void add(const ClientConfig& config, EventQueue& queue);
  /// Ends the client's operations with an unknown outcome, since they may still take effect, and stops it.
  void remove(uint32_t position, EventQueue& queue);

  /// Returns the number that the user's next proposal gets.
  uint32_t next_proposal() const { return next_proposal_; }
  /// Returns that number and uses it up.
  uint32_t take_proposal_number() { return next_proposal_++; }

  // New operations

  bool is_stale(const ScheduledEvent& event) const {
    return clients_[event.position].generation != event.generation;
  }
  /// Plans the client's turn after this one. Returns whether it invokes an operation now, which it does not
  /// if it has finished or has too many open. If so, the caller must call invoke() or invoke_signed().
  bool take_turn(uint32_t position, EventQueue& queue);
  /// Draws the text of the client's next operation from its workload.
  ShortText draw_operation(uint32_t position, const ClientSemantics& semantics, Rng& rng) const;
  /// Opens an operation and returns its index. The caller must call start_attempt().
  size_t invoke(uint32_t position, const ShortText& text, bool has_session, const EventQueue& queue);
  /// Starts the timeout of an attempt that is being sent.
  void start_attempt(uint32_t position, size_t operation, EventQueue& queue);
  /// Notes whether the server has accepted the attempt. Only then can that server end the operation.
  void set_accepted(uint32_t position, size_t operation, bool is_accepted) {
    clients_[position].open[operation].asked = is_accepted;
  }

  // Timeouts

  /// Returns the operation whose deadline passed first, if any has passed.
  std::optional<size_t> most_overdue(uint32_t position, TimeUs now_us) const;
  /// Prepares the next attempt of an overdue operation, at the next server if the last attempt timed out. The
  /// caller must call start_attempt() if this returns true, and give_up() if no attempts are left.
  bool prepare_retry(uint32_t position, size_t operation, const WorldConfig& config);
  /// Ends an operation with an unknown outcome. Returns whether the client takes its next turn at once.
  bool give_up(uint32_t position, size_t operation, EventQueue& queue);

  // What servers report. `command` must not be the user's.

  /// Ends the operation of `command` if its client waits for `server`. Returns whether it did.
  bool complete(const Command& command, ServerId server, HistoryEventKind outcome, const ShortText& result,
                EventQueue& queue);
  /// Tells the client that this attempt will never take effect. It turns to the next server, and either
  /// retries there or ends the operation.
  void cancel(const Command& command, ServerId server, const ClientSemantics& semantics,
              const WorldConfig& config, EventQueue& queue);
  /// Keeps the timestamp for the retries of that write, if it is still open.
  void keep_timestamp(const ChosenTimestamp& chosen);
  /// Notes that a server has crashed, and so will not answer the attempts that it had accepted.
  void forget_accepted(ServerId server);

  // Signing clients, whose messages world/signing_clients.h produces

  /// Adds a client that has no workload.
  void add_on_demand(ServerId server, TimeUs timeout_us);
  /// Limits a client to one open operation, which it never gives up.
  void make_signing(uint32_t position);
  /// Opens an idle client's next operation, which it has sent to `server`, and starts the timeout.
  void invoke_signed(const Command& command, ServerId server, EventQueue& queue);
  /// Records a retransmission of the open operation, and restarts the timeout.
  void retransmit_signed(uint32_t position, EventQueue& queue);
  /// Ends an operation, whichever server it went to. `text` is the result, or the reason why there is none.
  void end_operation(uint32_t position, size_t operation, HistoryEventKind outcome, ServerId server,
                     const ShortText& text, EventQueue& queue);

  /// Shifts all deadlines to match EventQueue::postpone().
  void postpone(TimeUs duration_us);

  /// Hashes the clients' state, but not their configurations or the history.
  void add_to(Hasher& hasher) const;

 private:
  /// Replaces the client's event with one at its earliest deadline.
  void schedule(uint32_t position, EventQueue& queue);

  std::vector<SimClient> clients_;
  History history_;
  uint64_t timeouts_ = 0;
  uint64_t timestamps_hash_ = 0;
  uint32_t next_proposal_ = 1;
};

}  // namespace paxoscope
