// The servers' side of client requests: futures, state machines, and the results that go back to the clients.
#pragma once

#include <cstdint>
#include <vector>

#include "base/copied.h"
#include "base/hash_members.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/protocol_kind.h"
#include "replica/replica.h"
#include "view/futures.h"
#include "world/clients.h"
#include "world/event_queue.h"
#include "world/hosts.h"
#include "world/world_config.h"

namespace paxoscope {

class SigningClients;  // world/signing_clients.h

/// What a server has learned about one of its own proposals.
struct ProposalOutcome {
  ServerId server = 0;
  News<Command> news;
};

/// A read that was answered without a log entry, from the state after entry `index`. For a protocol without a
/// log, it is any operation that ended at its coordinator, whether or not a client still waited for it.
struct UnloggedRead {
  Command command;
  LogIndex index = 0;
  uint64_t asked_event = 0;  ///< The event in which it was submitted, or 0 if that is no longer known.
  WriteStamp stamp = {};
};

/// Follows each request from the moment a replica accepts it until its client has the outcome. It applies
/// each host's decided entries to that host's state machine, because that is where results come from.
class RequestTracker {
 public:
  /// What the tracker reads and notifies during one call. It keeps none of these references.
  struct Context {
    const WorldConfig& config;
    const ProtocolTraits& traits;
    const ClientSemantics& semantics;
    EventQueue& queue;
    SimClients& clients;
    Copied<SigningClients>& signing_clients;  ///< Empty unless the protocol signs messages.
    LineRecorder* line_recorder;              ///< Null unless pseudo-code lines are traced.
  };

  const FutureTable& futures() const { return futures_; }
  /// These two cover the time since begin_event().
  const std::vector<ProposalOutcome>& outcomes() const { return outcomes_; }
  const std::vector<UnloggedRead>& reads() const { return reads_; }
  void begin_event() {
    outcomes_.clear();
    reads_.clear();
  }

  /// Opens the future that the host's replica has returned as `number`. `needs_result` is false if nobody
  /// waits for the command's result, as for a reconfiguration.
  void add_future(SimHost& host, uint64_t number, const Command& command, bool needs_result,
                  const EventQueue& queue);
  /// Returns false if process() would do nothing, as after most events.
  bool has_work(const SimHost& host, const Output<Command>& output) const {
    return !output.news.empty() || host.applied < host.facts.decided || !awaited_.empty();
  }
  /// Applies the host's newly decided entries, and settles the futures that `output` reports on. Returns true
  /// if that made the replica fetch entries from a relay, so that it has new output.
  bool process(SimHost& host, const Output<Command>& output, const Context& context);
  /// Gives the result that `host` has computed to whoever waits for it there. Returns false if nobody does.
  bool answer(SimHost& host, const Command& command, const ShortText& result, const Context& context);
  /// Ends the futures of a host that crashes, with an unknown outcome (F7).
  void lose_futures(SimHost& host, const Context& context);

  /// Hashes the results that wait for this server to apply their entries. The rest only records the past.
  void add_to(ServerId server, Hasher& hasher) const;

 private:
  /// A decided operation whose result its server cannot compute yet, because only a relay has the entries
  /// before it.
  struct AwaitedResult {
    ServerId server = 0;
    LogIndex index = 0;
    Command command;
    bool answered = false;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(server, index, command, answered)); }
  };

  void apply_decided(SimHost& host, const Context& context);
  /// Applies the entry after `host.applied`. Null stands for a trimmed entry.
  void apply_next(SimHost& host, const Command* command, LogIndex decided, const Context& context);
  void install_snapshot(SimHost& host, LogIndex index, const KeyValues& state, const Context& context);
  /// Applies what the replica has fetched for `awaited_`, and requests the rest. Returns whether it made a
  /// request.
  bool fetch_results(SimHost& host, const Context& context);
  /// Stops waiting for this server's results up to `index`.
  void forget_awaited(ServerId server, LogIndex index, const Context& context);
  void answer_unlogged(SimHost& host, const News<Command>& news, const Context& context);
  /// Records, for views, at which index a proposal waits.
  void note_appended(const SimHost& host, const News<Command>& news, TimeUs now_us);
  void settle(SimHost& host, const News<Command>& news, const Context& context);
  void on_resolved(const SimHost& host, const OpenFuture& future, LogIndex index, const Context& context);

  FutureTable futures_;
  std::vector<AwaitedResult> awaited_;
  std::vector<ProposalOutcome> outcomes_;
  std::vector<UnloggedRead> reads_;
};

}  // namespace paxoscope
